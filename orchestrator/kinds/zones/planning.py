"""Plans the work for CephObjectZones: first the pools, then the zone with its endpoints.

A `Site` has the names of a zone, its zone group and its realm. A zone's `record` is our entry for
it in the mons' config-key store: `SETTINGS_HASH/REALM/ZONEGROUP/ENDPOINTS_HASH`. It says which
settings were last applied.
"""

from typing import Any

from orchestrator.kinds import sites, takeover
from orchestrator.kinds.object_stores import planning as stores
from orchestrator.kinds.object_stores import shared_pools, zone_blockers
from orchestrator.kinds.pools import crush_roots
from orchestrator.kinds.pools import planning as pools
from orchestrator.kinds.sites import GROUP, REALM, ZONE
from orchestrator.kinds.zones import drift, realms
from orchestrator.kinds.zones.spec import RealmSpec, ZoneSpec
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import ObjectPlan, Reason
from orchestrator.model.view import View
from orchestrator.planning.options.config_hashes import config_hash


def plan(wanted: Objects, view: View) -> ObjectPlan:
    """Return the plan for all CephObjectZones.

    The first zone group in the manifests is the master, so its zones are planned first.
    """
    group_positions = {group.key.name: index for index, group in enumerate(wanted.of(GROUP))}
    zones = [zone for zone in wanted.of(ZONE) if not zone.deleting]
    zones.sort(key=lambda zone: group_positions.get(zone.spec.zone_group, 0))
    urls = stores.endpoints_by_zone(wanted, view)
    return realms.join(
        [
            part.assigned_to(zone.key)
            for zone in zones
            for part in _plan_zone(zone, urls.get(zone.key.name, []), wanted, view)
        ]
    )


def _plan_zone(
    zone: Child[ZoneSpec], urls: list[str], wanted: Objects, facts: Facts
) -> list[ObjectPlan]:
    blocked = tuple(zone_blockers.find_zone_blockers(zone, wanted, facts))
    site = sites.site_of_zone(zone.key.name, facts.cluster, wanted)
    realm = sites.find(REALM, site.realm, wanted) if site else None
    if blocked or site is None or realm is None:
        return [ObjectPlan(blocked=blocked)]
    entry = _module_input(zone, site, realm, urls, facts)
    why = f"in zone group {site.zonegroup}"
    why += f", reached at {' '.join(entry['endpoints'])}" if entry["endpoints"] else ""
    # `drifted` says what somebody has changed in Ceph since the settings were last applied.
    drifted = drift.zone_differences(entry, facts)
    changes = tuple(realms.changes_for(zone, entry["record"], why, drifted, facts))
    return [
        pools.plan_pools(
            zone_blockers.described_pools(zone), facts.cluster, crush_roots.root_for_cluster(wanted)
        ),
        ObjectPlan(
            changes=changes, roles={realms.ROLE: {"zones_wanted": [entry] if changes else []}}
        ),
        ObjectPlan(notices=_read_only_notices(site, facts)),
    ]


def _read_only_notices(site: sites.Site, facts: Facts) -> tuple[Reason, ...]:
    """Return a notice if the zone is read-only.

    A run must not undo that, because it is how an admin locks out a lost master zone.
    """
    realm = drift.realm_in_ceph(site.realm, facts)
    zone = realm.zones.get(site.zone) if realm else None
    text = (
        f"zone {site.zone} is read-only, so its RGWs refuse the writes of clients. When it has "
        "caught up, run `radosgw-admin zone modify --read-only=false` and commit the period"
    )
    return (Reason(code="ZoneReadOnly", message=text),) if zone and zone.read_only else ()


def _module_input(
    zone: Child[ZoneSpec], site: sites.Site, realm: Child[RealmSpec], urls: list[str], facts: Facts
) -> dict[str, Any]:
    """Return the zone as input for the Ansible module `ceph_object_zone`.

    The endpoints are `spec.customEndpoints`, or else `urls`, the URLs of the zone's object stores.
    They may still be unknown. Then the zone keeps its current endpoints, and the field `record`
    keeps the stored hash of these endpoints.
    """
    endpoints = list(zone.spec.custom_endpoints) or urls
    stored = sites.records(ZONE, facts.cluster).get(site.zone)
    if stored and not endpoints:
        endpoints_hash = stored.parts[3]  # the last part of the stored `record`
    else:
        endpoints_hash = config_hash(urls=sorted(endpoints))
    layout = shared_pools.layout(site.zone, zone.spec.shared_pools)
    # `given_keys` has hashes of the realm's keys, if the user has provided keys in a Secret.
    settings_hash = config_hash(keys=dict(zone_blockers.given_keys(realm, facts)), layout=layout)
    return {
        "name": site.zone,
        "realm": site.realm,
        "zonegroup": site.zonegroup,
        "pools": zone_blockers.needed_pools(zone),
        "layout": layout,
        "endpoints": endpoints,
        # Test only custom endpoints, because our own gateways are not running yet.
        "try_endpoints": bool(zone.spec.custom_endpoints),
        "pull": realm.spec.pull.endpoint,
        "record": f"{settings_hash}/{site.realm}/{site.zonegroup}/{endpoints_hash}",
        **realms.keys_input(realm, facts),
        **takeover.module_option(zone),
    }
