"""Signals of `run --watch`: SIGHUP starts a run now, SIGTERM and SIGINT end the command."""

import signal
from contextlib import AbstractContextManager
from dataclasses import dataclass

from orchestrator.console.signals import temporary_handler


@dataclass(slots=True)
class Signals:
    """Remembers which signals the process has received.

    The fields are plain values, because a signal handler can set such values safely.

    `stop_signal` is the number of the signal that ends the command, or 0. `rerun_requested` is set
    by SIGHUP.
    """

    stop_signal: int = 0
    rerun_requested: bool = False

    def catch_signals(self) -> AbstractContextManager[None]:
        """Catch SIGHUP, SIGINT and SIGTERM inside a `with` block, then restore the old handlers."""
        return temporary_handler(
            (signal.SIGHUP, signal.SIGINT, signal.SIGTERM), self._record_signal
        )

    def _record_signal(self, number: int) -> None:
        if number == signal.SIGHUP:
            self.rerun_requested = True
        else:
            self.stop_signal = number
