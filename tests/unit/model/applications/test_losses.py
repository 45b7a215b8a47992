"""What Ceph has lost is called new and empty, before and after the run that makes it again.

`OBJECTS_WITH_POOL` has the CephBlockPool `images`, and `STEP` creates its lost pool again.
`pools.facts_with_pools` returns the facts of a cluster with the given pools. Its `intents` are the
records in the mons' store, or None if they could not be read.
"""

from dataclasses import replace
from datetime import UTC, datetime

from orchestrator import status
from orchestrator.ansible.arguments import variables
from orchestrator.kinds import all_resources, states
from orchestrator.kinds.pools import BLOCK_POOL
from orchestrator.model.applications import losses
from orchestrator.model.plan import Action, Change, Layout, ObjectPlan, Plan
from orchestrator.status import condition_times
from tests.fakes import pools
from tests.fakes.plans import plan_of_planner

NOON = datetime(2026, 1, 1, 12, tzinfo=UTC)
OBJECTS_WITH_POOL = pools.objects_with_pool_settings("CephBlockPool", {})
NOTHING_TO_DO = Plan()
LAYOUT = Layout(admin_host=next(iter(pools.facts_with_pools().hosts)))
CREATION = Change(action=Action.CREATE, subject="pool images", reason="3 replicas")
LOSS = replace(losses.mark(CREATION).loss, owner="CephBlockPool/images")
STEP = all_resources.merge_into_step([ObjectPlan(changes=(replace(CREATION, loss=LOSS),))], LAYOUT)
BEFORE = "pool images is gone from Ceph. It will be made again, new and empty: what it held is lost"
AFTER = (
    "pool images was gone from Ceph at 2026-01-01T11:00:00Z, so whatever replaces it starts new "
    "and empty: what it held is lost. This note stays for 7 days, or until "
    "`orchestrator dismiss NewAndEmpty`"
)


def after_the_run():
    """Return the facts after `STEP`: the pool exists, and the mons have a record of the loss."""
    records = variables.for_step(STEP, pools.facts_with_pools(), "").extra["objects_lost"][
        "records"
    ]
    stamp = {"written": "2026-01-01T11:00:00Z"}
    return pools.facts_with_pools(
        pools.IMAGES_POOL, intents={name: records[name] | stamp for name in records}
    )


def cluster_status(facts, plan=NOTHING_TO_DO, previous=None):
    """Return the status of the CephCluster after a pass that ended with these facts and plan."""
    condition = status.end_of_pass_condition(plan, None)
    return status.build_status(OBJECTS_WITH_POOL.cluster, facts, condition, previous or {}, NOON)


def new_and_empty_message(any_status):
    """Return the message of the condition NewAndEmpty, or None if the status lacks it."""
    return condition_times.find_condition(any_status, "NewAndEmpty").get("message")


def test_the_status_tells_before_the_run_and_only_once_after_a_failed_run():
    assert (
        new_and_empty_message(
            cluster_status(pools.facts_with_pools(intents={}), Plan(steps=(STEP,)))
        )
        == BEFORE
    )
    assert new_and_empty_message(cluster_status(after_the_run(), Plan(steps=(STEP,)))) == BEFORE


def test_the_plan_tells_after_the_run_while_the_manifest_has_the_resource():
    plan = plan_of_planner(all_resources.propose, OBJECTS_WITH_POOL, after_the_run(), LAYOUT)
    assert plan.converged
    assert [(notice.code, notice.message) for notice in plan.notices] == [("NewAndEmpty", AFTER)]
    assert not plan_of_planner(
        all_resources.propose, replace(OBJECTS_WITH_POOL, children=()), after_the_run(), LAYOUT
    ).notices


def test_the_status_tells_until_the_record_is_known_to_be_gone():
    before = cluster_status(after_the_run())
    assert new_and_empty_message(before) == AFTER
    assert (
        new_and_empty_message(cluster_status(pools.facts_with_pools(intents=None), previous=before))
        == AFTER
    )
    assert (
        new_and_empty_message(cluster_status(pools.facts_with_pools(intents={}), previous=before))
        is None
    )


def test_the_resource_has_the_condition_until_the_record_is_gone():
    def ready(facts):
        return states.ready_state(BLOCK_POOL, OBJECTS_WITH_POOL.children[0], facts)

    before = states.build_status(ready(after_the_run()), {}, 1, NOON)
    assert (before["phase"], new_and_empty_message(before)) == ("Ready", AFTER)
    waiting = states.State(phase=states.Phase.PROGRESSING)
    assert new_and_empty_message(states.build_status(waiting, before, 1, NOON)) == AFTER
    assert (
        new_and_empty_message(
            states.build_status(ready(pools.facts_with_pools(intents={})), before, 1, NOON)
        )
        is None
    )


def test_several_losses_are_one_note():
    (note,) = losses.notices((LOSS, replace(LOSS, subject="pool b")))
    assert note.message.startswith(
        "pool images, pool b are gone from Ceph. Each will be made again"
    )
