"""Edits the JSON dump of a CRUSH map as Ceph edits the map. Each function returns a new dump.

An item's id is negative for a bucket, and 0 or more for an OSD.
A shadow bucket, such as `default~ssd`, is a copy of a bucket with the OSDs of one device class.
"""

from __future__ import annotations

from copy import deepcopy
from itertools import count
from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    Json = Mapping[str, Any]

_WEIGHT_ONE = 0x10000  # the weight 1.0 in CRUSH's fixed-point format
_STRAW2_BIT = 1 << 5


def place_item(crush: Json, item: int, weight: int, location: Mapping[str, str]) -> Json:
    """Give an OSD or bucket a weight, and move it to `location` unless that is empty."""
    tree = _Tree(crush)
    if item >= 0 and item not in tree.classes:
        tree.classes[item] = ""
    if location:
        tree.move(item, location)
    if item >= 0:
        tree.set_weight(item, weight)
    return tree.dump()


def set_device_classes(crush: Json, changed: Mapping[int, str], order: Sequence[str]) -> Json:
    """Give the OSDs in `changed` other device classes.

    `order` lists the cluster's classes. It determines the ids of new shadow buckets.
    """
    tree = _Tree(crush)
    tree.classes.update(changed)
    tree.class_order = list(dict.fromkeys([*order, *tree.class_order, *changed.values()]))
    return tree.dump()


def add_rule(crush: Json, name: str, steps: Sequence[str]) -> Json:
    """Add a rule. Its steps are written as in crushtool's text, without the word `step`."""
    ids = {bucket["name"]: bucket["id"] for bucket in crush["buckets"]}
    rule_id = 1 + max((rule["rule_id"] for rule in crush["rules"]), default=-1)
    parsed = [_parse_step(step, ids) for step in steps]
    rule = {"rule_id": rule_id, "rule_name": name, "type": 1, "steps": parsed}
    return {**crush, "rules": [*crush["rules"], rule]}


def _parse_step(step: str, bucket_ids: Mapping[str, int]) -> Json:
    verb, *arguments = step.split()
    if verb == "take":
        name = "~".join(arguments[::2])  # they are ROOT, or ROOT class CLASS
        if name not in bucket_ids:
            raise HostError(f"the CRUSH map has no {' '.join(arguments)}")
        return {"op": verb, "item": bucket_ids[name], "item_name": name}
    if verb in ("choose", "chooseleaf"):
        mode, number, __, bucket_type = arguments
        return {"op": f"{verb}_{mode}", "num": int(number), "type": bucket_type}
    return {"op": verb, "num": int(arguments[0])} if arguments else {"op": verb}


