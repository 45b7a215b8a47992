"""Reports filesystems that an admin has taken offline or removed. Only an admin may undo that."""

from collections.abc import Iterator, Sequence
from shlex import quote

from orchestrator.kinds import known
from orchestrator.model.facts import Cluster, Filesystem
from orchestrator.model.plan import Reason


def offline_blockers(filesystem: Filesystem) -> Iterator[Reason]:
    """Yield a blocker for each setting with which an admin has taken the filesystem offline.

    Ceph's repair tools need an offline filesystem. An MDS that joins during a repair would damage
    it.
    """
    # `reopened_by` has the arguments of `ceph fs set` that would bring it online again.
    for setting in filesystem.reopened_by:
        text = (
            f"filesystem {filesystem.name} was closed by hand, so it does not serve, or will not "
            f"after a restart. When nobody repairs it any more, run `ceph fs set "
            f"{quote(filesystem.name)} {setting}`"
        )
        yield Reason(code="FilesystemClosed", message=text)


def removed_filesystem_blockers(
    name: str, pools: Sequence[str], cluster: Cluster | None
) -> Iterator[Reason]:
    """Refuse to create a filesystem on the pools of a removed one. `pools[0]` is for metadata.

    Ceph refuses it too, but advises `--force`, which loses all files.
    """
    metadata = known.pools(cluster).get(pools[0]) if pools else None
    in_use = {other.metadata_pool for other in known.filesystems(cluster).values()}
    if metadata and metadata.stored and metadata.name not in in_use:
        text = (
            f"Ceph has no filesystem {name}, but the pool {metadata.name} still has metadata. If "
            f"it had one active MDS, `ceph fs new {name} {quote(pools[0])} {quote(pools[1])} "
            "--force --recover` "
            f"and `ceph fs set {name} joinable true` bring its files back; then restart its "
            "NFS servers. Without --recover they "
            "are lost. For a new and empty filesystem, delete its pools"
        )
        yield Reason(code="FilesystemRemoved", message=text)
