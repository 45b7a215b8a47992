"""The MDS map of one simulated filesystem. It follows Ceph's rules, and knows nothing of ours."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

_STANDBY_REPLAY = 1 << 5


@dataclass(slots=True)
class MdsMap:
    """`ranks` has the MDS of each rank, or None if it has failed. Standbys take over at once."""

    name: str
    metadata_pool: int
    data_pools: list[int]
    max_mds: int = 1
    standby_replay: bool = False
    standbys_wanted: int = 0
    ranks: list[str | None] = field(default_factory=list)
    standbys: list[str] = field(default_factory=list)
    gids: dict[str, int] = field(default_factory=dict)

    def follow(self, running: Sequence[str]) -> None:
        """Let the mons hear the beacons of these MDS. A new rank begins only with an MDS for it."""
        self.ranks = [mds if mds in running else None for mds in self.ranks]
        if None not in self.ranks:  # a failed rank cannot hand its part over
            del self.ranks[self.max_mds :]
        self.standbys = [mds for mds in running if mds not in self.ranks]
        while self.standbys and None in self.ranks:
            self.ranks[self.ranks.index(None)] = self.standbys.pop(0)
        while self.standbys and len(self.ranks) < self.max_mds:
            self.ranks.append(self.standbys.pop(0))
        for mds in running:
            self.gids.setdefault(mds, len(self.gids) + 1)

    def can_serve_with(self, running: Collection[str]) -> bool:
        """Return whether the filesystem has ranks, and these MDS are enough for all of them."""
        return 0 < len(self.ranks) <= len(running)

    def is_ok_to_stop(self, stopping: Collection[str]) -> bool:
        if None in self.ranks:
            return False
        return len({*self.ranks} & {*stopping}) <= len({*self.standbys} - {*stopping})

    def dump(self) -> Mapping[str, Any]:
        """Return what `ceph fs dump` prints."""
        info = {
            f"gid_{self.gids[mds]}": self._entry(mds, "up:active") | {"rank": rank}
            for rank, mds in enumerate(self.ranks)
            if mds
        }
        mdsmap = {
            "fs_name": self.name,
            "metadata_pool": self.metadata_pool,
            "data_pools": self.data_pools,
            "max_mds": self.max_mds,
            "flags": _STANDBY_REPLAY * self.standby_replay,
            "standby_count_wanted": self.standbys_wanted,
            "in": list(range(len(self.ranks))),
            "info": info,
        }
        standbys = [self._entry(mds, "up:standby") for mds in self.standbys]
        return {"standbys": standbys, "filesystems": [{"id": 1, "mdsmap": mdsmap}]}

    def _entry(self, mds: str, state: str) -> dict[str, Any]:
        return {"name": mds, "gid": self.gids[mds], "state": state}
