"""Finds mon data of other clusters on Kubernetes nodes, before a new cluster is created.

If a new mon needs a folder that holds such data, the user must move that folder away.
Other folders with old mon data can stay. To accept them, the user writes the other
cluster's fsid in an annotation of the manifest.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass

from orchestrator.model.confirmations import NEW_CLUSTER_DESPITE
from orchestrator.model.facts import Facts
from orchestrator.model.names import Fsid
from orchestrator.model.plan import PlacedMon, Reason
from orchestrator.shared.wording import join_limited

MAX_LISTED = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class Folder:
    """A folder with the data of another cluster's mon.

    `needed` is true if a new mon would use the same folder.
    """

    where: str
    needed: bool


def leftover_data_reasons(
    facts: Facts, mons: Sequence[PlacedMon], tolerated_fsids: Collection[Fsid]
) -> Iterator[Reason]:
    """Report mon data of other clusters that prevents the creation of the new mons.

    A folder with such data is always reported if a new mon needs that folder. Other folders
    are ignored if their cluster is in `tolerated_fsids`.
    """
    new_mons = {(mon.host, mon.name) for mon in mons}
    folders_by_fsid: dict[Fsid, list[Folder]] = {}
    for name in dict.fromkeys(mon.host for mon in mons if mon.host):
        for other_mon in facts.hosts[name].other_mons:
            needed = (name, other_mon.id) in new_mons
            if needed or other_mon.fsid not in tolerated_fsids:
                folder = Folder(where=f"{name}:{other_mon.path}", needed=needed)
                folders_by_fsid.setdefault(other_mon.fsid, []).append(folder)
    return (_reason(fsid, folders) for fsid, folders in folders_by_fsid.items())


def _reason(fsid: Fsid, folders: Sequence[Folder]) -> Reason:
    places = join_limited([folder.where for folder in folders], MAX_LISTED)
    text = (
        f"nodes hold mons of another Ceph cluster: {fsid or 'its fsid cannot be read'} ({places}); "
        "nothing of it is touched. To go on with that cluster, run `orchestrator recover`. "
        "If it is gone, move these folders away. If a "
        "new cluster is meant beside it, make the CephCluster anew with another "
        "spec.dataDirHostPath"
    )
    annotation_hint = (
        f", or say so in the manifest: metadata.annotations {NEW_CLUSTER_DESPITE}: {fsid}"
    )
    can_coexist = bool(fsid) and not any(folder.needed for folder in folders)
    return Reason(code="OtherCluster", message=f"{text}{annotation_hint if can_coexist else ''}")
