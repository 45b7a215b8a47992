"""Computes the OSDs of every PG after simulated edits of the CRUSH and OSD maps.

An edit is a dict such as `{"osd": 3, "reweight": 0}`. The option `question` of the module
ceph_host_info describes its fields. A "seed" is a PG's number within its pool.
"""

from __future__ import annotations

import os
from functools import cached_property
from itertools import count
from typing import TYPE_CHECKING, Any

from . import upmaps
from .crush_map import WEIGHT_ONE
from .maps import parent_seed

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping, Sequence

    from .maps import Maps

    Json = Mapping[str, Any]


class SimulatedMaps:
    """A simulation of the cluster's maps after the edits. The cluster itself is not changed."""

    def __init__(self, maps: Maps, edits: Iterable[Json] = ()) -> None:
        self.maps = maps
        self.crush = maps.crush
        self.sizes = dict(maps.sizes)  # each OSD's capacity in bytes
        # The pools' entries in `ceph osd dump`, by pool id.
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
            self.sizes[osd] = edit["size"]
            self.reweights[osd] = 1.0
        # An OSD that is created or given a CRUSH location is assumed to be up afterwards.
        if "size" in edit or "location" in edit:
            self.down.discard(osd)
        if "location" in edit:
            weight = edit.get("weight", self.maps.crush.weights.get(osd, 0) / WEIGHT_ONE)
            self.crush = self.crush.with_osd(osd, weight, edit["location"])
        elif "weight" in edit:
            self.crush = self.crush.with_weight(osd, edit["weight"])
        if "reweight" in edit:
            self.reweights[osd] = edit["reweight"]
        # Estimate an unknown size from the CRUSH weight: WEIGHT_ONE, the fixed-point 1.0, is 1 TiB.
        if osd not in self.sizes:
            self.sizes[osd] = (self.crush.weights.get(osd, 0) << 40) // WEIGHT_ONE

    def _edit_pool(self, edit: Json) -> None:
        pool_entry = {pool["pool_name"]: pool for pool in self.pools.values()}[edit["pool"]]
        pool_entry["size"] = edit.get("copies", pool_entry["size"])
        pool_entry["pg_placement_num"] = edit.get("pg_num", pool_entry["pg_placement_num"])
        if name := edit.get("rule"):
            if name not in self._rule_ids() and edit.get("steps"):
                self.crush = self.crush.with_rule(name, edit["steps"])
            pool_entry["crush_rule"] = self._rule_ids()[name]

    def _rule_ids(self) -> dict[str, int]:
        return {rule["rule_name"]: number for number, rule in self.crush.rules.items()}

    @cached_property
    def _crush_mappings(self) -> dict[int, list[list[int]]]:
        """By pool, the OSDs that CRUSH chooses for each PG up to pgp_num, before any upmaps."""
        from concurrent.futures import ThreadPoolExecutor  # noqa: PLC0415 - slow to import

        batch_size = self.crush.seeds_at_once
        lowered = {osd: weight for osd, weight in self.reweights.items() if weight < 1}
        # An OSD that was removed from the OSD map but not from the CRUSH map counts as out.
        removed = (osd for osd in self.maps.crush.parents if osd >= 0 and osd not in self.reweights)
        lowered.update(dict.fromkeys(removed, 0))
        jobs: list[tuple[Json, range]] = []
        for entry in self.pools.values():
            seeds = range(entry["pg_placement_num"])
            jobs += [
                (entry, seeds[first : first + batch_size])
                for first in range(0, len(seeds), batch_size)
            ]
        mappings: dict[int, list[list[int]]] = {pool: [] for pool in self.pools}
        with ThreadPoolExecutor(min(os.cpu_count() or 1, self.crush.max_threads)) as threads:
            answers = threads.map(lambda job: self.crush.map_pgs(job[0], job[1], lowered), jobs)
            for (mapped_pool, __), osds_by_pg in zip(jobs, answers):
                mappings[mapped_pool["pool"]] += osds_by_pg
        return mappings

    def osds_by_pg(self, pool: int, without: Collection[int] = ()) -> list[list[int]]:
        """List the OSDs of each PG in the pool, including OSDs that are down.

        Ignore the `pg-upmap` entries of the PG numbers in `without`.
        """
        entry = self.pools[pool]
        crush_choices = self._crush_mappings[pool]
        # While pgp_num is below pg_num, the additional PGs have the OSDs of their parents.
        osds_by_pg = crush_choices + [
            crush_choices[parent_seed(seed, len(crush_choices))]
            for seed in range(len(crush_choices), entry["pg_num"])
        ]
        full_upmaps = upmaps.pg_upmaps(self.maps.dump, pool)
        swaps = upmaps.pg_upmap_items(self.maps.dump, pool)
        full_upmaps = {seed: osds for seed, osds in full_upmaps.items() if seed not in without}
        if full_upmaps or swaps:
            out = [osd for osd, weight in self.reweights.items() if not weight]
            validator = upmaps.Validator(self.crush, entry, out)
            for seed in {*full_upmaps, *swaps}:
                osds_by_pg[seed] = validator.apply_upmaps(
                    osds_by_pg[seed], full_upmaps.get(seed), swaps.get(seed, ())
                )
        return osds_by_pg

    def up_osds(self, osds: Sequence[int]) -> list[int]:
        """Return those of the OSDs that exist and are up after the edits."""
        return [osd for osd in osds if osd in self.reweights and osd not in self.down]
