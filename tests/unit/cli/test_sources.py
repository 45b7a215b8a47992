"""`-f` reads what `kubectl apply -f` reads.

Fixtures of conftest.py: `orchestrator` runs the command, and `orchestrator_with_cluster` does so
after a run has built the cluster. "I" stands for the path of the inventory.
"""

import json
import signal
from pathlib import Path

import click
import pytest
import yaml
from click.testing import CliRunner

from orchestrator import cli
from orchestrator.cli.common.sources import Sources
from orchestrator.workstation import on_hosts
from orchestrator.workstation.watching import loop
from tests.fakes.commands import CLUSTER_MANIFEST


def pool_yaml(name, size=3):
    return (
        "apiVersion: ceph.rook.io/v1\nkind: CephBlockPool\n"
        f"metadata: {{name: {name}, namespace: rook-ceph}}\n"
        f"spec: {{replicated: {{size: {size}}}}}\n"
    )


def write(name, text):
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(text)


def planned_pools(result):
    """Check that the plan has changes (exit code 10), and return the pools that it names."""
    assert result.exit_code == 10, result.output
    return [name for name in ("images", "vms", "deep") if f"pool {name}" in result.stdout]


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    """Work in a folder whose `ceph` has a cluster, three pools, and files without manifests."""
    monkeypatch.chdir(tmp_path)
    write("ceph/cluster.yaml", CLUSTER_MANIFEST)
    write("ceph/images.yml", pool_yaml("images"))
    write("ceph/vms.JSON", json.dumps(yaml.safe_load(pool_yaml("vms")), indent="\t"))
    write("ceph/more/deep.yaml", pool_yaml("deep"))
    write("ceph/empty.yaml", "# later\n")
    write("ceph/README.md", "a: b: c")


@pytest.mark.parametrize(
    ("words", "pools"),
    [
        ("-f ceph/images.yml -f ceph/cluster.yaml", ["images"]),
        ("-f ceph/cluster.yaml -f ceph/images.yml", ["images"]),
        ("-f ceph/cluster.yaml,ceph/vms.JSON", ["vms"]),
        ("-f ceph/*.y*ml", ["images"]),
        ("-f ceph", ["images", "vms"]),
        ("-f ceph -f ceph/more/../images.yml", ["images", "vms"]),
        ("-Rf ceph", ["images", "vms", "deep"]),
    ],
)
def test_every_file_is_planned(orchestrator_with_cluster, words, pools):
    assert planned_pools(orchestrator_with_cluster("plan", *words.split(), "-i", "I")) == pools


def test_standard_input_is_one_of_several(orchestrator_with_cluster):
    words = ["plan", "-f", "-", "-f", "cluster.yaml", "-i", "hosts.yml"]
    assert planned_pools(CliRunner().invoke(cli.cli, words, input=pool_yaml("vms"))) == ["vms"]


def test_a_later_file_replaces_an_object_but_a_copy_in_a_folder_is_refused(
    orchestrator_with_cluster,
):
    write("later.yaml", f"{CLUSTER_MANIFEST}---\n{pool_yaml('images', 2)}")
    result = orchestrator_with_cluster("plan", "-f", "ceph", "-f", "later.yaml", "-i", "I")

    assert "pool images 2 replicas" in " ".join(result.stdout.split())
    assert "images.yml:1: CephBlockPool rook-ceph/images is ignored: the one at" in result.stderr

    write("ceph/old.yaml", pool_yaml("images", 2))
    assert orchestrator_with_cluster("plan", "-f", "ceph", "-i", "I").exit_code == 2


def manifest_commands(group, words=()):
    """Yield a test case (words, command) for each command that takes a manifest."""
    for name, command in group.commands.items():
        if isinstance(command, click.Group):
            yield from manifest_commands(command, (*words, name))
        elif any(option.name == "manifest" for option in command.params):
            yield pytest.param((*words, name), command, id=" ".join((*words, name)))


