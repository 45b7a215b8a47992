"""The facts about the PersistentVolumeClaims of OSDs and mons."""

import uuid
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

from orchestrator.model.names import HostName, OsdId

DATA, METADATA, WAL = "data", "metadata", "wal"


class JobState(StrEnum):
    """The state of the Job that prepares an OSD. `REFUSED` means that a volume is not blank."""

    WAITING = "waiting"
    RUNNING = "running"
    DONE = "done"
    REFUSED = "refused"
    FAILED = "failed"


@dataclass(frozen=True, slots=True, kw_only=True)
class PrepareJob:
    """The Kubernetes Job that creates an OSD on PersistentVolumeClaims.

    - `record`: a hash of the settings with which the Job was created
    - `seconds`: the age of the Job
    - `volumes`: the names of the claims, by role (data, metadata or wal)
    - `key_store`: where the Job stores the encryption key; empty if the OSD is not encrypted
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
    """An OSD on PersistentVolumeClaims.

    The values come from the OSD's Deployment, or from an annotation of its data claim.

    - `node`: the node on which the OSD was created; only a portable OSD can leave this node
    - `affinity`: a node label, as `KEY=VALUE`; a portable OSD may move to nodes with this label
    - `volumes`: the names of the claims, by role (data, metadata or wal)
    - `plain`: false if Rook created the OSD with encryption or LVM
    - `settings`: the settings of the OSD's `storageClassDeviceSets` entry, as they were at the
      last update of the Deployment
    - `key_store`: where the encryption key is; set only if this orchestrator encrypted the OSD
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
    """A PersistentVolumeClaim of a mon or an OSD. All claims of one OSD have the same `index`.

    - `requested`, `capacity`: in bytes; the capacity is 0 until the claim has a volume
    - `volume`: the name of its PersistentVolume
    - `template`: the spec that we created it from; None if it is bound or the spec is unknown
    - `fsid`: the cluster whose data is on the volume; empty until that is certain
    - `osd`, `job`, `rotation`: set only for the data claim of an OSD
    """

    name: str
    uid: str = ""
    mon: str = ""
    device_set: str = ""
    index: int = 0
    role: str = DATA
    requested: int = 0
    capacity: int = 0
    storage_class: str = ""
    volume: str = ""
    template: Mapping[str, Any] | None = None
    deleting: bool = False
    fsid: str = ""
    osd: ClaimedOsd | None = None
    job: PrepareJob | None = None
    rotation: Rotation | None = None

    @property
    def unbound(self) -> bool:
        """Whether the claim never had a volume, and so holds nothing."""
        return not (self.volume or self.capacity or self.fsid or self.osd)


def osd_uuids(claims: Iterable[VolumeClaim] | None) -> frozenset[str]:
    """Return the uuids of the OSDs on PersistentVolumeClaims.

    A new OSD takes the Kubernetes `uid` of its claim as its uuid. So the result also
    contains the `uid` of each OSD claim, and the uuid that each OSD would get from a rebuild.
    """
    osd_pvcs = [pvc for pvc in claims or () if pvc.device_set]
    current_uuids = [pvc.osd.uuid for pvc in osd_pvcs if pvc.osd]
    rebuilt_uuids = [next_uuid(current) for current in current_uuids]
    claim_uids = [pvc.uid for pvc in osd_pvcs]
    return frozenset((*current_uuids, *rebuilt_uuids, *claim_uids))


def next_uuid(osd_uuid: str) -> str:
    """Return the uuid of the OSD that follows this one on the same PVCs.

    It is the same in each plan, so a second Job recognises what an interrupted one has written.
    """
    return str(uuid.uuid5(uuid.NAMESPACE_OID, osd_uuid))
