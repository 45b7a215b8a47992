"""The fields of a CephCluster's status: Rook's own, and those that this product adds.

These models are only used for the schema of the CRD. `orchestrator.status` computes the values.
"""

from collections.abc import Mapping
from typing import Annotated

from pydantic import Field

from orchestrator.model.spec.base import Int32, Int64, Section

Time = Annotated[str, Field(json_schema_extra={"format": "date-time"})]
DaemonVersions = Mapping[str, int]


class Condition(Section):
    last_heartbeat_time: Time = ""
    last_transition_time: Time = ""
    message: str = ""
    reason: str = ""
    status: str = ""
    type: str = ""


class HealthMessage(Section):
    message: str
    severity: str


class Capacity(Section):
    bytes_available: Int64 = 0
    bytes_total: Int64 = 0
    bytes_used: Int64 = 0
    last_updated: str = ""


class Versions(Section):
    cephfs_mirror: DaemonVersions = Field(default_factory=dict, alias="cephfs-mirror")
    mds: DaemonVersions = Field(default_factory=dict)
    mgr: DaemonVersions = Field(default_factory=dict)
    mon: DaemonVersions = Field(default_factory=dict)
    osd: DaemonVersions = Field(default_factory=dict)
    overall: DaemonVersions = Field(default_factory=dict)
    rbd_mirror: DaemonVersions = Field(default_factory=dict, alias="rbd-mirror")
    rgw: DaemonVersions = Field(default_factory=dict)


class Ceph(Section):
    capacity: Capacity = Capacity()
    details: Mapping[str, HealthMessage] = Field(default_factory=dict)
    fsid: str = ""
    health: str = ""
    last_changed: str = ""
    last_checked: str = ""
    previous_health: str = ""
    versions: Versions = Versions()


class Key(Section):
    key_ceph_version: str = ""
    key_generation: Int32 = 0
    key_type: str = ""


class CsiKey(Key):
    prior_key_count: int = 0


class Cephx(Section):
    admin: Key = Key()
    ceph_exporter: Key = Key()
    crash_collector: Key = Key()
    csi: CsiKey = CsiKey()
    mgr: Key = Key()
    mon: Key = Key()
    osd: Key = Key()
    rbd_mirror_peer: Key = Key()


class DeviceClass(Section):
    name: str = ""


class Migration(Section):
    pending: int = 0


class Osd(Section):
    migration_status: Migration = Migration()
    store_type: Mapping[str, int] = Field(default_factory=dict)


class Device(Section):
    """Whether the cluster uses one device, and why."""

    code: str = ""
    device: str = ""
    host: str = ""
    model: str = ""
    path: str = ""
    reason: str = ""
    size: Int64 = 0
    state: str = ""


class Storage(Section):
    deprecated_osds: Mapping[str, tuple[int, ...]] = Field(
        default_factory=dict, alias="deprecatedOSDs"
    )
    device_classes: tuple[DeviceClass, ...] = ()
    device_counts: Mapping[str, int] = Field(default_factory=dict)
    devices: tuple[Device, ...] = ()
    devices_omitted: int = 0
    osd: Osd = Osd()
    restarts_refused_since: str = ""


class Mgr(Section):
    active: str = ""
    available: bool = False
    host: str = ""
    services: Mapping[str, str] = Field(default_factory=dict)
    standbys: tuple[str, ...] = ()
    unreachable: tuple[str, ...] = ()


class Absence(Section):
    """A mon that is out of quorum, and since when."""

    name: str = ""
    since: str = ""


class Mon(Section):
    last_checked: str = ""
    out_of_quorum: tuple[Absence, ...] = ()


class NfsServer(Section):
    name: str = ""
    serving: bool = False


class DaemonCount(Section):
    down: tuple[str, ...] = ()
    last_checked: str = ""
    running: int = 0
    type: str = ""
    wanted: int = 0


class Request(Section):
    goal: str = ""
    host: str = ""
    osd: int = 0


class Operation(Section):
    """Work that outlasts a run, with the commands that go on with it and that take it back."""

    cancel: str = ""
    kind: str = ""
    owner: str = ""
    progress: str = ""
    resume: str = ""
    subject: str = ""


class Certificate(Section):
    expires: str = ""
    secret: str = ""


class Survival(Section):
    """The widest type of which any one may fail, and what pools promise beyond that."""

    counts_on: tuple[str, ...] = ()
    level: str = ""
    no_quorum: tuple[str, ...] = ()
    unknown: str = ""
    warning: str = ""


class Write(Section):
    """Who has applied objects at one time. `objects` names the first of `count`, with versions."""

    at: str = ""
    by: str = ""
    count: int = 0
    objects: tuple[str, ...] = ()


class WaitingPlan(Section):
    id: str = ""
    message: str = ""


class Overview(Section):
    applied: tuple[Write, ...] = ()
    certificates: tuple[Certificate, ...] = ()
    daemons: tuple[DaemonCount, ...] = ()
    last_backup: str = ""
    move: str = ""
    operations: tuple[Operation, ...] = ()
    recovery_bytes_per_second: Int64 = 0
    requests: tuple[Request, ...] = ()
    silent_hosts: tuple[str, ...] = ()
    survives: Survival = Survival()
    waiting_plans: tuple[WaitingPlan, ...] = ()


class Replication(Section):
    """A pool, directory or zone that is copied to or from another site."""

    health: str = ""
    kind: str = ""
    last_copy: str = ""
    message: str = ""
    name: str = ""
    subject: str = ""


class RefusedImage(Section):
    """The image of the spec that the operator has checked and does not use, and why."""

    image: str = ""
    message: str = ""


class Version(Section):
    image: str = ""
    version: str = ""


class Status(Section):
    ceph: Ceph = Ceph()
    cephx: Cephx = Cephx()
    conditions: tuple[Condition, ...] = ()
    message: str = ""
    mgr: Mgr = Mgr()
    mon: Mon = Mon()
    nfs: tuple[NfsServer, ...] = ()
    observed_generation: Int64 = 0
    orchestrator_version: str = ""
    overview: Overview = Overview()
    phase: str = ""
    refused_image: RefusedImage = RefusedImage()
    replication: tuple[Replication, ...] = ()
    state: str = ""
    storage: Storage = Storage()
    version: Version = Version()
