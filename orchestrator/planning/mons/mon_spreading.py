"""Spreads mons over the zones of `spec.mon.zones` or `spec.mon.stretchCluster`.

`Zones.mon_limits` maps each zone to the number of mons that it may have. `Zones.arbiter` is the
zone of the tiebreaker mon, and is set only in a stretch cluster. `Zones.zone_of` reads a zone from
host labels.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace

from orchestrator.model.facts import Facts, Host
from orchestrator.model.mons import mon_zones
from orchestrator.model.mons.mon_zones import Zones
from orchestrator.model.plan import PlacedMon, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.crush.crush_names import crush_name
from orchestrator.planning.placement import placing

ARBITER = "arbiter"
"""The key in `spec.placement` for the tiebreaker mon."""


def with_zone(zones: Zones | None, facts: Facts, mon: PlacedMon) -> PlacedMon:
    """Return the mon with its zone filled in.

    The zone comes from the monmap. The fallback is the label of the mon's host. In a stretch
    cluster, the mon also gets its CRUSH location, such as `zone=a`.
    """
    if zones is None:
        return mon
    host = facts.hosts.get(mon.host) if mon.host else None
    monmap_locations = (
        {member.name: member.location for member in facts.cluster.mons} if facts.cluster else {}
    )
    zone_by_location = {_location(zones, zone): zone for zone in zones.mon_limits}
    zone = zone_by_location.get(monmap_locations.get(mon.name, ""), "")
    if not zone and host:
        zone = zones.zone_of(host.labels)
    in_stretch = bool(zones.arbiter) and zone in zones.mon_limits
    return replace(mon, zone=zone, location=_location(zones, zone) if in_stretch else "")


def _location(zones: Zones, zone: str) -> str:
    return f"{zones.level}={crush_name(zone)}"


def open_zones(zones: Zones, mons: Sequence[PlacedMon]) -> list[str]:
    """Return the zones that may get one more mon.

    The zones with the fewest mons come first.
    """
    mon_counts = Counter(mon.zone for mon in mons)
    free = (zone for zone, max_mons in zones.mon_limits.items() if mon_counts[zone] < max_mons)
    return sorted(free, key=lambda zone: mon_counts[zone])


def misplaced(
    zones: Zones | None, mons: Sequence[PlacedMon], faults: Mapping[str, str]
) -> dict[str, str]:
    """Return the mons that must move to another zone, each with the reason.

    If a zone has too many mons, the newest ones move. A mon is skipped if it already has a problem
    in `faults`, or if both its zone and its host are unknown.
    """
    reasons: dict[str, str] = {}
    mon_counts: Counter[str] = Counter()
    # Mons are named a to z, then aa, ab and so on, so this order puts the oldest first.
    for mon in sorted(mons, key=lambda mon: (len(mon.name), mon.name)):
        is_place_known = bool(mon.zone or mon.host)
        if zones is None or mon.name in faults or not is_place_known:
            continue
        mon_counts[mon.zone] += 1
        if mon.zone not in zones.mon_limits:
            reasons[mon.name] = f"its host is in none of the zones {', '.join(zones.mon_limits)}"
        elif mon_counts[mon.zone] > zones.mon_limits[mon.zone]:
            reasons[mon.name] = f"zone {mon.zone} has more than {zones.mon_limits[mon.zone]} mon(s)"
    return reasons


def spec_for_host(spec: CephClusterSpec, host: Host) -> CephClusterSpec:
    """Return the cluster spec with the placement that applies to a mon on this host.

    In the arbiter's zone, `placement.arbiter` replaces `placement.mon` and `placement.all`.
    """
    zones = mon_zones.stretch_zones(spec)
    if not zones or ARBITER not in spec.placement or zones.zone_of(host.labels) != zones.arbiter:
        return spec
    placement = {**spec.placement, placing.ALL: placing.NONE, "mon": spec.placement[ARBITER]}
    return spec.model_copy(update={"placement": placement})


def missing_host_reasons(zones: Zones | None, mons: Sequence[PlacedMon]) -> tuple[Reason, ...]:
    """Name the zones that need one more host for a mon."""
    if zones is None or not (free := open_zones(zones, mons)):
        return ()
    text = (
        f"no host is free for a mon in zone {' or '.join(free)}; add a host with the label "
        f"{zones.label}={free[0]}"
    )
    return (Reason(code="MonZone", message=text),)
