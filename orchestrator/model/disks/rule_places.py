"""Works out how a CRUSH rule divides the copies of a pool among OSDs.

CRUSH divides them by weight, but gives a failure domain no more copies than the rule allows. With
three copies on three hosts, each host has one whole copy, however few OSDs it has left.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from math import prod

from orchestrator.model.derived import grouped
from orchestrator.model.facts import CrushRule
from orchestrator.model.names import OsdId

ROUNDING = 1e-9

Levels = tuple[tuple[int, str], ...]
"""The `choose` steps of a rule: how many buckets of which type, from the top down."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Leaf:
    """An OSD in the CRUSH map. `location` has its bucket of each type, and itself as `osd`."""

    id: OsdId
    weight: float
    device_class: str
    location: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class Share:
    """How many copies of a pool an OSD holds, such as 0.25.

    `domain` is set if the OSD's failure domain has all the copies that it may have: `host a`.
    """

    copies: float
    domain: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Take:
    """The steps of a rule from `take` to `emit`, and the number of copies that they place."""

    root: str
    device_class: str
    levels: Levels
    copies: int

    def reaches(self, osd: Leaf) -> bool:
        return self.device_class in {"", osd.device_class} and self.root in osd.location.values()

    def places(self, osds: Sequence[Leaf]) -> int:
        """Return how many copies find a place on these OSDs."""
        return _places(list(filter(self.reaches, osds)), self.levels)

    def shares(self, osds: Sequence[Leaf]) -> dict[OsdId, Share]:
        return dict(_divide(list(filter(self.reaches, osds)), self.levels, Share(self.copies)))


def takes(rule: CrushRule, size: int) -> Iterator[Take]:
    """Split a rule for a pool with `size` copies. A hybrid rule has two parts, others have one."""
    left = size
    for root, device_class, chosen in _parts(rule):
        levels = tuple((count if count > 0 else size + count, kind) for count, kind in chosen)
        copies = min(left, prod(count for count, _ in levels)) if levels else 0
        if copies > 0:
            left -= copies
            yield Take(root=root, device_class=device_class, levels=levels, copies=copies)


def _parts(rule: CrushRule) -> Iterator[tuple[str, str, Levels]]:
    if not rule.steps and rule.failure_domain:
        yield rule.root, rule.device_class, ((0, rule.failure_domain),)
    root, device_class = "", ""
    levels: Levels = ()
    for step in rule.steps:
        match step.split():
            case ["take", name, *of_class]:
                root, device_class, levels = name, "".join(of_class[1:]), ()
            case [*_, count, "type", kind]:
                levels += ((int(count), kind),)
            case ["emit"]:
                yield root, device_class, levels


def _buckets(osds: Sequence[Leaf], kind: str) -> Mapping[str, Sequence[Leaf]]:
    return grouped((osd for osd in osds if kind in osd.location), lambda osd: osd.location[kind])


def _places(osds: Sequence[Leaf], levels: Levels) -> int:
    if not levels:
        return 1
    count, kind = levels[0]
    inside = (_places(bucket, levels[1:]) for bucket in _buckets(osds, kind).values())
    return sum(sorted(inside, reverse=True)[:count])


def _weight(osds: Sequence[Leaf]) -> float:
    return sum(osd.weight for osd in osds)


def _divide(osds: Sequence[Leaf], levels: Levels, whole: Share) -> Iterator[tuple[OsdId, Share]]:
    if not levels:
        by_weight = whole.copies / _weight(osds)
        yield from ((osd.id, Share(osd.weight * by_weight, whole.domain)) for osd in osds)
        return
    kind, below = levels[0][1], levels[1:]
    buckets = _buckets(osds, kind)
    most = {name: _places(bucket, below) for name, bucket in buckets.items()}
    copies, weight = whole.copies, sum(map(_weight, buckets.values()))
    # The buckets that reach their limit come first, so that the others get what is left.
    for name in sorted(buckets, key=lambda name: most[name] / _weight(buckets[name])):
        share = Share(copies * _weight(buckets[name]) / weight, whole.domain)
        if share.copies > most[name] - ROUNDING:
            share = Share(most[name], f"{kind} {name}")
        yield from _divide(buckets[name], below, share)
        copies, weight = copies - share.copies, weight - _weight(buckets[name])
