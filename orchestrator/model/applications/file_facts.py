"""Facts about CephFS directories, subvolume groups and NFS exports.

The mons cannot report these. They are read from the filesystems and from the pool `.nfs`.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True, kw_only=True)
class AccessRule:
    """What clients may do with an export. A rule without `clients` is the default rule."""

    access: str
    squash: str
    clients: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class NfsExport:
    """An NFS export, as stored in RADOS.

    - `user`: the user of Ceph as which servers mount the filesystem
    - `has_key`: whether Ceph still has that user, with the key that is in the export
    - `has_caps`: false if that user may do less than the export allows
    - `parent`, `mount_point`: if its pseudo path is below that of another export, that export's
      pseudo path and the directory that must exist in that export's filesystem
    """

    filesystem: str
    path: str
    rules: tuple[AccessRule, ...]
    security_types: tuple[str, ...] = ()
    has_nfs4: bool = True
    user: str = ""
    has_key: bool = True
    has_caps: bool = True
    parent: str = ""
    mount_point: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class NfsCluster:
    """The RADOS objects of a CephNFS.

    - `exports`: by pseudo path
    - `servers`: the ids in the grace database. No other server can start.
    - `is_whole`: whether the list of exports exists, and every export that it names
    - `watchers`: how many clients Ceph tells of changes to that list; None if unknown
    """

    exports: Mapping[str, NfsExport] = field(default_factory=dict)
    servers: tuple[str, ...] = ()
    is_whole: bool = True
    watchers: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Directory:
    inode: int
    is_empty: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class SubvolumeGroup:
    """A subvolume group. `pins` lacks the ways of pinning that this Ceph cannot report."""

    quota: int = 0
    pool: str = ""
    pins: Mapping[str, float] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Tree:
    """What an MDS reports about its filesystem. None marks a directory or group that is gone.

    - `directories`: those that exports need, by path
    - `groups`: those that we manage, by name
    - `mounts`: how often each user of Ceph has mounted the filesystem; None if unknown
    - `sender`: the fsid of the cluster that mirrors into it
    """

    directories: Mapping[str, Directory | None] = field(default_factory=dict)
    groups: Mapping[str, SubvolumeGroup | None] = field(default_factory=dict)
    mounts: Mapping[str, int] | None = None
    sender: str = ""

    def lacks(self, path: str) -> bool:
        return path in self.directories and self.directories[path] is None


@dataclass(frozen=True, slots=True, kw_only=True)
class Files:
    """NFS clusters and filesystems by name. One that is left out is unknown.

    `nfs_error` and `tree_errors` say why reading has failed.
    """

    nfs: Mapping[str, NfsCluster] = field(default_factory=dict)
    trees: Mapping[str, Tree] = field(default_factory=dict)
    nfs_error: str = ""
    tree_errors: Mapping[str, str] = field(default_factory=dict)
