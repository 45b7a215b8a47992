"""The fields of a CephFilesystem's status, as Rook defines them.

The status schema in the CRD is generated from these models.
"""

from collections.abc import Mapping

from pydantic import ConfigDict, Field

from orchestrator.model.crd.status import Condition, Key
from orchestrator.model.spec.base import Int64, Section


class _Cephs(Section):
    """Base class for status sections that hold Ceph's output. Field names stay in snake_case."""

    model_config = ConfigDict(alias_generator=None)


class _Checked(Section):
    details: str = ""
    last_changed: str = ""
    last_checked: str = ""


class Cephx(Section):
    daemon: Key = Key()


class Remote(_Cephs):
    client_name: str = ""
    cluster_name: str = ""
    fs_name: str = ""


class PeerStats(_Cephs):
    failure_count: int = 0
    recovery_count: int = 0


class MirrorPeer(_Cephs):
    remote: Remote = Remote()
    stats: PeerStats = PeerStats()
    uuid: str = ""


class MirroredFilesystem(_Cephs):
    directory_count: int = 0
    filesystem_id: int = 0
    name: str = ""
    peers: tuple[MirrorPeer, ...] = ()


class MirrorDaemon(_Cephs):
    daemon_id: int = 0
    filesystems: tuple[MirroredFilesystem, ...] = ()


class MirroringStatus(_Checked):
    daemons_status: tuple[MirrorDaemon, ...] = ()


class Schedule(_Cephs):
    fs: str = ""
    path: str = ""
    rel_path: str = ""
    retention: Mapping[str, int] = Field(default_factory=dict)
    schedule: str = ""


class Schedules(_Checked):
    snapshot_schedules: tuple[Schedule, ...] = ()


class FilesystemStatus(Section):
    cephx: Cephx = Cephx()
    conditions: tuple[Condition, ...] = ()
    info: Mapping[str, str] = Field(default_factory=dict)
    mirroring_status: MirroringStatus = MirroringStatus()
    observed_generation: Int64 = 0
    phase: str = ""
    snapshot_schedule_status: Schedules = Schedules()
