"""Decides how a cluster in Kubernetes gets a new mon store from its OSDs."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass

from orchestrator.model.mons.recovery import Given, Left, LeftOsd
from orchestrator.model.names import HostName
from orchestrator.planning.recovery import losses
from orchestrator.planning.recovery.surviving_stores import RefusedError, Remains


@dataclass(frozen=True, slots=True, kw_only=True)
class Rebuild:
    """The maps of `source` become the store of `mon`. `outdated`: that mon has an older one."""

    mon: str
    node: str
    source: LeftOsd
    source_node: str
    kept: tuple[LeftOsd, ...]
    outdated: bool


def decide(
    remains: Remains,
    left: Mapping[HostName, Left],
    homes: Mapping[str, str],
    unread_mons: Collection[str],
    given: Given,
) -> Rebuild:
    """`homes` has the node of each mon that the namespace or the backup names."""
    osds = [(node, osd) for node, one in left.items() for osd in one.osds]
    if remains.is_stretched:
        raise RefusedError("a stretch cluster cannot go on with one mon; recover it by hand")
    unknown = (
        *(f"mon.{mon}" for mon in unread_mons if mon in homes),
        *remains.silent,
        *(osd.name for _, osd in osds if osd.problem),
    )
    if awaited := [name for name in unknown if name not in given.lost]:
        raise RefusedError(losses.not_known_lost(awaited))
    commits = {
        store.mon: store.commits
        for store in remains.stores
        if store.fsid == remains.fsid and homes.get(store.mon) == store.node and not store.is_blank
    }
    mons = sorted(mon for mon, node in homes.items() if node in left)
    if not mons:
        raise RefusedError(
            "the data is still on the OSDs, but no node of a mon is known that answers. Bring one "
            "back, or give a backup with --from"
        )
    mon = max(mons, key=lambda mon: commits.get(mon, 0))
    kept = tuple(osd for _, osd in osds if osd.locked and osd.runs)
    newest = [(node, osd) for node, osd in osds if osd.epoch == remains.osd_epoch > 0]
    on_disks = [(node, osd) for node, osd in newest if not osd.on_claim]
    sources = [(node, osd) for node, osd in on_disks if osd not in kept]
    if not sources:
        unread = "no OSD with the newest map is on a node's disk; claims must be read by hand"
        raise RefusedError(losses.ALL_LOCKED if on_disks else unread)
    node, source = min(sources, key=lambda pair: (pair[0] != homes[mon], pair[1].id))
    return Rebuild(
        mon=mon,
        node=homes[mon],
        source=source,
        source_node=node,
        kept=kept,
        outdated=bool(commits.get(mon)),
    )
