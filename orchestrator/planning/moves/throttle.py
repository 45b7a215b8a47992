"""Throttles the backfill for new disks and drains, if the manifest sets a pace.

The Ansible module `ceph_move` does the work. Its action "hold" pins PGs to their present OSDs with
upmap entries, and "advance" releases a few PGs at a time. `cluster.move` is the state of the
throttled backfill in progress.

An edit is a change to the OSD map or CRUSH map that moves data. Its `key` names its group:
`edits.NEW` adds OSDs, `edits.OUT` drains them, and `edits.OF_OSDS` changes their weights or device
classes.

A `Pace` is the share of objects that may be misplaced, and the hours in which backfill may start.
`facts.pace` and `forecast.pace` are something else: recovery rates in bytes per second.
"""

from collections.abc import Collection
from dataclasses import replace

from orchestrator.model.disks import edits, pace
from orchestrator.model.disks.forecast import Edit, Move
from orchestrator.model.disks.pace import Pace
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.names import HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, Layout, MoveStep, Plan, Reason, Step
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning import proposals, step_edits
from orchestrator.planning.inputs import Inputs
from orchestrator.shared.wording import pluralize

UNFINISHED = Reason(
    code="DataHeld",
    message="no other tool would end the throttled backfill; let a run end it first",
)
_POLL_SECONDS = 30.0


def throttle_moves(plan: Plan, inputs: Inputs) -> Plan:
    """Return the plan in which new OSDs start empty, and the throttle moves the data.

    New OSDs and OSDs that come back in get a "hold" step first. A drain is taken out of its step,
    because "advance" carries it out.
    """
    ceph_cluster = inputs.objects.cluster
    facts = inputs.views.in_service
    cluster = facts.cluster
    requested_pace = pace.wanted_pace(ceph_cluster.annotations)
    if not cluster or not plan.admin_host:
        return plan
    needs_throttle = cluster.move or (requested_pace and step_edits.has_data(cluster))
    if not needs_throttle:
        return plan
    planned = step_edits.edits_of_steps(plan.steps, facts)
    serving = {osd.id for osd in cluster.osds if osd.up and osd.in_}
    drains = [edit for edit in planned if edit["key"] == edits.OUT and edit["osd"] in serving]
    new_osd_edits = [edit for edit in planned if edit["key"] == edits.NEW and requested_pace]
    move = cluster.move or Move()
    effective_pace = requested_pace or Pace()
    upmap_blocker = plan.forecast.no_upmaps if plan.forecast else ""
    if (drains or new_osd_edits) and upmap_blocker:
        text = (
            f"backfill cannot be throttled: {upmap_blocker}. "
            "Or remove the annotations that set a pace"
        )
        plan = replace(plan, blocked=(*plan.blocked, Reason(code="ClientsTooOld", message=text)))
        return _without(plan, [*drains, *new_osd_edits])
    edits_of_moving_osds = [
        edit for edit in planned if edit["key"] == edits.OF_OSDS and edit["osd"] in move.osds
    ]
    plan = _without(plan, [*drains, *edits_of_moving_osds])
    if plan.forecast:
        plan = replace(
            plan, forecast=replace(plan.forecast, pace=facts.pace * effective_pace.part_of_day)
        )
    returning = _edits_of_returning_osds(planned, cluster)
    if requested_pace and returning and not upmap_blocker:
        plan = _without(plan, returning)
        hold = _hold_step(plan.layout, effective_pace, [edit["osd"] for edit in returning])
        return _with_step(plan, replace(hold, phase=Phase.RETURNING_OSDS))
    expects_osds = bool(
        new_osd_edits or (requested_pace and _awaits_pvcs(ceph_cluster.spec, facts))
    )
    if expects_osds:
        plan = _with_hold_step(
            plan, cluster, effective_pace, [edit["osd"] for edit in new_osd_edits if "osd" in edit]
        )
    plan = _with_advance(plan, cluster, effective_pace, drains, expects_osds=expects_osds)
    has_pace_changed = pace.stored_pace(cluster) != effective_pace
    is_progress_outdated = has_pace_changed and move.osds and not move.error
    return plan if is_progress_outdated else _with_progress(plan, cluster, facts.pace)


def _edits_of_returning_osds(planned: Collection[Edit], cluster: Cluster) -> list[Edit]:
    """Return the edits that mark a running OSD `in` again, and leave its CRUSH weight as it is."""
    up = {osd.id for osd in cluster.osds if osd.up}
    reweights = [edit for edit in planned if edit.get("reweight") and "weight" not in edit]
    return [edit for edit in reweights if edit["osd"] in up]


def _with_advance(
    plan: Plan,
    cluster: Cluster,
    effective_pace: Pace,
    drains: Collection[Edit],
    *,
    expects_osds: bool,
) -> Plan:
    """Return the plan with an "advance" step if one is due."""
    move = cluster.move or Move()
    has_new_drain = any(edit["osd"] not in move.osds for edit in drains)
    has_pace_changed = pace.stored_pace(cluster) != effective_pace
    must_advance = move.due or (cluster.move and has_pace_changed)
    waits_for_first_osd = expects_osds and not move.osds
    is_due = has_new_drain or (must_advance and not waits_for_first_osd)
    if is_due and not move.error:
        advance = _advance_step(plan.layout, move, effective_pace, is_new=has_new_drain)
        return _with_step(plan, advance)
    return plan


