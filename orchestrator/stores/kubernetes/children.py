"""Reads the objects that belong to a CephCluster, such as CephBlockPools, from the API server."""

from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import children
from orchestrator.model.objects import Children
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.spec import CephCluster
from orchestrator.stores.kubernetes.connection import Connection
from orchestrator.stores.kubernetes.finder import Finder


def list_valid_resources(
    connection: Connection, cluster: CephCluster, settings: OperatorSettings | None = None
) -> Children:
    """Return the valid objects that belong to the cluster, such as its CephBlockPools.

    Objects that are being deleted are left out. Raises StoreError.
    """
    finder = Finder(connection, cluster.key.namespace, settings or OperatorSettings())
    objects = (prepared for kind in CHILDREN for _, prepared in finder.resources(kind))
    found = children.read(objects, cluster).children
    return tuple(child for child in found if not child.deleting)
