"""Maps PGs to OSDs by a CRUSH rule, in Python, with the same results as Ceph.

A bucket is fast only if it chooses for many PGs at once. So the rule runs as one generator for each
PG, which yields a `Request` whenever it needs a bucket's choice. `Mapper.map_pgs` collects the
requests of many PGs, and sends each generator its answer.

As in Ceph, `x` is the number that stands for a PG, and `r` counts its replicas and retries.
"""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, replace
from graphlib import TopologicalSorter
from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError
from .crush_buckets import Bucket
from .crush_hash import hash_of

if TYPE_CHECKING:
    from collections.abc import Generator, Iterator, Mapping, Sequence

    Json = Mapping[str, Any]
    Request = tuple[Bucket, int, int]  # with the position of the replica, and r
    Choosing = Generator[Request, int, list[int]]

HOLE = 2**31 - 1
"""Ceph's placeholder in a PG's list of OSDs for a shard that has no OSD."""

UNNAMED_STEPS = {
    10: "set_choose_local_tries",
    11: "set_choose_local_fallback_tries",
    12: "set_chooseleaf_vary_r",
    13: "set_chooseleaf_stable",
}
"""Ceph dumps these steps with a number in place of their name."""

_WEIGHT_ONE = 0x10000  # the weight 1.0 in CRUSH's fixed-point format
_PGS_AT_ONCE = 4096
_DEFAULT_WEIGHT_SET = "-1"
_OSD_TYPE = 0


class UnknownStepError(HostError):
    """A rule has a step that is not implemented here."""


@dataclass(frozen=True)
class _Choice:
    """A `choose` or `chooseleaf` step, with the tunables that apply to it."""

    count: int
    type_id: int
    is_firstn: bool
    wants_leaves: bool
    tries: int
    local_tries: int
    local_fallback_tries: int
    vary_r: int
    is_stable: bool
    of_leaf: Any = None  # the _Choice of one OSD below each bucket that `chooseleaf` has chosen


