"""Checks what is broken today. The checks are listed in `table.py`.

The checks in `losses.py` simulate the failure of an OSD, host or rack, and skip what is broken
already. So each such state must be a finding here, at least as severe as the warning that they
would have given before it broke.
"""

from collections.abc import Iterator, Mapping

from orchestrator.audit import state
from orchestrator.audit.findings import CheckInputs, Problem, Severity
from orchestrator.audit.remedies import ceph_command
from orchestrator.model.daemons import roster
from orchestrator.model.facts import Cluster, DaemonType, Filesystem
from orchestrator.model.formats.raw import mapping_at, text_at
from orchestrator.model.names import pod_gateway_id
from orchestrator.shared.gate_facts import STOPPED_PG_STATES
from orchestrator.shared.wording import join_limited, pluralize

_HEALTH_DETAIL = "ceph health detail"
# Codes of Ceph's health checks, grouped by what they report.
_DAMAGE_CODES = (
    "OBJECT_UNFOUND",
    "PG_DAMAGED",
    "OSD_SCRUB_ERRORS",
    "MDS_DAMAGE",
    "MDS_DAMAGED",
    "MDS_READ_ONLY",
)
_STOPPED_FILESYSTEM_CODES = ("MDS_ALL_DOWN", "FS_DEGRADED", "FS_WITH_FAILED_MDS")
_MISSING_REPLICA_CODES = ("OSD_DOWN", "OSD_HOST_DOWN", "PG_DEGRADED", "MON_DOWN", "MGR_DOWN")
_NEAR_FAILURE_CODES = (
    "OSD_NEARFULL",
    "OSD_BACKFILLFULL",
    "PG_BACKFILL_FULL",
    "PG_RECOVERY_FULL",
    "POOL_FULL",
    "POOL_NEARFULL",
    "POOL_BACKFILLFULL",
    "MON_DISK_CRIT",
    "MON_CLOCK_SKEW",
    "MON_NETSPLIT",
    "DEVICE_HEALTH",
    "DEVICE_HEALTH_TOOMANY",
    "OSD_TOO_MANY_REPAIRS",
    "BLUEFS_LOW_SPACE",
)
_SERIOUS_CODES = frozenset(
    {"OSD_FULL", "PG_AVAILABILITY"}.union(
        _DAMAGE_CODES, _STOPPED_FILESYSTEM_CODES, _MISSING_REPLICA_CODES, _NEAR_FAILURE_CODES
    )
)
"""The health checks that mean a present or near outage or loss of data."""
_ERRORS_WITHOUT_OUTAGE = (
    "MGR_MODULE_ERROR",
    "DAEMON_OLD_VERSION",
    "OSD_UNREACHABLE",
    "OSD_OUT_OF_ORDER_FULL",
    "AUTH_",
)
"""Clients keep working despite the errors whose codes begin like this."""
_LONG_BLOCK_SECONDS = 600
"""A busy disk delays a request by a minute or two. One that waits this long is stuck."""
_MANY_CRASHES = 10


