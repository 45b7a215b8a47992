"""Says how a realm, a zone group or a zone in Ceph differs from its manifest.

Each function returns "" if nothing differs, or if the realm could not be read.
"""

from collections.abc import Mapping
from typing import Any

from orchestrator.kinds import sites
from orchestrator.kinds.zones.spec import RealmSpec, ZoneGroupSpec
from orchestrator.model.applications.realms import Realm
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects

GONE = "it is gone from Ceph, so its RGWs would not start again"
REALM_GONE = f"{GONE}. Restart them after the run: until then they notice no new period"
"""Each gateway learns of new periods by watching a RADOS object of the realm.

The watch ends when that object is deleted, so the gateways need a restart.
"""


def realm_in_ceph(name: str, facts: Facts) -> Realm | None:
    return facts.cluster.realms.get(name) if facts.cluster else None


def realm_differences(child: Child[RealmSpec], wanted: Objects, facts: Facts) -> str:
    realm = realm_in_ceph(child.key.name, facts)
    if realm is None:
        return ""
    if not realm.exists:
        return REALM_GONE
    # Report this only if no other resource asks to be the default realm. Otherwise each run would
    # switch the default back and forth.
    candidates = (*wanted.of(sites.REALM), *wanted.of("CephObjectStore"))
    default_realm_candidates = [
        candidate.key for candidate in candidates if candidate.spec.default_realm
    ]
    is_only_default = default_realm_candidates == [child.key]
    return "it is no longer the default realm" if is_only_default and not realm.default else ""


def group_differences(child: Child[ZoneGroupSpec], facts: Facts) -> str:
    realm = realm_in_ceph(child.spec.realm, facts)
    return GONE if realm and realm.exists and child.key.name not in realm.groups else ""


def zone_differences(entry: Mapping[str, Any], facts: Facts) -> str:
    """Return how a zone differs from `entry`, its input for the module `ceph_object_zone`."""
    realm = realm_in_ceph(entry["realm"], facts)
    if realm is None or entry["zonegroup"] not in realm.groups:
        return ""
    # `realm.zones` has this cluster's zones, and `realm.members` the period's zones at all sites.
    zone = realm.zones.get(entry["name"])
    if zone is None:
        return GONE if entry["name"] in realm.members else "it was taken out of its zone group"
    endpoints_differ = bool(entry["endpoints"]) and set(entry["endpoints"]) != set(zone.endpoints)
    # `other_keys` means that the zone's system keys differ from those that we stored for the realm.
    # That counts only if the user provides the keys, in the Secret that `keys_from` names.
    keys_differ = not zone.has_keys or (zone.other_keys and "keys_from" in entry)
    differences = {
        f"its endpoints were changed to {' '.join(zone.endpoints) or 'none'}": endpoints_differ,
        "it does not have the keys of the realm": keys_differ,
        "no user has the keys of the realm": zone.lacks_user,
        "a placement or a storage class is gone": any(
            not set(placement["classes"]) <= set(zone.storage_classes.get(name, ()))
            for name, placement in entry["layout"].get("placements", {}).items()
        ),
    }
    return ", ".join(text for text, differs in differences.items() if differs)
