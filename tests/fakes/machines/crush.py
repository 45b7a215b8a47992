"""A small CRUSH with one level of hosts. It follows Ceph's rules, and knows nothing of ours.

`lowered` has the OSDs whose reweight is below 1. `seed` stands for the PG, and `directive` is
CRUSH's `r`: a number that changes with each replica and each retry.
"""

import hashlib
import math
from functools import cache

PGS = 32
HOLE = 2**31 - 1
"""Stands for a shard that has no OSD."""

_TRIES, _TRIES_FOR_SHARDS = 50, 100  # choose_total_tries, and set_choose_tries of an erasure rule

Tree = tuple[tuple[str, tuple[tuple[int, int], ...]], ...]
"""Each host with its OSDs and their weights."""

Reweights = tuple[tuple[int, float], ...]
Places = tuple[tuple[int, ...], ...]


@cache
def _draw(*key: object) -> float:
    """Return a pseudo-random number in (0, 1] that depends only on the key."""
    return (int.from_bytes(hashlib.md5(repr(key).encode()).digest()[:4]) + 1) / 2**32  # noqa: S324


def _straw(weights, *key):
    """Pick an item in proportion to its weight, as a straw2 bucket does."""
    return max(weights, key=lambda item: math.log(_draw(item, *key)) / weights[item])


class _Chooser:
    def __init__(self, tree: Tree, lowered: Reweights) -> None:
        self._hosts = {host: {osd: size for osd, size in osds if size} for host, osds in tree}
        self._sums = {host: sum(osds.values()) for host, osds in self._hosts.items() if osds}
        self._reweights = dict(lowered)

    def choose(self, seed: int, directive: int, chosen: dict[str, int]) -> int:
        """Draw an OSD and note it in `chosen`. Return HOLE if it is out, or its host is taken."""
        if not self._sums or (host := _straw(self._sums, seed, directive)) in chosen:
            return HOLE
        osd = _straw(self._hosts[host], seed, directive)
        if _draw(osd, seed) > self._reweights.get(osd, 1):
            return HOLE
        chosen[host] = osd
        return osd


@cache
def firstn(tree: Tree, lowered: Reweights, size: int) -> Places:
    """Return the OSDs of each PG. Like CRUSH, it gives up on a host that it draws too rarely."""
    chooser, places = _Chooser(tree, lowered), []
    for seed in range(PGS):
        chosen: dict[str, int] = {}
        for replica in range(size):
            for directive in range(replica, replica + _TRIES):
                if chooser.choose(seed, directive, chosen) != HOLE:
                    break
        places.append(tuple(chosen.values()))
    return tuple(places)


@cache
def indep(tree: Tree, lowered: Reweights, size: int) -> Places:
    """Return the OSD of each shard of each PG. A shard without one moves no other shard up."""
    chooser, places = _Chooser(tree, lowered), []
    for seed in range(PGS, 2 * PGS):  # another pool draws other numbers
        osds, chosen = [HOLE] * size, {}
        for directive in range(size * _TRIES_FOR_SHARDS):
            if osds[directive % size] == HOLE:
                osds[directive % size] = chooser.choose(seed, directive, chosen)
        places.append(tuple(osds))
    return tuple(places)
