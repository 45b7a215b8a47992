"""Defines the facts: immutable data about the state of the hosts and of Ceph.

Every field comes from the Ansible module `ceph_host_info` and is parsed once. A test checks
that the example output in that module's documentation fits these types.

If a host did not answer, `Host.reachable` is false. The host's empty fields then mean "unknown".
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from types import MappingProxyType
from typing import Any

from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.disks.volume_claims import VolumeClaim
from orchestrator.model.facts.cluster import (
    AuthEntity,
    Cluster,
    CrushRule,
    Dashboard,
    Filesystem,
    GrownOsd,
    HealthMute,
    Mgr,
    MgrModules,
    MonMember,
    Osd,
    OsdUsage,
    Owned,
    OwnedSecret,
    Pool,
    RequestState,
    Setting,
    StopAnswer,
)
from orchestrator.model.facts.daemons import (
    Daemon,
    FoundAddon,
    MonmapEntry,
    OtherCluster,
    OtherMon,
    PutAside,
    Service,
    Store,
)
from orchestrator.model.facts.disks import Device, LvmOsd, OsdLabel, Unfinished
from orchestrator.model.facts.host import (
    UNSCHEDULABLE,
    Certificate,
    Conf,
    HeldPort,
    Host,
    Keyring,
    Listener,
    Lock,
    System,
    Taint,
    UnreadableSecret,
    UserSecret,
)
from orchestrator.model.names import NO_FSID, Fsid, HostName, OsdId
from orchestrator.model.platform import Platform
from orchestrator.model.stored_requests import UNKNOWN, StoredRequests

__all__ = [
    "NO_FSID",
    "NO_RESTARTS",
    "UNSCHEDULABLE",
    "USUAL_QUERY",
    "AuthEntity",
    "Certificate",
    "Cluster",
    "Conf",
    "CrushRule",
    "Daemon",
    "DaemonType",
    "Dashboard",
    "Device",
    "Facts",
    "FactsQuery",
    "Filesystem",
    "FoundAddon",
    "GrownOsd",
    "HealthMute",
    "HeldPort",
    "Host",
    "Keyring",
    "Listener",
    "Lock",
    "LvmOsd",
    "Mgr",
    "MgrModules",
    "MonMember",
    "MonmapEntry",
    "Osd",
    "OsdLabel",
    "OsdUsage",
    "OtherCluster",
    "OtherMon",
    "Outage",
    "Owned",
    "OwnedSecret",
    "Pool",
    "PutAside",
    "RequestState",
    "Restarts",
    "Service",
    "Setting",
    "StartBlocker",
    "StopAnswer",
    "Store",
    "StoredIdentity",
    "System",
    "Taint",
    "Unfinished",
    "UnreadableSecret",
    "UserSecret",
]


@dataclass(frozen=True, slots=True, kw_only=True)
class FactsQuery:
    """Optional queries to add when facts are gathered.

    - `osds_to_stop`: the OSDs for which to ask `ok-to-stop`, in this order
    - `stops_at_once`: the maximum number of them that stop together
    - `osd_sizes`: whether to ask which OSDs are now larger than their CRUSH weight
    - `thorough`: read everything now, including what is normally read bit by bit over several runs
    - `placement_question`: what to ask CRUSH about the placement of data
    - `only_claims`: in Kubernetes, the OBCs whose buckets are read; None for all
    - `only_hosts`: outside Kubernetes, the hosts that are asked; None for all
    """

    osds_to_stop: tuple[OsdId, ...] = ()
    stops_at_once: int = 1
    osd_sizes: bool = False
    thorough: bool = False
    placement_question: Mapping[str, Any] | None = field(default=None, hash=False)
    only_claims: tuple[str, ...] | None = None
    only_hosts: tuple[HostName, ...] | None = None


USUAL_QUERY = FactsQuery()


@dataclass(frozen=True, slots=True, kw_only=True)
class Restarts:
    """The progress of a rolling restart of OSDs.

    - `waiting`: the OSDs that must still restart, in the order of the `ok-to-stop` checks
    - `asked`: the part of `waiting` that the next check covers; None for all
    - `begun`: all OSDs that needed a restart at the beginning; used to show the progress
    - `at_once`: the maximum number of OSDs that restart together
    - `refused`: whether Ceph allows none of the waiting OSDs to stop
    - `refused_seconds`: how long `refused` has been true
    """

    waiting: tuple[OsdId, ...] = ()
    asked: tuple[OsdId, ...] | None = None
    begun: tuple[OsdId, ...] = ()
    at_once: int = 1
    refused: bool = False
    refused_seconds: float = 0.0

    @property
    def progress(self) -> str:
        return f"{len(set(self.begun) - set(self.waiting))} of {len(self.begun)}"

    @property
    def query(self) -> FactsQuery:
        """The query that asks Ceph which of the waiting OSDs may stop."""
        return FactsQuery(osds_to_stop=self.asked or self.waiting, stops_at_once=self.at_once)


NO_RESTARTS = Restarts()


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredIdentity:
    """A cluster's identity, as stored by the workstation or the operator. It contains no keys.

    `established` becomes true when the mons first have a quorum. If we later find no data of the
    cluster on the hosts, we treat the cluster as lost. We do not create a new cluster in its place.
    """

    fsid: Fsid
    established: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Outage:
    """How long a mon has been out of quorum.

    This is a minimum, because the outage may have begun before we noticed it.
    """

    since: datetime
    seconds: float


@dataclass(frozen=True, slots=True, kw_only=True)
class StartBlocker:
    """Why a running daemon could not start again. `message` has the cause and the remedy."""

    message: str
    code: str = "CannotStartAgain"
    transient: bool = True


@dataclass(frozen=True, slots=True, kw_only=True, weakref_slot=True)
class Facts:
    """All facts for one reconcile pass. `hosts` has every host, in inventory order.

    - `owner`: this orchestrator's id. A lock with this id is our own, so it does not stop us.
    - `restarts`: the progress of OSD restarts in this run; optional for planning
    - `outages`: how long mons have been out of quorum, by name
    - `namespace`: the cluster's Kubernetes namespace, used in pod selectors
    - `cephx_status`: the previous `status.cephx`; it shows how often Rook has rotated the keys
    - `pace`: the bytes per second that Ceph has recovered lately; 0 if unknown
    - `start_blockers`: Kubernetes' answers for the daemons whose stop is due, by name
    """

    hosts: Mapping[HostName, Host]
    cluster: Cluster | None = None
    identity: StoredIdentity | None = None
    owner: str = ""
    restarts: Restarts = NO_RESTARTS
    outages: Mapping[str, Outage] = field(default_factory=dict)
    namespace: str = "rook-ceph"
    cephx_status: Mapping[str, Any] = field(default_factory=dict)
    pace: int = 0
    start_blockers: Mapping[str, StartBlocker | None] = field(default_factory=dict)

    def merged(self, newer: Mapping[HostName, Host], cluster: Cluster | None) -> "Facts":
        """Return a copy with newer facts about the given hosts and about the cluster."""
        return replace(self, hosts=MappingProxyType({**self.hosts, **newer}), cluster=cluster)

    @property
    def requests(self) -> StoredRequests:
        """Our requests in the mons' config-key store. They are unknown if `cluster` is None."""
        return self.cluster.requests if self.cluster else UNKNOWN

    @property
    def platform(self) -> Platform:
        are_nodes = any(host.pods for host in self.hosts.values())
        return Platform.KUBERNETES if are_nodes else Platform.HOSTS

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
