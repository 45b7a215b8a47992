"""A progress view that prints only the names of hosts that are slow to answer."""

import threading
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext

from orchestrator.ansible.results.events import Progress
from orchestrator.console import escaping
from orchestrator.model.plan import Plan, Reason, Step
from orchestrator.reconcile.one_round import Result
from orchestrator.shared import wording

SLOW_HOST_SECONDS = 10.0
MOST_NAMES = 4

Later = Callable[[float, Callable[[], None]], None]
"""Calls a function after the given number of seconds, unless the process exits first."""


def _later(seconds: float, call: Callable[[], None]) -> None:
    timer = threading.Timer(seconds, call)
    timer.daemon = True
    timer.start()


class Waiting:
    """Prints the names of the hosts that haven't answered after 10 seconds, and nothing else."""

    def __init__(self, echo: Callable[[str], None], later: Later = _later) -> None:
        self._echo = echo
        self._later = later
        self._awaited: dict[str, None] = {}  # a set that keeps its order
        self._has_timer = False

    def on_step(self, plan: Plan, step: Step) -> None:
        """Show nothing, because `orchestrator plan --diff` prints its steps at the end."""

    def on_result(self, result: Result) -> None:
        """Show nothing, because nothing is changed."""

    def on_wait(self, reason: Reason) -> None:
        """Do nothing, because only `orchestrator run` waits, and it uses another view."""

    def on_progress(self, progress: Progress) -> None:
        if progress.kind == "start":
            self._awaited[progress.host] = None
            if not self._has_timer:
                self._has_timer = True
                self._later(SLOW_HOST_SECONDS, self._print_slow_hosts)
        elif progress.host:
            self._awaited.pop(progress.host, None)

    def showing(self, *, check: bool = False) -> AbstractContextManager[None]:
        del check
        return nullcontext()

    def _print_slow_hosts(self) -> None:
        names = list(self._awaited)
        if names:
            slow = wording.join_limited(names, MOST_NAMES)
            self._echo(escaping.line(f"waiting for an answer from {slow}"))
