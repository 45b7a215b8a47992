"""Plans the work for CephObjectStores: first the pools, then realm and zone, then the gateways.

A `ComparedStore` holds the comparison of one store with the cluster. Its `entry` is the input for
the role `object_stores`, which creates realm and zone. A store with adopted gateways, which another
tool created, keeps its zone.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from enum import Enum, auto
from typing import Any

from orchestrator.kinds import sites, used_pools
from orchestrator.kinds.daemon_sets.wanted import host_variables
from orchestrator.kinds.joining import merge_plans
from orchestrator.kinds.object_stores import external, zone_blockers, zone_pools
from orchestrator.kinds.object_stores.comparison import ComparedStore
from orchestrator.kinds.object_stores.reported import is_external
from orchestrator.kinds.object_stores.rgw import options
from orchestrator.kinds.object_stores.rgw.gateways import Gateways
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.pools import planning as pools
from orchestrator.model import certificates, confirmations, unreadable_secrets
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.names import pod_gateway_id
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import ObjectPlan, Reason, assign_to
from orchestrator.model.view import View
from orchestrator.planning.daemons import postponed_edits
from orchestrator.shared.stored import RGW_ROOT_POOL

KIND = "CephObjectStore"
ROLE = "object_stores"


def plan(wanted: Objects, view: View) -> ObjectPlan:
    """Return the plan for all CephObjectStores."""
    compared = list(_compare_stores(wanted, view))
    changed = [store for store in compared if store.changes and not store.blocked]
    unblocked = [store for store in compared if not store.blocked]
    store_plan = ObjectPlan(
        changes=tuple(
            change for store in changed for change in assign_to(store.key, store.changes)
        ),
        plain_starts=tuple(
            start for store in compared for start in assign_to(store.key, store.plain_starts)
        ),
        roles=_roles(changed),
        hosts=host_variables(
            rgw_daemons=(rgw for store in changed for rgw in store.gateways.plan.to_set_up),
            rgw_removed=(rgw for store in changed for rgw in store.gateways.plan.to_remove),
        ),
        postponed=tuple(
            store.secrets.with_new_certificate(change)
            for store in unblocked
            for change in assign_to(store.key, store.gateways.plan.later_changes)
        ),
        placement_groups=sum(store.pools_plan.placement_groups for store in changed),
        blocked=tuple(reason for store in compared for reason in _all_blockers(store)),
        notices=tuple(
            reason for store in compared for reason in assign_to(store.key, store.notices)
        ),
    )
    local_keys = {store.key for store in compared}
    external_stores = (
        store for store in wanted.of(KIND) if not store.deleting and store.key not in local_keys
    )
    # Store the digest of each certificate that pods use, so that a renewal restarts them.
    certificate_plans = (
        store.secrets.plan_certificate_note(is_served=store.is_rolled_out).assigned_to(store.key)
        for store in unblocked
        if not any(store.secrets.certificate_errors())
    )
    return merge_plans(
        [
            store_plan,
            *certificate_plans,
            *(external.plan(store, view).assigned_to(store.key) for store in external_stores),
        ]
    )


def _all_blockers(store: ComparedStore) -> tuple[Reason, ...]:
    starting = {start.subject for start in store.plain_starts}
    gateways = (rgw for _, rgw in store.gateways.existing if rgw.subject not in starting)
    set_plan = store.gateways.plan
    # A refused edit would not come even if all gateways served.
    is_refused = not all(reason.is_harmless for reason in store.blocked)
    return assign_to(
        store.key,
        store.refused_pools,
        store.blocked,
        postponed_edits.repairs(gateways, store.blocked),
        (why for why in set_plan.blocked if not (is_refused and why == set_plan.wait_for_peers)),
        store.secrets.certificate_errors(),
    )


class Usability(Enum):
    """Whether users and buckets can be created in a store.

    COMING means that it is only temporarily blocked, so a run waits for it. A run does not wait for
    a REFUSED store.
    """

    USABLE = auto()
    COMING = auto()
    REFUSED = auto()


def usability_by_store(wanted: Objects, view: View) -> Mapping[str, Usability]:
    """Return for each object store whether users and buckets can be created in it in this run.

    The keys are the names of the stores in the manifest.
    """
    external_stores = {
        store.key.name: Usability.USABLE if external.is_usable(store, view) else Usability.COMING
        for store in wanted.of(KIND)
        if is_external(store.spec) and not store.deleting
    }
    own_stores = {store.name: _usability(store) for store in _compare_stores(wanted, view)}
    stopped = (store.key.name for store in wanted.of(KIND) if _has_stopped_metadata(store, view))
    waiting = {
        name: Usability.COMING for name in stopped if own_stores.get(name) is Usability.USABLE
    }
    return external_stores | own_stores | waiting


def _has_stopped_metadata(store: Child[ObjectStoreSpec], facts: Facts) -> bool:
    """Return whether `radosgw-admin` would hang, and with it the step of all resources."""
    if not (facts.cluster and facts.cluster.stopped_pgs):
        return False
    shared_data_pool = store.spec.shared_pools.data_pool_name
    return any(
        pool.id in facts.cluster.stopped_pgs
        for pool in used_pools.of_resource(KIND, store, facts.cluster)
        if pool.name != shared_data_pool and not pool.name.endswith(zone_pools.DATA)
    )


def _usability(store: ComparedStore) -> Usability:
    """Return whether users and buckets can be created in a store.

    If its gateways exist, a problem with their Secrets does not count. In Kubernetes the store's
    Service must answer first, because its address goes into Secrets and ConfigMaps.
    """
    blocked = [
        reason
        for reason in store.blocked
        if not (store.gateways.existing and _concerns_only_gateways(reason))
    ]
    if not blocked:
        return Usability.COMING if store.awaits_service else Usability.USABLE
    return Usability.COMING if any(reason.is_harmless for reason in blocked) else Usability.REFUSED


def _concerns_only_gateways(reason: Reason) -> bool:
    return unreadable_secrets.is_about_secret(reason) or reason.code == "CertificateNameLost"


def waiting_text(subject: str, store: Child[ObjectStoreSpec], facts: Facts) -> str:
    """Return the message for a user or an OBC that waits for its store.

    An external store is Ready even without its admin Secret, so the message names that Secret if it
    is missing.
    """
    missing_secret_notices = external.plan(store, facts).notices if is_external(store.spec) else ()
    return "; ".join(
        (
            f"{subject} waits for its object store {store.key.name}",
            *(notice.message for notice in missing_secret_notices),
            *(["PGs of its pools have stopped"] if _has_stopped_metadata(store, facts) else ()),
        )
    )


def stalled_daemons(wanted: Objects, view: View) -> Iterator[str]:
    """Yield the running gateways that we leave untouched because their store is blocked."""
    for store in _compare_stores(wanted, view):
        if store.blocked or any(store.secrets.certificate_errors()):
            # `running_seconds` is negative for a gateway that does not run.
            yield from (
                daemon.name for _, daemon in store.gateways.existing if daemon.running_seconds >= 0
            )


def endpoints_by_zone(wanted: Objects, view: View) -> Mapping[str, list[str]]:
    """Return the URLs of the gateways that will sync each zone after the run.

    A zone is left out if some of its URLs are not known.
    """
    urls_by_zone: dict[str, set[str]] = {}
    uncertain_zones = set()
    for store in _compare_stores(wanted, view):
        zone = store.spec.zone.name
        if zone and not store.spec.gateway.disable_multisite_sync_traffic:
            urls = store.endpoints
            urls_by_zone.setdefault(zone, set()).update(urls or ())
            if urls is None:
                uncertain_zones.add(zone)
    return {
        zone: sorted(urls) for zone, urls in urls_by_zone.items() if zone not in uncertain_zones
    }


def _compare_stores(wanted: Objects, view: View) -> Iterator[ComparedStore]:
    """Compare each CephObjectStore with its current state in the cluster.

    This also prevents port conflicts. For example, if store A uses port 80 on a host, and store B
    needs port 80 too, then B's new gateways go to other hosts.
    """
    children = [child for child in wanted.of(KIND) if not child.deleting]
    has_root_pool = RGW_ROOT_POOL in zone_blockers.block_pools(wanted)
    if zone_pools.has_root(view) or wanted.of(sites.REALM):  # the plan of a realm creates it
        has_root_pool = True
    for child in children:
        store = ComparedStore(child, wanted, view, root=not has_root_pool)
        if is_external(child.spec) and not store.gateways.existing:
            continue
        yield store
        if not store.blocked:
            has_root_pool = True  # only the first store that is not blocked creates it
        # On hosts, the next store gets a view in which this store's ports count as taken.
        if isinstance(store.gateways, Gateways):
            view = store.gateways.on_hosts.view_with_ports


def manifest_pool_names(store: str, spec: ObjectStoreSpec) -> list[str]:
    """Return the names of the store's pools in the manifest, without the shared `.rgw.root`."""
    return [pool.name for pool in zone_pools.wanted_pools(KIND, store, spec)]


