"""Test what is removed from hosts when a CephObjectStore is deleted.

STORE_POOLS are those of the store `objects`, and MINIMAL_STORE_SPEC is a minimal spec for it. A
pool's `owner` is the tag that we put on it; it is empty if somebody else made the pool.
"""

from dataclasses import replace

from orchestrator.kinds.object_stores import host_removal, removal, zone_pools
from orchestrator.model.facts import AuthEntity
from tests.unit.kinds.object_stores.test_object_store_planning import (
    MINIMAL_STORE_SPEC,
    STORE_POOLS,
    make_store,
    store_facts,
)

FOREIGN_POOLS = tuple(replace(pool, owner="") for pool in STORE_POOLS)
OUR_POOLS = tuple(replace(pool, owner="CephObjectStore=objects") for pool in STORE_POOLS)
USER = AuthEntity(entity="client.rgw.objects.a", caps={})


def plan_store_deletion(*pools, **more):
    """Return the deletion plan for a store with these pools and these further spec fields."""
    cluster_facts = store_facts(*pools)
    cluster_facts = replace(cluster_facts, cluster=replace(cluster_facts.cluster, auth=(USER,)))
    return removal.plan(make_store("objects", {**MINIMAL_STORE_SPEC, **more}), cluster_facts)


def test_a_store_goes_with_its_own_pools_and_its_gateways():
    plan = plan_store_deletion(*OUR_POOLS)
    assert [change.subject for change in plan.changes] == ["object store objects"]
    (entry,) = plan.roles["object_stores"]["object_stores_removed"]
    assert sorted(entry["pools"]) == sorted(zone_pools.pool_names("objects"))
    assert [gateway["id"] for gateway in entry["gateways"]] == ["objects.a"]


def test_pools_stay_if_somebody_else_made_them_or_the_manifest_says_so():
    for plan in (
        plan_store_deletion(*FOREIGN_POOLS),
        plan_store_deletion(*OUR_POOLS, preservePoolsOnDelete=True),
    ):
        (entry,) = plan.roles["object_stores"]["object_stores_removed"]
        assert entry["pools"] == []
        assert plan.changes[0].reason == "its pools stay with their data"


def test_a_store_that_was_made_here_is_known_by_its_pools():
    assert [store.key.name for store in host_removal.created_stores(store_facts(*OUR_POOLS))] == [
        "objects"
    ]
    assert list(host_removal.created_stores(store_facts(*FOREIGN_POOLS))) == []
