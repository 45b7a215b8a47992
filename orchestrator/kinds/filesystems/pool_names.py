"""Finds pools of a filesystem that were renamed or moved in the manifest.

Without this check, the new name would create an empty pool, and the data would stay in the old
pool.
"""

from collections.abc import Sequence

from orchestrator.kinds.pools.planning import WantedPool
from orchestrator.model.facts import Filesystem
from orchestrator.model.plan import Reason


class Renamed:
    """Compares the names in the manifest with the pools that the filesystem has.

    - `left`: data pools of the filesystem that the manifest no longer names
    - `new`: data pools in the manifest that the filesystem does not have

    If there are both, the user has perhaps only renamed a pool.
    """

    def __init__(self, name: str, wanted: Sequence[WantedPool], found: Filesystem | None) -> None:
        self._name = name
        names = [pool.name for pool in wanted]
        there = found.data_pools if found else ()
        own = [pool for pool in there if pool.startswith(f"{name}-")]
        self.left = [pool for pool in own if pool not in names]
        self.new = [pool for pool in names[1:] if pool not in there] if found and self.left else []
        other_metadata = bool(found and names and found.metadata_pool != names[0])
        self._unmade = {*self.new, *(names[:1] if other_metadata else ())}

    def made(self, wanted: Sequence[WantedPool]) -> list[WantedPool]:
        """The pools in `wanted` to create or update: all except pools that look renamed."""
        return [pool for pool in wanted if pool.name not in self._unmade]

    @property
    def blocked(self) -> tuple[Reason, ...]:
        if not self.new:
            return ()
        old, new = self.left[0], self.new[0]
        text = (
            f"filesystem {self._name} has the pool {old}, which the manifest no longer names, and "
            f"{new} is not there: it would be new and empty. If it is the same pool, give it its "
            f"old name again, or run `ceph osd pool rename {old} {new}`. If you want both, name "
            "both in dataPools"
        )
        return (Reason(code="FilesystemPoolRenamed", message=text),)
