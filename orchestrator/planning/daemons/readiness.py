"""Finds running daemons that have not reported to the mons yet.

A new daemon needs some seconds to report. The playbook does not wait for new mgrs, so
that it can create OSDs meanwhile. An interrupted run may also leave OSDs that are
still starting. The reconcile loop then waits for these mgrs and OSDs.
"""

from collections.abc import Iterable, Iterator

from orchestrator.model.daemons import supervisor
from orchestrator.model.derived import grouped
from orchestrator.model.facts import Cluster, Daemon, DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Reason
from orchestrator.model.view import View
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import deleted_pvcs, drained_nodes

_LONGEST_START_SECONDS = 120


def starting_daemon_reasons(context: Context) -> Iterator[Reason]:
    """Report mgrs and OSDs that are running, but have not yet registered with the mons."""
    facts, cluster = context.view, context.view.cluster
    if cluster is None:
        return
    if "mgr" not in cluster.failed_queries:
        for text in _messages(facts, "active or standby", _starting_mgrs(facts, cluster)):
            yield Reason(code="MgrStarting", message=text, transient=True)
    if "osds" not in cluster.failed_queries:
        yield from _starting_osd_reasons(facts, cluster)


def _starting_osd_reasons(view: View, cluster: Cluster) -> Iterator[Reason]:
    out_ids = {str(osd.id) for osd in cluster.osds if not osd.in_}

    def host_if_out(placed_osd: tuple[Host, Daemon]) -> HostName | None:
        host, osd = placed_osd
        return host.name if osd.id in out_ids else None

    # No PG waits for an OSD that is out, so those are reported by host, and hold up nothing else.
    osds_by_host = grouped(_starting_osds(view, cluster), host_if_out)
    for reported_host, osds in osds_by_host.items():
        for text in _messages(view, "up", osds):
            yield Reason(
                code="OsdStarting",
                host=reported_host,
                message=text,
                transient=True,
                is_isolated=bool(reported_host),
            )


def _messages(view: View, state: str, daemons: Iterable[tuple[Host, Daemon]]) -> Iterator[str]:
    """Yield one message for each cause, with the daemons that have not reached `state` for it."""

    def cause(host: Host, daemon: Daemon) -> str:
        directive = view.directive(host, daemon)
        if directive.suspension:
            return f"left alone, because {directive.suspension}"
        if directive.is_pinned and daemon.type is DaemonType.OSD and daemon.without_replicas:
            return (
                "these are scaled to 0 until the upgrade reaches them; "
                "`kubectl scale --replicas 1` starts them sooner, with their present version"
            )
        if supervisor.awaits_process(host, daemon):
            return _why_no_pod(daemon)
        if daemon.uptime > _LONGEST_START_SECONDS:
            return (
                f"started long ago, but Ceph does not list them as {state}; if that lasts, they "
                "hang or cannot reach the mons, and `orchestrator logs` shows why"
            )
        return f"running, but Ceph does not list them as {state} yet"

    for text, daemons_with_cause in grouped(daemons, lambda pair: cause(*pair)).items():
        names = ", ".join(
            sorted(f"{daemon.name} on {host.name}" for host, daemon in daemons_with_cause)
        )
        yield f"{text}: {names}"


def _why_no_pod(daemon: Daemon) -> str:
    if daemon.without_replicas:
        return "these have no pod, because their Deployments are scaled to 0"
    if daemon.not_serving:
        return f"the API server refuses their pods ({daemon.not_serving})"
    if daemon.drifted:
        return f"these have no running pod ({'; '.join(daemon.drifted)})"
    return "these have no running pod yet, and `kubectl describe pod` says why"


def _starting_mgrs(facts: Facts, cluster: Cluster) -> Iterator[tuple[Host, Daemon]]:
    listed = {cluster.mgr.active if cluster.mgr.available else "", *cluster.mgr.standbys}
    for host, mgr in facts.daemons(DaemonType.MGR):
        if mgr.running and mgr.id not in listed:
            yield host, mgr


def _starting_osds(facts: Facts, cluster: Cluster) -> Iterator[tuple[Host, Daemon]]:
    down = {(str(osd.id), osd.uuid) for osd in cluster.osds if not osd.up}
    if not down:
        return
    for host, osd in facts.daemons(DaemonType.OSD):
        if (
            osd.running
            and (osd.id, osd.osd_uuid) in down
            and not deleted_pvcs.missing_pvcs(facts, osd)
            and not drained_nodes.awaits_uncordon(host, osd)
        ):
            yield host, osd
