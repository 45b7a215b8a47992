"""Detects that a user has renamed or reordered a filesystem's pools in the manifest.

Without this check, we would create an empty pool with the new name, and the data would stay in
the old pool.
"""

import re
from collections.abc import Iterator, Sequence
from shlex import quote

from orchestrator.kinds import known
from orchestrator.kinds.filesystems.spec import NamedPool
from orchestrator.kinds.pools import owners
from orchestrator.kinds.pools.planning import WantedPool, differences, resolve
from orchestrator.model.facts import Cluster, Filesystem
from orchestrator.model.plan import Reason


class PoolNameComparison:
    """Compares a filesystem's pool names in the manifest with its pool names in Ceph.

    - `only_in_ceph`: data pools that are only in Ceph
    - `only_in_manifest`: data pools that are only in the manifest; empty unless `only_in_ceph` has
      entries

    If both lists have entries, the user may have renamed a pool in the manifest.

    `wanted` lists the manifest's pools: first the metadata pool, then the data pools.
    """

    def __init__(
        self,
        name: str,
        wanted: Sequence[WantedPool],
        filesystem: Filesystem | None,
        cluster: Cluster | None,
    ) -> None:
        self._name = name
        wanted_names = [pool.name for pool in wanted]
        attached = filesystem.data_pools if filesystem else ()
        managed_names = (
            {pool.name for pool in owners.managed_pools("CephFilesystem", name, cluster)}
            if cluster
            else ()
        )
        our_pools = [
            pool for pool in attached if pool in managed_names or pool.startswith(f"{name}-")
        ]
        self.only_in_ceph = [pool for pool in our_pools if pool not in wanted_names]
        self.only_in_manifest: list[str] = []
        if filesystem and self.only_in_ceph:
            self.only_in_manifest = [pool for pool in wanted_names[1:] if pool not in attached]
        self._first_data_pool = attached[0] if attached else ""
        # Without a new name there was no rename: the user has dropped these from the manifest.
        self._dropped: list[str] = []
        if not self.only_in_manifest:
            self._dropped = [pool for pool in self.only_in_ceph if pool in managed_names]
        self._skipped = set(self.only_in_manifest)
        if filesystem and wanted_names and filesystem.metadata_pool != wanted_names[0]:
            self._skipped.add(wanted_names[0])  # Ceph cannot move the metadata to another pool

    def pools_to_apply(self, wanted: Sequence[WantedPool]) -> list[WantedPool]:
        """Return the manifest's pools to create or update.

        Pools that seem to be renamed are skipped.
        """
        return [pool for pool in wanted if pool.name not in self._skipped]

    @property
    def notices(self) -> Iterator[Reason]:
        for pool in self._dropped:
            remedy = (
                "Ceph can never detach the first data pool, so name it in dataPools again"
                if pool == self._first_data_pool
                else "To remove it, first move all files out of it, or they are lost. Then run "
                f"`ceph fs rm_data_pool {self._name} {quote(pool)}`, and delete it with "
                "`ceph osd pool rm`"
            )
            text = (
                f"pool {pool} is no longer in the dataPools of filesystem {self._name}. It stays "
                f"attached with its data, and its settings are no longer managed. {remedy}"
            )
            yield Reason(code="DataPoolNotInManifest", message=text)

    @property
    def blocked(self) -> tuple[Reason, ...]:
        if not self.only_in_manifest:
            return ()
        old, new = self.only_in_ceph[0], self.only_in_manifest[0]
        text = (
            f"filesystem {self._name} has the pool {old}, which the manifest no longer names, and "
            f"{new} is not there: it would be new and empty. If it is the same pool, give it its "
            f"old name again, or run `ceph osd pool rename {quote(old)} {quote(new)}`. If you "
            "want both, name both in dataPools"
        )
        return (Reason(code="FilesystemPoolRenamed", message=text),)


def refuse_if_reordered(
    wanted: Sequence[WantedPool],
    filesystem: Filesystem,
    cluster: Cluster,
    root: str,
) -> tuple[Reason, ...]:
    """Return an error if the user seems to have reordered unnamed entries of `dataPools`.

    An unnamed entry gets its pool name from its position. For example, the first entry of
    the filesystem `files` is the pool `files-data0`. If this entry's settings match
    `files-data1` instead, the entry has probably been moved.

    This check ignores pools that clearly belong to an entry: by name, or by both position
    and settings. `root` is the cluster's default CRUSH root.
    """
    numbered = re.compile(rf"{re.escape(filesystem.name)}-data\d+")
    by_name = known.pools(cluster)
    numbered_pools = [
        by_name[name]
        for name in filter(numbered.fullmatch, filesystem.data_pools)
        if name in by_name
    ]
    # For each entry, the existing numbered pools whose settings equal those of the entry.
    matching_pools: dict[str, set[str]] = {}
    for entry in wanted:
        matching_pools[entry.name] = {
            pool.name
            for pool in numbered_pools
            if not any(differences(resolve(entry, pool, cluster, root), pool, cluster))
        }
    named = {
        entry.name for entry in wanted if isinstance(entry.spec, NamedPool) and entry.spec.name
    }
    # The pools that clearly belong to an entry: by name, or by both position and settings.
    identified = named | {name for name, pools in matching_pools.items() if name in pools}
    for name, pools in matching_pools.items():
        if name not in identified and pools - identified:
            text = (
                f"filesystem {filesystem.name}: "
                f"the entry of dataPools for {name} describes the pool "
                f"{min(pools - identified)}. A pool without a name is known by its position. "
                "Restore the order, or give each entry the name of the pool that it means"
            )
            return (Reason(code="FilesystemPoolsReordered", message=text),)
    return ()
