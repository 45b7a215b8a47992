"""Protects the PVCs of mons and OSDs, and OSD encryption keys, from a deletion of their namespace.

Kubernetes would destroy a volume with its PVC, and a disk is lost without its key. The operator may
no longer run by then, so a finalizer is set in advance. We remove it if the object is deleted by
itself, not as part of its namespace.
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
"""The kinds and label selectors of the protected objects. They have no owner references."""


def protect(connection: Connection, namespace: str) -> None:
    """Add the finalizer to each protected object that lacks it. Raises StoreError."""
    for kind, raw in _objects(connection, namespace):
        if not (_is_protected(raw) or is_being_deleted(raw)):
            _set_finalizer(connection, kind, raw, present=True)


def release_deleted(connection: Connection, namespace: str) -> None:
    """Call `release_if_deleted` for each protected object."""
    for kind, raw in _objects(connection, namespace):
        release_if_deleted(connection, kind, raw)


def release_if_deleted(connection: Connection, kind: Kind, raw: Raw) -> None:
    """Remove the finalizer from a deleted object, unless it was deleted with its namespace."""
    is_waiting = _is_protected(raw) and is_being_deleted(raw)
    if is_waiting and not DeletionIntents(connection).was_deleted_with_namespace(raw):
        _set_finalizer(connection, kind, raw, present=False)


def release_all(connection: Connection, namespace: str) -> None:
    """Remove the finalizer from all objects, because their cluster was deleted on purpose."""
    for kind, raw in _objects(connection, namespace):
        if _is_protected(raw):
            _set_finalizer(connection, kind, raw, present=False)


def _objects(connection: Connection, namespace: str) -> Iterator[tuple[Kind, Object]]:
    for kind, labels in PROTECTED:
        yield from ((kind, raw) for raw in connection.list(kind, namespace, labels=labels))


def _is_protected(raw: Raw) -> bool:
    return FINALIZER in (metadata(raw).get("finalizers") or ())


def _set_finalizer(connection: Connection, kind: Kind, raw: Raw, *, present: bool) -> None:
    def change(names: list[str]) -> list[str]:
        others = [name for name in names if name != FINALIZER]
        return [*others, FINALIZER] if present else others

    def read() -> Object | None:
        key = key_of(raw)
        live = connection.get(kind, key.namespace, key.name)
        return live if live and uid_of(live) == uid_of(raw) else None  # a mon's PVC name is reused

    change_finalizers(connection, kind, read, change)
