"""Checks the placement and the storage class that a user or a bucket claim asks for."""

from collections.abc import Iterator

from orchestrator.kinds.object_stores import shared_pools
from orchestrator.kinds.object_stores.reported import is_external
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child

NAME = "[a-zA-Z0-9._-]+"
"""The pattern for the name of a placement or storage class, as in Rook.

Ceph reads a slash as the start of the class, and trims spaces in a header.
"""


def blockers(
    placement: str, storage_class: str, store: Child[ObjectStoreSpec], facts: Facts
) -> Iterator[tuple[str, bool]]:
    """Yield (message, is_planned) if the store's zone lacks this placement or storage class.

    `is_planned` is True if the manifest is about to add it. An empty name matches any placement or
    class. If the zone could not be read, yield nothing and let the gateway decide.
    """
    if not (placement or storage_class) or is_external(store.spec):
        return
    present = _pairs_in_zone(store, facts)
    in_manifest = _pairs_in_manifest(store)
    # If there is no cluster yet, a standalone store will get the default and the manifest's pairs.
    if facts.cluster is None and not store.spec.zone.name:
        present = list({(shared_pools.DEFAULT, shared_pools.STANDARD), *in_manifest})

    def matches(pair: tuple[str, str]) -> bool:
        placement_name, class_name = pair
        return placement in {"", placement_name} and storage_class in {"", class_name}

    if not present or any(map(matches, present)):
        return
    requested = " with ".join(
        f"{noun} {name}"
        for noun, name in (("placement", placement), ("storage class", storage_class))
        if name
    )
    text = f"object store {store.key.name} has no {requested}"
    if any(map(matches, in_manifest)):
        yield f"{text} yet", True
    else:
        available = ", ".join(sorted(map("/".join, present)))
        yield (
            f"{text}, only {available}; correct it, or add it to sharedPools.poolPlacements",
            False,
        )


def _pairs_in_zone(store: Child[ObjectStoreSpec], facts: Facts) -> list[tuple[str, str]]:
    """Return each (placement, storage class) that the store's zone has in Ceph."""
    layouts = facts.cluster.object_stores.layouts if facts.cluster else {}
    pairs = []
    for part in layouts.get(store.spec.zone.name or store.key.name, ()):
        if part.startswith("class "):  # such as "class COLD of default-placement"
            class_name, _, placement_name = part.removeprefix("class ").partition(" of ")
            pairs.append((placement_name, class_name))
    return pairs


def _pairs_in_manifest(store: Child[ObjectStoreSpec]) -> list[tuple[str, str]]:
    """Return each (placement, storage class) that the manifest's `sharedPools` asks for."""
    any_zone = ""  # the zone's name appears only in locations, which are not needed here
    planned = shared_pools.layout(any_zone, store.spec.shared_pools).get("placements", {})
    return [
        (placement_name, class_name)
        for placement_name, settings in planned.items()
        for class_name in settings["classes"]
    ]