def stopped_cluster(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield what stops the clients of all pools: no quorum, the flag `pause`, or full OSDs."""
    cluster = inputs.cluster
    checks = state.health_checks(cluster)
    if 2 * len(cluster.quorum_names) <= len(cluster.mons):
        text = f"only {len(cluster.quorum_names)} of {len(cluster.mons)} mons are in the quorum"
        yield Problem(Severity.CRITICAL, text, ["ceph mon stat"])
    if {"pauserd", "pausewr"} & {*cluster.osd_flags.get("", ())}:  # "" is the whole cluster
        text = "pause is set: clients cannot read or write"
        yield Problem(Severity.CRITICAL, text, ["ceph osd unset pause"])
    if full := [osd.id for osd in cluster.osds if osd.full and osd.in_]:
        text = f"writes stop, as there is no capacity on {state.list_osds(full)}"
        yield Problem(Severity.CRITICAL, text, ["ceph osd df"], state.osd_names(full))
    elif "OSD_FULL" in checks:
        yield Problem(Severity.CRITICAL, f"writes stop. {checks['OSD_FULL']}", ["ceph osd df"])


def stopped_pools(inputs: CheckInputs) -> Iterator[Problem]:
    cluster = inputs.cluster
    stopped = _stopped_pgs_by_pool(inputs)
    commands = ["ceph pg dump_stuck inactive stale", *_tree_if_down(cluster)]
    pg_nums = {pool.name: pool.pg_num for pool in cluster.pools or ()}
    for name in sorted(stopped, key=lambda name: -stopped[name]):
        severity = Severity.WARNING if state.is_mgr_pool(name) else Severity.CRITICAL
        text = f"pool {name} is stopped: {stopped[name]} of {pg_nums[name]} PGs have too few OSDs"
        yield Problem(severity, text, commands, [name])
    reported_stopped_pgs = state.count_pgs(cluster, *STOPPED_PG_STATES)
    mgr_pgs = _count_mgr_pgs(cluster)
    # Ceph counts PG states without naming pools. Show its count if the loop above has named no
    # pool of clients, and has found fewer stopped PGs than Ceph.
    if (
        reported_stopped_pgs
        and all(map(state.is_mgr_pool, stopped))
        and reported_stopped_pgs > sum(stopped.values())
    ):
        pg_states = [name for name in STOPPED_PG_STATES if state.count_pgs(cluster, name)]
        text = f"Ceph reports {pluralize(reported_stopped_pgs, 'PG')} as {' or '.join(pg_states)}"
        has_other_pools = sum(pg_nums.values()) > mgr_pgs
        severity = Severity.CRITICAL if has_other_pools else Severity.WARNING
        yield Problem(severity, f"{text}, so their clients are stopped", commands)
    elif not stopped:
        yield from _possibly_stopped_pools(cluster)
    yield from full_pools(cluster)


def full_pools(cluster: Cluster) -> Iterator[Problem]:
    """Yield the pools that take no writes, unless a full OSD explains it."""
    checks = state.health_checks(cluster)
    if "OSD_FULL" in checks:
        return
    names = [pool.name for pool in cluster.details.pools if pool.is_full]
    for name in names:
        text = f"pool {name} takes no writes, as it has reached its quota or is full"
        yield Problem(Severity.WARNING, text, ["ceph df detail"], [name])
    if "POOL_FULL" in checks and not names:
        yield Problem(Severity.WARNING, f"writes stop. {checks['POOL_FULL']}", ["ceph df detail"])


def _count_mgr_pgs(cluster: Cluster) -> int:
    return sum(pool.pg_num for pool in cluster.pools or () if state.is_mgr_pool(pool.name))


def _possibly_stopped_pools(cluster: Cluster) -> Iterator[Problem]:
    """Yield a warning if PGs have been peering or unknown for so long that Ceph reports it."""
    if check := state.health_checks(cluster).get("PG_AVAILABILITY"):
        yield Problem(Severity.WARNING, str(check), [_HEALTH_DETAIL])


def _stopped_pgs_by_pool(inputs: CheckInputs) -> Mapping[str, int]:
    """Count each pool's PGs that are certain to be stopped, because their OSDs are down.

    `inputs.today` has these counts if Ceph was asked on which OSDs each PG is. Otherwise it is
    certain only if fewer OSDs are up than the pool's `min_size`. That does not hold in stretch
    mode, which has a `tiebreaker` mon, because the mons lower `min_size` there.
    """
    stopped = dict(inputs.today.damage.inactive_pgs)
    cluster = inputs.cluster
    up = {osd.id for osd in cluster.osds if osd.up}
    if len(up) < len(cluster.osds) and not cluster.tiebreaker:
        for pool in cluster.pools or ():
            if len(up) < pool.min_size:
                stopped[pool.name] = pool.pg_num
    return stopped


def _tree_if_down(cluster: Cluster) -> list[str]:
    return ["ceph osd tree down"] if any(not osd.up for osd in cluster.osds) else []


def stopped_filesystems(inputs: CheckInputs) -> Iterator[Problem]:
    cluster = inputs.cluster
    stopped_pool_names = _stopped_pgs_by_pool(inputs)
    causes = {}
    for filesystem in cluster.filesystems or ():
        if cause := _why_stopped(filesystem, stopped_pool_names):
            causes[filesystem.name] = cause
    for name, cause in causes.items():
        text = f"filesystem {name} is stopped: {cause}"
        yield Problem(Severity.CRITICAL, text, [ceph_command("fs", "status", name)], [name])
    if causes:
        return
    checks = state.health_checks(cluster)
    for code in _STOPPED_FILESYSTEM_CODES:
        if code in checks:
            yield Problem(Severity.CRITICAL, str(checks[code]), ["ceph fs status"])


def _why_stopped(filesystem: Filesystem, stopped_pool_names: Mapping[str, int]) -> str:
    states = filesystem.mds_states or {}
    active = sum(states.get(name) != "laggy" for name in filesystem.active)
    if not active:
        return "no MDS is active"
    if active + filesystem.stopping < filesystem.ranks:
        return f"only {active} of its {filesystem.ranks} ranks have an active MDS"
    pools = (filesystem.metadata_pool, *filesystem.data_pools)
    return next((f"so is its pool {pool}" for pool in pools if pool in stopped_pool_names), "")


def stopped_stores(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the object stores that have a stopped pool, or no RGW.

    The latter is only a warning, because the pools may be left over from a store that is gone,
    unless the hosts have RGWs of that store, and none of them serves.
    """
    cluster = inputs.cluster
    stopped = _stopped_pgs_by_pool(inputs)
    pools = [pool for pool in cluster.pools or () if "rgw" in pool.applications]
    zone_of = {pool.name: pool.name.partition(".rgw.")[0] for pool in pools if ".rgw." in pool.name}
    gateways = mapping_at(cluster.status, "servicemap", "services", "rgw", "daemons")
    gateway_zones = (text_at(gateways, name, "metadata", "zone_name") for name in gateways)
    served = {zone for zone in gateway_zones if zone}
    zones_with_pools = {zone for zone in zone_of.values() if zone}
    # A renamed zone keeps its pools' names. So if an RGW serves a zone without pools of that name,
    # it may use any pools, and we cannot tell which pools have no RGW.
    are_pools_assigned = served <= zones_with_pools and _knows_gateways(inputs)
    for zone in sorted(zones_with_pools):
        zone_pools = [pool for pool in pools if zone_of.get(pool.name) == zone]
        has_objects = any(pool.stored and ".buckets." in pool.name for pool in zone_pools)
        if names := [pool.name for pool in zone_pools if pool.name in stopped]:
            text = f"object store {zone} is stopped: so is its pool {names[0]}"
            yield Problem(Severity.CRITICAL, text, ["ceph pg dump_stuck inactive stale"], [zone])
        elif _has_only_failed_gateways(inputs, zone):
            text = f"object store {zone} is stopped: none of its RGWs serves"
            yield Problem(Severity.CRITICAL, text, ["ceph service dump"], [zone])
        elif zone not in served and (has_objects or not served) and are_pools_assigned:
            text = f"object store {zone} has pools, but no RGW runs for it; it may be out of use"
            yield Problem(Severity.WARNING, text, ["ceph service dump"], [zone])


def _has_only_failed_gateways(inputs: CheckInputs, zone: str) -> bool:
    """Return whether the hosts have RGWs of this zone, and each is stopped or does not answer.

    One more may serve on an unreachable host, or on a host that the inventory lacks.
    """
    facts = inputs.facts
    ids = [row.id for row in roster.rows(facts) if _is_gateway_of(zone, row)]
    if not ids or not all(host.reachable for host in facts.hosts.values()):
        return False
    listed = mapping_at(inputs.cluster.status, "servicemap", "services", "rgw", "daemons").values()
    registered_ids = {
        text_at(gateway, "metadata", "id")
        for gateway in listed
        if text_at(gateway, "metadata", "zone_name") == zone
    }
    failed_ids = {
        daemon.id
        for _, daemon in facts.daemons(DaemonType.RGW)
        if not daemon.running or (daemon.not_serving and not daemon.serves_clients)
    }
    return {*ids, *registered_ids} <= failed_ids


def _is_gateway_of(zone: str, row: roster.Row) -> bool:
    """Return whether the daemon is an RGW of this zone.

    Ceph knows the zone only of running RGWs. For the others, their store's name stands for it.
    """
    if row.type is not DaemonType.RGW or row.zone:
        return row.zone == zone
    return row.service == f"rgw.{zone}" or row.id == pod_gateway_id(zone)


def _knows_gateways(inputs: CheckInputs) -> bool:
    """Return whether the service map can be trusted. An RGW that has just started is not in it."""
    services = mapping_at(inputs.cluster.status, "servicemap")
    hosts = inputs.facts.hosts.values()
    has_running_gateway = any(
        daemon.running for host in hosts for daemon in host.daemons_of(DaemonType.RGW)
    )
    is_registered = "rgw" in mapping_at(services, "services")
    return bool(services) and (is_registered or not has_running_gateway)


def damaged_data(inputs: CheckInputs) -> Iterator[Problem]:
    cluster = inputs.cluster
    checks = state.health_checks(cluster)
    unfound = [pool for pool in cluster.details.pools if pool.unfound_objects > 0]
    for pool in unfound:
        text = f"pool {pool.name} has {pluralize(pool.unfound_objects, 'unfound object')}"
        yield Problem(Severity.CRITICAL, text, [_HEALTH_DETAIL], [pool.name])
    for code in _DAMAGE_CODES:
        if code in checks:
            yield Problem(Severity.CRITICAL, str(checks[code]), [_HEALTH_DETAIL])
    # The PG states are ahead of the health checks by some seconds.
    damaged = state.count_pgs(cluster, "inconsistent", "recovery_unfound", "backfill_unfound")
    if damaged and "PG_DAMAGED" not in checks:
        text = f"objects are inconsistent or unfound in {pluralize(damaged, 'PG')}"
        yield Problem(Severity.CRITICAL, text, [_HEALTH_DETAIL])


def missing_replicas(inputs: CheckInputs) -> Iterator[Problem]:
    cluster = inputs.cluster
    checks = state.health_checks(cluster)
    if down := state.down_osds(cluster):
        text = f"{len(down)} of {len(cluster.osds)} OSDs are down: {state.list_osds(down)}"
        yield Problem(Severity.WARNING, text, _tree_if_down(cluster), state.osd_names(down))
    if degraded := state.count_pgs(cluster, "degraded", "undersized"):
        text = f"replicas are missing in {pluralize(degraded, 'PG')}"
        if dead := state.dead_osds(cluster):
            text += f", with {join_limited(state.osd_names(dead))} down and out"
        yield Problem(Severity.WARNING, text, ["ceph pg dump_stuck undersized degraded"])
    if absent := state.mons_out_of_quorum(cluster):
        text = f"the quorum lacks {join_limited(absent)}"
        yield Problem(Severity.WARNING, text, ["ceph mon stat"])
    # Skip a health check if a problem above says the same, unless the check is muted.
    explained = {
        "OSD_DOWN": down,
        "OSD_HOST_DOWN": down,
        "PG_DEGRADED": degraded,
        "MON_DOWN": absent,
    }
    for code in _MISSING_REPLICA_CODES:
        if code in checks and (checks[code].is_muted or not explained.get(code)):
            yield Problem(Severity.WARNING, str(checks[code]), [_HEALTH_DETAIL])


def other_health_checks(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the health checks that no other finding covers. A muted check counts if it is serious.

    Ceph's ordinary warnings are hints, because `ceph status` shows them too.
    """
    covered = {"OSDMAP_FLAGS", "OSD_FLAGS", *(_SERIOUS_CODES - {*_NEAR_FAILURE_CODES})}
    checks = state.health_checks(inputs.cluster)
    for check in checks.values():
        if check.code in covered:
            continue
        if check.is_error and not check.code.startswith(_ERRORS_WITHOUT_OUTAGE):
            yield Problem(Severity.CRITICAL, f"HEALTH_ERR, {check}", [_HEALTH_DETAIL], [check.code])
        elif check.is_error:
            yield Problem(Severity.WARNING, f"HEALTH_ERR, {check}", [_HEALTH_DETAIL], [check.code])
        elif _is_serious(check):
            yield Problem(Severity.WARNING, str(check), [_HEALTH_DETAIL], [check.code])
        elif not check.is_muted:
            yield Problem(Severity.HINT, str(check), [_HEALTH_DETAIL], [check.code])
    is_error = text_at(inputs.cluster.status, "health", "status") == "HEALTH_ERR"
    if is_error and not any(check.is_error for check in checks.values()):
        yield Problem(Severity.CRITICAL, "Ceph reports HEALTH_ERR", [_HEALTH_DETAIL])


def _is_serious(check: state.HealthCheck) -> bool:
    """Return whether a warning of Ceph is serious, by its code or by its figures."""
    has_many_crashes = check.code == "RECENT_CRASH" and check.affected >= _MANY_CRASHES
    is_stuck = check.blocked_seconds >= _LONG_BLOCK_SECONDS
    return check.code in _SERIOUS_CODES or is_stuck or has_many_crashes


def dead_osds(inputs: CheckInputs) -> Iterator[Problem]:
    """Yield the OSDs that are down and out. Ceph raises no health check for them."""
    if dead := state.dead_osds(inputs.cluster):
        names = state.osd_names(dead)
        text = f"down, and given no more data: {join_limited(names)}"
        yield Problem(Severity.HINT, text, _tree_if_down(inputs.cluster), names)


def muted_checks(inputs: CheckInputs) -> Iterator[Problem]:
    checks = state.health_checks(inputs.cluster)
    muted = {mute.code for mute in inputs.cluster.mutes}
    muted |= {code for code, check in checks.items() if check.is_muted}
    for code in sorted(muted & _SERIOUS_CODES):
        text = f"{code} is muted, so HEALTH_OK does not rule it out"
        yield Problem(Severity.WARNING, text, [ceph_command("health", "unmute", code)], [code])
