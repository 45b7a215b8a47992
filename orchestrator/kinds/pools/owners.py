"""Owner tags of pools. A tag names the resource that created the pool or took it over.

The tag is stored in the pool's application metadata, so it is deleted with the pool.
While a pool is being created, it has no such metadata, and the mons store the tag instead.
"""

from collections.abc import Iterator

from orchestrator.kinds import takeover
from orchestrator.model.facts import Cluster, Pool

_STAYS, _TAKEN = "stays", "taken"


def build_tag(kind: str, name: str, *, stays: bool = False) -> str:
    """Build an owner tag, such as `CephFilesystem=files`.

    If `stays` is true, the tag also says to preserve the pool when its owner is deleted.
    """
    return f"{kind}={name}={_STAYS}" if stays else f"{kind}={name}"


def interrupted_creation_tag(pool: Pool, cluster: Cluster) -> str:
    """Return the owner tag of a pool whose creation was interrupted, or else "".

    The mons store the tag while we create the pool. If the creation failed, somebody else
    may have created a pool with the same name since then. To exclude such a pool, the tag
    is returned only if the pool has the names that we would choose:

    - A replicated pool has the CRUSH rule `<pool>`.
    - An erasure coded pool has the profile `<pool>_ecprofile`.
    """
    own = pool.profile == f"{pool.name}_ecprofile" if pool.erasure_coded else pool.rule == pool.name
    return takeover.stored_record(f"NewPool/{pool.name}", cluster) if own else ""


def current_tag(pool: Pool, cluster: Cluster) -> str:
    """Return the pool's owner tag. Empty if the pool has no owner.

    Also empty if the pool was created for a CephBlockPool and somebody has renamed it since.
    """
    found = pool.owner or interrupted_creation_tag(pool, cluster)
    kind, name = _parse_owner(found)
    return "" if kind == "CephBlockPool" and name != pool.name else found


def is_foreign(expected_tag: str, pool: Pool, cluster: Cluster) -> bool:
    """Return whether the pool has no owner, or a different owner than expected.

    `expected_tag` is the expected owner tag.

    Ceph's own pools, such as `.mgr`, are never foreign: any resource may configure them.
    """
    return not pool.name.startswith(".") and _parse_owner(
        current_tag(pool, cluster)
    ) != _parse_owner(expected_tag)


def next_tag(resource_tag: str, pool: Pool, cluster: Cluster) -> str:
    """Return the owner tag that an existing pool should have after this run.

    `resource_tag` is the tag of the resource that describes the pool. If another resource owns the
    pool, the current tag is kept.
    """
    found, taken = current_tag(pool, cluster), f"{resource_tag}={_TAKEN}"
    if _parse_owner(found) == _parse_owner(resource_tag):
        return taken if _has_flag(found, _TAKEN) else resource_tag
    return taken if not found and is_foreign(resource_tag, pool, cluster) else found


def managed_pools(kind: str, name: str, cluster: Cluster) -> tuple[Pool, ...]:
    """Return the pools that the given resource created or took over."""
    return tuple(
        one
        for one in cluster.pools or ()
        if _parse_owner(current_tag(one, cluster)) == (kind, name)
    )


def created_pools(kind: str, name: str, cluster: Cluster) -> tuple[Pool, ...]:
    """Return the pools that we created for the resource, without the pools that it took over."""
    return tuple(pool for pool in managed_pools(kind, name, cluster) if not was_taken_over(pool))


def was_taken_over(pool: Pool) -> bool:
    """Return whether somebody else created the pool, and a resource took it over."""
    return _has_flag(pool.owner, _TAKEN)


def is_disposable(pool: Pool, cluster: Cluster) -> bool:
    """Return whether we created the pool, or the pool is empty.

    In both cases, the resource that owns the pool may delete it without further checks.
    """
    filled = cluster.df.get("pools")
    return not was_taken_over(pool) or (filled is not None and pool.name not in filled)


def creator_names(kind: str, cluster: Cluster) -> Iterator[str]:
    """Yield the names of the resources of one kind for which we created at least one pool."""
    found = (
        _parse_owner(current_tag(pool, cluster))
        for pool in cluster.pools or ()
        if not was_taken_over(pool)
    )
    yield from dict.fromkeys(name for owner, name in found if owner == kind)


def must_preserve(pools: tuple[Pool, ...]) -> bool:
    """Return whether these pools must be preserved when the resource that owns them is deleted."""
    return any(_has_flag(pool.owner, _STAYS) for pool in pools)


def _parse_owner(text: str) -> tuple[str, str]:
    kind, _, rest = text.partition("=")
    return kind, rest.partition("=")[0]


def _has_flag(text: str, flag: str) -> bool:
    return flag in text.split("=")[2:]
