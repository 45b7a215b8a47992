"""A new or empty disk in the report of a discovery daemon causes a new disk scan.

A look is a disk scan, and a note is its result, cached in a ConfigMap. Its `node_state` is the
node's state before the scan: a hash (`signature`) and the discovered devices. `has_new_devices` and
`requires_rescan` return whether a new scan is needed. `Disks` takes functions for the API, the
CephCluster and a cancel.
"""

import json

import pytest

from orchestrator.ansible.kubernetes import discovery
from orchestrator.ansible.kubernetes import runner as runner_module
from orchestrator.ansible.kubernetes.disk_notes import NodeState
from orchestrator.ansible.kubernetes.disks import Disks
from orchestrator.model.names import HostName
from tests.fakes.runners import make_cluster_runner

CLUSTER = {"metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"}, "spec": {}}


def parse_rook_devices(**devices):
    """Build a device list in Rook's format and return it parsed. `sda=True` is an empty sda."""
    listed = [
        {"name": name, "size": 4096, "type": "disk", "empty": empty, "devLinks": "/dev/x"}
        for name, empty in devices.items()
    ]
    return discovery.parse_rook_devices(json.dumps(listed))


@pytest.mark.parametrize(
    ("before", "now", "has_new"),
    [
        ({"sda": True}, {"sda": True}, False),
        ({"sda": True}, {"sda": True, "sdb": True}, True),
        ({"sda": True}, {"sda": True, "sdb": False}, True),
        ({"sda": True}, {"sda": False}, False),
        ({"sda": False}, {"sda": True}, True),
        ({"sda": True, "sdb": True}, {"sda": True}, False),
        ({"sda": True}, {}, False),
    ],
)
def test_a_new_or_emptied_disk_needs_a_look(before, now, has_new):
    assert parse_rook_devices(**now).has_new_devices(parse_rook_devices(**before)) is has_new


def test_another_disk_of_the_same_name_needs_a_look():
    disk = {"name": "sda", "empty": False}
    small = discovery.parse_rook_devices(json.dumps([{**disk, "size": 4096}]))
    large = discovery.parse_rook_devices(json.dumps([{**disk, "size": 8192}]))
    assert large.has_new_devices(small)


@pytest.mark.parametrize("text", ["", "no JSON", "{}", "null", "7", '["sda"]'])
def test_a_broken_text_gives_no_devices(text):
    assert discovery.parse_rook_devices(text) == discovery.Discovered()
    assert discovery.parse("[]") == discovery.Discovered()


def test_a_stored_text_is_read_back():
    devices = parse_rook_devices(sda=True, sdb=False)
    assert discovery.parse(devices.text()) == devices


@pytest.mark.parametrize(
    ("now", "stale"),
    [
        (NodeState(signature="s", discovered=parse_rook_devices(sda=True)), False),
        (NodeState(signature="s", discovered=parse_rook_devices(sda=False)), False),
        (NodeState(signature="s", discovered=parse_rook_devices(sda=True, sdb=True)), True),
        (NodeState(signature="t", discovered=parse_rook_devices(sda=True)), True),
    ],
)
def test_a_look_is_valid_until_its_basis_changes(now, stale):
    assert (
        NodeState(signature="s", discovered=parse_rook_devices(sda=True)).requires_rescan(now)
        is stale
    )


class Server:
    """A fake API server that stores ConfigMaps."""

    def __init__(self):
        self.maps = []

    def put_config_map(self, body):
        self.maps.append(body)

    def config_maps(self, selector):
        app = selector.partition(",")[0].partition("=")[2]
        return [stored for stored in self.maps if stored["metadata"]["labels"]["app"] == app]


