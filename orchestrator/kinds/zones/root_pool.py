"""Plans the pool `.rgw.root`, which must exist before the first realm."""

from orchestrator.kinds import sites
from orchestrator.kinds.object_stores import zone_pools
from orchestrator.kinds.pools import crush_roots, owners
from orchestrator.kinds.pools import planning as pools
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Objects
from orchestrator.model.plan import ObjectPlan
from orchestrator.shared.stored import RGW_ROOT_POOL


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """Plan to create the pool `.rgw.root`.

    The plan is empty if the pool already exists, or if a CephBlockPool defines it. Otherwise the
    first realm is recorded as the pool's owner. `wanted.of(kind)` lists the resources of a kind.
    """
    if zone_pools.has_root(facts) or RGW_ROOT_POOL in map(pools.pool_name, wanted.of(pools.KIND)):
        return ObjectPlan()
    owner = owners.build_tag(sites.REALM, wanted.of(sites.REALM)[0].key.name)
    pool = zone_pools.metadata_pool(RGW_ROOT_POOL, zone_pools.root_settings(wanted, facts), owner)
    return pools.plan_pools([pool], facts.cluster, crush_roots.root_for_cluster(wanted))
