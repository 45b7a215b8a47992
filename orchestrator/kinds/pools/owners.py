"""Notes in each pool that we make for which object it was made.

The note is a value in the pool's application, so it is gone together with the pool. Pools without a
note may be somebody else's: the command line never offers to delete them.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Cluster, Pool

_STAYS = "=stays"


def note(kind: str, name: str, *, stays: bool = False) -> str:
    """The text of the note. With `stays`, the pool must outlive its object."""
    return f"{kind}={name}{_STAYS if stays else ''}"


def pools_of(kind: str, name: str, cluster: Cluster) -> tuple[Pool, ...]:
    """The pools that were made for this object."""
    return tuple(pool for pool in cluster.pools or () if _read(pool)[:2] == (kind, name))


def names(kind: str, cluster: Cluster) -> Iterator[str]:
    """The objects of this kind for which there are pools."""
    found = (_read(pool) for pool in cluster.pools or ())
    yield from dict.fromkeys(name for owner, name, _ in found if owner == kind)


def stay(pools: tuple[Pool, ...]) -> bool:
    """Whether the pools must outlive their object."""
    return any(_read(pool)[2] for pool in pools)


def _read(pool: Pool) -> tuple[str, str, bool]:
    kind, _, name = pool.owner.removesuffix(_STAYS).partition("=")
    return kind, name, pool.owner.endswith(_STAYS)


def differs(wanted: str, found: Pool) -> bool:
    """Whether the note names the same object, and says something else about it.

    A pool without a note, or with that of another object, keeps what it has.
    """
    same = found.owner and found.owner.removesuffix(_STAYS) == wanted.removesuffix(_STAYS)
    return bool(same) and found.owner != wanted
