"""An S3 user says so if its store cannot serve it."""

from dataclasses import replace

import pytest

from orchestrator.kinds import states
from orchestrator.kinds.object_stores import OBJECT_STORE_USER
from orchestrator.model.applications.store_contents import ObjectStores
from orchestrator.model.facts import Pool
from orchestrator.model.plan import ObjectPlan
from tests.unit.kinds.object_stores.test_object_users import user_alice
from tests.unit.kinds.pools.test_pool_planning import pool_facts


@pytest.mark.parametrize(
    ("owner", "layout", "phase"),
    [
        ("CephObjectStore=objects", {}, "Progressing"),
        ("CephObjectStore=other", {}, "Ready"),
        ("", {"class STANDARD of default-placement": "data:objects.buckets.data"}, "Progressing"),
        ("", {"class GLACIER of default-placement": "data:objects.GLACIER"}, "Ready"),
    ],
)
def test_a_user_is_not_ready_while_a_pool_of_its_store_has_stopped(owner, layout, phase):
    facts = pool_facts(Pool(id=1, name="data", owner=owner))
    stores = ObjectStores(layouts={"objects": layout})
    facts = replace(facts, cluster=replace(facts.cluster, stopped_pgs={1: 2}, object_stores=stores))
    state = states.compute_after_run(OBJECT_STORE_USER, user_alice(), ObjectPlan(), facts, ())
    assert state.phase == phase
