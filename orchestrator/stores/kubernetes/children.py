"""Reads the objects that belong to a CephCluster, such as CephBlockPools, from the API server."""

from collections.abc import Iterator

from orchestrator.kinds import immutable
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import children
from orchestrator.model.manifest.children import Object
from orchestrator.model.objects import Children
from orchestrator.model.spec import CephCluster
from orchestrator.stores import SilentError, StoreError
from orchestrator.stores.kubernetes.connection import Connection, Kind


def list_valid_resources(connection: Connection, cluster: CephCluster) -> Children:
    """Return the valid objects that belong to the cluster, such as its CephBlockPools.

    Objects that are being deleted are left out. Raises StoreError.
    """
    found = children.read(_objects(connection, cluster.key.namespace), cluster).children
    return tuple(child for child in found if not child.deleting)


def _objects(connection: Connection, namespace: str) -> Iterator[Object]:
    versions = {kind.api_version for kind in CHILDREN}
    served = {one for version in versions for one in connection.served(version)}
    for kind in CHILDREN:
        asked = Kind(kind.api_version, kind.name)
        if asked not in served:
            continue
        try:
            found = connection.list(asked, namespace)
        except StoreError as error:
            # Ignore a missing permission for a kind that the operator does not manage.
            if kind.is_kept_in_kubernetes or isinstance(error, SilentError):
                raise
            continue
        yield from (
            children.from_api_object(immutable.with_original_values(kind, raw), kind)
            for raw in found
        )
