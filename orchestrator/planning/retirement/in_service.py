"""Hides out-of-service OSDs and hosts from the planner, so that they are not repaired."""

from dataclasses import replace
from types import MappingProxyType

from orchestrator.model.daemons import inventory_groups
from orchestrator.model.disks import retirement
from orchestrator.model.disks.retirement import HostGoal, OsdGoal
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.planning.retirement import host_steps, retiring_osd


def hide_out_of_service(facts: Facts) -> Facts:
    """Return the facts, changed so that the planner does not repair what is out of service.

    - An OSD is left out if it is stopped and is being drained, removed or replaced.
    - A host is left out if it is drained and unreachable.
    - The daemons of a host in maintenance are marked, so that they are not touched.
    """
    if facts.cluster and retirement.are_requests_unknown(facts):
        # The stored requests are unknown. So any mon may be in maintenance, and any OSD may have a
        # low weight because it is being removed.
        facts = replace(facts, outages={}, cluster=replace(facts.cluster, grown_osds=()))
    if retirement.are_requests_unanswered(facts):
        facts = _without_starts(facts)
    return _without_lost_hosts(_with_maintenance(_without_stopped_osds(facts)))


def _without_starts(facts: Facts) -> Facts:
    """Return the facts with all stopped daemons marked, so that they stay stopped.

    Use this when Ceph did not tell us which hosts are in maintenance. Any stopped daemon may
    then be on such a host. This case is common: just after an admin stops a mon, Ceph often
    answers too late.
    """
    hosts = {
        name: replace(host, daemons=tuple(map(_left_alone_if_stopped, host.daemons)))
        for name, host in facts.hosts.items()
    }
    return replace(facts, hosts=MappingProxyType(hosts))


def _left_alone_if_stopped(daemon: Daemon) -> Daemon:
    return daemon if daemon.running else replace(daemon, left_alone=True)


def _without_stopped_osds(facts: Facts) -> Facts:
    """Return facts that keep the planner from repairing OSDs that are being retired.

    If one of these OSDs must stay stopped, its systemd unit or Deployment is hidden. The OSDs
    are also removed from `grown_osds`, so that their CRUSH weights are not raised.
    """
    osds = [one for one in retiring_osd.find_all(facts) if one.request.goal is not OsdGoal.KEEP]
    if not osds or facts.cluster is None:
        return facts
    hosts = dict(facts.hosts)
    for owner, unit in (one.unit for one in osds if one.unit and not one.should_run):
        host = hosts[owner.name]
        hosts[host.name] = replace(
            host,
            daemons=tuple(one for one in host.daemons if one is not unit),
            stranded=tuple(one for one in host.stranded if one is not unit),
        )
    leaving = {one.request.id for one in osds if not one.request.done}
    grown = tuple(one for one in facts.cluster.grown_osds if one.id not in leaving)
    cluster = replace(facts.cluster, grown_osds=grown)
    return replace(facts, hosts=MappingProxyType(hosts), cluster=cluster)


def _with_maintenance(facts: Facts) -> Facts:
    """Return the facts, changed so that daemons of hosts in maintenance are not touched.

    These daemons are not started or restarted until their host is back. If a mon on such a
    host is out of quorum, its outage is hidden, so that the mon is not replaced.
    """
    for request in retirement.maintenances(facts):
        host = facts.hosts.get(request.host)
        if host is None:
            continue
        if not host_steps.is_back(request, facts):
            daemons = tuple(replace(one, left_alone=True) for one in host.daemons)
            facts = facts.merged({host.name: replace(host, daemons=daemons)}, facts.cluster)
        outages = {name: one for name, one in facts.outages.items() if name not in request.mons}
        facts = replace(facts, outages=outages)
    return facts


def _without_lost_hosts(facts: Facts) -> Facts:
    """Return the facts without unreachable drained hosts, so that no step waits for them."""
    for request in retirement.host_requests(facts):
        host = facts.hosts.get(request.host)
        if host and request.goal is HostGoal.DRAIN and _is_lost(host, facts):
            others = {name: one for name, one in facts.hosts.items() if one is not host}
            facts = replace(facts, hosts=MappingProxyType(others))
    return facts


def _is_lost(host: Host, facts: Facts) -> bool:
    """Return whether the host is unreachable and may be left out of the facts.

    The last host of an inventory group such as `osds` always stays in the facts. Otherwise the
    group would disappear, and the planner would allow OSDs on every host.
    """
    others = inventory_groups.group_names(one for one in facts.hosts.values() if one is not host)
    own = frozenset(host.groups) - others
    last = any(inventory_groups.allowed_groups(kind, own) for kind in DaemonType)
    return not host.reachable and not host.failed_in_run and not last
