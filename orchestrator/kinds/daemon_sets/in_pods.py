"""Compares a set of daemons with their Deployments. The scheduler chooses their nodes.

A daemon's `record` is the hash of the configuration that we deployed it with. The `rest` of its
directive is set while it is suspended, for example during maintenance.
"""

from dataclasses import replace

from orchestrator.kinds import pod_daemons
from orchestrator.kinds.daemon_sets import rollout
from orchestrator.kinds.daemon_sets.wanted import DaemonChange, DaemonSet, SetPlan
from orchestrator.model.facts import Daemon, Host
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.view import View
from orchestrator.planning import gate
from orchestrator.planning.daemons import postponed_edits


def plan(wanted: DaemonSet, view: View, starting: Reason | None = None) -> SetPlan:
    """Plan one Deployment for each id. `starting` is the reason to report if one has no pod."""
    ansible_host = pod_daemons.ansible_host(view)
    pending = {
        entry["id"]: DaemonChange(change=change, host=ansible_host, entry=entry)
        for entry in map(wanted.describe, wanted.ids)
        for change in pod_daemons.plan_change(wanted.type, entry, view, wanted.reason)
    }
    members = [
        _member(wanted, view, (host, daemon), pending.get(daemon.id), starting)
        for host, daemon in wanted.present
        if daemon.id in wanted.ids
    ]
    reason = f"{wanted.owner} wants {wanted.count}"
    removals = [
        DaemonChange(
            change=Change(action=Action.REMOVE, subject=daemon.subject, reason=reason),
            host=ansible_host,
            entry={"id": daemon.id},
        )
        for host, daemon in wanted.present
        if daemon.id not in wanted.ids and not view.directive(host, daemon).rest
    ]
    creations = [work for work in pending.values() if work.change.action is Action.CREATE]
    ordered = rollout.plan(wanted, members, creations, removals)
    postponed_removals = (
        postponed_edits.reason(f"{daemon.name} (its removal)", suspension)
        for host, daemon in wanted.present
        if daemon.id not in wanted.ids and (suspension := view.directive(host, daemon).rest)
    )
    return replace(ordered, blocked=(*ordered.blocked, *postponed_removals))


def _member(
    wanted: DaemonSet,
    view: View,
    placed: tuple[Host, Daemon],
    work: DaemonChange | None,
    starting: Reason | None,
) -> rollout.Member:
    host, daemon = placed
    down = daemon.running_seconds < 0
    why = daemon.not_serving or ("no pod runs" if down else wanted.blocker(daemon))
    outage = rollout.outage(host, daemon, why, view.namespace) if why else None
    if down:  # if it needs a change, the error of that change is more useful
        outage = None if work else starting or outage
    directive = pod_daemons.directive(view, host, daemon)
    record = wanted.describe(daemon.id)["record"]
    # A Deployment without a config hash was created by Rook. Taking it over only writes
    # annotations, and restarts nothing.
    return rollout.Member(
        daemon=daemon,
        down=down,
        outage=outage,
        work=work,
        restarts=bool(daemon.record),
        blocker=gate.start_blocker(view, daemon.name),
        postponed=tuple(postponed_edits.reasons(daemon, directive, record)),
        rest=directive.rest,
    )
