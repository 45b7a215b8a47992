"""Counts how many replicas a CRUSH rule can place on a set of OSDs, without querying Ceph."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from math import prod

from orchestrator.model.derived import grouped
from orchestrator.model.facts import Cluster, CrushRule, Osd
from orchestrator.model.names import OsdId

Levels = tuple[tuple[int, str], ...]
"""The `choose` steps of a rule: how many buckets of which type, from the top down."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Leaf:
    """An OSD in the CRUSH map.

    `location` maps each bucket type to the OSD's bucket, and `osd` to the OSD itself. If its host
    is linked into several trees, `links` has the other locations.
    """

    id: OsdId
    device_class: str
    location: Mapping[str, str]
    links: tuple[Mapping[str, str], ...] = ()


def leaf(osd: Osd, cluster: Cluster) -> Leaf:
    lowest_levels = {"host": osd.host, "osd": f"osd.{osd.id}"}
    return Leaf(
        id=osd.id,
        device_class=osd.device_class,
        location={**cluster.crush_hosts.get(osd.host, {}), **lowest_levels},
        links=tuple({**above, **lowest_levels} for above in cluster.crush_links.get(osd.host, ())),
    )


def weighted_osds(cluster: Cluster) -> list[Leaf]:
    """List the OSDs that CRUSH can choose."""
    weights = cluster.crush_weights
    return [leaf(osd, cluster) for osd in cluster.osds if osd.in_ and weights.get(osd.id) != 0]


@dataclass(frozen=True, slots=True, kw_only=True)
class Take:
    """The steps of a rule from `take` to `emit`, and the number of copies that they place."""

    root: str
    device_class: str
    levels: Levels
    copies: int

    def reaches(self, osd: Leaf) -> bool:
        """Return whether these steps can choose the OSD: it has their root and device class."""
        return self._location(osd) is not None

    def places(self, osds: Sequence[Leaf]) -> int:
        """Return how many replicas can be placed on these OSDs."""
        locations = [self._location(osd) for osd in osds]
        return _count_replicas([location for location in locations if location], self.levels)

    def _location(self, osd: Leaf) -> Mapping[str, str] | None:
        """Return the OSD's location below this root, or None if the block cannot choose the OSD."""
        if self.device_class not in {"", osd.device_class}:
            return None
        locations = (osd.location, *osd.links)
        return next((location for location in locations if self.root in location.values()), None)


def takes(rule: CrushRule, size: int) -> Iterator[Take]:
    """Split a rule into its `take` blocks, for a pool of this `size`. A hybrid rule has two."""
    unplaced_copies = size
    for root, device_class, choose_steps in _take_blocks(rule):
        # In CRUSH, a count of 0 or less is relative to the pool's size.
        levels = tuple((count if count > 0 else size + count, kind) for count, kind in choose_steps)
        copies = min(unplaced_copies, prod(count for count, _ in levels)) if levels else 0
        if copies > 0:
            unplaced_copies -= copies
            yield Take(root=root, device_class=device_class, levels=levels, copies=copies)


def copies_on(blocks: Sequence[Take], osds: Sequence[Leaf]) -> int:
    """Return how many replicas of one PG a rule with these blocks can place on the OSDs at most."""
    return sum(min(take.copies, take.places(osds)) for take in blocks)


def _take_blocks(rule: CrushRule) -> Iterator[tuple[str, str, Levels]]:
    """Yield the root, the device class and the `choose` steps of each `take` block.

    The steps are text, such as `take default class ssd`, `chooseleaf firstn 0 type host` and
    `emit`. A rule that has only a failure domain and no steps counts as one block.
    """
    if not rule.steps and rule.failure_domain:
        yield rule.root, rule.device_class, ((0, rule.failure_domain),)
    root, device_class = "", ""
    levels: Levels = ()
    for step in rule.steps:
        match step.split():
            case ["take", name, *class_clause]:
                root = name
                device_class = "".join(class_clause[1:])  # what follows the word `class`
                levels = ()
            case [*_, count, "type", kind]:
                levels += ((int(count), kind),)
            case ["emit"]:
                yield root, device_class, levels


def _count_replicas(osds: Sequence[Mapping[str, str]], levels: Levels) -> int:
    """Return how many replicas fit on OSDs with these locations, using the best buckets."""
    if not levels:
        return 1
    count, kind = levels[0]
    buckets = grouped((osd for osd in osds if kind in osd), lambda osd: osd[kind])
    replicas_per_bucket = (_count_replicas(bucket, levels[1:]) for bucket in buckets.values())
    return sum(sorted(replicas_per_bucket, reverse=True)[:count])
