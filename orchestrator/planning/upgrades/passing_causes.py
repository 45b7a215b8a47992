"""Finds a known, temporary cause of a health problem, such as a mon that has just started.

If such a problem delays an upgrade, the user should wait, so we do not advise skipping the checks.
"""

import re
from collections.abc import Collection, Iterator

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.directive import is_stopped_for_maintenance
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.view import View
from orchestrator.planning.upgrades import health_checks

_RECOVERING_MDS = ("replay", "resolve", "reconnect", "rejoin", "clientreplay")
_RECOVERING_PG = re.compile("peering|activating|recovering|recovery_wait|backfilling|backfill_wait")
_PG_LACKING_AN_OSD = re.compile("stale|down|undersized|degraded")
_STARTING_SECONDS = 120.0
_DAEMONS_OF_CHECKS = {
    "MON_DOWN": DaemonType.MON,
    "PG_AVAILABILITY": DaemonType.OSD,
    "FS_DEGRADED": DaemonType.MDS,
    "FS_WITH_FAILED_MDS": DaemonType.MDS,
    "MDS_ALL_DOWN": DaemonType.MDS,
}


def health_check_cause(description: str, facts: Facts) -> str:
    """Return the cause of a health check such as `MON_DOWN (1/3 mons down)`, or ""."""
    kind = _DAEMONS_OF_CHECKS.get(description.partition(" ")[0])
    return not_serving_cause(kind, facts) if kind else ""


def remedy_of_errors(facts: Facts, override: str) -> str:
    """Return the advice to wait if each of Ceph's errors has such a cause, or else `override`."""
    codes = health_checks.error_codes(facts.cluster) if facts.cluster else ()
    causes = [health_check_cause(code, facts) for code in sorted(codes)]
    return f"wait, because {causes[0]}" if causes and all(causes) else override


def not_serving_cause(kind: DaemonType, facts: Facts) -> str:
    """Return why daemons of this type do not serve for the moment, or "" if no cause is known."""
    return next(_causes(kind, facts, facts.cluster), "") if facts.cluster else ""


def stopped_for_maintenance(kind: DaemonType, view: View) -> set[str]:
    """Return the names of the daemons of this type that stay stopped until a maintenance ends."""
    return {
        daemon.name
        for host, daemon in view.daemons(kind)
        if is_stopped_for_maintenance(daemon, view.directive(host, daemon).suspension)
    }


def check_awaits_maintenance(description: str, view: View, cluster: Cluster) -> bool:
    """Return whether a health check stays until a maintenance ends."""
    kind = _DAEMONS_OF_CHECKS.get(description.partition(" ")[0])
    if kind is None or not (stopped := stopped_for_maintenance(kind, view)):
        return False
    if kind is DaemonType.MON:  # MON_DOWN ends only when all mons are back
        return True
    # Another OSD or MDS that comes up may serve in their place.
    if kind is DaemonType.OSD:
        down = {f"osd.{osd.id}" for osd in cluster.osds if osd.in_ and not osd.up}
    else:
        down = {daemon.name for _, daemon in view.daemons(kind) if not daemon.running}
    return bool(down) and down <= stopped and not any(_causes_that_time_ends(kind, view, cluster))


def _causes(kind: DaemonType, facts: Facts, cluster: Cluster) -> Iterator[str]:
    daemons = () if kind is DaemonType.MDS else facts.daemons(kind)
    for host, daemon in daemons:
        # The node is cordoned, and the daemon has no running pod.
        if host.cordon and supervisor.awaits_process(host, daemon):
            yield f"{host.name} is drained"
    for request in decommissioning.maintenances(facts):
        stops_mons = kind is DaemonType.MON and bool(request.mons)
        stops_osds = kind is DaemonType.OSD and bool(request.osds)
        if stops_mons or stops_osds:
            yield f"{request.host} is in maintenance"
    yield from _causes_that_time_ends(kind, facts, cluster)


def _causes_that_time_ends(kind: DaemonType, facts: Facts, cluster: Cluster) -> Iterator[str]:
    if kind is DaemonType.MON:
        yield from _just_started(facts, kind, except_ids=cluster.quorum_names)
    elif kind is DaemonType.MDS:
        yield from _recovering_mds(cluster)
        yield from _just_started(facts, kind)
    else:
        yield from _causes_of_pg_states(facts, cluster)


def _causes_of_pg_states(facts: Facts, cluster: Cluster) -> Iterator[str]:
    counts = mapping_at(cluster.status, "pgmap").get("pgs_by_state") or ()
    states = [count["state_name"] for count in counts]  # such as active+recovering+degraded
    if any(_RECOVERING_PG.search(state) and "toofull" not in state for state in states):
        yield "placement groups peer or recover"
    if any("unknown" in state for state in states):  # until the OSDs report to the new mgr
        yield from _just_started(facts, DaemonType.MGR)
    if any(_PG_LACKING_AN_OSD.search(state) for state in states):
        yield from _just_started(facts, DaemonType.OSD)


def _just_started(
    facts: Facts, kind: DaemonType, except_ids: Collection[str] = ()
) -> Iterator[str]:
    for _, daemon in facts.daemons(kind):
        age = max(daemon.uptime, daemon.running_seconds)  # an unknown age is negative
        if daemon.id not in except_ids and 0 <= age < _STARTING_SECONDS:
            yield f"{daemon.name} has just started"


def _recovering_mds(cluster: Cluster) -> Iterator[str]:
    for filesystem in cluster.filesystems or ():
        for name, state in (filesystem.mds_states or {}).items():
            if state.removeprefix("up:") in _RECOVERING_MDS:
                yield f"mds.{name} takes over ({state})"
