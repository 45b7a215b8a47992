"""Lets daemons follow their host's runtime and image.

Such a daemon is shown to the other planners as one whose settings have changed. So each restarts it
by its usual rules, and none needs to know about containers.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.formats.wording import join_limited
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action, Change, OsdStep, Plan, Reason, Step
from orchestrator.planning.upgrades import releases


def mark_daemons(facts: Facts) -> Facts:
    hosts = {
        host.name: replace(host, daemons=tuple(_marked(host, one, facts) for one in host.daemons))
        for host in facts.hosts.values()
        if host.containers.in_use or host.containers.image
    }
    return facts.merged(hosts, facts.cluster) if hosts else facts


def waiting_daemons(facts: Facts) -> list[str]:
    """List our daemons that do not run from their host's runtime yet."""
    hosts = (x for x in facts.hosts.values() if x.containers.in_use or x.containers.image)
    return [x.name for host in hosts for x in host.daemons if x.record and _move(host, x)]


def _move(host: Host, daemon: Daemon) -> str:
    if host.containers.in_use == bool(daemon.unit):
        return ""
    return "it restarts from the packages" if daemon.unit else "it restarts as a container"


def _marked(host: Host, daemon: Daemon, facts: Facts) -> Daemon:
    why = _move(host, daemon) or ("" if facts.upgrade else daemon.outdated)
    keeps_version = releases.parse_version(daemon.version) in {
        None,
        releases.parse_version(host.ceph_version),
    }
    may_stop = (facts.cluster is not None and keeps_version) or not daemon.running
    if why and daemon.record and (may_stop or facts.turn(host, daemon).upgrade_to):
        return replace(daemon, record=f"{daemon.record}.outdated", outdated=why)
    return replace(daemon, outdated="")


def add_to_plan(plan: Plan, facts: Facts) -> Plan:
    """Tell each step which of its daemons are meant. `facts` are those of `mark_daemons`."""
    placed = [(host, one) for host in facts.hosts.values() for one in host.daemons]
    marked = {(host.name, str(one.name)): one for host, one in placed if one.outdated}
    steps = (
        replace(step, renewed=tuple(_renewed(step, marked))) if marked else step
        for step in plan.steps
    )
    taken = {change.subject for change in plan.changes if change.takes_over}
    foreign = [
        (host, one) for host, one in placed if one.running and not one.record and _move(host, one)
    ]
    later = (
        Change(action=Action.RESTART, subject=one.subject, host=host.name, reason=_move(host, one))
        for host, one in foreign
        if one.subject in taken
    )
    staying = [one.name for host, one in foreign if one.subject not in taken and host.runtime]
    text = f"no manifest has {join_limited(staying)}, so ceph_runtime does not apply there"
    notices = [Reason(code="RuntimeNotFollowed", message=text)] * bool(staying and plan.admin_host)
    return replace(
        plan, steps=tuple(steps), later=(*plan.later, *later), notices=(*plan.notices, *notices)
    )


def _renewed(step: Step, marked: Mapping[tuple[HostName, str], Daemon]) -> Iterator[str]:
    allowed = (
        {f"osd.{osd}" for host in step.hosts for osd in host.restarts}
        if isinstance(step, OsdStep)
        else ()
    )
    for change in step.changes:
        daemon = marked.get((change.host, change.subject)) if change.host else None
        if daemon and (
            daemon.type is not DaemonType.OSD or daemon.name in allowed or not daemon.running
        ):
            yield str(daemon.name)
