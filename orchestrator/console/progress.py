"""Shows the progress of a run: live on a terminal, as plain lines, or as lines of JSON.

On a terminal, a separate thread draws the view, so that a slow terminal doesn't delay the run.
"""

import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from typing import Protocol

from rich.console import Console, RenderableType
from rich.live import Live
from rich.spinner import Spinner
from rich.text import Text

from orchestrator.ansible.events import Progress
from orchestrator.console.documents import event_line, playbook
from orchestrator.console.plans import reason_text, warning_lines
from orchestrator.model import wording
from orchestrator.model.plan import Plan, Reason, Step

MOST_NAMES = 4
"""The maximum number of changes or hosts that are listed by name. The rest are only counted."""


class ProgressView(Protocol):
    """Shows the steps and tasks of a run.

    Start the run inside `with view.showing():`. With `check`, the run is in check mode.
    """

    def on_step(self, plan: Plan, step: Step) -> None: ...

    def on_progress(self, progress: Progress) -> None: ...

    def on_wait(self, reason: Reason) -> None: ...

    def showing(self, *, check: bool = False) -> AbstractContextManager[None]: ...


class Plain:
    """Prints a line for each step and task, and for each host that was changed or failed."""

    def __init__(self, echo: Callable[[str], None]) -> None:
        self._echo = echo
        self._waiting = ""
        self._check = False

    def on_step(self, plan: Plan, step: Step) -> None:
        for line in (step_line(plan, step, check=self._check), *warning_lines(step.changes)):
            self._echo(line)

    def on_wait(self, reason: Reason) -> None:
        if reason.code != self._waiting:
            self._echo(f"waiting: {reason_text(reason)}")
        self._waiting = reason.code

    def on_progress(self, progress: Progress) -> None:
        run = _run_name(progress, check=self._check)
        if progress.kind == "task":
            self._echo(f"{run}: {progress.task}")
        elif progress.message:
            self._echo(f"{run}: {progress.host}: {progress.kind}: {_headline(progress)}")
        elif progress.changed:
            result = "would change" if self._check else "changed"
            self._echo(f"{run}: {progress.host}: {result} ({progress.seconds:.1f} s)")

    def showing(self, *, check: bool = False) -> AbstractContextManager[None]:
        self._check = check
        return nullcontext()


class Json:
    """Prints each event as a line of JSON, for programs."""

    def __init__(self, echo: Callable[[str], None]) -> None:
        self._echo = echo

    def on_step(self, plan: Plan, step: Step) -> None:
        del plan
        for change in step.changes:
            self._echo(event_line("change", change))

    def on_progress(self, progress: Progress) -> None:
        if progress.kind != "start":
            self._echo(event_line("progress", progress))

    def on_wait(self, reason: Reason) -> None:
        self._echo(event_line("wait", reason))

    def showing(self, *, check: bool = False) -> AbstractContextManager[None]:
        del check
        return nullcontext()


class Terminal:
    """Shows a live status line: the current task, its elapsed time and the unfinished hosts."""

    def __init__(self, console: Console) -> None:
        self._console = console
        self._check = False
        self._run = ""
        self._task = ""
        self._awaited: dict[str, None] = {}
        self._since = time.monotonic()
        self._spinner = Spinner("dots")

    def on_step(self, plan: Plan, step: Step) -> None:
        self._console.print(step_line(plan, step, check=self._check), highlight=False, markup=False)
        for line in warning_lines(step.changes):
            self._console.print(Text(line, style="bold yellow"))

    def on_wait(self, reason: Reason) -> None:
        self._task = f"waiting: {reason_text(reason)}"

    def on_progress(self, progress: Progress) -> None:
        self._run = _run_name(progress, check=self._check)
        if progress.kind == "task":
            self._task = progress.task
            self._awaited = {}
            self._since = time.monotonic()
        elif progress.kind == "start":
            self._awaited[progress.host] = None
        else:
            self._awaited.pop(progress.host, None)
            self._print_host_result(progress)

    def _print_host_result(self, progress: Progress) -> None:
        if progress.message:
            line = Text(f"{progress.host}: {progress.kind}: {_headline(progress)}", style="red")
            self._console.print(line)
        elif progress.changed:
            took = "(would change)" if self._check else f"({progress.seconds:.1f} s)"
            self._console.print(
                f"  {progress.host}: {progress.task} {took}", highlight=False, markup=False
            )

    def _status_line(self) -> RenderableType:
        if not self._task:
            self._spinner.update(text="starting Ansible")
            return self._spinner
        elapsed = int(time.monotonic() - self._since)
        names = wording.join_limited(tuple(self._awaited), MOST_NAMES)
        awaited = f", waiting for {names}" if names else ""
        self._spinner.update(text=Text(f"{self._run}: {self._task}  {elapsed} s{awaited}"))
        return self._spinner

    @contextmanager
    def showing(self, *, check: bool = False) -> Iterator[None]:
        self._check = check
        with Live(console=self._console, get_renderable=self._status_line, transient=True):
            yield


def step_line(plan: Plan, step: Step, *, check: bool = False) -> str:
    """Describe a step in one line.

    For example: `run mon: create mon.a on ceph-1, …; 2 more runs planned`.
    """
    changes = tuple(
        f"{change.action} {change.subject}{f' on {change.host}' if change.host else ''}"
        for change in step.changes
    )
    left = len(plan.steps) - 1
    after = f"; {wording.pluralize(left, 'more run')} planned" if left else ""
    start = f"check {playbook(step)}, changing nothing" if check else f"run {playbook(step)}"
    return f"{start}: {wording.join_limited(changes, MOST_NAMES)}{after}"


def _run_name(progress: Progress, *, check: bool) -> str:
    return progress.playbook.removesuffix(".yml") + (" (check)" if check else "")


def _headline(progress: Progress) -> str:
    """Return the first line of a failure. The end of the run prints the rest, such as a log."""
    return progress.message.partition("\n")[0]
