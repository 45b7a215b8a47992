"""Reads the objects that belong to a CephCluster, such as CephBlockPools, from the API server."""

from collections.abc import Iterator

from orchestrator.kinds import states
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import children
from orchestrator.model.objects import Children
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.spec import CephCluster
from orchestrator.status import condition_times
from orchestrator.stores.kubernetes.clusters import key_of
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


def not_ready(connection: Connection, namespace: str) -> Iterator[str]:
    """Name the cluster's objects whose condition `Ready` is False. Raises StoreError."""
    finder = Finder(connection, namespace)
    for kind in CHILDREN:
        for raw in finder.objects(kind):
            status, key = raw.get("status") or {}, key_of(raw)
            if condition_times.find_condition(status, states.READY).get("status") == "False":
                name = key.name if key.namespace == namespace else key
                yield f"{kind.name} {name} ({status.get('phase')})"
