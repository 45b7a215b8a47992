"""Test what the statuses of resources say while a long step runs."""

import threading
from dataclasses import replace
from unittest import mock

import pytest

from orchestrator.controller.resources import outages, step_checks
from orchestrator.controller.resources.object_reports import Reporter
from orchestrator.controller.resources.object_work import ObjectWork, Planned
from orchestrator.controller.resources.object_writer import BEGUN, ObjectWriter
from orchestrator.controller.resources.step_checks import BEHIND_A_STEP, TRIED_AGAIN
from orchestrator.model.plan import Action, Change, ObjectPlan, Plan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.stores import StoreError
from tests.fakes import facts
from tests.unit.controller.test_object_passes import NO_ANSWER, pool_with_status

NOTHING = ObjectPlan()
CHANGES = ObjectPlan(
    changes=(Change(action=Action.CREATE, subject=Subject(Noun.POOL, "images"), reason="new"),)
)
DOWN = ObjectPlan(blocked=(Reason(code="NotServing", message="a is down", transient=True),))
REFUSED = ObjectPlan(blocked=(Reason(code="CannotStartAgain", message="no room"),))
READY, FAILED = pool_with_status("Ready"), pool_with_status("Failure", "no image")


def edited(resource):
    return replace(resource, raw={**resource.raw, "metadata": {"generation": 2}})


def planned(resource, plan):
    plans = Plan(resources={resource.child.key: plan})
    seen = facts.healthy_cluster()
    return Planned(valid=[resource], removable=(), wanted=None, facts=seen, plan=plans)


def written_by_a_check(in_step, resource, plan_now, cluster_status=None, write=step_checks.check):
    store, managed = mock.MagicMock(), mock.MagicMock()
    store.read_admin_resources.return_value = [resource]
    managed.statuses.get.return_value = cluster_status or {}
    writer = ObjectWriter(objects=store, write_event=mock.Mock())
    reporter = Reporter(writer=writer, managed=managed)
    work = ObjectWork(
        writer=writer, removals=None, reporter=reporter, managed=managed, cluster=None
    )

    with mock.patch.object(
        ObjectWork, "plan_without_effects", return_value=planned(resource, plan_now)
    ):
        write(work, planned(FAILED if resource is FAILED else READY, in_step))

    states = [call.args[1] for call in store.write_status.call_args_list]
    return [(state.phase, state.message) for state in states]


@pytest.mark.parametrize(
    ("in_step", "resource", "plan_now", "expected"),
    [
        (NOTHING, READY, NOTHING, ("Ready", "")),
        (NOTHING, READY, DOWN, ("Progressing", "a is down")),
        (NOTHING, READY, CHANGES, ("Progressing", BEHIND_A_STEP.message)),
        (NOTHING, FAILED, NOTHING, ("Ready", "")),
        (NOTHING, edited(READY), NOTHING, ("Progressing", BEHIND_A_STEP.message)),
        (NOTHING, edited(READY), REFUSED, ("Failure", f"{BEHIND_A_STEP.message}; no room")),
        (CHANGES, READY, NOTHING, ("Progressing", BEGUN.message)),
        (CHANGES, READY, DOWN, ("Progressing", f"{BEGUN.message}; a is down")),
        (CHANGES, READY, REFUSED, ("Progressing", BEGUN.message)),
        (CHANGES, edited(FAILED), CHANGES, ("Progressing", BEHIND_A_STEP.message)),
        (CHANGES, FAILED, CHANGES, ("Failure", f"{TRIED_AGAIN}no image")),
    ],
)
def test_a_status_follows_the_facts_during_a_step(in_step, resource, plan_now, expected):
    assert written_by_a_check(in_step, resource, plan_now) == [expected]


@pytest.mark.parametrize(
    ("plan", "expected"), [(NOTHING, ("Ready", "")), (CHANGES, ("Progressing", BEGUN.message))]
)
def test_a_resource_is_not_ready_when_its_repair_begins(plan, expected):
    assert written_by_a_check(plan, READY, plan, write=step_checks.report_beginning) == [expected]


@pytest.mark.parametrize(
    ("plan", "expected"), [(NOTHING, []), (CHANGES, [("Progressing", BEGUN.message)])]
)
def test_a_good_step_ends_the_failure_of_what_it_changed(plan, expected):
    assert written_by_a_check(plan, FAILED, plan, write=step_checks.withdraw_failures) == expected


def test_a_quorum_that_is_lost_during_a_step_takes_ready_away():
    written = written_by_a_check(NOTHING, READY, NOTHING, NO_ANSWER["status"])
    assert written == [("Progressing", outages.UNANSWERED.message)]


@pytest.mark.parametrize("error", [StoreError("no answer"), ValueError("a bug")])
def test_checks_go_on_after_an_error_and_end_with_the_step(error):
    callers, called_twice = [], threading.Event()

    def check():
        callers.append(threading.current_thread())
        if len(callers) == 1:
            raise error
        called_twice.set()

    with step_checks.repeating(check, seconds=0.001):
        assert called_twice.wait(30)

    assert not callers[0].is_alive()


def test_a_try_that_follows_one_that_was_cut_off_is_named_once():
    message = f"{TRIED_AGAIN}no image"
    plan = step_checks._under_way(CHANGES, last_failure=message)
    assert [reason.message for reason in plan.blocked] == [message]
