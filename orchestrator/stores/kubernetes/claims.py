"""Defines the kinds of objects that an ObjectBucketClaim uses, and cleans up after a claim.

When a claim is deleted, its ObjectBucket, Secret and ConfigMap must be deleted too.
"""

from functools import partial

from orchestrator.kinds.buckets import context
from orchestrator.kinds.buckets.names import FINALIZER, GROUP, VERSION, object_bucket_name
from orchestrator.stores.kubernetes.clusters import (
    change_finalizers,
    key_of,
    metadata,
    uid_of,
)
from orchestrator.stores.kubernetes.connection import CONFIG_MAP, SECRET, Connection, Kind, Object

__all__ = ["DELIVERED", "OBJECT_BUCKET", "STORAGE_CLASS", "WITHOUT_NAMESPACE", "release"]

OBJECT_BUCKET = Kind(f"{GROUP}/{VERSION}", "ObjectBucket")
STORAGE_CLASS = Kind("storage.k8s.io/v1", "StorageClass")
WITHOUT_NAMESPACE = {kind.name: kind for kind in (OBJECT_BUCKET, STORAGE_CLASS)}
DELIVERED = {kind.name: kind for kind in (SECRET, CONFIG_MAP)}
"""The kinds of objects that are created in a bucket claim's namespace: Secret and ConfigMap.

Both objects have the label `PROVISIONER_LABEL`.
"""


def release(connection: Connection, claim: Object, *, keep: bool = False) -> None:
    """Clean up after a deleted ObjectBucketClaim.

    Delete its ObjectBucket, and remove the finalizers from its Secret and ConfigMap. Kubernetes
    then deletes the Secret and the ConfigMap, because the claim owns them. With `keep`, the
    ObjectBucket only loses its finalizer, so that a re-created claim can use it.
    """
    for kind in DELIVERED.values():
        change_finalizers(
            connection,
            kind,
            partial(_secret_or_config_map, connection, kind, claim),
            _without_our_finalizer,
        )
    read_object_bucket = partial(_object_bucket, connection, claim)
    if (object_bucket := read_object_bucket()) and not keep:
        connection.delete(OBJECT_BUCKET, "", key_of(object_bucket).name, uid=uid_of(object_bucket))
    change_finalizers(connection, OBJECT_BUCKET, read_object_bucket, _without_our_finalizer)


def _secret_or_config_map(connection: Connection, kind: Kind, claim: Object) -> Object | None:
    """Return the Secret or ConfigMap that belongs to a bucket claim, or None.

    The object must have the same name as the claim. It must be owned by the claim, or have
    no owner. `kubectl delete --cascade=orphan` leaves objects without an owner, and we must
    still remove our finalizer from them.
    """
    key = key_of(claim)
    raw = connection.get(kind, key.namespace, key.name)
    if not raw:
        return None
    is_orphan = not metadata(raw).get("ownerReferences")
    return raw if is_orphan or context.is_owned(raw, claim) else None


def _object_bucket(connection: Connection, claim: Object) -> Object | None:
    key = key_of(claim)
    object_bucket = connection.get(OBJECT_BUCKET, "", object_bucket_name(key.namespace, key.name))
    return object_bucket if object_bucket and context.is_bound_to(object_bucket, claim) else None


def _without_our_finalizer(finalizers: list[str]) -> list[str]:
    return [name for name in finalizers if name != FINALIZER]
