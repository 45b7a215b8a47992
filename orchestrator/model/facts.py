"""Defines the facts: immutable data about the state of the hosts and of Ceph.

Every field comes from the Ansible module `ceph_host_info` and is parsed once. A
contract test checks that the example in the module's RETURN section fits these types.
If a host did not answer, its field `reachable` is false, and its empty fields mean
"unknown".
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import StrEnum
from types import MappingProxyType
from typing import Annotated, Any

from pydantic import Field

from orchestrator.model.adoption import HostAdoption, RunningOption
from orchestrator.model.daemon_types import (
    DaemonType as DaemonType,  # noqa: PLC0414 - who reads facts has it from here
)
from orchestrator.model.mirroring import Mirrored
from orchestrator.model.names import DaemonName, Fsid, HostName, OsdId
from orchestrator.model.packages import Packages, Policy
from orchestrator.model.upgrade import Upgrade
from orchestrator.model.volume_claims import VolumeClaim
from orchestrator.model.workloads import Workload

NO_FSID = Fsid("")


class Store(StrEnum):
    """The state of a mon's data.

    `REFUSED` means that Ceph refuses to open the store until an administrator intervenes. `BROKEN`
    means that parts of the data are missing or damaged.
    """

    USUAL = ""
    REFUSED = "refused"
    BROKEN = "broken"


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdLabel:
    """The BlueStore label on a device. It names the OSD on the device, and the OSD's cluster."""

    id: OsdId
    uuid: str
    fsid: Fsid


@dataclass(frozen=True, slots=True, kw_only=True)
class Device:
    """One block device of a host, as lsblk, udev and the first bytes on the device describe it.

    - `size`: in bytes
    - `signatures`: all kinds of content that were found
    - `udev_partition_scheme`: for a partition, the kind of its partition table
    - `unfinished`: we began to prepare the device for OSDs, but were interrupted
    """

    name: str
    path: str
    by_id: str
    type: str
    size: int
    links: tuple[str, ...] = ()
    rotational: bool = False
    read_only: bool = False
    removable: bool = False
    model: str = ""
    serial: str = ""
    vendor: str = ""
    filesystem: str = ""
    partition_table: str = ""
    mountpoints: tuple[str, ...] = ()
    holders: tuple[str, ...] = ()
    children: tuple[str, ...] = ()
    parent: str = ""
    osd: OsdLabel | None = None
    error: str = ""
    wwn: str = ""
    signatures: tuple[str, ...] = ()
    udev_partition_scheme: str = ""
    multipath_member: bool = False
    unfinished: bool = False

    @property
    def stable_path(self) -> str:
        """The device's persistent link in /dev/disk/by-id, or its path if there is no such link."""
        return self.by_id or self.path


@dataclass(frozen=True, slots=True, kw_only=True)
class LvmOsd:
    """An OSD on logical volumes, as described by their LVM tags.

    - `devices`: the disks with the OSD's data
    - `db_devices`, `wal_devices`: the disks with the OSD's database and write-ahead log
    - `db`, `wal`: the volumes with the database and the write-ahead log
    """

    id: OsdId
    uuid: str
    fsid: Fsid
    path: str = ""
    devices: tuple[str, ...] = ()
    db: str = ""
    db_devices: tuple[str, ...] = ()
    wal: str = ""
    wal_devices: tuple[str, ...] = ()
    encrypted: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Unfinished:
    """A device whose preparation for OSDs was interrupted, according to a marker on the host."""

    by_id: str
    device: str = ""
    fsid: Fsid = NO_FSID


