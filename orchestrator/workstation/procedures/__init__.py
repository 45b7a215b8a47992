"""Implements the commands other than `run`, such as reboots, restarts, backups and recovery.

Many of them store a request in the mons' config-key store, and wait until it is done. Nothing here
prints or exits, so the simulation tests can call it too. The decisions are made in `planning`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from orchestrator.model.outcome import Outcome


class BlockedError(Exception):
    """The procedure cannot continue now. The message says why, and what to do."""


class FailedError(Exception):
    """A playbook has failed, or `signal` has interrupted it. The message may give advice."""

    def __init__(self, outcome: Outcome, signal: int, advice: str = "") -> None:
        super().__init__(advice)
        self.outcome = outcome
        self.signal = signal
