"""Adds a forecast of the data movement to a plan, and blocks the steps that would do harm.

An edit is a change to the OSD map or the CRUSH map that moves data, such as marking an OSD out.
Planning runs twice: the first plan lists its edits, `reconcile` asks Ceph for a forecast of them,
and the second plan uses the answer. Each edit's `key` names its group, such as "the drain".

The groups `edits.NEW`, `edits.OUT` and `edits.OF_OSDS` have the edits that add OSDs, that drain
them, and that change their weights or device classes. An edit with `forced` is never blocked.
`forecast.asked` has the edits that the forecast is about.
`cluster.move` is the throttled backfill that is under way, if there is one.
"""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model.disks import edits
from orchestrator.model.disks.forecast import Forecast
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.plan import ConfigStep, MoveStep, Plan, Reason
from orchestrator.planning import step_edits
from orchestrator.planning.inputs import Inputs
from orchestrator.shared.wording import join_limited


def forecast_moves(plan: Plan, inputs: Inputs) -> Plan:
    """Return the plan with its edits. If the forecast is available, block the harmful edits."""
    facts = inputs.views.in_service
    if (cluster := facts.cluster) is None:
        return plan
    throttled_osds = cluster.move.osds if cluster.move else ()
    planned = step_edits.edits_of_steps(plan.steps, facts)
    planned = [
        edit for edit in planned if edit.get("osd") not in throttled_osds or edit.get("forced")
    ]
    # New OSDs come first, because the other edits may need their capacity.
    planned.sort(key=lambda edit: edit["key"] != edits.NEW)
    plan = replace(plan, map_edits=tuple(planned))
    forecast = cluster.forecast
    # Without a forecast that covers all these edits, this is the first of the two plans.
    if not (forecast and forecast.asked and forecast.answers(planned)):
        return plan
    # A failed forecast does not block new disks, because the cluster may need them to recover.
    checked_keys = [edits.OUT, edits.OF_OSDS]
    if not forecast.error:
        checked_keys.append(edits.NEW)
    blocked = {key: reason for key in checked_keys for reason in blocking_reasons(key, cluster)}
    return replace(
        plan,
        steps=step_edits.without(plan.steps, [edit for edit in planned if edit["key"] in blocked]),
        forecast=forecast,
        blocked=(*plan.blocked, *blocked.values()),
        notices=(*plan.notices, *_notices(forecast)),
    )


def needs_forecast(plan: Plan, facts: Facts, *, all_steps: bool) -> bool:
    """Return whether to request a forecast now.

    That is so if the plan has edits but no forecast, and its next step moves data or it has no
    step. With `all_steps`, it does not matter which step is next.
    """
    if not plan.map_edits or plan.forecast:
        return False
    first = plan.first
    is_next = (
        not first or isinstance(first, MoveStep) or bool(step_edits.edits_of_steps([first], facts))
    )
    return all_steps or is_next


def forecast_request(plan: Plan) -> dict[str, object]:
    """Return the request for a forecast of the plan's edits.

    The edits are checked against the full ratios that the same plan sets.
    """
    ratios: dict[str, float] = {}
    for step in plan.steps:
        if isinstance(step, ConfigStep):
            ratios |= {f"{name}_ratio": ratio for name, ratio in step.full_ratios.items()}
    return {"edits": list(plan.map_edits), "ratios": ratios}


def blocking_reasons(key: str, cluster: Cluster) -> Iterator[Reason]:
    """Yield the blocker for the edits of the group `key`, if the forecast shows one."""
    forecast = cluster.forecast
    if not forecast:
        return
    why = forecast.blocker(key)
    if not why:
        return
    if forecast.transient:
        yield Reason(code="ConsequencesUnknown", message=f"{key}: {why}", transient=True)
    elif key == edits.OUT:
        names = join_limited(
            [f"osd.{edit['osd']}" for edit in forecast.asked if edit["key"] == key]
        )
        remedy = "Add disks, or accept fewer replicas with `osd remove --force`"
        text = f"the data of {names} has no place to go: {why}. {remedy}"
        yield Reason(code="OsdDataCannotMove", message=text)
    else:
        remedy = (
            "Add more disks at once, or give them a lower initialWeight"
            if key == edits.NEW
            else "Add disks first, or take the change back"
        )
        text = f"{key}: after this change {why}. {remedy}"
        yield Reason(code="DataHasNoRoom", message=text)


def _notices(forecast: Forecast) -> Iterator[Reason]:
    if forecast.error:
        text = f"the plan moves data, but cannot say how much: {forecast.error}"
        yield Reason(code="ConsequencesUnknown", message=text)
    forced_keys = {edit["key"] for edit in forecast.asked if edit.get("forced")}
    for key in forced_keys & set(forecast.harms):
        yield Reason(code="DataHasNoRoom", message=f"{forecast.harms[key]}; add disks soon")
