"""Plans the work for CephObjectStores: first the pools, then realm and zone, then the gateways."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import cached_property
from typing import Any

from orchestrator.kinds import takeover
from orchestrator.kinds.object_stores import found_gateways, options, unbuilt
from orchestrator.kinds.object_stores.adopted_gateways import AdoptedGateways
from orchestrator.kinds.object_stores.gateways import RGW, Gateways, existing_gateways
from orchestrator.kinds.object_stores.pod_gateways import PodGateways
from orchestrator.kinds.object_stores.rules import pools_in_spec
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.pools import owners
from orchestrator.kinds.pools import planning as pools
from orchestrator.kinds.pools.planning import WantedPool
from orchestrator.model import adoption
from orchestrator.model.facts import Facts
from orchestrator.model.names import HostName
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason

KIND = "CephObjectStore"
ROLE = "object_stores"
ROOT = ".rgw.root"
"""The one pool that all stores share: it has the realms and zones."""
METADATA = ("control", "meta", "log", "buckets.index", "buckets.non-ec", "otp")
DATA = "buckets.data"
LEAST_PGS = "8"
APPLICATION = "rgw"


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """The plan for all CephObjectStores."""
    children = [one for one in wanted.of(KIND) if not one.deleting]
    found = list(_compare_stores(children, wanted, facts))
    due = [one for one in found if one.changes and not one.blocked]
    return ObjectPlan(
        changes=tuple(change for one in due for change in one.changes),
        roles=_roles(due),
        hosts=_host_variables(due),
        placement_groups=sum(one.stored.placement_groups for one in due),
        blocked=tuple(reason for one in found for reason in one.blocked),
        notices=tuple(reason for one in found for reason in one.notices),
    )


def usability_by_store(wanted: Objects, facts: Facts) -> Mapping[str, bool]:
    """Map the name of each store in the manifest to whether it will exist after this run."""
    children = [one for one in wanted.of(KIND) if not one.deleting]
    return {one.name: not one.blocked for one in _compare_stores(children, wanted, facts)}


def _compare_stores(
    children: list[Child[ObjectStoreSpec]], wanted: Objects, facts: Facts
) -> Iterator["_Store"]:
    """Compares each CephObjectStore with its current state in the cluster.

    Two gateways on one host need different ports. So each comparison also gets the hosts on which
    other stores use the same port.
    """
    ports: dict[HostName, set[int]] = {}
    for child in children:
        ids = adoption.daemon_ids(child.annotations)
        adopted = (pair for pair in facts.daemons(RGW) if pair[1].id in ids)
        for host, _ in (*existing_gateways(child.key.name, facts), *adopted):
            ports.setdefault(host.name, set()).add(options.http_port(child.spec))
    named = {child.spec.name or child.key.name for child in wanted.of(pools.KIND)}
    if _has_root(facts):
        named.add(ROOT)
    for child in children:
        port = options.http_port(child.spec)
        busy = [host for host, used in ports.items() if port in used]
        store = _Store(child, wanted, facts, busy=busy, root=ROOT not in named)
        yield store
        if not store.blocked:
            named.add(ROOT)
        for name in store.gateways.hosts:
            ports.setdefault(name, set()).add(port)


def _has_root(facts: Facts) -> bool:
    """Whether the shared pool `.rgw.root` exists.

    If it exists, the plan does not change it, because other stores may use it.
    """
    cluster = facts.cluster
    return cluster is not None and any(
        pool.name == ROOT
        and APPLICATION in pool.applications
        and not owners.interrupted_creation_tag(pool, cluster)
        for pool in cluster.pools or ()
    )


class _Store:
    """Compares a CephObjectStore with its current state in the cluster.

    If `root` is true, the plan for this store includes the shared pool `.rgw.root`.
    """

    def __init__(
        self,
        child: Child[ObjectStoreSpec],
        wanted: Objects,
        facts: Facts,
        *,
        busy: list[HostName],
        root: bool,
    ) -> None:
        self.name, self.spec, self._facts = child.key.name, child.spec, facts
        self.adopted = () if facts.in_kubernetes else adoption.daemon_ids(child.annotations)
        own = _pools(self.name, self.spec, root=root)
        self.wanted_pools = [
            replace(pool, take_over=takeover.is_allowed(child))
            for pool in (_adopted_pools(own, self.spec, facts) if self.adopted else own)
        ]
        self.stored = pools.plan_pools(self.wanted_pools, facts.cluster)
        self._pods = facts.in_kubernetes
        self.gateways: Gateways | PodGateways = (
            PodGateways(child=child, facts=facts)
            if self._pods
            else Gateways(
                store=self.name,
                spec=self.spec,
                cluster=wanted.cluster.spec,
                facts=facts,
                busy=busy,
            )
        )
        if self.adopted:
            self.gateways = AdoptedGateways(
                store=self.name,
                spec=self.spec,
                cluster=wanted.cluster.spec,
                facts=facts,
                busy=busy,
                ids=self.adopted,
            )

    @cached_property
    def blocked(self) -> tuple[Reason, ...]:
        return tuple(self._blocking_reasons())

    def _blocking_reasons(self) -> Iterator[Reason]:
        yield from unbuilt.blocking_reasons(self.name, self.spec, pods=self._pods)
        yield from self.stored.blocked
        if not self.adopted and not self.gateways.present:
            yield from found_gateways.new_realm_obstacles(self.name, self._facts)
        if not self.adopted and (missing := self._missing_pools()):
            text = (
                f"object store {self.name}: the pools {', '.join(missing)} are not there, and its "
                "manifest does not describe them. Add metadataPool and dataPool"
            )
            yield Reason(code="ObjectStoreImpossible", message=text)
        if self.gateways.lacking >= self.gateways.count:
            yield from self.gateways.shortfall()

    def _missing_pools(self) -> list[str]:
        """The required pools of the store that are missing both in Ceph and in the manifest."""
        there = (
            {pool.name for pool in (self._facts.cluster.pools or ())}
            if self._facts.cluster
            else set()
        )
        made = {pool.name for pool in self.wanted_pools}
        return [name for name in pool_names(self.name) if name not in there | made | {ROOT}]

    @property
    def changes(self) -> tuple[Change, ...]:
        work = (*self.gateways.work, *self.gateways.surplus)
        return (*self.stored.changes, *self._creation(), *(one.change for one in work))

    def _creation(self) -> Iterator[Change]:
        if not self.gateways.present:
            gateway = self.spec.gateway
            reason = f"served on port {gateway.port or gateway.secure_port}"
            subject = f"object store {self.name}"
            yield Change(action=Action.CREATE, subject=subject, reason=reason)

    @property
    def notices(self) -> Iterator[Reason]:
        yield from self.stored.notices
        yield from unbuilt.ignored_field_notices(self.name, self.spec, pods=self._pods)
        if self.gateways.lacking < self.gateways.count:
            yield from self.gateways.shortfall()

    @property
    def entry(self) -> dict[str, Any]:
        """The store as input for the Ansible module `ceph_object_store`."""
        entry = {"name": self.name, "pools": [ROOT, *pool_names(self.name)]}
        return {**entry, "default": True} if self.spec.default_realm else entry


def pool_names(store: str) -> list[str]:
    """The names of the pools that only this store uses. Ceph expects these names."""
    return [f"{store}.rgw.{part}" for part in (*METADATA, DATA)]


def manifest_pool_names(store: str, spec: ObjectStoreSpec) -> list[str]:
    """The names of the store's pools in the manifest, without the shared pool `.rgw.root`."""
    return [pool.name for pool in _pools(store, spec, root=False)]


