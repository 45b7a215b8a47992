"""Where the data of a simulated cluster is: the OSD map, a small CRUSH, and one pool.

A client writes to every active PG all the time. So an OSD that is down loses its newest copy at
once, and needs time to get it again. This file follows Ceph's rules, and knows nothing of ours.
"""

import hashlib
import math
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cache

SIZE, MIN_SIZE, PGS = 3, 2, 32
ONE = 0x10000
DESTROYED = "00000000-0000-0000-0000-000000000000"
_TRIES = 50  # choose_total_tries
_OUT_AFTER, _CATCH_UP, _BACKFILL = 600, 8, 40

Tree = tuple[tuple[str, tuple[tuple[int, int], ...]], ...]
"""Each host with its OSDs and their weights."""


@cache
def _draw(*key: object) -> float:
    return (int.from_bytes(hashlib.md5(repr(key).encode()).digest()[:4]) + 1) / 2**32  # noqa: S324


def _straw(weights, *key):
    return max(weights, key=lambda item: math.log(_draw(item, *key)) / weights[item])


@cache
def crush(tree: Tree, lowered: tuple[tuple[int, float], ...]) -> tuple[tuple[int, ...], ...]:
    """Return the OSDs of each PG. Like CRUSH, it gives up on a host that it draws too rarely."""
    hosts = {host: {osd: weight for osd, weight in osds if weight} for host, osds in tree}
    sums = {host: sum(osds.values()) for host, osds in hosts.items() if osds}
    reweights, places = dict(lowered), []
    for seed in range(PGS):
        chosen: dict[str, int] = {}
        for copy in range(SIZE if sums else 0):
            for turn in range(copy, copy + _TRIES):
                host = _straw(sums, seed, turn)
                osd = _straw(hosts[host], seed, turn)
                if host not in chosen and _draw(osd, seed) <= reweights.get(osd, 1):
                    chosen[host] = osd
                    break
        places.append(tuple(chosen.values()))
    return tuple(places)


@dataclass(slots=True)
class Osd:
    """`out_from` is the reweight that it had when the mons marked it out by themselves."""

    uuid: str
    host: str
    size: int
    weight: int
    reweight: float = 1.0
    up: bool = False
    up_from: int = 0
    down_at: float = 0.0
    out_from: float = 0.0


@dataclass(slots=True)
class Placement:
    """`copies` has for each PG the OSDs that hold its newest write."""

    osds: dict[int, Osd] = field(default_factory=dict)
    hosts: set[str] = field(default_factory=set)
    upmaps: dict[int, tuple[int, ...]] = field(default_factory=dict)
    flags: set[str] = field(default_factory=set)
    noout: set[str] = field(default_factory=set)
    epoch: int = 1
    copies: list[set[int]] = field(default_factory=list)
    _copying: dict[tuple[int, int], float] = field(default_factory=dict)
    _outdated: set[tuple[int, int]] = field(default_factory=set)

    @property
    def tree(self) -> Tree:
        return tuple(
            (host, tuple((x, osd.weight) for x, osd in self.osds.items() if osd.host == host))
            for host in sorted(self.hosts)
        )

    def _raw(self) -> tuple[tuple[int, ...], ...]:
        lowered = ((x, osd.reweight) for x, osd in self.osds.items() if osd.reweight < 1)
        return crush(self.tree, tuple(sorted(lowered)))

    def changed(self) -> None:
        """Begin an epoch. The mons drop an upmap that is needless, or names a weightless OSD."""
        self.epoch += 1
        raw = self._raw()
        self.upmaps = {
            seed: osds
            for seed, osds in self.upmaps.items()
            if all(x in self.osds for x in osds)
            if self._is_ignored(osds)
            or (osds != raw[seed] and all(self.osds[x].weight for x in osds))
        }

    def _is_ignored(self, upmap: Collection[int]) -> bool:
        return not all(self.osds[x].reweight for x in upmap)

    def sets(self) -> Iterator[tuple[list[int], list[int]]]:
        """Yield for each PG the OSDs that should have it (`up`), and those that serve it."""
        for seed, (raw, copies) in enumerate(zip(self._raw(), self.copies, strict=False)):
            named = self.upmaps.get(seed, ())
            places = named if named and not self._is_ignored(named) else raw
            up = [x for x in places if self.osds[x].up]
            others = sorted(x for x in copies if self.osds[x].up and x not in up)
            yield up, [*(x for x in up if x in copies), *others][:SIZE]

    def active(self, without: Collection[int] = ()) -> set[int]:
        staying = {x for x, osd in self.osds.items() if osd.up and x not in without}
        return {seed for seed, osds in enumerate(self.copies) if len(osds & staying) >= MIN_SIZE}

    def create_pool(self) -> None:
        self.copies = [set(osds) for osds in self._raw()]

    def set_running(self, uuids: Collection[str], now: float) -> None:
        for osd in self.osds.values():
            if osd.up != (osd.uuid in uuids):
                self.epoch += 1
                osd.up, osd.up_from, osd.down_at = not osd.up, self.epoch, now
                if osd.up and osd.out_from:
                    osd.reweight, osd.out_from = osd.out_from, 0.0
                    self.changed()

    def forget_data(self, osd: int) -> None:
        for copies in self.copies:
            copies.discard(osd)
        self._outdated = {pair for pair in self._outdated if pair[1] != osd}

    def pass_time(self, seconds: float, now: float) -> None:
        for osd in self.osds.values():
            is_late = not osd.up and now - osd.down_at >= _OUT_AFTER
            if is_late and osd.reweight and osd.host not in self.noout:
                osd.reweight, osd.out_from = 0.0, osd.reweight
                self.changed()
        for seed, (up, acting) in enumerate(self.sets()):
            copies = self.copies[seed]
            if len(acting) >= MIN_SIZE:
                self._outdated |= {(seed, x) for x in copies if not self.osds[x].up}
                copies -= {x for x in copies if not self.osds[x].up}
            is_held = "norebalance" in self.flags and len(acting) == SIZE
            for pair in ((seed, x) for x in up if x not in copies and acting and not is_held):
                self._copying[pair] = self._copying.get(pair, 0) + seconds
                if self._copying[pair] >= (_CATCH_UP if pair in self._outdated else _BACKFILL):
                    del self._copying[pair]
                    self._outdated.discard(pair)
                    copies.add(pair[1])
            if len(up) == SIZE and copies >= set(up):
                copies &= set(up)

    def reports(self) -> list[Mapping]:
        """Return what `ceph pg ls` lists."""
        return [
            {
                "pgid": f"1.{seed:x}",
                "state": _state(up, acting),
                "up": up,
                "acting": acting,
                "avail_no_missing": [str(x) for x in acting],
                "reported_epoch": self.epoch,
            }
            for seed, (up, acting) in enumerate(self.sets())
        ]


def _state(up: list[int], acting: list[int]) -> str:
    if not acting:
        return "down"
    words = ["active" if len(acting) >= MIN_SIZE else "peered"]
    if len(acting) < SIZE:
        words += ["undersized", "degraded"]
    if set(up) != set(acting):
        words += ["remapped", "backfilling" if set(up) - set(acting) else "clean"]
    return "+".join(words if len(words) > 1 else [*words, "clean"])
