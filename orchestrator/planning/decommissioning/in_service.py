"""Keeps the daemon planners away from hosts in maintenance, and from decommissioned OSDs."""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model.daemons import inventory_groups
from orchestrator.model.daemons.directive import Directive, Suspension
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.stored_requests.retirements import HostGoal, OsdGoal
from orchestrator.model.view import Directives, View
from orchestrator.planning.decommissioning import host_steps, leaving_osd


def directives(view: View) -> Directives:
    """Return the directives that suspend the daemons of a host until its maintenance ends.

    A `Directive` tells the planners how to treat one daemon. If an upgrade has pinned the daemon's
    version, the pin is preserved.
    """
    return {
        (host.name, daemon.name): Directive(
            is_pinned=view.directive(host, daemon).is_pinned, suspension=why
        )
        for host, daemon, why in _suspended_daemons(view)
    }


def _suspended_daemons(facts: Facts) -> Iterator[tuple[Host, Daemon, Suspension]]:
    # Maintenance requests are stored in the mons. If they could not be read, a stopped daemon may
    # be in maintenance, so do not start it. This is common: just after an admin stops a mon, Ceph
    # often answers too late.
    if decommissioning.are_requests_unanswered(facts):
        for host in facts.hosts.values():
            stopped = (daemon for daemon in host.daemons if not daemon.running)
            yield from ((host, daemon, Suspension.UNKNOWN) for daemon in stopped)
    for request in decommissioning.maintenances(facts):
        if request.host in facts.hosts and not host_steps.is_back(request, facts):
            host = facts.hosts[request.host]
            placed = (daemon for daemon in host.daemons if not daemon.without_node)
            yield from ((host, daemon, Suspension.MAINTENANCE) for daemon in placed)


def without_decommissioned(facts: Facts) -> View:
    """Return the facts without the OSDs and hosts that the other planners must ignore.

    These are decommissioned OSDs that must not start again, and drained hosts that are unreachable.
    """
    return _without_unreachable_drained_hosts(_without_stopped_osds(View.of(facts)))


def _without_stopped_osds(view: View) -> View:
    """Return the view without the units and Deployments of leaving OSDs that must not run.

    An OSD is leaving if a stored request drains, removes or replaces it. The goal KEEP cancels such
    a request. `osd.unit` is a pair: the host that reports the OSD's unit or Deployment, and its
    facts. `host.stranded` lists the daemons that a host reports for unreachable nodes.
    """
    osds = [osd for osd in leaving_osd.find_all(view) if osd.request.goal is not OsdGoal.KEEP]
    if not osds:
        return view
    hosts = dict(view.hosts)
    for osd in osds:
        if not osd.unit or osd.should_run:
            continue
        owner, unit = osd.unit
        host = hosts[owner.name]
        hosts[host.name] = replace(
            host,
            daemons=tuple(daemon for daemon in host.daemons if daemon is not unit),
            stranded=tuple(daemon for daemon in host.stranded if daemon is not unit),
        )
    return view.with_hosts(hosts)


def _without_unreachable_drained_hosts(view: View) -> View:
    for request in decommissioning.host_requests(view):
        host = view.hosts.get(request.host)
        if host and request.goal is HostGoal.DRAIN and _is_lost(host, view):
            others = {name: other for name, other in view.hosts.items() if other is not host}
            view = view.with_hosts(others)
    return view


def _is_lost(host: Host, facts: Facts) -> bool:
    """Return whether the host is unreachable and may be left out of the facts.

    The last host of an inventory group such as `osds` always stays in the facts. Otherwise the
    group would disappear, and the planner would allow OSDs on every host. A host that is only
    marked unreachable because a task has failed on it (`failed_in_run`) stays too.
    """
    groups_of_other_hosts = inventory_groups.group_names(
        other for other in facts.hosts.values() if other is not host
    )
    exclusive_groups = frozenset(host.groups) - groups_of_other_hosts
    is_last_of_group = any(
        inventory_groups.allowed_groups(kind, exclusive_groups) for kind in DaemonType
    )
    return not host.reachable and not host.failed_in_run and not is_last_of_group
