"""Test the mon addresses for the Ceph CSI operator, and the crash collectors of nodes.

`ROOKS` has the specs of the CSI objects that Rook created, by kind. `server.served` lists the
custom resource kinds that the fake API server knows. A service's `record` is its config hash.
"""

import json
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.clients import (
    csi_objects as kubernetes_csi_objects,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views import kubernetes_view
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_kubernetes_service

from tests.fakes import api_server, released

ROOKS = json.loads(Path(released.__file__).with_name("rook_objects.json").read_text())["csi"]
MONS = ROOKS["CephConnection"]["monitors"]
RAW = {"metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"}, "spec": {}}


def endpoints_config_map(mons):
    """Return the ConfigMap that gives these addresses to the mons a, b and c."""
    named = ",".join(f"{name}={address}" for name, address in zip("abc", mons, strict=False))
    metadata = {"name": "rook-ceph-mon-endpoints"}
    return {"kind": "ConfigMap", "metadata": metadata, "data": {"data": named}}


@pytest.fixture
def server(monkeypatch):
    """Return a fake API server with the mons' endpoints and the CRDs of the CSI operator."""
    monkeypatch.setenv("POD_NAMESPACE", "rook-ceph")
    fake_server = api_server.connect(monkeypatch, endpoints_config_map(MONS))
    fake_server.served = frozenset(ROOKS)
    return fake_server


@pytest.fixture
def apply_csi_service(run_module):
    """Return a function that sets up the service `csi` for a spec and returns the actions."""

    def call(**spec):
        raw = {**RAW, "spec": spec}
        services = [{"name": "csi", "record": "r"}]
        return run_module(ceph_kubernetes_service, cluster=raw, node="n", services=services)[
            "actions"
        ]

    return call


def test_drivers_get_the_same_objects_as_from_rook(apply_csi_service, server):
    actions = apply_csi_service()
    assert {"create CephConnection rook-ceph", "create ClientProfile rook-ceph"} <= set(actions)
    profile = server.find("ClientProfile", "rook-ceph")["spec"]
    of_newer_rook = profile["rbd"]["cephCsiSecrets"].pop("nodePublishSecret")
    assert (profile, of_newer_rook["name"]) == (ROOKS["ClientProfile"], "rook-csi-rbd-node")
    assert server.find("CephConnection", "rook-ceph")["spec"] == {"monitors": MONS}
    assert apply_csi_service() == []


def test_only_the_address_of_a_replaced_mon_changes(apply_csi_service, server):
    for kind, spec in ROOKS.items():
        metadata = {"name": "rook-ceph", "namespace": "rook-ceph"}
        server.put({"kind": kind, "metadata": metadata, "spec": spec})
    apply_csi_service()
    assert ("replace", "CephConnection", "rook-ceph") not in server.writes()

    server.put(endpoints_config_map([*MONS[:2], "100.112.252.9:6789"]))
    cluster = kubernetes_cluster.parse(RAW)
    api = kubernetes_api.Api("rook-ceph")
    new_addresses = [*MONS[:2], "100.112.252.9:6789"]
    existing = kubernetes_csi_objects.read_existing(api, cluster)
    assert kubernetes_csi_objects.drift_messages(cluster, new_addresses, existing) == [
        "CephConnection rook-ceph: differs: spec.monitors[2]"
    ]
    assert "change CephConnection rook-ceph" in apply_csi_service()
    assert server.find("CephConnection", "rook-ceph")["spec"] == {
        "monitors": new_addresses,
        "rbdMirrorDaemonCount": 1,
    }


def test_mount_options_come_from_the_manifest(apply_csi_service, server):
    cephfs = {"kernelMountOptions": "ms_mode=secure, noatime,recover_session=clean"}
    affinity = {"enabled": True, "crushLocationLabels": ["topology.kubernetes.io/zone"]}
    apply_csi_service(csi={"cephfs": cephfs, "readAffinity": affinity})
    profile = server.find("ClientProfile", "rook-ceph")["spec"]
    assert profile["cephFs"]["kernelMountOptions"] == {
        "ms_mode": "secure",
        "recover_session": "clean",
    }
    connection = server.find("CephConnection", "rook-ceph")["spec"]
    assert connection["readAffinity"] == {"crushLocationLabels": ["topology.kubernetes.io/zone"]}
    apply_csi_service()
    assert "readAffinity" not in server.find("CephConnection", "rook-ceph")["spec"]