def _pools(store: str, spec: ObjectStoreSpec, *, root: bool) -> Iterator[WantedPool]:
    described = dict(pools_in_spec(spec))
    note = owners.build_tag(KIND, store, stays=spec.preserve_pools_on_delete)
    if metadata := described.get("metadataPool"):
        parameters = {"pg_num_min": LEAST_PGS, **metadata.parameters}
        small = metadata.model_copy(update={"parameters": parameters})
        for name in (*([ROOT] if root else []), *pool_names(store)[:-1]):
            yield WantedPool(name=name, application=APPLICATION, spec=small, owner=note)
    if data := described.get("dataPool"):
        yield WantedPool(name=pool_names(store)[-1], application=APPLICATION, spec=data, owner=note)


def _adopted_pools(
    own: Iterator[WantedPool], spec: ObjectStoreSpec, facts: Facts
) -> Iterator[WantedPool]:
    """Yield only those pools of an adopted store that already exist.

    They get only the settings in the manifest, without our default for `pg_num_min`.
    """
    there = {pool.name for pool in facts.cluster.pools or ()} if facts.cluster else set()
    for pool in own:
        if pool.name in there:
            yield pool if pool.name.endswith(DATA) else replace(pool, spec=spec.metadata_pool)


def _roles(stores: list[_Store]) -> Mapping[str, Mapping[str, Any]]:
    """The Ansible roles to run, in order, with their variables.

    The pools come first, because `radosgw-admin` would create missing pools with its own settings.
    """
    stored = [
        pool
        for one in stores
        for pool in one.stored.roles.get(pools.ROLE, {}).get(pools.VARIABLE, ())
    ]
    roles: dict[str, Mapping[str, Any]] = {pools.ROLE: {pools.VARIABLE: stored}} if stored else {}
    if zones := [one.entry for one in stores if not one.adopted]:
        roles[ROLE] = {"object_stores_wanted": zones}
    if any(one.gateways.work or one.gateways.surplus for one in stores):
        settings = [
            {"section": section, "name": name, "value": value}
            for one in stores
            for section, name, value in one.gateways.settings
        ]
        roles["rgw"] = {"rgw_settings": settings} if settings else {}
    return roles


def _host_variables(stores: list[_Store]) -> Mapping[HostName, Mapping[str, Any]]:
    found: dict[HostName, dict[str, Any]] = {}
    for one in stores:
        for work in one.gateways.work:
            own = found.setdefault(work.host, {})
            own.setdefault("rgw_daemons", []).append(one.gateways.entry(work.id))
        for work in one.gateways.surplus:
            own = found.setdefault(work.host, {})
            own.setdefault("rgw_removed", []).append(one.gateways.removed(work.id))
    return found
