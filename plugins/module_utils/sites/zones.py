"""Creates or changes a zone, and commits the period so that all gateways of the realm know it.

The first zone of a zone group becomes its master. We never change which zone is the master.

`entry` is the zone's settings from the manifest, and its `layout` has the shared pools. `zone` and
`group` are the documents that Ceph has now. A `recorder` notes in the config-key store that we
manage the zone, and whether a change is unfinished.

If `entry["try_endpoints"]` is set, we refuse new endpoints at which a reachable zone would become
unreachable. `entry["pull"]` is the realm's `spec.pull.endpoint`, another URL of the master zone.

`admin` runs `radosgw-admin` for this zone.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError
from . import gateways, layouts, master_zone, periods, pulling, realm_keys, restoring
from .periods import Period
from .records import ZONE, SiteRecorder

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from ..s3.signing import Keys
    from .admin import Admin
    from .records import SiteEntries

    Raw = Mapping[str, Any]


def ensure_zone(admin: Admin, records: SiteEntries, entry: Raw, user_keys: Keys | None) -> None:
    """Create, restore or update the zone. `user_keys` are the realm's keys, if the user chose them.

    Raise HostError if the zone's name is taken, or if somebody else created the zone with other
    settings.
    """
    group = admin.query_or_none("zonegroup", "get")
    zone = admin.query_or_none("zone", "get")
    if admin.check and not (group and zone):
        admin.log_change("zone", "create")
        return
    recorder = SiteRecorder(records, ZONE, entry)
    if not zone and recorder.was_finished and _restore(admin, records, entry, user_keys):
        group = admin.query_or_none("zonegroup", "get")
        zone = admin.query_or_none("zone", "get")
    if not zone:
        # The zone's pools exist already, and a deletion finds them only through this record.
        recorder.begin()
    if not group:
        raise HostError(f"its zone group {admin.zonegroup} is not there")
    period = Period(admin.query("period", "get"))
    _refuse_name_conflict(admin, period, zone, group)
    keys = user_keys or realm_keys.parse((zone or {}).get("system_key"))
    keys = keys or realm_keys.read_current(records.client, admin)
    if keys is None:
        raise HostError(f"its realm {admin.realm} has no keys")
    differences = list(_differences(entry, zone or {}, period.group(admin.zonegroup), keys))
    if zone:
        recorder.claim(exists=True, differences=differences)
    if zone and entry["try_endpoints"]:
        gateways.check_new_endpoints(period, zone, entry["endpoints"])
    if zone and period.is_master(admin.zone):
        realm_keys.ensure_system_user(admin, keys)  # before the zone signs with new keys
    if differences or recorder.unfinished:
        # Contact the master before marking the change as begun. If that fails, the user can return
        # to the previous manifest without needing the master.
        group = _newest_group(admin, entry, zone, group, period, keys)
        recorder.begin()
        _apply(admin, entry, zone, group, period, keys)
    recorder.finish()


def _restore(admin: Admin, records: SiteEntries, entry: Raw, user_keys: Keys | None) -> bool:
    """Restore a deleted zone with its former id, keys and pools. Return whether that worked."""
    keys = user_keys or realm_keys.read_current(records.client, admin)
    if keys is None or not restoring.restore_zone(admin):
        return False
    _configure(admin, entry["layout"], keys, used=False)
    return True


def has_joined(admin: Admin) -> bool:
    """Return whether the zone exists in this cluster and is in the realm's period.

    Only then can gateways serve the zone.
    """
    zone = admin.query_or_none("zone", "get") or {}
    return any(
        member["id"] == zone.get("id")
        for member in Period(admin.query_or_none("period", "get") or {}).zones
    )


def _refuse_name_conflict(admin: Admin, period: Period, zone: Raw | None, group: Raw) -> None:
    """Raise HostError if another realm, cluster or zone group already uses the zone's name."""
    if zone and zone.get("realm_id") != group["realm_id"]:
        raise HostError(f"a zone of this name exists outside the realm {admin.realm}")
    for other in period.groups:
        zone_in_group = periods.find_zone(other, admin.zone)
        if zone_in_group and other["name"] != admin.zonegroup:
            raise HostError(f"the realm has it in the zone group {other['name']}, where it stays")
    zone_in_group = periods.find_zone(group, admin.zone)
    if zone_in_group and zone_in_group["id"] != (zone or {}).get("id"):
        raise HostError("another cluster has a zone of this name. Choose another name")


def _differences(entry: Raw, zone: Raw, committed_group: Raw, keys: Keys) -> Iterator[str]:
    """Describe what the manifest wants and the zone lacks."""
    zone_in_group = periods.find_zone(committed_group, entry["name"])
    if not zone_in_group or zone_in_group["id"] != zone.get("id"):
        yield f"a place in the zone group {entry['zonegroup']}"
    elif _needs_endpoints(zone_in_group, entry["endpoints"]):
        wanted = " ".join(entry["endpoints"])
        current = " ".join(zone_in_group["endpoints"])
        yield f"endpoints {wanted} instead of {current}"
    if zone_in_group and zone and _lacks_layout(entry, zone, committed_group):
        yield "more placements or storage classes"
    if realm_keys.parse(zone.get("system_key")) != keys:
        yield "the keys of the realm"


