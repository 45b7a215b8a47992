"""Lists the unfinished operations: work that can take several runs, such as a drain or an upgrade.

Each row of `TABLE` finds the operations of one kind, in the mons' config-key store or on the hosts,
and names the planner that carries them out. Planning, `orchestrator status` and
`orchestrator release` all use this table.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from orchestrator.model import terms
from orchestrator.model.daemons import key_generations, overview, roster
from orchestrator.model.daemons.upgrade import ORDER, Upgrade
from orchestrator.model.disks import decommissioning, pace
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.names import HostName
from orchestrator.model.plan import WAITS_ON_TERMS, KeyStep, Plan
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.stored_requests.records import KeyRecord
from orchestrator.model.stored_requests.retirements import HostGoal, OsdGoal, Source
from orchestrator.model.view import View
from orchestrator.planning import budgets, requested_restarts, shutdown
from orchestrator.planning.decommissioning import (
    decommission_plan,
    in_service,
    leaving_osd,
    rebuilds,
)
from orchestrator.planning.inputs import Planner
from orchestrator.planning.keys import members, rotation
from orchestrator.planning.moves import power_off
from orchestrator.planning.packages import conversions
from orchestrator.planning.upgrades import (
    autoscaler,
    osd_release,
    releases,
    remainder,
    target,
    upgrade_blockers,
    upgrade_reasons,
    version_checks,
)
from orchestrator.shared.wording import join_limited, pluralize

_RUN_COMMAND = "orchestrator run"
_RESUME_MOVE_COMMAND = "orchestrator move resume"
_MANIFEST = "the manifest"
_NOBODY = "nobody"
_OWNERS = {
    Source.HOST_DRAIN: "host drain",
    Source.ANNOTATION: "an annotation",
    Source.NODE_GONE: "a deleted Node",
    Source.REBUILD: "the rebuild",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Operation:
    """An operation that has begun and is not finished.

    - `owner`: the command or the file that requested it
    - `resume`, `cancel`: the commands that resume and cancel it; empty if there is none
    - `blocks_release`: whether it blocks `orchestrator release`, which would leave it half done
    """

    kind: str
    subject: str
    progress: str
    owner: str
    resume: str = _RUN_COMMAND
    cancel: str = ""
    blocks_release: bool = True

    @property
    def needs_only_a_run(self) -> bool:
        """Whether a run continues it. A paused one needs another command first."""
        return self.resume == _RUN_COMMAND


@dataclass(frozen=True, slots=True)
class _State:
    spec: CephClusterSpec
    view: View
    cluster: Cluster
    annotations: Mapping[str, str]


def _decommissioning(state: _State) -> Iterator[Operation]:
    yield from _host_operations(state)
    yield from _osd_operations(state)


def _host_operations(state: _State) -> Iterator[Operation]:
    """Yield the drains, maintenances and returns to service of hosts."""
    for request in decommissioning.host_requests(state.view):
        host = state.view.hosts.get(request.host)
        if request.done and host is None:
            continue
        if request.goal is HostGoal.MAINTENANCE and host and host.reachable:
            progress = _power_off_advice(host.name, state)
        elif request.goal is HostGoal.MAINTENANCE:
            progress = "it is unreachable"
        elif request.done:
            progress = "it is empty"
        elif request.goal is HostGoal.DRAIN:
            progress = "its daemons leave"
        else:
            progress = "it returns to service"
        yield Operation(
            kind=request.goal,
            subject=request.host,
            progress=progress,
            owner="host reboot" if request.for_reboot else f"host {request.goal}",
            resume="" if request.done or request.goal is HostGoal.MAINTENANCE else _RUN_COMMAND,
            cancel=f"orchestrator host return {request.host}",
            blocks_release=not request.done,
        )


def _power_off_advice(host: HostName, state: _State) -> str:
    """Say whether a host in maintenance may still be switched off."""
    blocker = next(power_off.dependents(state.view, state.cluster, host), "")
    blocker = blocker or budgets.missing_guard(state.spec, state.view, host)
    if blocker:
        return f"keep it on for now: {blocker}"
    # In Kubernetes, the facts do not say which node has the pods of resources.
    needs_drain = state.view.platform.places_daemons
    return f"it may be switched off{' after `kubectl drain`' if needs_drain else ''}"


def _osd_operations(state: _State) -> Iterator[Operation]:
    """Yield the unfinished requests to drain, remove, replace or keep an OSD.

    `osd.old_osd` is the requested OSD while it still exists, and `osd.successor` is its
    replacement. The goal `KEEP` means that an earlier request was canceled, so the OSD gets its
    former state.
    """
    for osd in leaving_osd.find_all(state.view):
        request = osd.request
        if request.done:
            continue
        is_leaving = osd.old_osd is not None and request.goal is not OsdGoal.KEEP
        is_paused = (
            is_leaving and osd.is_moving and request.id in _osds_of_paused_move(state.cluster)
        )
        if is_paused:
            progress = "its data waits for the backfill"
        elif is_leaving:
            progress = "its data moves" if osd.is_moving else "it is empty"
        elif osd.old_osd or osd.successor:
            progress = "it comes in"
        elif osd.awaits_disk:
            progress = "it waits for a new disk"
        else:
            progress = "it is destroyed"
        resume = _RESUME_MOVE_COMMAND if is_paused else _RUN_COMMAND
        is_drained = request.goal is OsdGoal.DRAIN and not osd.is_moving
        verb = "cancel" if request.goal is OsdGoal.KEEP else request.goal
        can_cancel = is_leaving and request.source is not Source.REBUILD
        yield Operation(
            kind=verb,
            subject=f"{request.name} on {request.host}",
            progress=progress,
            owner=_OWNERS.get(request.source, f"osd {verb}"),
            resume="" if is_drained else resume,
            cancel=f"orchestrator osd cancel {request.id}" if can_cancel else "",
        )


def _osds_of_paused_move(cluster: Cluster) -> tuple[int, ...]:
    """Return the OSDs of a throttled backfill that the admin has paused or is undoing."""
    return (
        cluster.move.osds
        if cluster.move and pace.requested_state(cluster) in {"pause", "undo"}
        else ()
    )


def _rebuild(state: _State) -> Iterator[Operation]:
    """Yield the rebuild of OSDs, if one is under way or paused."""
    rebuild = rebuilds.Rebuild(spec=state.spec, view=state.view, cluster=state.cluster)
    current = [rebuild.current.name] if rebuild.current else []
    left = len(rebuild.waiting) + len(current)
    is_paused = rebuild.request.paused
    is_migration = not rebuild.request.uuids  # the manifest asks for it, and no command named OSDs
    if left or is_paused:
        names = [*current, *(f"osd.{osd.id}" for osd in rebuild.waiting)]
        yield Operation(
            kind="rebuild",
            subject=join_limited(names) or "OSDs",
            progress=f"{left} left{'; it is paused' if is_paused else ''}",
            owner=_MANIFEST if is_migration else "osd rebuild",
            resume=rebuilds.RESUME if is_paused else _RUN_COMMAND,
            cancel=f"orchestrator osd rebuild --{'pause' if is_migration else 'cancel'}",
            blocks_release=not is_migration,
        )


def _restarts(state: _State) -> Iterator[Operation]:
    """Yield the requested restarts. A request for a removed daemon is ignored, and expires."""
    if not (requested := state.cluster.requests.restarts):
        return
    facts = in_service.without_decommissioned(state.view)
    if names := [row.name for row in roster.rows(facts) if row.name in requested]:
        is_for_certificate = all(requested[name].for_certificate for name in names)
        yield Operation(
            kind="restart",
            subject=join_limited(names),
            progress=f"{len(names)} left",
            owner="the dashboard's new certificate" if is_for_certificate else "restart",
            cancel="orchestrator restart --cancel",
        )


def _reboots(state: _State) -> Iterator[Operation]:
    requests = state.cluster.requests.reboots
    if hosts := sorted(requests):
        # The command refuses to go on without the playbooks with which it began.
        hooks = dict.fromkeys(hook for request in requests.values() for hook in request.hooks)
        options = "".join(f" --{hook} FILE" for hook in hooks)
        if any(request.if_needed for request in requests.values()):
            options += " --if-needed"
        yield Operation(
            kind="reboot",
            subject=join_limited(hosts),
            progress=f"{len(hosts)} left",
            owner="host reboot",
            resume=f"orchestrator host reboot --all{options}",
            cancel="orchestrator host reboot --cancel",
        )


def _upgrade(state: _State) -> Iterator[Operation]:
    """Yield the upgrade, if one is under way, or the mixed versions that no upgrade will end."""
    left = remainder.find(state.spec, state.view)
    if not left.is_unfinished:
        return
    planned_upgrade = state.view.upgrade
    is_held = left.holds_autoscaler and not _is_autoscaler_flag_unset(state.cluster)
    autoscaler_note = "; it holds the autoscaler" if is_held else ""
    operation = Operation(
        kind="upgrade",
        subject=f"Ceph {planned_upgrade.target}" if planned_upgrade else "Ceph",
        progress=f"daemons: {releases.describe_counts(left.running)}{autoscaler_note}",
        owner=_MANIFEST,
        cancel="orchestrator upgrade pause",
        blocks_release=left.holds_autoscaler or planned_upgrade is not None,
    )
    is_image_unknown = state.view.platform.has_one_image and not target.image_version(state.view)
    # What another tool has left undone is shown, but no alert watches it.
    is_inherited = bool(left.last_stage) and not remainder.is_ours(left, state.cluster)
    has_begun = left.holds_autoscaler or left.is_mixed or left.last_stage
    if has_begun and (refusal := next(_version_refusals(state, left.upgrade), "")):
        progress = f"{operation.progress}; it cannot go on: {refusal}"
        owner = _NOBODY if is_inherited else "an earlier manifest"
        yield replace(operation, progress=progress, owner=owner, resume="", cancel="")
    elif left.last_stage:
        is_due = left.holds_autoscaler or not osd_release.awaited_osds(state.cluster)
        yield replace(
            operation,
            progress="; ".join((operation.progress, *remainder.last_stage_waits(state.view))),
            owner=_NOBODY if is_inherited else _MANIFEST,
            resume=_RUN_COMMAND if is_due and not is_inherited else "",
            cancel="",
        )
    elif left.upgrade or left.holds_autoscaler or is_image_unknown:
        yield _with_pause(operation, left.upgrade, state)
    else:
        progress = f"{operation.progress}; the versions are mixed, but no upgrade is in progress"
        yield replace(operation, progress=progress, owner=_NOBODY, resume="", cancel="")


def _is_autoscaler_flag_unset(cluster: Cluster) -> bool:
    """Return whether Ceph says so. Our stored hold stays when the admin unsets the flag."""
    flags = cluster.osd_flags.get("", ())  # the key "" has the cluster-wide flags
    return "osd_flags" not in cluster.failed_queries and autoscaler.FLAG not in flags


def _version_refusals(state: _State, upgrade: Upgrade | None) -> Iterator[str]:
    """Yield why no run goes on with an unfinished upgrade until the manifest has another image."""
    for reason in version_checks.blocking_reasons(state.spec, state.view):
        if reason.code in {"DowngradeRefused", "UpgradeTooFar"}:
            yield reason.message
    if upgrade and (wanted := target.desired_version(state.spec, state.view)):
        for blocker in upgrade_blockers.tag_blockers(state.spec, state.view, wanted):
            yield blocker.message


def _with_pause(operation: Operation, upgrade: Upgrade | None, state: _State) -> Operation:
    """Return the operation with its pause, if it has one. A run alone does not end a pause."""
    current = upgrade.current if upgrade else ORDER[0]
    pauses = list(upgrade_blockers.pauses(state.annotations, state.cluster))
    reached = [pause for pause in pauses if upgrade_blockers.is_reached(pause[0], current)]
    if not pauses:
        return operation
    next_stage, remedy = (reached or pauses)[0]
    progress = f"{operation.progress}; it {'is paused' if reached else 'will pause'}"
    if next_stage:
        progress += f" before the next {next_stage}"
    operation = replace(operation, progress=f"{progress} until you {remedy}")
    if not reached:
        return operation
    is_stored = state.cluster.requests.upgrade_pause is not None
    return replace(operation, resume="orchestrator upgrade resume" if is_stored else "", cancel="")


def _key_rotation(state: _State) -> Iterator[Operation]:
    """Yield the rotation of the cephx keys, if it is unfinished.

    The keys are rotated group by group (admin, mon, mgr and so on), in the order of `GROUPS`. So
    the rotation is finished when the last group has the wanted generation. A key without a record
    of its own has the generation of its group.
    """
    facts = state.view
    stored = state.cluster.requests.cephx_keys
    wanted = key_generations.wanted_generation(state.spec.security.cephx.daemon)

    def is_rotated(record: KeyRecord) -> bool:
        return record.generation >= wanted and not record.is_unfinished

    is_interrupted = any(record.is_unfinished for record in stored.values())
    if not is_interrupted and is_rotated(key_generations.group_status(facts, members.GROUPS[-1])):
        return
    keys = members.in_rotation_order(facts, state.cluster)
    rotated_count = sum(
        is_rotated(
            key_generations.stored_rotation(facts, key.record_name)
            or key_generations.group_status(facts, key.group)
        )
        for key in keys
    )
    if rotated_count or is_interrupted or wanted > 1:
        yield Operation(
            kind="key rotation",
            subject="cephx",
            progress=f"{rotated_count} of {len(keys)}",
            owner=_MANIFEST,
            blocks_release=bool(rotated_count or is_interrupted),
        )


def _conversion(state: _State) -> Iterator[Operation]:
    """Yield the switch of daemons between packages and containers, if any are left."""
    if waiting := conversions.waiting_daemons(state.view):
        yield Operation(
            kind="conversion",
            subject="ceph_runtime",
            progress=f"{pluralize(len(waiting), 'daemon')} left",
            owner="the inventory",
            blocks_release=False,
        )


def _move(state: _State) -> Iterator[Operation]:
    """Yield the throttled backfill, if one is under way. The command line calls it a "move"."""
    if move := state.cluster.move:
        requested_state = pace.requested_state(state.cluster)
        yield Operation(
            kind="move",
            subject="",
            progress=pace.progress_text(move, state.cluster, state.view.pace),
            owner=_MANIFEST,
            resume=_RESUME_MOVE_COMMAND if requested_state in {"pause", "undo"} else _RUN_COMMAND,
            cancel="" if requested_state == "undo" else "orchestrator move undo",
        )


def _shutdown(state: _State) -> Iterator[Operation]:
    """Yield a shutdown or a start that was interrupted while the mons ran."""
    if request := state.cluster.requests.shutdown:
        yield Operation(
            kind="shutdown",
            subject="",
            progress=f"begun {request.note}, and the mons run",
            owner="shutdown",
            resume="orchestrator shutdown",
            cancel="orchestrator start",
        )


def _recovery(state: _State) -> Iterator[Operation]:
    if hosts := [host.name for host in state.view.hosts.values() if host.recovering]:
        yield Operation(
            kind="recovery",
            subject=join_limited(hosts),
            progress="it was interrupted",
            owner="recover",
            resume="orchestrator recover",
        )


@dataclass(frozen=True, slots=True)
class Row:
    """One kind of operation, and the planner that carries it out.

    `planner` is None if a command does the work, or a function that edits the finished plan.
    """

    find: Callable[[_State], Iterator[Operation]]
    planner: Planner | None = None


TABLE = (
    Row(_recovery),  # `orchestrator recover`
    Row(_shutdown, shutdown.propose),  # `orchestrator shutdown` and `start`
    Row(_decommissioning, decommission_plan.propose),
    Row(_rebuild, rebuilds.propose),
    Row(_move),  # the pass `throttle_moves`
    Row(_reboots),  # `orchestrator host reboot`
    Row(_restarts, requested_restarts.propose),
    Row(_upgrade, upgrade_reasons.propose),
    Row(_key_rotation, rotation.propose),
    Row(_conversion, conversions.propose),
)
PLANNERS = tuple(row.planner for row in TABLE if row.planner)


def find_open(
    spec: CephClusterSpec, facts: Facts, annotations: Mapping[str, str] | None = None
) -> list[Operation] | None:
    """Return the open operations, or None if the requests in the mons' store could not be read."""
    if facts.cluster is None or not facts.cluster.requests.are_known:
        return None
    state = _State(spec, View.of(facts), facts.cluster, annotations or {})
    return [operation for row in TABLE for operation in row.find(state)]


