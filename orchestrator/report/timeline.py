"""Computes the timeline chart of the HTML report: a row for each host, a bar for each task.

Bar positions use a relative scale from 0 to 1000, so the page can have any width.
In a large cluster, only the failed hosts and the slowest hosts get a row. The other hosts
are only counted. This module does no I/O.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from orchestrator.model.derived import grouped
from orchestrator.report.tasks import TaskResult, TaskState
from orchestrator.shared import wording

AXIS = 1000.0
MOST_LANES = 60
MOST_BARS = 300
"""The maximum number of task bars that the chart shows for one host.

Further tasks are only counted. `MOST_LANES` limits the number of hosts in the same way.
"""

MIN_BAR_WIDTH = 1.5  # the minimum width of a bar, on the scale of `AXIS`
MOST_TICKS = 5
LAST_TICK_PERCENT = 92.0
"""No tick is drawn beyond 92 % of the axis, because its text would not fit."""

TICK_FACTORS = (1, 2, 5)  # the interval between ticks is one of these times a power of ten
BAD = frozenset({TaskState.FAILED, TaskState.UNREACHABLE})


@dataclass(frozen=True, slots=True, kw_only=True)
class Span:
    """The name, start and end of one playbook run. The times are Unix times."""

    name: str
    start: float
    end: float


@dataclass(frozen=True, slots=True, kw_only=True)
class Bar:
    """A timeline bar for one task or playbook run. Its kind is a TaskState value, or "run"."""

    x: float
    width: float
    kind: str
    title: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Lane:
    """One row of the timeline chart: the task bars of one host, and a text summary of them."""

    name: str
    label: str
    bars: tuple[Bar, ...]
    omitted: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Tick:
    """A labelled mark on the time axis. Its position is a percentage of the axis length."""

    at: float
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Timeline:
    """The chart in the HTML report that shows when each task ran on each host.

    The field `seconds` is the total time that the chart covers. `runs` has a bar for each playbook
    run, and `omitted` counts the hosts that got no row.
    """

    seconds: float
    runs: tuple[Bar, ...]
    lanes: tuple[Lane, ...]
    ticks: tuple[Tick, ...]
    omitted: int


def timeline(spans: Sequence[Span], results: Sequence[TaskResult]) -> Timeline:
    """Build the timeline chart, from the start of the first playbook to the end of the last."""
    begin = min((span.start for span in spans), default=0.0)
    end = max((span.end for span in spans), default=0.0)
    seconds = max(end - begin, 0.001)  # never 0, because positions are divided by it
    results_by_host = grouped(results, lambda result: result.host)
    hosts = sorted(
        results_by_host, key=lambda name: _host_priority(results_by_host[name]), reverse=True
    )
    chosen = set(hosts[:MOST_LANES])
    return Timeline(
        seconds=seconds,
        runs=tuple(_run_bar(span, begin, seconds) for span in spans),
        lanes=tuple(
            _lane(name, host_results, begin, seconds)
            for name, host_results in results_by_host.items()
            if name in chosen
        ),
        ticks=ticks(seconds),
        omitted=len(results_by_host) - len(chosen),
    )


def _host_priority(results: Sequence[TaskResult]) -> tuple[bool, float]:
    return any(result.state in BAD for result in results), sum(result.seconds for result in results)


def _run_bar(span: Span, begin: float, seconds: float) -> Bar:
    x, width = _bar_position(span.start - begin, span.end - span.start, seconds)
    title = f"{span.name}: {duration(span.end - span.start)}"
    return Bar(x=x, width=width, kind="run", title=title)


def _lane(name: str, results: Sequence[TaskResult], begin: float, seconds: float) -> Lane:
    shown_results = sorted(results, key=_task_priority, reverse=True)[:MOST_BARS]
    return Lane(
        name=name,
        label=_lane_summary(name, results),
        bars=tuple(
            _bar(result, begin, seconds)
            for result in sorted(shown_results, key=lambda result: result.start)
        ),
        omitted=len(results) - len(shown_results),
    )


def _task_priority(result: TaskResult) -> tuple[bool, bool, float]:
    return result.state in BAD, result.state is TaskState.CHANGED, result.seconds


def _bar(result: TaskResult, begin: float, seconds: float) -> Bar:
    x, width = _bar_position(result.start - begin, result.seconds, seconds)
    title = f"{result.task}: {result.state}, {duration(result.seconds)}"
    return Bar(x=x, width=width, kind=str(result.state), title=title)


def _bar_position(offset: float, length: float, axis_seconds: float) -> tuple[float, float]:
    """Return the start and the width of a bar.

    The bar stays on the axis and is wide enough to be seen.
    """
    width = min(max(length / axis_seconds * AXIS, MIN_BAR_WIDTH), AXIS)
    x = min(max(offset / axis_seconds * AXIS, 0.0), AXIS - width)
    return round(x, 1), round(width, 1)


def _lane_summary(name: str, results: Sequence[TaskResult]) -> str:
    changed = sum(result.state is TaskState.CHANGED for result in results)
    bad = sum(result.state in BAD for result in results)
    busy = duration(sum(result.seconds for result in results))
    failed = f", {bad} failed" if bad else ""
    tasks = wording.pluralize(len(results), "task")
    return f"{name}: {tasks}, {changed} changed{failed}, {busy} of work"


def ticks(seconds: float) -> tuple[Tick, ...]:
    """Return a few marks for the time axis, at round intervals such as 10 or 20 seconds."""
    step = _tick_interval(seconds)
    count = int(seconds / step)
    return tuple(
        Tick(
            at=round(number * step / seconds * 100, 2),
            text=duration(number * step) if number else "0",
        )
        for number in range(count + 1)
        if number * step / seconds * 100 <= LAST_TICK_PERCENT
    )


def _tick_interval(seconds: float) -> float:
    scale = 0.001
    while True:
        for factor in TICK_FACTORS:
            if seconds / (factor * scale) <= MOST_TICKS:
                return factor * scale
        scale *= 10


def duration(seconds: float) -> str:
    """Format a number of seconds as readable text: `0.4 s`, `12 s`, `3 min 05 s`."""
    if seconds < 9.95:  # noqa: PLR2004 - only short times need tenths
        return f"{seconds:.1f} s"
    whole = round(seconds)
    if whole < 60:  # noqa: PLR2004
        return f"{whole} s"
    return f"{whole // 60} min {whole % 60:02} s"
