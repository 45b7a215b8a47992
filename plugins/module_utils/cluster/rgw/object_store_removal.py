"""Removes an object store that has no buckets: its zone, zone group and realm, and its pools.

`radosgw-admin` runs only while the pools exist, because it would recreate missing pools.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...common import program
from ...shared.stored import RGW_ROOT_POOL
from ..pool import pool_removal
from . import object_stores

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..commands import Command

    Pools = Mapping[str, Mapping[str, Any]]


_APPLICATION = "rgw"
_SECONDS = 60.0


def observe(name: str, pools: Pools) -> object_stores.ExistingSites:
    """List the realms, zone groups and zones. There are none if the pool `.rgw.root` is missing."""
    return object_stores.observe(name) if RGW_ROOT_POOL in pools else object_stores.ExistingSites()


def describe_buckets(
    name: str, pools: Pools, existing: object_stores.ExistingSites, shared_pool: str = ""
) -> str:
    """Return the first few bucket names of an object store, or "" if it has no buckets.

    Only one page of results is requested, because a store may have very many buckets. The message
    names `pool_removal.NAMED` of them, and one more is listed to tell whether there are others.

    `shared_pool` is the metadata pool of a store with `spec.sharedPools`. There, the RADOS
    namespace `<store>.meta.root` has the store's buckets.
    """
    if shared_pool in pools:
        shared_pool_buckets = buckets_from_rados(shared_pool, f"{name}.meta.root")
        if shared_pool_buckets:
            return pool_removal.abbreviate_names(shared_pool_buckets)
    if f"{name}.rgw.meta" not in pools:
        return ""
    if name not in existing.zones:
        return pool_removal.abbreviate_names(buckets_from_rados(f"{name}.rgw.meta", "root"))
    command = ("metadata", "list", "bucket", f"--max-entries={pool_removal.NAMED + 1}")
    answer = object_stores.query_admin(name, command)
    listed = answer.get("keys") if isinstance(answer, dict) else answer
    return pool_removal.abbreviate_names([str(bucket) for bucket in listed or ()])


def buckets_from_rados(pool: str, namespace: str) -> list[str]:
    """List an object store's buckets by reading its metadata pool directly with `rados`.

    `radosgw-admin` cannot list buckets if the zone is missing, as after an interrupted removal.
    """
    pool_options = pool_removal.pool_and_namespace_options(pool, namespace)
    listed = program.run(["rados", *pool_options, "ls"], _SECONDS).splitlines()
    return [name for name in listed if not name.startswith(".bucket.meta.")]


def realm_commands(name: str, existing: object_stores.ExistingSites) -> Iterator[tuple[str, ...]]:
    """List the `radosgw-admin` commands that remove the store's zone, zone group and realm."""
    existing_names = {
        "zone": existing.zones,
        "zonegroup": existing.groups,
        "realm": existing.realms,
    }
    for noun, names in existing_names.items():
        if name in names:
            yield (noun, "rm" if noun == "realm" else "delete")


def is_last_store(name: str, existing: object_stores.ExistingSites) -> bool:
    """Return whether this is the last object store: no other realm, zone group or zone exists."""
    return (existing.realms | existing.groups | existing.zones) <= {name}


def pool_commands(
    store: Mapping[str, Any], existing_pools: Pools, *, last: bool
) -> Iterator[Command]:
    """List the commands that remove the store's pools.

    The shared pool `.rgw.root` is removed too if nothing needs it any more. This means that the
    store is the last one (`last`), and that `.rgw.root` is the only RGW pool left.
    """
    to_remove = list(store["pools"])
    others = [pool for name, pool in existing_pools.items() if name not in to_remove]
    other_rgw_pools = [pool["name"] for pool in others if _APPLICATION in pool["applications"]]
    if last and to_remove and other_rgw_pools == [RGW_ROOT_POOL]:
        to_remove.append(RGW_ROOT_POOL)
    for name in to_remove:
        rules_in_use = {
            str(pool["rule"]) for pool in existing_pools.values() if pool["name"] not in to_remove
        }
        yield from pool_removal.commands(name, existing_pools.get(name), rules_in_use)