class Mapper:
    """Runs the CRUSH rule of one pool.

    With `caches_choices`, later runs are several times as fast.
    """

    def __init__(self, crush: Json, pool: Json, *, caches_choices: bool) -> None:
        weight_sets = crush.get("choose_args", {})
        weight_set = weight_sets.get(str(pool["pool"]), weight_sets.get(_DEFAULT_WEIGHT_SET, ()))
        overrides = {entry["bucket_id"]: entry for entry in weight_set}
        straw_version = crush["tunables"].get("straw_calc_version", 0)
        self._buckets = {
            bucket["id"]: Bucket(bucket, overrides.get(bucket["id"], {}), straw_version)
            for bucket in crush["buckets"]
        }
        children = {number: bucket.items for number, bucket in self._buckets.items()}
        # This raises ValueError for a bucket inside itself.
        bottom_up = TopologicalSorter(children).static_order()
        self._buckets_bottom_up = [item for item in bottom_up if item in self._buckets]
        self._types = {bucket["id"]: bucket["type_id"] for bucket in crush["buckets"]}
        self._reweights: dict[int, int] = {}
        self._out: set[int] = set()  # the OSDs that are out, and buckets with only such OSDs
        self._usable_counts: dict[tuple[int, int, bool], int] = {}
        self.caches_choices = caches_choices
        self._size = pool["size"]
        rule = {rule["rule_id"]: rule for rule in crush["rules"]}[pool["crush_rule"]]
        self._steps = list(_parse_steps(rule, crush, self._size))

    def map_pgs(self, inputs: Sequence[int], reweights: Mapping[int, float]) -> list[list[int]]:
        """Return the OSDs for each x in `inputs`. `reweights` has the reweights below 1."""
        self._reweights = {osd: round(weight * _WEIGHT_ONE) for osd, weight in reweights.items()}
        self._out = {osd for osd, reweight in self._reweights.items() if not reweight}
        for bucket in self._buckets_bottom_up:
            if self._out.issuperset(self._buckets[bucket].items):
                self._out.add(bucket)
        self._usable_counts.clear()
        starts = range(0, len(inputs), _PGS_AT_ONCE)
        batches = (inputs[first : first + _PGS_AT_ONCE] for first in starts)
        return [osds for batch in batches for osds in self._run_together(batch)]

    def _run_together(self, inputs: Sequence[int]) -> list[list[int]]:
        """Run the rule for each x in `inputs`, and return the OSDs of each.

        Each round advances all generators to their next request. Then each bucket answers all of
        its requests in one call.
        """
        osds_by_pg: list[list[int]] = [[] for __ in inputs]
        runs = [self._run_rule(x) for x in inputs]
        answers: list[tuple[int, Any]] = [(index, None) for index in range(len(inputs))]
        while answers:
            waiting: dict[tuple[Bucket, int], list[tuple[int, int]]] = defaultdict(list)
            for index, item in answers:
                try:
                    bucket, position, r = runs[index].send(item)
                except StopIteration as finished:  # noqa: PERF203 - a generator returns this way
                    osds_by_pg[index] = finished.value
                else:
                    # A bucket may have a row of weights for each replica position. Later positions
                    # use its last row.
                    weight_row = min(position, bucket.last_position) if bucket.last_position else 0
                    waiting[bucket, weight_row].append((index, r))
            answers = []
            for (bucket, weight_row), requests in waiting.items():
                choose = bucket.choose_again if self.caches_choices else bucket.choose
                items = choose([(inputs[index], r) for index, r in requests], weight_row)
                answers += zip([index for index, __ in requests], items)
        return osds_by_pg

    def _run_rule(self, x: int) -> Choosing:
        """Run the rule's steps for one PG. `current` has the items that the last step chose."""
        osds: list[int] = []
        current: list[int] = []
        for step in self._steps:
            if isinstance(step, _Choice):
                parents, current = current, []
                for parent in filter(None, map(self._buckets.get, parents)):
                    max_items = min(step.count, self._size - len(current))
                    choose = self._first_n if step.is_firstn else self._independent
                    current += yield from choose(step, parent, x, max_items)
            elif step is None:  # `emit`
                osds, current = osds + current, []
            else:  # `take`: the step is the id of an item
                current = [step]
        return osds[: self._size]

    def _first_n(self, step: _Choice, parent: Bucket, x: int, max_items: int) -> Choosing:
        """Choose distinct items for a replicated pool. Later ones move up if one is not found."""
        items: list[int] = []
        leaves: list[int] = []
        max_items = min(max_items, self._count_usable(step, parent))
        for replica in range(step.count):
            if len(items) >= max_items:
                break
            yield from self._append_item(step, parent, x, replica, items, leaves)
        return leaves if step.wants_leaves else items

    def _append_item(  # noqa: C901, PLR0912, PLR0913, PLR0917 - Ceph's algorithm
        self,
        step: _Choice,
        parent: Bucket,
        x: int,
        first_r: int,
        items: list[int],
        leaves: list[int],
    ) -> Generator[Request, int, bool]:
        """Append an item to `items`, and its OSD to `leaves`. Return whether one was found.

        This follows the retry loop of Ceph's `crush_choose_firstn`. `failures` counts all rejected
        items, and `local_failures` those since the descent last started at `parent`.
        """
        bucket = parent
        failures = local_failures = 0
        while True:
            r = first_r + failures
            collides = False
            if bucket.items:
                if local_failures and _must_try_all_items(step, bucket, local_failures):
                    item = bucket.by_permutation(x, r)
                else:
                    item = yield bucket, len(items), r
                if self._types.get(item, _OSD_TYPE) != step.type_id:
                    if item >= 0:
                        return False
                    bucket = self._buckets[item]
                    continue
                collides = item in items
                if collides:
                    is_usable = False
                elif item >= 0:
                    is_usable = item not in self._reweights or self._accepts(item, x)
                    if is_usable:
                        leaves.append(item)
                elif step.wants_leaves and item in self._out:
                    is_usable = False
                elif step.wants_leaves:
                    leaf_r = r >> (step.vary_r - 1) if step.vary_r else 0
                    leaf_r += 0 if step.is_stable else len(items)
                    is_usable = yield from self._append_item(
                        step.of_leaf, self._buckets[item], x, leaf_r, items=leaves, leaves=[]
                    )
                else:
                    is_usable = True
                if is_usable:
                    items.append(item)
                    return True
            failures += 1
            local_failures += 1
            if not _retries_in_bucket(step, bucket, local_failures, collides=collides):
                if failures >= step.tries:
                    return False
                bucket, local_failures = parent, 0

    def _independent(self, step: _Choice, parent: Bucket, x: int, max_items: int) -> Choosing:
        """Choose distinct items for an erasure-coded pool. One that is not found leaves a hole."""
        items: dict[int, int] = {}
        chosen: set[int] = set()
        leaves = [HOLE] * max_items
        usable = self._count_usable(step, parent)
        open_shards: Sequence[int] = range(max_items)  # the shards that have no item yet
        for failures in range(step.tries):
            if not open_shards or (usable < max_items and len(chosen) == usable):
                break
            for shard in open_shards:
                item, r = yield from self._descend(step, parent, (shard, failures), position=0)
                if item is None or item in chosen:
                    continue
                if item == HOLE:
                    items[shard] = leaves[shard] = HOLE
                    continue
                if item >= 0:
                    leaves[shard] = item  # Ceph leaves it there even if the OSD is out
                    is_usable = self._accepts(item, x)
                elif step.wants_leaves:
                    leaves[shard] = yield from self._leaf(step.of_leaf, item, x, shard, r)
                    is_usable = leaves[shard] != HOLE
                else:
                    is_usable = True
                if is_usable:
                    items[shard] = item
                    chosen.add(item)
            open_shards = [shard for shard in open_shards if shard not in items]
        return (
            leaves if step.wants_leaves else [items.get(shard, HOLE) for shard in range(max_items)]
        )

    def _leaf(
        self, step: _Choice, bucket: int, x: int, shard: int, parent_r: int
    ) -> Generator[Request, int, int]:
        """Choose the OSD below a bucket for one shard, or HOLE."""
        if bucket in self._out:
            return HOLE
        for failures in range(step.tries):
            attempt = (shard + parent_r, failures)
            osd, __ = yield from self._descend(step, self._buckets[bucket], attempt, shard)
            if osd is not None and self._accepts(osd, x):
                return osd
        return HOLE

    def _descend(
        self, step: _Choice, bucket: Bucket, attempt: tuple[int, int], position: int
    ) -> Generator[Request, int, tuple[int | None, int]]:
        """Descend to an item of the step's type, and return it with the last r.

        The item is None after an empty bucket, and HOLE if there is no such type on the way.
        """
        first_r, failures = attempt
        while bucket.items:
            # In a uniform bucket whose size is a multiple of the count, steps of `count` would
            # reach the same items again. Ceph then adds 1 to the step.
            would_repeat = bucket.algorithm == "uniform" and not len(bucket.items) % step.count
            stride = step.count + 1 if would_repeat else step.count
            r = first_r + stride * failures
            item = yield bucket, position, r
            if self._types.get(item, _OSD_TYPE) == step.type_id:
                return item, r
            if item >= 0:
                return HOLE, r
            bucket = self._buckets[item]
        return None, 0

    def _count_usable(self, step: _Choice, parent: Bucket) -> int:
        """Count the items that a step can choose. Once all are taken, each retry would fail."""
        # In two cases an item counts although it is out. `choose` of a bucket type does not look at
        # the OSDs below the bucket. And `chooseleaf` of the type OSD can keep an OSD that is out.
        may_be_out = step.wants_leaves == (step.type_id == _OSD_TYPE)
        key = (parent.id, step.type_id, may_be_out)
        if key not in self._usable_counts:
            items = self._below(parent.id, step.type_id)
            self._usable_counts[key] = sum(may_be_out or item not in self._out for item in items)
        return self._usable_counts[key]

    def _below(self, bucket: int, type_id: int) -> Iterator[int]:
        for item in self._buckets[bucket].items:
            if self._types.get(item, _OSD_TYPE) == type_id:
                yield item
            elif item < 0:
                yield from self._below(item, type_id)

    def _accepts(self, osd: int, x: int) -> bool:
        """Return whether an OSD takes this PG. Its reweight is the share of PGs that it takes."""
        reweight = self._reweights.get(osd, _WEIGHT_ONE)
        return reweight >= _WEIGHT_ONE or (reweight > 0 and hash_of(x, osd) & 0xFFFF < reweight)


