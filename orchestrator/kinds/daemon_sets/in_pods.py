"""Compares a set of daemons with their Deployments. The scheduler chooses their nodes.

`wanted.role_input(id)` returns the input for the Ansible role that sets up one daemon. Its key
`record` has the hash of the wanted configuration, and `daemon.config_hash` is the hash that we
deployed.

A daemon's directive is what an upgrade or a maintenance requires of it.
"""

from dataclasses import replace

from orchestrator.kinds import pod_daemons
from orchestrator.kinds.daemon_sets import rollout
from orchestrator.kinds.daemon_sets.wanted import DaemonChange, DaemonSet, SetPlan
from orchestrator.model.facts import Daemon, Host
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.view import View
from orchestrator.planning import gate, waiting_edits
from orchestrator.planning.daemons import postponed_edits


def plan(wanted: DaemonSet, view: View, starting: Reason | None = None) -> SetPlan:
    """Plan one Deployment for each id. `starting` is the reason to report if one has no pod."""
    ansible_host = pod_daemons.ansible_host(view)
    change_by_id = {
        entry["id"]: DaemonChange(change=change, host=ansible_host, role_input=entry)
        for entry in map(wanted.role_input, wanted.ids)
        for change in pod_daemons.plan_change(wanted.type, entry, view, wanted.creation_reason)
    }
    members = [
        _member(wanted, view, (host, daemon), change_by_id.get(daemon.id), starting)
        for host, daemon in wanted.existing
        if daemon.id in wanted.ids
    ]
    reason = f"{wanted.owner} wants {wanted.count}"
    removals = [
        DaemonChange(
            change=Change(action=Action.REMOVE, subject=daemon.subject, reason=reason),
            host=ansible_host,
            role_input={"id": daemon.id},
        )
        for host, daemon in wanted.existing
        if daemon.id not in wanted.ids and not view.directive(host, daemon).suspension
    ]
    creations = [work for work in change_by_id.values() if work.change.action is Action.CREATE]
    ordered = rollout.plan(wanted, members, creations, removals)
    postponed_removals = (
        postponed_edits.reason(f"{daemon.name} (its removal)", suspension)
        for host, daemon in wanted.existing
        if daemon.id not in wanted.ids and (suspension := view.directive(host, daemon).suspension)
    )
    return replace(ordered, blocked=(*ordered.blocked, *postponed_removals))


def _member(
    wanted: DaemonSet,
    view: View,
    placed: tuple[Host, Daemon],
    work: DaemonChange | None,
    starting: Reason | None,
) -> rollout.Member:
    """Describe the state of an existing daemon for `rollout`, which orders the changes.

    `needed_change` is the change that the daemon needs, if any.
    """
    host, daemon = placed
    down = daemon.running_seconds < 0  # it is -1 if no pod runs
    why_not_serving = daemon.not_serving or (
        "no pod runs" if down else wanted.why_not_working(daemon)
    )
    outage = (
        rollout.outage(host, daemon, why_not_serving, view.namespace) if why_not_serving else None
    )
    if down:  # if it needs a change, the error of that change is more useful
        outage = None if work else starting or outage
    directive = pod_daemons.directive(view, host, daemon)
    wanted_hash = wanted.role_input(daemon.id)["record"]
    by_terms = waiting_edits.blocker(view, work.change) if work else None
    # A Deployment without a config hash was created by Rook. Taking it over only writes
    # annotations, and restarts nothing.
    return rollout.Member(
        daemon=daemon,
        is_down=down,
        outage=outage,
        needed_change=work,
        restarts=bool(daemon.config_hash),
        stop_blocker=by_terms or gate.start_blocker(view, daemon.name),
        postponed=tuple(postponed_edits.reasons(daemon, directive, wanted_hash)),
        suspension=directive.suspension,
    )
