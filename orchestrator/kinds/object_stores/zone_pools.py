"""The pools of a zone. Either a CephObjectZone or a CephObjectStore describes them."""

from collections.abc import Iterator
from typing import Protocol

from orchestrator.kinds import known
from orchestrator.kinds.pools import owners
from orchestrator.kinds.pools.planning import WantedPool
from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.kinds.sites import ROOT
from orchestrator.model.derived import derived
from orchestrator.model.facts import Facts

METADATA = ("control", "meta", "log", "buckets.index", "buckets.non-ec", "otp")
DATA = "buckets.data"
LEAST_PGS = "8"
APPLICATION = "rgw"


class WithPools(Protocol):
    @property
    def metadata_pool(self) -> PoolSpec: ...
    @property
    def data_pool(self) -> PoolSpec: ...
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
    described = dict(pools_in_spec(spec))
    note = owners.build_tag(kind, zone, stays=spec.preserve_pools_on_delete)
    if metadata := described.get("metadataPool"):
        for name in (*([ROOT] if root else []), *pool_names(zone)[:-1]):
            yield metadata_pool(name, metadata, note)
    if data := described.get("dataPool"):
        yield WantedPool(name=pool_names(zone)[-1], application=APPLICATION, spec=data, owner=note)


def metadata_pool(name: str, spec: PoolSpec, owner: str) -> WantedPool:
    parameters = {"pg_num_min": LEAST_PGS, **spec.parameters}
    small = spec.model_copy(update={"parameters": parameters})
    return WantedPool(name=name, application=APPLICATION, spec=small, owner=owner)


def missing_pools(zone: str, described: list[WantedPool], facts: Facts) -> list[str]:
    """Return the names of the zone's missing pools.

    A pool counts as present if it exists in Ceph, or if the manifest describes it.
    """
    there = known.pools(facts.cluster)
    planned = {pool.name for pool in described}
    return [name for name in pool_names(zone) if name not in there and name not in planned]


@derived
def has_root(facts: Facts) -> bool:
    """Return whether the shared pool `.rgw.root` exists.

    The plan does not change an existing `.rgw.root`, because other stores may use it.
    """
    cluster = facts.cluster
    return cluster is not None and any(
        pool.name == ROOT
        and APPLICATION in pool.applications
        and not owners.interrupted_creation_tag(pool, cluster)
        for pool in cluster.pools or ()
    )
