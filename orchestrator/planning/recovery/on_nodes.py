"""Says what is left of a cluster in Kubernetes, and what the chosen recovery does there.

The namespace may be lost too, so the nodes' folders must tell which stores are the cluster's.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from orchestrator.model.mons.recovery import Given, Left, LeftOsd, MonStore
from orchestrator.model.names import HostName
from orchestrator.planning.recovery import choice
from orchestrator.planning.recovery.choice import RefusedError, Way


@dataclass(frozen=True, slots=True, kw_only=True)
class Seen:
    """What the nodes, the namespace and the backup tell.

    - `left`: the OSDs of each node that has answered
    - `fsid`, `homes`: the fsid, and the node of each mon, if the namespace or the backup knows them
    - `listed`: the mons in the namespace's ConfigMap, if that is there
    - `used`: the names that mons are known to have had
    - `damaged`: the mons whose stores cannot be read
    - `silent`: the nodes that could not be looked at
    - `is_whole`: the namespace has its Secret and ConfigMap, and no recovery is unfinished
    - `doubted_folder`: where the stores were looked for, if only the manifest names that place
    """

    stores: Sequence[MonStore]
    left: Mapping[HostName, Left] = field(default_factory=dict)
    fsid: str = ""
    homes: Mapping[str, str] = field(default_factory=dict)
    listed: Collection[str] = ()
    used: Collection[str] = ()
    damaged: Collection[str] = ()
    silent: Collection[str] = ()
    is_whole: bool = False
    is_stretched: bool = False
    doubted_folder: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Recovery:
    """`kept` begins with the newest store. If `forced`, the mons in `others` leave its monmap."""

    kept: tuple[MonStore, ...]
    others: tuple[str, ...]
    forced: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Rebuild:
    """The maps of `source` become the store of `mon`. `outdated`: that mon has an older one."""

    mon: str
    node: str
    source: LeftOsd
    source_node: str
    kept: tuple[LeftOsd, ...]
    outdated: bool


def plan(seen: Seen, given: Given) -> Recovery | Rebuild:
    """Raises RefusedError. A store that the admin calls lost is not used."""
    ours = _own_stores(seen)
    if any(store.answers for store in ours):
        raise RefusedError("the mons have a quorum; `orchestrator plan` says what is left to do")
    lost = _lost_mons(seen, ours, given)
    given = replace(given, lost=(*given.lost, *(f"mon.{mon}" for mon in lost)))
    kept = _survivors(seen, ours, lost)
    missing = sorted((kept[0].members if kept else seen.homes).keys() - {one.mon for one in kept})
    gone = {mon for mon in missing if seen.homes.get(mon) in seen.left and mon not in seen.damaged}
    remains = choice.Remains(
        stores=kept,
        left=seen.left,
        unknown={f"mon.{mon}": seen.homes.get(mon) for mon in missing if mon not in gone},
        silent=seen.silent,
        is_stretched=seen.is_stretched,
    )
    _doubt_folder(seen, lost)
    way = choice.choose(remains, given)
    if way is Way.REBUILD:
        return _rebuild(seen)
    if seen.silent and not seen.listed:  # nothing tells whether these nodes had mons
        choice.require_lost(dict.fromkeys(f"mon.{mon}" for mon in missing), given)
    if way is Way.REDUCE:
        others = tuple(sorted(kept[0].members.keys() - {kept[0].mon}))
        return Recovery(kept=kept[:1], others=others, forced=True)
    if seen.is_whole:
        raise RefusedError(
            "the namespace knows its mons, and most of them have their stores. The operator "
            "starts them; if it does not, `orchestrator plan` says why"
        )
    return Recovery(kept=kept, others=tuple(missing), forced=False)


def _own_stores(seen: Seen) -> list[MonStore]:
    """A store with epoch 0 was never in a quorum, and holds nothing."""
    has_osds = choice.newest_osd_map(seen.left) > 0
    filled = [one for one in seen.stores if one.epoch > 0 and not (has_osds and one.is_blank)]
    fsids = sorted({store.fsid for store in filled})
    if seen.fsid and fsids and seen.fsid not in fsids:
        others = ", ".join(fsids)
        raise RefusedError(f"the stores are of another cluster ({others}) than {seen.fsid}")
    if not seen.fsid and len(fsids) > 1:
        raise RefusedError("the stores are of several clusters; give a backup of yours with --from")
    return choice.newest_first([store for store in filled if seen.fsid in {"", store.fsid}])


def _lost_mons(seen: Seen, ours: Sequence[MonStore], given: Given) -> set[str]:
    """A mon may be named with or without `mon.`, or by its node."""
    others = {*seen.silent, *(osd.name for _, osd in choice.osds_in(seen.left) if osd.problem)}
    known = {*seen.used, *(mon for store in ours for mon in store.members)}
    named = [name for name in given.lost if name not in others]
    for name in sorted(name for name in named if name.removeprefix("mon.") not in known):
        raise choice.wrong_name(name)
    on_lost_nodes = {mon for mon in seen.listed if seen.homes.get(mon) in given.lost}
    return {name.removeprefix("mon.") for name in named} | on_lost_nodes


def _survivors(seen: Seen, ours: Sequence[MonStore], lost: set[str]) -> tuple[MonStore, ...]:
    """A mon that was replaced leaves its folder behind. The newest monmap tells which count."""
    members = set(ours[0].members if ours else ()) - lost
    found = tuple(store for store in ours if store.mon in members & set(seen.listed or members))
    if len({store.mon for store in found}) < len(found):
        raise RefusedError("two nodes have a store of the same mon; move the older folder away")
    return found


def _doubt_folder(seen: Seen, lost: set[str]) -> None:
    unsaid = sorted(seen.homes.keys() - lost)
    if unsaid and seen.doubted_folder and not (seen.stores or seen.damaged):
        raise RefusedError(
            f"no node has a store in {seen.doubted_folder}. Is that the old "
            f"spec.dataDirHostPath? If it is, add --lost mon.{' --lost mon.'.join(unsaid)}"
        )


def _rebuild(seen: Seen) -> Rebuild:
    commits = {
        store.mon: store.commits
        for store in seen.stores
        if store.fsid == seen.fsid
        and seen.homes.get(store.mon) == store.node
        and not store.is_blank
    }
    mons = sorted(mon for mon, node in seen.homes.items() if node in seen.left)
    if not mons:
        raise RefusedError(
            "the data is still on the OSDs, but no node of a mon is known that answers. Bring one "
            "back, or give a backup with --from"
        )
    mon = max(mons, key=lambda mon: commits.get(mon, 0))
    node, source = choice.source_of_maps(seen.left, seen.homes[mon])
    return Rebuild(
        mon=mon,
        node=seen.homes[mon],
        source=source,
        source_node=node,
        kept=choice.kept_running(seen.left),
        outdated=bool(commits.get(mon)),
    )
