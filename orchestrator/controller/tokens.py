"""Cancellation tokens. They cancel the pass of one cluster without affecting other clusters."""

import threading
from dataclasses import dataclass, field


class CanceledError(Exception):
    """The pass was cancelled. What it has done stays, and the next pass continues from there."""


@dataclass(slots=True)
class Token:
    """Tells a pass whether it was cancelled, and why. Each pass has its own token."""

    _event: threading.Event = field(default_factory=threading.Event)
    reason: str = ""

    @property
    def canceled(self) -> bool:
        return self._event.is_set()

    def cancel(self, reason: str) -> None:
        """Cancel the pass. If it is cancelled twice, the first reason counts."""
        if not self._event.is_set():
            self.reason = reason
            self._event.set()

    def check(self) -> None:
        """Raise CanceledError if the pass is cancelled. This is called before each playbook."""
        if self._event.is_set():
            raise CanceledError(self.reason)

    def sleep(self, seconds: float) -> None:
        """Sleep, but wake up when the pass is cancelled."""
        self._event.wait(seconds)


@dataclass(slots=True)
class Rights:
    """Creates a cancellation token for each reconcile pass of one cluster.

    `token` belongs to the most recent pass.
    """

    token: Token = field(default_factory=Token)
    ended: str = ""

    def begin(self) -> Token:
        """Make the token for a new pass. It is already cancelled if `end` was called."""
        self.token = Token()
        if self.ended:
            self.token.cancel(self.ended)
        return self.token

    def end(self, reason: str) -> None:
        """Cancel this pass and all later ones."""
        self.ended = reason
        self.token.cancel(reason)

    def check(self) -> None:
        self.token.check()

    def canceled(self) -> bool:
        return self.token.canceled

    def sleep(self, seconds: float) -> None:
        self.token.sleep(seconds)
