"""Follows a stored request for an OSD or a host, as `osd drain --wait` does."""

from collections.abc import Callable

from orchestrator.model.plan import Plan
from orchestrator.planning.decommissioning.request_change import RequestChange
from orchestrator.reconcile.converge import WaitLimit
from orchestrator.reconcile.one_round import Result

SHORTEST_PAUSE, LONGEST_PAUSE = 2.0, 30.0
STALLED_SECONDS = 120.0
"""How long to go on while the plan has no steps, and no temporary problem to wait for."""

STUCK = frozenset({"OsdDataCannotMove", "OsdNotStopped"})


def follow(
    proposal: RequestChange,
    run: Callable[[], Result],
    patience: WaitLimit,
    on_wait: Callable[[Plan], None],
) -> Result:
    """Repeat `run` until the request is done, is stuck, or the time is over.

    Between two runs nobody holds the cluster's lock, while Ceph moves the data.
    """
    began = last_progress = patience.clock()
    while True:
        result, now = run(), patience.clock()
        if result.plan.steps or any(reason.transient for reason in result.plan.blocked):
            last_progress = now
        is_late = now - began >= patience.seconds or now - last_progress > STALLED_SECONDS
        if is_late or result.failed or is_stuck(result.plan) or _has_ended(proposal, result):
            return result
        on_wait(result.plan)
        patience.sleep(min(max(SHORTEST_PAUSE, (now - began) / 20), LONGEST_PAUSE))


def is_stuck(plan: Plan) -> bool:
    return any(reason.code in STUCK for reason in plan.blocked)


def _has_ended(proposal: RequestChange, result: Result) -> bool:
    if (facts := result.facts) is None:
        return False
    return proposal.is_carried_out(result.plan, facts) or proposal.is_overruled(facts)
