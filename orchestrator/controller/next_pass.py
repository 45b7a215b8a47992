"""Decides when the next reconcile pass of a cluster starts.

This module does no I/O.
"""

from dataclasses import dataclass, replace
from enum import StrEnum

from orchestrator.model.outcome import status_text
from orchestrator.reconcile.one_round import Result
from orchestrator.status import format_reason

RESYNC_SECONDS = 600.0
"""An up-to-date cluster is reconciled again after this time, even if nothing has changed."""

TRANSIENT_SECONDS = 5.0
BLOCKED_SECONDS = 60.0
DEPENDENTS_SECONDS = 10.0
"""The retry interval while dependent resources block a cluster's deletion, as in Rook."""


class Ending(StrEnum):
    """How a reconcile pass ended.

    The Prometheus metric `ceph_orchestrator_passes` uses these values in a label.
    """

    CONVERGED = "converged"
    BLOCKED = "blocked"
    FAILED = "failed"
    CANCELED = "canceled"
    SKIPPED = "skipped"
    INVALID = "invalid"
    GONE = "gone"
    ERROR = "error"


@dataclass(frozen=True, slots=True, kw_only=True)
class PassResult:
    """How a reconcile pass of the operator ended, and when the next pass starts.

    - `requeue_after`: the seconds until the next pass. With None, the next pass needs a trigger,
      such as an edit of the CephCluster.
    - `backoff`: if True, `requeue_after` is ignored and the delay grows with each failure
    - `result`: the Result of `converge`; None if the pass ended before that call
    """

    ending: Ending
    requeue_after: float | None = None
    backoff: bool = False
    text: str = ""
    result: Result | None = None


def from_result(result: Result) -> PassResult:
    """Return a PassResult that says how a reconcile pass ended and when the next one starts."""
    return replace(_classify_result(result), result=result)


def _classify_result(result: Result) -> PassResult:
    if result.outcome and result.outcome.canceled:
        return PassResult(ending=Ending.CANCELED)
    if result.failed and result.outcome:
        text = status_text(result.outcome.failures)
        return PassResult(ending=Ending.FAILED, backoff=True, text=text)
    if result.plan.steps:
        return PassResult(ending=Ending.BLOCKED, requeue_after=TRANSIENT_SECONDS)
    if result.plan.blocked:
        text = "; ".join(map(format_reason, result.plan.blocked))
        is_transient = all(reason.transient for reason in result.plan.blocked)
        pause = TRANSIENT_SECONDS if is_transient else BLOCKED_SECONDS
        is_harmless = all(
            why.is_harmless or why.code == "UpgradePaused" for why in result.plan.blocked
        )
        return PassResult(
            ending=Ending.BLOCKED, requeue_after=pause, text="" if is_harmless else text
        )
    delay = max(TRANSIENT_SECONDS, result.plan.replan_seconds or RESYNC_SECONDS)
    return PassResult(ending=Ending.CONVERGED, requeue_after=min(RESYNC_SECONDS, delay))
