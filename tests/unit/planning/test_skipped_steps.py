"""Test which steps continue after a step has failed.

`tried` is the step that failed, and `left` has the steps that stay in the plan. `drop_failed_steps`
gets a map from the key of each failed change to its error message.
"""

import pytest

from orchestrator.model.phases import Phase
from orchestrator.model.plan import AbsentStep, Action, Change, ConfigStep, MonStep, Plan
from orchestrator.planning import skipped_steps
from tests.fakes import facts


def make_step(kind, *subjects, **more):
    """Return a step of the class `kind`, with one change for each subject."""
    changes = tuple(Change(action=Action.SET, subject=name, reason="as asked") for name in subjects)
    base = {"changes": changes, "fsid": facts.OUR_FSID, "mons": facts.MONS, "admin_host": "store-a"}
    return kind(phase=Phase.SETTINGS, **base, **more)


MON = make_step(MonStep, "mon.d", targets=(), new_cluster=False)
OPTION = make_step(ConfigStep, "config osd/x")
OPTIONS = make_step(ConfigStep, "config osd/x", "config osd/y")
MON_GOES = make_step(AbsentStep, "mon.b", removed_from_monmap=("b",))
MGR_GOES = make_step(AbsentStep, "mgr.c")


@pytest.mark.parametrize(
    ("steps", "tried", "left"),
    [
        ((OPTION, MGR_GOES), OPTION, (MGR_GOES,)),
        ((OPTIONS, MGR_GOES), OPTION, (OPTIONS, MGR_GOES)),
        ((MON, OPTION, MON_GOES, MGR_GOES), MON, (OPTION, MGR_GOES)),
        ((MON, OPTION, MON_GOES), OPTION, (MON, MON_GOES)),
    ],
    ids=["others go on", "a new change is tried", "the majority waits for each mon", "mons go on"],
)
def test_other_steps_continue_unless_they_rely_on_the_failed_one(steps, tried, left):
    plan = skipped_steps.drop_failed_steps(
        Plan(steps=steps), dict.fromkeys(skipped_steps.change_keys(tried), "no")
    )

    assert plan.steps == left
    assert [reason.code for reason in plan.blocked] == (
        [] if tried not in steps else ["StepFailed"]
    )


def test_a_step_that_was_given_up_is_reported_with_its_cause():
    (reason,) = skipped_steps.drop_failed_steps(
        Plan(steps=(OPTION,)), dict.fromkeys(skipped_steps.change_keys(OPTION), "it is taken back")
    ).blocked

    assert (
        reason.message == "set config osd/x is left out, as its step has failed: it is taken back"
    )
    assert not reason.transient
