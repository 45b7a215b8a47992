"""Keeps the PVCs of mons and OSDs, and the keys of encrypted OSDs, if their namespace is deleted.

Kubernetes would destroy a volume with its PVC, and a disk is lost without its key. The operator may
be gone by then, so a finalizer is set in advance. We remove it when the object alone is deleted.
"""

from collections.abc import Iterator

from orchestrator.model.formats.raw import Raw
from orchestrator.stores.kubernetes.clusters import (
    change_finalizers,
    is_being_deleted,
    key_of,
    metadata,
    uid_of,
)
from orchestrator.stores.kubernetes.connection import SECRET, Connection, Kind, Object
from orchestrator.stores.kubernetes.deletion_intent import DeletionIntents

FINALIZER = "orchestrator.ceph.io/data-protection"

VOLUME_CLAIM = Kind("v1", "PersistentVolumeClaim")
PROTECTED = (
    (VOLUME_CLAIM, "app=rook-ceph-mon"),
    (VOLUME_CLAIM, "ceph.rook.io/DeviceSet"),
    (SECRET, "pvc_name"),
)
"""The kinds and labels of these objects. They have no owner."""


def protect(connection: Connection, namespace: str) -> None:
    """Set the finalizer on each such object that lacks it. Raises StoreError."""
    for kind, raw in _objects(connection, namespace):
        if not (_is_protected(raw) or is_being_deleted(raw)):
            _set(connection, kind, raw, present=True)


def release_deleted(connection: Connection, namespace: str) -> None:
    """Remove the finalizer from each object that is deleted, unless with its namespace."""
    for kind, raw in _objects(connection, namespace):
        release_if_deleted(connection, kind, raw)


def release_if_deleted(connection: Connection, kind: Kind, raw: Raw) -> None:
    """Remove the finalizer from one object if it is deleted, unless with its namespace."""
    is_waiting = _is_protected(raw) and is_being_deleted(raw)
    if is_waiting and not DeletionIntents(connection).went_with_namespace(raw):
        _set(connection, kind, raw, present=False)


def release_all(connection: Connection, namespace: str) -> None:
    """Remove the finalizer from all objects, because their cluster was deleted on purpose."""
    for kind, raw in _objects(connection, namespace):
        if _is_protected(raw):
            _set(connection, kind, raw, present=False)


def _objects(connection: Connection, namespace: str) -> Iterator[tuple[Kind, Object]]:
    for kind, labels in PROTECTED:
        yield from ((kind, raw) for raw in connection.list(kind, namespace, labels=labels))


def _is_protected(raw: Raw) -> bool:
    return FINALIZER in (metadata(raw).get("finalizers") or ())


def _set(connection: Connection, kind: Kind, raw: Raw, *, present: bool) -> None:
    def change(names: list[str]) -> list[str]:
        return [*(name for name in names if name != FINALIZER), *([FINALIZER] if present else ())]

    def read() -> Object | None:
        key = key_of(raw)
        live = connection.get(kind, key.namespace, key.name)
        return live if live and uid_of(live) == uid_of(raw) else None  # a mon's PVC has one name

    change_finalizers(connection, kind, read, change)
