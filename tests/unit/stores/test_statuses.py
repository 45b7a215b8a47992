"""Writes to a CephCluster's status."""

from types import SimpleNamespace

from orchestrator.model.names import ClusterKey
from orchestrator.stores.kubernetes.connection import NotFoundError
from orchestrator.stores.kubernetes.statuses import StatusSubresource


def test_a_cluster_that_goes_between_the_read_and_the_write_is_no_error():
    stored = [{"metadata": {"uid": "1"}}]

    def replace(*_given, **_named):
        stored.clear()
        raise NotFoundError("it is gone")

    connection = SimpleNamespace(get=lambda *_: next(iter(stored), None), replace=replace)
    statuses, key = StatusSubresource(connection, "1"), ClusterKey("n", "c")
    statuses.put(key, {"phase": "Ready"})
    assert statuses.get(key) == {}