def _without(plan: Plan, dropped: Collection[Edit]) -> Plan:
    return replace(plan, steps=step_edits.without(plan.steps, dropped))


def _with_step(plan: Plan, new: MoveStep) -> Plan:
    return replace(plan, steps=proposals.in_order((*plan.steps, new)))


def _awaits_pvcs(spec: CephClusterSpec, facts: Facts) -> bool:
    """Return whether the device sets ask for more OSDs than exist on PVCs."""
    existing_osds = {pvc.osd.uuid for pvc in facts.claims or () if pvc.osd}
    wanted = sum(group.count for group in spec.storage.storage_class_device_sets)
    return facts.claims is not None and len(existing_osds) < wanted


def _with_hold_step(plan: Plan, cluster: Cluster, backfill_pace: Pace, replaced: list[int]) -> Plan:
    """Return the plan in which the throttle is set before each step that creates OSDs.

    `replaced` has the ids that new OSDs take over from replaced ones. The plan stays as it is if
    the throttle is set already, and its stored state has all of these ids.
    """
    is_set = any(option.name == "osd_crush_initial_weight" for option in cluster.config)
    if cluster.move and is_set and set(replaced) <= set(pace.stored_move(cluster).replaced):
        return plan
    hold = _hold_step(plan.layout, backfill_pace, replaced)
    if not any(map(makes_osds, plan.steps)):
        return _with_step(plan, hold)  # the OSDs on PVCs come in a later plan
    steps = (
        replace(osd_step, prepared_by=(hold, *osd_step.prepared_by))
        if makes_osds(osd_step)
        else osd_step
        for osd_step in plan.steps
    )
    return replace(plan, steps=tuple(steps))


def _hold_step(layout: Layout, backfill_pace: Pace, replaced: list[int]) -> MoveStep:
    why = f"OSDs that come in start empty, and then get {backfill_pace}"
    change = Change(action=Action.SET, subject=Subject(Noun.PART, "backfill throttle"), reason=why)
    return step(
        layout,
        change,
        action="hold",
        share=backfill_pace.share,
        hours=backfill_pace.hours,
        replaced=replaced,
    )


def makes_osds(step: Step) -> bool:
    return any(change.action is Action.PREPARE for change in step.changes)


def _advance_step(layout: Layout, move: Move, backfill_pace: Pace, *, is_new: bool) -> MoveStep:
    why = f"{backfill_pace}; the balancer rests"
    if is_new:
        action, what = Action.START, "throttled drain"
    elif move.next_pgs:
        action, what = Action.RELEASE, f"{move.next_pgs} of {pluralize(move.waiting_pgs, 'PG')}"
    elif not (move.waiting_pgs or move.moving_pgs):
        action, what = Action.UNSET, "backfill throttle"
        why = "all PGs are in their places"
    else:
        action, what = Action.UPDATE, "throttled backfill"
    change = Change(action=action, subject=Subject(Noun.PART, what), reason=why)
    return step(
        layout, change, action="advance", share=backfill_pace.share, hours=backfill_pace.hours
    )


def step(layout: Layout, change: Change, **variables: object) -> MoveStep:
    """Return a step that runs the role `move`. Each keyword becomes a variable `move_NAME`."""
    return MoveStep(
        phase=Phase.BACKFILL,
        changes=(change,),
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=layout.admin_host or HostName(""),
        roles={"move": {f"move_{name}": value for name, value in variables.items()}},
    )


def _with_progress(plan: Plan, cluster: Cluster, rate: float) -> Plan:
    """Return the plan with a message about the backfill's progress.

    While PGs are moving, the message is a blocker, so the run waits. If the backfill is paused, it
    is only a notice, so the run ends.
    """
    if (move := cluster.move) is None:
        return plan
    plan = replace(plan, replan_seconds=min(plan.replan_seconds or _POLL_SECONDS, _POLL_SECONDS))
    text = pace.progress_text(move, cluster, rate)
    # The backfill pauses on request, outside its allowed hours, and for hosts in maintenance.
    is_paused = pace.requested_state(cluster) == "pause" or not move.is_time or move.maintenances
    # `move.unborn` has the new OSDs that were out or not started when the backfill was inspected.
    is_starting = any(osd.up and osd.in_ and osd.id in move.unborn for osd in cluster.osds)
    has_work_left = move.waiting_pgs or move.moving_pgs or is_starting
    if move.error or (has_work_left and not is_paused):
        reason = Reason(code="DataMoving", message=text, transient=move.transient or not move.error)
        return replace(plan, blocked=(*plan.blocked, reason))
    return replace(plan, notices=(*plan.notices, Reason(code="DataHeld", message=text)))
