"""The facts that the mons and the mgr report about the cluster."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Annotated, Any

from pydantic import Field

from orchestrator.model.applications.file_facts import Files
from orchestrator.model.applications.mirroring import Mirrored
from orchestrator.model.applications.realms import Realm
from orchestrator.model.applications.store_contents import ObjectStores
from orchestrator.model.daemons.containers import Cephadm
from orchestrator.model.derived import derived
from orchestrator.model.disks.forecast import Forecast, Move
from orchestrator.model.facts.details import Details
from orchestrator.model.facts.host import (
    Lock,
)
from orchestrator.model.names import Fsid, OsdId
from orchestrator.model.stored_requests import StoredRequests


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
    full: bool = False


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
    - `sure_chunks`: with LRC and SHEC, the number of chunks that always suffices to read the data
    - `max_bytes`, `max_objects`: the quotas; 0 means no limit
    - `parameters`: the values that were set with `ceph osd pool set`
    - `stored`: how many bytes users have written
    - `owner`: our owner tag, such as `CephFilesystem=files`; empty if we neither created the pool
      nor took it over
    - `full`: it takes no writes, because of its quota or a full OSD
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
    sure_chunks: int = 0
    applications: tuple[str, ...] = ()
    max_bytes: int = 0
    max_objects: int = 0
    parameters: Mapping[str, str] = field(default_factory=dict)
    stored: int = 0
    owner: str = ""
    full: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Filesystem:
    """A CephFS filesystem as Ceph describes it.

    - `id`: changes if the filesystem is recreated
    - `max_mds`: the desired number of active MDS daemons
    - `active`: the names of the active MDS daemons
    - `mds_states`: the state of each MDS of the cluster, by name; None if unknown
    - `ranks`: the current number of MDS ranks
    - `stopping`: how many MDS daemons hand over their ranks, which they serve meanwhile
    - `reopened_by`: if an admin took it offline, the `ceph fs set` settings that bring it back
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
    stopping: int = 0
    reopened_by: tuple[str, ...] = ()
    mds_states: Mapping[str, str] | None = None
    active: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdUsage:
    """How large an OSD is and how much it holds, in bytes. An OSD that is out has the size 0."""

    size: float
    used: float


@dataclass(frozen=True, slots=True, kw_only=True)
class GrownOsd:
    """An OSD whose size is larger than its weight in the CRUSH map. Both numbers are in TiB."""

    id: OsdId
    weight: float
    size: float


@dataclass(frozen=True, slots=True, kw_only=True)
class StopAnswer:
    """Whether an OSD may stop, according to `ok-to-stop` and the replicas of its PGs.

    - `osds`: the OSDs that may be stopped together with this OSD
    - `answered`: false if Ceph gave no usable answer; that does not mean that it refused
    """

    osd: OsdId
    ok: bool
    osds: tuple[OsdId, ...] = ()
    reason: str = ""
    answered: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestState:
    """The progress of a request to decommission an OSD, or to put a host into maintenance.

    - `objection`: why the OSD must not be destroyed yet; empty if it can be destroyed safely
    - `restarted`: whether the host's OSDs have restarted since the maintenance began
    """

    objection: str = ""
    lacks_noout: bool = False
    restarted: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Mgr:
    """The state of the mgrs.

    It includes the active mgr and its IP, the standby mgrs, and the URL of each mgr module.
    `ports` are those on which the active mgr talks to Ceph's daemons and clients.
    """

    available: bool = False
    active: str = ""
    address: str = ""
    ports: tuple[int, ...] = ()
    standbys: tuple[str, ...] = ()
    services: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class MgrModules:
    """Names of mgr modules, grouped as in the output of `ceph mgr module ls`.

    `failed` has the modules that the mgr cannot load, each with the mgr's reason.
    """

    enabled: tuple[str, ...] = ()
    always_on: tuple[str, ...] = ()
    available: tuple[str, ...] = ()
    failed: Mapping[str, str] = field(default_factory=dict)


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
    """Two digests of a Ceph option that has a secret value.

    `given` is the digest of the value that we set. `stored` is the digest of the current value.
    """

    given: str
    stored: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Owned:
    """Everything that the orchestrator has set in this cluster. The cluster stores this list.

    - `settings`, `secrets`: our config options, by section and name
    - `mutes`: the health checks that we muted
    - `replaced`: the old values that we overwrote
    - `users`: the original caps of each Ceph user that we changed temporarily
    - `clients`: the Ceph users that we created for applications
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

    - `certificate`: whether it has a certificate
    - `served`: the certificate that it presents, as PEM; the stored one if it does not answer
    - `served_by_standbys`: other certificates that standby mgrs present
    - `password`: a digest of the password that we have set
    """

    certificate: bool = False
    certificate_digest: str = ""
    served: str = ""
    served_by_standbys: tuple[str, ...] = ()
    users: tuple[str, ...] = ()
    password: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class AuthEntity:
    """A Ceph user or daemon, with its caps and the type of its key.

    The key itself is never part of the facts. For OSDs and clients, `key_digest` has a digest of
    the key. We use the digest to check the copies of the key on the hosts.
    """

    entity: str
    caps: Mapping[str, str]
    key_type: str = ""
    key_digest: str = ""


