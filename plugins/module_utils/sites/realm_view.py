"""Gathers facts about the RGW realms and zones that we manage."""

from __future__ import annotations

import time
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Any

from ..ceph.ceph_client import CephError
from ..cluster import managed_resources
from ..common.failure import ANY_ERROR
from ..shared.stored import RGW_ROOT_POOL
from . import periods, realm_keys, sources
from .admin import Admin
from .records import REALM

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from ..ceph.ceph_client import CephClient
    from ..s3.signing import Keys

    Raw = Mapping[str, Any]

_THREAD_COUNT = 4
_MALFORMED_ANSWER = (KeyError, TypeError, ValueError, AttributeError)


def query(client: CephClient, records: Raw, osd_map: Raw | None, seconds: float) -> dict[str, Any]:
    """Describe each realm that we manage. Omit a realm that cannot be read within `seconds`.

    `records` is the output of `ceph config-key dump`. Each resource that we manage has an entry
    there, whose key ends with `<kind>/<name>`.
    """
    try:
        record_keys = (key.partition("/") for key in managed_resources.parse_records(records))
        names = [name for kind, __, name in record_keys if kind == REALM]
        pools = {pool["pool_name"] for pool in (osd_map or {})["pools"]}
        keys = {name: realm_keys.read_from_mons(client, name) for name in names}
    except (CephError, *_MALFORMED_ANSWER):
        return {}
    if RGW_ROOT_POOL not in pools:
        return {}  # radosgw-admin would create it
    deadline = time.monotonic() + seconds

    def describe(name: str) -> dict[str, Any]:
        try:
            return _describe_realm(Admin(name, deadline=deadline), keys[name], pools)
        except ANY_ERROR:
            return {}

    with ThreadPoolExecutor(_THREAD_COUNT) as threads:
        return {name: realm for name, realm in zip(names, threads.map(describe, names)) if realm}


def _describe_realm(admin: Admin, keys: Keys | None, pools: Collection[str]) -> dict[str, Any]:
    """Describe one realm. `admin` runs `radosgw-admin` for it, and `keys` are its stored S3 keys.

    In the result, `groups` and `zones` are those in this cluster. `members` has the zone group of
    each zone in the period, at all sites.
    """
    with ThreadPoolExecutor(_THREAD_COUNT) as threads:
        groups = threads.submit(admin.names, "zonegroup")
        zones = threads.submit(admin.names, "zone")
        realms = admin.query_or_none("realm", "list") or {}
        if admin.realm not in realms.get("realms", ()):
            return {"exists": False}
        period = periods.Period(admin.query("period", "get"))
        group_by_zone = {
            zone["name"]: group["name"] for group in period.groups for zone in group["zones"]
        }
        local_zones = {
            name: threads.submit(
                _describe_zone, admin.for_zonegroup(group, name), period, keys, pools
            )
            for name, group in group_by_zone.items()
            if name in zones.result() and group in groups.result()
        }
    return {
        "default": realms.get("default_info") == period.raw["realm_id"],
        "groups": groups.result(),
        "members": group_by_zone,
        "zones": {name: zone.result() for name, zone in local_zones.items()},
    }


def _describe_zone(
    admin: Admin, period: periods.Period, stored_realm_keys: Keys | None, pools: Collection[str]
) -> dict[str, Any]:
    """Describe a zone of this cluster.

    - `other_keys`: its system keys differ from those that we stored for the realm
    - `lacks_user`: it is the master zone, and no RGW user has its system keys
    - `sources`: the sync status for each zone that it syncs from
    """
    zone = admin.query("zone", "get")
    system_keys = realm_keys.parse(zone.get("system_key"))
    member = periods.find_zone(period.group(admin.zonegroup), admin.zone) or {}
    facts = {
        "checked": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()),
        "endpoints": member["endpoints"],
        "read_only": str(member.get("read_only")).lower() == "true",
        "has_keys": system_keys is not None,
        "other_keys": system_keys != stored_realm_keys,
        "storage_classes": {
            entry["key"]: sorted(entry["val"]["storage_classes"])
            for entry in zone["placement_pools"]
        },
    }
    needed_pools = (zone[field] for field in ("control_pool", "log_pool", "user_keys_pool"))
    if system_keys is None or any(entry.partition(":")[0] not in pools for entry in needed_pools):
        return facts  # `sync status` would create the missing pools
    lacks_user = period.is_master(admin.zone) and not realm_keys.is_access_key_taken(
        admin, zone, system_keys
    )
    return {
        **facts,
        "lacks_user": lacks_user,
        "sources": sources.describe(admin, period, system_keys),
    }
