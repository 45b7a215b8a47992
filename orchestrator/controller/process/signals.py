"""Handles the operator's signals.

SIGHUP restarts the controllers. SIGTERM and SIGINT stop the operator.
"""

import signal
import threading
from contextlib import AbstractContextManager
from dataclasses import dataclass, field

from orchestrator.console.signals import temporary_handler


@dataclass(slots=True)
class Signals:
    """Remembers which signals have arrived. The main thread acts on them later."""

    woken: threading.Event = field(default_factory=threading.Event)
    ending: bool = False
    reloading: bool = False

    def catch_signals(self) -> AbstractContextManager[None]:
        """Handle SIGTERM, SIGINT and SIGHUP inside a `with` statement.

        The previous signal handlers are restored afterwards.
        """
        return temporary_handler(
            (signal.SIGTERM, signal.SIGINT, signal.SIGHUP), self._record_signal
        )

    def _record_signal(self, number: int) -> None:
        if number == signal.SIGHUP:
            self.reloading = True
        else:
            self.ending = True
        self.woken.set()

    def end(self) -> None:
        """End the operator, as SIGTERM does."""
        self.ending = True
        self.woken.set()

    def wait(self, seconds: float) -> None:
        """Wait until a signal arrives or the timeout expires."""
        self.woken.wait(seconds)

    def was_reload_requested(self) -> bool:
        """Return whether SIGHUP has arrived since the last call."""
        was_requested, self.reloading = self.reloading, False
        if not self.ending:
            self.woken.clear()
        return was_requested
