"""Waits until a stored request for an OSD or a host is done, as in `osd drain --wait`."""

from collections.abc import Callable

from orchestrator.model.plan import Plan
from orchestrator.planning.decommissioning.request_change import RequestChange
from orchestrator.reconcile.converge import WaitLimit
from orchestrator.reconcile.one_round import Result

SHORTEST_PAUSE, LONGEST_PAUSE = 2.0, 30.0
STALLED_SECONDS = 120.0
"""How long to keep waiting while the plan has neither steps nor a temporary blocker."""

STUCK_CODES = frozenset({"OsdDataCannotMove", "OsdNotStopped", "RebuildBlocked"})


def run_until_done(
    proposal: RequestChange,
    run: Callable[[], Result],
    wait_limit: WaitLimit,
    on_wait: Callable[[Plan], None],
) -> Result:
    """Repeat `run` until the request is done or stuck, or the timeout expires.

    The cluster's lock is released between two runs, while Ceph moves the data.
    """
    began = last_progress = wait_limit.clock()
    while True:
        result = run()
        now = wait_limit.clock()
        if result.plan.steps or result.plan.worth_waiting_for:
            last_progress = now
        timed_out = now - began >= wait_limit.seconds or now - last_progress > STALLED_SECONDS
        if timed_out or result.failed or is_stuck(result.plan) or _has_ended(proposal, result):
            return result
        on_wait(result.plan)
        pause = (now - began) / 20  # the longer the work takes, the less often we check
        wait_limit.sleep(min(max(SHORTEST_PAUSE, pause), LONGEST_PAUSE))


def is_stuck(plan: Plan) -> bool:
    return any(reason.code in STUCK_CODES and not reason.transient for reason in plan.blocked)


def _has_ended(proposal: RequestChange, result: Result) -> bool:
    if (facts := result.facts) is None:
        return False
    return proposal.is_carried_out(result.plan, facts) or proposal.is_overruled(facts)
