"""Chooses an item of a CRUSH bucket, with each of Ceph's five bucket algorithms.

An "attempt" is a pair (x, r): x stands for the PG, and r counts its replicas and retries.
A "draw" is a 16-bit hash of an attempt and an item. The arithmetic follows Ceph's `crush/mapper.c`
and `crush/builder.c`, including their rounding, so that the same items are chosen.
"""

from __future__ import annotations

from collections import defaultdict
from functools import cached_property
from itertools import accumulate, cycle
from operator import floordiv, mul
from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError
from .crush_hash import draws, hash_of, negative_logs

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

    Json = Mapping[str, Any]
    Attempts = Sequence[tuple[int, int]]

_WEIGHT_ONE = 0x10000  # the weight 1.0 in Ceph's 16.16 fixed-point format
_DRAWS_AT_ONCE = 4096  # more would not fit the processor's cache


class Bucket:
    """A bucket of a dumped CRUSH map. `overrides` is its entry in a weight set (`choose_args`)."""

    def __init__(self, dump: Json, overrides: Json, straw_calc_version: int) -> None:
        self.id: int = dump["id"]
        self.algorithm: str = dump["alg"]
        self.items: list[int] = [item["id"] for item in dump["items"]]
        self._weights: list[int] = [item["weight"] for item in dump["items"]]
        self._hashed_ids = overrides.get("ids") or self.items  # the ids that straw2 hashes
        # A weight set can have other weights for each position in a PG's list of OSDs.
        weight_set = [_to_fixed_point(row) for row in overrides.get("weight_set", ())]
        self._weights_by_position = weight_set or [self._weights]
        self.last_position = len(self._weights_by_position) - 1
        self._straw_calc_version = straw_calc_version
        self._known_choices: dict[int, dict[tuple[int, int], int]] = defaultdict(dict)

    def choose_again(self, attempts: Attempts, position: int) -> list[int]:
        """Like `choose`, but with a cache, because simulated failures repeat most attempts."""
        known = self._known_choices[position]
        if new := [attempt for attempt in attempts if attempt not in known]:
            known.update(zip(new, self.choose(new, position)))
        return [known[attempt] for attempt in attempts]

    def choose(self, attempts: Attempts, position: int) -> list[int]:
        """Return the chosen item for each attempt. `position` selects a row of the weight set."""
        if self.algorithm in ("straw2", "straw"):
            batch_size = 1 + _DRAWS_AT_ONCE // len(self.items)
            batches = (
                attempts[first : first + batch_size]
                for first in range(0, len(attempts), batch_size)
            )
            if self.algorithm == "straw":
                return [item for batch in batches for item in self._by_straw(batch)]
            return [item for batch in batches for item in self._by_straw2(batch, position)]
        choosers = {"uniform": self.by_permutation, "list": self._by_list, "tree": self._by_tree}
        if self.algorithm not in choosers:
            raise HostError(f"the CRUSH map has buckets of the unknown type {self.algorithm}")
        return [choosers[self.algorithm](x, r) for x, r in attempts]

    def _by_straw2(self, attempts: Attempts, position: int) -> list[int]:
        """Choose the item whose exponentially distributed draw, divided by its weight, is least."""
        all_items = zip(self.items, self._hashed_ids, self._weights_by_position[position])
        weighted = [(item, hashed_id, weight) for item, hashed_id, weight in all_items if weight]
        if len(weighted) <= 1:
            winner = weighted[0][0] if weighted else self.items[0]
            return [winner] * len(attempts)
        items, hashed_ids, weights = zip(*weighted)
        all_draws = draws(attempts, hashed_ids)
        if len(set(weights)) == 1:
            return [items[_highest_draw(row, weights[0])] for row in _rows(all_draws, len(items))]
        logs = map(negative_logs().__getitem__, all_draws)
        return _winners(items, map(floordiv, logs, cycle(weights)), min)

    def _by_straw(self, attempts: Attempts) -> list[int]:
        lengths = map(mul, draws(attempts, self.items), cycle(self._straws))
        return _winners(self.items, lengths, max)

    @cached_property
    def _straws(self) -> list[int]:
        """The factor for each item's draw. Ceph derives it from the weights, the lightest first.

        This is Ceph's `crush_calc_straw`. `straw_calc_version` 0 selects its legacy variant,
        which treats equal weights and weights of 0 differently.
        """
        is_legacy = not self._straw_calc_version
        ascending = sorted(weight for weight in self._weights if weight)
        remaining = len(self._weights if is_legacy else ascending)
        straw = 1.0
        weight_below = 0.0
        previous_weight = 0
        straws = {0: 0, **dict.fromkeys(ascending[:1], _WEIGHT_ONE)}
        for weight, heavier in zip(ascending, ascending[1:]):
            if is_legacy and weight == heavier:
                continue
            weight_below += (weight - previous_weight) * remaining
            remaining -= ascending.count(heavier) if is_legacy else 1
            weight_above = remaining * (heavier - weight) % 2**32
            straw *= (1 / (weight_below / (weight_below + weight_above))) ** (1 / remaining)
            straws[heavier] = int(straw * _WEIGHT_ONE)
            previous_weight = weight
        return [straws[weight] for weight in self._weights]

    def by_permutation(self, x: int, r: int) -> int:
        """Choose item number r of a shuffled list, ignoring the weights."""
        shuffled = list(self.items)
        wanted = r % len(self.items)
        for index in range(wanted + 1):
            other = index + hash_of(x, self.id, index) % (len(shuffled) - index)
            shuffled[index], shuffled[other] = shuffled[other], shuffled[index]
        return shuffled[wanted]

    def _by_list(self, x: int, r: int) -> int:
        """Try the items from the last to the first.

        An item's chance is its weight, divided by the weight of it and all items before it.
        """
        rows = list(zip(self.items, self._weights, accumulate(self._weights)))
        for item, weight, weight_so_far in reversed(rows):
            if (hash_of(x, item, r, self.id) & 0xFFFF) * weight_so_far >> 16 < weight:
                return item
        return self.items[0]

    def _by_tree(self, x: int, r: int) -> int:
        """Descend a binary tree whose nodes are numbered from left to right.

        The current subtree has `width` leaves, starting with the item at index `first`. At each
        node, a hash picks the left or the right half in proportion to their weights.
        """
        first = 0
        width = 1 << (len(self.items) - 1).bit_length()
        while width > 1:
            node = 2 * first + width
            weight = sum(self._weights[first : first + width])
            width //= 2
            left_weight = sum(self._weights[first : first + width])
            if hash_of(x, node, r, self.id) * weight >> 32 >= left_weight:
                first += width
        return self.items[min(first, len(self.items) - 1)]


def _to_fixed_point(weights: Iterable[float]) -> list[int]:
    return [round(weight * _WEIGHT_ONE) for weight in weights]


def _winners(
    items: Sequence[int], scores: Iterable[int], best: Callable[[Sequence[int]], int]
) -> list[int]:
    """Return the item with the best score in each row of `len(items)` scores."""
    return [items[row.index(best(row))] for row in _rows(scores, len(items))]


def _rows(numbers: Iterable[int], width: int) -> Iterator[tuple[int, ...]]:
    """Split the numbers into consecutive rows of `width` numbers."""
    return zip(*[iter(numbers)] * width)


def _highest_draw(row: Sequence[int], weight: int) -> int:
    """Return the index of straw2's winner among items of the same weight.

    The highest draw wins, unless Ceph's rounded logarithm cannot tell it from the next one.
    """
    logs = negative_logs()
    ascending = sorted(row)
    if logs[ascending[-2]] - logs[ascending[-1]] >= weight:
        return row.index(ascending[-1])
    scores = [logs[draw] // weight for draw in row]
    return scores.index(min(scores))
