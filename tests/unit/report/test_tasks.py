"""Only task names, times and states are read from ansible-runner's files.

`task_event(host)` is an ansible-runner event of the task "Make the mon", which starts 1 s after
`START_TIME` and takes 0.5 s.
"""

from dataclasses import fields
from pathlib import Path

import pytest

from orchestrator.report.tasks import TaskResult, TaskState, read
from tests.fakes import reports
from tests.fakes.reports import START_TIME, task_event


def task_states(found: tuple[TaskResult, ...]) -> list[tuple[str, str]]:
    """Return the host and the state of each task result."""
    return [(task.host, str(task.state)) for task in found]


def test_results_are_read_in_their_order(tmp_path: Path) -> None:
    events = [task_event(f"store-{number}", changed=number == 11) for number in range(12)]
    reports.write_events(tmp_path, "1-mon", events)
    tasks = read(tmp_path, "1-mon", "mon.yml")
    assert [task.host for task in tasks] == [f"store-{number}" for number in range(12)]
    assert (tasks[0].state, tasks[11].state) == (TaskState.OK, TaskState.CHANGED)
    assert (tasks[0].role, tasks[0].task) == ("mon", "Make the mon")
    assert (tasks[0].start - START_TIME.timestamp(), tasks[0].seconds) == (1.0, 0.5)


def test_states_are_those_that_the_progress_view_has_shown(tmp_path: Path) -> None:
    """Skipped tasks, argument validation, ignored errors and other events are left out."""
    events = [
        task_event("a", kind="runner_on_failed", changed=True),
        task_event("b", kind="runner_on_unreachable"),
        task_event("c", kind="runner_on_skipped"),
        task_event("d", "Validating arguments against arg spec main"),
        {"event": "playbook_on_stats", "event_data": {}},
        {"event": "verbose"},
    ]
    events.append(task_event("e", kind="runner_on_failed"))
    events[-1]["event_data"]["ignore_errors"] = True
    reports.write_events(tmp_path, "1-mon", events)
    tasks = read(tmp_path, "1-mon", "mon.yml")
    assert task_states(tasks) == [("a", "failed"), ("b", "unreachable")]


def test_results_of_tasks_are_never_read(tmp_path: Path) -> None:
    """What a module returned is never read, because it may hold a secret."""
    secret = f"key = {reports.CEPHX_KEY}"
    events = [
        task_event("a", stdout=secret, msg=secret),
        task_event("a", kind="runner_on_failed", msg=secret),
    ]
    reports.write_events(tmp_path, "1-mon", events)
    tasks = read(tmp_path, "1-mon", "mon.yml")
    assert len(tasks) == 2
    assert reports.CEPHX_KEY not in repr(tasks)
    names = {field.name for field in fields(TaskResult)}
    assert names == {"run", "role", "task", "host", "start", "seconds", "state"}


def test_files_that_a_kill_cut_off_are_passed_over(tmp_path: Path) -> None:
    reports.write_events(tmp_path, "1-mon", [task_event("a")])
    directory = tmp_path / "1-mon" / "job_events"
    (directory / "2-0000-aa.json").write_text('{"event": "runner_on_ok", "event_data": {"ho')
    (directory / "3-0000-aa.json").write_bytes(b"\xff\xfe")
    (directory / "4-0000-aa.json").write_text("[]")
    (directory / "5-0000-aa-partial.json").write_text("{}")
    (directory / "6-0000-aa.json").write_text('{"event": "runner_on_ok", "event_data": null}')
    assert task_states(read(tmp_path, "1-mon", "mon.yml")) == [("a", "ok")]


@pytest.mark.parametrize("start", [None, "", "soon"])
def test_a_result_without_a_time_is_skipped(tmp_path: Path, start: str | None) -> None:
    event = task_event("a")
    event["event_data"]["start"] = start
    reports.write_events(tmp_path, "1-mon", [event])
    assert read(tmp_path, "1-mon", "mon.yml") == ()


def test_a_time_without_a_zone_is_utc(tmp_path: Path) -> None:
    event = task_event("a", after=0)
    event["event_data"]["start"] = START_TIME.replace(tzinfo=None).isoformat()
    reports.write_events(tmp_path, "1-mon", [event])
    (task,) = read(tmp_path, "1-mon", "mon.yml")
    assert task.start == START_TIME.timestamp()


def test_a_run_that_was_rotated_away_has_no_results(tmp_path: Path) -> None:
    assert read(tmp_path, "1-mon", "mon.yml") == ()
