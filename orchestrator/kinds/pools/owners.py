"""Owner tags of pools, such as `CephFilesystem=files`.

The tag says which resource created the pool or took it over. The tag is stored in the pool's
application metadata, so it is deleted with the pool.

Flags may follow the name, as in `CephFilesystem=files=stays=taken`:

- `stays`: the pool is preserved when its owner is deleted
- `taken`: somebody else created the pool, and the resource took it over

A new pool has no application metadata yet. Until it does, we store the tag in the mons.
"""

from collections.abc import Iterator, Mapping, Sequence

from orchestrator.kinds import takeover
from orchestrator.model.derived import derived, grouped
from orchestrator.model.facts import Cluster, Pool

_PRESERVE_FLAG, _TAKEN_OVER_FLAG = "stays", "taken"
_OWNER_KINDS = (
    "CephBlockPool",
    "CephFilesystem",
    "CephObjectStore",
    "CephObjectZone",
    "CephObjectRealm",
)


def build_tag(kind: str, name: str, *, stays: bool = False) -> str:
    """Build an owner tag, such as `CephFilesystem=files`.

    If `stays` is true, the tag also says to preserve the pool when its owner is deleted.
    """
    return f"{kind}={name}={_PRESERVE_FLAG}" if stays else f"{kind}={name}"


def interrupted_creation_tag(pool: Pool, cluster: Cluster) -> str:
    """Return the owner tag of a pool whose creation was interrupted, or else "".

    Before we create a pool, we save its tag in the mons. But the creation may fail, and an admin
    may later use the same pool name. To avoid claiming the admin's pool, we check that the pool
    follows our naming convention:

    - A replicated pool `data` uses the CRUSH rule `data`.
    - An erasure coded pool `data` uses the profile `data_ecprofile`.
    """
    is_named_like_ours = (
        pool.profile == f"{pool.name}_ecprofile" if pool.erasure_coded else pool.rule == pool.name
    )
    return takeover.stored_record(f"NewPool/{pool.name}", cluster) if is_named_like_ours else ""


def current_tag(pool: Pool, cluster: Cluster) -> str:
    """Return the pool's owner tag, such as `CephBlockPool=data`, or "" if it has no owner.

    A CephBlockPool must have the same name as its pool. So a renamed block pool has no owner.
    """
    tag = pool.owner or interrupted_creation_tag(pool, cluster)
    kind, name = parse_owner(tag)
    return "" if kind == "CephBlockPool" and name != pool.name else tag


def is_foreign(expected_tag: str, pool: Pool, cluster: Cluster) -> bool:
    """Return False if the pool belongs to the resource in `expected_tag`, otherwise True.

    Ceph's built-in pools, such as `.mgr`, also give False, because any resource may configure them.
    """
    if pool.name.startswith("."):
        return False
    return parse_owner(current_tag(pool, cluster)) != parse_owner(expected_tag)


def next_tag(resource_tag: str, pool: Pool, cluster: Cluster) -> str:
    """Return the owner tag that an existing pool should have after this run.

    `resource_tag` identifies the resource that asks for the pool, such as `CephBlockPool=data`.
    If the pool already has a different owner, the pool keeps its current tag.
    """
    present_tag = current_tag(pool, cluster)
    taken_over_tag = f"{resource_tag}={_TAKEN_OVER_FLAG}"
    if parse_owner(present_tag) == parse_owner(resource_tag):
        return taken_over_tag if _has_flag(present_tag, _TAKEN_OVER_FLAG) else resource_tag
    return (
        taken_over_tag
        if not present_tag and is_foreign(resource_tag, pool, cluster)
        else present_tag
    )


def managed_pools(kind: str, name: str, cluster: Cluster) -> tuple[Pool, ...]:
    """Return the pools that the given resource created or took over."""
    if kind not in _OWNER_KINDS:  # skip the search for thousands of users and OBCs
        return ()
    return tuple(_pools_by_owner(cluster).get((kind, name), ()))


@derived
def _pools_by_owner(cluster: Cluster) -> Mapping[tuple[str, str], Sequence[Pool]]:
    return grouped(cluster.pools or (), lambda pool: parse_owner(current_tag(pool, cluster)))


def created_pools(kind: str, name: str, cluster: Cluster) -> tuple[Pool, ...]:
    """Return the pools that we created for the resource. Taken-over pools are left out."""
    return tuple(pool for pool in managed_pools(kind, name, cluster) if not was_taken_over(pool))


def was_taken_over(pool: Pool) -> bool:
    """Return whether somebody else created the pool, and a resource took it over."""
    return _has_flag(pool.owner, _TAKEN_OVER_FLAG)


def is_disposable(pool: Pool, cluster: Cluster) -> bool:
    """Return whether the resource that owns the pool may delete it without further checks.

    It may delete a pool that we created, and a pool that is empty.
    """
    pools_with_data = cluster.df.get("pools")
    return not was_taken_over(pool) or (
        pools_with_data is not None and pool.name not in pools_with_data
    )


def creator_names(kind: str, cluster: Cluster) -> Iterator[str]:
    """Yield the names of the resources for which we created pools.

    Only resources of the given kind count. For example, with the kind `CephFilesystem`, the pool
    tag `CephFilesystem=files` gives `files`.
    """
    tag_owners = (
        parse_owner(current_tag(pool, cluster))
        for pool in cluster.pools or ()
        if not was_taken_over(pool)
    )
    yield from dict.fromkeys(name for owner, name in tag_owners if owner == kind)


def must_preserve(pools: tuple[Pool, ...]) -> bool:
    """Return whether these pools must be preserved when the resource that owns them is deleted."""
    return any(_has_flag(pool.owner, _PRESERVE_FLAG) for pool in pools)


def parse_owner(text: str) -> tuple[str, str]:
    """Return the kind and the name in an owner tag, without its flags."""
    kind, _, name_and_flags = text.partition("=")
    return kind, name_and_flags.partition("=")[0]


def _has_flag(text: str, flag: str) -> bool:
    return flag in text.split("=")[2:]
