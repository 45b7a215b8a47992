"""Decides how a cluster in Kubernetes comes back from the mons' stores on its nodes.

The stores are the truth. A backup may be older than they are, and must not be newer.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

_FIRST_OSD = 3
"""No OSD can be up in an earlier OSD map."""


class RefusedError(Exception):
    """A recovery is not needed, not possible, or not safe."""


class StoresLostError(RefusedError):
    """No store is enough. Only the OSDs can give a new one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Store:
    """The store of one mon.

    - `epoch`, `members`: its monmap, with the address and port of each mon
    - `commits`: the last version of Paxos that it has
    - `answers`: whether its mon runs, and the mons of its monmap have a quorum
    """

    mon: str
    node: str
    fsid: str
    epoch: int
    commits: int
    osd_epoch: int
    members: Mapping[str, tuple[str, int]]
    answers: bool = False

    @property
    def is_blank(self) -> bool:
        """Pods of mons with empty folders begin again, and make a quorum without OSDs."""
        return self.osd_epoch < _FIRST_OSD


@dataclass(frozen=True, slots=True, kw_only=True)
class Remains:
    """What is left of a cluster.

    - `fsid`: from the namespace or the backup, if one of them knows it
    - `listed`: the mons in the namespace's ConfigMap, if that is there
    - `used`: the names that mons are known to have had
    - `is_whole`: the namespace has its Secret and ConfigMap, and no recovery is unfinished
    - `osd_epoch`: that of the newest map that an OSD has
    - `saved_epochs`: those of the backup's monmap and OSD map
    - `silent`: the nodes that could not be looked at, with the reason
    """

    stores: Sequence[Store]
    fsid: str = ""
    listed: Collection[str] = ()
    used: Collection[str] = ()
    is_whole: bool = False
    is_stretched: bool = False
    osd_epoch: int = 0
    saved_epochs: tuple[int, int] = (0, 0)
    silent: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Recovery:
    """`kept` begins with the newest store. If `forced`, the mons in `others` leave its monmap."""

    kept: tuple[Store, ...]
    others: tuple[str, ...]
    forced: bool


def decide(remains: Remains, lost: Collection[str]) -> Recovery:
    ours = _own_stores(remains)
    if any(store.answers for store in ours):
        raise RefusedError("the mons have a quorum; `orchestrator plan` says what is left to do")
    known = {*remains.used, *(mon for store in ours for mon in store.members)}
    if unknown := set(lost) - known:
        raise RefusedError(
            f"--lost: {min(unknown)} is no mon of this cluster, and no OSD or node that is missing"
        )
    survivors = _survivors(remains, ours, lost)
    members = survivors[0].members.keys()
    missing = members - {store.mon for store in survivors}
    is_doubtful = remains.silent and not remains.listed
    if is_doubtful and (awaited := missing - set(lost)):
        raise RefusedError(
            f"a node that does not answer may have newer stores, as of {names(awaited)}. "
            f"{_remedy(missing)}"
        )
    if len(survivors) > len(missing):
        if remains.is_whole:
            raise RefusedError(
                "the namespace knows its mons, and most of them have their stores. The operator "
                "starts them; if it does not, `orchestrator plan` says why"
            )
        return Recovery(kept=survivors, others=tuple(sorted(missing)), forced=False)
    if remains.is_stretched:
        raise RefusedError("this command does not force a quorum in a stretch cluster")
    if awaited := missing - set(lost):
        raise RefusedError(
            f"too few stores are left for a quorum: none was found of {names(awaited)}. "
            f"{_remedy(missing)}"
        )
    others = tuple(sorted(members - {survivors[0].mon}))
    return Recovery(kept=survivors[:1], others=others, forced=True)


def names(mons: Collection[str]) -> str:
    return ", ".join(f"mon.{mon}" for mon in sorted(mons))


def _remedy(missing: Collection[str]) -> str:
    words = " ".join(f"--lost mon.{mon}" for mon in sorted(missing))
    return f"Bring the nodes back. If these mons are lost for good and do not run, add {words}"


def _own_stores(remains: Remains) -> list[Store]:
    """Return the newest first. A store with epoch 0 was never in a quorum, and holds nothing."""
    filled = [store for store in remains.stores if store.epoch > 0]
    filled = [store for store in filled if not (remains.osd_epoch and store.is_blank)]
    fsids = sorted({store.fsid for store in filled})
    if remains.fsid and fsids and remains.fsid not in fsids:
        others = ", ".join(fsids)
        raise RefusedError(f"the stores are of another cluster ({others}) than {remains.fsid}")
    if not remains.fsid and len(fsids) > 1:
        raise RefusedError("the stores are of several clusters; give a backup of yours with --from")
    ours = (store for store in filled if remains.fsid in {"", store.fsid})
    return sorted(ours, key=lambda store: (-store.epoch, -store.commits, store.mon))


def _survivors(remains: Remains, ours: Sequence[Store], lost: Collection[str]) -> tuple[Store, ...]:
    """A mon that was replaced leaves its folder behind. The newest monmap tells which count."""
    members = set(ours[0].members if ours else ()) - set(lost)
    found = tuple(store for store in ours if store.mon in members & set(remains.listed or members))
    if not found:
        raise StoresLostError("no mon has a usable store; the data is still on the OSDs")
    if len({store.mon for store in found}) < len(found):
        raise RefusedError("two nodes have a store of the same mon; move the older folder away")
    # A majority may still commit one map that only the lost leader has given out.
    if found[0].osd_epoch + (2 * len(found) > len(found[0].members) > 1) < remains.osd_epoch:
        raise StoresLostError("the OSDs have newer maps than each store")
    monmap, osd_map = remains.saved_epochs
    if found[0].epoch < monmap or found[0].osd_epoch < osd_map:
        raise RefusedError(
            "the stores are older than the backup, so the cluster went on without them. Bring "
            "back the node of a mon that was in the last quorum"
        )
    return found
