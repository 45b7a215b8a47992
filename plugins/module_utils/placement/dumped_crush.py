"""A CRUSH map from its JSON dump, as found in `ceph report`. It needs no program of Ceph.

It can also be converted to text for crushtool. That is needed for rule steps that our Python
`Mapper` does not know, such as those of MSR (multi-step retry) rules, and is faster for huge pools.

A "seed" is a PG's number within its pool.
"""

from __future__ import annotations

from contextlib import suppress
from functools import cached_property
from typing import TYPE_CHECKING, Any, NamedTuple

from ..common.managed_file import HostError
from . import crush_edits, crush_hash, crush_map
from .crush_map import WEIGHT_ONE, CrushMap
from .crush_mapper import UNNAMED_STEPS, Mapper, UnknownStepError

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    Json = Mapping[str, Any]

_TUNABLES = (
    *("choose_local_tries", "choose_local_fallback_tries", "choose_total_tries"),
    *("chooseleaf_descend_once", "chooseleaf_vary_r", "chooseleaf_stable"),
    *("straw_calc_version", "allowed_bucket_algs"),
)
# `Mapper` caches its choices for at most this many PG replicas during the first, full mapping.
_MAX_CACHED_REPLICAS = 150_000  # each needs about 500 bytes
# Above this many PG replicas in one pool, crushtool is worth its start.
_MAX_REPLICAS_IN_PYTHON = 150_000
_RULE_TYPES = {1: "replicated", 3: "erasure", 4: "msr_firstn", 5: "msr_indep"}


class _CacheKey(NamedTuple):
    pool_id: int
    rule_steps: str
    pool_size: int
    seeds: range

    @property
    def replicas(self) -> int:
        return self.pool_size * len(self.seeds)


class _Mapping(NamedTuple):
    """A pool's mapping with the current reweights: CRUSH's input and the chosen OSDs of each PG."""

    mapper: Mapper
    inputs: Sequence[int]
    osds_by_pg: list[list[int]]


