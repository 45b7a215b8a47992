"""Gives a plan its consequences for the data, and blocks what would do harm.

The plan first lists its edits. `reconcile` asks Ceph about them, and plans again with the answer.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from orchestrator.model.disks import pace
from orchestrator.model.disks.forecast import Edit, Forecast
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.plan import ConfigStep, MoveStep, Plan, Reason
from orchestrator.planning.moves import edits
from orchestrator.shared.wording import join_limited

_NO_ANSWER = Forecast(error="the cluster did not answer", transient=True)


def add_to_plan(plan: Plan, facts: Facts) -> Plan:
    if (cluster := facts.cluster) is None:
        return plan
    moving = cluster.move.osds if cluster.move else ()
    found = edits.of_plan(plan, facts)
    found = [edit for edit in found if edit.get("osd") not in moving or edit.get("forced")]
    found.sort(key=lambda edit: edit["key"] != edits.NEW)  # the others may need their capacity
    plan, forecast = replace(plan, edits=tuple(found)), cluster.forecast
    if not (forecast and forecast.asked and forecast.answers(found)):
        return plan
    # New disks may be what the cluster needs to answer again.
    judged = (edits.OUT, edits.OF_OSDS, *(() if forecast.error else (edits.NEW,)))
    blocked = {key: reason for key in judged for reason in refusals(key, cluster)}
    return replace(
        edits.dropped_from(plan, [edit for edit in found if edit["key"] in blocked], facts),
        forecast=forecast,
        blocked=(*plan.blocked, *blocked.values()),
        notices=(*plan.notices, *_notices(forecast)),
    )


def is_question_due(plan: Plan, facts: Facts, *, all_steps: bool) -> bool:
    if not plan.edits or plan.forecast:
        return False
    first = plan.first
    return all_steps or not first or isinstance(first, MoveStep) or any(edits.of_step(first, facts))


def question(plan: Plan) -> dict[str, object]:
    """Return the request for a forecast of the plan's edits.

    The edits are judged by the full ratios that the same plan sets.
    """
    steps = (step for step in plan.steps if isinstance(step, ConfigStep))
    ratios = {f"{name}_ratio": one.full_ratios[name] for one in steps for name in one.full_ratios}
    return {"edits": list(plan.edits), "ratios": ratios}


def with_answer(facts: Facts, asked: Sequence[Edit], later: Cluster | None) -> Facts:
    """Take only the forecast from a later look, so that the plan and its edits stay the same."""
    answer = later.forecast if later else None
    answer = answer or (Forecast() if later and not later.errors else _NO_ANSWER)
    flags = pace.holding_flags(facts.cluster) if facts.cluster else ()
    forecast = replace(answer, asked=tuple(asked), pace=facts.pace, flags=flags)
    return replace(facts, cluster=facts.cluster and replace(facts.cluster, forecast=forecast))


def refusals(key: str, cluster: Cluster) -> Iterator[Reason]:
    if not (forecast := cluster.forecast) or not (why := forecast.objection(key)):
        return
    if forecast.transient:
        yield Reason(code="ConsequencesUnknown", message=f"{key}: {why}", transient=True)
    elif key == edits.OUT:
        names = join_limited([f"osd.{x['osd']}" for x in forecast.asked if x["key"] == key])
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
    for key in {edit["key"] for edit in forecast.asked if edit.get("forced")} & {*forecast.harms}:
        yield Reason(code="DataHasNoRoom", message=f"{forecast.harms[key]}; add disks soon")
