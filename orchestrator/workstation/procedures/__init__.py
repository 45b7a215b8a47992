"""What commands do besides a run: store a request in the mons, and follow it to its end.

Nothing here prints or exits, so the simulation can call it too. `planning` makes the decisions.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from orchestrator.model.outcome import Outcome


class BlockedError(Exception):
    """The procedure cannot go on now. The message says why, and what to do."""


class FailedError(Exception):
    """A playbook has failed, or `signal` has interrupted it. The message may give advice."""

    def __init__(self, outcome: Outcome, signal: int, advice: str = "") -> None:
        super().__init__(advice)
        self.outcome, self.signal = outcome, signal
