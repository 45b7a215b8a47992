"""Stores in the mons which bucket and which user a claim has."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import config_keys
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import made_objects

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
        CephClient,
    )

_CLAIMS = f"{made_objects.PREFIX}ObjectBucketClaim/"


class Records:
    """Writes the records in the mons for one claim, and for the claim's retained bucket."""

    def __init__(self, ceph: CephClient, claim: str, binding: Mapping[str, Any]) -> None:
        self._ceph = ceph
        place = f"{claim.partition('/')[0]}/{binding['store']}/{binding['bucket']}"
        self._own = f"{_CLAIMS}{claim}"
        self._retained = f"{made_objects.PREFIX}RetainedBucket/{place}"

    def write(self, binding: Mapping[str, Any]) -> None:
        if config_keys.get(self._ceph, self._own) != binding:
            config_keys.put(self._ceph, self._own, binding)

    def begin(self, binding: Mapping[str, Any]) -> None:
        """Store the claim's bucket and user in the mons.

        If the claim takes over a bucket that was retained from a deleted claim, also remove the
        bucket's mark "retained". No other claim can then take the bucket.
        """
        self.write(binding)
        if not binding["granted"]:
            self._ceph.command("config-key rm", key=self._retained)

    def retain(self, binding: Mapping[str, Any]) -> None:
        config_keys.put(self._ceph, self._retained, binding)

    def guests(self, store: str, bucket: str) -> set[str]:
        """Return the users of all claims that have a grant for the bucket."""
        claims = map(json.loads, self._ceph.command("config-key dump", key=_CLAIMS).values())
        granted = (one for one in claims if one["granted"])
        return {one["user"] for one in granted if (one["store"], one["bucket"]) == (store, bucket)}

    def delete(self) -> None:
        self._ceph.command("config-key rm", key=self._own)
