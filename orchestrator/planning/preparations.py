"""Gives the steps that only prepare others their places in the plan."""

from collections.abc import Iterable
from dataclasses import replace

from orchestrator.model.plan import Change, Step


def expand(steps: Iterable[Step]) -> tuple[Step, ...]:
    """Return the steps with their preparations, each once and before the first that needs it."""
    expanded: list[Step] = []
    done: list[tuple[Change, ...]] = []
    for step in steps:
        due = [first for first in step.prepared_by if first.changes not in done]
        done += (first.changes for first in due)
        expanded += (*due, replace(step, prepared_by=()) if step.prepared_by else step)
    return tuple(expanded)
