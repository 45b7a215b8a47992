"""Test the exit codes of `orchestrator run`, and which output goes to which stream.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `orchestrator_with_cluster` is `orchestrator` after a run has built the
cluster. `fake_runner` replaces the Ansible runner; `fake_runner.machines` simulates the hosts, and
its `runs` lists the playbooks that ran. Its `cut_after` makes a playbook fail after so many
operations. `fake_runner.interrupt` names the playbook before which SIGINT arrives.
"""

import json
import os

import pytest

from orchestrator.stores import files
from tests.fakes.commands import CLUSTER_KEY, CLUSTER_MANIFEST, state_home


@pytest.fixture
def two_runs(orchestrator, tmp_path):
    """Return the `orchestrator` fixture with a manifest that needs two Ansible runs.

    The second run sets up the dashboard, after the cluster was created.
    """
    (tmp_path / "cluster.yaml").write_text(f"{CLUSTER_MANIFEST}  dashboard: {{enabled: true}}\n")
    return orchestrator


def test_a_run_that_converges_exits_with_0_and_prints_plain_lines(two_runs, fake_runner):
    result = two_runs("run", "-f", "F", "-i", "I")

    assert result.exit_code == 0
    lines = result.stdout.splitlines()
    progress_lines = [line for line in lines if line.startswith("[")]
    total = len(progress_lines)
    assert lines[0].startswith("new cluster: create mon.a on store-1, create mon.b on store-2, ")
    assert progress_lines[0].startswith(f"[ 1/{total}] mon.a on store-1: in quorum, ")
    assert progress_lines[-1].startswith(f"[{total}/{total}] ")
    assert "] osd.2 on store-3 (/dev/" in result.stdout
    assert result.stderr == "rook-ceph/test: converged, HEALTH_OK\n"


def test_ansibles_tasks_are_shown_on_request(two_runs):
    lines = two_runs("run", "-f", "F", "-i", "I", "-v").stdout.splitlines()

    assert {"facts.yml: Do it", "site.yml: Do it", "mgr.yml: store-3: changed (1.0 s)"} <= set(
        lines
    )


def test_a_second_run_looks_once_and_changes_nothing(orchestrator_with_cluster, fake_runner):
    fake_runner.machines.runs.clear()

    result = orchestrator_with_cluster("run", "-f", "F", "-i", "I")

    assert (result.exit_code, fake_runner.machines.runs) == (0, ["facts.yml"])


def test_a_run_as_json_is_one_object_a_line(orchestrator):
    result = orchestrator("run", "-f", "F", "-i", "I", "-o", "json")

    events = [json.loads(line) for line in result.stdout.splitlines()]
    assert result.exit_code == 0
    assert {event["event"] for event in events} == {"change", "progress", "result"}
    assert events[-1]["event"] == "result"
    assert (events[-1]["ok"], events[-1]["steps"], events[-1]["failures"]) == (True, [], [])


def test_a_run_that_fails_exits_with_1_and_says_where_to_read_on(
    orchestrator, fake_runner, tmp_path
):
    fake_runner.machines.cut_after = 1

    result = orchestrator("run", "-f", "F", "-i", "I")

    assert result.exit_code == 1
    assert result.stderr.splitlines() == [
        "failed: store-1: interrupted",
        (f"Ansible's own output: {tmp_path}/state/orchestrator/rook-ceph/test/runs/2/stdout"),
    ]


def test_a_failed_run_says_what_it_blocks(orchestrator_with_cluster, fake_runner, tmp_path):
    (tmp_path / "cluster.yaml").write_text(f"{CLUSTER_MANIFEST}  skipUpgradeChecks: true\n")
    # An outdated config hash (`record`) makes each OSD restart, and `deadly` makes it crash then.
    for _, unit in fake_runner.machines.units("osd"):
        unit.record = "0000.net"
    fake_runner.machines.deadly = True

    result = orchestrator_with_cluster("run", "-f", "F", "-i", "I", "--timeout", "0")

    assert result.exit_code == 1
    failed, blocked = result.stderr.splitlines()[:2]
    assert failed == (
        "failed: store-1: no task failed, yet start osd.0 is still needed: ceph-osd@0 is failed"
    )
    assert blocked.startswith(
        "blocked: OsdNotBack: store-1: osd.0 was started with its new description and is not up"
    )


