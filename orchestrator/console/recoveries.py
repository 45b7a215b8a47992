"""Prints what is left of a cluster, and the steps of its recovery."""

from orchestrator.console import escaping, links, plans
from orchestrator.model.mons.recovery import Recovery
from orchestrator.model.names import ClusterKey

RUN = "a usual `orchestrator run` with this manifest, which makes the missing mons"


def plan_text(key: ClusterKey, plan: Recovery) -> str:
    lines = [f"{key}:", *(f"  {line}" for line in plan.findings)]
    if plan.blocked:
        lines += plans.blocked_lines(plan.blocked)
        return escaping.lines((*lines, *links.help_lines(plan.blocked)))
    lines.append("the way back:")
    lines += (f"  {number}. {step.text}" for number, step in enumerate(plan.steps, 1))
    return escaping.lines(
        (*lines, f"  then {RUN}", *(f"warning: {line}" for line in plan.warnings))
    )
