"""Plans `orchestrator recover` in Kubernetes, from the mon stores and OSDs found on the nodes.

The namespace may be lost too. Then only the data directories on the nodes show which stores belong
to the cluster. `choice.py` chooses the method: START the mons as they are, REDUCE the monmap to one
surviving mon, or REBUILD a mon's store from the OSDs.

A store's `members` are the mons in its monmap, `epoch` is that monmap's epoch, and `commits` is its
last Paxos version. A store `answers` if its mon runs and the mons have a quorum.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from orchestrator.model.mons.recovery import HostScan, MonStore, RecoveryInputs, ScannedOsd
from orchestrator.model.names import HostName
from orchestrator.planning.recovery import choice
from orchestrator.planning.recovery.choice import Method, RefusedError


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeFacts:
    """The facts that were gathered from the nodes, the namespace and the backup.

    - `scans`: the OSDs of each node that has answered
    - `fsid`, `mon_nodes`: the fsid and each mon's node, if the namespace or the backup knows them
    - `listed`: the mons in the namespace's ConfigMap, if that is there
    - `used`: the names that mons are known to have had
    - `damaged`: the mons whose stores cannot be read
    - `unreachable`: the nodes that could not be scanned
    - `is_whole`: the namespace has its Secret and ConfigMap, and no recovery is unfinished
    - `unconfirmed_folder`: the `dataDirHostPath` that was searched, if only the manifest names it
    """

    stores: Sequence[MonStore]
    scans: Mapping[HostName, HostScan] = field(default_factory=dict)
    fsid: str = ""
    mon_nodes: Mapping[str, str] = field(default_factory=dict)
    listed: Collection[str] = ()
    used: Collection[str] = ()
    damaged: Collection[str] = ()
    unreachable: Collection[str] = ()
    is_whole: bool = False
    is_stretched: bool = False
    unconfirmed_folder: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Recovery:
    """A recovery from mon stores that have survived.

    `kept` are the stores to use, newest first. If `forced`, the mons in `others` are removed from
    the monmap.
    """

    kept: tuple[MonStore, ...]
    others: tuple[str, ...]
    forced: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Rebuild:
    """A recovery that rebuilds the store of `mon` from the maps of the OSD `source`.

    - `kept`: the encrypted OSDs that must keep running
    - `outdated`: whether the mon still has an older store
    """

    mon: str
    node: str
    source: ScannedOsd
    source_node: str
    kept: tuple[ScannedOsd, ...]
    outdated: bool


def plan(node_facts: NodeFacts, inputs: RecoveryInputs) -> Recovery | Rebuild:
    """Choose the recovery, or raise RefusedError. A store named by `--lost` is not used."""
    cluster_stores = _stores_of_cluster(node_facts)
    if any(store.answers for store in cluster_stores):
        raise RefusedError("the mons have a quorum; `orchestrator plan` says what is left to do")
    lost = _lost_mons(node_facts, cluster_stores, inputs)
    inputs = replace(inputs, lost=(*inputs.lost, *(f"mon.{mon}" for mon in lost)))
    surviving = _survivors(node_facts, cluster_stores, lost)
    members = surviving[0].members if surviving else node_facts.mon_nodes
    missing = sorted(members.keys() - {store.mon for store in surviving})
    # These mons are certainly lost: their node was scanned, and has no store of theirs.
    without_store = {
        mon
        for mon in missing
        if node_facts.mon_nodes.get(mon) in node_facts.scans and mon not in node_facts.damaged
    }
    remains = choice.Remains(
        stores=surviving,
        scans=node_facts.scans,
        unscanned_mons={
            f"mon.{mon}": node_facts.mon_nodes.get(mon)
            for mon in missing
            if mon not in without_store
        },
        unreachable=node_facts.unreachable,
        is_stretched=node_facts.is_stretched,
    )
    _require_confirmed_folder(node_facts, lost)
    method = choice.choose(remains, inputs)
    if method is Method.REBUILD:
        return _rebuild(node_facts)
    # Without the ConfigMap, we cannot know whether the unreachable nodes had mons. So the admin
    # must confirm each missing mon with `--lost`.
    if node_facts.unreachable and not node_facts.listed:
        choice.require_lost(dict.fromkeys(f"mon.{mon}" for mon in missing), inputs)
    if method is Method.REDUCE:
        others = tuple(sorted(surviving[0].members.keys() - {surviving[0].mon}))
        return Recovery(kept=surviving[:1], others=others, forced=True)
    if node_facts.is_whole:
        raise RefusedError(
            "the namespace knows its mons, and most of them have their stores. The operator "
            "starts them; if it does not, `orchestrator plan` says why"
        )
    return Recovery(kept=surviving, others=tuple(missing), forced=False)


def _stores_of_cluster(node_facts: NodeFacts) -> list[MonStore]:
    """Return the stores of this cluster, the newest first.

    A store with epoch 0 was never in a quorum, and holds nothing. A store `is_blank` if no OSD was
    ever up in it, as when mon pods start on empty folders. It is ignored if the nodes have OSDs.
    """
    has_osds = choice.newest_osd_map(node_facts.scans) > 0
    non_empty_stores = [
        store
        for store in node_facts.stores
        if store.epoch > 0 and not (has_osds and store.is_blank)
    ]
    fsids = sorted({store.fsid for store in non_empty_stores})
    if node_facts.fsid and fsids and node_facts.fsid not in fsids:
        others = ", ".join(fsids)
        raise RefusedError(f"the stores are of another cluster ({others}) than {node_facts.fsid}")
    if not node_facts.fsid and len(fsids) > 1:
        raise RefusedError("the stores are of several clusters; give a backup of yours with --from")
    # If the fsid is unknown (""), all stores are of one cluster.
    return choice.newest_first(
        [store for store in non_empty_stores if node_facts.fsid in {"", store.fsid}]
    )


def _lost_mons(
    node_facts: NodeFacts, cluster_stores: Sequence[MonStore], inputs: RecoveryInputs
) -> set[str]:
    """Return the ids of the mons that `--lost` names.

    A mon may be named with or without `mon.`, or by its node.
    """
    non_mon_names = {
        *node_facts.unreachable,
        *(osd.name for _, osd in choice.osds_in(node_facts.scans) if osd.problem),
    }
    known = {*node_facts.used, *(mon for store in cluster_stores for mon in store.members)}
    mon_names = [name for name in inputs.lost if name not in non_mon_names]
    if unknown := sorted(name for name in mon_names if name.removeprefix("mon.") not in known):
        raise choice.unknown_lost_name_error(unknown[0])
    on_lost_nodes = {
        mon for mon in node_facts.listed if node_facts.mon_nodes.get(mon) in inputs.lost
    }
    return {name.removeprefix("mon.") for name in mon_names} | on_lost_nodes


def _survivors(
    node_facts: NodeFacts, cluster_stores: Sequence[MonStore], lost: set[str]
) -> tuple[MonStore, ...]:
    """Return the stores of the current mons that are not lost.

    A replaced mon leaves its directory behind, so only mons in the newest monmap count.
    """
    members = set(cluster_stores[0].members if cluster_stores else ()) - lost
    if node_facts.listed:
        members &= set(node_facts.listed)
    stores = tuple(store for store in cluster_stores if store.mon in members)
    if len({store.mon for store in stores}) < len(stores):
        raise RefusedError("two nodes have a store of the same mon; move the older folder away")
    return stores


def _require_confirmed_folder(node_facts: NodeFacts, lost: set[str]) -> None:
    """Refuse if a wrong `dataDirHostPath` may be why no store was found."""
    unconfirmed = sorted(node_facts.mon_nodes.keys() - lost)
    has_any_store = bool(node_facts.stores or node_facts.damaged)
    if unconfirmed and node_facts.unconfirmed_folder and not has_any_store:
        flags = " ".join(f"--lost mon.{mon}" for mon in unconfirmed)
        raise RefusedError(
            f"no node has a store in {node_facts.unconfirmed_folder}. Is that the old "
            f"spec.dataDirHostPath? If it is, add {flags}"
        )


def _rebuild(node_facts: NodeFacts) -> Rebuild:
    """Choose the mon to rebuild, preferring the one with the newest store, and the source OSD."""
    commits = {
        store.mon: store.commits
        for store in node_facts.stores
        if store.fsid == node_facts.fsid
        and node_facts.mon_nodes.get(store.mon) == store.node
        and not store.is_blank
    }
    mons = sorted(mon for mon, node in node_facts.mon_nodes.items() if node in node_facts.scans)
    if not mons:
        raise RefusedError(
            "the data is still on the OSDs, but no reachable node of a mon is known. Bring one "
            "back, or give a backup with --from"
        )
    mon = max(mons, key=lambda mon: commits.get(mon, 0))
    node, source = choice.source_of_maps(node_facts.scans, node_facts.mon_nodes[mon])
    return Rebuild(
        mon=mon,
        node=node_facts.mon_nodes[mon],
        source=source,
        source_node=node,
        kept=choice.osds_to_keep_running(node_facts.scans),
        outdated=bool(commits.get(mon)),
    )
