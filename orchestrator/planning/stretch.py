"""Decides when Ceph's stretch mode is turned on.

In stretch mode, two sites each hold two copies of the data, so one site may fail.

Turning on stretch mode changes the CRUSH rule of every pool. So we do it only before
users have created any pools. New pools wait until stretch mode is on.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.mons import mon_zones
from orchestrator.model.mons.mon_zones import Zones
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, Layout, ObjectStep, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.crush import topology
from orchestrator.planning.crush.crush_names import crush_name
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.planning.upgrades import known_versions, releases

RULE = "default_stretch_cluster_rule"
COPIES_IN_ZONE = 2
_POOLS_OF_MGR = (".mgr", "device_health_metrics")
_WEIGHT_UNITS = 0x10000
"""CRUSH stores weights as fixed-point numbers: a weight of 1.0 is this many units."""
_TOLERANCE_OPTION = "mon_stretch_max_bucket_weight_delta"
_DEFAULT_TOLERANCE = 0.1

NOT_IN_MANIFEST = Reason(
    code="StretchNotInManifest",
    message="Ceph is in stretch mode, but the manifest has no spec.mon.stretchCluster; add it, "
    "because a new mon cannot join without its zone",
)
HAS_POOLS = Reason(
    code="StretchHasPools",
    message="stretch mode is not turned on, because the cluster has pools and all their data would "
    "move. The mons are spread over the zones. Turn it on yourself with "
    "`ceph mon enable_stretch_mode`",
)


def blocks_resources(spec: CephClusterSpec, facts: Facts) -> bool:
    """Return whether pools and all other child resources must wait for stretch mode."""
    cluster = facts.cluster
    is_on_or_too_late = cluster is not None and bool(
        cluster.tiebreaker or _has_pools_of_users(cluster)
    )
    return mon_zones.stretch_zones(spec) is not None and not is_on_or_too_late


def _has_pools_of_users(cluster: Cluster) -> bool:
    return any(pool.name not in _POOLS_OF_MGR for pool in cluster.pools or ())


def propose(inputs: Inputs) -> Proposal:
    """Propose the step that turns stretch mode on, or say what that waits for."""
    spec = inputs.spec
    layout = inputs.layout
    facts = inputs.views.cluster_hosts
    zones = mon_zones.stretch_zones(spec)
    cluster = facts.cluster
    if cluster and cluster.tiebreaker:  # stretch mode is already on
        return NOTHING if zones else Proposal(notices=(NOT_IN_MANIFEST,))
    if zones is None or layout.admin_host is None:
        return NOTHING
    if not blocks_resources(spec, facts):
        return Proposal(blocked=(HAS_POOLS,))
    missing = next(_missing_conditions(spec, zones, layout, cluster), "")
    if not missing:
        return Proposal(steps=(_step(spec, zones, layout),))
    text = f"stretch mode is turned on, and pools are made, when {missing}"
    waits = (Reason(code="StretchWaits", message=text),)
    # Other steps of this plan may meet the condition. Without any steps, the plan is blocked.
    return Proposal(notices=waits) if inputs.earlier_steps.has_steps else Proposal(blocked=waits)


def _missing_conditions(
    spec: CephClusterSpec, zones: Zones, layout: Layout, cluster: Cluster | None
) -> Iterator[str]:
    """Yield each unmet condition for stretch mode, worded to follow "when".

    - `zones.level`: the CRUSH bucket type of the zones, such as `datacenter`
    - `zones.data_zones`: the zones other than the tiebreaker's
    """
    if cluster is None or cluster.pools is None:
        yield "the mons and OSDs run"
        return
    wanted_zones = sorted(
        zone for zone, mon_count in zones.mon_limits.items() for _ in range(mon_count)
    )
    are_mons_in_their_zones = sorted(mon.zone for mon in layout.mons) == wanted_zones
    are_all_in_quorum = {mon.name for mon in layout.mons} == set(cluster.quorum_names)
    if not are_mons_in_their_zones or not are_all_in_quorum:
        yield f"the mons in quorum are in these zones: {', '.join(wanted_zones)}"
    buckets = {ancestors.get(zones.level, "") for ancestors in cluster.crush_hosts.values()}
    if others := sorted(buckets - {crush_name(zone) for zone in zones.data_zones}):
        where = f"{zones.level} {others[0]}" if others[0] else f"no {zones.level}"
        yield f"all OSDs are in the zones {' and '.join(zones.data_zones)}; some are in {where}"
    subdomain = _level_in_zone(spec)
    for zone in zones.data_zones:
        if len(_buckets_with_working_osds(cluster, zones.level, zone, subdomain)) < COPIES_IN_ZONE:
            yield f"zone {zone} has OSDs that are up for two replicas, each in another {subdomain}"
    yield from _unequal_weights(cluster, zones)


def _unequal_weights(cluster: Cluster, zones: Zones) -> Iterator[str]:
    """Yield the unmet condition, with a remedy, if the sites' CRUSH weights differ too much."""
    osds = {zone: _weights_in(cluster, zones.level, zone) for zone in zones.data_zones}
    by_weight = sorted((sum(osds[zone].values()), zone) for zone in osds)
    lightest, *_, heaviest = by_weight
    lower_weight, lighter_zone = lightest
    higher_weight, heavier_zone = heaviest
    tolerance = _weight_tolerance(cluster)
    if higher_weight - lower_weight <= tolerance * lower_weight:
        return
    rule = f"differ by {tolerance:.0%} at most" if tolerance else "are exactly equal"
    weight, osd = max((weight, osd) for osd, weight in osds[heavier_zone].items())
    lowered = weight - (higher_weight - lower_weight)
    # Ceph rounds a weight down to a whole unit, so the suggested weight is half a unit higher.
    example = f" osd.{osd} {(lowered + 0.5) / _WEIGHT_UNITS:.6f}" if lowered > 0 else ""
    yield (
        f"the CRUSH weights of the zones {rule}, as this Ceph demands; {lighter_zone} has "
        f"{lower_weight / _WEIGHT_UNITS:.5f} and {heavier_zone} has "
        f"{higher_weight / _WEIGHT_UNITS:.5f}. Add disks to {lighter_zone}, or lower weights in "
        f"{heavier_zone} with `ceph osd crush reweight{example}`"
    )