def _roles(stores: list[ComparedStore]) -> Mapping[str, Mapping[str, Any]]:
    """Return the Ansible roles to run, in order, with their variables.

    The pools come first, because `radosgw-admin` would create missing pools with its own settings.
    """
    pool_entries = [
        pool
        for store in stores
        for pool in store.pools_plan.roles.get(pools.ROLE, {}).get(pools.VARIABLE, ())
    ]
    roles: dict[str, Mapping[str, Any]] = (
        {pools.ROLE: {pools.VARIABLE: pool_entries}} if pool_entries else {}
    )
    # A repair that keeps the gateways' version must not bring along the edits that wait.
    edited = [
        store for store in stores if not all(change.keeps_version for change in store.changes)
    ]
    if zones := [store.entry for store in edited if not store.adopted_ids]:
        roles[ROLE] = {"object_stores_wanted": zones}
    if secret_settings := [
        setting for store in edited for setting in store.secret_settings.values()
    ]:
        roles[ROLE] = {**roles.get(ROLE, {}), "object_stores_secret_settings": secret_settings}
    if any(store.gateways.plan.changes for store in stores):
        settings = [
            {"section": section, "name": name, "value": value}
            for store in edited
            for section, name, value in store.gateways.settings
        ]
        roles["rgw"] = {"rgw_settings": settings} if settings else {}
    return roles


def with_refused_renewals(wanted: Objects, view: View) -> View:
    """Return the view that knows the RGW pods whose Secret has lost a name that they serve.

    A new pod mounts the Secret as it is, so no restart for another cause may replace them. A pass
    that lacks the store's manifest knows of no confirmation, and waits for the store's own rollout.
    """
    pods = {rgw.id: rgw for _, rgw in view.daemons(DaemonType.RGW) if rgw.served_secret}
    stores = {store.key.name: store for store in wanted.of(KIND)}
    refused = {}
    for name, note in view.requests.certificates.items():
        if (gateway := pods.get(pod_gateway_id(name))) is None:
            continue
        store, secret = stores.get(name), gateway.served_secret
        if store and options.certificate_secret_name(store.spec) != secret:
            continue  # the next pods mount another Secret
        confirmed = confirmations.droppable_certificate_names(store.annotations if store else {})
        if any(certificates.lost_names(secret, name, note.names, confirmed, view)):
            refused[str(gateway.name)] = (
                f"the Secret {secret} lacks a name that is served; replace it, or confirm that "
                f"with the store's annotation {confirmations.LOSE_NAMES}"
            )
    return replace(view, refused_renewals=refused) if refused else view
