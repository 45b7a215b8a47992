"""Other objects in the CephCluster's file are read, checked and named in the plan.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `orchestrator_with_cluster` is `orchestrator` after a run has built the
cluster. `fake_runner` replaces the Ansible runner; `fake_runner.machines` simulates the hosts, and
its `runs` lists the playbooks that ran. Exit code 2 means wrong input, 3 blocked, and 10 changes
pending.
"""

import json
import sys

import pytest

from orchestrator.cli import watch
from orchestrator.cli.common import confirmation, workstations
from orchestrator.model import terms
from tests.fakes.commands import CLUSTER_MANIFEST

POOL_MANIFEST = """\
---
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata: {name: replicapool, namespace: rook-ceph}
spec:
  replicated: {size: 3}
"""
FILES = """\
---
apiVersion: ceph.rook.io/v1
kind: CephFilesystem
metadata: {name: files, namespace: rook-ceph}
spec:
  metadataPool: {replicated: {size: 3}}
  dataPools: [{name: data, replicated: {size: 3}}]
  metadataServer: {activeCount: 1, activeStandby: true}
"""


@pytest.fixture
def add_to_manifest(tmp_path):
    """Return a function that adds more objects to the manifest, after the CephCluster."""
    path = tmp_path / "cluster.yaml"

    def write(text):
        path.write_text(CLUSTER_MANIFEST + text)
        return path

    return write


def test_a_plan_shows_a_pool_after_the_cluster(orchestrator, add_to_manifest):
    add_to_manifest(POOL_MANIFEST)
    result = orchestrator("plan", "-f", "F", "-i", "I")

    assert (result.exit_code, result.stderr) == (10, "")
    *_, last_step = result.stdout.split("\nstep ")
    assert " ".join(last_step.split()) == (
        "2: pools and services create pool replicapool 3 replicas, no two in the same host"
    )


def test_a_run_makes_it_and_then_nothing_is_to_be_done(orchestrator, add_to_manifest):
    add_to_manifest(POOL_MANIFEST)
    assert orchestrator("run", "-f", "F", "-i", "I").exit_code == 0

    result = orchestrator("plan", "-f", "F", "-i", "I", "-o", "json")
    plan = json.loads(result.stdout)
    assert (result.exit_code, plan["steps"], plan["blocked"]) == (0, [], [])


def test_a_filesystem_is_made_grows_shrinks_and_goes_with_its_cluster(
    orchestrator, add_to_manifest
):
    for active in (1, 2, 1):
        add_to_manifest(FILES.replace("activeCount: 1", f"activeCount: {active}"))
        result = orchestrator("run", "-f", "F", "-i", "I")
        assert result.exit_code == 0, result.output
        result = orchestrator("plan", "-f", "F", "-i", "I", "-o", "json")
        assert json.loads(result.stdout)["steps"] == []

    result = orchestrator("delete", "-f", "F", "-i", "I", "--yes")
    assert result.exit_code == 0
    assert "mds.files-a" in result.output


def test_a_mistake_in_a_pool_is_told_with_its_place_before_any_host_is_touched(
    orchestrator, add_to_manifest
):
    path = add_to_manifest(POOL_MANIFEST.replace("3}", "1, requireSafeReplicaSize: true}"))
    result = orchestrator("plan", "-f", "F", "-i", "I")

    assert result.exit_code == 2
    assert (
        f"{path}:14: spec.replicated.size: 1: is not safe, and requireSafeReplicaSize is true; "
        "remedy: use 3, or set requireSafeReplicaSize to false to keep a single replica"
    ) in result.stderr


def test_a_deletion_speaks_of_no_pool_that_was_never_made(
    orchestrator_with_cluster, add_to_manifest
):
    add_to_manifest(POOL_MANIFEST)
    result = orchestrator_with_cluster("delete", "-f", "F", "-i", "I", "--yes")

    assert result.exit_code == 0
    assert "CephBlockPool" not in result.output


