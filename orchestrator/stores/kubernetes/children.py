"""Reads the objects that belong to a CephCluster, such as CephBlockPools, from the API server."""

from collections.abc import Iterator

from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import children
from orchestrator.model.manifest.children import Object
from orchestrator.model.objects import Children
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.spec import CephCluster
from orchestrator.stores import SilentError, StoreError
from orchestrator.stores.kubernetes.connection import Connection
from orchestrator.stores.kubernetes.finder import Finder


def list_valid_resources(
    connection: Connection, cluster: CephCluster, settings: OperatorSettings | None = None
) -> Children:
    """Return the valid objects that belong to the cluster, such as its CephBlockPools.

    Objects that are being deleted are left out. Raises StoreError.
    """
    finder = Finder(connection, cluster.key.namespace, settings or OperatorSettings())
    found = children.read(_objects(finder), cluster).children
    return tuple(child for child in found if not child.deleting)


def _objects(finder: Finder) -> Iterator[Object]:
    for kind in CHILDREN:
        try:
            found = finder.resources(kind)
        except StoreError as error:
            # Ignore a missing permission for a kind that the operator does not manage.
            if kind.is_kept_in_kubernetes or isinstance(error, SilentError):
                raise
            continue
        yield from (prepared for _, prepared in found)
