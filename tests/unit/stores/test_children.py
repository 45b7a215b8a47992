"""Test how pools and other objects of a cluster are read from the API server."""

import pytest

from orchestrator.stores import StoreError, StoreUnavailableError
from orchestrator.stores.kubernetes import children
from orchestrator.stores.kubernetes.connection import Kind
from tests.fakes.clusters import make_ceph_cluster

POOL = Kind("ceph.rook.io/v1", "CephBlockPool")


def pool_object(name, **spec):
    """Return a CephBlockPool as the API server sends it."""
    meta = {"name": name, "namespace": "rook-ceph", "uid": name, "labels": None}
    return {"apiVersion": POOL.api_version, "kind": POOL.name, "metadata": meta, "spec": spec}


class Server:
    """A fake API server with the given pools. None means that the kind is not served."""

    def __init__(self, pools=None, error=None):
        self.pools, self.error = pools, error

    def served(self, api_version):
        return (POOL,) if self.pools is not None and api_version == POOL.api_version else ()

    def list(self, kind, namespace):
        assert (kind, namespace) == (POOL, make_ceph_cluster().key.namespace)
        if self.error:
            raise self.error
        return self.pools


def valid_resource_keys(server):
    """Return the kind, namespace and name of each valid resource that is read from the server."""
    return [str(child.key) for child in children.list_valid_resources(server, make_ceph_cluster())]


def test_valid_objects_are_read_and_null_is_absent():
    pools = [
        pool_object("a", replicated={"size": 3}, quotas=None),
        pool_object("b", replicated={"size": -1}),
    ]

    assert valid_resource_keys(Server(pools)) == ["CephBlockPool rook-ceph/a"]
    (child,) = children.list_valid_resources(Server(pools), make_ceph_cluster())
    assert (child.uid, child.source) == ("a", "CephBlockPool rook-ceph/a")


def test_a_kind_that_is_not_served_has_no_objects():
    assert valid_resource_keys(Server()) == []


def test_a_kind_that_may_not_be_listed_is_an_error():
    server = Server([], StoreError("forbidden"))
    with pytest.raises(StoreError, match="forbidden"):
        valid_resource_keys(server)


def test_an_object_that_is_being_deleted_is_wanted_no_more():
    leaving = pool_object("a", replicated={"size": 3})
    leaving["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    assert valid_resource_keys(Server([leaving])) == []


def test_a_server_that_is_silent_is_never_taken_for_one_without_objects():
    with pytest.raises(StoreUnavailableError):
        valid_resource_keys(Server([], StoreUnavailableError("no answer")))


def test_the_key_generation_in_the_status_reaches_the_plan():
    rotated = {
        **pool_object("a", replicated={"size": 3}),
        "status": {"cephx": {"keyGeneration": 2}},
    }
    (child,) = children.list_valid_resources(Server([rotated]), make_ceph_cluster())
    assert child.cephx_status == {"keyGeneration": 2}