@dataclass(frozen=True, slots=True, kw_only=True, weakref_slot=True)
class Cluster:
    """The state of the cluster, gathered from Ceph on the host of the leader mon.

    If the mons have no leader, `Facts.cluster` is None.

    - `status`, `versions`, `df`: Ceph's output, not validated. orchestrator.status reads each value
      separately, so one invalid value does not affect the others.
    - `unanswered`: the queries that Ceph did not answer; their empty fields mean "unknown"
    - `crush_hosts`: for each host, the CRUSH buckets above it, such as `{"rack": "a"}`
    - `crush_links`: the additional locations of hosts that are linked into several CRUSH trees
    - `osd_flags`: flags such as `noout`, by OSD, bucket or device class; "" is the whole cluster
    - `crush_weights`: the weight of each OSD in the CRUSH map
    - `failure_domains`: the failure domains of the pools, such as `host`
    - `safe_to_destroy`: OSDs that are down and out, and whose data has copies on other OSDs; None
      if unknown
    - `stopped_pgs`: how many PGs serve no client, by the id of their pool; None if unknown
    - `request_states`: the progress of each unfinished request to decommission an OSD or to
      maintain a host, by the request's key, such as `osd/3/<uuid>` or `host/<name>`
    - `grown_osds`: OSDs whose size is larger than their CRUSH weight
    - `osd_usage`: empty if no mgr answered; None if the pools are too empty to ask
    - `forecast`: the predicted data movement; None unless it was requested. `move`: the progress of
      a throttled backfill; None if there is none.
    - `full_ratios`: the ratios at which OSDs count as `nearfull`, `backfillfull` and `full`
    - `required_osd_release`: the oldest Ceph release that OSDs may run
    - `pg_limit`: what the mons say of `mon_max_pg_per_osd`; None if unknown
    - `dashboard`: None if the dashboard module is off, or if its state is unknown
    - `ok_to_stop`: None if Ceph was not asked which OSDs may be stopped
    - `ciphers`: the key types that the mons accept; empty if Ceph has only one type
    - `tiebreaker`: the name of the tiebreaker mon; empty unless stretch mode is on
    - `pools`, `filesystems`: None if unknown
    - `intents`: the saved progress of work that takes several runs, such as a key rotation. The
      keys have the form "topic/name". None if unknown. The property `requests` parses them.
    - `made`: our markers of the resources that we created, such as RGW users. The mons cannot list
      such resources. Maps `<kind>/<name>` to a hash of the settings. None if unknown.
    - `locks`: the entries of the cluster lock, which lets only one run at a time make changes
    - `cephadm`: the state of cephadm while its mgr module is on
    - `rados_namespaces`: the namespaces of each pool in which we manage any; None if unreadable
    - `object_stores`: the current state of the RGW users, buckets and topics listed in `made`
    - `realms`: the realms of CephObjectRealms; a realm that could not be read is left out
    - `gateways_with_peers`: the zone of each gateway whose realm has further zones; None if
      unknown. Ceph is asked only near the end of an upgrade.
    - `files`: NFS exports, their directories, and subvolume groups
    - `mirroring`: the state of everything that we mirror, by names such as `pool/images`
    - `details`: gathered only for `orchestrator audit`
    """

    fsid: Fsid
    quorum_names: tuple[str, ...]
    mons: tuple[MonMember, ...]
    osds: tuple[Osd, ...] = ()
    crush_hosts: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    crush_links: Mapping[str, tuple[Mapping[str, str], ...]] = field(default_factory=dict)
    osd_flags: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    crush_weights: Mapping[OsdId, float] = field(default_factory=dict)
    failure_domains: tuple[str, ...] = ()
    safe_to_destroy: tuple[OsdId, ...] | None = None
    stopped_pgs: Mapping[int, int] | None = None
    request_states: Mapping[str, RequestState] = field(default_factory=dict)
    grown_osds: tuple[GrownOsd, ...] = ()
    osd_usage: Mapping[OsdId, OsdUsage] | None = None
    forecast: Forecast | None = None
    move: Move | None = None
    crush_rules: tuple[CrushRule, ...] = ()
    pools: tuple[Pool, ...] | None = None
    filesystems: tuple[Filesystem, ...] | None = None
    full_ratios: Mapping[str, float] = field(default_factory=dict)
    required_osd_release: str = ""
    pg_limit: int | None = None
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
    rados_namespaces: Mapping[str, tuple[str, ...] | None] = field(default_factory=dict)
    object_stores: ObjectStores = field(default_factory=ObjectStores)
    realms: Mapping[str, Realm] = field(default_factory=dict)
    gateways_with_peers: Mapping[str, str] | None = None
    cephadm: Cephadm | None = None
    files: Files = field(default_factory=Files)
    mirroring: Mapping[str, Mirrored] = field(default_factory=dict)
    details: Details = field(default_factory=Details)
    status: Mapping[str, Any] = field(default_factory=dict)
    versions: Mapping[str, Any] = field(default_factory=dict)
    df: Mapping[str, Any] = field(default_factory=dict)
    errors: tuple[str, ...] = ()
    unanswered: tuple[str, ...] = ()
    ok_to_stop: tuple[StopAnswer, ...] | None = None

    @property
    def creation_markers(self) -> Mapping[str, str] | None:
        """Maps `<kind>/<name>` of each resource that we created to its hash; None if unknown."""
        return self.made

    @property
    def failed_queries(self) -> tuple[str, ...]:
        """The queries that Ceph did not answer. Their empty fields mean "unknown"."""
        return self.unanswered

    @property
    @derived  # caches the result
    def requests(self) -> StoredRequests:
        """The typed values of `intents`."""
        return StoredRequests(self.intents)

    def with_stored(self, documents: Mapping[str, Mapping[str, Any]]) -> "Cluster":
        """Return the cluster as it is once the mons have these documents, by key."""
        return replace(self, intents={**(self.intents or {}), **documents})
