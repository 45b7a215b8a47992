"""Lets daemons follow their host's runtime and image.

Such a daemon gets a turn with a `renewal`. Each planner restarts it by its usual rules, and none
needs to know about containers.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from orchestrator.model.daemons.containers import Runtime
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action, Change, OsdStep, Plan, Reason, Step
from orchestrator.planning.upgrades import releases
from orchestrator.shared.wording import join_limited


def with_turns(facts: Facts) -> Facts:
    turns = {
        (host.name, daemon.name): replace(facts.turn(host, daemon), renewal=why)
        for host, daemon in _ours_near_containers(facts)
        if (why := _renewal(host, daemon, facts))
    }
    return replace(facts, turns={**facts.turns, **turns}) if turns else facts


def waiting_daemons(facts: Facts) -> list[str]:
    """List our daemons that do not run from their host's runtime yet."""
    return [daemon.name for host, daemon in _ours_near_containers(facts) if _move(host, daemon)]


def _ours_near_containers(facts: Facts) -> Iterator[tuple[Host, Daemon]]:
    hosts = (x for x in facts.hosts.values() if x.containers.in_use or x.containers.image)
    return ((host, daemon) for host in hosts for daemon in host.daemons if daemon.record)


def _move(host: Host, daemon: Daemon) -> str:
    if host.containers.in_use == bool(daemon.unit):
        return ""
    if daemon.unit and host.runtime is not Runtime.PACKAGES:
        return ""  # a take-over has not stored the host's image yet
    return "it restarts from the packages" if daemon.unit else "it restarts as a container"


def _renewal(host: Host, daemon: Daemon, facts: Facts) -> str:
    why = _move(host, daemon) or ("" if facts.upgrade else daemon.outdated)
    keeps_version = releases.parse_version(daemon.version) in {
        None,
        releases.parse_version(host.ceph_version),
    }
    is_known = facts.cluster is not None and "osds" not in facts.cluster.unanswered
    may_stop = (is_known and keeps_version) or not daemon.running
    return why if may_stop or facts.turn(host, daemon).upgrade_to else ""


def add_to_plan(plan: Plan, facts: Facts) -> Plan:
    """Tell each step which of its daemons are meant. `facts` are those of `with_turns`."""
    placed = [(host, one) for host in facts.hosts.values() for one in host.daemons]
    marked = {
        (host.name, str(one.name)): one for host, one in placed if facts.turn(host, one).renewal
    }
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
