"""Computes the OSDs of every PG (its "places") after simulated edits of the CRUSH and OSD maps.

The option `question` of the module ceph_host_info describes the fields of an edit.
"""

from __future__ import annotations

import os
from functools import cached_property
from itertools import count
from typing import TYPE_CHECKING, Any

from . import upmaps
from .crush_map import ONE
from .maps import parent_seed

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping, Sequence

    from .maps import Maps

    Json = Mapping[str, Any]


class Future:
    """A simulation of the cluster's maps after the edits. The cluster itself is not changed."""

    def __init__(self, maps: Maps, edits: Iterable[Json] = ()) -> None:
        self.maps, self.crush, self.sizes = maps, maps.crush, dict(maps.sizes)
        self.pools = {number: dict(pool.entry) for number, pool in maps.pools.items()}
        self.reweights = {number: osd["weight"] for number, osd in maps.osds.items()}
        self.down = {number for number, osd in maps.osds.items() if not osd["up"]}
        free_ids = (osd for osd in count() if osd not in maps.osds)  # the mons assign the lowest id
        # An edit with `size` and without `osd` adds a new OSD.
        edits = [
            {**edit, "osd": next(free_ids)} if "size" in edit and "osd" not in edit else edit
            for edit in edits
        ]
        classes = {edit["osd"]: edit["device_class"] for edit in edits if "device_class" in edit}
        if classes:
            self.crush = self.crush.with_classes(classes, maps.class_order)
        for edit in edits:
            if "pool" in edit:
                self._edit_pool(edit)
            elif "bucket" in edit:
                self.crush = self.crush.with_bucket_at(edit["bucket"], edit["location"])
            else:
                self._edit_osd(edit["osd"], edit)

    def _edit_osd(self, osd: int, edit: Json) -> None:
        if "size" in edit:
            self.sizes[osd], self.reweights[osd] = edit["size"], 1.0
        if "size" in edit or "location" in edit:
            self.down.discard(osd)
        if "location" in edit:
            weight = edit.get("weight", self.maps.crush.weights.get(osd, 0) / ONE)
            self.crush = self.crush.with_osd(osd, weight, edit["location"])
        elif "weight" in edit:
            self.crush = self.crush.with_weight(osd, edit["weight"])
        if "reweight" in edit:
            self.reweights[osd] = edit["reweight"]
        if osd not in self.sizes:  # estimate it: a CRUSH weight of ONE stands for 1 TiB
            self.sizes[osd] = (self.crush.weights.get(osd, 0) << 40) // ONE

    def _edit_pool(self, edit: Json) -> None:
        entry = {pool["pool_name"]: pool for pool in self.pools.values()}[edit["pool"]]
        entry["size"] = edit.get("copies", entry["size"])
        entry["pg_placement_num"] = edit.get("pg_num", entry["pg_placement_num"])
        if name := edit.get("rule"):
            if name not in self._rule_ids() and edit.get("steps"):
                self.crush = self.crush.with_rule(name, edit["steps"])
            entry["crush_rule"] = self._rule_ids()[name]

    def _rule_ids(self) -> dict[str, int]:
        return {rule["rule_name"]: number for number, rule in self.crush.rules.items()}

    @cached_property
    def _crush_mappings(self) -> dict[int, list[list[int]]]:
        from concurrent.futures import ThreadPoolExecutor  # noqa: PLC0415 - few facts need it

        at_once = self.crush.seeds_at_once
        lowered = {osd: weight for osd, weight in self.reweights.items() if weight < 1}
        # An OSD that was removed from the OSD map but not from the CRUSH map counts as out.
        removed = (osd for osd in self.maps.crush.parents if osd >= 0 and osd not in self.reweights)
        lowered.update(dict.fromkeys(removed, 0))
        jobs = [
            (entry, range(entry["pg_placement_num"])[first : first + at_once])
            for entry in self.pools.values()
            for first in range(0, entry["pg_placement_num"], at_once)
        ]
        raw: dict[int, list[list[int]]] = {pool: [] for pool in self.pools}
        with ThreadPoolExecutor(min(os.cpu_count() or 1, self.crush.max_threads)) as threads:
            answers = threads.map(lambda job: self.crush.places(job[0], job[1], lowered), jobs)
            for (entry, __), places in zip(jobs, answers):
                raw[entry["pool"]] += places
        return raw

    def places(self, pool: int, without: Collection[int] = ()) -> list[list[int]]:
        """List the OSDs of each PG in the pool, including OSDs that are down.

        Ignore the `pg-upmap` entries of the PG numbers in `without`.
        """
        entry, raw = self.pools[pool], self._crush_mappings[pool]
        # While pgp_num is below pg_num, the additional PGs have the OSDs of their parents.
        places = raw + [
            raw[parent_seed(seed, len(raw))] for seed in range(len(raw), entry["pg_num"])
        ]
        full_upmaps = upmaps.pg_upmaps(self.maps.dump, pool)
        swaps = upmaps.pg_upmap_items(self.maps.dump, pool)
        full_upmaps = {seed: osds for seed, osds in full_upmaps.items() if seed not in without}
        if full_upmaps or swaps:
            out = [osd for osd, weight in self.reweights.items() if not weight]
            validator = upmaps.Validator(self.crush, entry, out)
            for seed in {*full_upmaps, *swaps}:
                places[seed] = validator.places(
                    places[seed], full_upmaps.get(seed), swaps.get(seed, ())
                )
        return places

    def up_osds(self, osds: Sequence[int]) -> list[int]:
        return [osd for osd in osds if osd in self.reweights and osd not in self.down]