class DumpedCrush(CrushMap):
    """A CRUSH map from a JSON dump, which is edited and evaluated in Python.

    `reweights` has the OSDs whose reweight is now below 1. The PGs are mapped once with these.
    """

    # These tune how callers split the work. No program is started, and one call maps a whole pool.
    start_cost = 0
    max_threads = 1
    seeds_at_once = 2**32

    def __init__(self, dump: Json, reweights: Mapping[int, float] | None = None) -> None:
        self.dump = dump
        self._reweights = reweights or {}
        self._mapped: dict[_CacheKey, _Mapping] = {}

    def with_weight(self, osd: int, weight: float) -> CrushMap:
        return self.with_osd(osd, weight, location={})

    def with_osd(self, osd: int, weight: float, location: Mapping[str, str]) -> CrushMap:
        return DumpedCrush(
            crush_edits.place_item(self.dump, osd, int(weight * WEIGHT_ONE), location),
            self._reweights,
        )

    def with_bucket_at(self, name: str, location: Mapping[str, str]) -> CrushMap:
        return DumpedCrush(
            crush_edits.place_item(self.dump, self.ids[name], weight=0, location=location),
            self._reweights,
        )

    def with_classes(self, changed: Mapping[int, str], order: Sequence[str]) -> CrushMap:
        return DumpedCrush(
            crush_edits.set_device_classes(self.dump, changed, order), self._reweights
        )

    def with_rule(self, name: str, steps: Sequence[str]) -> CrushMap:
        edited = DumpedCrush(crush_edits.add_rule(self.dump, name, steps), self._reweights)
        # Share the cache: the buckets are unchanged, and each cache key includes the rule's steps.
        edited._mapped = self._mapped
        return edited

    def map_pgs(self, pool: Json, seeds: range, reweights: Mapping[int, float]) -> list[list[int]]:
        try:
            return self._map_pgs_in_python(pool, seeds, reweights)
        except UnknownStepError as unknown_step:
            try:
                return super().map_pgs(pool, seeds, reweights)
            except HostError as error:
                raise HostError(f"{unknown_step}, and {error}") from error

    def _map_pgs_in_python(
        self, pool: Json, seeds: range, reweights: Mapping[int, float]
    ) -> list[list[int]]:
        """Return the OSDs of each PG with the given reweights.

        A lower reweight can only move the PGs of its own OSD. So unless a reweight rises, only
        those PGs are mapped again, and the others are taken from the current mapping.
        """
        mapper, inputs, current = self._current_mapping(pool, seeds)
        if any(reweights.get(osd, 1) > weight for osd, weight in self._reweights.items()):
            return mapper.map_pgs(inputs, reweights)
        lowered = {osd for osd, weight in reweights.items() if weight != self._reweights.get(osd)}
        affected = [pg for pg, osds in enumerate(current) if not lowered.isdisjoint(osds)]
        osds_by_pg = list(current)
        for pg, osds in zip(affected, mapper.map_pgs([inputs[pg] for pg in affected], reweights)):
            osds_by_pg[pg] = osds
        return osds_by_pg

    def _current_mapping(self, pool: Json, seeds: range) -> _Mapping:
        """Map the PGs with the current reweights, and cache the result."""
        steps = str(self.rules[pool["crush_rule"]]["steps"])
        key = _CacheKey(pool["pool"], steps, pool["size"], seeds)
        if key not in self._mapped:
            replicas_so_far = key.replicas + sum(earlier.replicas for earlier in self._mapped)
            mapper = Mapper(self.dump, pool, caches_choices=replicas_so_far <= _MAX_CACHED_REPLICAS)
            inputs = _crush_inputs(pool, seeds)
            osds_by_pg = self._by_crushtool(pool, seeds) or mapper.map_pgs(inputs, self._reweights)
            self._mapped[key] = _Mapping(mapper, inputs, osds_by_pg)
            # Later calls mostly map only the few PGs of lost OSDs, so the cache can be afforded.
            mapper.caches_choices = True
        return self._mapped[key]

    def _by_crushtool(self, pool: Json, seeds: range) -> list[list[int]] | None:
        """Map a huge pool with crushtool, if that is installed. The result is the same."""
        if len(seeds) * pool["size"] > _MAX_REPLICAS_IN_PYTHON:
            with suppress(HostError):
                return super().map_pgs(pool, seeds, self._reweights)
        return None

    @cached_property
    def compiled(self) -> bytes:  # type: ignore[override]
        return crush_map.from_text(self.source()).compiled

    def source(self) -> str:
        """Return the map in the text format that crushtool compiles."""
        return "\n".join(self._lines())

    def _lines(self) -> Iterator[str]:
        yield from (f"tunable {name} {self.dump['tunables'][name]}" for name in _TUNABLES)
        for osd, device_class in self.classes.items():
            class_suffix = f" class {device_class}" if device_class else ""
            yield f"device {osd} osd.{osd}{class_suffix}"
        yield from (
            f"type {crush_type['type_id']} {crush_type['name']}"
            for crush_type in self.dump["types"]
        )
        non_shadow = (bucket for bucket in self.buckets.values() if "~" not in bucket["name"])
        for bucket in sorted(non_shadow, key=lambda bucket: self._height(bucket["id"])):
            yield from self._bucket_lines(bucket)
        for rule in self.rules.values():
            yield from _rule_lines(rule)
        # The text format has no negative ids, so the weight set -1 is written as unsigned.
        for name, buckets in self.dump.get("choose_args", {}).items():
            yield from (f"choose_args {int(name) % 2**64} {{", *map(_weight_set_text, buckets), "}")
        yield ""

    def _height(self, item: int) -> int:
        """Return the number of levels below an item.

        A bucket must be defined before its parent.
        """
        children = self.buckets[item]["items"] if item < 0 else ()
        return max((1 + self._height(child["id"]) for child in children), default=0)

    def _bucket_lines(self, bucket: Json) -> Iterator[str]:
        yield from (f"{bucket['type_name']} {bucket['name']} {{", f"id {bucket['id']}")
        # The ids of shadow buckets affect PG placement too.
        for device_class in self._shadow_classes:
            if shadow := self.ids.get(f"{bucket['name']}~{device_class}"):
                yield f"id {shadow} class {device_class}"
        yield from (f"alg {bucket['alg']}", "hash 0")
        for item in bucket["items"]:
            name = self.buckets[item["id"]]["name"] if item["id"] < 0 else f"osd.{item['id']}"
            yield f"item {name} weight {crush_map.weight_text(item['weight'])}"
        yield "}"

    @cached_property
    def _shadow_classes(self) -> list[str]:
        """The device classes that have shadow buckets, such as `ssd` for `default~ssd`."""
        suffixes = {name.partition("~")[2] for name in self.ids}
        return sorted(suffix for suffix in suffixes if suffix)


def _crush_inputs(pool: Json, seeds: range) -> Sequence[int]:
    """Return the number that CRUSH gets for each PG of a pool."""
    if "hashpspool" in pool["flags_names"]:
        return crush_hash.hash_each(seeds, pool["pool"])
    return [seed + pool["pool"] for seed in seeds]


def _rule_lines(rule: Json) -> Iterator[str]:
    yield from (f"rule {rule['rule_name']} {{", f"id {rule['rule_id']}")
    yield from (f"type {_RULE_TYPES[rule['type']]}", "min_size 1", "max_size 99")  # for Ceph 16
    yield from (f"step {_step_text(step)}" for step in rule["steps"])
    yield "}"


def _step_text(step: Json) -> str:
    if "op" not in step:  # Ceph dumps some steps with a number in place of their name
        return f"{UNNAMED_STEPS[step['opcode']]} {step['arg1']}"
    if step["op"] == "take":
        return f"take {step['item_name'].replace('~', ' class ')}"
    if "type" in step:
        return f"{step['op'].replace('_', ' ')} {step['num']} type {step['type']}"
    return f"{step['op']} {step.get('num', '')}"


def _weight_row_text(row: Sequence[float]) -> str:
    texts = (crush_map.weight_text(round(weight * WEIGHT_ONE)) for weight in row)
    return f"[ {' '.join(texts)} ]"


def _weight_set_text(bucket: Json) -> str:
    rows = (_weight_row_text(row) for row in bucket.get("weight_set", ()))
    weights = f"weight_set [ {' '.join(rows)} ]" if bucket.get("weight_set") else ""
    ids = f"ids [ {' '.join(map(str, bucket['ids']))} ]" if bucket.get("ids") else ""
    return f"{{ bucket_id {bucket['bucket_id']} {weights} {ids} }}"
