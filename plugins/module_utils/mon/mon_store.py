"""Finds the mons that have data on this host, and the clusters to which they belong."""

from __future__ import annotations

from dataclasses import dataclass

from ..ceph.ceph_client import CephError
from ..common import layout
from . import monmap


@dataclass(frozen=True)
class MonStore:
    """What is known about one mon that has data on this host.

    `epoch` is the monmap epoch: 0 if the mon was never in a quorum, -1 if unknown.
    """

    id: str
    path: str
    fsid: str = ""
    epoch: int = -1
    members: tuple[str, ...] = ()
    problem: str = ""

    @property
    def formed(self) -> bool:
        """Whether the mon has ever been in a quorum. Also true if that is unknown."""
        return self.epoch != 0


def local_ids() -> list[str]:
    """List the ids of the mons that have a store on this host."""
    return [
        mon.id
        for mon in layout.daemons_with_data_folder("mon")
        if (mon.folder / "store.db").exists()
    ]


def observe() -> list[MonStore]:
    """Describe every mon that has data on this host."""
    return [_inspect_store(mon_id) for mon_id in local_ids()]


def _inspect_store(mon_id: str) -> MonStore:
    path = str(layout.find_daemon("mon", mon_id).folder)
    try:
        view = read_monmap(mon_id)
    except CephError as error:
        return MonStore(mon_id, path, problem=error.message)
    members = tuple(member.name for member in view.members)
    return MonStore(mon_id, path, view.fsid, view.epoch, members)


def read_monmap(mon_id: str) -> monmap.MonView:
    """Read the monmap from the mon's admin socket or, if that fails, from its store."""
    try:
        return monmap.read_from_socket(mon_id)
    except CephError:
        return monmap.read_from_store(mon_id)
