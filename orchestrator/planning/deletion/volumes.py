"""Refuses to destroy a cluster's data while its pools are not empty, as Rook does.

`cleanupPolicy.allowUninstallWithVolumes` turns this check off.

If Ceph does not report what the pools contain, there are two cases:

- Ceph may answer later. The deletion waits, because the pools may have data.
- Ceph can never answer, because the deletion has stopped the OSDs or removed too many mons.
  The deletion continues.
"""

from collections.abc import Iterator, Mapping, Sequence

from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.names import HostName
from orchestrator.model.plan import PlacedMon, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.deletion import cluster_parts
from orchestrator.planning.deletion.cluster_parts import ClusterParts
from orchestrator.planning.mons import mon_members
from orchestrator.shared.wording import pluralize

REMEDY = "set spec.cleanupPolicy.allowUninstallWithVolumes"


def blocking_reasons(
    spec: CephClusterSpec, facts: Facts, parts: Sequence[ClusterParts]
) -> Iterator[Reason]:
    """Yield a reason to delay the cluster's deletion if its pools have data, or might have data.

    `cleanupPolicy.allowUninstallWithVolumes` turns this check off.
    """
    if spec.cleanup_policy.allow_uninstall_with_volumes:
        return
    pools = facts.cluster.df.get("pools") if facts.cluster else None
    if isinstance(pools, dict):
        yield from _nonempty_pool_reasons(pools)
        return
    has_osds = bool(cluster_parts.installed_daemons(parts, DaemonType.OSD))
    if has_osds and _may_quorum_return(facts, parts):
        yield _pools_unknown_reason(facts)


def _nonempty_pool_reasons(pools: Mapping[str, int]) -> Iterator[Reason]:
    if pools:
        names = ", ".join(
            f"{name} ({pluralize(count, 'object')})" for name, count in sorted(pools.items())
        )
        text = f"pools of the cluster hold data that would be destroyed: {names}; remove them, or "
        yield Reason(code="VolumesExist", message=f"{text}{REMEDY}")


def _pools_unknown_reason(facts: Facts) -> Reason:
    why = "the mons have no quorum"
    if facts.cluster:
        why = "; ".join(facts.cluster.errors) or "Ceph did not say"
    text = f"it is unknown whether pools of the cluster hold data ({why}), and it would be "
    message = f"{text}destroyed: bring the mons back, or {REMEDY}"
    return Reason(code="VolumesUnknown", message=message, transient=True)


def _may_quorum_return(facts: Facts, parts: Sequence[ClusterParts]) -> bool:
    """Return whether the mons have a quorum or can get one again.

    Mons on hosts that do not answer count too, because they may still run.
    """
    if facts.cluster:
        return True
    members = mon_members.members(facts)
    if not members:
        return any(not host.reachable for host in facts.hosts.values())
    installed_mons = {
        (host.name, mon.id) for host, mon in cluster_parts.installed_daemons(parts, DaemonType.MON)
    }
    return 2 * sum(_may_run(mon, installed_mons) for mon in members) > len(members)


def _may_run(mon: PlacedMon, installed_mons: set[tuple[HostName, str]]) -> bool:
    return mon.host is None or (mon.host, mon.name) in installed_mons