def test_a_note_is_read_back_with_its_basis():
    server = Server()
    disks = Disks(lambda: server, lambda: CLUSTER, lambda: False)
    node_state = NodeState(signature="s", discovered=parse_rook_devices(sda=True))
    disks.cache_scan(
        HostName("node-1"), node_state, {"devices": ["d"], "daemons": ["not of disks"]}
    )
    (cached_scan,) = disks.notes().values()
    assert cached_scan.node_state == node_state
    assert cached_scan.report == {"devices": ["d"], "osds_lvm": [], "unfinished": []}


def test_an_expired_scan_is_repeated_and_still_shows_its_disks():
    server = Server()
    state = NodeState(signature="s")
    disks = Disks(lambda: server, lambda: CLUSTER, lambda: False)
    disks.cache_scan(HostName("node-1"), state, {"devices": ["d"]})

    disks.expire_cached_scans(["node-1", "node-2"])
    disks.update_cached_states({"node-1": state})

    (scan,) = disks.notes().values()
    assert scan.node_state.requires_rescan(state)
    assert scan.report["devices"] == ["d"]


def test_a_list_of_disks_cannot_pose_as_a_note():
    server = Server()
    disks = Disks(lambda: server, lambda: CLUSTER, lambda: False)
    disks.cache_scan(HostName("node-1"), NodeState(), {"devices": ["forged"]})
    server.maps[0]["metadata"]["name"] = "local-device-node-2"
    assert disks.notes() == {}


def test_a_list_of_disks_that_is_too_deep_counts_as_an_empty_one():
    assert discovery.parse_rook_devices("[" * 100_000) == discovery.parse_rook_devices("[]")


@pytest.mark.parametrize(
    "between", [parse_rook_devices(sda=False), parse_rook_devices()], ids=["filled", "pulled"]
)
def test_a_disk_that_is_empty_again_as_at_the_last_scan_is_news(between):
    server = Server()
    node = HostName("node-1")
    empty = NodeState(discovered=parse_rook_devices(sda=True))
    disks = Disks(lambda: server, lambda: CLUSTER, lambda: False)
    disks.cache_scan(node, empty, {"devices": ["d"]})

    for node_state in (NodeState(discovered=between), NodeState(discovered=between), empty):
        disks.update_cached_states({node: node_state})

    assert disks.notes()[node].node_state.requires_rescan(empty)
    assert disks.notes()[node].report["devices"] == ["d"]
    assert len(server.maps) == 2


@pytest.mark.parametrize(
    ("operator_namespace", "expected_namespace"), [("rook-ceph", "rook-ceph"), ("", "storage")]
)
def test_disks_are_reported_in_the_operators_namespace(
    monkeypatch, tmp_path, operator_namespace, expected_namespace
):
    """Disk reports are read from the operator's namespace, where the discovery daemon runs.

    If the operator has no namespace, the cluster's namespace is used.
    """
    queries = []

    class Api:
        def __init__(self, _client, namespace):
            self.namespace = namespace

        def config_maps(self, selector):
            queries.append((self.namespace, selector))
            return []

    monkeypatch.setattr(runner_module, "Api", Api)
    cluster = {"metadata": {"name": "c", "namespace": "storage", "uid": "u"}, "spec": {}}
    runner = make_cluster_runner(tmp_path, lambda: cluster, operator_namespace=operator_namespace)
    runner._disks.discovery_reports()
    runner._disks.notes()

    assert queries[0] == (expected_namespace, "app=rook-discover")
    assert queries[1][0] == "storage"


def test_rooks_maps_are_known_by_their_label_or_their_name():
    server = Server()
    for name, node_label in (
        ("local-device-x", {"rook.io/node": "node-1"}),
        ("local-device-n2", {}),
    ):
        data = {"devices": json.dumps([{"name": "sda", "empty": True}])}
        labels = {"app": "rook-discover", **node_label}
        server.put_config_map({"metadata": {"name": name, "labels": labels}, "data": data})
    disks = Disks(lambda: server, lambda: CLUSTER, lambda: False)
    assert set(disks.discovery_reports()) == {"node-1", "n2"}
