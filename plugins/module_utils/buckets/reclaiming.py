"""Cleans up after a deleted ObjectBucketClaim: deletes its bucket, or only ends its access.

A `binding` links the claim to its bucket and S3 user. Its field `granted` means that the claim only
had access to an existing bucket, and `own_user` that the user was created for the claim.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from ..s3.client import S3Error
from . import policies

if TYPE_CHECKING:
    from collections.abc import Mapping

    from .records import BucketEntries
    from .store import Store


def reclaim(
    store: Store, records: BucketEntries, binding: Mapping[str, Any], *, unlocked: bool = False
) -> None:
    """Clean up the bucket and the S3 user of a deleted ObjectBucketClaim.

    The claim's entry in Ceph's config-key store is deleted last. If the cleanup is interrupted,
    the entry still exists, so the cleanup can be repeated. `unlocked` says that the caller has
    just seen the bucket without object lock.
    """
    if store.exists():
        _release_bucket(store, records, binding, unlocked=unlocked)
        if binding["own_user"]:
            _end_access(store, binding["user"])
    records.delete()


def _release_bucket(
    store: Store, records: BucketEntries, binding: Mapping[str, Any], *, unlocked: bool
) -> None:
    """Delete the claim's bucket, retain it, or only revoke the claim's access to it.

    The bucket is deleted only if the claim's user still owns it. An admin may have changed
    the owner.
    """
    bucket, user = binding["bucket"], binding["user"]
    owner = store.owner(bucket)
    if owner is None:
        return
    if owner != user:
        _revoke(store, bucket, owner, user)
    elif binding["granted"]:
        return
    elif binding["retain"]:
        records.retain(binding)
    elif unlocked or not store.has_object_lock(bucket, store.user(user) or {}):
        store.run_change("bucket", "rm", f"--bucket={bucket}", "--purge-objects")
    elif not _remove_if_empty(store, bucket):  # `--purge-objects` would ignore the locks
        records.retain(binding)
        store.log_change(f"keep bucket {bucket}, which has object lock and is not empty")


def _remove_if_empty(store: Store, bucket: str) -> bool:
    """Remove the bucket unless it has objects, and return whether it is gone.

    If it has objects, the admin API returns an error, but `radosgw-admin` exits with 0.
    """
    try:
        store.run_change("bucket", "rm", f"--bucket={bucket}")
    except S3Error as error:
        if error.code != "BucketNotEmpty":
            raise
    return store.owner(bucket) is None


def _revoke(store: Store, bucket: str, owner: str, user: str) -> None:
    owner_info = store.user(owner)
    if not owner_info or not owner_info.get("keys"):
        return  # nobody can edit the policy; without its user, the statement allows nothing
    if policies.update(store.s3(owner_info), bucket, partial(policies.remove_grant, user=user)):
        store.log_change(f"revoke the access of {user} to bucket {bucket}")


def _end_access(store: Store, name: str) -> None:
    """End the access of an S3 user.

    If the user still owns buckets, replace its keys, so that the old keys stop working.
    Otherwise delete the user.
    """
    user = store.user(name)
    uid_option = f"--uid={name}"
    if user is None:
        return
    if not store.has_buckets(name):
        store.run_change("user", "rm", uid_option)
        return
    store.run_change(
        "key", "create", uid_option, "--key-type=s3", "--gen-access-key", "--gen-secret"
    )
    for key in user.get("keys") or ():
        store.run_change(
            "key", "rm", uid_option, "--key-type=s3", f"--access-key={key['access_key']}"
        )
