"""What is known about the PersistentVolumeClaims of OSDs and mons."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

from orchestrator.model.names import HostName, OsdId

DATA, METADATA, WAL = "data", "metadata", "wal"


class JobState(StrEnum):
    """How far a Job is. It is `REFUSED` if a volume is not blank."""

    WAITING = "waiting"
    RUNNING = "running"
    DONE = "done"
    REFUSED = "refused"
    FAILED = "failed"


@dataclass(frozen=True, slots=True, kw_only=True)
class ClaimJob:
    """The Job that makes an OSD on claims.

    - `record`: a hash of the settings with which it was made
    - `seconds`: its age
    - `volumes`: the names of its claims, by their role
    - `key_store`: where it puts the key; empty if it does not encrypt
    """

    name: str
    state: JobState
    record: str = ""
    seconds: float = 0.0
    node: str = ""
    message: str = ""
    volumes: Mapping[str, str] = field(default_factory=dict)
    osd_id: int = -1
    osd_uuid: str = ""
    key_store: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Rotation:
    """The CronJob that rotates an OSD's key. `failed_job` is set if its last Job has failed."""

    name: str
    record: str = ""
    failed_job: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ClaimedOsd:
    """An OSD on claims, as its Deployment or the annotation of its data claim describes it.

    - `node`: the node on which it was made; it stays there unless it is portable
    - `affinity`: a label of the nodes to which a portable OSD may move, as `KEY=VALUE`
    - `volumes`: the names of its claims, by their role
    - `plain`: false if Rook made it with encryption or LVM
    - `settings`: what its device set said when its Deployment was last written
    - `key_store`: where its key is; empty unless we have encrypted it
    """

    id: OsdId
    uuid: str
    node: HostName
    location: str
    volumes: Mapping[str, str]
    portable: bool = False
    affinity: str = ""
    plain: bool = True
    settings: Mapping[str, Any] = field(default_factory=dict)
    key_store: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class VolumeClaim:
    """The claim of a mon, or one claim of an OSD. The claims of an OSD have the same `index`.

    - `requested`, `capacity`: in bytes; the capacity is 0 until the claim has a volume
    - `fsid`: the cluster whose data it holds; empty until that is certain
    - `osd`, `job`, `rotation`: only a data claim has them
    """

    name: str
    uid: str = ""
    mon: str = ""
    device_set: str = ""
    index: int = 0
    role: str = DATA
    requested: int = 0
    capacity: int = 0
    deleting: bool = False
    fsid: str = ""
    osd: ClaimedOsd | None = None
    job: ClaimJob | None = None
    rotation: Rotation | None = None


def osd_uuids(claims: Iterable[VolumeClaim] | None) -> frozenset[str]:
    """The uuids of OSDs on claims. A new OSD gets the uid of its claim."""
    of_sets = [one for one in claims or () if one.device_set]
    made = (one.osd.uuid for one in of_sets if one.osd)
    return frozenset((*made, *(one.uid for one in of_sets)))
