"""Reads and writes the status of one CephCluster in the API server."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.names import ClusterKey
from orchestrator.stores.kubernetes.clusters import uid_of
from orchestrator.stores.kubernetes.connection import (
    CEPH_CLUSTER,
    Connection,
    Object,
    retry_on_conflict,
)

Status = dict[str, Any]


@dataclass(slots=True)
class StatusSubresource:
    """Reads and writes the status of one CephCluster, which is identified by its uid.

    Our status has more fields than Rook's. If Rook's CRD is installed, the API server drops
    the extra fields. This class keeps them in memory (`_dropped`), so `get` still returns them.
    """

    connection: Connection
    uid: str
    _dropped: Status = field(default_factory=dict)

    def get(self, key: ClusterKey) -> Status:
        """Return the status, including our extra fields that Rook's CRD cannot store.

        The result is empty if the object is gone.
        """
        cluster = self._read(key)
        return self._full_status(cluster) if cluster else {}

    def put(self, key: ClusterKey, status: Status) -> None:
        self.change(key, lambda _: status)

    def change(self, key: ClusterKey, change: Callable[[Status], Status]) -> None:
        """Update the status with a callback, which gets the old status and returns the new one.

        After a write conflict, the callback is called again. Nothing is written if the object is
        gone or has a different uid.
        """
        retry_on_conflict(lambda: self._apply_change(key, change))

    def forget(self, key: ClusterKey) -> None:
        """Do nothing: Kubernetes deletes the status with the object."""

    def _apply_change(self, key: ClusterKey, change: Callable[[Status], Status]) -> Object | None:
        cluster = self._read(key)
        if cluster is None:
            return None
        before = self._full_status(cluster)
        after = change(before)
        if after == before:
            return cluster
        written = self.connection.replace(
            CEPH_CLUSTER, {**cluster, "status": after}, subresource="status"
        )
        self._dropped = _dropped_fields(written, after) if written else {}
        return written

    def _read(self, key: ClusterKey) -> Object | None:
        cluster = self.connection.get(CEPH_CLUSTER, key.namespace, key.name)
        return cluster if cluster and uid_of(cluster) == self.uid else None

    def _full_status(self, cluster: Mapping[str, Any]) -> Status:
        return {**self._dropped, **(cluster.get("status") or {})}


def _dropped_fields(server_object: Mapping[str, Any], sent_status: Status) -> Status:
    kept = server_object.get("status") or {}
    return {name: value for name, value in sent_status.items() if name not in kept}
