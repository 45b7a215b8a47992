"""Finds the objects that block the deletion of a CephCluster, such as pools and volumes."""

from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.kinds.table import KINDS
from orchestrator.stores.kubernetes.clusters import metadata
from orchestrator.stores.kubernetes.connection import (
    PERSISTENT_VOLUME,
    Connection,
    Kind,
)

BLOCKING_KINDS = sorted(
    (kind for kind in KINDS if kind.blocks_deletion), key=lambda kind: kind.name
)
"""The resource kinds that block the deletion of a CephCluster.

They are in the same order as in Rook's status condition.
"""

CSI_DRIVERS = ("rbd.csi.ceph.com", "cephfs.csi.ceph.com")
"""The suffixes of the CSI driver names. A full name is `<operator namespace>.<suffix>`."""


def children(connection: Connection, namespace: str) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield the resources in `namespace` that block a cluster's deletion, grouped by kind.

    An item looks like `("CephBlockPools", ("a", "b"))`. Raises StoreError if a kind cannot be
    listed. The cluster is then not deleted, because resources of that kind may still exist.
    """
    versions = {kind.api_version for kind in BLOCKING_KINDS}
    served = {api_kind for version in versions for api_kind in connection.served(version)}
    for kind in BLOCKING_KINDS:
        api_kind = Kind(kind.api_version, kind.name)
        resources = connection.list(api_kind, namespace) if api_kind in served else ()
        if resources:
            yield kind.plural, tuple(sorted(str(metadata(raw).get("name")) for raw in resources))


def volumes(connection: Connection, namespace: str) -> tuple[str, ...]:
    """Return the names of the PersistentVolumes that use the Ceph cluster in `namespace`."""
    all_volumes = connection.list(PERSISTENT_VOLUME)
    return tuple(
        sorted(
            str(metadata(volume).get("name"))
            for volume in all_volumes
            if _is_stored_in_cluster(volume, namespace)
        )
    )


def _is_stored_in_cluster(volume: Mapping[str, Any], namespace: str) -> bool:
    """Return whether a PersistentVolume uses the Ceph cluster in `namespace`.

    This is true if the volume's clusterID equals the Kubernetes namespace `namespace`. But
    volumes in a RADOS namespace or a subvolume group have a different clusterID. So it is also
    true if the volume's Secret is in `namespace`.
    """
    csi = (volume.get("spec") or {}).get("csi") or {}
    attributes = csi.get("volumeAttributes") or {}
    secret = csi.get("nodeStageSecretRef") or {}
    places = (attributes.get("clusterID"), secret.get("namespace"))
    return str(csi.get("driver") or "").endswith(CSI_DRIVERS) and namespace in places
