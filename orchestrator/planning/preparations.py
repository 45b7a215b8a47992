"""Inserts the preparatory steps into the plan, before the steps that need them.

A step lists them in `prepared_by`. For example, the autoscaler is paused before an OSD upgrade.
"""

from collections.abc import Iterable
from dataclasses import replace

from orchestrator.model.plan import Change, Step


def expand(steps: Iterable[Step]) -> tuple[Step, ...]:
    """Return the steps, with each preparation inserted once, before the first step needing it."""
    expanded: list[Step] = []
    done: list[tuple[Change, ...]] = []
    for step in steps:
        pending = [
            preparation for preparation in step.prepared_by if preparation.changes not in done
        ]
        done += [preparation.changes for preparation in pending]
        expanded += pending
        expanded.append(replace(step, prepared_by=()) if step.prepared_by else step)
    return tuple(expanded)
