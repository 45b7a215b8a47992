"""Owner tags of pools. A tag names the resource for which we created the pool.

The tag is stored in the pool's application metadata, so it is deleted with the pool. A pool without
a tag may belong to somebody else, so the command line never offers to delete it.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Cluster, Pool

_STAYS = "=stays"


def note(kind: str, name: str, *, stays: bool = False) -> str:
    """Build an owner tag, such as `CephFilesystem=files`.

    With `stays`, the tag also says to preserve the pool when its owner is deleted.
    """
    return f"{kind}={name}{_STAYS if stays else ''}"


def pools_of(kind: str, name: str, cluster: Cluster) -> tuple[Pool, ...]:
    """The pools that we created for the resource with this `kind` and `name`."""
    return tuple(pool for pool in cluster.pools or () if _read(pool)[:2] == (kind, name))


def names(kind: str, cluster: Cluster) -> Iterator[str]:
    """The names of the resources of `kind` that own at least one pool."""
    found = (_read(pool) for pool in cluster.pools or ())
    yield from dict.fromkeys(name for owner, name, _ in found if owner == kind)


def stay(pools: tuple[Pool, ...]) -> bool:
    """Whether `pools` must be preserved when the resource that owns them is deleted."""
    return any(_read(pool)[2] for pool in pools)


def _read(pool: Pool) -> tuple[str, str, bool]:
    kind, _, name = pool.owner.removesuffix(_STAYS).partition("=")
    return kind, name, pool.owner.endswith(_STAYS)


def differs(wanted: str, found: Pool) -> bool:
    """Whether the pool's owner tag differs from `wanted` only in the preserve-on-delete flag.

    False if the pool has no tag or has another owner. We never change the tag in those cases.
    """
    same = found.owner and found.owner.removesuffix(_STAYS) == wanted.removesuffix(_STAYS)
    return bool(same) and found.owner != wanted
