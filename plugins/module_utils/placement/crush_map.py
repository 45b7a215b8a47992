"""Edits a copy of the CRUSH map, and maps PGs to OSDs with it, using Ceph's crushtool.

osdmaptool is not used, because it cannot simulate new OSDs or a different pool size.
"""

from __future__ import annotations

import json
import re
import tempfile
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..cluster.pool import crush_text
from ..common import program
from ..common.managed_file import HostError

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    Json = Mapping[str, Any]

WEIGHT_ONE = 0x10000
"""Ceph stores weights as multiples of 1/WEIGHT_ONE."""

_TIMEOUT_SECONDS = 100.0
_DEVICE = re.compile(r"^device \d+ .*\n", re.MULTILINE)
_ITEM = re.compile(r"^\titem (\S+) weight [\d.]+", re.MULTILINE)
_OSD_LIST = re.compile(r"\[[\d,]*\]")


class CrushMap:
    """A compiled CRUSH map. The `with_...` methods return an edited copy."""

    start_cost = 3_000
    """The cost of starting crushtool, expressed as a number of PGs to map."""

    max_threads = 4  # leave CPU time for the mon on this host

    seeds_at_once = 16384
    """How many PG numbers ("seeds") one call of `map_pgs` should map. Calls run in parallel."""

    def __init__(self, compiled: bytes) -> None:
        self.compiled = compiled

    @cached_property
    def dump(self) -> Json:
        output = _run_crushtool(self.compiled, "--dump").lstrip()
        return dict(json.JSONDecoder().raw_decode(output)[0])  # ignores any text after the JSON

    @cached_property
    def buckets(self) -> dict[int, Json]:
        """All buckets by id, with the shadow buckets of device classes, such as `default~ssd`."""
        return {bucket["id"]: bucket for bucket in self.dump["buckets"]}

    @cached_property
    def rules(self) -> dict[int, Json]:
        return {rule["rule_id"]: rule for rule in self.dump["rules"]}

    @cached_property
    def classes(self) -> dict[int, str]:
        """The device class of each OSD, or "". The dump's placeholders for free ids are skipped."""
        existing_osds = (
            device for device in self.dump["devices"] if device["name"] == f"osd.{device['id']}"
        )
        return {device["id"]: device.get("class", "") for device in existing_osds}

    @cached_property
    def parents(self) -> dict[int, Json]:
        """The parent of each OSD and bucket. Shadow buckets, with `~` in the name, are skipped."""
        non_shadow = (bucket for bucket in self.buckets.values() if "~" not in bucket["name"])
        return {item["id"]: bucket for bucket in non_shadow for item in bucket["items"]}

    @cached_property
    def weights(self) -> dict[int, int]:
        """The CRUSH weight of each OSD and bucket that has a parent, in units of 1/WEIGHT_ONE."""
        non_shadow = {bucket["id"]: bucket for bucket in self.parents.values()}
        return {
            item["id"]: item["weight"] for bucket in non_shadow.values() for item in bucket["items"]
        }

    @cached_property
    def ids(self) -> dict[str, int]:
        osds = {f"osd.{osd}": osd for osd in self.classes}
        return {**osds, **{bucket["name"]: number for number, bucket in self.buckets.items()}}

    def above(self, item: int) -> list[Json]:
        """List the ancestor buckets of an item, starting with its parent."""
        parent = self.parents.get(item)
        return [parent, *self.above(parent["id"])] if parent else []

    def osds_in(self, item: int) -> Iterator[int]:
        """Yield the OSDs below an item. An item is a bucket if its id is negative, else an OSD."""
        if item >= 0:
            yield item
            return
        for child in self.buckets[item]["items"]:
            yield from self.osds_in(child["id"])

    def domains(self, bucket_type: str | int) -> dict[int, int]:
        """Map each OSD to its bucket of the type with this name or id."""
        of_type = (
            bucket
            for bucket in self.buckets.values()
            if bucket_type in (bucket["type_name"], bucket["type_id"])
        )
        non_shadow = (bucket["id"] for bucket in of_type if "~" not in bucket["name"])
        return {osd: bucket for bucket in non_shadow for osd in self.osds_in(bucket)}

    def domains_below(self, item: int, kind: str) -> dict[int, int]:
        """Map each OSD below `item` to its bucket of this type.

        Unlike `domains`, this follows shadow buckets, so a host's HDDs and SSDs are separate.
        """
        if item >= 0:
            return {}
        if self.buckets[item]["type_name"] == kind:
            return dict.fromkeys(self.osds_in(item), item)
        below = (self.domains_below(child["id"], kind) for child in self.buckets[item]["items"])
        return {osd: bucket for domains in below for osd, bucket in domains.items()}

    def with_weight(self, osd: int, weight: float) -> CrushMap:
        return self._edited("--reweight-item", f"osd.{osd}", str(weight))

    def with_osd(self, osd: int, weight: float, location: Mapping[str, str]) -> CrushMap:
        option = "--update-item" if osd in self.parents else "--add-item"
        return self._edited(
            option, str(osd), str(weight), f"osd.{osd}", *_location_arguments(location)
        )

    def with_bucket_at(self, name: str, location: Mapping[str, str]) -> CrushMap:
        return self._edited("--move", name, *_location_arguments(location))

    def with_rule(self, name: str, steps: Sequence[str]) -> CrushMap:
        return from_text(crush_text.text_with_rule(self._text(), name, steps))

    def with_classes(self, changed: Mapping[int, str], order: Sequence[str]) -> CrushMap:
        """Return the map with other device classes for these OSDs.

        `order` lists the device classes in the cluster's order, which determines the ids of new
        shadow buckets.
        """
        classes = {**self.classes, **changed}
        class_order = [*order, *classes.values()]
        devices = ""
        for osd in sorted(classes, key=lambda osd: class_order.index(classes[osd])):
            class_suffix = f" class {classes[osd]}" if classes[osd] else ""
            devices += f"device {osd} osd.{osd}{class_suffix}\n"
        return from_text(_DEVICE.sub("", self._text()).replace("# devices\n", devices))

    def map_pgs(self, pool: Json, seeds: range, reweights: Mapping[int, float]) -> list[list[int]]:
        """Return the OSDs that CRUSH chooses for each PG number in `seeds`, ignoring upmaps.

        `pool` is the pool's entry in `ceph osd dump`, where the key "pool" has its id.
        """
        if self.dump.get("choose_args", {}).keys() - {"-1"}:  # -1 is the set for all pools
            raise HostError("crushtool cannot test a pool that has a weight set of its own")
        # CRUSH's input is a hash of PG number and pool id, or without this flag their sum.
        hashed = "hashpspool" in pool["flags_names"]
        first = seeds.start + (0 if hashed else pool["pool"])
        last = first + len(seeds) - 1
        arguments = ["--test", "--show-mappings", f"--rule={pool['crush_rule']}"]
        arguments += [f"--num-rep={pool['size']}", f"--min-x={first}", f"--max-x={last}"]
        if hashed:
            arguments.append(f"--pool-id={pool['pool']}")
        for osd, reweight in reweights.items():
            arguments += ["--weight", str(osd), str(reweight)]
        text = _run_crushtool(self.compiled, *arguments)
        return list(json.loads(f"[{','.join(_OSD_LIST.findall(text))}]"))

    def _edited(self, *arguments: str) -> CrushMap:
        return CrushMap(_convert(self.compiled, "-i", *arguments))

    def _text(self) -> str:
        """Decompile the map with exact weights. crushtool rounds them, which would move PGs."""

        def exact(item: re.Match[str]) -> str:
            return f"\titem {item[1]} weight {weight_text(self.weights[self.ids[item[1]]])}"

        return _ITEM.sub(exact, _convert(self.compiled, "-d").decode())


