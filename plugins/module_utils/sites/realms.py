"""Creates an RGW realm or pulls it from its master zone, and creates its zone groups.

`records` are our config-key entries about what we have set up. A `recorder` updates one of them:
`claim` marks the resource as ours, or raises if somebody else created it with other settings, and
`finish` stores that the setup is complete.

`admin` runs `radosgw-admin` for one realm or zone group.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError
from . import master_zone, periods, pulling, realm_keys, restoring
from .records import GROUP, REALM, SiteRecorder

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..s3.signing import Keys
    from .admin import Admin
    from .records import SiteEntries

_EPOCH_OF_FIRST_MASTER = 2
"""The realm's epoch once it has its first master zone. Each change of the master raises it."""


def ensure_realm(
    admin: Admin, records: SiteEntries, entry: Mapping[str, Any], given_keys: Keys | None
) -> None:
    """Create the realm, or pull it if the manifest has `spec.pull`, and store its keys.

    - `entry`: the realm's settings from the manifest
    - `given_keys`: the keys that the user chose, if any

    A realm that we had set up and that somebody deleted is restored with its former id. After a
    failover to this cluster, the former master zone is not contacted.
    """
    recorder = SiteRecorder(records, REALM, entry)
    existing = admin.query_or_none("realm", "get")
    was_deleted = not existing and recorder.was_finished
    if was_deleted and restoring.restore_realm(admin, records.groups_of(admin.realm)):
        existing = admin.query_or_none("realm", "get")
    keys_in_use = realm_keys.read_from_zone(admin) if existing else None
    keys = given_keys or keys_in_use or realm_keys.read_from_mons(records.client, admin.realm)
    was_pulled = entry["pull"] and existing and recorder.was_finished
    is_promoted = was_pulled and _was_promoted(admin)
    # After a failover to this cluster, the master at `spec.pull` may be gone for good.
    master = None if is_promoted else _master_to_pull(entry, keys, existing)
    must_become_default = entry["default"] and not (existing and _is_default(admin, existing))
    differences: list[str] = []
    if keys_in_use and keys != keys_in_use:
        differences.append("other keys")
    if must_become_default:
        differences.append("the default realm")
    recorder.claim(exists=bool(existing), differences=differences)
    if master and (not existing or recorder.unfinished):
        pulling.pull(admin, master)
    elif not existing:
        admin.change("realm", "create")
    if must_become_default:
        admin.change("realm", "default")
    realm_keys.save_in_mons(records.client, admin, keys or realm_keys.generate())
    recorder.finish()


def _was_promoted(admin: Admin) -> bool:
    """Return whether a zone of this cluster has replaced the realm's first master zone."""
    period = periods.Period(admin.query("period", "get"))
    master_changed = period.raw["realm_epoch"] > _EPOCH_OF_FIRST_MASTER
    return bool(master_changed) and period.master.get("name") in admin.names("zone")


def _master_to_pull(
    entry: Mapping[str, Any], keys: Keys | None, existing: Mapping[str, Any] | None
) -> master_zone.MasterZone | None:
    """Return a client for the master zone, to pull the realm from there.

    Return None if `pull` is not set for the realm. Raise HostError if this cluster already has a
    different realm with the same name.
    """
    if not entry["pull"]:
        return None
    if keys is None:
        raise HostError("it cannot be pulled without its keys")
    remedy = "Check host and port in spec.pull.endpoint, and that an RGW runs there"
    master = master_zone.connect([entry["pull"]], keys, remedy)
    remote_realm = pulling.fetch_realm(master, entry["name"])
    if existing and remote_realm["id"] != existing.get("id"):
        raise HostError(
            f"this cluster has another realm of this name than {entry['pull']} has. Remove "
            "spec.pull, or delete the realm here first"
        )
    return master


def _is_default(admin: Admin, realm: Mapping[str, Any]) -> bool:
    return bool(admin.query("realm", "list").get("default_info") == realm["id"])


def ensure_group(admin: Admin, records: SiteEntries, entry: Mapping[str, Any]) -> None:
    """Create the zone group if it is missing. A realm's first zone group becomes its master.

    A zone group that we had set up and that somebody deleted is restored from the period.
    """
    realm = admin.query_or_none("realm", "get")
    # In check mode, a realm that this run would create does not exist yet.
    if not realm and admin.check:
        admin.log_change("zonegroup", "create")
        return
    if not realm:
        raise HostError(f"its realm {admin.realm} is not there")
    recorder = SiteRecorder(records, GROUP, entry)
    existing = admin.query_or_none("zonegroup", "get")
    was_deleted = not existing and recorder.was_finished
    if was_deleted and restoring.restore_zonegroup(admin):
        existing = admin.query_or_none("zonegroup", "get")
    if existing and existing["realm_id"] != realm["id"]:
        raise HostError(f"a zone group of this name exists outside the realm {admin.realm}")
    # Pulling a realm also brings its zone groups. These must not count as somebody else's.
    came_with_realm = records.is_ours(REALM, admin.realm)
    if not (existing and came_with_realm):
        recorder.claim(exists=bool(existing))
    if not existing:
        is_first = not any(map(periods.is_master, groups_of(admin, realm["id"])))
        admin.change("zonegroup", "create", *(["--master"] if is_first else []))
    recorder.finish()


def groups_of(admin: Admin, realm_id: str) -> Iterator[Mapping[str, Any]]:
    """Yield the realm's zone groups in this cluster, even if the RGW period does not list them."""
    for name in admin.names("zonegroup"):
        group = admin.for_zonegroup(name).query("zonegroup", "get")
        if group["realm_id"] == realm_id:
            yield group
