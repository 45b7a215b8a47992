"""Keeps the PVCs of mons and OSDs, and the keys of encrypted OSDs, if their namespace is deleted.

Kubernetes would destroy a volume with its PVC, and a disk is lost without its key. The operator may
be gone by then, so a finalizer is there in advance. It yields to a deletion of the object itself.
"""

from collections.abc import Iterator
from functools import partial

from orchestrator.stores.kubernetes.clusters import (
    change_finalizers,
    is_being_deleted,
    key_of,
    metadata,
)
from orchestrator.stores.kubernetes.connection import SECRET, Connection, Kind, Object
from orchestrator.stores.kubernetes.deletion_intent import Intents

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
    objects, intents = list(_objects(connection, namespace)), Intents(connection)
    for kind, raw in objects:
        if _is_protected(raw) and is_being_deleted(raw) and not intents.went_with_namespace(raw):
            _set(connection, kind, raw, present=False)


def release_all(connection: Connection, namespace: str) -> None:
    """Remove the finalizer from all objects, because their cluster was deleted on purpose."""
    for kind, raw in _objects(connection, namespace):
        if _is_protected(raw):
            _set(connection, kind, raw, present=False)


def _objects(connection: Connection, namespace: str) -> Iterator[tuple[Kind, Object]]:
    for kind, labels in PROTECTED:
        yield from ((kind, raw) for raw in connection.list(kind, namespace, labels=labels))


def _is_protected(raw: Object) -> bool:
    return FINALIZER in (metadata(raw).get("finalizers") or ())


def _set(connection: Connection, kind: Kind, raw: Object, *, present: bool) -> None:
    def change(names: list[str]) -> list[str]:
        return [*(name for name in names if name != FINALIZER), *([FINALIZER] if present else ())]

    key = key_of(raw)
    read = partial(connection.get, kind, key.namespace, key.name)
    change_finalizers(connection, kind, read, change)
