"""Plans the removal of a CephObjectStore from a cluster on hosts, outside Kubernetes.

A store is standalone, with a realm, zone group and zone of its own name, or it serves the zone of a
CephObjectZone. A `Site` names the realm, zone group and zone in the second case. The module `sites`
reads what we have stored about that in the mons' config-key store.
"""

from collections.abc import Iterator
from typing import Any

from orchestrator.kinds import known, sites
from orchestrator.kinds.daemon_sets import on_hosts
from orchestrator.kinds.object_stores import planning
from orchestrator.kinds.object_stores.rgw import gateways, options
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec, Zone
from orchestrator.kinds.pools import owners, removal
from orchestrator.kinds.pools.spec import PoolSpec, Replicated
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.names import HostName, ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared.stored import EXTERNAL_STORE, RGW_ROOT_POOL, STORE_LAYOUT, ZONE_STORE

RGW = DaemonType.RGW


def plan(child: Child[ObjectStoreSpec], facts: Facts, cluster: Cluster) -> ObjectPlan:
    """Return the plan that removes the store, its gateways, and the pools we created for it."""
    store = child.key.name
    spec = child.spec
    site = served_site(child, cluster)
    # `kind_with_name` looks for a realm, zone group or zone resource with the store's name.
    if not site and sites.kind_with_name(store, cluster):
        return ObjectPlan()  # the realm, zone and pools of this name belong to other resources
    created = () if site else owners.created_pools(planning.KIND, store, cluster)
    # All stores share the root pool.
    own_pool_names = [pool.name for pool in created if pool.name != RGW_ROOT_POOL]
    pools_to_delete = [] if spec.preserve_pools_on_delete else own_pool_names
    existing = tuple(gateways.existing_gateways(store, facts))
    gateway_hosts = {daemon.id: host.name for host, daemon in existing}
    ids = sorted({*gateway_hosts, *_gateway_ids_with_keys(store, cluster)})
    shared_pool = sites.shared_pool(store, cluster)
    # `sites.site_of_store` finds our stored entry that ties the store to a CephObjectZone.
    if not (pools_to_delete or ids or shared_pool or sites.site_of_store(store, cluster)):
        return ObjectPlan()
    if pools_to_delete:
        reason = removal.data_loss_message(pools_to_delete, cluster)
    elif site:
        reason = f"its data belongs to the zone {site.zone}"
    else:
        reason = "its pools stay with their data"
    change = Change(action=Action.REMOVE, subject=Subject(Noun.OBJECT_STORE, store), reason=reason)
    settings = options.ceph_conf_options(store, spec, site)
    entry: dict[str, Any] = {
        "name": store,
        "pools": pools_to_delete,
        "gateways": [{"id": gateway_id, "settings": settings} for gateway_id in ids],
        **(site.as_input if site else {}),
        **({"shared_pool": shared_pool} if shared_pool else {}),
    }
    return ObjectPlan(
        # `roles` has the variables of the Ansible role, and `hosts` the hosts on which it must run.
        changes=(change, *_gateway_removals(store, gateway_hosts)),
        roles={planning.ROLE: {"object_stores_removed": [entry]}},
        hosts={host: {} for host in gateway_hosts.values()},
        blocked=on_hosts.deletion_blockers(child.key, RGW, ids, existing, facts),
    )


def served_site(child: Child[ObjectStoreSpec], cluster: Cluster) -> sites.Site | None:
    """Return the CephObjectZone that the store uses, or None for a standalone store.

    A CephObjectZone and its pools are preserved when the store is deleted.
    """
    store = child.key.name
    has_own_pools = owners.managed_pools(planning.KIND, store, cluster)
    site_in_manifest = None if has_own_pools else sites.site_of_zone(child.spec.zone.name, cluster)
    return sites.site_of_store(store, cluster) or site_in_manifest


def _gateway_ids_with_keys(store: str, cluster: Cluster) -> Iterator[str]:
    """Yield the ids of gateways that have a key in Ceph."""
    # The prefix of the Ceph users of all gateways: `client.rgw.`
    prefix = RGW.traits.entity("")
    for entity in known.users(f"{prefix}{store}.", cluster):
        name = entity.removeprefix(prefix)
        if gateways.belongs_to_store(store, name):
            yield name


def _gateway_removals(store: str, gateway_hosts: dict[str, HostName]) -> Iterator[Change]:
    for name, host in gateway_hosts.items():
        reason = f"object store {store} goes"
        yield Change(action=Action.REMOVE, subject=Subject(RGW, name), host=host, reason=reason)


def created_stores(facts: Facts) -> Iterator[Child[ObjectStoreSpec]]:
    """Yield each CephObjectStore that we created.

    We find these stores by our entries in the mons and by the owner tags of the pools.
    """
    if facts.cluster is None:
        return
    # Such an entry is `<realm>/<zone group>/<zone>`, and `parts` has these three parts.
    stores_in_zones = sites.records(ZONE_STORE, facts.cluster)
    for name, record in stores_in_zones.items():
        key = ObjectKey(planning.KIND, facts.namespace, name)
        zone = Zone(name=record.parts[-1])
        yield Child(key=key, spec=ObjectStoreSpec(zone=zone))
    # A store with `sharedPools` has a layout entry. `was_taken_over` means that we only adopted the
    # store.
    layouts = sites.records(STORE_LAYOUT, facts.cluster)
    on_shared_pools = [name for name in layouts if sites.shared_pool(name, facts.cluster)]
    created = (name for name in on_shared_pools if not layouts[name].was_taken_over)
    for name in (*created, *known.records(EXTERNAL_STORE, facts.cluster)):
        yield Child(key=ObjectKey(planning.KIND, facts.namespace, name), spec=ObjectStoreSpec())
    # The remaining stores have pools of their own. The removal ignores the settings of the pools,
    # so a placeholder is enough.
    placeholder_pool = PoolSpec(replicated=Replicated(size=1))
    for name in owners.creator_names(planning.KIND, facts.cluster):
        managed_pools = owners.managed_pools(planning.KIND, name, facts.cluster)
        was_taken_over = any(map(owners.was_taken_over, managed_pools))
        if name in stores_in_zones or name in on_shared_pools or was_taken_over:
            continue
        preserve = owners.must_preserve(owners.created_pools(planning.KIND, name, facts.cluster))
        spec = ObjectStoreSpec(
            metadata_pool=placeholder_pool,
            data_pool=placeholder_pool,
            preserve_pools_on_delete=preserve,
        )
        child = Child(key=ObjectKey(planning.KIND, facts.namespace, name), spec=spec)
        if plan(child, facts, facts.cluster).changes:
            yield child
