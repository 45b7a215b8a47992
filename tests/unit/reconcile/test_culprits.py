"""A resource that makes a planner raise is left out of the plan, and the others are planned.

`INVALID_POOL` has no spec, so its planner raises. The mode `planner.Resources` plans only child
resources; its argument lists those to remove.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import all_resources
from orchestrator.kinds.pools import BLOCK_POOL
from orchestrator.model import defects
from orchestrator.model.objects import Objects
from orchestrator.reconcile import planner
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.filesystems.test_filesystem_planning import mds_host_facts
from tests.unit.kinds.test_states import make_pool

VALID_POOL, INVALID_POOL = make_pool("good"), replace(make_pool("bad"), spec=None)


@pytest.mark.parametrize("mode", [None, planner.Resources()])
def test_the_others_get_the_plan_that_they_would_have_alone(mode):
    def plan(*children):
        objects = Objects(cluster=make_ceph_cluster(), children=children)
        return planner.plan(objects, mds_host_facts(), planner.Memory(mode=mode))

    both, alone = plan(INVALID_POOL, VALID_POOL), plan(VALID_POOL)
    (reason,) = set(both.blocked) - set(alone.blocked)
    assert alone.steps
    assert both.steps == alone.steps
    assert (reason.code, reason.object) == ("ObjectNotReady", INVALID_POOL.key)
    assert "AttributeError in " in reason.message


def test_a_removal_that_raises_holds_up_no_new_pool(monkeypatch):
    monkeypatch.setattr(all_resources, "CHILDREN", [replace(BLOCK_POOL, remove=lambda *_: 1 / 0)])
    memory = planner.Memory(mode=planner.Resources((make_pool("deleted"),)))
    plan = planner.plan(
        Objects(cluster=make_ceph_cluster(), children=(VALID_POOL,)), mds_host_facts(), memory
    )
    assert plan.resources[VALID_POOL.key].changes
    assert [reason.object.name for reason in plan.blocked] == ["deleted"]


def test_of_two_that_fail_only_together_the_later_is_blamed():
    # The function divides by zero only if it gets both "b" and "d".
    culprits = defects.find_culprits("abcde", lambda some: 1 / (not {"b", "d"} <= set(some)))
    assert [name for name, _ in culprits] == ["d"]


def test_an_exception_that_no_resource_causes_is_raised():
    with pytest.raises(ZeroDivisionError):
        defects.find_culprits("ab", lambda _: 1 / 0)


def test_the_text_of_an_exception_is_never_shown():
    assert "hunter2" not in defects.describe(ValueError("hunter2"))
