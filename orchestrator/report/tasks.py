"""Reads Ansible's artifacts to get the timing and status of each task on each host.

The values that a task returned are never read, so no secret can get into the HTML report.
"""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from enum import StrEnum
from pathlib import Path
from typing import Any

from orchestrator.ansible.results.events import EventCollector


class TaskState(StrEnum):
    """How a task ended on a host."""

    OK = "ok"
    CHANGED = "changed"
    FAILED = "failed"
    UNREACHABLE = "unreachable"


@dataclass(frozen=True, slots=True, kw_only=True)
class TaskResult:
    """The result of one Ansible task on one host, with its start (Unix time) and duration."""

    run: str
    role: str
    task: str
    host: str
    start: float
    seconds: float
    state: TaskState


def read(artifacts: Path, run: str, playbook: str) -> tuple[TaskResult, ...]:
    """Return the task results of one playbook run from its Ansible artifacts.

    The result is empty if the artifacts have been removed.
    """
    collector = EventCollector(run=run, playbook=playbook)
    results = (_result(collector, event) for event in _read_events(artifacts / run / "job_events"))
    return tuple(result for result in results if result)


def _read_events(directory: Path) -> Iterator[dict[str, Any]]:
    """Yield the events of ansible-runner in order. Incomplete event files are skipped."""
    for path in sorted(directory.glob("[0-9]*-*.json"), key=_event_number):
        try:
            event = json.loads(path.read_bytes())
        except (OSError, ValueError):
            continue
        if isinstance(event, dict):
            yield event


def _event_number(path: Path) -> int:
    digits = path.name.partition("-")[0]
    return int(digits) if digits.isdecimal() else 0


def _result(collector: EventCollector, event: dict[str, Any]) -> TaskResult | None:
    """Return the task result in an event, or None if the event has no task result."""
    progress = collector.feed(event)
    data = event.get("event_data") or {}
    start = _parse_timestamp(data.get("start"))
    if progress is None or progress.kind in {"task", "start"} or start is None:
        return None
    changed = progress.kind == "ok" and progress.changed
    return TaskResult(
        run=collector.run,
        role=str(data.get("role") or ""),
        task=progress.task,
        host=progress.host,
        start=start,
        seconds=max(progress.seconds, 0.0),
        state=TaskState.CHANGED if changed else TaskState(progress.kind),
    )


def _parse_timestamp(stamp: object) -> float | None:
    """Convert a timestamp from ansible-runner to Unix time.

    Old versions leave out the time zone. The time is then in UTC.
    """
    try:
        time = datetime.fromisoformat(str(stamp))
    except ValueError:
        return None
    return (time if time.tzinfo else time.replace(tzinfo=UTC)).timestamp()
