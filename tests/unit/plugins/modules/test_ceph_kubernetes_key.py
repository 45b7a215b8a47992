"""Rotated keys reach all Secrets, and pods are replaced one after the other."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster,
    identity,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_kubernetes_key

from tests.fakes import api_server
from tests.fakes.deployments import FSID

RAW = {
    "metadata": {"name": "my-cluster", "namespace": "rook-ceph", "uid": "u-1"},
    "spec": {"cephVersion": {"image": "quay.io/ceph/ceph:v20.2.4"}},
}
SECRETS = ["rook-ceph-mon", "rook-ceph-admin-keyring", "rook-ceph-mons-keyring"]


@pytest.fixture
def server(monkeypatch):
    return api_server.connect(monkeypatch)


def test_the_operator_gets_the_admin_key_first(run_module, server, monkeypatch, tmp_path):
    monkeypatch.setenv("CEPH_CONF", str(tmp_path / "ceph.conf"))
    for secret in identity.identity_secrets(cluster.parse(RAW), FSID, "MON==", "OLD=="):
        server.put(secret)
    given = {"cluster": RAW, "new_keys": {"client.admin": "NEW=="}}

    assert run_module(ceph_kubernetes_key, check=True, **given)["changed"] is True
    assert run_module(ceph_kubernetes_key, **given)["written"] == SECRETS

    text = str([identity.secret_values(server.find("Secret", name)) for name in SECRETS])
    assert [text.count(key) for key in ("OLD==", "NEW==", "MON==")] == [0, 3, 2]
    assert "NEW==" in (tmp_path / "keyring").read_text()
    assert run_module(ceph_kubernetes_key, **given)["changed"] is False


def test_the_second_gateway_stays_until_the_first_is_replaced(run_module, server):
    labels, ready = {"rgw": "store"}, {"conditions": [{"type": "Ready", "status": "True"}]}
    spec = {"selector": {"matchLabels": labels}}
    server.put({"kind": "Deployment", "metadata": {"name": "rook-ceph-rgw-store-a"}, "spec": spec})
    for name in ("one", "two"):
        server.put({"kind": "Pod", "metadata": {"name": name, "labels": labels}, "status": ready})

    result = run_module(ceph_kubernetes_key, cluster=RAW, restarts=["client.rgw.store.a"], wait=0)

    assert "its other pods are not replaced" in result["msg"]
    assert server.find("Pod", "two")