def test_a_failure_is_in_the_json_as_well(orchestrator, fake_runner):
    fake_runner.machines.cut_after = 1

    result = orchestrator("run", "-f", "F", "-i", "I", "-o", "json")

    last = json.loads(result.stdout.splitlines()[-1])
    assert (result.exit_code, last["ok"]) == (1, False)
    assert last["failures"] == [
        {
            "host": "store-1",
            "task": "cut",
            "message": "interrupted",
            "unreachable": False,
            "causes": [],
        }
    ]


def test_a_blocked_run_exits_with_3_and_shows_its_reasons(orchestrator, fake_runner):
    fake_runner.machines.machines["store-2"].reachable = False

    result = orchestrator("run", "-f", "F", "-i", "I")

    assert result.exit_code == 3
    assert result.stderr.startswith(
        "blocked: ClusterStateUnknown: store-2: cluster state unknown: this host may hold a mon"
    )


def test_a_run_that_meets_another_exits_with_3(orchestrator_with_cluster, tmp_path):
    with files.FileLock(state_home(tmp_path)).hold(CLUSTER_KEY):
        result = orchestrator_with_cluster("run", "-f", "F", "-i", "I")

    assert result.exit_code == 3
    assert result.stderr == (
        f"Error: rook-ceph/test: the orchestrator with pid {os.getpid()} is working on this "
        "cluster\nthis run did not get the lock, so it has carried out nothing of its plan\n"
    )


@pytest.mark.parametrize("words", [("plan", "--diff"), ("run", "--check")])
def test_a_rehearsal_exits_with_10_and_changes_nothing(two_runs, fake_runner, tmp_path, words):
    result = two_runs(*words, "-f", "F", "-i", "I")

    assert result.exit_code == 10
    assert fake_runner.machines.runs == ["facts.yml", "site.yml --check", "mgr.yml --check"]
    assert "rook-ceph/test: 16 changes in 2 steps" in result.stdout
    assert "step 2: mgr modules\nno file and no option differs" in result.stdout
    assert not state_home(tmp_path).root.exists()


def test_a_rehearsal_of_a_converged_cluster_exits_with_0(orchestrator_with_cluster, fake_runner):
    fake_runner.machines.runs.clear()

    assert (
        orchestrator_with_cluster("run", "--check", "-f", "F", "-i", "I", "-o", "json").exit_code
        == 0
    )
    assert fake_runner.machines.runs == ["facts.yml"]


def test_ctrl_c_between_two_runs_stops_before_the_next(two_runs, fake_runner):
    fake_runner.interrupt = "mgr.yml"

    result = two_runs("run", "-f", "F", "-i", "I")

    assert result.exit_code == 130
    assert fake_runner.machines.runs == ["facts.yml", "site.yml"]


def test_a_watch_runs_until_it_is_ended(two_runs, fake_runner):
    fake_runner.interrupt = "mgr.yml"

    result = two_runs("run", "--watch", "-f", "F", "-i", "I")

    assert result.exit_code == 130
    assert fake_runner.machines.runs == ["facts.yml", "site.yml"]
    assert "rook-ceph/test: interrupted; nothing is undone" in result.stderr


@pytest.mark.parametrize("more", [("--check",), ("--interval", "0")])
def test_watch_refuses_options_that_do_not_fit(orchestrator, fake_runner, more):
    result = orchestrator("run", "--watch", "-f", "F", "-i", "I", *more)

    assert (result.exit_code, fake_runner.machines.runs) == (2, [])


def test_a_watch_of_a_bad_manifest_is_refused_as_a_run_is(orchestrator, tmp_path):
    path = tmp_path / "cluster.yaml"
    path.write_text(path.read_text().replace("count: 3", "count: many"))

    watched = orchestrator("run", "--watch", "-f", "F", "-i", "I")

    assert watched.exit_code == 2
    assert watched.stderr == orchestrator("run", "-f", "F", "-i", "I").stderr
