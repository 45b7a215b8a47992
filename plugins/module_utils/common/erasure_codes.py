"""Computes which shards of an erasure-coded PG are enough to read its data and to peer.

With most codes, any `k` shards are enough. Only LRC and SHEC may need more.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import cached_property
from itertools import combinations
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

_LAYER = re.compile(r'"([Dc_]+)"')
_MAX_LOSSES = 4
"""The most lost shards that we assume an LRC code survives. Every combination must be tested."""


@dataclass(frozen=True)
class Code:
    """A pool's erasure code. Of its `size` shards, `data` contain data (0 for a replicated pool).

    The methods return None if the answer cannot be determined.
    """

    size: int
    data: int

    @cached_property
    def shards_to_peer(self) -> int:
        """The number of shards with which a PG can always peer, whichever shards they are."""
        return self.data or 1

    def is_readable(self, remaining: Collection[int]) -> bool | None:
        """Return whether all data can be read from the remaining shards, given by position."""
        if len(remaining) < (self.data or 1):
            return False
        return True if len(remaining) >= self.shards_to_peer else None

    def can_peer(self, remaining: Collection[int]) -> bool | None:
        return self.is_readable(remaining)


@dataclass(frozen=True)
class Shec(Code):
    """A SHEC code. It always survives `durability` lost shards, and sometimes more."""

    durability: int

    @cached_property
    def shards_to_peer(self) -> int:
        return self.size - self.durability


@dataclass(frozen=True)
class Lrc(Code):
    """A locally repairable code. `mapping` and `layers` are written as in Ceph's profiles.

    Each has one letter per shard: `D` for data, `c` for coding, and `_` for any other shard.
    """

    mapping: str
    layers: tuple[str, ...]

    @cached_property
    def shards_to_peer(self) -> int:
        for losses in range(1, _MAX_LOSSES + 1):
            if any(map(self._unrecoverable, combinations(range(self.size), losses))):
                return self.size - losses + 1
        return self.size - _MAX_LOSSES

    def is_readable(self, remaining: Collection[int]) -> bool:
        return all(self.mapping[shard] != "D" for shard in self._missing(remaining))

    def can_peer(self, remaining: Collection[int]) -> bool:
        """Return whether all shards can be rebuilt. Peering needs that, not only the data."""
        return not self._missing(remaining)

    def _missing(self, remaining: Collection[int]) -> set[int]:
        return self._unrecoverable({*range(self.size)}.difference(remaining))

    def _unrecoverable(self, lost: Collection[int]) -> set[int]:
        """Return the lost shards that cannot be rebuilt.

        Like Ceph, try each layer once, the last one first.
        """
        missing = set(lost)
        for layer in reversed(self.layers):
            in_layer = {shard for shard in missing if layer[shard] != "_"}
            if len(in_layer) <= layer.count("c"):
                missing -= in_layer
        return missing


def code_of_pool(pool: Mapping[str, Any], osd_map: Mapping[str, Any]) -> Code:
    profile = osd_map.get("erasure_code_profiles", {}).get(pool.get("erasure_code_profile"), {})
    size = int(pool["size"])
    data = int(profile.get("k", 0))
    if profile.get("plugin") == "shec":
        return Shec(size, data, int(profile["c"]))
    if profile.get("plugin") != "lrc":
        return Code(size, data)
    if data > 0:
        return _simple_lrc(data, int(profile["m"]), int(profile["l"]))
    mapping = profile["mapping"]
    return Lrc(size, mapping.count("D"), mapping, tuple(_LAYER.findall(profile["layers"])))


def _simple_lrc(data: int, coding: int, locality: int) -> Lrc:
    """Build the layers that Ceph derives from an LRC profile's `k`, `m` and `l`."""
    groups = (data + coding) // locality
    global_layer = f"{'D' * (data // groups)}{'c' * (coding // groups)}_" * groups
    other_group = "_" * (locality + 1)
    local_layers = (
        f"{other_group * index}{'D' * locality}c{other_group * (groups - index - 1)}"
        for index in range(groups)
    )
    return Lrc(
        len(global_layer), data, global_layer.replace("c", "_"), (global_layer, *local_layers)
    )
