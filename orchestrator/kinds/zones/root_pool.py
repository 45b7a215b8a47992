"""Plans the pool `.rgw.root`, which must exist before the first realm."""

from orchestrator.kinds import sites
from orchestrator.kinds.object_stores import planning as stores
from orchestrator.kinds.object_stores import zone_pools
from orchestrator.kinds.pools import crush_roots, owners
from orchestrator.kinds.pools import planning as pools
from orchestrator.kinds.pools.spec import PoolSpec, Replicated
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.objects import Objects
from orchestrator.model.plan import ObjectPlan
from orchestrator.planning import stretch

_COPIES = 3


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """Plan to create the pool `.rgw.root`.

    The plan is empty if the pool already exists, or if a CephBlockPool defines it.
    """
    if zone_pools.has_root(facts) or sites.ROOT in map(pools.pool_name, wanted.of(pools.KIND)):
        return ObjectPlan()
    owner = owners.build_tag(sites.REALM, wanted.of(sites.REALM)[0].key.name)
    pool = zone_pools.metadata_pool(sites.ROOT, _settings(wanted, facts), owner)
    return pools.plan_pools([pool], facts.cluster, crush_roots.of_cluster(wanted))


def _settings(wanted: Objects, facts: Facts) -> PoolSpec:
    """Return the settings for the pool `.rgw.root`.

    Use the first `metadataPool` of a zone or store. If no manifest has a `metadataPool`,
    use Ceph's default pool size.
    """
    for one in (*wanted.of(sites.ZONE), *wanted.of(stores.KIND)):
        if described := dict(zone_pools.pools_in_spec(one.spec)).get("metadataPool"):
            return described
    if facts.cluster is None:
        return PoolSpec(replicated=Replicated(size=_COPIES))
    hosts = [osd.host for osd in facts.cluster.osds if osd.in_]
    copies = Replicated(size=_default_size(facts.cluster), require_safe_replica_size=False)
    domain = "host" if len(set(hosts)) >= copies.size else "osd"
    return PoolSpec(failure_domain=domain, replicated=copies)


def _default_size(cluster: Cluster) -> int:
    if cluster.tiebreaker:
        return 2 * stretch.COPIES_IN_ZONE
    sizes = (one.value for one in cluster.config if one.name == "osd_pool_default_size")
    return next((int(one) for one in sizes if one.isdecimal() and int(one)), _COPIES)
