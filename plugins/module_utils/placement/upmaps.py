"""Simulates upmaps, the exceptions to CRUSH in the OSD map, and how the mons validate them.

`dump` is the output of `ceph osd dump`. A "seed" is a PG's number within its pool.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..common.crush_rules import named_steps
from .maps import HOLE

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from .crush_map import CrushMap

    Json = Mapping[str, Any]
    Pairs = Sequence[tuple[int, int]]


def pg_upmaps(dump: Json, pool: int) -> dict[int, list[int]]:
    """Return the pool's `pg-upmap` entries by PG number. Each lists all OSDs of its PG."""
    return {seed: entry["osds"] for seed, entry in _entries_by_seed(dump["pg_upmap"], pool).items()}


def pg_upmap_items(dump: Json, pool: int) -> dict[int, Pairs]:
    """Return the entries of `pg-upmap-items`, which swap single OSDs. The balancer writes them."""
    swaps_by_seed: dict[int, Pairs] = {}
    for seed, entry in _entries_by_seed(dump["pg_upmap_items"], pool).items():
        swaps_by_seed[seed] = [(pair["from"], pair["to"]) for pair in entry["mappings"]]
    return swaps_by_seed


def _entries_by_seed(entries: Sequence[Json], pool: int) -> dict[int, Json]:
    prefix = f"{pool}."
    return {
        int(entry["pgid"][len(prefix) :], 16): entry
        for entry in entries
        if entry["pgid"].startswith(prefix)
    }


def apply_swaps(pg_osds: Sequence[int], swaps: Pairs) -> list[int]:
    result = list(pg_osds)
    for old, new in swaps:
        if old in result and new not in result:
            result[result.index(old)] = new
    return result


class Validator:
    """Checks upmaps as the mons do.

    With each new map, the mons drop the upmaps of a PG that break the rule of its pool.
    """

    def __init__(self, crush: CrushMap, pool: Json, out: Collection[int]) -> None:
        # `named_steps` skips the steps that only set a tunable and are dumped without a name.
        steps = named_steps(crush.rules[pool["crush_rule"]])
        roots = sorted({step["item"] for step in steps if step["op"] == "take"}, reverse=True)
        osds_below_roots = {osd for root in roots for osd in crush.osds_in(root)}
        self._usable = {osd for osd in osds_below_roots if crush.weights[osd] and osd not in out}
        # Each `choose` step of the rule, with a map from each OSD to its failure domain.
        self._choices: list[tuple[Json, dict[int, int]]] = []
        for step in steps:
            if "type" not in step or "msr" in step["op"]:  # the mons do not check MSR steps
                continue
            domain_of: dict[int, int] = {}
            for root in roots:
                domain_of.update(crush.domains_below(root, step["type"]))
            self._choices.append((step, domain_of))
        self._size = pool["size"]
        self._out = frozenset(out)

    def apply_upmaps(
        self, raw: list[int], full_upmap: Sequence[int] | None, swaps: Pairs
    ) -> list[int]:
        """Return a PG's OSDs after its upmaps are applied. Invalid upmaps are ignored.

        `raw` is CRUSH's choice, `full_upmap` the `pg-upmap` entry, and `swaps` the `pg-upmap-items`
        entry. HOLE is Ceph's placeholder for a shard that has no OSD.
        """
        if full_upmap and (len(full_upmap) != self._size or self._out.intersection(full_upmap)):
            return raw
        valid_swaps = [(old, new) for old, new in swaps if old in raw and new not in self._out]
        pg_osds = apply_swaps(full_upmap or raw, valid_swaps)
        return pg_osds if self._allows([osd for osd in pg_osds if osd != HOLE]) else raw

    def _allows(self, osds: Sequence[int]) -> bool:
        """Return whether the pool's rule allows a PG to be on these OSDs.

        `chooseleaf` allows one OSD in each failure domain. `choose` allows at most `num` domains,
        where a `num` of 0 or less is added to the pool's size. All OSDs must be below a root of
        the rule, be in, and have a CRUSH weight.
        """
        for step, domain_of in self._choices:
            domains = [domain_of[osd] for osd in osds if osd in domain_of]
            if step["op"].startswith("chooseleaf"):
                is_allowed = len(set(domains)) == len(domains)
            else:
                max_domains = step["num"] if step["num"] > 0 else step["num"] + self._size
                is_allowed = len(set(domains)) <= max_domains
            if not is_allowed:
                return False
        return self._usable.issuperset(osds)
