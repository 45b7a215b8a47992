"""The facts that a host reports about its daemons and services."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

from orchestrator.model.daemons.configured import Configured
from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.daemons.supervised import Supervised
from orchestrator.model.names import NO_FSID, DaemonName, Fsid
from orchestrator.model.subjects import Subject


class Store(StrEnum):
    """The state of a mon's data store.

    - `REFUSED`: Ceph refuses to open the store until an administrator acts
    - `BROKEN`: parts of the data are missing or damaged
    """

    USUAL = ""
    REFUSED = "refused"
    BROKEN = "broken"


@dataclass(frozen=True, slots=True, kw_only=True)
class MonmapEntry:
    """One mon in the monmap, as read from a mon's data directory.

    `addr` is the mon's IP address. `addrs` has its addresses in Ceph's format.
    """

    name: str
    addr: str
    addrs: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Daemon(Supervised, Configured):
    """The facts about one Ceph daemon on a host: its data, systemd unit and configuration.

    For all daemons:

    - `data`, `keyring`: whether it has its data and its keyring
    - `active`, `enabled`: the ActiveState of its unit, and whether the unit starts at boot
    - `record`: a hash of the configuration that we applied last; empty if we did not set up the
      daemon
    - `described`: the settings from which `record` was computed; empty if they were not stored
    - `stale`: why its pod is outdated even if `record` is unchanged
    - `pod_settings`: for a stale pod, the CephCluster's current and previous settings
    - `drifted`: our configuration files that are missing or were changed
    - `restorable`: the entries of `drifted` that are beside its Deployment, such as its Service;
      empty if its pods lack settings of the CephCluster other than the image
    - `metrics_target`: the port of a mgr's pod to which the Service of the metrics leads, or 0
    - `scaled_down`: its Deployment has lost replicas, and its pod template is as we wrote it
    - `without_replicas`: its Deployment asks for no pod
    - `without_node`: it has no pod on any node, and is only listed under this one
    - `running_seconds`: how long the process has run; -1 if unknown
    - `uptime`, `memory_bytes`: of its process on a host; only for messages
    - `made_seconds`: the age of the daemon's Deployment; -1 if unknown
    - `lost_secrets`: the Secrets in which its keyring is missing
    - `left_alone`: the daemon has Rook's `do-not-reconcile` label, so we must not change it
    - `cannot_start`: on a host, why it could not start, with the remedy. Of a stopped daemon, only
      a masked unit is known.
    - `version`: the Ceph version of the process or the Deployment; empty if unknown
    - `node_affinity`: the required node selector of a pod that Kubernetes may move to another node
    - `claim`: the PersistentVolumeClaim with the data of a mon or an OSD

    For daemons in containers on a host:

    - `unit`, `image`: the container's systemd unit and image; empty for a daemon from packages
    - `outdated`: why the container must be recreated although its settings are unchanged

    For MDS, gateways, NFS servers and mirror daemons:

    - `not_serving`: why clients cannot use the daemon although it runs; empty if they can
    - `former_pods`: its Deployment still has pods of an earlier template
    - `own_image`: the image of an NFS server's pod, if it is not the one that `version` describes
    - `stuck`: startup has failed but the process has not exited, so it needs a restart

    For gateways in Kubernetes:

    - `ready_pods`: how many pods of the Deployment get requests from the Service
    - `pods_refusing_tls`: the names of those that turn a TLS handshake down
    - `serving_nodes`: the nodes of the other ready pods. The daemon is listed on one node only.
    - `served_ports`: the Service's ports on which all these pods listen, as `http` and `https`
    - `served_secret`: the Secret with the certificate of these pods
    - `presented_certificates`: the Secret of each PEM that they present; empty if one was silent

    For mons:

    - `mon_state`: the state that the mon reports, such as `leader`, `peon` or `probing`
    - `monmap_epoch`: 0 if the mon never had a quorum, -1 if the epoch cannot be read
    - `monmap_age`: seconds since the last change of the monmap; -1 if unknown
    - `unreached`: the other mons that this host cannot reach; only set if this mon has no quorum
    - `problem`: why the mon's data cannot be read
    - `store`: whether the mon's data is usable, refused by Ceph, or damaged

    For OSDs:

    - `key_digest`: the digest of the OSD's key, for comparison with the key in Ceph
    - `changed_at`: when we last changed its systemd unit, as a Unix time; None if unknown
    - `grown`: one of the OSD's devices has grown since the OSD started
    - `growth_error`: why the OSD could not expand to the new device size at its last start
    - `objectstore`: what Rook's label of its Deployment says, if that is not `bluestore`
    - `replace_request`, `replace_stage`: the values of Rook's annotations for replacing the OSD
    """

    type: DaemonType
    id: str
    fsid: Fsid
    data: bool
    keyring: bool
    active: str
    enabled: bool
    record: str = ""
    described: Mapping[str, Any] = field(default_factory=dict, hash=False)
    drifted: tuple[str, ...] = ()
    restorable: tuple[str, ...] = ()
    metrics_target: int = 0
    scaled_down: bool = False
    without_replicas: bool = False
    without_node: bool = False
    osd_uuid: str = ""
    mon_state: str = ""
    monmap_epoch: int = -1
    monmap: tuple[MonmapEntry, ...] = ()
    running_seconds: float = -1.0
    monmap_age: float = -1.0
    unreached: tuple[str, ...] = ()
    left_alone: bool = False
    cannot_start: str = ""
    lost_secrets: tuple[str, ...] = ()
    version: str = ""
    stale: str = ""
    pod_settings: tuple[Mapping[str, Any], ...] = field(default=(), hash=False)
    made_seconds: float = -1.0
    key_digest: str = ""
    changed_at: float | None = None
    grown: bool = False
    growth_error: str = ""
    objectstore: str = ""
    replace_request: str = ""
    replace_stage: str = ""
    node_affinity: Mapping[str, Any] = field(default_factory=dict, hash=False)
    claim: str = ""
    problem: str = ""
    store: Store = Store.USUAL
    not_serving: str = ""
    former_pods: bool = False
    own_image: str = ""
    stuck: bool = False
    ready_pods: int = 0
    pods_refusing_tls: tuple[str, ...] = ()
    serving_nodes: tuple[str, ...] = ()
    served_ports: Mapping[str, int] = field(default_factory=dict, hash=False)
    served_secret: str = ""
    presented_certificates: Mapping[str, str] = field(default_factory=dict, hash=False)
    unit: str = ""
    image: str = ""
    outdated: str = ""
    uptime: float = field(default=-1.0, compare=False)
    memory_bytes: int = field(default=0, compare=False)

    @property
    def name(self) -> DaemonName:
        return DaemonName(f"{self.type}.{self.id}")

    @property
    def subject(self) -> Subject:
        return Subject(self.type, self.id)

    @property
    def has_do_not_reconcile_label(self) -> bool:
        """Whether it has Rook's label `do-not-reconcile`, so that we must not change it."""
        return self.left_alone

    @property
    def serves(self) -> bool:
        """Whether an MDS, gateway, NFS server or mirror daemon has a process that answers."""
        return self.running and self.running_seconds >= 0 and not self.not_serving

    @property
    def serving_pods(self) -> int:
        """How many pods of a gateway serve. Kubernetes calls one ready that has lost HTTPS."""
        return self.ready_pods - len(self.pods_refusing_tls)

    @property
    def serves_clients(self) -> bool:
        """Whether anything of it serves, such as one of several RGW pods.

        This is for statements. Whether something may stop depends on the stricter `serves`.
        """
        return self.serves or self.serving_pods > 0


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
    """A mon's data that was found on a Kubernetes node and belongs to another Ceph cluster.

    The fsid is empty if it is unknown.
    """

    id: str
    path: str
    fsid: Fsid = NO_FSID


