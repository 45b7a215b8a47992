"""Plans what must be removed from Ceph after a CephObjectStore was deleted.

The plan removes the store's gateways, its realm and zone, and its pools.
"""

from orchestrator.kinds import takeover
from orchestrator.kinds.object_stores import host_removal, planning
from orchestrator.kinds.object_stores.pod_gateways import RGW, daemon_id
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.object_stores.unbuilt import shares_pools
from orchestrator.kinds.pools import owners
from orchestrator.kinds.pools.planning import UNKNOWN
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason


def plan(child: Child[ObjectStoreSpec], facts: Facts) -> ObjectPlan:
    """The plan that removes a deleted CephObjectStore.

    The Ansible role refuses to remove a store that has buckets. A pool is not removed if the
    manifest does not describe it, because that pool existed before the store.
    """
    store, spec, cluster = child.key.name, child.spec, facts.cluster
    if cluster is None or cluster.pools is None:
        return ObjectPlan(blocked=(UNKNOWN,))
    if not facts.in_kubernetes:
        return host_removal.plan(child, facts, cluster)
    described = planning.described(store, spec)
    there = any(pool.name in described for pool in cluster.pools)
    if there and not owners.managed(planning.KIND, store, cluster):
        return takeover.left_alone(cluster, UNKNOWN)
    pools = [] if spec.preserve_pools_on_delete else _deletable(store, described, cluster)
    if not _left(store, pools, cluster):
        return ObjectPlan()
    if spec.zone.name or shares_pools(spec):
        return ObjectPlan(blocked=(_elsewhere(store),))
    reason = f"{child.key} was deleted"
    change = Change(action=Action.REMOVE, subject=f"object store {store}", reason=reason)
    user = RGW.about.entity(daemon_id(store))
    entry = {
        "name": store,
        "pools": pools,
        "gateways": [{"id": daemon_id(store)}],
        "settings": [
            {"section": one.section, "name": one.name}
            for one in cluster.config
            if one.section == user
        ],
    }
    return ObjectPlan(changes=(change,), roles={planning.ROLE: {"object_stores_removed": [entry]}})


def _deletable(store: str, described: list[str], cluster: Cluster) -> list[str]:
    """The `described` pools to delete. Missing pools count, as their CRUSH rule may remain.

    Pools of others stay. Without the pool that lists the buckets, nothing shows whether the store
    is empty. A pool that was taken over then stays too, unless it has no objects.
    """
    there = {pool.name for pool in cluster.pools or ()}
    own = {
        pool.name
        for pool in owners.managed(planning.KIND, store, cluster)
        if f"{store}.rgw.meta" in there or owners.is_disposable(pool, cluster)
    }
    return [name for name in described if name in own or name not in there]


def _elsewhere(store: str) -> Reason:
    """The reason not to delete a store that uses `spec.zone` or `spec.sharedPools`.

    Only Rook creates stores with these fields. We cannot check whether they still have buckets.
    """
    text = (
        f"object store {store}: spec.zone and spec.sharedPools are not built yet, so nobody knows "
        "whether it still has buckets, and it stays; delete it with Rook or with Ceph's commands"
    )
    return Reason(code="ObjectStoreNotBuilt", message=text)


def _left(store: str, pools: list[str], cluster: Cluster) -> bool:
    """Whether any of `pools` or the gateways' Ceph user still exists. The user is removed last."""
    user = RGW.about.entity(daemon_id(store))
    there = {pool.name for pool in cluster.pools or ()}
    return any(one.entity == user for one in cluster.auth) or not there.isdisjoint(pools)
