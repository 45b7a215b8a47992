"""Hides what is out of service from the other rules, so that they do not try to repair it."""

from dataclasses import replace
from types import MappingProxyType

from orchestrator.model import inventory_groups, retirement
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.retirement import HostGoal, OsdGoal
from orchestrator.planning.retirement import host_steps, retiring_osd


def of(facts: Facts) -> Facts:
    """The facts as the other rules must see them."""
    if facts.cluster and retirement.are_requests_unknown(facts):
        # Any mon may be in maintenance, and any OSD may have a low weight because it leaves.
        facts = replace(facts, outages={}, cluster=replace(facts.cluster, grown_osds=()))
    return _without_lost_hosts(_with_maintenance(_without_stopped_osds(facts)))


def _without_stopped_osds(facts: Facts) -> Facts:
    """Hide the units of OSDs that leave and stay down, and keep the weights of all that leave."""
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
    """Daemons of a host in maintenance are not started or restarted, and its mons not replaced."""
    for request in retirement.maintenances(facts):
        host = facts.hosts.get(request.host)
        if host is None:
            continue
        if not host_steps.is_back(request, facts):
            daemons = tuple(replace(one, left_alone=True, upgrade_to="") for one in host.daemons)
            facts = facts.merged({host.name: replace(host, daemons=daemons)}, facts.cluster)
        outages = {name: one for name, one in facts.outages.items() if name not in request.mons}
        facts = replace(facts, outages=outages)
    return facts


def _without_lost_hosts(facts: Facts) -> Facts:
    """Nobody waits for a drained host that does not answer: it counts as gone."""
    for request in retirement.host_requests(facts):
        host = facts.hosts.get(request.host)
        if host and request.goal is HostGoal.DRAIN and _is_lost(host, facts):
            others = {name: one for name, one in facts.hosts.items() if one is not host}
            facts = replace(facts, hosts=MappingProxyType(others))
    return facts


def _is_lost(host: Host, facts: Facts) -> bool:
    """The last host of a group such as `osds` stays. Without the group, all hosts would qualify."""
    others = inventory_groups.group_names(one for one in facts.hosts.values() if one is not host)
    own = frozenset(host.groups) - others
    last = any(inventory_groups.allowed_groups(kind, own) for kind in DaemonType)
    return not host.reachable and not host.failed_in_run and not last