@dataclass(frozen=True, slots=True, kw_only=True)
class Service(Supervised, Configured):
    """An auxiliary service on a host, such as `crash` or `logrotate`.

    Fields such as `record` and `drifted` mean the same as in `Daemon`.

    - `notes`: state that an earlier reconcile pass saved, such as the progress of a node drain
      (see planning.osds.drains)
    - `stays`: things that existed on the host before we set up the service; we keep them when we
      remove the service
    """

    name: str
    installed: bool = False
    active: str = ""
    enabled: bool = False
    unit: str = ""
    uptime: float = field(default=-1.0, compare=False)
    not_serving: str = ""
    keyring: bool = False
    lost_secrets: tuple[str, ...] = ()
    record: str = ""
    described: Mapping[str, Any] = field(default_factory=dict, hash=False)
    drifted: tuple[str, ...] = ()
    notes: Mapping[str, str] = field(default_factory=dict)
    stays: tuple[str, ...] = ()

    @property
    def preexisting_items(self) -> tuple[str, ...]:
        """What the host had before we set up the service, and keeps when we remove it."""
        return self.stays


@dataclass(frozen=True, slots=True, kw_only=True)
class FoundAddon(Supervised, Configured):
    """A program that we run beside Ceph, such as haproxy. Its fields mean the same as in `Daemon`.

    `peers` maps each host that its config files name to that host's address.
    """

    name: str
    active: str = ""
    enabled: bool = False
    record: str = ""
    described: Mapping[str, Any] = field(default_factory=dict, hash=False)
    drifted: tuple[str, ...] = ()
    peers: Mapping[str, str] = field(default_factory=dict)
    ports: tuple[int, ...] = ()
    not_serving: str = ""
    uptime: float = field(default=-1.0, compare=False)
    memory_bytes: int = field(default=0, compare=False)
