"""Computes the numbers and table rows of the HTML report. This module does no I/O."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from orchestrator.model.plan import Change
from orchestrator.report.record import PlaybookRun, RunRecord, SeenHost
from orchestrator.report.tasks import TaskResult, TaskState
from orchestrator.report.timeline import BAD, Span
from orchestrator.shared import wording

SLOWEST = 12
"""The number of tasks in the table of the slowest tasks."""
MAX_HOST_NAMES = 6
"""The maximum number of host names in a list. Further hosts are only counted."""

Tasks = Mapping[str, Sequence[TaskResult]]
"""The task results of each playbook run, by the run's id, which is `PlaybookRun.run`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TaskRow:
    """A table row for one Ansible task on all hosts.

    - `run`: the name of the playbook
    - `slowest`, `seconds`: the slowest host and its time
    - `hosts`: the number of hosts; `changed` and `failed` count the results in these states
    """

    run: str
    role: str
    task: str
    seconds: float
    slowest: str
    hosts: int
    changed: int
    failed: int


@dataclass(frozen=True, slots=True, kw_only=True)
class RunRow:
    """A table row for one playbook run.

    - `name`: the name of the playbook; `run` is the id of this run of it
    - `has_artifacts`: False if Ansible's artifacts for this run were deleted
    - `changed_on`: the hosts on which a task changed something
    """

    number: int
    name: str
    run: str
    seconds: float
    has_artifacts: bool
    hosts: int
    changed_on: str
    changes: tuple[Change, ...]
    tasks: tuple[TaskRow, ...]
    failed: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class HostCard:
    """The data that the HTML report shows for one host: its state and its disks."""

    seen: SeenHost
    disks: tuple[Mapping[str, Any], ...]


def run_rows(record: RunRecord, tasks: Tasks, spans: Sequence[Span]) -> tuple[RunRow, ...]:
    """Return a table row for each playbook run."""
    return tuple(
        _run_row(number, run, _sort_by_host(record, tasks.get(run.run, ())), span)
        for number, (run, span) in enumerate(zip(record.runs, spans, strict=True), start=1)
    )


def _run_row(
    number: int, playbook_run: PlaybookRun, results: Sequence[TaskResult], span: Span
) -> RunRow:
    changed = (result.host for result in results if result.state is TaskState.CHANGED)
    return RunRow(
        number=number,
        name=span.name,
        run=playbook_run.run,
        seconds=span.end - span.start,
        has_artifacts=bool(results),
        hosts=len({result.host for result in results}),
        changed_on=wording.join_limited(tuple(dict.fromkeys(changed)), MAX_HOST_NAMES),
        changes=playbook_run.changes,
        tasks=task_rows(results, span.name),
        failed=any(result.state in BAD for result in results),
    )


def task_rows(results: Sequence[TaskResult], run: str) -> tuple[TaskRow, ...]:
    """Return a table row for each Ansible task, sorted by start time."""
    grouped: dict[tuple[str, str], list[TaskResult]] = {}
    for result in sorted(results, key=lambda result: result.start):
        grouped.setdefault((result.role, result.task), []).append(result)
    return tuple(
        _task_row(run, role, task, task_results) for (role, task), task_results in grouped.items()
    )


def _task_row(playbook_name: str, role: str, task: str, results: Sequence[TaskResult]) -> TaskRow:
    slowest = max(results, key=lambda result: result.seconds)
    return TaskRow(
        run=playbook_name,
        role=role,
        task=task,
        seconds=slowest.seconds,
        slowest=slowest.host,
        hosts=len({result.host for result in results}),
        changed=sum(result.state is TaskState.CHANGED for result in results),
        failed=sum(result.state in BAD for result in results),
    )


def slowest_tasks(rows: Sequence[RunRow]) -> tuple[TaskRow, ...]:
    """Return the tasks that took the longest time on a single host."""
    all_tasks = [task for row in rows for task in row.tasks]
    return tuple(sorted(all_tasks, key=lambda task: task.seconds, reverse=True)[:SLOWEST])


def spans(record: RunRecord, tasks: Tasks) -> tuple[Span, ...]:
    """Return the start and end time of each playbook run.

    The id of a run begins with a timestamp, which gives the start time. The end time is
    the end of the last task.
    """
    return tuple(_span(run, tasks.get(run.run, ())) for run in record.runs)


def _span(playbook_run: PlaybookRun, results: Sequence[TaskResult]) -> Span:
    first_task_start = min((result.start for result in results), default=0.0)
    start = _parse_start_time(playbook_run.run) or first_task_start
    end = max((result.start + result.seconds for result in results), default=start)
    name = playbook_run.playbook.removesuffix(".yml")
    earliest_start = min(start, first_task_start) if first_task_start else start
    return Span(name=name, start=earliest_start, end=max(start, end))


def _parse_start_time(run_id: str) -> float:
    """Return the Unix time with which the id of a run begins, or 0.0 if it has none."""
    try:
        start = datetime.strptime(f"{run_id.partition('-')[0]}+0000", "%Y%m%dT%H%M%S.%f%z")
    except ValueError:
        return 0.0
    return start.timestamp()


def host_cards(record: RunRecord, status: Mapping[str, Any]) -> tuple[HostCard, ...]:
    """Return a HostCard for each host in `record.hosts` or in `status.storage.devices`."""
    disks: dict[str, list[Mapping[str, Any]]] = {}
    for disk in (status.get("storage") or {}).get("devices") or ():
        disks.setdefault(str(disk.get("host", "")), []).append(disk)
    summary_by_name = {host.name: host for host in record.hosts}
    names = (*summary_by_name, *(name for name in disks if name not in summary_by_name))
    return tuple(
        HostCard(
            seen=summary_by_name.get(name) or SeenHost(name=name), disks=tuple(disks.get(name, ()))
        )
        for name in names
    )


def results_in_host_order(record: RunRecord, tasks: Tasks) -> list[TaskResult]:
    """Return all task results, sorted by the order of hosts in the inventory."""
    return _sort_by_host(record, [result for results in tasks.values() for result in results])


def _sort_by_host(record: RunRecord, results: Sequence[TaskResult]) -> list[TaskResult]:
    order = {host.name: number for number, host in enumerate(record.hosts)}
    return sorted(results, key=lambda result: order.get(result.host, len(order)))


def total_seconds(record: RunRecord, run_spans: Sequence[Span]) -> float:
    """Return the duration of the whole `orchestrator run` in seconds.

    If no end time was saved, count until the end of the last known task.
    """
    started_at = datetime.fromisoformat(record.started).timestamp()
    if record.ended:
        return datetime.fromisoformat(record.ended).timestamp() - started_at
    return max((span.end - started_at for span in run_spans), default=0.0)
