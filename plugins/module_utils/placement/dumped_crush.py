"""Rebuilds a CRUSH map from its JSON dump, as found in `ceph report`.

crushtool cannot read JSON, so the dump is converted to the text format first.
"""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING, Any

from . import crush_map
from .crush_map import ONE, CrushMap

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    Json = Mapping[str, Any]

_TUNABLES = (
    *("choose_local_tries", "choose_local_fallback_tries", "choose_total_tries"),
    *("chooseleaf_descend_once", "chooseleaf_vary_r", "chooseleaf_stable"),
    *("straw_calc_version", "allowed_bucket_algs"),
)
_RULE_TYPES = {1: "replicated", 3: "erasure", 4: "msr_firstn", 5: "msr_indep"}
_UNNAMED_STEPS = {
    10: "set_choose_local_tries",
    11: "set_choose_local_fallback_tries",
    12: "set_chooseleaf_vary_r",
    13: "set_chooseleaf_stable",
}


class DumpedCrush(CrushMap):
    """A CRUSH map from a JSON dump. It is compiled only when PGs must be mapped."""

    def __init__(self, dump: Json) -> None:
        self.dump = dump

    @cached_property
    def compiled(self) -> bytes:  # type: ignore[override]
        return crush_map.from_text(self.source()).compiled

    def source(self) -> str:
        return "\n".join(self._lines())

    def _lines(self) -> Iterator[str]:
        yield from (f"tunable {name} {self.dump['tunables'][name]}" for name in _TUNABLES)
        yield from (
            f"device {osd} osd.{osd}{kind and ' class '}{kind}"
            for osd, kind in self.classes.items()
        )
        yield from (
            f"type {crush_type['type_id']} {crush_type['name']}"
            for crush_type in self.dump["types"]
        )
        real = (bucket for bucket in self.buckets.values() if "~" not in bucket["name"])
        for bucket in sorted(real, key=lambda bucket: self._height(bucket["id"])):
            yield from self._bucket(bucket)
        for rule in self.rules.values():
            yield from _rule(rule)
        for name, buckets in self.dump.get("choose_args", {}).items():  # the text has no -1
            yield from (f"choose_args {int(name) % 2**64} {{", *map(_weight_set, buckets), "}")
        yield ""

    def _height(self, item: int) -> int:
        """Return the number of levels below an item.

        A bucket must be defined before its parent.
        """
        children = self.buckets[item]["items"] if item < 0 else ()
        return max((1 + self._height(child["id"]) for child in children), default=0)

    def _bucket(self, bucket: Json) -> Iterator[str]:
        yield from (f"{bucket['type_name']} {bucket['name']} {{", f"id {bucket['id']}")
        for kind in self._shadow_classes:  # the ids of shadow buckets affect PG placement too
            if shadow := self.ids.get(f"{bucket['name']}~{kind}"):
                yield f"id {shadow} class {kind}"
        yield from (f"alg {bucket['alg']}", "hash 0")
        for item in bucket["items"]:
            name = self.buckets[item["id"]]["name"] if item["id"] < 0 else f"osd.{item['id']}"
            yield f"item {name} weight {crush_map.weight_text(item['weight'])}"
        yield "}"

    @cached_property
    def _shadow_classes(self) -> list[str]:
        return sorted({name.partition("~")[2] for name in self.ids} - {""})


def _rule(rule: Json) -> Iterator[str]:
    yield from (f"rule {rule['rule_name']} {{", f"id {rule['rule_id']}")
    yield from (f"type {_RULE_TYPES[rule['type']]}", "min_size 1", "max_size 99")  # for Ceph 16
    yield from (f"step {_step(step)}" for step in rule["steps"])
    yield "}"


def _step(step: Json) -> str:
    if "op" not in step:
        return f"{_UNNAMED_STEPS[step['opcode']]} {step['arg1']}"
    if step["op"] == "take":
        return f"take {step['item_name'].replace('~', ' class ')}"
    if "type" in step:
        return f"{step['op'].replace('_', ' ')} {step['num']} type {step['type']}"
    return f"{step['op']} {step.get('num', '')}"


def _weight_set(bucket: Json) -> str:
    rows = (
        f"[ {' '.join(crush_map.weight_text(round(weight * ONE)) for weight in row)} ]"
        for row in bucket.get("weight_set", ())
    )
    weights = f"weight_set [ {' '.join(rows)} ]" if bucket.get("weight_set") else ""
    ids = f"ids [ {' '.join(map(str, bucket['ids']))} ]" if bucket.get("ids") else ""
    return f"{{ bucket_id {bucket['bucket_id']} {weights} {ids} }}"
