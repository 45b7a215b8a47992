"""Lays out the CRUSH tree with the utilization (fill) of each OSD, for the HTML report."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from orchestrator.model.daemons import survival
from orchestrator.model.derived import grouped
from orchestrator.model.disks.forecast import OsdFill
from orchestrator.model.disks.rule_places import leaf
from orchestrator.model.facts import Cluster, Osd

MAX_LABELED_OSDS = 60
"""With more OSDs, each is a narrow column with a tooltip."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Bucket:
    """A CRUSH bucket. `now` and `after` are its fullest OSD's usage before and after the change."""

    name: str
    buckets: Sequence["Bucket"]
    osds: Sequence[OsdFill]
    now: float | None
    after: float | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Tree:
    """The input of `crush_tree.html.j2`. With `has_future`, it shows a forecast too."""

    roots: Sequence[Bucket]
    is_dense: bool
    nearfull: float
    backfillfull: float
    has_fills: bool = True
    has_future: bool = True

    def mark(self, share: float) -> str:
        """Return the CSS class for a utilization between 0 and 1."""
        if share >= self.backfillfull:
            return "over"
        return "near" if share >= self.nearfull else "fine"


def tree(osds: Sequence[OsdFill], ratios: Mapping[str, float]) -> Tree:
    return Tree(
        roots=_buckets(osds, depth=0),
        is_dense=len(osds) > MAX_LABELED_OSDS,
        nearfull=ratios.get("nearfull", 0.85),
        backfillfull=ratios.get("backfillfull", 0.9),
    )


def _buckets(osds: Sequence[OsdFill], depth: int) -> list[Bucket]:
    """Return the buckets at this depth of the tree, in natural order: host2 before host10."""
    # `osd.place` lists the buckets above an OSD, from the root down.
    osds_by_bucket = grouped(
        (osd for osd in osds if len(osd.place) > depth), lambda osd: osd.place[depth]
    )
    buckets = []
    for name in sorted(osds_by_bucket, key=_natural_sort_key):
        below = osds_by_bucket[name]
        bucket = Bucket(
            name=name,
            buckets=_buckets(below, depth + 1),
            osds=[osd for osd in below if len(osd.place) == depth + 1],
            now=max((osd.now for osd in below if osd.now is not None), default=None),
            after=max((osd.after for osd in below if osd.after is not None), default=None),
        )
        buckets.append(bucket)
    return buckets


def _natural_sort_key(name: str) -> str:
    return re.sub(r"\d+", lambda number: number[0].zfill(9), name)


def current_fills(cluster: Cluster) -> tuple[OsdFill, ...]:
    """Return the current utilization of each OSD, for a run that moves no data.

    The result is empty if usage was not measured, which is the case when the OSDs are nearly empty.
    """
    if cluster.osd_usage == {}:
        return ()
    levels_above_osd = survival.levels(cluster)[1:]
    order = ["root", *reversed(levels_above_osd)]
    return tuple(_fill(osd, cluster, order) for osd in cluster.osds if osd.host)


def _fill(osd: Osd, cluster: Cluster, order: Sequence[str]) -> OsdFill:
    usage = (cluster.osd_usage or {}).get(osd.id)
    location = leaf(osd, cluster).location
    if not osd.in_:
        share = None
    elif usage and usage.size:
        share = usage.used / usage.size
    else:
        share = 0.0
    return OsdFill(
        id=osd.id,
        place=tuple(f"{kind} {location[kind]}" for kind in order if kind in location),
        device_class=osd.device_class,
        size=int(usage.size) if usage else 0,
        now=share,
        after=share,
    )
