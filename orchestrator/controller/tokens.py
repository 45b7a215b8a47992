"""Tokens that cancel the reconcile pass of one cluster without affecting other clusters."""

import threading
from dataclasses import dataclass, field


class CanceledError(Exception):
    """The reconcile pass was cancelled.

    Its changes are not undone. The next pass continues from that state.
    """


@dataclass(slots=True)
class Token:
    """Tells a reconcile pass whether it was cancelled, and why. Each pass has its own token."""

    _event: threading.Event = field(default_factory=threading.Event)
    reason: str = ""

    @property
    def canceled(self) -> bool:
        return self._event.is_set()

    def cancel(self, reason: str) -> None:
        """Cancel the reconcile pass. A second call does not replace the first reason."""
        if not self._event.is_set():
            self.reason = reason
            self._event.set()

    def check(self) -> None:
        """Raise CanceledError if the reconcile pass is cancelled.

        This is called before each playbook.
        """
        if self._event.is_set():
            raise CanceledError(self.reason)

    def sleep(self, seconds: float) -> None:
        """Sleep for the given seconds, but return early if the reconcile pass is cancelled."""
        self._event.wait(seconds)


@dataclass(slots=True)
class Cancellation:
    """Creates a cancellation token for each reconcile pass of one cluster.

    `token` belongs to the most recent pass. `ended` is the reason that was passed to `end`.
    """

    token: Token = field(default_factory=Token)
    ended: str = ""

    def begin(self) -> Token:
        """Create the cancellation token for a new reconcile pass.

        If `end` was called before, the new token is already cancelled.
        """
        self.token = Token()
        if self.ended:
            self.token.cancel(self.ended)
        return self.token

    def end(self, reason: str) -> None:
        """Cancel the current reconcile pass and all future passes."""
        self.ended = reason
        self.token.cancel(reason)

    def check(self) -> None:
        self.token.check()

    def canceled(self) -> bool:
        return self.token.canceled

    def sleep(self, seconds: float) -> None:
        self.token.sleep(seconds)
