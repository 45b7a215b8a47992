"""Creates or pulls a realm, and creates its zone groups."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError
from . import master_zone, periods, pulling, realm_keys, restoring
from .records import GROUP, REALM, SiteRecorder

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..s3.signing import Keys
    from .admin import Admin
    from .records import Records

_EPOCH_OF_FIRST_MASTER = 2


def ensure_realm(
    admin: Admin, records: Records, entry: Mapping[str, Any], given: Keys | None
) -> None:
    """Create or pull the realm, and store its keys. `given` are the keys that the user chose."""
    work, found = SiteRecorder(records, REALM, entry), admin.find("realm", "get")
    if not found and work.was_finished and restoring.realm(admin, records.groups_of(admin.realm)):
        found = admin.find("realm", "get")
    used = realm_keys.in_use(admin) if found else None
    keys = given or used or realm_keys.stored(records.client, admin.realm)
    promoted = entry["pull"] and found and work.was_finished and _was_promoted(admin)
    master = None if promoted else _master_to_pull(entry, keys, found)
    default = entry["default"] and not (found and _is_default(admin, found))
    differences = {"other keys": used and keys != used, "the default realm": default}
    work.claim(exists=bool(found), differences=[text for text, so in differences.items() if so])
    if master and (not found or work.unfinished):
        pulling.pull(admin, master)
    elif not found:
        admin.change("realm", "create")
    if default:
        admin.change("realm", "default")
    realm_keys.store(records.client, admin, keys or realm_keys.generate())
    work.finish()


def _was_promoted(admin: Admin) -> bool:
    """Return whether a zone of this cluster has replaced the master, which may be gone for good."""
    period = periods.Period(admin.query("period", "get"))
    replaced = period.raw["realm_epoch"] > _EPOCH_OF_FIRST_MASTER
    return bool(replaced) and period.master.get("name") in admin.names("zone")


def _master_to_pull(
    entry: Mapping[str, Any], keys: Keys | None, local: Mapping[str, Any] | None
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
    master = master_zone.reach([entry["pull"]], keys, remedy)
    if pulling.fetch_realm(master, entry["name"])["id"] != (local or {}).get("id") and local:
        raise HostError(
            f"this cluster has another realm of this name than {entry['pull']} has. Remove "
            "spec.pull, or delete the realm here first"
        )
    return master


def _is_default(admin: Admin, realm: Mapping[str, Any]) -> bool:
    return bool(admin.query("realm", "list").get("default_info") == realm["id"])


def ensure_group(admin: Admin, records: Records, entry: Mapping[str, Any]) -> None:
    """Create the zone group if it is missing. A realm's first zone group becomes its master."""
    realm = admin.find("realm", "get")
    if not realm and admin.check:
        return admin.note("zonegroup", "create")
    if not realm:
        raise HostError(f"its realm {admin.realm} is not there")
    work, found = SiteRecorder(records, GROUP, entry), admin.find("zonegroup", "get")
    if not found and work.was_finished and restoring.group(admin):
        found = admin.find("zonegroup", "get")
    if found and found["realm_id"] != realm["id"]:
        raise HostError(f"a zone group of this name exists outside the realm {admin.realm}")
    came_with_realm = records.is_ours(REALM, admin.realm)
    if not (found and came_with_realm):
        work.claim(exists=bool(found))
    if not found:
        first = not any(map(periods.is_master, groups_of(admin, realm["id"])))
        admin.change("zonegroup", "create", *(["--master"] if first else []))
    return work.finish()


def groups_of(admin: Admin, realm_id: str) -> Iterator[Mapping[str, Any]]:
    """Yield the realm's zone groups in this cluster, even if the RGW period does not list them."""
    for name in admin.names("zonegroup"):
        group = admin.at(name).query("zonegroup", "get")
        if group["realm_id"] == realm_id:
            yield group