@dataclass(frozen=True, slots=True, kw_only=True)
class MonmapEntry:
    """One mon in the monmap, as read from a mon's data directory.

    `addr` is the mon's IP address. `addrs` has its addresses in Ceph's format.
    """

    name: str
    addr: str
    addrs: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Daemon:
    """The facts about one Ceph daemon on a host: its data, systemd unit and configuration.

    - `record`: a hash of the configuration that we applied last; empty if we did not set up the
      daemon
    - `drifted`: files of that configuration that are missing or were changed
    - `monmap_epoch`: 0 if the mon never had a quorum, -1 if the epoch cannot be read
    - `running_seconds`: how long the process has run; -1 if unknown
    - `monmap_age`: seconds since the last change of the monmap; -1 if unknown
    - `unreached`: for a mon without a quorum, the members of the monmap that its host cannot reach
    - `left_alone`: the daemon has Rook's label that forbids changes
    - `version`: the version of Ceph that its process or its Deployment has; empty if unknown
    - `upgrade_to`: the Ceph version to upgrade it to now; set by planning.upgrades.turns
    - `held`: it must not restart, because that would upgrade it too early; set with `upgrade_to`
    - `made_seconds`: the age of its Deployment; -1 if unknown
    - `key_digest`: the digest of an OSD's key, to compare it with the one in Ceph
    - `grown`: a device of an OSD has grown since the OSD started
    - `growth_error`: why an OSD could not expand to the new device size at its last start
    - `replace_request`, `replace_stage`: what Rook's annotations say about an OSD's replacement
    - `claim`: the PersistentVolumeClaim with the data of a mon or an OSD
    - `problem`: why the data of a mon cannot be read
    - `store`: whether the data of a mon is usable, refused by Ceph, or damaged
    """

    type: DaemonType
    id: str
    fsid: Fsid
    data: bool
    keyring: bool
    active: str
    enabled: bool
    record: str = ""
    drifted: tuple[str, ...] = ()
    osd_uuid: str = ""
    mon_state: str = ""
    monmap_epoch: int = -1
    monmap: tuple[MonmapEntry, ...] = ()
    running_seconds: float = -1.0
    monmap_age: float = -1.0
    unreached: tuple[str, ...] = ()
    left_alone: bool = False
    version: str = ""
    upgrade_to: str = ""
    held: bool = False
    made_seconds: float = -1.0
    key_digest: str = ""
    grown: bool = False
    growth_error: str = ""
    replace_request: str = ""
    replace_stage: str = ""
    claim: str = ""
    problem: str = ""
    store: Store = Store.USUAL

    @property
    def name(self) -> DaemonName:
        return DaemonName(f"{self.type}.{self.id}")

    @property
    def running(self) -> bool:
        return self.active == "active"


@dataclass(frozen=True, slots=True, kw_only=True)
class PutAside:
    """The data of a removed daemon. Its folder was renamed, not deleted.

    The fsid is read from the folder's new name. It is empty if the name contains no fsid.
    """

    type: DaemonType
    id: str
    fsid: Fsid = NO_FSID


@dataclass(frozen=True, slots=True, kw_only=True)
class OtherCluster:
    """A Ceph cluster that has daemons on this host and is managed by another tool.

    The field `keeper` is the name of that tool, such as cephadm. The fsid is empty if it was not
    found on the host.
    """

    fsid: Fsid = NO_FSID
    keeper: str = ""
    path: str = ""
    daemons: tuple[str, ...] = ()
    running: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class OtherMon:
    """Mon data on a Kubernetes node that belongs to another Ceph cluster.

    The fsid is empty if it is unknown.
    """

    id: str
    path: str
    fsid: Fsid = NO_FSID


