"""Shows the progress of a run on a terminal: log lines, with a live status line below them."""

import textwrap
from collections.abc import Iterator
from contextlib import contextmanager

from rich.console import Console
from rich.live import Live
from rich.spinner import Spinner

from orchestrator.ansible.results.events import Progress
from orchestrator.console import styled
from orchestrator.console.plans import reason_text
from orchestrator.console.progress import MOST_NAMES, Plain
from orchestrator.console.upgrades import duration_text
from orchestrator.model.plan import Reason
from orchestrator.shared import wording


class Terminal(Plain):
    """A separate thread draws the live line, so that a slow terminal doesn't delay the run."""

    def __init__(self, *, verbose: bool = False, console: Console | None = None) -> None:
        super().__init__(self._say, verbose=verbose)
        self._console = console or styled.console(stderr=True)
        self._busy_hosts: dict[str, None] = {}  # a set that keeps its order
        self._began = self._clock()
        self._spinner = Spinner("dots")

    def _say(self, line: str, style: str = "") -> None:
        self._console.print(styled.text(line, style), soft_wrap=True)

    def on_wait(self, reason: Reason) -> None:
        self._waiting = reason

    def on_progress(self, progress: Progress) -> None:
        if progress.kind == "task":
            self._busy_hosts = {}
        elif progress.kind == "start":
            self._busy_hosts[progress.host] = None
        else:
            self._busy_hosts.pop(progress.host, None)
        super().on_progress(progress)

    def live_line(self) -> str:
        checklist, reason = self._checklist, self._waiting  # the run's thread may replace both
        state = "looking at the hosts"
        if checklist.total:
            state = f"{checklist.done} of {checklist.total} done"
        names = wording.join_limited(
            checklist.pending_labels or tuple(self._busy_hosts), MOST_NAMES
        )
        if reason:
            awaited = f"waiting: {reason_text(reason)}"
        else:
            awaited = f"waiting for {names}" if names else ""
        # The full text is printed when the run ends.
        awaited = textwrap.shorten(awaited, 120, placeholder=" …")
        elapsed = duration_text(self._clock() - self._began)
        return "; ".join(filter(None, (f"{state}, {elapsed}", checklist.time_left, awaited)))

    def _draw(self) -> Spinner:
        self._spinner.update(text=styled.text(self.live_line()))
        return self._spinner

    @contextmanager
    def showing(self, *, check: bool = False) -> Iterator[None]:
        self._began = self._clock()
        live = Live(console=self._console, get_renderable=self._draw, transient=True)
        with super().showing(check=check), live:
            yield