CLIENT_MANIFEST = """\
---
apiVersion: ceph.rook.io/v1
kind: CephClient
metadata:
  name: app
  namespace: rook-ceph
  annotations: {ceph-orchestrator/keyring-hosts: store-2}
spec:
  caps: {mon: profile rbd, osd: profile rbd pool=replicapool}
"""


def test_a_user_and_its_keyring_are_made_beside_a_pool_in_one_run(
    orchestrator, add_to_manifest, fake_runner
):
    add_to_manifest(POOL_MANIFEST + CLIENT_MANIFEST)
    assert orchestrator("run", "-f", "F", "-i", "I").exit_code == 0
    assert list(fake_runner.machines.machines["store-2"].keyrings) == [
        "/etc/ceph/ceph.client.app.keyring"
    ]

    result = orchestrator("plan", "-f", "F", "-i", "I")
    assert (result.exit_code, "app" in result.stdout) == (0, False)
    assert fake_runner.machines.runs.count("objects.yml") == 1


RUN = ("run", "-f", "F", "-i", "I")
WARNING = "warning: with the new size of pool replicapool, any failed disk loses data for good"


@pytest.fixture
def pool_with_data(orchestrator, add_to_manifest, fake_runner):
    """Return a pool with data and three copies, whose manifest now asks for one."""
    add_to_manifest(POOL_MANIFEST)
    assert orchestrator(*RUN).exit_code == 0
    fake_runner.machines.pools["replicapool"]["stored"] = 4096
    add_to_manifest(POOL_MANIFEST.replace("size: 3", "size: 1"))
    return fake_runner.machines.pools["replicapool"]


def test_without_a_terminal_one_copy_is_told_everywhere_and_applied(orchestrator, pool_with_data):
    assert WARNING in orchestrator("plan", *RUN[1:]).stdout
    done = orchestrator(*RUN)
    assert (done.exit_code, pool_with_data["size"], WARNING in done.stdout) == (0, 1, True)
    assert "replicapool: any failed disk loses data" in orchestrator("status", "-o", "json").stdout


@pytest.mark.parametrize(
    ("typed", "options", "ending"),
    [("yes\n", (), (0, 1)), ("y\n", (), (3, 3)), ("", (), (3, 3)), ("", ("--yes",), (0, 1))],
)
def test_at_a_terminal_one_copy_needs_a_yes(
    orchestrator, pool_with_data, monkeypatch, *, typed, options, ending
):
    """`ending` is the exit code and the pool's size afterwards."""
    monkeypatch.setattr(confirmation, "has_terminal", lambda _target: True)
    monkeypatch.setattr(confirmation, "_read_answer", lambda: typed)
    done = orchestrator(*RUN, *options)
    assert (done.exit_code, pool_with_data["size"]) == ending
    assert WARNING in done.output


def test_a_watch_at_a_terminal_neither_asks_nor_applies_it(
    orchestrator, pool_with_data, monkeypatch
):
    def watch_once(target, view, run, **_options):
        sys.exit(run(workstations.build_workstation(target, view)).plan.blocked[0].code)

    monkeypatch.setattr(confirmation, "has_terminal", lambda _target: True)
    monkeypatch.setattr(watch, "watch", watch_once)
    assert orchestrator(*RUN, "--watch").output.endswith("OneCopyNotConfirmed\n")
    assert pool_with_data["size"] == 3


def test_a_change_that_waits_for_approval_has_its_warning(
    orchestrator, add_to_manifest, pool_with_data, monkeypatch
):
    add_to_manifest(POOL_MANIFEST.replace("size: 3", "size: 2"))
    monkeypatch.setattr(terms, "requires_approval", lambda _annotations: True)

    text = orchestrator("plan", "-f", "F", "-i", "I", "-v").stdout

    assert "warning: with the new size of pool replicapool" in text
    assert "Warning: with the new size of pool replicapool" in text.partition("ApprovalNeeded")[2]
