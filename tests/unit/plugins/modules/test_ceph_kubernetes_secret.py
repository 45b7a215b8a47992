"""Applications get their Ceph keys as Secrets. Secrets of other owners stay unchanged."""

import base64

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_kubernetes_secret

from tests.fakes import api_server

RAW = {"metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"}}
OWNER = {"kind": "CephClient", "name": "glance", "uid": "u-2"}
NAME = "rook-ceph-client-glance"
WANTED = {
    "name": NAME,
    "owner": OWNER,
    "texts": {"userID": "glance"},
    "keys": {"glance": "AQ==", "userKey": "AQ=="},
}


@pytest.fixture
def apply_secrets(run_module):
    """Return a function that runs the module for the given Secrets and returns its result."""
    return lambda *secrets: run_module(ceph_kubernetes_secret, cluster=RAW, secrets=list(secrets))


@pytest.fixture
def server(monkeypatch):
    return api_server.connect(monkeypatch)


def foreign_secret(**owner):
    """Return a Secret that the module did not write. `owner` overrides its owner reference."""
    references = [{"apiVersion": "ceph.rook.io/v1", "controller": True, **OWNER, **owner}]
    metadata = {"name": NAME, "labels": {"team": "a"}, "ownerReferences": references}
    data = {"glance": "b2xk", "old": "b2xk"}
    return {"kind": "Secret", "type": "kubernetes.io/rook", "metadata": metadata, "data": data}


def test_a_secret_is_the_same_as_rook_s_and_is_written_once(apply_secrets, server):
    assert apply_secrets(WANTED)["written"] == [NAME]
    secret = server.find("Secret", NAME)
    values = {key: base64.b64decode(value).decode() for key, value in secret["data"].items()}
    assert values == {"glance": "AQ==", "userID": "glance", "userKey": "AQ=="}
    assert secret["type"] == "kubernetes.io/rook"
    (owner,) = secret["metadata"]["ownerReferences"]
    assert owner == {"apiVersion": "ceph.rook.io/v1", "controller": True, **OWNER}
    assert secret["metadata"]["annotations"]["cephx-keyring"] == ""

    assert apply_secrets(WANTED)["changed"] is False


def test_an_edited_secret_gets_our_values_alone_and_keeps_its_labels(apply_secrets, server):
    server.put(foreign_secret())
    assert apply_secrets(WANTED)["written"] == [NAME]
    secret = server.find("Secret", NAME)
    assert set(secret["data"]) == {"glance", "userID", "userKey"}
    assert secret["metadata"]["labels"] == {"team": "a", "rook_cluster": "rook-ceph"}


def test_a_secret_of_somebody_else_stays_and_the_others_are_written(apply_secrets, server):
    before = server.put(foreign_secret(uid="u-3"))
    result = apply_secrets(WANTED, {**WANTED, "name": "other"})
    assert result["msg"] == (
        f"Secret {NAME}: it does not belong to CephClient glance, so it stays as it is. "
        "Delete it, or choose another name"
    )
    apply_secrets({"name": NAME, "owner": OWNER, "state": "absent"})
    assert server.find("Secret", NAME) == before
    assert server.find("Secret", "other")


def test_an_unwanted_secret_is_removed(apply_secrets, server):
    server.put(foreign_secret())
    assert apply_secrets({"name": NAME, "owner": OWNER, "state": "absent"})["removed"] == [NAME]
    assert server.objects == {}
