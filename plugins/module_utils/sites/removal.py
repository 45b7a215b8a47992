"""Removes zones, zone groups and realms from this cluster, unless they are still needed.

`admin` runs `radosgw-admin` for the realm, zone group and zone in question. In check mode
(`admin.check`), its `change` runs nothing.
`records` are the config-key entries that mark realms, zone groups and zones as managed by us.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..cluster.pool import pool_removal, pools
from ..cluster.rgw import object_store_removal
from ..common.failure import NotEmptyError
from ..common.managed_file import HostError
from ..shared.stored import RGW_ROOT_POOL
from . import losses, periods, realm_keys, realms, zones
from .periods import Period
from .records import GROUP, REALM, ZONE

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from ..ceph.ceph_client import CephClient
    from .admin import Admin
    from .records import SiteEntries

    Raw = Mapping[str, Any]

_OUR_OWNER_TAG_PREFIXES = (f"{REALM}=", "CephObjectStore=")


def read_pools(client: CephClient) -> dict[str, Raw]:
    rules = client.command("osd crush rule dump")
    return {pool["name"]: pool for pool in pools.pools(client.command("osd dump"), rules, {})}


def refuse_if_needed(admin: Admin, existing_pools: Mapping[str, Raw], *, buckets: bool) -> None:
    """Raise HostError if this zone is still needed, because it is the master of other zones.

    If `buckets` is true, also protect the data: raise HostError if this zone has the only copy
    of some buckets.
    """
    period = Period(admin.query_or_none("period", "get") or {})
    if others := period.followers(admin.zone):
        raise HostError(
            f"{admin.zone} is the master of the zones {', '.join(others)}. Promote one of "
            "them, or delete them first"
        )
    members = [zone["name"] for zone in period.group(admin.zonegroup).get("zones") or ()]
    is_only_zone = members == [admin.zone] or not period.zones
    if buckets and is_only_zone and (bucket_names := _buckets(admin, existing_pools)):
        raise NotEmptyError(f"buckets: [{pool_removal.abbreviate_names(bucket_names)}]")


def _buckets(admin: Admin, existing_pools: Mapping[str, Raw]) -> list[str]:
    zone = admin.query_or_none("zone", "get") or {}
    root = zone.get("domain_root", f"{admin.zone}.rgw.meta:root")
    pool, __, namespace = root.partition(":")
    has_pool = pool in existing_pools
    return sorted(object_store_removal.buckets_from_rados(pool, namespace)) if has_pool else []


def remove_zone(admin: Admin, records: SiteEntries, entry: Raw) -> None:
    """Remove the zone from the period, delete it, and then delete the pools in `entry["pools"]`.

    `entry` is the module's input for the zone. If pools are to be deleted, refuse unless each
    bucket's objects exist in another zone, or the user has listed it in `entry["lose_buckets"]`.
    """
    existing_pools = read_pools(records.client)
    refuse_if_needed(admin, existing_pools, buckets=False)
    if entry["pools"]:
        accepted_losses = set(entry["lose_buckets"])
        losses.refuse_if_only_copy(
            admin, [name for name in _buckets(admin, existing_pools) if name not in accepted_losses]
        )
    if zone := admin.query_or_none("zone", "get"):
        _remove_from_period(admin, zone)
        admin.change("zone", "delete")
    _remove_pools(admin, records.client, entry["pools"], existing_pools)
    records.forget(ZONE, admin.zone)


def _remove_from_period(admin: Admin, zone: Raw) -> None:
    """Remove this zone from the realm's period, so that the other zones stop syncing with it.

    Do nothing for the last zone of a realm.
    """
    period = Period(admin.query("period", "get"))
    keys = realm_keys.parse(zone.get("system_key"))
    member = periods.find_zone(period.group(admin.zonegroup), admin.zone)
    if not member or period.is_master(admin.zone):
        return
    if keys:
        # Pull the newest period, because the master refuses a commit that is based on an older one.
        zones.pull_newest_period(admin, period, keys)
        refuse_if_needed(admin, existing_pools={}, buckets=False)  # it may have been promoted
    newest_period = Period(admin.query("period", "get"))
    if periods.find_zone(newest_period.group(admin.zonegroup), admin.zone):
        _commit_without_zone(admin)


def _commit_without_zone(admin: Admin) -> None:
    """Commit a new RGW period that does not contain this zone.

    We remove the zone from its zone group, and prepare the new period. Then we add the zone
    back before we commit. The reason is that `radosgw-admin` can commit only while the zone is
    in the local zone group.
    """
    if periods.find_zone(admin.query("zonegroup", "get"), admin.zone):
        admin.change("zonegroup", "remove")
    admin.change("period", "update")
    admin.change("zonegroup", "add")
    admin.change("period", "commit")


def _remove_pools(
    admin: Admin, client: CephClient, names: Collection[str], existing: Mapping[str, Raw]
) -> None:
    for command in object_store_removal.pool_commands({"pools": names}, existing, last=False):
        if not admin.check:
            client.command(command.prefix, **command.arguments)
        admin.log_change(command.command_line)


def remove_group(admin: Admin, records: SiteEntries, leaving: Collection[str]) -> None:
    """Delete a zone group if it has no zones.

    The zones in `leaving` do not count, because the same Ansible task removes them. In check
    mode, they would still be listed in the group.

    A group with zones in other clusters stays until the realm is deleted.
    """
    group = admin.query_or_none("zonegroup", "get")
    if group:
        _refuse_local_zones(admin, [group], leaving)
        if {zone["name"] for zone in group["zones"]} <= set(leaving):
            admin.change("zonegroup", "delete")
    records.forget(GROUP, admin.zonegroup)


def _refuse_local_zones(admin: Admin, groups: Collection[Raw], leaving: Collection[str]) -> None:
    """Raise HostError if one of the zone groups still has a zone in this cluster.

    The zones in `leaving` do not count. We also look for zones in the RGW period, because an
    interrupted removal can leave a zone listed only there.
    """
    period = Period(admin.query_or_none("period", "get") or {})
    local = set(admin.names("zone"))
    local_and_committed_groups = (*groups, *(period.group(group["name"]) for group in groups))
    members = {
        zone["name"] for group in local_and_committed_groups for zone in group.get("zones") or ()
    }
    if names := sorted((members & local) - set(leaving)):
        raise HostError(f"it has the zones {', '.join(names)} in this cluster. Delete them first")


def remove_realm(admin: Admin, records: SiteEntries, leaving: Collection[str]) -> None:
    """Delete a realm and its zone groups in this cluster. Other clusters keep their copies."""
    if realm := admin.query_or_none("realm", "get"):
        groups = list(realms.groups_of(admin, realm["id"]))
        _refuse_local_zones(admin, groups, leaving)
        for group in groups:
            admin.for_zonegroup(group["name"]).change("zonegroup", "delete")
        admin.change("realm", "rm")
    if not admin.check:
        realm_keys.forget(records.client, admin.realm)
        _remove_unused_root(admin, records.client)
    records.forget(REALM, admin.realm)


def _remove_unused_root(admin: Admin, client: CephClient) -> None:
    """Delete the pool `.rgw.root` if we created it and no object store uses it any more."""
    existing_pools = read_pools(client)
    # We tag each pool that we manage with its resource, such as `CephObjectStore=NAME`.
    owner = str(existing_pools[RGW_ROOT_POOL].get("owner") or "")
    was_adopted = "taken" in owner.split("=")[2:]  # the pool's owner tag then ends with `=taken`
    is_created_by_us = owner.startswith(_OUR_OWNER_TAG_PREFIXES) and not was_adopted
    rgw_pools = [name for name, pool in existing_pools.items() if "rgw" in pool["applications"]]
    is_last_rgw_pool = rgw_pools == [RGW_ROOT_POOL]
    if (
        is_created_by_us
        and is_last_rgw_pool
        and not any(map(admin.names, ("realm", "zonegroup", "zone")))
    ):
        _remove_pools(admin, client, [RGW_ROOT_POOL], existing_pools)