class _Tree:
    """A copy of the real buckets. `dump` derives the sums of weights and the shadow buckets.

    A weight set (`choose_args`) overrides the weights in a bucket. It has one row of weights for
    each replica position, and a row has one weight for each item of the bucket.
    """

    def __init__(self, crush: Json) -> None:
        self._crush = crush
        self._ids = {bucket["name"]: bucket["id"] for bucket in crush["buckets"]}
        real = (bucket for bucket in crush["buckets"] if "~" not in bucket["name"])
        self._buckets = {bucket["id"]: deepcopy(bucket) for bucket in real}
        self._weight_sets = {
            name: self._copy_weight_set(entries)
            for name, entries in crush.get("choose_args", {}).items()
        }
        self.classes = {
            device["id"]: device.get("class", "")
            for device in crush["devices"]
            if device["name"] == f"osd.{device['id']}"  # an unused id is dumped as `deviceN`
        }
        # Ceph assigns bucket ids from -1 downwards. So the ids of the shadow buckets show the order
        # in which the classes got them.
        by_age = sorted(self._ids, key=self._ids.__getitem__, reverse=True)
        self.class_order = list(dict.fromkeys(name.partition("~")[2] for name in by_age))

    def _copy_weight_set(self, entries: Sequence[Json]) -> dict[int, Any]:
        """Copy the entries that give weights to a real bucket, by bucket id."""
        return {
            entry["bucket_id"]: deepcopy(entry)
            for entry in entries
            if entry["bucket_id"] in self._buckets and entry.get("weight_set")
        }

    def move(self, item: int, location: Mapping[str, str]) -> None:
        """Put an item into the narrowest bucket of `location`. Missing buckets are created."""
        types = sorted(self._crush["types"], key=lambda crush_type: crush_type["type_id"])
        if unknown := location.keys() - {crush_type["name"] for crush_type in types}:
            raise HostError(f"the CRUSH map has no bucket type {min(unknown)}")
        levels = [crush_type for crush_type in types if crush_type["name"] in location]
        parents = list(self._parents(item))
        if any(parent["name"] == location[levels[0]["name"]] for parent, __ in parents):
            return
        weight = next((parent["items"][index]["weight"] for parent, index in parents), 0)
        for parent, index in parents:
            del parent["items"][index]
            for row in self._weight_rows(parent["id"]):
                del row[index]
        # Go up from the narrowest level. A bucket that is created needs a parent too, so it becomes
        # the next `item`. The first existing bucket ends the loop.
        for level in levels:
            name = location[level["name"]]
            exists = name in self._ids
            parent = self._buckets[self._ids[name]] if exists else self._create(name, level)
            if parent["type_id"] != level["type_id"] or self._contains(item, parent["id"]):
                raise HostError(f"Ceph would refuse the move to {level['name']}={name}")
            parent["items"].append({"id": item, "weight": weight})
            for row in self._weight_rows(parent["id"]):
                row.append(weight / _WEIGHT_ONE)
            if exists:
                return
            item = parent["id"]

    def set_weight(self, osd: int, weight: int) -> None:
        for parent, index in self._parents(osd):
            parent["items"][index]["weight"] = weight
            for row in self._weight_rows(parent["id"]):
                row[index] = weight / _WEIGHT_ONE

    def _parents(self, item: int) -> Iterator[tuple[dict[str, Any], int]]:
        """Yield each bucket that has the item, with the item's index in it."""
        for bucket in self._buckets.values():
            for index, child in enumerate(bucket["items"]):
                if child["id"] == item:
                    yield bucket, index

    def _contains(self, item: int, bucket: int) -> bool:
        children = self._buckets[item]["items"] if item < 0 else ()
        return item == bucket or any(self._contains(child["id"], bucket) for child in children)

    def _weight_rows(self, bucket: int) -> Iterator[list[float]]:
        for entries in self._weight_sets.values():
            yield from entries.get(bucket, {}).get("weight_set", ())

    def _id_for(self, name: str) -> int:
        """Return the id of the bucket with this name. A new name gets the first free id."""
        if name not in self._ids:
            used_ids = set(self._ids.values())
            self._ids[name] = next(number for number in count(-1, -1) if number not in used_ids)
        return int(self._ids[name])

    def _create(self, name: str, crush_type: Json) -> dict[str, Any]:
        has_straw2 = self._crush["tunables"].get("allowed_bucket_algs", 0) & _STRAW2_BIT
        bucket_id = self._id_for(name)
        self._buckets[bucket_id] = {
            "id": bucket_id,
            "name": name,
            "type_id": crush_type["type_id"],
            "type_name": crush_type["name"],
            "alg": "straw2" if has_straw2 else "straw",
            "items": [],
        }
        for entries in self._weight_sets.values():
            if not entries:
                continue
            positions = len(next(iter(entries.values()))["weight_set"])
            entries[bucket_id] = {
                "bucket_id": bucket_id,
                "weight_set": [[] for __ in range(positions)],
            }
        return dict(self._buckets[bucket_id])

    def dump(self) -> Json:
        children = {item["id"] for bucket in self._buckets.values() for item in bucket["items"]}
        for root in sorted(self._buckets.keys() - children):
            self._sum_up(self._buckets[root])
            for device_class in filter(None, self.class_order):
                self._add_shadow(self._buckets[root], device_class)
        devices = [
            {"id": osd, "name": f"osd.{osd}", "class": device_class}
            for osd, device_class in sorted(self.classes.items())
        ]
        return {
            **self._crush,
            "devices": devices,
            "buckets": list(self._buckets.values()),
            "choose_args": {name: [*sets.values()] for name, sets in self._weight_sets.items()},
        }

    def _sum_up(self, bucket: dict[str, Any]) -> None:
        """Set the weight of each bucket in this one, and its own, to the sum of its items."""
        for index, item in enumerate(bucket["items"]):
            if item["id"] >= 0:
                continue
            self._sum_up(self._buckets[item["id"]])
            item["weight"] = self._buckets[item["id"]]["weight"]
            for entries in self._weight_sets.values():
                child_rows = entries.get(item["id"], {}).get("weight_set", ())
                rows = entries.get(bucket["id"], {}).get("weight_set", ())
                for row, child_row in zip(rows, child_rows):
                    row[index] = sum(child_row)
        bucket["weight"] = sum(item["weight"] for item in bucket["items"])

    def _add_shadow(self, bucket: Json, device_class: str) -> int:
        """Add the shadow of a bucket and of all below it, and return its id."""
        items_by_index = {}
        for index, item in enumerate(bucket["items"]):
            if item["id"] < 0:
                child = self._add_shadow(self._buckets[item["id"]], device_class)
                items_by_index[index] = {**item, "id": child}
            elif self.classes.get(item["id"]) == device_class:
                items_by_index[index] = dict(item)
        name = f"{bucket['name']}~{device_class}"
        bucket_id = self._id_for(name)
        self._buckets[bucket_id] = {
            **bucket,
            "id": bucket_id,
            "name": name,
            "items": [*items_by_index.values()],
        }
        for entries in self._weight_sets.values():
            if bucket["id"] in entries:
                rows = [
                    [row[i] for i in items_by_index] for row in entries[bucket["id"]]["weight_set"]
                ]
                entries[bucket_id] = {"bucket_id": bucket_id, "weight_set": rows}
        self._sum_up(self._buckets[bucket_id])
        return bucket_id
