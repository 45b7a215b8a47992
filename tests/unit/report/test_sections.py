"""Test the rows and numbers in the sections of the report page.

`reports.make_run_record` is the record of a run that began at `BEGIN`, and
`reports.full_run_record(hosts)` one with all fields filled. `reports.cluster_status(hosts)` has one
disk for each host. A span is the time from the start of a playbook run to its end.
"""

from datetime import timedelta

from orchestrator.report import sections
from orchestrator.report.record import PlaybookRun
from orchestrator.report.tasks import TaskResult, TaskState
from tests.fakes import reports

# The id of a playbook run contains its start time, here 4 seconds after BEGIN.
RUN = PlaybookRun(run=reports.run_id("mon.yml", 4), playbook="mon.yml")
BEGIN = reports.START_TIME.timestamp()


def task_result(name, host="store-1", after=5.0, seconds=1.0, state=TaskState.OK):
    """Return the result of a task that starts `after` seconds after BEGIN."""
    return TaskResult(
        run=RUN.run,
        role="mon",
        task=name,
        host=host,
        start=BEGIN + after,
        seconds=seconds,
        state=state,
    )


def test_a_run_goes_from_its_name_to_its_last_task():
    """A span begins at the time in the run's id, and ends with the last task."""
    (span,) = sections.spans(
        reports.make_run_record(runs=(RUN,)), {RUN.run: [task_result("x"), task_result("y")]}
    )

    assert (span.name, span.start - BEGIN, span.end - BEGIN) == ("mon", 4.0, 6.0)


def test_a_run_of_another_name_goes_from_its_first_task():
    """If the run's id holds no time, the span begins with the first task."""
    run = PlaybookRun(run="7", playbook="mon.yml")
    (span,) = sections.spans(reports.make_run_record(runs=(run,)), {"7": [task_result("x")]})

    assert (span.start - BEGIN, span.end - BEGIN) == (5.0, 6.0)


def test_a_run_without_artifacts_is_marked():
    record = reports.make_run_record(runs=(RUN,))
    spans = sections.spans(record, {})
    (row,) = sections.run_rows(record, {}, spans)

    assert (row.has_artifacts, row.seconds, row.tasks) == (False, 0.0, ())


def test_tasks_are_added_up_over_their_hosts():
    results = [
        task_result("Make it", "store-1", seconds=1.0, state=TaskState.CHANGED),
        task_result("Make it", "store-2", seconds=3.0),
        task_result("Make it", "store-3", seconds=2.0, state=TaskState.FAILED),
        task_result("Look", after=9.0),
    ]
    first, second = sections.task_rows(results, "mon")

    assert (first.task, first.seconds, first.slowest) == ("Make it", 3.0, "store-2")
    assert (first.hosts, first.changed, first.failed) == (3, 1, 1)
    assert second.task == "Look"


def test_the_slowest_come_first_and_are_few():
    record = reports.make_run_record(runs=(RUN,))
    tasks = {RUN.run: [task_result(f"Task {n}", seconds=float(n)) for n in range(40)]}
    rows = sections.run_rows(record, tasks, sections.spans(record, tasks))

    slowest = [row.task for row in sections.slowest_tasks(rows)]
    assert slowest == [f"Task {n}" for n in range(39, 39 - sections.SLOWEST, -1)]


def test_the_time_of_a_run_without_an_end_is_up_to_its_last_task():
    ended = (reports.START_TIME + timedelta(seconds=30)).isoformat()
    spans = sections.spans(reports.make_run_record(runs=(RUN,)), {RUN.run: [task_result("x")]})

    assert sections.total_seconds(reports.make_run_record(ended=ended), spans) == 30.0
    assert sections.total_seconds(reports.make_run_record(), spans) == 6.0
    assert sections.total_seconds(reports.make_run_record(), []) == 0.0


def test_disks_are_shown_with_their_host_even_if_the_run_did_not_see_it():
    record = reports.full_run_record(["store-1", "store-2"])
    cards = sections.host_cards(record, reports.cluster_status(["store-2", "store-9"]))

    assert [(card.seen.name, len(card.disks)) for card in cards] == [
        ("store-1", 0),
        ("store-2", 1),
        ("store-9", 1),
    ]


def test_results_are_in_the_order_of_the_inventory():
    record = reports.full_run_record(["store-2", "store-10"])
    tasks = {
        "1": [task_result("x", "store-10"), task_result("x", "other"), task_result("x", "store-2")]
    }

    hosts = [result.host for result in sections.results_in_host_order(record, tasks)]
    assert hosts == ["store-2", "store-10", "other"]


def test_changed_hosts_are_in_the_order_of_the_inventory():
    record = reports.full_run_record(["store-2", "store-10"])
    first = record.runs[0].run
    results = [task_result("x", name, state=TaskState.CHANGED) for name in ("store-10", "store-2")]
    tasks_by_run = {first: results}

    (row, *_) = sections.run_rows(record, tasks_by_run, sections.spans(record, tasks_by_run))
    assert row.changed_on == "store-2, store-10"
