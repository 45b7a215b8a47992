"""The one summary at the end of a tier."""

import json
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from tests.tiers.jobs import Ended, minutes


def records(folder: Path) -> list[dict[str, Any]]:
    """Return what `recording` has written of each test."""
    texts = (path.read_text() for path in sorted(folder.glob("*.jsonl")))
    return [json.loads(line) for text in texts for line in text.splitlines()]


def lines(ended: Sequence[Ended], tests: Sequence[dict[str, Any]]) -> Iterator[str]:
    """Yield a line for each job, for each skipped or failed test, and for the totals.

    A job that did not pass but has no failed test, such as a linter, counts as one failure.
    """
    for job in ended:
        state = {0: "passed", None: "not run"}.get(job.code, "FAILED")
        yield f"  {job.name:24} {state:8} {minutes(job.seconds):>6}"
    for outcome in ("skipped", "failed"):
        for test in tests:
            if test["outcome"] == outcome:
                yield f"{outcome}: {test['test']}: {test['reason']}"
    count = Counter(test["outcome"] for test in tests)
    with_failed_tests = {test["job"] for test in tests if test["outcome"] == "failed"}
    other = sum(job.code != 0 and job.name not in with_failed_tests for job in ended)
    yield f"{count['passed']} passed, {count['failed'] + other} failed, {count['skipped']} skipped"
