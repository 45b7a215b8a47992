"""Stores the bucket and the S3 user of each ObjectBucketClaim in Ceph's config-key store.

The stored value is called a `binding`. It has the names of the `store`, the `bucket` and the
`user`. Its field `granted` means that the claim does not own the bucket, and only has access to it.
A `claim` is named as `<namespace>/<name>`.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from ..ceph import config_keys
from ..cluster import managed_resources

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..ceph.ceph_client import CephClient

_CLAIM_PREFIX = f"{managed_resources.PREFIX}ObjectBucketClaim/"


class BucketEntries:
    """Writes the entries for one ObjectBucketClaim in Ceph's config-key store.

    One entry describes the claim. Another marks its bucket as retained, if the bucket stays after
    the claim is deleted.
    """

    def __init__(self, ceph: CephClient, claim: str, binding: Mapping[str, Any]) -> None:
        self._ceph = ceph
        namespace = claim.partition("/")[0]
        bucket_path = f"{namespace}/{binding['store']}/{binding['bucket']}"
        self._claim_key = f"{_CLAIM_PREFIX}{claim}"
        self._retained_key = f"{managed_resources.PREFIX}RetainedBucket/{bucket_path}"

    def write(self, binding: Mapping[str, Any]) -> None:
        """Store the claim's binding, if it has changed."""
        if config_keys.get(self._ceph, self._claim_key) != binding:
            config_keys.put(self._ceph, self._claim_key, binding)

    def begin(self, binding: Mapping[str, Any]) -> None:
        """Store the bucket and the S3 user of a bucket claim in Ceph's config-key store.

        A bucket that was kept after its owner was deleted has the mark "retained". If this claim
        becomes the new owner, remove the mark. Then nobody else can take the bucket.
        """
        self.write(binding)
        if not binding["granted"]:
            self._ceph.command("config-key rm", key=self._retained_key)

    def retain(self, binding: Mapping[str, Any]) -> None:
        """Mark the bucket as retained: it stays although its claim is deleted."""
        config_keys.put(self._ceph, self._retained_key, binding)

    def guest_users(self, store: str, bucket: str) -> set[str]:
        """Return the S3 users of the bucket claims that use this bucket but do not own it."""
        dump = self._ceph.command("config-key dump", key=_CLAIM_PREFIX)
        bindings = map(json.loads, dump.values())
        guest_bindings = (binding for binding in bindings if binding["granted"])
        return {
            binding["user"]
            for binding in guest_bindings
            if (binding["store"], binding["bucket"]) == (store, bucket)
        }

    def delete(self) -> None:
        self._ceph.command("config-key rm", key=self._claim_key)
