"""Test when the next reconcile pass is scheduled.

In a `PassResult`, `requeue_after` is the seconds until the next pass. With `backoff`, the delay
grows with each failure instead. `text` is the problem to report.
"""

from dataclasses import replace

import pytest

from orchestrator import status
from orchestrator.controller import next_pass
from orchestrator.controller.next_pass import Ending, PassResult
from orchestrator.model.outcome import Failure, Outcome
from orchestrator.model.plan import Plan, Reason
from orchestrator.reconcile.one_round import Result


def make_outcome(**more):
    return Outcome(run="1", playbook="osd.yml", **{"ok": True, **more})


def pass_result_for(result):
    """Return the PassResult for a result, without its copy of that result."""
    pass_result = next_pass.from_result(result)
    assert pass_result.result is result
    return replace(pass_result, result=None)


def test_a_converged_cluster_is_looked_at_again_at_the_resync():
    pass_result = pass_result_for(Result(plan=Plan(), outcome=make_outcome()))

    assert pass_result == PassResult(ending=Ending.CONVERGED, requeue_after=600.0)


@pytest.mark.parametrize(("planned", "again"), [(0.1, 5.0), (60.0, 60.0), (3600.0, 600.0)])
def test_the_plan_can_ask_for_an_earlier_pass(planned, again):
    pass_result = pass_result_for(Result(plan=Plan(replan_seconds=planned), outcome=make_outcome()))

    assert pass_result == PassResult(ending=Ending.CONVERGED, requeue_after=again)


def test_a_failed_run_backs_off_and_says_why():
    failure = Failure(host="n1", task="prepare", message="broken")

    pass_result = pass_result_for(
        Result(plan=Plan(), outcome=make_outcome(ok=False, failures=(failure,)))
    )

    assert pass_result == PassResult(ending=Ending.FAILED, backoff=True, text="n1: broken")


def test_a_cancelled_run_is_no_failure():
    pass_result = pass_result_for(
        Result(plan=Plan(), outcome=make_outcome(ok=False, canceled=True))
    )

    assert pass_result == PassResult(ending=Ending.CANCELED)


def test_a_transient_block_is_checked_soon_and_not_reported():
    reason = Reason(code="NoQuorum", message="electing", transient=True)

    pass_result = pass_result_for(Result(plan=Plan(blocked=(reason,))))

    assert pass_result == PassResult(ending=Ending.BLOCKED, requeue_after=5.0)


def test_a_lasting_block_is_reported_and_checked_less_often():
    passing = Reason(code="NoQuorum", message="electing", transient=True)
    lasting = Reason(code="NoDevices", message="no disk")

    pass_result = pass_result_for(Result(plan=Plan(blocked=(passing, lasting))))

    assert pass_result == PassResult(
        ending=Ending.BLOCKED, requeue_after=60.0, text="electing; no disk"
    )


def test_a_pause_of_the_upgrade_is_no_failure():
    paused = Reason(code="UpgradePaused", message="the upgrade is paused")

    pass_result = pass_result_for(Result(plan=Plan(blocked=(paused,)), outcome=make_outcome()))

    assert (pass_result.ending, pass_result.text) == (Ending.BLOCKED, "")


@pytest.mark.parametrize(
    ("host", "text"), [("n1", "n1: broken"), ("the-operator", "broken"), ("localhost", "broken")]
)
def test_a_failure_names_its_host_only_if_that_is_a_node(host, text):
    outcome = make_outcome(ok=False, failures=(Failure(host=host, task="", message="broken"),))

    assert pass_result_for(Result(plan=Plan(), outcome=outcome)).text == text
    assert status.end_of_pass_condition(Plan(), outcome).message == text
