"""Prevents deleting an RGW zone's pools while they may contain the only copy of an object."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Any

from ..cluster.pool import pool_removal
from ..common.failure import NotEmptyError
from ..common.managed_file import HostError
from ..shared.well_known import LOSE_BUCKETS
from . import copies, gateways, realm_keys
from .periods import Period

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..s3.client import Client
    from .admin import Admin

_PROBE_SECONDS = 10.0
_BUCKETS_AT_ONCE = 4


def refuse_if_only_copy(admin: Admin, buckets: Sequence[str]) -> None:
    """Raise NotEmptyError unless every object in these buckets is known to exist in another zone.

    `admin` runs `radosgw-admin` for this zone.
    """
    if not buckets:
        return
    zone = admin.query_or_none("zone", "get")
    peers, problems = _reach_peers(admin, zone) if zone else ([], ["the zone itself is gone"])
    if peers:
        # An `index_type` other than 0 marks a placement target whose buckets have no index.
        indexed = not any(place["val"].get("index_type") for place in zone["placement_pools"])
        with ThreadPoolExecutor(_BUCKETS_AT_ONCE) as threads:
            losses = threads.map(
                lambda name: _describe_loss(admin, name, peers, indexed=indexed), buckets
            )
            at_risk = [f"{name} ({loss})" for name, loss in zip(buckets, losses) if loss]
    else:
        at_risk = list(buckets)
    if at_risk:
        reasons = "".join(f", {problem}" for problem in problems)
        raise NotEmptyError(
            f"buckets: [{pool_removal.abbreviate_names(at_risk)}] are "
            f"not known to be whole in another zone{reasons}. "
            "Let its RGWs run until they are copied, or set preservePoolsOnDelete: true. To "
            f"lose their objects, name these buckets in the zone's annotation {LOSE_BUCKETS}"
        )


def _reach_peers(admin: Admin, zone: Mapping[str, Any]) -> tuple[list[Client], list[str]]:
    """Return a client for each reachable peer zone, and an error message for each other peer."""
    keys = realm_keys.parse(zone.get("system_key"))
    if keys is None:
        return [], ["this zone has no keys to ask them"]
    peers, problems = [], []
    period = Period(admin.query_or_none("period", "get") or {})
    for peer in period.peers(admin.zonegroup, admin.zone):
        try:
            peers.append(gateways.connect_to_zone(peer, keys, _PROBE_SECONDS))
        except HostError as error:  # noqa: PERF203 - other peers may have the objects
            problems.append(str(error))
    return peers, problems


def _describe_loss(admin: Admin, bucket: str, peers: Sequence[Client], *, indexed: bool) -> str:
    """Describe the objects of a bucket that may exist only in this zone, or return "".

    `indexed` says that all buckets of the zone have an index. Otherwise an empty listing does not
    prove that the bucket is empty.
    """
    try:
        if not indexed and not any(copies.list_local_bucket(admin, bucket)):
            return "it may have no index to compare"
        listings = [copies.list_remote_bucket(peer, bucket) for peer in peers]
        missing = copies.unreplicated_versions(copies.list_local_bucket(admin, bucket), listings)
        first = next(missing, None)
        more = sum(1 for __ in missing)
    except HostError as error:
        return f"not compared: {error}"
    if first is None:
        return ""
    suffix = f" and {more} more" if more else ""
    return f"only here: {first.name[:60]!r}{suffix}"
