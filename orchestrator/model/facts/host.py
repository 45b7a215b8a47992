"""All facts about one host."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Annotated

from pydantic import Field

from orchestrator.model.adoption import HostAdoption, RunningOption
from orchestrator.model.applications.workloads import Workload
from orchestrator.model.daemons.containers import Containers, Runtime
from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.daemons.packages import Packages, Policy
from orchestrator.model.disks.volume_claims import VolumeClaim
from orchestrator.model.facts.daemons import (
    Daemon,
    FoundAddon,
    OtherCluster,
    OtherMon,
    PutAside,
    Service,
)
from orchestrator.model.facts.disks import Device, LvmOsd, Unfinished
from orchestrator.model.names import NO_FSID, Fsid, HostName
from orchestrator.model.platform import Platform

UNSCHEDULABLE = "node.kubernetes.io/unschedulable"
PortRange = Annotated[str, Field(pattern=r"^[0-9]{1,5}(-[0-9]{1,5})?/tcp$")]


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldPort:
    """A TCP port of a host on which a program listens, or which a daemon takes when it starts.

    - `address`: empty for all addresses of the host
    - `program`: empty if it is unknown
    - `daemon`: the name of the Ceph daemon; empty for other programs
    """

    port: int
    address: str = ""
    program: str = ""
    daemon: str = ""
    listens: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class Listener:
    """A program on the host that listens on a mon port, such as 3300.

    The facts leave out the `ceph-mon` program of the host's own Ceph package. The field `program`
    is empty if the name is unknown.
    """

    address: str
    port: int
    program: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Certificate:
    """The certificate in a Secret. `problem` says why no server can use it."""

    expires: str = ""
    problem: str = ""
    subject: str = ""
    issuer: str = ""
    names: tuple[str, ...] = ()
    rsa: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class UnreadableSecret:
    """Why a Secret that exists cannot be used, such as "its key token has a lookup that fails"."""

    problem: str
    encrypted: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Keyring:
    """A keyring file that the orchestrator wrote for an application.

    `keys` has a digest of each user's key. It is empty if the file no longer exists.
    """

    path: str
    keys: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class UserSecret:
    """A Kubernetes Secret from which an application reads the key of a Ceph or RGW user.

    - `owner`: the uid of the resource that owns the Secret, such as a CephClient
    - `values`: a digest of each value in the Secret
    - `intact`: True if nobody has changed the Secret since we wrote it
    """

    name: str
    owner: str
    values: Mapping[str, str] = field(default_factory=dict)
    intact: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Conf:
    """The content of a host's /etc/ceph/ceph.conf.

    - `crush_location`: None if unknown, empty if it is not in the file
    - `sections`: all options in the file. They override the mon config database. Secret values
      are replaced by digests.
    - `ours`: what to remove from the file when the cluster is deleted. The value is "all",
      "lines" (only some lines) or "nothing". It is empty if unknown.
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
class System:
    """Features of the host's Linux distribution that can interfere with Ceph.

    - `needrestart`: needrestart is installed, and may restart services after an update
    - `selinux`: SELinux is enforcing
    - `limits_haproxy`: SELinux lets haproxy use only the standard HTTP ports
    - `ignored_groups`: the uuids of the OSDs in each volume group that LVM's devices file hides
    """

    needrestart: bool = False
    selinux: bool = False
    limits_haproxy: bool = False
    ignored_groups: Mapping[str, tuple[str, ...]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Host:
    """One host of the inventory, or one node of Kubernetes.

    - `refusal`: the reason code if the host is unreachable
    - `error_has_remedy`: `error` already tells what to do
    - `address`: the address in the inventory, if it is an IP
    - `moving_addresses`: addresses that may move to another host, such as secondary IPs
    - `reached_at`: the IP at which Ansible reached the host
    - `running_options`: for each running daemon, the options that override the mon config database
    - `mgr_modules`: the installed mgr modules
    - `secrets`: digests of secrets in the inventory, by name and key
    - `served_certificates`: the certificates of its gateways and proxies, as PEM, by their names
    - `crash_dumps`: the number of dumps from crashed daemons
    - `firewalls`: which of `firewalld` and `ufw` are turned on
    - `closed_ports`: all TCP ports that they close, as ranges such as `1-3299/tcp`
    - `firewall_managed`: the inventory allows the Ansible roles to open ports
    - `firewall_unmanaged`: the inventory says that the admin's own firewall rules allow Ceph
    - `volumes_error`: why the logical volumes could not be listed; `osds_lvm` is then incomplete
    - `boot_ticks`: when the first process started, in clock ticks after the kernel
    - `wants_reboot`: /run/reboot-required exists, or a kernel was installed since the boot
    - `binaries`: the installed programs of Ceph, such as `ceph-mon`
    - `put_aside`: removed daemons whose data folder was renamed and kept
    - `recovering`: an unfinished recovery of the cluster has created its first mon here
    - `shutdown`: who has shut the cluster down and when, while that holds this host's daemons
    - `unfinished`: devices that we began to prepare for OSDs, but did not finish
    - `services`: auxiliary services, such as `crash` and `logrotate`
    - `addons`: programs that we run beside Ceph, such as haproxy
    - `bucket_files`: by ObjectBucketClaim, the digest of the file with its address and keys
    - `interfaces`: the network interface of each address, such as `{"10.1.2.3/24": "eth0"}`

    In Kubernetes:

    - `pods`: the daemons run in pods. Planners use `platform` or `supervisor.py` instead of this.
    - `mon_services`: a new mon gets its own address, which is unknown until the mon is created
    - `free_volumes`: the storage class of each free local volume that a mon can use on this node
    - `data_dirs`: the data folders of the cluster's mons, as read from their pods
    - `other_mons`: mons of other clusters that have data on this node; only gathered before our
      first mons are created
    - `fsids_in_kubernetes`: the clusters in other namespaces; None unless they had to be listed
    - `stranded`: the daemons of other nodes that are unreachable

    These fields describe the whole namespace, so only the first node has them:

    - `user_secrets`: the Secrets with the keys of Ceph and RGW users
    - `workloads`: the COSI driver and the NVMe-oF gateways
    - `claims`: the PersistentVolumeClaims of mons and OSDs; only gathered if some may exist
    """

    name: HostName
    reachable: bool = True
    error: str = ""
    error_has_remedy: bool = False
    refusal: str = "HostUnreachable"
    groups: tuple[str, ...] = ()
    address: str = ""
    hostname: str = ""
    fqdn: str = ""
    addresses: tuple[str, ...] = ()
    moving_addresses: tuple[str, ...] = ()
    reached_at: str = ""
    boot_id: str = ""
    boot_ticks: str = ""
    wants_reboot: bool = False
    ceph_version: str = ""
    packages: Packages = field(default_factory=Packages)
    package_policy: Policy = Policy.UNSET
    runtime: Runtime = Runtime.UNSET
    containers: Containers = field(default_factory=Containers)
    binaries: tuple[str, ...] = ()
    conf: Conf = field(default_factory=Conf)
    conf_mark: str = ""  # hosts with the same mark share one ceph.conf
    running_options: Mapping[str, Mapping[str, RunningOption]] = field(default_factory=dict)
    adoption: HostAdoption = field(default_factory=HostAdoption)
    admin_keyring: bool = False
    put_aside: tuple[PutAside, ...] = ()
    recovering: bool = False
    shutdown: str = ""
    crash_dumps: int = 0
    memory_bytes: int = 0
    processors: int = 0
    daemons: tuple[Daemon, ...] = ()
    stranded: tuple[Daemon, ...] = ()
    other_clusters: tuple[OtherCluster, ...] = ()
    other_mons: tuple[OtherMon, ...] = ()
    fsids_in_kubernetes: tuple[Fsid, ...] | None = None
    mon_ports: tuple[Listener, ...] = ()
    held_ports: tuple[HeldPort, ...] = ()
    firewalls: tuple[str, ...] = ()
    closed_ports: tuple[PortRange, ...] = ()
    firewall_managed: bool = False
    firewall_unmanaged: bool = False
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
    smartctl: bool = False
    system: System = field(default_factory=System)
    addons: tuple[FoundAddon, ...] = ()
    interfaces: Mapping[str, str] = field(default_factory=dict)
    certificates: Mapping[str, Certificate] = field(default_factory=dict)
    secrets: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    served_certificates: Mapping[str, str] = field(default_factory=dict)
    unreadable_secrets: Mapping[str, UnreadableSecret] = field(default_factory=dict)

    @property
    def platform(self) -> Platform:
        return Platform.KUBERNETES if self.pods else Platform.HOSTS

    @property
    def unreachable_code(self) -> str:
        """The reason code to report if the host is unreachable, such as `HostFailed`."""
        return self.refusal

    @property
    def cordon(self) -> tuple[Taint, ...]:
        """The taints of `kubectl cordon`; empty if the node is not cordoned."""
        return tuple(taint for taint in self.taints if taint.key == UNSCHEDULABLE)

    @property
    def failed_in_run(self) -> bool:
        """Whether the host was reachable, but a task then failed on it.

        The facts about such a host are still valid.
        """
        return not self.reachable and self.refusal == "HostFailed"

    @property
    def skipped(self) -> bool:
        """Whether the host is skipped for the rest of this run, because a task failed there.

        A Kubernetes node is never skipped, because its tasks only talk to the Kubernetes API.
        """
        return self.failed_in_run and self.platform.runs_tasks_on_hosts

    @property
    def removed_mons(self) -> tuple[str, ...]:
        """Ids of mons that were removed from this host. New mons do not get these ids."""
        return tuple(daemon.id for daemon in self.put_aside if daemon.type is DaemonType.MON)

    def daemons_of(self, kind: DaemonType) -> tuple[Daemon, ...]:
        return tuple(daemon for daemon in self.daemons if daemon.type is kind)
