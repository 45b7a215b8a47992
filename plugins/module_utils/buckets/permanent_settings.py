"""Applies the permanent settings of a bucket: placement, versioning and object lock.

`config` has the settings of the ObjectBucketClaim (OBC), as passed to `ceph_bucket_claim`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from xml.sax.saxutils import escape

from ..common.managed_file import HostError
from ..s3.client import S3Error
from ..shared.well_known import BUCKET_LOCK, BUCKET_RETENTION, BUCKET_VERSIONING

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from .store import Store

    User = Mapping[str, Any]
    Config = Mapping[str, Any]

_PLACEMENT_FIELDS = {"bucketPlacement": "placement", "bucketStorageClass": "storage_class"}


def create(store: Store, user: User, bucket: str, config: Config) -> None:
    """Create the bucket with the placement, storage class and object lock that `config` asks for.

    A location constraint is `ZONEGROUP:PLACEMENT`. Without a zone group, the gateway uses its own.
    """
    placement = config.get("bucketPlacement")
    constraint = f"<LocationConstraint>:{escape(placement or '')}</LocationConstraint>"
    body = _document("CreateBucketConfiguration", constraint) if placement else b""
    headers = {
        "x-amz-storage-class": config.get("bucketStorageClass"),
        "x-amz-bucket-object-lock-enabled": "true" if config.get(BUCKET_LOCK) else None,
    }
    sent = {name: value for name, value in headers.items() if value}
    store.s3(user).bucket("PUT", bucket, body=body, headers=sent)
    store.log_change(f"create bucket {bucket}")


def check_placement(store: Store, bucket: str, config: Config) -> None:
    """Raise HostError if the bucket's placement or storage class differs from the OBC's."""
    requested = {key: config[key] for key in _PLACEMENT_FIELDS if config.get(key)}
    placement = store.placement(bucket) if requested else {}
    for key, name in requested.items():
        if (present := placement.get(_PLACEMENT_FIELDS[key])) != name:
            raise HostError(
                f"{key} is {name}, but bucket {bucket} has {present}, and Ceph cannot change "
                f"that: write {present}, remove the key, or make another OBC"
            )


def set_versioning_and_lock(
    store: Store, user: User, bucket: str, config: Config, changed: Collection[str]
) -> None:
    """Set versioning, object lock and the default retention.

    `changed` names the keys of `config` that must be applied. Only the retention is cleared when
    its key is removed from the OBC.
    """
    if BUCKET_VERSIONING in changed and (status := config.get(BUCKET_VERSIONING)):
        body = _document("VersioningConfiguration", f"<Status>{status}</Status>")
        store.s3(user).bucket("PUT", bucket, {"versioning": ""}, body)
        store.log_change(f"set the versioning of bucket {bucket}")
    if BUCKET_LOCK in changed or BUCKET_RETENTION in changed:
        # One request sets both the lock and the retention, so send it only when needed. Otherwise
        # it would clear a retention that an application has set, or lock a bucket whose OBC no
        # longer asks for a lock.
        if store.has_object_lock(bucket, user):
            must_send = BUCKET_RETENTION in changed
        else:
            must_send = bool(config.get(BUCKET_LOCK))
        if must_send:
            _lock(store, user, bucket, config.get(BUCKET_RETENTION, ""))


def _lock(store: Store, user: User, bucket: str, retention: str) -> None:
    """Enable object lock. `retention` is the XML element `DefaultRetention`, or "" for none."""
    rule = f"<Rule>{retention}</Rule>" if retention else ""
    body = _document(
        "ObjectLockConfiguration", f"<ObjectLockEnabled>Enabled</ObjectLockEnabled>{rule}"
    )
    try:
        store.s3(user).bucket("PUT", bucket, {"object-lock": ""}, body)
    except S3Error as error:
        if error.code != "InvalidBucketState":
            raise
        raise HostError(
            f"bucket {bucket} exists, so {BUCKET_LOCK} needs {BUCKET_VERSIONING}: Enabled, "
            f"and Ceph 18.2.8, 19.2.3 or newer: add that key, or make another OBC ({error})"
        ) from None
    store.log_change(f"set the object lock of bucket {bucket}")


def _document(name: str, content: str) -> bytes:
    return f"<{name}>{content}</{name}>".encode()
