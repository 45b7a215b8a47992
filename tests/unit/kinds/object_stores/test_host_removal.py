"""Test what is removed from hosts when a CephObjectStore is deleted."""

from dataclasses import replace

from orchestrator.kinds.object_stores import host_removal, removal, zone_pools
from orchestrator.model.facts import AuthEntity
from tests.unit.kinds.object_stores.test_object_store_planning import POOLS, SMALLEST, child, room

THEIRS = tuple(replace(one, owner="") for one in POOLS)
OURS = tuple(replace(pool, owner="CephObjectStore=objects") for pool in POOLS)
USER = AuthEntity(entity="client.rgw.objects.a", caps={})


def removed(*pools, **more):
    found = room(*pools)
    found = replace(found, cluster=replace(found.cluster, auth=(USER,)))
    return removal.plan(child("objects", {**SMALLEST, **more}), found)


def test_a_store_goes_with_its_own_pools_and_its_gateways():
    plan = removed(*OURS)
    assert [one.subject for one in plan.changes] == ["object store objects"]
    (entry,) = plan.roles["object_stores"]["object_stores_removed"]
    assert sorted(entry["pools"]) == sorted(zone_pools.pool_names("objects"))
    assert [one["id"] for one in entry["gateways"]] == ["objects.a"]


def test_pools_stay_if_somebody_else_made_them_or_the_manifest_says_so():
    for plan in (removed(*THEIRS), removed(*OURS, preservePoolsOnDelete=True)):
        (entry,) = plan.roles["object_stores"]["object_stores_removed"]
        assert entry["pools"] == []
        assert plan.changes[0].reason == "its pools stay with their data"


def test_a_store_that_was_made_here_is_known_by_its_pools():
    assert [one.key.name for one in host_removal.created_stores(room(*OURS))] == ["objects"]
    assert list(host_removal.created_stores(room(*THEIRS))) == []
