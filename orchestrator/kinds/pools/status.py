"""The fields of a CephBlockPool's status, as Rook defines them.

The status schema in the CRD is generated from these models.
"""

from collections.abc import Mapping

from pydantic import ConfigDict, Field

from orchestrator.model.crd.status import Condition, Key
from orchestrator.model.spec.base import Int64, Section


class CephOutput(Section):
    """Base class for status sections that hold Ceph's output. Field names stay in snake_case."""

    model_config = ConfigDict(alias_generator=None)


class Checked(Section):
    details: str = ""
    last_changed: str = ""
    last_checked: str = ""


class Cephx(Section):
    peer_token: Key = Key()


class Peer(CephOutput):
    client_name: str = ""
    direction: str = ""
    mirror_uuid: str = ""
    site_name: str = ""
    uuid: str = ""


class MirroringInfo(Checked):
    mode: str = ""
    peers: tuple[Peer, ...] = ()
    site_name: str = Field(default="", alias="site_name")


class States(CephOutput):
    """The number of images, or of groups of images, in each state."""

    error: int = 0
    replaying: int = 0
    starting_replay: int = 0
    stopped: int = 0
    stopping_replay: int = 0
    syncing: int = 0
    unknown: int = 0


class Summary(CephOutput):
    daemon_health: str = ""
    group_health: str = ""
    group_states: States = States()
    health: str = ""
    image_health: str = ""
    image_states: States = States()
    states: States = States()


class MirroringStatus(Checked):
    summary: Summary = Summary()


class Start(CephOutput):
    interval: str = ""
    start_time: str = ""


class Scheduled(Section):
    image: str = ""
    items: tuple[Start, ...] = ()
    namespace: str = ""
    pool: str = ""


class Schedules(Checked):
    snapshot_schedules: tuple[Scheduled, ...] = ()


class BlockPoolStatus(Section):
    cephx: Cephx = Cephx()
    conditions: tuple[Condition, ...] = ()
    info: Mapping[str, str] = Field(default_factory=dict)
    mirroring_info: MirroringInfo = MirroringInfo()
    mirroring_status: MirroringStatus = MirroringStatus()
    observed_generation: Int64 = 0
    phase: str = ""
    pool_id: int = Field(default=0, alias="poolID")
    snapshot_schedule_status: Schedules = Schedules()