def _lacks_layout(entry: Raw, zone: Raw, group: Raw) -> bool:
    layout = entry["layout"]
    changed = (
        layouts.apply_to_zone(zone, layout, used=True),
        layouts.apply_to_zonegroup(group, layout, zone["name"]),
    )
    return changed != (zone, group)


def _needs_endpoints(zone_or_group: Raw, endpoints: Sequence[str]) -> bool:
    """Return whether a zone or zone group must be updated to have the given endpoints.

    An empty `endpoints` means "unknown", and gives False.
    """
    return bool(endpoints) and set(zone_or_group["endpoints"]) != set(endpoints)


def _newest_group(  # noqa: PLR0913, PLR0917 - as for _apply
    admin: Admin, entry: Raw, zone: Raw | None, group: Raw, period: Period, keys: Keys
) -> Raw:
    """Return the zone group as the master zone has it."""
    if period.master and not _is_realm_master(admin, group):
        pull_newest_period(admin, period, keys, entry["pull"])
        group = admin.query("zonegroup", "get")
        _refuse_name_conflict(admin, period, zone, group)
    return group


def _apply(  # noqa: PLR0913, PLR0917 - what was read, so that nothing is read twice
    admin: Admin, entry: Raw, zone: Raw | None, group: Raw, period: Period, keys: Keys
) -> None:
    """Add the zone to its group, set its keys and pools, and commit the period."""
    is_master = _is_realm_master(admin, group)
    _join(admin, group, entry["endpoints"], exists=bool(zone))
    used = any(member["id"] == (zone or {}).get("id") for member in period.zones)
    _configure(admin, entry["layout"], keys, used=used)
    # The new zone may replace the realm's only zone, which was deleted. Then we force the commit.
    # Otherwise Ceph would wait forever for a sync with the deleted zone.
    replaces_only_zone = is_master and len(period.zones) == 1 and len(group["zones"]) <= 1
    force_options = ["--yes-i-really-mean-it"] if replaces_only_zone else []
    admin.change("period", "update", "--commit", *force_options)
    if is_master:
        realm_keys.ensure_system_user(admin, keys)


def _configure(admin: Admin, layout: Raw, keys: Keys, *, used: bool) -> None:
    """Set the zone's system key and pools.

    Do this before the RGW period is committed. Otherwise Ceph creates its default pools.
    """
    zone = admin.query("zone", "get")
    wanted = {
        **layouts.apply_to_zone(zone, layout, used=used),
        "system_key": realm_keys.as_document(keys),
    }
    if wanted != zone:
        admin.change("zone", "set", document=wanted)
    group = admin.query("zonegroup", "get") if layout else None
    if group:
        wanted_group = layouts.apply_to_zonegroup(group, layout, admin.zone)
        if wanted_group != group:
            admin.change("zonegroup", "set", document=wanted_group)


def _is_group_master(zone: str, group: Raw) -> bool:
    """Return whether the zone is the master of the zone group, or becomes its master."""
    zone_in_group = periods.find_zone(group, zone) or {}
    return not group["zones"] or group["master_zone"] == zone_in_group.get("id")


def _is_realm_master(admin: Admin, group: Raw) -> bool:
    return periods.is_master(group) and _is_group_master(admin.zone, group)


def pull_newest_period(admin: Admin, period: Period, keys: Keys, other_url: str = "") -> None:
    """Pull the newest period from the master zone, if that zone is in another cluster.

    The master zone refuses a commit that is based on an older period.
    """
    if period.master.get("name") not in admin.names("zone"):
        urls = list(period.master.get("endpoints", ()))
        if other_url:
            urls.append(other_url)
        pulling.pull(admin, master_zone.connect(urls, keys))


def _join(admin: Admin, group: Raw, endpoints: Sequence[str], *, exists: bool) -> None:
    """Add the zone to its zone group, or update the zone's endpoints.

    If this zone is the group's master, the zone group gets the same endpoints.
    """
    zone_in_group = periods.find_zone(group, admin.zone)
    is_master = _is_group_master(admin.zone, group)
    endpoint_options = [f"--endpoints={','.join(endpoints)}"] if endpoints else []
    if not zone_in_group:
        verb = ("zonegroup", "add") if exists else ("zone", "create")
        admin.change(*verb, *endpoint_options, *(["--master"] if is_master else []))
    elif _needs_endpoints(zone_in_group, endpoints):
        admin.change("zone", "modify", *endpoint_options)
    if is_master and _needs_endpoints(group, endpoints):
        admin.change("zonegroup", "modify", *endpoint_options)
