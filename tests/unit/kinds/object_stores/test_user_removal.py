"""Test what is removed when a CephObjectStoreUser is deleted."""

from dataclasses import replace

from orchestrator.kinds.object_stores.s3_users import user_removal
from tests.unit.kinds.object_stores.test_object_store_planning import POOLS, room
from tests.unit.kinds.object_stores.test_object_users import META, alice

MADE = {"CephObjectStoreUser/objects/alice": f"5e-{META.id}"}


def removed(*pools, made):
    found = room(*pools)
    return user_removal.plan(alice(), replace(found, cluster=replace(found.cluster, made=made)))


def test_a_user_that_was_made_goes():
    plan = removed(*POOLS, made=MADE)
    assert [one.subject for one in plan.changes] == ["user alice of object store objects"]
    entry = {"name": "alice", "store": "objects"}
    assert plan.roles == {"object_users": {"object_users_removed": [entry]}}


def test_without_the_user_or_its_store_nothing_is_left():
    assert removed(*POOLS, made={}).changes == ()
    assert removed(made=MADE).changes == ()


def test_an_unknown_user_is_not_taken_for_gone():
    assert [one.code for one in removed(*POOLS, made=None).blocked] == ["ObjectUsersUnknown"]