@pytest.mark.parametrize(("words", "command"), list(manifest_commands(cli.cli)))
def test_every_command_names_the_file_and_line_of_a_mistake(orchestrator, words, command):
    write("other/inner/bad.yaml", pool_yaml("bad", "many"))
    needs_argument = any(
        isinstance(param, click.Argument) and param.required for param in command.params
    )
    special = {"credentials": ["CephClient/app"], "verify": ["I", "--identity", "I"]}
    special |= {"restart": ["osd.1"], "reboot": ["--all"], "monitoring": ["targets"]}
    argument = special.get(words[-1], ["1"] if needs_argument else [])
    hosts = [] if words == ("report",) else ["-i", "I"]

    result = orchestrator(*words, *argument, "-R", "-f", "other", "-f", "ceph", *hosts)

    assert result.exit_code == 2
    assert 'Error: other/inner/bad.yaml:4: spec.replicated.size: "many"' in result.stderr


@pytest.mark.parametrize(
    ("value", "message"),
    [
        ("", "File '' does not exist"),
        ("ceph,gone.yaml", "File 'gone.yaml' does not exist"),
        ("https://example.invalid/a.yaml", "a URL is not fetched"),
        ("outer", "or add -R to read the folders inside"),
    ],
)
def test_a_value_that_gives_no_file_is_refused(orchestrator, value, message):
    write("outer/inner/cluster.yaml", CLUSTER_MANIFEST)
    result = orchestrator("plan", "-f", value, "-i", "I")

    assert result.exit_code == 2
    assert message in result.stderr


def test_a_folder_may_hold_the_inventory_and_what_editors_leave():
    for name in (".mgr.yaml", "hosts.yml", "group_vars/all.yml", "._a.yaml", "a.yaml~"):
        write(f"site/{name}", "")
    Path("site/.#a.yaml").symlink_to("user@host.1")
    Path("site/circle").symlink_to(".")
    sources = Sources((Path("site"),), recursive=True, inventories=(Path("site/hosts.yml"),))

    assert sources.files() == (Path("site/.mgr.yaml"),)


def test_a_broken_link_is_not_passed_over(orchestrator):
    Path("ceph/lost.yaml").symlink_to("nowhere")
    assert "ceph/lost.yaml: cannot be read" in orchestrator("plan", "-f", "ceph", "-i", "I").stderr


def test_credentials_overwrite_no_file_of_a_folder(orchestrator):
    words = ("CephClient/app", "-f", "ceph", "-i", "I", "--file", "ceph/images.yml")
    assert "is the manifest or an inventory" in orchestrator("credentials", *words).stderr


def test_a_watch_follows_files_that_come_change_and_go(orchestrator_with_cluster, monkeypatch):
    edits = [
        lambda: write("ceph/new/a.yaml", pool_yaml("a")),
        lambda: write("extra.yaml", pool_yaml("c")),
        Path("ceph/images.yml").unlink,
        lambda: signal.raise_signal(signal.SIGTERM),
    ]
    runs = []

    def run(workstation, **_limits):
        runs.append(
            " ".join(
                child.key.name for child in workstation.dependencies.children(workstation.cluster)
            )
        )
        edits.pop(0)()
        return loop.Result(plan=on_hosts.Plan())

    write("extra.yaml", pool_yaml("b"))
    monkeypatch.setattr(on_hosts.Workstation, "run", run)
    monkeypatch.setattr(loop, "POLL_SECONDS", 0.01)
    monkeypatch.setattr(loop.Pace, "delay", lambda *_: 3600)  # only a change starts a run
    orchestrator_with_cluster("run", "--watch", "-f", "extra.yaml", "-Rf", "ceph", "-i", "I")

    assert runs == [
        "b images deep vms",
        "b images deep a vms",
        "c images deep a vms",
        "c deep a vms",
    ]


def test_a_folder_that_only_r_would_read_is_named(orchestrator_with_cluster):
    warning = "the files in ceph/more are not read; remedy: add -R"
    assert warning in orchestrator_with_cluster("plan", "-f", "ceph", "-i", "I").stderr
    assert warning not in orchestrator_with_cluster("plan", "-Rf", "ceph", "-i", "I").stderr
