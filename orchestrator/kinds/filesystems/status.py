"""The fields of a CephFilesystem's status, as Rook defines them.

The status schema in the CRD is generated from these models. They have one of three base classes:

- `Section`: field names are camelCase in the status
- `CephOutput`: field names stay in snake_case, as Ceph prints them
- `Checked`: adds `lastChecked`, `lastChanged` and `details`

`Key` is the generation, type and Ceph version of a cephx key, and never the key itself.
"""

from collections.abc import Mapping

from pydantic import Field

from orchestrator.kinds.pools.status import CephOutput, Checked
from orchestrator.model.crd.status import Condition, Key
from orchestrator.model.spec.base import Int64, Section


class Cephx(Section):
    daemon: Key = Key()


class Remote(CephOutput):
    client_name: str = ""
    cluster_name: str = ""
    fs_name: str = ""


class PeerStats(CephOutput):
    failure_count: int = 0
    recovery_count: int = 0


class MirrorPeer(CephOutput):
    remote: Remote = Remote()
    stats: PeerStats = PeerStats()
    uuid: str = ""


class MirroredFilesystem(CephOutput):
    directory_count: int = 0
    filesystem_id: int = 0
    name: str = ""
    peers: tuple[MirrorPeer, ...] = ()


class MirrorDaemon(CephOutput):
    daemon_id: int = 0
    filesystems: tuple[MirroredFilesystem, ...] = ()


class MirroringStatus(Checked):
    daemons_status: tuple[MirrorDaemon, ...] = ()


class Schedule(CephOutput):
    fs: str = ""
    path: str = ""
    rel_path: str = ""
    retention: Mapping[str, int] = Field(default_factory=dict)
    schedule: str = ""


class Schedules(Checked):
    snapshot_schedules: tuple[Schedule, ...] = ()


class FilesystemStatus(Section):
    cephx: Cephx = Cephx()
    conditions: tuple[Condition, ...] = ()
    info: Mapping[str, str] = Field(default_factory=dict)
    mirroring_status: MirroringStatus = MirroringStatus()
    observed_generation: Int64 = 0
    phase: str = ""
    snapshot_schedule_status: Schedules = Schedules()