def weight_text(weight: int) -> str:
    """Format a weight so that crushtool parses it back to exactly the same value.

    crushtool rounds down, so a quarter of the smallest unit is added.
    """
    return f"{(weight + 0.25) / WEIGHT_ONE:.9f}"


def _location_arguments(location: Mapping[str, str]) -> list[str]:
    return [word for pair in location.items() for word in ("--loc", *pair)]


def from_text(text: str) -> CrushMap:
    return CrushMap(_convert(text.encode(), "-c"))


def _convert(content: bytes, input_option: str, *arguments: str) -> bytes:
    """Run crushtool on `content`, and return the file that it writes.

    `input_option` is `-i` to read a map, `-c` to compile, or `-d` to decompile.
    """
    with tempfile.NamedTemporaryFile() as result:
        _run_crushtool(content, *arguments, "-o", result.name, input_option=input_option)
        return Path(result.name).read_bytes() or content  # it writes no map that is unchanged


def _run_crushtool(content: bytes, *arguments: str, input_option: str = "-i") -> str:
    with tempfile.NamedTemporaryFile() as input_file:
        Path(input_file.name).write_bytes(content)
        return program.run(
            [crush_text.PROGRAM, input_option, input_file.name, *arguments], _TIMEOUT_SECONDS
        )
