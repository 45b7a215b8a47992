"""Test how the cluster's identity is written into a namespace.

The objects of a cluster that Rook created stay unchanged.

The identity is the fsid, the first keys and the mons' addresses. `server.served` lists the custom
resource kinds that the fake API server knows.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared.well_known import (
    MON_ENDPOINTS,
    MON_SECRET,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import (
    ceph_kubernetes_daemon,
    ceph_kubernetes_identity,
)

from tests.fakes import api_server
from tests.fakes.deployments import FSID

RAW = {"metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"}, "spec": {}}
MONS = [{"name": "a", "host": "node-1", "address": "192.0.2.1"}]


@pytest.fixture
def write_identity(run_module, monkeypatch):
    """Return a function that runs the module and returns the names of the objects that it wrote."""
    monkeypatch.delenv("CEPH_CONF", raising=False)
    keys = {"mon_key": "bW9u", "admin_key": "YWRtaW4="}

    def call(mons=MONS, **more):
        return run_module(
            ceph_kubernetes_identity, cluster=RAW, fsid=FSID, mons=mons, **keys, **more
        )["written"]

    return call


def as_rook(server):
    """Remove our labels, because Rook's objects don't have them."""
    for _name, stored in sorted(server.objects.items()):
        if stored["kind"] in {"Secret", "ConfigMap"}:
            del stored["metadata"]["labels"]


def resource_versions(server, kind):
    """Return the resourceVersion of each object of this kind, by name."""
    return {
        name: stored["metadata"]["resourceVersion"]
        for (stored_kind, name), stored in server.objects.items()
        if stored_kind == kind
    }


def test_rooks_secrets_stay_because_a_change_would_restart_its_mons(write_identity, monkeypatch):
    server = api_server.connect(monkeypatch)
    write_identity()
    as_rook(server)
    before = resource_versions(server, "Secret")

    assert write_identity() == [f"ConfigMap {MON_ENDPOINTS}"]
    assert resource_versions(server, "Secret") == before


def test_a_secret_without_an_owner_becomes_the_clusters(write_identity, monkeypatch):
    server = api_server.connect(monkeypatch)
    write_identity()
    del server.find("Secret", MON_SECRET)["metadata"]["ownerReferences"]

    assert write_identity() == [f"Secret {MON_SECRET}"]
    metadata = server.find("Secret", MON_SECRET)["metadata"]
    assert metadata["ownerReferences"] == [kubernetes_cluster.parse(RAW).owner()]


def connection(mons):
    """Return the CephConnection from which the CSI drivers read the mons' addresses."""
    metadata = {"name": "rook-ceph", "namespace": "rook-ceph"}
    return {"kind": "CephConnection", "metadata": metadata, "spec": {"monitors": mons}}


def test_csi_drivers_learn_at_once_of_another_mon(write_identity, run_module, monkeypatch):
    monkeypatch.setenv("POD_NAMESPACE", "rook-ceph")
    server = api_server.connect(monkeypatch)
    server.served = frozenset({"CephConnection", "ClientProfile"})
    write_identity()
    assert ("CephConnection", "rook-ceph") not in server.objects  # made with the other services

    server.put(connection(["192.0.2.1:6789"]))
    write_identity([*MONS, {"name": "b", "host": "node-2", "address": "192.0.2.2"}])
    spec = server.find("CephConnection", "rook-ceph")["spec"]
    assert spec["monitors"] == ["192.0.2.1:6789", "192.0.2.2:6789"]

    gone = {"type": "mon", "id": "a", "state": "absent", "data": "delete"}
    given = {"cluster": RAW, "node": "node-1", "fsid": FSID, "wait": 0}
    run_module(ceph_kubernetes_daemon, daemons=[gone], **given)
    spec = server.find("CephConnection", "rook-ceph")["spec"]
    assert spec["monitors"] == ["192.0.2.2:6789"]


def test_a_server_that_refuses_the_drivers_news_does_not_stop_the_mons(write_identity, monkeypatch):
    """The mons' endpoints are written even if the update of the CephConnection is forbidden."""
    monkeypatch.setenv("POD_NAMESPACE", "rook-ceph")
    server = api_server.connect(monkeypatch)
    server.served = frozenset({"CephConnection"})
    server.put(connection(["192.0.2.9:6789"]))
    refused = kubernetes_api.KubernetesError("replace CephConnection rook-ceph: forbidden")

    def refuse(_api, body):
        raise refused if body["kind"] == "CephConnection" else AssertionError(body["kind"])

    monkeypatch.setattr(kubernetes_api.Api, "replace", refuse)
    assert f"ConfigMap {MON_ENDPOINTS}" in write_identity()


def test_check_mode_names_what_a_real_run_writes(write_identity, monkeypatch):
    server = api_server.connect(monkeypatch)
    for mons in (MONS, [*MONS, {"name": "b", "host": "node-2", "address": "192.0.2.2"}]):
        before = repr(server.objects)
        foreseen = write_identity(mons, check=True)
        assert repr(server.objects) == before
        assert foreseen == write_identity(mons)
        assert write_identity(mons, check=True) == []


def test_check_mode_names_the_objects_beside_a_daemon(run_module, monkeypatch):
    server = api_server.connect(monkeypatch)
    for enabled, action in ((True, "create"), (False, "delete")):
        cluster = {**RAW, "spec": {"dashboard": {"enabled": enabled}}}
        given = {
            "cluster": cluster,
            "node": "node-1",
            "fsid": FSID,
            "wait": 0,
            "daemons": [{"type": "mgr", "id": "a"}],
        }
        before = repr(server.objects)
        foreseen = run_module(ceph_kubernetes_daemon, check=True, **given)["actions"]
        assert repr(server.objects) == before
        assert f"{action} Service rook-ceph-mgr-dashboard" in foreseen
        assert foreseen == run_module(ceph_kubernetes_daemon, **given)["actions"]
