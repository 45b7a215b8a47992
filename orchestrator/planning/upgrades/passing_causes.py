"""Finds a known, temporary cause of a health problem, such as a mon that has just started.

If such a problem delays an upgrade, the user should wait, so we do not advise skipping the checks.
"""

from collections.abc import Iterator

from orchestrator.model.daemons import supervisor
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.formats.raw import mapping_at

_RECOVERING_MDS = ("replay", "resolve", "reconnect", "rejoin", "clientreplay")
_RECOVERING_PGS = ("peering", "recovering", "recovery_wait", "backfilling")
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


def not_serving_cause(kind: DaemonType, facts: Facts) -> str:
    """Return why daemons of this type do not serve for the moment, or "" if no cause is known."""
    return next(_causes(kind, facts, facts.cluster), "") if facts.cluster else ""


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
    if kind is DaemonType.MON:
        yield from _starting_mons(facts, cluster)
    elif kind is DaemonType.MDS:
        yield from _recovering_mds(cluster)
    elif _are_pgs_recovering(cluster):
        yield "placement groups peer or recover"


def _are_pgs_recovering(cluster: Cluster) -> bool:
    counts = mapping_at(cluster.status, "pgmap").get("pgs_by_state") or ()
    states = (state for count in counts for state in count["state_name"].split("+"))
    return any(state in _RECOVERING_PGS for state in states)


def _starting_mons(facts: Facts, cluster: Cluster) -> Iterator[str]:
    for _, mon in facts.daemons(DaemonType.MON):
        is_new = 0 <= mon.running_seconds < _STARTING_SECONDS
        if mon.id not in cluster.quorum_names and is_new:
            yield f"{mon.name} has just started"


def _recovering_mds(cluster: Cluster) -> Iterator[str]:
    for filesystem in cluster.filesystems or ():
        for name, state in (filesystem.mds_states or {}).items():
            if state.removeprefix("up:") in _RECOVERING_MDS:
                yield f"mds.{name} takes over ({state})"