def _must_try_all_items(step: _Choice, bucket: Bucket, local_failures: int) -> bool:
    limit = step.local_fallback_tries
    return 0 < limit < local_failures and local_failures >= len(bucket.items) // 2


def _retries_in_bucket(step: _Choice, bucket: Bucket, failures: int, *, collides: bool) -> bool:
    """Return whether to retry in the same bucket, which only the oldest tunables do."""
    fallback = step.local_fallback_tries
    may_fall_back = fallback > 0 and failures <= len(bucket.items) + fallback
    return may_fall_back or (collides and failures <= step.local_tries)


def _parse_steps(rule: Json, crush: Json, size: int) -> Iterator[int | _Choice | None]:
    """Yield an item's id for `take`, a _Choice for `choose` and `chooseleaf`, None for `emit`."""
    tunables = {**crush["tunables"], "choose_tries": crush["tunables"]["choose_total_tries"] + 1}
    type_ids = {crush_type["name"]: crush_type["type_id"] for crush_type in crush["types"]}
    for step in rule["steps"]:
        name = step.get("op") or UNNAMED_STEPS.get(step["opcode"], f"number {step['opcode']}")
        verb, __, argument = name.partition("_")
        if name in ("take", "emit"):
            yield step.get("item")
        elif verb in ("choose", "chooseleaf"):
            count = step["num"] if step["num"] > 0 else max(0, step["num"] + size)
            yield _choice(name, count, type_ids[step["type"]], tunables)
        elif verb == "set" and argument.startswith("choose"):
            value = step.get("num", step.get("arg1"))
            # As in Ceph, the steps in UNNAMED_STEPS accept the value 0. The other two,
            # `set_choose_tries` and `set_chooseleaf_tries`, are ignored with that value.
            if value >= (0 if name in UNNAMED_STEPS.values() else 1):
                tunables[argument] = value
        elif name != "noop":
            raise UnknownStepError(f"rule {rule['rule_name']} has the unknown step {name}")


def _choice(name: str, count: int, type_id: int, tunables: Json) -> _Choice:
    is_firstn = name.endswith("firstn")
    descends_once = tunables["chooseleaf_descend_once"] or not is_firstn
    choice = _Choice(
        count=count,
        type_id=type_id,
        is_firstn=is_firstn,
        wants_leaves=name.startswith("chooseleaf"),
        tries=tunables["choose_tries"],
        local_tries=tunables["choose_local_tries"],
        local_fallback_tries=tunables["choose_local_fallback_tries"],
        vary_r=tunables.get("chooseleaf_vary_r", 0),
        is_stable=bool(tunables.get("chooseleaf_stable")),
    )
    leaf_tries = tunables.get("chooseleaf_tries", 1 if descends_once else choice.tries)
    of_leaf = replace(choice, type_id=_OSD_TYPE, wants_leaves=False, tries=leaf_tries)
    return replace(choice, of_leaf=of_leaf)
