"""The stored requests that take OSDs and hosts out of service.

A request describes an action that should happen, such as "remove osd.3". The progress of the action
is read from Ceph and from the hosts.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from typing import Any, Literal, TypeVar

from pydantic import TypeAdapter, ValidationError

from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.formats.raw import Raw
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.subjects import Subject

OSD_PREFIX = "osd/"
HOST_PREFIX = "host/"
REBUILD_KEY = "rebuild/current"


class OsdGoal(StrEnum):
    """The requested action for an OSD. `KEEP` cancels an earlier request."""

    DRAIN = "drain"
    REMOVE = "remove"
    REPLACE = "replace"
    KEEP = "keep"


class HostGoal(StrEnum):
    """The requested action for a host. `RETURN` ends a drain or a maintenance."""

    DRAIN = "drain"
    MAINTENANCE = "maintenance"
    RETURN = "return"


class Source(StrEnum):
    """What triggered the request to drain, remove or replace an OSD."""

    COMMAND = "command"
    HOST_DRAIN = "host drain"
    ANNOTATION = "annotation"
    NODE_GONE = "node gone"
    REBUILD = "rebuild"


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdRequest:
    """A request to drain, remove, replace or keep one OSD.

    The request stays stored after it is `done`, so that we recognise the OSD's old disk.

    - `uuid`: identifies the OSD. The id is not enough, because Ceph reuses ids.
    - `bucket`, `weight`: the OSD's CRUSH host and CRUSH weight before the request
    - `was_in`, `was_up`: the OSD's state before the request
    - `disks`: the WWN or serial number of each data device, by path; a value may be empty
    - `size`: the size of the data device in bytes; 0 if the device was not found
    - `database`: whether the OSD's database may be on a separate device
    - `database_mb`: the size of the database
    - `claim`, `device_set`: the data PVC and its device set, if the OSD is on PVCs
    - `force`: do not wait until all copies of the data exist again
    - `zap`: whether the user asked to wipe the OSD's devices
    - `wiped`: whether the devices were wiped
    """

    id: OsdId
    uuid: str
    goal: OsdGoal
    host: HostName
    source: Source = Source.COMMAND
    bucket: str = ""
    weight: float = 0.0
    was_in: bool = True
    was_up: bool = False
    disks: Mapping[str, str]
    size: int = 0
    database: bool = False
    database_mb: int = 0
    claim: str = ""
    device_set: str = ""
    force: bool = False
    zap: bool = False
    wiped: bool = False
    done: bool = False

    @staticmethod
    def parse(document: Raw) -> "OsdRequest | None":
        return _validated(_OSD_ADAPTER, document)

    @property
    def document(self) -> dict[str, Any]:
        unused = set() if self.claim else {"claim", "device_set"}
        return dict(_OSD_ADAPTER.dump_python(self, mode="json", exclude=unused))

    @property
    def key(self) -> str:
        return f"{OSD_PREFIX}{self.id}/{self.uuid}"

    @property
    def name(self) -> Subject:
        return Subject(DaemonType.OSD, self.id)

    @property
    def destroys(self) -> bool:
        return self.goal in {OsdGoal.REMOVE, OsdGoal.REPLACE}

    @property
    def needs_wipe(self) -> bool:
        """Whether devices of the OSD must still be wiped.

        A replacement wipes a separate database volume even without `zap`, because the new OSD
        needs that space. PVCs are wiped by the Job that creates the new OSD on them.
        """
        frees_database = self.database and self.goal is OsdGoal.REPLACE
        return not (self.wiped or self.claim) and (self.zap or frees_database)


@dataclass(frozen=True, slots=True, kw_only=True)
class HostRequest:
    """A request to drain a host, to begin its maintenance, or to return it to service.

    These fields describe the host at the start of a maintenance:

    - `osds`, `mons`, `mds`: the daemons that were running
    - `boot_id`, `epoch`: the host's boot ID, and the epoch of the OSD map
    - `noout`: whether we set `noout` on the CRUSH `bucket`, and so must unset it later
    - `for_reboot`: whether `host reboot` has begun it, and so may end it
    - `beside_run`: whether a run was at work, whose restarts of OSDs are not the host's return
    """

    host: HostName
    goal: HostGoal
    bucket: str = ""
    osds: tuple[OsdId, ...] = ()
    mons: tuple[str, ...] = ()
    mds: tuple[str, ...] = ()
    boot_id: str = ""
    epoch: int = 0
    noout: bool = False
    for_reboot: bool = False
    beside_run: bool = False
    force: bool = False
    done: bool = False

    @staticmethod
    def parse(document: Raw) -> "HostRequest | None":
        return _validated(_HOST_ADAPTER, document)

    @property
    def document(self) -> dict[str, Any]:
        # The module that stores a maintenance looks at the lock, and adds `beside_run` itself.
        return dict(_HOST_ADAPTER.dump_python(self, mode="json", exclude={"beside_run"}))

    @property
    def key(self) -> str:
        return f"{HOST_PREFIX}{self.host}"


@dataclass(frozen=True, slots=True, kw_only=True)
class RebuildRequest:
    """A request to rebuild OSDs one after the other. Each gets an `OsdRequest` in its turn.

    - `uuids`: the OSDs, in order. One is done when Ceph no longer has its uuid.
    - `force`: an OSD whose data has no other place is rebuilt although replicas are then missing
    - `paused`: no further OSD begins, also if it is the manifest that asks for the rebuild
    """

    goal: Literal["rebuild"] = "rebuild"
    uuids: tuple[str, ...] = ()
    force: bool = False
    paused: bool = False

    @staticmethod
    def parse(document: Raw) -> "RebuildRequest":
        """Return the request. One that cannot be read may be a pause, and so counts as one."""
        return _validated(_REBUILD_ADAPTER, document) or RebuildRequest(paused=True)

    @property
    def document(self) -> dict[str, Any]:
        return dict(_REBUILD_ADAPTER.dump_python(self, mode="json"))

    @property
    def key(self) -> str:
        return REBUILD_KEY


Request = OsdRequest | HostRequest | RebuildRequest
R = TypeVar("R", OsdRequest, HostRequest, RebuildRequest)

_OSD_ADAPTER = TypeAdapter(OsdRequest)
_HOST_ADAPTER = TypeAdapter(HostRequest)
_REBUILD_ADAPTER = TypeAdapter(RebuildRequest)


def _validated(adapter: TypeAdapter[R], document: Raw) -> R | None:
    try:
        return adapter.validate_python(document)
    except ValidationError:
        return None
