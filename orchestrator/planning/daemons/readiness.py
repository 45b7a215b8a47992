"""Finds running daemons that have not reported to the mons yet.

A new daemon needs some seconds to report. The playbook does not wait for new mgrs, so
that it can create OSDs meanwhile. An interrupted run may also leave OSDs that are
still starting. The reconcile loop then waits for these mgrs and OSDs.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.plan import Reason
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import deleted_claims


def starting_daemon_reasons(context: Context) -> Iterator[Reason]:
    """Report mgrs and OSDs that are running, but have not yet registered with the mons."""
    cluster = context.facts.cluster
    if cluster is None:
        return
    mgrs = () if "mgr" in cluster.unanswered else sorted(_starting_mgrs(context.facts, cluster))
    if mgrs:
        text = f"running, but Ceph does not list them as active or standby yet: {', '.join(mgrs)}"
        yield Reason(code="MgrStarting", message=text, transient=True)
    osds = () if "osds" in cluster.unanswered else sorted(_starting_osds(context.facts, cluster))
    if osds:
        text = f"running, but Ceph does not list them as up yet: {', '.join(osds)}"
        yield Reason(code="OsdStarting", message=text, transient=True)


def _starting_mgrs(facts: Facts, cluster: Cluster) -> Iterator[str]:
    listed = {cluster.mgr.active if cluster.mgr.available else "", *cluster.mgr.standbys}
    for host, mgr in facts.daemons(DaemonType.MGR):
        if mgr.running and mgr.id not in listed:
            yield f"{mgr.name} on {host.name}"


def _starting_osds(facts: Facts, cluster: Cluster) -> Iterator[str]:
    down = {(str(osd.id), osd.uuid) for osd in cluster.osds if not osd.up}
    for host, osd in facts.daemons(DaemonType.OSD) if down else ():
        if (
            osd.running
            and (osd.id, osd.osd_uuid) in down
            and not deleted_claims.lost_by(facts, osd)
        ):
            yield f"{osd.name} on {host.name}"