def _weights_in(cluster: Cluster, level: str, zone: str) -> dict[int, int]:
    """Return the weight of each OSD in the zone, in Ceph's units. OSDs that are out count too."""
    return {
        osd.id: round(cluster.crush_weights.get(osd.id, 0.0) * _WEIGHT_UNITS)
        for osd in cluster.osds
        if cluster.crush_hosts.get(osd.host, {}).get(level) == crush_name(zone)
    }


def _weight_tolerance(cluster: Cluster) -> float:
    """Return how much the mons let the sites' weights differ, as a fraction of the lower one."""
    mons = releases.count_daemons_by_version(cluster, "mon")
    # `UNEQUAL_SITES` has the Ceph versions that tolerate a difference at all.
    if any(mon not in known_versions.UNEQUAL_SITES for mon in mons):
        return 0.0
    values = {
        option.who: option.value for option in cluster.config if option.name == _TOLERANCE_OPTION
    }
    return float(values.get("mon") or values.get("global") or _DEFAULT_TOLERANCE)


def _level_in_zone(spec: CephClusterSpec) -> str:
    stretch = spec.mon.stretch_cluster
    return (stretch.sub_failure_domain if stretch else "") or "host"


def _buckets_with_working_osds(
    cluster: Cluster, level: str, zone: str, bucket_type: str
) -> set[str]:
    """Return the CRUSH buckets in the zone that have a working OSD.

    `level` is the CRUSH type of the zone, and `bucket_type` that of these buckets, such as `host`.
    """
    osd_locations = (
        {**cluster.crush_hosts.get(osd.host, {}), "host": osd.host, "osd": str(osd.id)}
        for osd in cluster.osds
        if osd.up and osd.in_
    )
    return {
        place[bucket_type]
        for place in osd_locations
        if place.get(level) == crush_name(zone) and bucket_type in place
    }


def _step(spec: CephClusterSpec, zones: Zones, layout: Layout) -> ObjectStep:
    assert layout.admin_host is not None  # noqa: S101 - the caller has checked it
    tiebreaker = next(mon.name for mon in layout.mons if mon.zone == zones.arbiter)
    reason = (
        f"each pool gets two replicas in each of the zones {' and '.join(zones.data_zones)}; "
        f"mon.{tiebreaker} is the tiebreaker"
    )
    variables = {
        "stretch_locations": {mon.name: mon.location for mon in layout.mons},
        "stretch_tiebreaker": tiebreaker,
        "stretch_rule": RULE,
        "stretch_root": topology.root(spec),
        "stretch_sub_failure_domain": _level_in_zone(spec),
    }
    subject = Subject(Noun.PART, "stretch mode")
    return ObjectStep(
        phase=Phase.STRETCH_MODE,
        changes=(Change(action=Action.SET, subject=subject, reason=reason),),
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=layout.admin_host,
        roles={"stretch": variables},
    )
