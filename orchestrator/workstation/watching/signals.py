"""Signals of `run --watch`: SIGHUP starts a run now, SIGTERM and SIGINT end the command."""

import signal
from contextlib import AbstractContextManager
from dataclasses import dataclass

from orchestrator.console.signals import temporary_handler


@dataclass(slots=True)
class Signals:
    """Remembers which signals the process has received.

    The fields are plain values, because a signal handler can set such values safely.

    `ended` is the number of the signal that ends the command, or 0. `again` is set by SIGHUP.
    """

    ended: int = 0
    again: bool = False

    def catch_signals(self) -> AbstractContextManager[None]:
        """Catch SIGHUP, SIGINT and SIGTERM inside a `with` block, then restore the old handlers."""
        return temporary_handler(
            (signal.SIGHUP, signal.SIGINT, signal.SIGTERM), self._record_signal
        )

    def _record_signal(self, number: int) -> None:
        if number == signal.SIGHUP:
            self.again = True
        else:
            self.ended = number
