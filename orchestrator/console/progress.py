"""Shows the progress of a run as plain lines, or as lines of JSON."""

import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from typing import Protocol

from orchestrator.ansible.results.events import Progress
from orchestrator.console import escaping, phrases
from orchestrator.console.checklist import Checklist, label
from orchestrator.console.documents import event_line
from orchestrator.console.plans import reason_text, warning_lines
from orchestrator.model.plan import Plan, Reason, Step
from orchestrator.reconcile.one_round import Result
from orchestrator.shared import wording

MOST_NAMES = 4
"""The maximum number of changes or hosts that are listed by name. The rest are only counted."""
SUMMARY_TASK = "Report what could not be made"
"""The task in objects.yml that only repeats earlier failures."""


class ProgressView(Protocol):
    """Shows the steps and tasks of a run.

    Start the run inside `with view.showing():`. With `check`, the run is in check mode.
    """

    def on_step(self, plan: Plan, step: Step) -> None: ...

    def on_progress(self, progress: Progress) -> None: ...

    def on_result(self, result: Result) -> None: ...

    def on_wait(self, reason: Reason) -> None: ...

    def showing(self, *, check: bool = False) -> AbstractContextManager[None]: ...


class Plain:
    """Prints a line when a step begins, and one for each change when it is done.

    With `verbose`, it also prints Ansible's tasks, the hosts that each task changed, and the cause
    of a failure. Otherwise the cause is printed only when the command ends.

    The `Checklist` tracks which changes are done, and writes the lines about them. A run with many
    changes is "large": it prints only a summary line for each tenth of its changes. If it repeats
    the same kind of step for the next batch of daemons, it does not announce that step again.
    """

    def __init__(
        self,
        echo: Callable[[str], None],
        *,
        verbose: bool = False,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._echo = echo
        self._verbose = verbose
        self._clock = clock
        self._checklist = Checklist(clock, verbose=verbose)
        self._waiting: Reason | None = None
        self._check = False
        self._step_title = ""
        self._announced_waits: set[str] = set()
        self._failures: set[str] = set()

    def _say(self, line: str, style: str = "") -> None:
        """Print a line. Plain output ignores `style`."""
        del style
        self._echo(escaping.line(line))

    def on_step(self, plan: Plan, step: Step) -> None:
        self._waiting = None
        self._failures.clear()
        is_next_batch = self._checklist.is_large and phrases.title(step) == self._step_title
        self._step_title = phrases.title(step)
        if not is_next_batch:
            self._say_summary(force=True)
        if not self._check:
            self._checklist.begin(plan, step)
        if not is_next_batch:
            parts = (step_line(plan, step, check=self._check), self._checklist.time_left)
            self._say("; ".join(filter(None, parts)), "bold")
            self._announced_waits.clear()
        for line in warning_lines(step.changes):
            self._say(line, "bold yellow")

    def on_result(self, result: Result) -> None:
        for line in self._checklist.after_round(result):
            self._say(line)
        self._say_summary()

    def _say_summary(self, *, force: bool = False) -> None:
        for line in self._checklist.summary(force=force):
            self._say(line)

    def on_wait(self, reason: Reason) -> None:
        """Print why the run waits. A large run says it once, and not after each batch."""
        is_new = self._waiting is None or self._waiting.code != reason.code
        is_repeated = self._checklist.is_large and reason.code in self._announced_waits
        if is_new and not is_repeated:
            self._say(f"waiting: {reason_text(reason)}")
        self._announced_waits.add(reason.code)
        self._waiting = reason

    def on_progress(self, progress: Progress) -> None:
        name = progress.playbook + (" (check)" if self._check else "")
        if progress.message:  # only a failure has a message
            why = f": {_headline(progress)}" if self._verbose else ""
            failure = f"{name}: {progress.host}: {progress.kind}{why}"
            # `refused` means that the task failed only because Ceph refused a request.
            if not (failure in self._failures or progress.refused or progress.task == SUMMARY_TASK):
                self._say(failure, "red")
            self._failures.add(failure)
        elif self._verbose and progress.kind == "task":
            self._say(f"{name}: {progress.task}", "dim")
        elif self._verbose and progress.changed:
            result = "would change" if self._check else "changed"
            self._say(f"{name}: {progress.host}: {result} ({progress.seconds:.1f} s)", "dim")
        for line in self._checklist.after_task(progress):
            self._say(line)
        self._say_summary()

    @contextmanager
    def showing(self, *, check: bool = False) -> Iterator[None]:
        self._check = check
        self._waiting = None
        self._failures.clear()
        checklist = self._checklist = Checklist(self._clock, verbose=self._verbose)
        yield
        self._say_summary(force=True)
        if names := wording.join_limited(checklist.pending_labels, 5 * MOST_NAMES):
            self._say(
                f"{checklist.done} of {checklist.total} done; not confirmed: {names}", "yellow"
            )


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

    def on_result(self, result: Result) -> None:
        """Print nothing, because the command prints the last result."""

    def on_wait(self, reason: Reason) -> None:
        self._echo(event_line("wait", reason))

    def showing(self, *, check: bool = False) -> AbstractContextManager[None]:
        del check
        return nullcontext()


def step_line(plan: Plan, step: Step, *, check: bool = False) -> str:
    """Describe a step in one line.

    For example: `mons: create mon.a on ceph-1, …; 2 more steps planned`.
    """
    verb = phrases.verbs_of(plan)
    changes = tuple(f"{verb(change)} {label(change)}" for change in phrases.shown_changes(step))
    steps_left = len(plan.steps) - 1
    after = f"; {wording.pluralize(steps_left, 'more step')} planned" if steps_left else ""
    start = f"check {phrases.title(step)}, changing nothing" if check else phrases.title(step)
    return f"{start}: {wording.join_limited(changes, MOST_NAMES)}{after}"


def _headline(progress: Progress) -> str:
    """Return the first line of a failure. The end of the run prints the rest, such as a log."""
    return progress.message.partition("\n")[0]
