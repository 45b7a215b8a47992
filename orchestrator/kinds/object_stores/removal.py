"""Plans what must be removed from Ceph after a CephObjectStore was deleted.

The plan removes the store's gateways, its realm and zone, and its pools.

- A "site" is the realm, zone group and zone of a store that uses a CephObjectZone.
- `cluster.creation_markers` has our markers of the resources that we created, or None if they are
  unknown.
- `UNKNOWN` is the reason to wait when such facts are missing.
"""

from typing import Any

from orchestrator.kinds import sites, takeover
from orchestrator.kinds.object_stores import external, host_removal, planning
from orchestrator.kinds.object_stores.rgw.gateways import belongs_to_store
from orchestrator.kinds.object_stores.rgw.pod_gateways import RGW
from orchestrator.kinds.object_stores.shared_pools import metadata_pool
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.pools import owners
from orchestrator.kinds.pools.planning import UNKNOWN
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.names import pod_gateway_id
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.subjects import Noun, Subject


def plan(child: Child[ObjectStoreSpec], facts: Facts) -> ObjectPlan:
    """Return the plan that removes a deleted CephObjectStore.

    The Ansible role refuses to remove a store that has buckets. We remove only pools that the
    manifest describes. Any other pool existed before the store, so it stays.
    """
    cluster = facts.cluster
    if (
        cluster is None
        or cluster.pools is None
        or (child.spec.zone.name and cluster.creation_markers is None)
    ):
        return ObjectPlan(blocked=(UNKNOWN,))
    if sites.is_external(child.key.name, cluster):
        return external.plan_removal(child)
    if child.spec.gateway.external_rgw_endpoints and not _has_gateways(child.key.name, facts):
        return ObjectPlan()
    if not facts.platform.deletes_like_rook:  # the cluster runs on hosts
        return host_removal.plan(child, facts, cluster)
    return _plan_in_kubernetes(child, cluster)


def _plan_in_kubernetes(child: Child[ObjectStoreSpec], cluster: Cluster) -> ObjectPlan:
    """Plan the removal in Kubernetes. If the store uses a CephObjectZone, its pools stay."""
    store = child.key.name
    if site := host_removal.served_site(child, cluster):
        if _has_gateway_user(store, cluster) or sites.site_of_store(store, cluster):
            return _removal(child, {"pools": [], **site.as_input}, cluster)
        return ObjectPlan()
    if sites.kind_with_name(store, cluster):
        # The realm, zone and pools of this name belong to other resources.
        return _leave_in_ceph(child, cluster) if _has_gateway_user(store, cluster) else ObjectPlan()
    return _plan_standalone_store(child, cluster)


def _has_gateways(store: str, facts: Facts) -> bool:
    return any(
        daemon.id == pod_gateway_id(store) or belongs_to_store(store, daemon.id)
        for _, daemon in facts.daemons(RGW)
    )


def _plan_standalone_store(child: Child[ObjectStoreSpec], cluster: Cluster) -> ObjectPlan:
    """Plan the removal of a store that uses no CephObjectZone known to us."""
    store = child.key.name
    spec = child.spec
    if shared := sites.shared_pool(store, cluster):  # pools that stores share are not deleted
        return _removal(child, {"pools": [], "shared_pool": shared}, cluster)
    if metadata_pool(spec.shared_pools) and _has_gateway_user(store, cluster):
        return _leave_in_ceph(child, cluster)
    manifest_pools = planning.manifest_pool_names(store, spec)
    has_pools = any(pool.name in manifest_pools for pool in cluster.pools or ())
    if has_pools and not owners.managed_pools(planning.KIND, store, cluster):
        return _leave_in_ceph(child, cluster)
    pools = (
        [] if spec.preserve_pools_on_delete else _pools_to_delete(store, manifest_pools, cluster)
    )
    has_pools_to_delete = any(pool.name in pools for pool in cluster.pools or ())
    if not _has_gateway_user(store, cluster) and not has_pools_to_delete:
        return ObjectPlan()
    if spec.zone.name:
        return ObjectPlan(blocked=(_unsupported_store_reason(store),))
    return _removal(child, {"pools": pools}, cluster)


def _leave_in_ceph(child: Child[ObjectStoreSpec], cluster: Cluster) -> ObjectPlan:
    """Plan to leave a store that we do not manage in Ceph, after a check for buckets.

    Buckets still block the deletion, because Kubernetes deletes Rook's gateways together with the
    resource.
    """
    store = child.key.name
    spec = child.spec
    if cluster.creation_markers is None:
        return ObjectPlan(blocked=(UNKNOWN,))
    if spec.zone.name and _has_gateway_user(store, cluster):
        return ObjectPlan(blocked=(_unsupported_store_reason(store),))
    shared = metadata_pool(spec.shared_pools)
    entry = {"name": store, **({"shared_pool": shared} if shared else {})}
    checks = {planning.ROLE: {"object_stores_removed": [entry]}}
    return takeover.leave_in_ceph(Subject(Noun.OBJECT_STORE, store), checks=checks)


def _removal(
    child: Child[ObjectStoreSpec], extra_options: dict[str, Any], cluster: Cluster
) -> ObjectPlan:
    """Return the plan that runs the removal. `extra_options` is more input for the Ansible role."""
    store = child.key.name
    reason = f"{child.key} was deleted"
    change = Change(action=Action.REMOVE, subject=Subject(Noun.OBJECT_STORE, store), reason=reason)
    user = RGW.traits.entity(pod_gateway_id(store))  # the Ceph user of the gateways' pods
    entry = {
        "name": store,
        **extra_options,
        "gateways": [{"id": pod_gateway_id(store)}],
        "settings": [
            {"section": option.section, "name": option.name}
            for option in cluster.config
            if option.section == user
        ],
    }
    return ObjectPlan(changes=(change,), roles={planning.ROLE: {"object_stores_removed": [entry]}})


def _pools_to_delete(store: str, manifest_pools: list[str], cluster: Cluster) -> list[str]:
    """Return the names of the pools to delete together with an object store.

    A pool from `manifest_pools` is included in each of these cases:

    - We created the pool for this store.
    - The pool is already gone. Its CRUSH rule may still need to be deleted.
    - We adopted the pool, and it is empty.
    - We adopted the pool, and `<store>.rgw.meta` exists. That metadata pool lets us check for
      buckets before we delete anything.
    """
    existing = {pool.name for pool in cluster.pools or ()}
    deletable = {
        pool.name
        for pool in owners.managed_pools(planning.KIND, store, cluster)
        if f"{store}.rgw.meta" in existing or owners.is_disposable(pool, cluster)
    }
    return [name for name in manifest_pools if name in deletable or name not in existing]


def _unsupported_store_reason(store: str) -> Reason:
    """Return the error for an object store that we cannot delete safely.

    This is a store in a zone that we did not set up. Only
    Rook can have created it, and we cannot check whether it still has buckets.
    """
    text = (
        f"object store {store}: it has a zone that was never Ready here. So "
        "nobody knows whether it still has buckets, and it stays; "
        "delete it with Rook or with Ceph's commands"
    )
    return Reason(code="ObjectStoreNotBuilt", message=text)


def _has_gateway_user(store: str, cluster: Cluster) -> bool:
    """Return whether the gateways' Ceph user still exists.

    The user is deleted last. So if the user exists, the store's removal is unfinished.
    """
    user = RGW.traits.entity(pod_gateway_id(store))
    return any(ceph_user.entity == user for ceph_user in cluster.auth)
