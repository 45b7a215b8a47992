"""Plans the removal of a CephObjectStore from a cluster on hosts, outside Kubernetes."""

from collections.abc import Iterator
from typing import Any

from orchestrator.kinds.object_stores import gateways, options, planning
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.pools import owners, removal
from orchestrator.kinds.pools.spec import PoolSpec, Replicated
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.names import HostName, ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan

RGW = DaemonType.RGW


def plan(child: Child[ObjectStoreSpec], facts: Facts, cluster: Cluster) -> ObjectPlan:
    """The plan that removes the store, its gateways, and the pools that we created for it."""
    store, spec = child.key.name, child.spec
    own = owners.created_pools(planning.KIND, store, cluster)
    names = [pool.name for pool in own if pool.name != planning.ROOT]  # all stores share ROOT
    pools = [] if spec.preserve_pools_on_delete else names
    running = {daemon.id: host.name for host, daemon in gateways.existing_gateways(store, facts)}
    ids = sorted({*running, *_gateway_ids_with_keys(store, cluster)})
    if not pools and not ids:
        return ObjectPlan()
    reason = (
        removal.data_loss_message(pools, cluster) if pools else "its pools stay with their data"
    )
    change = Change(action=Action.REMOVE, subject=f"object store {store}", reason=reason)
    settings = options.ceph_conf_options(store, spec)
    entry: dict[str, Any] = {
        "name": store,
        "pools": pools,
        "gateways": [{"id": one, "settings": settings} for one in ids],
    }
    return ObjectPlan(
        changes=(change, *_gateway_removals(store, running)),
        roles={planning.ROLE: {"object_stores_removed": [entry]}},
        hosts={host: {} for host in running.values()},
    )


def _gateway_ids_with_keys(store: str, cluster: Cluster) -> Iterator[str]:
    """The ids of gateways that have a key in Ceph."""
    prefix = RGW.about.entity("")
    for one in cluster.auth:
        name = one.entity.removeprefix(prefix)
        if name != one.entity and gateways.belongs_to_store(store, name):
            yield name


def _gateway_removals(store: str, running: dict[str, HostName]) -> Iterator[Change]:
    for name, host in running.items():
        reason = f"object store {store} goes"
        yield Change(action=Action.REMOVE, subject=f"{RGW}.{name}", host=host, reason=reason)


def created_stores(facts: Facts) -> Iterator[Child[ObjectStoreSpec]]:
    """Yield a CephObjectStore for each store that we created, based on the pools' owner tags."""
    if facts.cluster is None:
        return
    pool = PoolSpec(replicated=Replicated(size=1))
    for name in owners.creator_names(planning.KIND, facts.cluster):
        if any(
            map(owners.was_taken_over, owners.managed_pools(planning.KIND, name, facts.cluster))
        ):
            continue
        stay = owners.must_preserve(owners.created_pools(planning.KIND, name, facts.cluster))
        spec = ObjectStoreSpec(metadata_pool=pool, data_pool=pool, preserve_pools_on_delete=stay)
        child = Child(key=ObjectKey(planning.KIND, facts.namespace, name), spec=spec)
        if plan(child, facts, facts.cluster).changes:
            yield child
