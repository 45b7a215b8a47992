"""Compares the `sharedPools` of a standalone object store with the pools that its zone uses.

A layout maps each part of the zone, such as its metadata or a storage class, to a location of the
form `POOL:NAMESPACE`.

The record of a store is our note in the mons of the layout that was last applied. Its text is
`<hash of the layout>/<shared metadata pool>`.
"""

from collections.abc import Iterator
from typing import Any

from orchestrator.kinds import known, sites
from orchestrator.kinds.object_stores import shared_pools
from orchestrator.kinds.object_stores.spec import SharedPools
from orchestrator.model.facts import Cluster
from orchestrator.model.plan import Reason
from orchestrator.planning.options.config_hashes import config_hash
from orchestrator.shared.stored import STORE_LAYOUT


class StoreLayout:
    """Compares the layout that a store wants with the layout of its zone.

    Placements and storage classes are only added, because Ceph moves no data between pools.
    """

    def __init__(self, store: str, shared: SharedPools, cluster: Cluster | None) -> None:
        self._store = store
        self._cluster = cluster
        self._layout = shared_pools.layout(store, shared)
        self._wanted_record = f"{config_hash(**self._layout)}/{shared_pools.metadata_pool(shared)}"
        self._current_locations = (
            dict(cluster.object_stores.layouts.get(store, {})) if cluster else {}
        )
        # If the zone could not be read, infer at least where its metadata is: in the shared pool
        # that the record names, or else in the store's own pool.
        if not self._current_locations and (pool := sites.shared_pool(store, cluster)):
            self._current_locations["metadata"] = f"{pool}:{store}.meta.root"
        if not self._current_locations:
            self._current_locations["metadata"] = f"{store}.rgw.meta:root"

    @property
    def as_input(self) -> dict[str, Any]:
        """The layout and the record as input for Ansible. Empty without shared pools."""
        return {"layout": self._layout, "record": self._wanted_record} if self._layout else {}

    def _wanted(self) -> Iterator[tuple[str, str]]:
        """Yield (part, location) for each part of the zone, according to the manifest."""
        if root := self._layout.get("pools", {}).get("domain_root"):
            yield "metadata", root
        elif self._current_locations["metadata"].endswith(f":{self._store}.meta.root"):
            # The zone is on shared pools, but the manifest now asks for pools of its own.
            yield "metadata", f"{self._store}.rgw.meta:root"
        for name, placement in self._layout.get("placements", {}).items():
            yield f"index of {name}", placement["index_pool"]
            yield f"uploads of {name}", placement["data_extra_pool"]
            for storage_class, location in placement["classes"].items():
                yield f"class {storage_class} of {name}", location

    def refusals(self) -> Iterator[Reason]:
        """Yield an error for the first part that the manifest would move to another location."""
        metadata_pool = self._current_locations["metadata"].partition(":")[0]
        if metadata_pool not in known.pools(self._cluster):
            return  # the metadata pool does not exist yet, so the zone has no data to lose
        for part, location in self._wanted():
            present = self._current_locations.get(part, location)
            if present != location:
                text = (
                    f"object store {self._store} has the {part} in {present}, and would not find "
                    f"it in {location}. Undo the change of spec.sharedPools"
                )
                yield Reason(code="ObjectStoreImpossible", message=text)
                return

    def difference(self) -> str:
        """Return the plan's text for what must be added to the zone, or "" if nothing must."""
        was_read = self._cluster is not None and self._store in self._cluster.object_stores.layouts
        missing_parts = [
            f"{part} in {location}"
            for part, location in self._wanted()
            if self._current_locations.get(part) != location
        ]
        if missing_parts and was_read:
            return ", ".join(missing_parts)
        # The zone was not read, or lacks nothing. Then the record shows if the manifest changed.
        stored_record = sites.records(STORE_LAYOUT, self._cluster).get(self._store)
        if self._layout and (stored_record is None or stored_record.text != self._wanted_record):
            return f"placements {', '.join(self._layout['placements'])}"
        return ""
