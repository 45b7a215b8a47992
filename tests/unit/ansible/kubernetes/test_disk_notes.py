"""Test which nodes get a disk scan, and when a scan must be repeated.

`ceph_has_answered` means that Ceph has answered, so the mons have a quorum. A cached scan's
`node_state` is the node's state at that time. `facts.unreachable_host` is an unreachable host.
"""

import pytest

from orchestrator.ansible.kubernetes import disk_notes, nodes
from orchestrator.ansible.kubernetes.disk_notes import CachedScan, NodeState
from orchestrator.model.outcome import Outcome
from tests.fakes import facts

EMPTY_OUTCOME = Outcome(ok=True, run="", playbook="facts.yml", reports={})
NODES = nodes.read(
    [{"metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}}} for name in "ab"]
)


def cluster_manifest(*, deleted=False, **spec):
    metadata = {"name": "c", "namespace": "rook-ceph", "uid": "u-1"}
    return {
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephCluster",
        "metadata": {**metadata, **({"deletionTimestamp": "x"} if deleted else {})},
        "spec": {"dataDirHostPath": "/var/lib/rook", **spec},
        "operator": {"hostnameLabel": "kubernetes.io/hostname"},
    }


def scanned_nodes(raw, *, asked):
    """Return the names of the nodes whose disks are scanned for the CephCluster `raw`."""
    return [
        host.name
        for host in disk_notes.possible_osd_nodes(
            raw, NODES, EMPTY_OUTCOME, ceph_has_answered=asked
        )
    ]


DESTROY = {"cleanupPolicy": {"confirmation": "yes-really-destroy-data"}}


@pytest.mark.parametrize(
    ("raw", "asked", "names"),
    [
        (cluster_manifest(storage={"useAllNodes": True, "useAllDevices": True}), False, []),
        (cluster_manifest(deleted=True), True, []),
        (cluster_manifest(deleted=True, **DESTROY), True, ["a", "b"]),
        (cluster_manifest(deleted=True, **DESTROY), False, ["a", "b"]),
    ],
)
def test_disks_are_searched_once_ceph_can_be_asked_or_where_they_are_to_be_cleared(
    raw, asked, names
):
    assert scanned_nodes(raw, asked=asked) == names


def test_only_outdated_nodes_are_looked_at_again():
    hosts = [facts.host("a"), facts.host("b"), facts.host("c"), facts.unreachable_host("d")]
    now = {host.name: NodeState(signature="now") for host in hosts}
    notes = {
        hosts[0].name: CachedScan(node_state=NodeState(signature="now"), report={}),
        hosts[1].name: CachedScan(node_state=NodeState(signature="before"), report={}),
    }

    assert disk_notes.hosts_to_rescan(hosts, now, notes) == ["b", "c"]


def outcome_with_daemons(*daemons):
    """Return the result of a fact gathering in which both nodes have these daemons."""
    host = {"mon_services": True, "binaries": facts.CEPH_PROGRAMS, "daemons": list(daemons)}
    reports = {name: {"host": {**host, "hostname": name}, "cluster": None} for name in "ab"}
    return Outcome(ok=True, run="", playbook="facts.yml", reports=reports)


MON = {
    "type": "mon",
    "id": "a",
    "fsid": facts.OUR_FSID,
    "data": True,
    "keyring": True,
    "active": "active",
    "enabled": True,
}


@pytest.mark.parametrize(
    ("raw", "daemons", "names"),
    [
        (cluster_manifest(mon={"count": 1}), [], ("a",)),
        (cluster_manifest(mon={"count": 1}), [MON], ()),
        (cluster_manifest(mon={"count": 3}), [], ()),
        (cluster_manifest(mon={"count": 1}, external={"enable": True}), [], ()),
        (cluster_manifest(deleted=True, mon={"count": 1}), [], ()),
    ],
)
def test_nodes_are_looked_at_only_before_the_first_mon(raw, daemons, names):
    assert disk_notes.first_mons(raw, NODES, outcome_with_daemons(*daemons)) == names


TOLERANT = {"tolerations": [{"key": "control-plane", "operator": "Exists"}]}


@pytest.mark.parametrize(
    ("placement", "daemons", "scanned", "names"),
    [
        ({}, (), "", []),
        ({"arbiter": TOLERANT}, (), "", ["a"]),
        ({"cleanup": TOLERANT}, (), "", ["a"]),
        ({}, (MON,), "", ["a"]),
        ({}, (), "a", ["a"]),
    ],
)
def test_a_deletion_leaves_out_a_tainted_node_that_was_never_used(
    placement, daemons, scanned, names
):
    metadata = {"name": "a", "labels": {"kubernetes.io/hostname": "a"}}
    taints = [{"key": "control-plane", "effect": "NoSchedule"}]
    tainted = nodes.read([{"metadata": metadata, "spec": {"taints": taints}}])
    raw = cluster_manifest(deleted=True, placement=placement, **DESTROY)

    hosts = disk_notes.possible_osd_nodes(
        raw,
        tainted,
        outcome_with_daemons(*daemons),
        ceph_has_answered=True,
        scanned=lambda: list(scanned),
    )

    assert [host.name for host in hosts] == names
