"""Chooses the hosts whose facts are gathered again during a run on a large cluster.

Gathering facts from 500 hosts takes about a minute, and rolling work waits hundreds of times. So a
wait asks only the hosts of the mons, which report Ceph's state, and the hosts being changed. To
"ask" a host is to gather its facts. The facts of the other hosts grow old. They are gathered again
before a step depends on them, when Ceph contradicts them, and before the run ends.

This module does no I/O.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from orchestrator.ansible.arguments import variables
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import NO_FSID, HostName
from orchestrator.model.outcome import Outcome
from orchestrator.model.plan import AddonStep, KeyStep, MoveStep, Plan, Step

FEW_HOSTS = 10
"""Up to this many hosts answer about as fast as three, so all of them are always asked."""

MAX_AGE = timedelta(minutes=2)
"""How old the facts of a host may be when a step works on it, or relies on its daemons."""

MAX_AGE_ELSEWHERE = timedelta(minutes=10)
"""How old the facts of any host may get in one wait, or be before a step that is not rolling."""

_STEPS_AHEAD = 10
_LISTED_BY_CEPH = (DaemonType.MON, DaemonType.MGR, DaemonType.OSD)


@dataclass(slots=True)
class Ages:
    """When each host was last asked for its facts.

    The hosts in `hanging` have timed out. A run asks them again only if it waits for them.
    """

    asked_at: dict[HostName, datetime] = field(default_factory=dict)
    hanging: set[HostName] = field(default_factory=set)

    def note(self, asked: Iterable[HostName], outcome: Outcome, now: datetime) -> None:
        self.asked_at.update(dict.fromkeys(asked, now))
        self.hanging = (self.hanging | set(outcome.timed_out)) - outcome.reports.keys()

    def older(self, hosts: Iterable[HostName], limit: datetime) -> set[HostName]:
        """Return those of the hosts that were last asked before `limit`, and do not hang."""
        return {name for name in hosts if self.asked_at.get(name, limit) < limit} - self.hanging


def is_large(facts: Facts) -> bool:
    """Return whether it pays to ask only some hosts, and Ceph can tell about the others."""
    has_many_hosts = len(facts.hosts) > FEW_HOSTS
    return has_many_hosts and facts.cluster is not None and facts.platform.runs_tasks_on_hosts


def always_asked(facts: Facts) -> set[HostName]:
    """Return the hosts of mons and mgrs, and those whose facts are about to change or are wrong.

    An unreachable host is left out, because it would delay each answer.
    """
    return {host.name for host in facts.hosts.values() if _is_watched(host)} | contradicted(facts)


def _is_watched(host: Host) -> bool:
    """Return whether the host has a mon or a mgr, or a service that does not serve yet."""
    services = (daemon for daemon in host.daemons if daemon.type not in _LISTED_BY_CEPH)
    return (
        any(daemon.type in {DaemonType.MON, DaemonType.MGR} for daemon in host.daemons)
        or any(not daemon.serves for daemon in services)
        or any(addon.not_serving or not addon.running for addon in host.addons)
    )


def contradicted(facts: Facts) -> set[HostName]:
    """Return the hosts with an OSD that runs although Ceph lists it as down, or the reverse."""
    is_up = {osd.uuid: osd.up for osd in facts.cluster.osds} if facts.cluster else {}
    return {
        host.name
        for host, osd in facts.daemons(DaemonType.OSD)
        if osd.osd_uuid in is_up and is_up[osd.osd_uuid] != osd.running
    }


def awaited(plan: Plan, facts: Facts) -> set[HostName]:
    """Return the hosts that the plan waits for, and the host of the OSD that restarts next."""
    blocking_hosts = {reason.host for reason in plan.blocked if reason.transient and reason.host}
    next_osd = str(plan.restarts.waiting[0]) if plan.restarts and plan.restarts.waiting else None
    osds = facts.daemons(DaemonType.OSD)
    return blocking_hosts | {host.name for host, osd in osds if osd.id == next_osd}


def with_peers(facts: Facts, hosts: Collection[HostName]) -> set[HostName]:
    """Return the hosts, and those with a daemon that may have to stand in for one of theirs."""
    types = {daemon.type for name in hosts for daemon in facts.hosts[name].daemons}
    return {*hosts, *_hosts_of_peers(facts, types)}


def _hosts_of_peers(facts: Facts, types: Collection[str]) -> Iterator[HostName]:
    """Yield the hosts with daemons of these types. For OSDs, Ceph itself knows who can stand in."""
    for host in facts.hosts.values():
        if any(daemon.type in types and daemon.type != DaemonType.OSD for daemon in host.daemons):
            yield host.name


def too_old_for_first_step(plan: Plan, facts: Facts, ages: Ages, now: datetime) -> set[HostName]:
    """Return the hosts to ask before the plan's first step may run. Usually there are none.

    If there are any, the hosts of the next steps are added, to save a playbook run for each.
    """
    step = plan.steps[0]
    stopped_types = {name.partition(".")[0] for name in step.stops}
    peers = _hosts_of_peers(facts, stopped_types)
    relied_on = {*_targets(step, facts), *peers, *contradicted(facts)}
    if isinstance(step, AddonStep):  # such as the other holders of a virtual IP
        relied_on |= {host.name for host in facts.hosts.values() if host.addons}
    outdated_hosts = ages.older(relied_on, now - MAX_AGE)
    is_rolling = bool(step.stops) or isinstance(step, KeyStep | MoveStep)
    if not is_rolling:
        outdated_hosts |= ages.older(facts.hosts, now - MAX_AGE_ELSEWHERE)
    if not outdated_hosts:
        return outdated_hosts
    hosts_of_next_steps = (
        name for later in plan.steps[1:_STEPS_AHEAD] for name in _targets(later, facts)
    )
    return outdated_hosts | ages.older(hosts_of_next_steps, now - MAX_AGE)


def _targets(step: Step, facts: Facts) -> tuple[HostName, ...]:
    return variables.for_step(step, facts, step.fsid or NO_FSID).targets


def too_old_for_result(facts: Facts, ages: Ages, now: datetime) -> set[HostName]:
    """Return the hosts to ask before a run ends, so that its result is about the present.

    These include the unreachable hosts that were left out last time, because they may be back.
    """
    unreachable = (host.name for host in facts.hosts.values() if not host.reachable)
    last_time = max(ages.asked_at.values(), default=now)
    return ages.older(facts.hosts, now - MAX_AGE) | ages.older(unreachable, last_time)
