"""Prints what the steps of a plan would change in files and options, as unified diffs."""

import difflib
from collections.abc import Iterable, Iterator
from dataclasses import asdict

from orchestrator.console import escaping, phrases
from orchestrator.console.documents import failure_document, playbook
from orchestrator.model.outcome import Difference, Outcome
from orchestrator.model.plan import Step


def dry_run_text(step_outcomes: Iterable[tuple[Step, Outcome]]) -> str:
    """Format the result of a dry run: the diffs of each step, in the order of the plan."""
    return escaping.lines(
        line
        for number, step_and_outcome in enumerate(step_outcomes, 1)
        for line in _step_diff_lines(number, *step_and_outcome)
    )


def _step_diff_lines(number: int, step: Step, outcome: Outcome) -> Iterator[str]:
    yield ""
    yield f"step {number}: {phrases.title(step)}"
    for difference in outcome.differences:
        yield from _unified_diff(difference)
    why = "perhaps because earlier steps have not run" if number > 1 else "because the check failed"
    for failure in outcome.failures:
        yield f"incomplete, {why}: {failure}"
    if not outcome.differences and not outcome.failures:
        yield "no file and no option differs"


def _unified_diff(difference: Difference) -> Iterator[str]:
    name = f"{difference.host}: {difference.subject}"
    lines = difflib.unified_diff(
        difference.before.splitlines(), difference.after.splitlines(), name, name, lineterm="", n=1
    )
    yield from lines


def dry_run_documents(step_outcomes: Iterable[tuple[Step, Outcome]]) -> list[dict[str, object]]:
    """Return the diffs and failures of each step, for JSON or YAML output."""
    return [
        {
            "playbook": playbook(step),
            "differences": [asdict(difference) for difference in outcome.differences],
            "failures": list(map(failure_document, outcome.failures)),
        }
        for step, outcome in step_outcomes
    ]
