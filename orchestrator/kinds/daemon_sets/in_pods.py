"""Compares a set of daemons with their Deployments. The scheduler chooses their nodes.

`wanted.role_input(id)` returns the input for the Ansible role that sets up one daemon. Its key
`record` has the hash of the wanted configuration, and `daemon.config_hash` is the hash that we
deployed.

A daemon's directive is what an upgrade or a maintenance requires of it.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from orchestrator.kinds import pod_daemons
from orchestrator.kinds.daemon_sets import rollout
from orchestrator.kinds.daemon_sets.wanted import DaemonChange, DaemonSet, SetPlan
from orchestrator.model.daemons.directive import Suspension
from orchestrator.model.facts import Daemon, Host
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.view import View
from orchestrator.planning import start_blockers, waiting_edits
from orchestrator.planning.daemons import postponed_edits
from orchestrator.planning.daemons.daemon_repair import is_only_renewed
from orchestrator.planning.upgrades import version_checks


def plan(wanted: DaemonSet, view: View, starting: Reason | None = None) -> SetPlan:
    """Plan one Deployment for each id. `starting` is the reason to report if one has no pod."""
    ansible_host = pod_daemons.ansible_host(view)
    change_by_id: dict[str, DaemonChange] = {}
    for daemon_id in wanted.ids:
        role_input = wanted.role_input(daemon_id)
        for change in pod_daemons.plan_change(
            wanted.type, role_input, view, wanted.creation_reason
        ):
            given = _for_repair(wanted, role_input) if change.keeps_version else role_input
            change_by_id[role_input["id"]] = DaemonChange(
                change=change, host=ansible_host, role_input=given
            )
    members = [
        _member(wanted, view, (host, daemon), change_by_id.get(daemon.id), starting)
        for host, daemon in wanted.existing
        if daemon.id in wanted.ids
    ]
    reason = f"{wanted.owner} wants {wanted.count}"
    removals = []
    postponed_removals = []
    for host, daemon in wanted.existing:
        if daemon.id in wanted.ids:
            continue
        if suspension := view.directive(host, daemon).suspension:
            postponed_removals.append(
                postponed_edits.reason(f"{daemon.name} (its removal)", suspension)
            )
        else:
            removal = Change(action=Action.REMOVE, subject=daemon.subject, reason=reason)
            removals.append(
                DaemonChange(change=removal, host=ansible_host, role_input={"id": daemon.id})
            )
    creations = [
        daemon_change
        for daemon_change in change_by_id.values()
        if daemon_change.change.action is Action.CREATE
    ]
    refusal = version_checks.image_refusal(view)
    ordered = rollout.plan(wanted, members, [] if refusal else creations, removals)
    blocked = (*ordered.blocked, *_suspended_outages(wanted, view, members), *postponed_removals)
    if refusal and (creations or any(why.awaits_upgrade for why in blocked)):
        # No upgrade will come, so no daemon waits for its turn. Those that exist have not failed.
        refusal = replace(refusal, transient=not creations, awaits_upgrade=True)
        blocked = (refusal, *(why for why in blocked if not why.awaits_upgrade))
    return replace(ordered, blocked=blocked)


def _for_repair(wanted: DaemonSet, role_input: Mapping[str, Any]) -> Mapping[str, Any]:
    """Hide a renewed Secret from the module, which restores no Service of an edited daemon."""
    for _, daemon in wanted.existing:
        if daemon.id == role_input["id"] and is_only_renewed(daemon, role_input["record"]):
            deployed = daemon.config_hash.removesuffix(postponed_edits.STALE_SUFFIX)
            return {**role_input, "record": deployed}
    return role_input


def _suspended_outages(
    wanted: DaemonSet, view: View, members: Sequence[rollout.Member]
) -> Iterator[Reason]:
    """Yield the outages of the suspended daemons, if no pod of the set is left to serve.

    A suspended daemon may be down without a word only while clients have another one.
    """
    if any(member.serves_clients for member in members):
        return
    host_by_id = {daemon.id: host for host, daemon in wanted.existing}
    for member in members:
        if not member.suspension:
            continue
        daemon = member.daemon
        why = _why_not_serving(wanted, daemon)
        yield rollout.outage(host_by_id[daemon.id], daemon, why, view.namespace)
        # Kubernetes may yet start a pod during a maintenance, but we never scale up a labelled one.
        if member.suspension is Suspension.LABEL:
            yield postponed_edits.reason(f"{daemon.name} (its start)", member.suspension)


def _why_not_serving(wanted: DaemonSet, daemon: Daemon) -> str:
    if daemon.not_serving:
        return daemon.not_serving
    return "no pod runs" if daemon.running_seconds < 0 else wanted.why_not_working(daemon)


def _member(
    wanted: DaemonSet,
    view: View,
    host_and_daemon: tuple[Host, Daemon],
    needed_change: DaemonChange | None,
    starting: Reason | None,
) -> rollout.Member:
    """Describe the state of an existing daemon for `rollout`, which orders the changes.

    `needed_change` is the change that the daemon needs, if any.
    """
    host, daemon = host_and_daemon
    is_down = daemon.running_seconds < 0  # it is -1 if no pod runs
    why_not_serving = _why_not_serving(wanted, daemon)
    outage = (
        rollout.outage(host, daemon, why_not_serving, view.namespace) if why_not_serving else None
    )
    if is_down and needed_change:
        outage = None  # the error of its change is more useful
    elif is_down and starting:
        cause = f"; {daemon.name}: {daemon.not_serving}" if daemon.not_serving else ""
        outage = replace(starting, message=f"{starting.message}{cause}")
    directive = pod_daemons.directive(view, host, daemon)
    wanted_hash = wanted.role_input(daemon.id)["record"]
    approval_or_window_blocker = (
        waiting_edits.blocker(view, needed_change.change) if needed_change else None
    )
    is_restored = needed_change is not None and needed_change.change.keeps_version
    # A Deployment without a config hash was created by Rook. Taking it over only writes
    # annotations, and restarts nothing.
    return rollout.Member(
        daemon=daemon,
        is_down=is_down,
        outage=outage,
        needed_change=needed_change,
        restarts=bool(daemon.config_hash) and not is_restored,
        stop_blocker=approval_or_window_blocker or start_blockers.of_daemon(view, daemon.name),
        postponed=()
        if is_restored
        else tuple(postponed_edits.reasons(daemon, directive, wanted_hash)),
        suspension=directive.suspension,
    )
