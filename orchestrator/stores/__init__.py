"""Defines the Protocols for storing the spec, the status and the identity of clusters.

The module `files` stores them on the admin's workstation, and `kubernetes` in the API server. All
methods raise StoreError if the store can't be read or written.
"""

from collections.abc import Callable
from typing import Any, Protocol

from orchestrator.model.facts import StoredIdentity
from orchestrator.model.names import ClusterKey, Fsid
from orchestrator.model.spec import CephCluster


class StoreError(Exception):
    """A store can't be read or written. The error message gives the location and the cause."""


class AccessError(StoreError):
    """The configuration for access to a store is unusable, such as an invalid kubeconfig."""


class BusyError(StoreError):
    """Another process is working on the cluster."""


class StoreUnavailableError(StoreError):
    """The store didn't answer, or is broken."""


class SpecSource(Protocol):
    """Provides the desired state (the spec) of a cluster."""

    def get(self, key: ClusterKey) -> CephCluster | None:
        """Return the current CephCluster, or None if there is no such cluster.

        Raise SpecError if the spec is invalid.
        """


class StatusSink(Protocol):
    """Stores the status of a cluster, in the same fields as Rook.

    `get` returns what `put` stored.
    """

    def get(self, key: ClusterKey) -> dict[str, Any]:
        """Return the last status. It is empty if there is none."""

    def change(self, key: ClusterKey, change: Callable[[dict[str, Any]], dict[str, Any]]) -> None:
        """Compute the new status from the current one with `change`. Retry after a conflict."""

    def put(self, key: ClusterKey, status: dict[str, Any]) -> None:
        """Replace the whole status."""

    def forget(self, key: ClusterKey) -> None:
        """Delete the status, because the cluster is gone."""


class IdentityStore(Protocol):
    """Stores a cluster's fsid, and whether its mons ever had a quorum. It stores no secrets."""

    def remembered(self, key: ClusterKey) -> StoredIdentity | None:
        """Return the cluster's stored identity, or None if the cluster is completely new."""

    def begin(self, key: ClusterKey, fsid: Fsid | None) -> Fsid:
        """Return the fsid for a new cluster.

        Use the argument `fsid` if it is given. Otherwise use the stored fsid. If there is
        none, generate a UUID.
        """

    def establish(self, key: ClusterKey, fsid: Fsid) -> None:
        """Store the fact that the mons of this cluster were in quorum."""

    def forget(self, key: ClusterKey) -> None:
        """Delete the identity, because the cluster is gone.

        A later cluster with the same name gets a new identity.
        """