@dataclass(frozen=True, slots=True, kw_only=True)
class Listener:
    """A program that occupies a mon port on the host.

    The host's own `ceph-mon` from the Ceph package does not count. `program` is empty if its name
    is unknown.
    """

    address: str
    port: int
    program: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Service:
    """An auxiliary service on a host, such as `crash` or `logrotate`.

    See `Daemon` for the fields that both classes have.

    - `notes`: the service's saved state when facts were last gathered (see planning.osds.drains)
    - `stays`: things that existed on the host before we set up the service; we keep them when we
      remove the service
    """

    name: str
    installed: bool = False
    active: str = ""
    enabled: bool = False
    keyring: bool = False
    record: str = ""
    drifted: tuple[str, ...] = ()
    notes: Mapping[str, str] = field(default_factory=dict)
    stays: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Keyring:
    """A keyring file that the orchestrator wrote for an application.

    `keys` has a digest of each user's key. It is empty if the file no longer exists.
    """

    path: str
    keys: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class UserSecret:
    """A Secret in Kubernetes that gives an application the key of its user.

    - `owner`: the uid of the object that describes the user, such as a CephClient
    - `values`: a digest of each value
    - `intact`: whether the Secret is as we wrote it
    """

    name: str
    owner: str
    values: Mapping[str, str] = field(default_factory=dict)
    intact: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Conf:
    """The content of /etc/ceph/ceph.conf: the host's cluster, and its CRUSH location.

    - `crush_location`: None if unknown, empty if it is not in the file
    - `sections`: all options in the file, which override the mon config database; secrets are
      digests
    - `ours`: how much of the file to remove when the cluster is deleted: "all", some "lines" or
      "nothing"; empty if unknown
    """

    present: bool = False
    fsid: Fsid = NO_FSID
    mon_host: str = ""
    crush_location: str | None = None
    sections: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    ours: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Taint:
    """A Kubernetes-style taint on a host. It keeps away daemons that do not tolerate it."""

    key: str
    effect: str
    value: str = ""

    def __str__(self) -> str:
        return (
            f"{self.key}={self.value}:{self.effect}" if self.value else f"{self.key}:{self.effect}"
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Lock:
    """A lock that stops two orchestrators from changing the cluster at the same time.

    - `id`, `owner`: the identifier and the display name of the lock's holder
    - `seconds_left`: the time until the lock expires unless it is renewed; the host that stores the
      lock measures this time
    """

    owner: str
    id: str
    seconds_left: float


@dataclass(frozen=True, slots=True, kw_only=True)
class Host:
    """One host of the inventory, or one node of Kubernetes.

    - `refusal`: the reason code if the host is unreachable
    - `address`: the address in the inventory, if it is an IP
    - `moving_addresses`: the addresses of the host that may move to another host
    - `reached_at`: the IP at which Ansible has reached it
    - `mon_services`: whether a new mon gets its own address, which is known only after its creation
    - `running_options`: each running daemon's options that override the mon config database
    - `mgr_modules`: the installed modules
    - `secrets`: digests of secrets in the inventory, by name and key
    - `crash_dumps`: the number of dumps that crashed daemons have written
    - `stranded`: daemons on unreachable nodes; this host reports them for those nodes
    - `user_secrets`: the Secrets with users' keys in the whole namespace; the first node reports
      them
    - `workloads`: the COSI driver and the NVMe-oF gateways; the first node reports them
    - `claims`: the claims of mons and OSDs; the first node reports them if there may be any
    - `free_volumes`: the storage class of each free local volume that a mon can use here
    - `data_dirs`: the folders in which mons of the cluster have their data, read from their pods
    - `other_mons`: mons of other clusters whose data is on this node; only gathered before the
      first mons are created
    - `closed_ports`: all TCP ports that firewalld closes, as ranges such as `1-3299/tcp`
    - `firewall_managed`: the inventory allows the roles to open ports
    - `pods`: the daemons run in pods and have their own addresses
    - `volumes_error`: why its logical volumes could not be listed; then `osds_lvm` is incomplete
    """

    name: HostName
    reachable: bool = True
    error: str = ""
    refusal: str = "HostUnreachable"
    groups: tuple[str, ...] = ()
    address: str = ""
    hostname: str = ""
    fqdn: str = ""
    addresses: tuple[str, ...] = ()
    moving_addresses: tuple[str, ...] = ()
    reached_at: str = ""
    boot_id: str = ""
    ceph_version: str = ""
    packages: Packages = field(default_factory=Packages)
    package_policy: Policy = Policy.UNSET
    binaries: tuple[str, ...] = ()
    conf: Conf = field(default_factory=Conf)
    running_options: Mapping[str, Mapping[str, RunningOption]] = field(default_factory=dict)
    adoption: HostAdoption = field(default_factory=HostAdoption)
    admin_keyring: bool = False
    put_aside: tuple[PutAside, ...] = ()
    crash_dumps: int = 0
    memory_bytes: int = 0
    daemons: tuple[Daemon, ...] = ()
    stranded: tuple[Daemon, ...] = ()
    other_clusters: tuple[OtherCluster, ...] = ()
    other_mons: tuple[OtherMon, ...] = ()
    mon_ports: tuple[Listener, ...] = ()
    closed_ports: tuple[str, ...] = ()
    firewall_managed: bool = False
    data_dirs: tuple[str, ...] = ()
    devices: tuple[Device, ...] = ()
    osds_lvm: tuple[LvmOsd, ...] = ()
    volumes_error: str = ""
    unfinished: tuple[Unfinished, ...] = ()
    lock: Lock | None = None
    allow_loop_devices: bool = False
    pods: bool = False
    services: tuple[Service, ...] = ()
    keyrings: tuple[Keyring, ...] = ()
    bucket_files: Mapping[str, str] = field(default_factory=dict)
    user_secrets: tuple[UserSecret, ...] = ()
    workloads: tuple[Workload, ...] = ()
    claims: tuple[VolumeClaim, ...] | None = None
    free_volumes: tuple[str, ...] = ()
    labels: Mapping[str, str] = field(default_factory=dict)
    taints: tuple[Taint, ...] = ()
    mgr_modules: tuple[str, ...] = ()
    mon_services: bool = False
    secrets: Mapping[str, Mapping[str, str]] = field(default_factory=dict)

    @property
    def failed_in_run(self) -> bool:
        """Whether the host was reachable, but a task then failed on it.

        The facts about such a host are still valid.
        """
        return not self.reachable and self.refusal == "HostFailed"

    @property
    def skipped(self) -> bool:
        """Whether the rest of this run skips the host, because a task failed there.

        A Kubernetes node is never skipped, because its tasks use the Kubernetes API.
        """
        return self.failed_in_run and not self.pods

    @property
    def removed_mons(self) -> tuple[str, ...]:
        """Ids of mons that were removed from this host. New mons do not get these ids."""
        return tuple(one.id for one in self.put_aside if one.type is DaemonType.MON)

    def daemons_of(self, kind: DaemonType) -> tuple[Daemon, ...]:
        return tuple(daemon for daemon in self.daemons if daemon.type is kind)


@dataclass(frozen=True, slots=True, kw_only=True)
class MonMember:
    """A member of the monmap, with `addrs` such as `v2:10.0.0.1:3300/0`.

    In a stretch cluster it has a `location`, such as `zone=a`.
    """

    name: str
    rank: int
    addrs: tuple[str, ...] = ()
    location: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Osd:
    """An OSD as listed in the OSD map.

    `down_since` is a Unix time. It is None if the OSD is up or the time is unknown.
    """

    id: OsdId
    uuid: str
    up: bool
    in_: Annotated[bool, Field(alias="in")] = False
    host: str = ""
    device_class: str = ""
    down_since: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CrushRule:
    """A CRUSH rule, which decides where the copies of data are stored.

    A simple rule is fully described by its root, failure domain and device class. For a more
    complex rule, the field `steps` lists all steps.
    """

    name: str
    root: str = ""
    device_class: str = ""
    failure_domain: str = ""
    steps: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Pool:
    """A pool as the OSD map describes it.

    - `size`: the number of copies, or the number of chunks in an erasure-coded pool
    - `max_bytes`, `max_objects`: the quotas; 0 means no limit
    - `parameters`: the values that were set with `ceph osd pool set`
    - `stored`: how many bytes users have written
    - `owner`: our tag that names the owning resource; empty if we did not create the pool
    """

    id: int
    name: str
    erasure_coded: bool = False
    size: int = 3
    min_size: int = 2
    pg_num: int = 1
    rule: str = ""
    profile: str = ""
    data_chunks: int = 0
    applications: tuple[str, ...] = ()
    max_bytes: int = 0
    max_objects: int = 0
    parameters: Mapping[str, str] = field(default_factory=dict)
    stored: int = 0
    owner: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Filesystem:
    """A CephFS filesystem as Ceph describes it.

    - `id`: changes if the filesystem is recreated
    - `max_mds`: the desired number of active MDS daemons
    - `active`: the names of the active MDS daemons
    - `ranks`: the current number of MDS ranks
    - `standbys_wanted`: Ceph warns if there are fewer standby daemons than this
    """

    name: str
    id: int = 0
    metadata_pool: str = ""
    data_pools: tuple[str, ...] = ()
    max_mds: int = 1
    standby_replay: bool = False
    standbys_wanted: int = 1
    ranks: int = 0
    active: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class GrownOsd:
    """An OSD whose size is larger than its weight in the CRUSH map. Both numbers are in TiB."""

    id: OsdId
    weight: float
    size: float


@dataclass(frozen=True, slots=True, kw_only=True)
class StopAnswer:
    """The answer of `ceph osd ok-to-stop` for one OSD.

    The field `osds` lists the OSDs that may be stopped together with this OSD.
    """

    osd: OsdId
    ok: bool
    osds: tuple[OsdId, ...] = ()
    reason: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestState:
    """Ceph's state of an OSD that is being retired, or of a host in maintenance.

    - `objection`: why the OSD must not be destroyed yet; empty if that is safe
    - `restarted`: whether the host's OSDs have restarted since the maintenance began
    """

    objection: str = ""
    lacks_noout: bool = False
    restarted: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Mgr:
    """The active mgr with its IP, the standby mgrs, and the URL of each module."""

    available: bool = False
    active: str = ""
    address: str = ""
    standbys: tuple[str, ...] = ()
    services: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class MgrModules:
    """Names of mgr modules, grouped as in the output of `ceph mgr module ls`."""

    enabled: tuple[str, ...] = ()
    always_on: tuple[str, ...] = ()
    available: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Setting:
    """One line of `ceph config dump`."""

    section: str
    name: str
    value: str
    mask: str = ""

    @property
    def who(self) -> str:
        return f"{self.section}/{self.mask}" if self.mask else self.section


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnedSecret:
    """A secret Ceph option, as digests of the value that we set and of the current value."""

    given: str
    stored: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Owned:
    """Everything that the orchestrator has set in this cluster. The cluster stores this list.

    - `settings`, `secrets`: our config options, by section and name
    - `replaced`: the values that we overwrote
    - `users`: the original caps of users that we changed temporarily
    - `clients`: the application users that we created
    """

    settings: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    secrets: Mapping[str, Mapping[str, OwnedSecret]] = field(default_factory=dict)
    mutes: tuple[str, ...] = ()
    replaced: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    users: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    clients: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class HealthMute:
    """A muted Ceph health check. A sticky mute remains even after the problem is gone."""

    code: str
    sticky: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Dashboard:
    """The present setup of Ceph's dashboard.

    `password` is a digest of the password that we have set.
    """

    certificate: bool = False
    users: tuple[str, ...] = ()
    password: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class AuthEntity:
    """A user or daemon with its caps and the type of its key.

    OSDs and clients also have a digest of the key, to compare it with the copies on hosts.

    Keys themselves are never part of the facts.
    """

    entity: str
    caps: Mapping[str, str]
    key_type: str = ""
    key_digest: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Cluster:
    """The state of the cluster, gathered from Ceph on the host of the leader mon.

    Without a leader, `Facts.cluster` is None.

    - `status`, `versions`, `df`: as Ceph printed them; orchestrator.status reads each field
      separately, so an invalid value affects only that field
    - `unanswered`: the queries that Ceph did not answer; their empty fields mean "unknown"
    - `crush_hosts`: for each host of the CRUSH map, the buckets above it by type
    - `crush_weights`: the weight of each OSD in the CRUSH map
    - `failure_domains`: the types of buckets over which pools spread their copies, such as `host`
    - `safe_to_destroy`: OSDs that are down and out, and whose data is also elsewhere; None if
      unknown
    - `request_states`: the state of each unfinished OSD or host request, by its key in `intents`
    - `grown_osds`: OSDs that are larger than their weight
    - `full_ratios`: when OSDs count as `nearfull`, `backfillfull` and `full`
    - `required_osd_release`: the oldest release that OSDs may have
    - `dashboard`: None if its module is off or unknown
    - `ok_to_stop`: None if Ceph was not asked which OSDs may be stopped
    - `ciphers`: types of keys that the mons accept; empty if Ceph only has one type
    - `tiebreaker`: the name of the tiebreaker mon; empty unless stretch mode is on
    - `pools`, `filesystems`: None if unknown
    - `intents`: the stored state of work that takes several runs, by "topic/name"; None if unknown
    - `made`: our records of RGW users and other created resources that the mons cannot list; maps
      kind and name to a hash of the settings; None if unknown
    - `mirroring`: the state of each mirroring that we have set up, by names such as `pool/images`
    """

    fsid: Fsid
    quorum_names: tuple[str, ...]
    mons: tuple[MonMember, ...]
    osds: tuple[Osd, ...] = ()
    crush_hosts: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    crush_weights: Mapping[OsdId, float] = field(default_factory=dict)
    failure_domains: tuple[str, ...] = ()
    safe_to_destroy: tuple[OsdId, ...] | None = None
    request_states: Mapping[str, RequestState] = field(default_factory=dict)
    grown_osds: tuple[GrownOsd, ...] = ()
    crush_rules: tuple[CrushRule, ...] = ()
    pools: tuple[Pool, ...] | None = None
    filesystems: tuple[Filesystem, ...] | None = None
    full_ratios: Mapping[str, float] = field(default_factory=dict)
    required_osd_release: str = ""
    mgr: Mgr = field(default_factory=Mgr)
    mgr_modules: MgrModules = field(default_factory=MgrModules)
    config: tuple[Setting, ...] = ()
    owned: Owned = field(default_factory=Owned)
    mutes: tuple[HealthMute, ...] = ()
    dashboard: Dashboard | None = None
    auth: tuple[AuthEntity, ...] = ()
    ciphers: tuple[str, ...] = ()
    tiebreaker: str = ""
    locks: tuple[Lock, ...] = ()
    intents: Mapping[str, Mapping[str, Any]] | None = None
    made: Mapping[str, str] | None = None
    mirroring: Mapping[str, Mirrored] = field(default_factory=dict)
    status: Mapping[str, Any] = field(default_factory=dict)
    versions: Mapping[str, Any] = field(default_factory=dict)
    df: Mapping[str, Any] = field(default_factory=dict)
    errors: tuple[str, ...] = ()
    unanswered: tuple[str, ...] = ()
    ok_to_stop: tuple[StopAnswer, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Restarts:
    """The progress of a rolling restart of OSDs.

    - `waiting`: the OSDs that must still restart, in the order of the `ok-to-stop` checks
    - `begun`: all OSDs that needed a restart at the beginning; used to show the progress
    - `at_once`: the maximum number of OSDs that restart together
    - `refused`, `refused_seconds`: whether Ceph refuses all these restarts, and for how long it has
      done so
    - `sizes`: whether we also ask Ceph which OSDs have grown
    """

    waiting: tuple[OsdId, ...] = ()
    begun: tuple[OsdId, ...] = ()
    at_once: int = 1
    refused: bool = False
    refused_seconds: float = 0.0
    sizes: bool = False

    @property
    def progress(self) -> str:
        return f"{len(set(self.begun) - set(self.waiting))} of {len(self.begun)}"


NO_RESTARTS = Restarts()


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredIdentity:
    """A cluster's identity, as stored by the workstation or the operator. It contains no keys.

    `established` is true once the mons had a quorum. If the hosts are empty after that, the cluster
    counts as lost, and we do not create a new cluster.
    """

    fsid: Fsid
    established: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Outage:
    """How long a mon has been out of quorum. The real time may be longer."""

    since: datetime
    seconds: float


@dataclass(frozen=True, slots=True, kw_only=True)
class Facts:
    """All facts for one reconcile pass. `hosts` has every host, in inventory order.

    - `owner`: our own id; locks with this id do not stop us
    - `restarts`: the progress of restarts in this run; a plan is also possible without it
    - `upgrade`: the unfinished upgrade of Ceph; set by planning.upgrades.turns
    - `outages`: how long mons have been out of quorum, by name
    - `namespace`: the namespace of the cluster, for selectors of pods
    - `cephx_status`: the last `status.cephx`, which tells how often Rook has rotated the keys
    """

    hosts: Mapping[HostName, Host]
    cluster: Cluster | None = None
    identity: StoredIdentity | None = None
    owner: str = ""
    restarts: Restarts = NO_RESTARTS
    upgrade: Upgrade | None = None
    outages: Mapping[str, Outage] = field(default_factory=dict)
    namespace: str = "rook-ceph"
    cephx_status: Mapping[str, Any] = field(default_factory=dict)

    def merged(self, seen: Mapping[HostName, Host], cluster: Cluster | None) -> "Facts":
        """Return a copy with new facts for the given hosts and for the cluster."""
        return replace(self, hosts=MappingProxyType({**self.hosts, **seen}), cluster=cluster)

    @property
    def in_kubernetes(self) -> bool:
        """Whether the daemons of the cluster run in pods."""
        return any(host.pods for host in self.hosts.values())

    @property
    def claims(self) -> tuple[VolumeClaim, ...] | None:
        """The PersistentVolumeClaims of mons and OSDs.

        The value is None if the claims are unknown, or if the cluster uses no claims.
        """
        return next((host.claims for host in self.hosts.values() if host.claims is not None), None)

    def daemons(self, kind: DaemonType) -> tuple[tuple[Host, Daemon], ...]:
        return tuple(
            (host, daemon) for host in self.hosts.values() for daemon in host.daemons_of(kind)
        )