def test_nothing_is_written_without_that_operator(apply_csi_service, server):
    server.served = frozenset()
    assert not [
        action
        for action in apply_csi_service()
        if "CephConnection" in action or "ClientProfile" in action
    ]


def test_drivers_know_how_many_daemons_mirror_images(apply_csi_service, server):
    server.served = frozenset({*ROOKS, "CephRBDMirror"})
    mirror = {"metadata": {"name": "mirror"}, "spec": {"count": 2}}
    server.put({"kind": "CephRBDMirror", **mirror})
    apply_csi_service()
    assert server.find("CephConnection", "rook-ceph")["spec"]["rbdMirrorDaemonCount"] == 2


COLLECTOR = "rook-ceph-crashcollector-node-1"


def with_image(image):
    return {**RAW, "spec": {"cephVersion": {"image": image}}}


@pytest.fixture
def collect_crashes(run_module, server):
    """Return a function that adds a node, sets up its crash collector and returns the actions."""

    def call(node, image="ceph:v20"):
        server.put({"kind": "Node", "metadata": {"name": node}})
        given = {"cluster": with_image(image), "services": [{"name": "crash", "record": "r"}]}
        return run_module(ceph_kubernetes_service, node=node, **given)["actions"]

    return call


def collectors_drift(*ready_nodes, image="ceph:v20"):
    """Return the differences that the facts of these nodes report for the crash collectors."""
    nodes = {name: {"first": name == ready_nodes[0]} for name in ready_nodes}
    hosts = kubernetes_view.collect({"cluster": with_image(image), "nodes": nodes})["hosts"]
    return [text for host in hosts.values() for text in host["services"][0]["drifted"]]


def test_rooks_crash_collector_keeps_its_pod_until_the_manifest_changes(collect_crashes, server):
    collect_crashes("node-1")
    rooks = server.find("Deployment", COLLECTOR)
    rooks["metadata"]["annotations"] = {}
    rooks["spec"]["template"]["spec"]["containers"][0]["env"] = []

    assert collect_crashes("node-1") == [f"change Deployment {COLLECTOR}"]
    assert server.find("Deployment", COLLECTOR)["spec"] == rooks["spec"]
    assert collectors_drift("node-1") == collect_crashes("node-1") == []

    assert collectors_drift("node-1", image="ceph:v21")
    collect_crashes("node-1", image="ceph:v21")
    assert "ceph:v20" not in str(server.find("Deployment", COLLECTOR))


def test_a_deleted_node_loses_its_collector_and_a_silent_one_keeps_it(collect_crashes, server):
    for node in ("node-1", "node-2", "node-3", "silent"):
        collect_crashes(node)
    del server.objects["Node", "node-1"]

    assert collectors_drift("node-2", "node-3") == [f"Deployment {COLLECTOR}: its node was deleted"]
    assert collect_crashes("node-2") == [f"delete Deployment {COLLECTOR}"]
    assert collectors_drift("node-2", "node-3") == []


@pytest.mark.parametrize(
    ("name", "labels", "stays"),
    [
        ("rook-ceph-osd", {}, False),
        ("rook-ceph-mon-pdb", {}, False),
        ("rook-ceph-mgr-pdb", {}, False),
        ("rook-ceph-mon-pdb", {"ceph.rook.io/do-not-reconcile": "true"}, True),
        ("rook-ceph-mds-files", {}, True),  # it goes in a step of its filesystem
    ],
)
def test_budgets_that_are_turned_off_hold_up_no_drain(run_module, server, name, labels, stays):
    metadata = {"name": name, "labels": {"rook_cluster": "rook-ceph", **labels}}
    server.objects["PodDisruptionBudget", name] = {"metadata": metadata, "spec": {}}

    services = [{"name": "budgets", "state": "absent"}]
    run_module(ceph_kubernetes_service, cluster=RAW, node="n", services=services)

    assert (("PodDisruptionBudget", name) in server.objects) == stays