def unfinished(spec: CephClusterSpec, facts: Facts) -> list[str]:
    """Name the operations that block `orchestrator release`. An unreadable request blocks too."""
    blocking = (operation for operation in find_open(spec, facts) or () if operation.blocks_release)
    names = (
        " of ".join(filter(None, (operation.kind, operation.subject))) for operation in blocking
    )
    return [*names, *(f"the request {key}" for key in facts.requests.unreadable_keys)]


def _with_terms(operation: Operation, plan: Plan, hours: terms.Terms) -> Operation:
    """Return the operation with the admin's terms that hold it. A run alone does not go on then."""
    if operation.kind == "upgrade" and plan.upgrade:
        signature = terms.upgrade_signature(plan.upgrade.target)
        codes = {blocker.code for blocker in plan.upgrade.blockers} & WAITS_ON_TERMS
    elif operation.kind == "key rotation" and not any(isinstance(s, KeyStep) for s in plan.steps):
        signature = terms.ROTATION
        codes = {terms.HOURS} & {reason.code for reason in plan.blocked}
    else:
        return operation
    plan_ids = (
        approval.id
        for approval in plan.approvals
        if any(signature in signatures for signatures in approval.signatures.values())
    )
    if plan_id := next(plan_ids, ""):
        why, resume = "it waits for approval", f"orchestrator approve {plan_id}"
    elif terms.HOURS in codes and (closed := hours.outside_hours()):
        why, resume = closed.message, ""
    elif terms.LIMITED in codes:
        why, resume = f"it waits until you widen or remove the annotation {terms.LIMIT}", ""
    else:
        return operation
    return replace(operation, progress=f"{operation.progress}; {why}", resume=resume)


def into_status(  # noqa: PLR0913
    status: Mapping[str, Any],
    spec: CephClusterSpec,
    facts: Facts,
    *,
    by_operator: bool = False,
    annotations: Mapping[str, str] | None = None,
    plan: Plan | None = None,
    now: datetime | None = None,
) -> dict[str, Any]:
    """Return the status with `overview.operations`. Keep the old list if they cannot be read.

    With `by_operator`, omit the advice to resume with `orchestrator run`: the operator does that.
    `plan` and `now` tell whether the admin's terms hold an operation.
    """
    if (operations := find_open(spec, facts, annotations)) is None:
        return dict(status)
    if plan:
        hours = terms.Terms(now=now, restart_hours=terms.read_hours(annotations or {}))
        operations = [_with_terms(operation, plan, hours) for operation in operations]
    operations = [
        replace(operation, resume="")
        if by_operator and operation.resume == _RUN_COMMAND
        else operation
        for operation in operations
    ]
    fields = ("kind", "subject", "progress", "owner", "resume", "cancel")
    listed = [{name: str(getattr(operation, name)) for name in fields} for operation in operations]
    return {**status, overview.FIELD: {**status.get(overview.FIELD, {}), "operations": listed}}
