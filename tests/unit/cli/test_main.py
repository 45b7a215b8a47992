"""Test what all commands share: usage errors, error messages, signals and exit codes.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `orchestrator_with_cluster` is `orchestrator` after a run has built the
cluster. `fake_runner` replaces the Ansible runner; `fake_runner.machines` simulates the hosts, and
its `runs` lists the playbooks that ran. `fake_runner.broken` names the part that fails, and
`fake_runner.interrupt` the playbook before which SIGINT arrives. `state_home` returns the state
folder.
"""

import json
import signal

import pytest

from orchestrator import cli
from orchestrator.cli.common import reading
from tests.fakes import kubeconfigs
from tests.fakes.commands import CLUSTER_KEY, CLUSTER_MANIFEST, state_home


@pytest.mark.parametrize("command", ["run", "plan", "status"])
def test_a_broken_ansible_exits_with_1_and_shows_its_error(orchestrator, fake_runner, command):
    fake_runner.broken = "ansible"

    result = orchestrator(command, "-f", "F", "-i", "I")

    assert result.exit_code == 1
    assert result.stderr.startswith("failed: localhost: ERROR! no module named x\n")


@pytest.mark.parametrize(
    "words", [("run",), ("plan",), ("devices",), ("status",), ("run", "--check")]
)
@pytest.mark.parametrize("manifest", [("-f", "F"), ()])
def test_a_kubernetes_that_does_not_answer_exits_with_1(orchestrator, tmp_path, words, manifest):
    path = tmp_path / "kubeconfig"
    path.write_text(kubeconfigs.KUBECONFIG_TEXT)

    result = orchestrator(*words, *manifest, "--kubeconfig", str(path))

    assert (result.exit_code, result.stdout) == (1, "")
    assert result.stderr.endswith("no answer from 127.0.0.1:1: [Errno 111] Connection refused\n")


@pytest.mark.parametrize("command", ["run", "plan", "status"])
def test_an_inventory_that_ansible_refuses_exits_with_2(orchestrator, fake_runner, command):
    fake_runner.broken = "inventory"

    result = orchestrator(command, "-f", "F", "-i", "I")

    assert (result.exit_code, result.stderr) == (2, "Error: hosts.yml: ERROR! no such group\n")


@pytest.mark.parametrize("command", ["run", "plan", "status"])
def test_a_manifest_that_is_not_understood_exits_with_2_and_touches_nobody(
    orchestrator, fake_runner, tmp_path, command
):
    path = tmp_path / "cluster.yaml"
    path.write_text(CLUSTER_MANIFEST.replace("count: 3", "count: many"))

    result = orchestrator(command, "-f", "F", "-i", "I")

    assert result.exit_code == 2
    assert result.stderr.startswith(f'Error: {path}:6: spec.mon.count: "many": ')
    assert "remedy: " in result.stderr
    assert fake_runner.machines.runs == []


def test_warnings_go_to_stderr_and_do_not_spoil_the_output(orchestrator, tmp_path):
    path = tmp_path / "cluster.yaml"
    path.write_text(CLUSTER_MANIFEST + "  monitoring: {enabled: true}\n")

    result = orchestrator("plan", "-f", "F", "-i", "I", "-o", "json")

    json.loads(result.stdout)
    assert result.stderr.startswith("Warning: ")
    assert "monitoring.enabled" in result.stderr


@pytest.mark.parametrize(
    "words",
    [
        (),
        ("run",),
        ("run", "-f", "F"),
        ("run", "-f", "/nowhere.yaml", "-i", "I"),
        ("run", "-f", "F", "-i", "/nowhere"),
        ("run", "-f", "F", "-i", "I", "-o", "xml"),
        ("run", "-f", "F", "-i", "I", "--timeout", "-1"),
        ("plan", "-f", "/", "-i", "I"),
        ("destroy",),
        ("status", "-i", "I"),
        ("status", "--wait", "5"),
        ("status", "-f", "F", "--wait", "5"),
        ("status",),
        ("run", "-f", "F", "-i", "I", "--name", "other"),
    ],
)
def test_wrong_usage_exits_with_2_without_a_traceback(orchestrator, fake_runner, words):
    result = orchestrator(*words)

    assert result.exit_code == 2
    assert isinstance(result.exception, SystemExit)
    assert "Traceback" not in result.output
    assert fake_runner.machines.runs == []


def test_a_manifest_that_is_no_text_exits_with_2(orchestrator, tmp_path):
    (tmp_path / "cluster.yaml").write_bytes(b"\xff\xfe\x00")

    result = orchestrator("plan", "-f", "F", "-i", "I")

    assert result.exit_code == 2
    assert "cluster.yaml: is no text in UTF-8; remedy: name a YAML file" in result.stderr


def test_a_damaged_state_exits_with_3_and_is_named(orchestrator_with_cluster, tmp_path):
    path = state_home(tmp_path).cluster_folder(CLUSTER_KEY) / "status.json"
    path.write_text("{")

    result = orchestrator_with_cluster("status")

    assert result.exit_code == 3
    assert result.stderr.startswith(f"Error: {path}: is not JSON (")


@pytest.mark.parametrize("command", ["run", "plan", "status"])
def test_ctrl_c_exits_with_130_and_says_that_nothing_is_lost(
    orchestrator_with_cluster, fake_runner, command
):
    fake_runner.interrupt = "facts.yml"

    result = orchestrator_with_cluster(command, "-f", "F", "-i", "I")

    assert result.exit_code == 130
    assert isinstance(result.exception, SystemExit)
    assert "interrupted; nothing is undone, and " in result.stderr
    if command == "run":
        assert result.stderr == (
            "rook-ceph/test: interrupted; nothing is undone, and the next run continues from here\n"
        )


def test_an_early_ctrl_c_exits_with_130_too(orchestrator, monkeypatch):
    def interrupted(*_, **__):
        raise KeyboardInterrupt

    monkeypatch.setattr(reading, "parse_files", interrupted)

    assert orchestrator("plan", "-f", "F", "-i", "I").exit_code == 130


def test_handlers_of_signals_are_put_back(orchestrator_with_cluster):
    before = signal.getsignal(signal.SIGINT)

    orchestrator_with_cluster("run", "-f", "F", "-i", "I")

    assert signal.getsignal(signal.SIGINT) is before


def test_help_has_the_version_and_the_exit_codes(orchestrator):
    assert orchestrator("--version").stdout.startswith("orchestrator, version ")
    assert "10 changes pending" in orchestrator("plan", "-h").stdout


def test_the_entry_point_leaves_with_the_commands_code(monkeypatch):
    monkeypatch.setattr("sys.argv", ["orchestrator", "destroy"])

    with pytest.raises(SystemExit) as caught:
        cli.main()

    assert caught.value.code == 2


@pytest.mark.parametrize("group", ["", "osd", "host", "move", "upgrade", "backup"])
def test_help_cuts_no_line(orchestrator, group):
    _usage, *lines = orchestrator(*group.split(), "--help").stdout.splitlines()
    assert [line for line in lines if line.endswith("...")] == []


def test_help_groups_the_commands_by_task(orchestrator):
    assert "\nDisaster recovery:\n  backup " in orchestrator("--help").stdout
