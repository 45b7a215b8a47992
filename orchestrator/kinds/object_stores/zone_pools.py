"""The pools of a zone. Either a CephObjectZone or a CephObjectStore describes them."""

from collections.abc import Iterator
from typing import Protocol

from orchestrator.kinds import sites
from orchestrator.kinds.object_stores import shared_pools
from orchestrator.kinds.object_stores.spec import SharedPools
from orchestrator.kinds.pools import owners
from orchestrator.kinds.pools import planning as pools
from orchestrator.kinds.pools.planning import WantedPool
from orchestrator.kinds.pools.spec import PoolSpec, Replicated
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.formats.numbers import is_whole
from orchestrator.model.objects import Objects
from orchestrator.planning import stretch
from orchestrator.shared.stored import RGW_ROOT_POOL

METADATA = ("control", "meta", "log", "buckets.index", "buckets.non-ec", "otp")
DATA = "buckets.data"
METADATA_PG_NUM_MIN = "8"
APPLICATION = "rgw"
_DEFAULT_REPLICAS = 3
_PLACEMENT_FIELDS = ("replicated", "failure_domain", "crush_root", "device_class")


class WithPools(Protocol):
    @property
    def metadata_pool(self) -> PoolSpec: ...
    @property
    def data_pool(self) -> PoolSpec: ...
    @property
    def shared_pools(self) -> SharedPools: ...
    @property
    def preserve_pools_on_delete(self) -> bool: ...


def pools_in_spec(spec: WithPools) -> Iterator[tuple[str, PoolSpec]]:
    """Yield (field name, pool spec) for `metadataPool` and `dataPool`.

    An empty section is left out. It means that the user has already created the pools.
    """
    for name, pool in (("metadataPool", spec.metadata_pool), ("dataPool", spec.data_pool)):
        if pool.model_fields_set:
            yield name, pool


def pool_names(zone: str) -> list[str]:
    """Return the names that Ceph expects for a zone's own pools. Shared pools are left out."""
    return [f"{zone}.rgw.{part}" for part in (*METADATA, DATA)]


def wanted_pools(
    kind: str, zone: str, spec: WithPools, *, root: bool = False
) -> Iterator[WantedPool]:
    """Yield the pools that a CephObjectZone or CephObjectStore describes.

    If `root` is true, include the pool `.rgw.root`.
    """
    # With shared pools, the zone gets no pools of its own.
    described = {} if shared_pools.metadata_pool(spec.shared_pools) else dict(pools_in_spec(spec))
    # The tag marks a pool as this resource's, and says whether it stays when that is deleted.
    owner_tag = owners.build_tag(kind, zone, stays=spec.preserve_pools_on_delete)
    *metadata_names, data_name = pool_names(zone)
    if root:
        metadata_names.insert(0, RGW_ROOT_POOL)
    if metadata := described.get("metadataPool"):
        for name in metadata_names:
            yield metadata_pool(name, metadata, owner_tag)
    if data := described.get("dataPool"):
        yield WantedPool(name=data_name, application=APPLICATION, spec=data, owner=owner_tag)


def metadata_pool(name: str, spec: PoolSpec, owner: str) -> WantedPool:
    """Return a metadata pool. Such pools are small, so `pg_num_min` is low by default."""
    parameters = {"pg_num_min": METADATA_PG_NUM_MIN, **spec.parameters}
    small_spec = spec.model_copy(update={"parameters": parameters})
    return WantedPool(name=name, application=APPLICATION, spec=small_spec, owner=owner)


@derived
def has_root(facts: Facts) -> bool:
    """Return whether the shared pool `.rgw.root` exists.

    The plan does not change an existing `.rgw.root`, because other stores may use it. A pool whose
    creation was interrupted does not count, so that the plan completes it.
    """
    cluster = facts.cluster
    return cluster is not None and any(
        pool.name == RGW_ROOT_POOL
        and APPLICATION in pool.applications
        and not owners.interrupted_creation_tag(pool, cluster)
        for pool in cluster.pools or ()
    )


def root_settings(wanted: Objects, facts: Facts) -> PoolSpec:
    """Return the settings for the pool `.rgw.root`.

    Use the first `metadataPool` of a zone or store, or the placement of its shared pool for
    metadata. If there is neither, use Ceph's default pool size. `wanted.of(kind)` lists the
    manifests of a kind.
    """
    for child in (*wanted.of(sites.ZONE), *wanted.of("CephObjectStore")):
        if described := dict(pools_in_spec(child.spec)).get("metadataPool"):
            return described
        shared = shared_pools.metadata_pool(child.spec.shared_pools)
        for pool in wanted.of(pools.KIND):
            if pools.pool_name(pool) == shared:
                return PoolSpec(**{name: getattr(pool.spec, name) for name in _PLACEMENT_FIELDS})
    if facts.cluster is None:
        return PoolSpec(replicated=Replicated(size=_DEFAULT_REPLICAS))
    hosts = [osd.host for osd in facts.cluster.osds if osd.in_]
    copies = Replicated(size=_default_size(facts.cluster), require_safe_replica_size=False)
    domain = "host" if len(set(hosts)) >= copies.size else "osd"
    return PoolSpec(failure_domain=domain, replicated=copies)


def _default_size(cluster: Cluster) -> int:
    if cluster.tiebreaker:  # a stretch cluster
        return 2 * stretch.COPIES_IN_ZONE
    sizes = (option.value for option in cluster.config if option.name == "osd_pool_default_size")
    return next((int(size) for size in sizes if is_whole(size) and int(size)), _DEFAULT_REPLICAS)
