"""What differs between a replicated and an erasure-coded pool of the simulated Ceph."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from tests.fakes.machines import crush
from tests.fakes.machines.crush import HOLE, PGS

NO_SHARD = -1
Copy = tuple[int, int]
"""An OSD, and the position of the shard that it has. A replica has NO_SHARD."""


@dataclass(frozen=True, slots=True)
class Pool:
    """A replicated pool. `needed` of a PG's copies have all its data."""

    id: int = 1
    name: str = "data"
    size: int = 3
    min_size: int = 2
    needed: int = 1

    def places(self, tree: crush.Tree, lowered: crush.Reweights) -> crush.Places:
        """Return the OSDs of each PG. `lowered` has the reweights below 1."""
        return crush.firstn(tree, lowered, self.size)

    def copies_on(self, osds: Sequence[int]) -> list[Copy]:
        """Return the copies that a PG has if it is mapped to these OSDs."""
        return [(osd, NO_SHARD) for osd in osds]

    def count(self, copies: Collection[Copy]) -> int:
        return len(copies)

    def acting(self, up: Sequence[Copy], running: Collection[Copy]) -> list[Copy]:
        """Choose the copies that serve: those in their places, and others as stand-ins."""
        return [*(copy for copy in up if copy in running), *sorted(set(running) - set(up))][
            : self.size
        ]

    def listed(self, copies: Sequence[Copy]) -> list[int]:
        """Return the OSDs as Ceph lists them in `up` and `acting`."""
        return [osd for osd, _ in copies]

    def entry(self) -> dict[str, object]:
        """Return the pool's entry in `ceph osd dump`."""
        sizes = {"size": self.size, "min_size": self.min_size}
        sizes |= {"pg_num": PGS, "pg_placement_num": PGS}
        own = {"pool": self.id, "pool_name": self.name, "type": 1}
        return {**own, **sizes, "crush_rule": self.id - 1, "erasure_code_profile": ""}

    def rule(self) -> dict[str, object]:
        return self._rule("replicated_rule", "chooseleaf_firstn")

    def _rule(self, name: str, choice: str) -> dict[str, object]:
        steps = [
            {"op": "take", "item": -1, "item_name": "default"},
            {"op": choice, "num": 0, "type": "host"},
            {"op": "emit"},
        ]
        return {"rule_id": self.id - 1, "rule_name": name, "steps": steps}

    def profiles(self) -> dict[str, dict[str, str]]:
        return {}


@dataclass(frozen=True, slots=True)
class ErasureCoded(Pool):
    """A pool with k=2 and m=2. Two copies of one shard count as one."""

    id: int = 2
    name: str = "coded"
    size: int = 4
    min_size: int = 3
    needed: int = 2

    def places(self, tree: crush.Tree, lowered: crush.Reweights) -> crush.Places:
        return crush.indep(tree, lowered, self.size)

    def copies_on(self, osds: Sequence[int]) -> list[Copy]:
        return [(osd, shard) for shard, osd in enumerate(osds) if osd != HOLE]

    def count(self, copies: Collection[Copy]) -> int:
        return len({shard for _, shard in copies})

    def acting(self, up: Sequence[Copy], running: Collection[Copy]) -> list[Copy]:
        """Choose one running copy of each shard, if possible the one in its place."""
        preferred_last = sorted(running, key=lambda copy: (copy in up, copy))
        return list({copy[1]: copy for copy in preferred_last}.values())

    def listed(self, copies: Sequence[Copy]) -> list[int]:
        osds = {shard: osd for osd, shard in copies}
        return [osds.get(shard, HOLE) for shard in range(self.size)]

    def entry(self) -> dict[str, object]:
        return Pool.entry(self) | {"type": 3, "erasure_code_profile": self.name}

    def rule(self) -> dict[str, object]:
        return self._rule(self.name, "chooseleaf_indep")

    def profiles(self) -> dict[str, dict[str, str]]:
        return {self.name: {"k": str(self.needed), "m": str(self.size - self.needed)}}


REPLICATED, ERASURE_CODED = POOLS = (Pool(), ErasureCoded())
