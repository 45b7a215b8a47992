"""Test the facts of a Kubernetes cluster if Ceph does not answer or librados is missing.

`server.questions` logs the requests to the fake API
server.
"""

import errno

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import ceph_client
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    daemons as kubernetes_daemons,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    identity as kubernetes_identity,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views import (
    cluster_view,
    kubernetes_view,
)

from tests.fakes import api_server

NO_EXTRA_QUERIES = cluster_view.ExtraQueries(osds=(), max_osds=1)


def failing_client(error_number, message):
    """Return a Ceph client class that raises this errno and message when it is created."""

    class Client:
        def __init__(self, **_settings):
            raise ceph_client.CephError(error_number, message)

    return Client


def test_without_an_answer_the_view_is_empty(monkeypatch):
    monkeypatch.setattr(ceph_client, "CephClient", failing_client(errno.ETIMEDOUT, "timed out"))

    assert (
        kubernetes_view.query_ceph("client.admin", 1.0, NO_EXTRA_QUERIES)
        == kubernetes_view.CephAnswer()
    )


def test_the_error_without_librados_names_the_package(monkeypatch):
    text = "Python's binding of librados is missing: install the package python3-rados"
    monkeypatch.setattr(ceph_client, "CephClient", failing_client(errno.ENOPKG, text))

    with pytest.raises(kubernetes_api.KubernetesError, match="install the package python3-rados"):
        kubernetes_view.query_ceph("client.admin", 1.0, NO_EXTRA_QUERIES)


def make_snapshot(**fields):
    """Return a snapshot of a cluster with one mon on node-1, with the given fields."""
    raw = {"metadata": {"name": "c", "namespace": "rook-ceph", **fields.pop("metadata", {})}}
    mon = kubernetes_identity.Mon(name="a", address="10.0.0.1", node="node-1")
    return kubernetes_daemons.Snapshot(
        cluster=kubernetes_cluster.parse(raw),
        identity=kubernetes_identity.Identity(),
        mons=kubernetes_identity.MonMap(mons={"a": mon}),
        **fields,
    )


def test_services_of_the_namespace_are_reported_with_the_first_node():
    first = kubernetes_view.service_facts(make_snapshot(), "node-1", first=True)
    namespace_services = ["csi", "budgets", "monitors", "pruner"]
    assert [service["name"] for service in first] == ["crash", "exporter", *namespace_services]
    other = kubernetes_view.service_facts(make_snapshot(), "node-2", first=False)
    assert [service["name"] for service in other] == ["crash", "exporter"]


def test_a_deleted_cluster_has_only_its_budgets():
    deleted_cluster = make_snapshot(metadata={"deletionTimestamp": "2030-01-02T03:04:05Z"})
    (service,) = kubernetes_view.service_facts(deleted_cluster, "node-1", first=True)
    assert service["name"] == "budgets"


def test_a_node_has_the_version_and_the_programs_of_the_image():
    snapshot = make_snapshot(version="20.2.4", programs=("ceph-crash",))
    node_facts = kubernetes_view.node_facts(snapshot, "node-1", {"first": False}, {})
    assert node_facts["ceph_version"] == "20.2.4"
    assert {service["name"]: service["installed"] for service in node_facts["services"]} == {
        "crash": True,
        "exporter": False,
    }


def make_secret(name, kind="kubernetes.io/rook", key="keyring"):
    return {"kind": "Secret", "type": kind, "metadata": {"name": name}, "data": {key: "eA=="}}


def test_secrets_of_other_programs_are_not_read(monkeypatch):
    server = api_server.connect(
        monkeypatch,
        make_secret("rook-ceph-mons-keyring"),
        make_secret("rook-ceph-admin-keyring", "Opaque"),  # restored by hand
        make_secret("rook-csi-rbd-node", key="userKey"),
        make_secret("rook-ceph-config", key="mon_host"),
        make_secret("sh.helm.release.v1.x", "helm.sh/release.v1"),
    )
    raw = {"metadata": {"name": "c", "namespace": "ns"}}
    objects = kubernetes_view.Objects(kubernetes_cluster.parse(raw), kubernetes_api.Api("ns"))

    assert objects.keyrings == {
        "rook-ceph-mons-keyring",
        "rook-ceph-admin-keyring",
        "rook-csi-rbd-node",
    }
    (listed,) = [
        request
        for request in server.questions
        if (request.verb, request.kind) == ("list", "Secret")
    ]
    assert listed.given["field_selector"] == "type=kubernetes.io/rook"
    assert "sh.helm.release.v1.x" not in {request.name for request in server.questions}
