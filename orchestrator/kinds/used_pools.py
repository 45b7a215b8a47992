"""Lists the pools and filesystems that the clients of a resource need, also those of others."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from orchestrator.kinds import known, sites
from orchestrator.kinds.pools import owners
from orchestrator.model.facts import Cluster, Pool
from orchestrator.model.objects import Child


def of_resource(kind: str, child: Child[Any], cluster: Cluster, name: str = "") -> list[Pool]:
    """Return the resource's own pools and the others that it uses, as far as they exist.

    `name` is its name in Ceph, if that is not its own.
    """
    own = (pool.name for pool in owners.managed_pools(kind, name or child.key.name, cluster))
    others = _OTHER_POOLS[kind](child, cluster) if kind in _OTHER_POOLS else ()
    existing = known.pools(cluster)
    return [existing[name] for name in dict.fromkeys((*own, *others)) if name in existing]


def filesystems_of_others(kind: str, child: Child[Any]) -> list[str]:
    """Return the filesystems that the resource's clients use, if it is not one itself."""
    if kind == "CephNFS":
        return sorted({export.filesystem_name for export in child.spec.exports})
    return [child.spec.filesystem_name] if kind == "CephFilesystemSubVolumeGroup" else []


def _of_filesystem(name: str, cluster: Cluster) -> Iterator[str]:
    if filesystem := known.filesystems(cluster).get(name):
        yield from (filesystem.metadata_pool, *filesystem.data_pools)


def _of_nfs(child: Child[Any], cluster: Cluster) -> Iterator[str]:
    yield ".nfs"
    for export in child.spec.exports:
        yield from _of_filesystem(export.filesystem_name, cluster)


def _of_store(child: Child[Any], cluster: Cluster) -> Iterator[str]:
    shared = child.spec.shared_pools
    yield from (shared.metadata_pool_name, shared.data_pool_name)
    for placement in shared.pool_placements:
        yield from (placement.metadata_pool_name, placement.data_pool_name)
    if zone := child.spec.zone.name:
        yield from (pool.name for pool in owners.managed_pools("CephObjectZone", zone, cluster))


def _of_s3_user(child: Child[Any], cluster: Cluster) -> Iterator[str]:
    """Yield the pools of the user's store. Shared ones are known only from its zone."""
    site = sites.site_of_store(child.spec.store, cluster)
    kind, zone = ("CephObjectZone", site.zone) if site else ("CephObjectStore", child.spec.store)
    yield from (pool.name for pool in owners.managed_pools(kind, zone, cluster))
    for part, location in cluster.object_stores.layouts.get(zone, {}).items():
        if part.startswith(("metadata", "index of ", "class STANDARD of ")):
            yield location.partition(":")[0]


_OTHER_POOLS: Mapping[str, Callable[[Child[Any], Cluster], Iterator[str]]] = {
    "CephBlockPool": lambda child, _cluster: iter([child.spec.name]),  # one of Ceph's own pools
    "CephBlockPoolRadosNamespace": lambda child, _cluster: iter([child.spec.block_pool_name]),
    "CephFilesystem": lambda child, cluster: _of_filesystem(child.key.name, cluster),
    "CephFilesystemSubVolumeGroup": lambda child, cluster: _of_filesystem(
        child.spec.filesystem_name, cluster
    ),
    "CephNFS": _of_nfs,
    "CephObjectStore": _of_store,
    "CephObjectStoreAccount": _of_s3_user,
    "CephObjectStoreUser": _of_s3_user,
}
