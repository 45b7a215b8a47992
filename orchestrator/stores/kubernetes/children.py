"""Reads the objects that belong to a CephCluster, such as CephBlockPools, from the API server."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from orchestrator.kinds import states
from orchestrator.kinds.table import CHILDREN
from orchestrator.model import defects
from orchestrator.model.manifest import children
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Children
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.spec import CephCluster
from orchestrator.status import condition_times
from orchestrator.stores.kubernetes.clusters import is_being_deleted, key_of, uid_of
from orchestrator.stores.kubernetes.connection import Connection, Object
from orchestrator.stores.kubernetes.finder import Finder


class Parsed(NamedTuple):
    """A validated resource. If `is_unparsable`, parsing crashed and only its name is reliable."""

    child: Child[Any]
    problems: tuple[str, ...]
    warnings: tuple[str, ...] = ()
    is_unparsable: bool = False


def _admin_kinds() -> list[Kind]:
    """Return the kinds that must be in the cluster's namespace, so that no tenant creates them."""
    return [kind for kind in CHILDREN if not kind.cluster_namespace]


def parse_isolated(raw: Object, prepared: children.Object, cluster: CephCluster) -> Parsed:
    """Validate one resource. An exception is not raised, but returned in `problems`.

    `prepared` is the resource `raw` with the other objects that its validation needs. Its `defect`
    describes an exception that was raised while these were collected.
    """
    defect = prepared.defect
    kind = prepared.kind
    key = key_of(raw)
    if not defect:
        try:
            child, problems, warnings = children.parse_one(prepared, cluster)
            return Parsed(child, tuple(map(str, problems)), tuple(map(str, warnings)))
        except Exception as error:  # noqa: BLE001 - the other resources go on
            defect = defects.describe(error)
    name_only = Child(
        key=ObjectKey(kind.name, key.namespace, key.name),
        spec=kind.spec.model_construct(),
        deleting=is_being_deleted(raw),
        uid=uid_of(raw),
    )
    return Parsed(name_only, (defect,), is_unparsable=True)


def list_valid_resources(
    connection: Connection,
    cluster: CephCluster,
    settings: OperatorSettings | None = None,
    *,
    with_tenants: bool = True,
) -> Children:
    """Return the valid objects that belong to the cluster, such as its CephBlockPools.

    Objects that are being deleted are left out. Tenants' objects, such as OBCs, may be thousands.
    Raises StoreError.
    """
    finder = Finder(connection, cluster.key.namespace, settings or OperatorSettings())
    kinds = CHILDREN if with_tenants else _admin_kinds()
    valid = []
    for kind in kinds:
        for raw, prepared in finder.resources(kind):
            parsed = parse_isolated(raw, prepared, cluster)
            if not parsed.problems and not parsed.child.deleting:
                valid.append(parsed.child)
    return tuple(valid)


def not_ready(connection: Connection, namespace: str) -> Iterator[str]:
    """Name the cluster's objects whose condition `Ready` is False. Raises StoreError."""
    finder = Finder(connection, namespace)
    for kind in CHILDREN:
        for raw in finder.objects(kind):
            status, key = raw.get("status") or {}, key_of(raw)
            if condition_times.find_condition(status, states.READY).get("status") == "False":
                name = key.name if key.namespace == namespace else str(key)
                yield f"{kind.name} {name} ({status.get('phase')})"


def status_messages(connection: Connection, namespace: str) -> Iterator[str]:
    """Yield the messages in the conditions of the admin's resources. Raises StoreError."""
    finder = Finder(connection, namespace)
    for kind in _admin_kinds():
        for raw in finder.objects(kind):
            conditions = (raw.get("status") or {}).get("conditions") or ()
            yield from (str(condition.get("message", "")) for condition in conditions)
