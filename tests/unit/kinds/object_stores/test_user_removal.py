"""Test what is removed when a CephObjectStoreUser is deleted.

`user_alice()` is the user, and `store_facts(*STORE_POOLS)` returns facts with the pools of its
store. `made` has our markers in the mons of what we created; None means unknown. A user's marker is
`<hash of its settings>-<id of the store's META_POOL pool>`.
"""

from dataclasses import replace

from orchestrator.kinds.object_stores.s3_users import user_removal
from tests.unit.kinds.object_stores.test_object_store_planning import STORE_POOLS, store_facts
from tests.unit.kinds.object_stores.test_object_users import META_POOL, user_alice

USER_MARKERS = {"CephObjectStoreUser/objects/alice": f"5e-{META_POOL.id}"}


def plan_user_deletion(*pools, made):
    """Return the plan that deletes alice from a cluster with these pools and markers."""
    cluster_facts = store_facts(*pools)
    return user_removal.plan(
        user_alice(), replace(cluster_facts, cluster=replace(cluster_facts.cluster, made=made))
    )


def test_a_user_that_was_made_goes():
    plan = plan_user_deletion(*STORE_POOLS, made=USER_MARKERS)
    assert [change.subject for change in plan.changes] == ["user alice of object store objects"]
    entry = {"name": "alice", "store": "objects"}
    assert plan.roles == {"object_users": {"object_users_removed": [entry]}}


def test_without_the_user_or_its_store_nothing_is_left():
    assert plan_user_deletion(*STORE_POOLS, made={}).changes == ()
    assert plan_user_deletion(made=USER_MARKERS).changes == ()


def test_an_unknown_user_is_not_taken_for_gone():
    assert [reason.code for reason in plan_user_deletion(*STORE_POOLS, made=None).blocked] == [
        "ObjectUsersUnknown"
    ]
