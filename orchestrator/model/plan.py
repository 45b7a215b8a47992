"""The data types for a plan: the steps to run in order, and the reasons why other work must wait.

Each step is one run of a playbook. `orchestrator.ansible.arguments` converts the fields
of a step to Ansible variables.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from itertools import chain
from typing import Any, TypeVar

from orchestrator.model.daemons.packages import PackageRequest
from orchestrator.model.daemons.resources import UNLIMITED, DaemonResources
from orchestrator.model.daemons.upgrade import Upgrade
from orchestrator.model.deltas import Delta
from orchestrator.model.disks.decisions import Decision, WantedDevice
from orchestrator.model.disks.forecast import Edit, Forecast
from orchestrator.model.facts import NO_RESTARTS, DaemonType, HeldPort, Restarts
from orchestrator.model.mons import endpoints
from orchestrator.model.mons.endpoints import Ports
from orchestrator.model.names import Fsid, HostName, ObjectKey, OsdId
from orchestrator.model.phases import Phase
from orchestrator.model.stored_requests.records import Loss
from orchestrator.model.subjects import Noun, Subject


class Action(StrEnum):
    """The type of a planned change. The plan shows it as a verb."""

    CREATE = "create"
    INSTALL = "install"
    START = "start"
    REPAIR = "repair"
    UPDATE = "update"
    UPGRADE = "upgrade"
    PREPARE = "prepare"
    ACTIVATE = "activate"
    SET = "set"
    UNSET = "unset"
    RELEASE = "release"
    MUTE = "mute"
    UNMUTE = "unmute"
    RESTART = "restart"
    ROTATE = "rotate"
    ENABLE = "enable"
    DISABLE = "disable"
    REMOVE = "remove"
    REBUILD = "rebuild"
    DESTROY = "destroy"


_FROM_ACTION = "?"  # the default of `Change.stops` and `Change.ends`: derive the value
_RESTARTING_ACTIONS = frozenset({Action.REPAIR, Action.UPDATE, Action.UPGRADE, Action.RESTART})
_NOUNS_WITH_USER_DATA = frozenset(
    {Noun.BUCKET, Noun.BUCKET_CLAIM, Noun.FILESYSTEM, Noun.GROUP, Noun.NAMESPACE}
    | {Noun.OBJECT_STORE, Noun.POOL, Noun.ZONE}
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """One line of the plan: what happens to which daemon or setting, on which host, and why.

    - `reason`: a text for people, which no code reads
    - `object`: the resource that causes the change. None means the CephCluster, or, in an
      `ObjectPlan`, all resources of the kind.
    - `differs`: the settings that it changes, each with its old and its new value
    - `edited_settings`: the names of a daemon's settings that change, even in an upgrade
    - `takes_over`: it only marks something that already exists as managed by us
    - `keeps_version`: it repairs a daemon without touching its pod template, as in an upgrade
    - `risk`: what can be lost afterwards, if the change lowers the safety of data
    - `needs_confirmation`: whether a user at a terminal is asked first
    - `loss`: set if the change recreates something that Ceph has lost
    - `stops`: the daemon or Deployment that the change may stop temporarily
    - `ends`: the daemon or Deployment, possibly still in use, that the change stops permanently
    - `moves`: the edits of Ceph's maps with which the change causes data movement
    - `ports`: where the daemon that it creates will listen

    By default, changing a daemon or Deployment sets `stops`, and removing it sets `ends`. So a
    planner cannot bypass the safety checks by forgetting to set these fields.
    """

    action: Action
    subject: Subject
    reason: str
    host: HostName | None = None
    object: ObjectKey | None = field(default=None, compare=False)
    differs: tuple[Delta, ...] = ()
    edited_settings: tuple[str, ...] = field(default=(), compare=False)
    takes_over: bool = False
    keeps_version: bool = False
    risk: str = ""
    needs_confirmation: bool = False
    loss: Loss | None = None
    stops: str = field(default=_FROM_ACTION, compare=False)
    ends: str = field(default=_FROM_ACTION, compare=False)
    moves: tuple[Edit, ...] = field(default=(), compare=False)
    ports: tuple[HeldPort, ...] = field(default=(), compare=False)

    def __post_init__(self) -> None:
        # In a change that was read back from a stored run, the subject is a plain string.
        noun = getattr(self.subject, "noun", None)
        can_stop = isinstance(noun, DaemonType) or noun is Noun.DEPLOYMENT
        name = str(self.subject) if can_stop else ""
        if self.stops == _FROM_ACTION:
            object.__setattr__(self, "stops", name if self.action in _RESTARTING_ACTIONS else "")
        if self.ends == _FROM_ACTION:
            object.__setattr__(self, "ends", name if self.action is Action.REMOVE else "")

    @property
    def destroys(self) -> bool:
        """Whether it wipes something, or removes something that can hold the data of users."""
        is_removal = self.action is Action.REMOVE and self.subject.noun in _NOUNS_WITH_USER_DATA
        return is_removal or self.action in {Action.DESTROY, Action.REBUILD}

    @property
    def warning(self) -> str:
        return f"with the new {self.subject}, {self.risk}" if self.risk else ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Reason:
    """A message for the user: a notice, or the reason why work is blocked.

    - `code`: a stable identifier
    - `message`: the text, which also says how to fix the problem
    - `transient`: the problem is expected to pass by itself, so a run may wait for that
    - `object`: the resource that it is about, as in `Change`. It is ignored in comparisons, so a
      reason shared by several resources is reported only once.
    - `dangling`: the manifests refer to a resource that they do not define
    - `missing`: the kind and name of each resource that such a reference may mean
    - `is_isolated`: `host` or one of its disks is broken, and the work on other hosts goes on
    - `awaits_upgrade`: it passes, or matters, only when the upgrade goes on
    - `awaits_maintenance`: it passes only when a host's maintenance ends
    - `is_consequence`: it only follows from other work, whose reasons tell whether waiting helps
    """

    code: str
    message: str
    host: HostName | None = None
    transient: bool = False
    object: ObjectKey | None = field(default=None, compare=False)
    subject: Subject | None = field(default=None, compare=False)
    dangling: bool = field(default=False, compare=False)
    missing: tuple[tuple[str, str], ...] = field(default=(), compare=False)
    is_isolated: bool = field(default=False, compare=False)
    awaits_upgrade: bool = field(default=False, compare=False)
    awaits_maintenance: bool = field(default=False, compare=False)
    is_consequence: bool = field(default=False, compare=False)

    @property
    def is_harmless(self) -> bool:
        """Whether nothing is wrong: the problem passes by itself, or the admin wants the wait."""
        return self.transient or self.code in WANTED_WAITS

    @property
    def repeats_failure(self) -> bool:
        """Whether it only says that this run leaves out a step or a host that has failed."""
        return self.code in {"StepFailed", "HostFailed"}


WAITS_ON_TERMS = frozenset({"ApprovalNeeded", "OutsideRestartHours", "RolloutLimited"})
"""The codes of delays that hold back only edits. The cluster serves, and repairs go on."""
WANTED_WAITS = WAITS_ON_TERMS | {"ShutDown"}
"""The codes of delays that the admin has asked for. A run reports them and ends without waiting."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Approval:
    """A plan that waits for approval.

    Both mappings have the label of an object, such as a pool, as their key.

    - `signatures`: a text for each change of the object that needs approval
    - `versions`: the version of the object's manifest for which the approval is valid
    """

    id: str
    signatures: Mapping[str, tuple[str, ...]]
    versions: Mapping[str, str]
    reason: Reason


Line = TypeVar("Line", Change, Reason)


def assign_to(key: ObjectKey | None, *groups: Iterable[Line]) -> tuple[Line, ...]:
    """Return the changes or reasons without duplicates, each assigned to the given resource."""
    return tuple(replace(line, object=key) for line in dict.fromkeys(chain(*groups)))


@dataclass(frozen=True, slots=True, kw_only=True)
class PlacedMon:
    """A mon in a plan, with its IP address and its host. The host is None if it is unknown.

    - `has_service_ip`: the mon gets its address from a Kubernetes Service; `address` is empty until
      the Service exists
    - `current_ports`: only set if the ports will change
    - `zone`: only set if the manifest spreads the mons over zones
    - `location`: the zone in Ceph's form, such as `zone=a`; only set in a stretch cluster
    - `claim`: a description of the PersistentVolumeClaim, if the mon is new and uses one
    """

    name: str
    host: HostName | None
    address: str
    ports: Ports = endpoints.BOTH
    has_service_ip: bool = False
    current_ports: Ports | None = None
    zone: str = ""
    location: str = ""
    claim: str = ""

    @property
    def addrs(self) -> str:
        """All addresses of the mon, as a Ceph address vector."""
        if not self.address:
            return ""
        return endpoints.address_vector(self.address, self.ports)


@dataclass(frozen=True, slots=True, kw_only=True)
class Layout:
    """The fsid and the mons of a plan's cluster, and the host on which `ceph` commands run.

    Without an admin host, the cluster must not be changed. Only its mons may be repaired then.
    """

    fsid: Fsid | None = None
    mons: tuple[PlacedMon, ...] = ()
    admin_host: HostName | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PlacedDaemon:
    """A daemon that a step sets up on a host.

    - `config_hash`: the host stores it after the setup
    - `closed_ports`: only for a mgr; its dashboard and metrics ports that the firewall still blocks
    """

    id: str
    host: HostName
    config_hash: str
    resources: DaemonResources = UNLIMITED
    closed_ports: tuple[str, ...] = ()


class DataPolicy(StrEnum):
    """What happens to the data directory of a removed daemon.

    `ASIDE` means that it is renamed, so no daemon uses it and nothing is lost.
    """

    KEEP = "keep"
    ASIDE = "aside"
    DELETE = "delete"


@dataclass(frozen=True, slots=True, kw_only=True)
class RemovedDaemon:
    """A daemon that a step stops, disables, and removes from the configuration of its host."""

    type: DaemonType
    id: str
    host: HostName
    data: DataPolicy = DataPolicy.KEEP


@dataclass(frozen=True, slots=True, kw_only=True)
class SecretKey:
    """A reference to a secret value in the inventory variable `ceph_secrets`.

    Only the host sees the value.
    """

    name: str
    key: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfigSetting:
    """An option for `ceph config set SECTION NAME VALUE`.

    - `secret`: a reference to a secret value; if it is set, `value` is only a digest of the secret
    - `owned`: whether we remove our value when the option is removed from the manifest
    """

    section: str
    name: str
    value: str
    owned: bool = True
    secret: SecretKey | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfigOption:
    """The name of an option and its section, without a value."""

    section: str
    name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class User:
    """A Ceph user or daemon, with all the caps that it must have."""

    entity: str
    caps: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Service:
    """The expected port, scheme and path of a mgr module's URL.

    If a field is empty or 0, any value is accepted for it.
    """

    port: int = 0
    scheme: str = ""
    path: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ModuleSetting:
    """A mgr module that must be on or off.

    If the module listens at a wrong address and must restart, `serves` holds the correct address.
    Otherwise `serves` is None. `released` means that we no longer manage the module afterwards.
    `force` is for a module that the running mgrs do not know yet.
    """

    name: str
    enabled: bool
    serves: Service | None = None
    released: bool = False
    force: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class DashboardSetup:
    """The settings to apply to the Ceph dashboard after it has started.

    If no password is given, the dashboard keeps its current password or gets a random one.
    """

    certificate: bool
    password: SecretKey | None = None
    chain: SecretKey | None = None
    private_key: SecretKey | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdClass:
    """The CPU and memory for OSDs of one device class, and the hash of their settings."""

    config_hash: str
    resources: DaemonResources
    environment: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdHost:
    """The work that an OSD step does on one host.

    - `devices`: blank devices on which to create OSDs
    - `osds`: OSDs to activate or start
    - `crush_location`: empty if Ceph or somebody else decides the CRUSH location
    - `initial_crush_location`: the CRUSH location at which new OSDs with an initial weight are
      added before they start. It is only used if `crush_location` is empty.
    - `ignored_uuids`: uuids of OSDs that must not run on this host, although it has their disks
    - `restarts`: running OSDs that restart because their startup settings (`restart_on`) changed
    - `rekeyed`: maps each OSD with a changed key in Ceph to whether the OSD must restart
    - `renewed`: OSDs that must restart to use a new key or a larger device
    - `classes`: CPU and memory by device class, if any are set. The key "" stands for all other
      classes.
    - `device_classes`: the device class of each OSD, as Ceph reports it
    - `pvc_osds`: OSDs on PersistentVolumeClaims, as input for the Ansible role `osd`. If this is
      set, the step changes none of the host's disks.
    """

    host: HostName
    crush_location: str
    config_hash: str
    initial_crush_location: str = ""
    devices: tuple[WantedDevice, ...] = ()
    osds: tuple[OsdId, ...] = ()
    ignored_uuids: tuple[str, ...] = ()
    restarts: tuple[OsdId, ...] = ()
    restart_on: str = ""
    rekeyed: Mapping[OsdId, bool] = field(default_factory=dict)
    renewed: tuple[OsdId, ...] = ()
    classes: Mapping[str, OsdClass] = field(default_factory=dict)
    device_classes: Mapping[OsdId, str] = field(default_factory=dict)
    pvc_osds: tuple[Mapping[str, Any], ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class WantedService:
    """An auxiliary service, such as `crash`, that must be present or absent on a host.

    - `name`: the name of the service's Ansible role
    - `settings`: the role's variables, without the prefix `<name>_`
    - `reason`: why the settings changed, if the manifest alone does not explain the change
    """

    name: str
    present: bool
    config_hash: str = ""
    settings: Mapping[str, object] = field(default_factory=dict)
    reason: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class HostServices:
    """The auxiliary services, such as `crash`, that must be changed on one host."""

    host: HostName
    services: tuple[WantedService, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Base:
    """The base class of all plan steps. It has the step's changes and identifies the cluster.

    - `phase`: its place in the order of the plan
    - `prepared_by`: steps that are needed only for this one. They run before it, if it runs at all.
    - `admin_host`: the host on which `ceph` commands run
    - `mons`: all desired mons; every ceph.conf that the step writes lists them
    - `services`: auxiliary services that are set up after the step's own work
    - `only_restarts`: true if this upgrade step only has to restart daemons on hosts
    - `redeployed`: daemons that are redeployed, because their host has changed between packages and
      containers, or has got another image
    """

    phase: Phase = field(compare=False)
    changes: tuple[Change, ...]
    prepared_by: tuple["Step", ...] = ()
    fsid: Fsid | None
    mons: tuple[PlacedMon, ...]
    admin_host: HostName
    services: tuple[HostServices, ...] = ()
    only_restarts: bool = False
    redeployed: tuple[str, ...] = ()

    @property
    def stops(self) -> tuple[str, ...]:
        """The daemons that the step restarts. The safety gate checks that they may stop."""
        return tuple(change.stops for change in self.changes if change.stops)

    @property
    def moves(self) -> tuple[Edit, ...]:
        """The changes of Ceph's maps that make data move. The forecast evaluates them."""
        return tuple(edit for change in self.changes for edit in change.moves)

    @property
    def destroys(self) -> tuple[Subject, ...]:
        return tuple(change.subject for change in self.changes if change.destroys)


@dataclass(frozen=True, slots=True, kw_only=True)
class PackageStep(Base):
    """Installs or upgrades Ceph's packages. The hosts work in parallel, and no daemon restarts."""

    phase: Phase = field(default=Phase.PACKAGES, compare=False)
    hosts: Mapping[HostName, PackageRequest]


@dataclass(frozen=True, slots=True, kw_only=True)
class MonStep(Base):
    """Sets up mons.

    For a new cluster, one step sets up all mons. In an existing cluster, mons are added one by one.

    - `settings`, `mutes`, `full_ratios`: the initial Ceph options, muted health checks and OSD full
      ratios of a new cluster
    - `readdressed`: mons that get another address in the monmap; `mons` has the new address
    - `restarts`: running mons that must restart so that another mon can join the quorum
    """

    phase: Phase = field(default=Phase.MONS, compare=False)
    targets: tuple[PlacedDaemon, ...]
    new_cluster: bool
    settings: tuple[ConfigSetting, ...] = ()
    mutes: tuple[str, ...] = ()
    full_ratios: Mapping[str, float] = field(default_factory=dict)
    readdressed: tuple[str, ...] = ()
    restarts: tuple[str, ...] = ()

    @property
    def needing_ok_to_stop(self) -> list[str]:
        """The mons that need `ok-to-stop`. Mons that restart to repair the quorum are exempt."""
        names = (name.removeprefix("mon.") for name in self.stops)
        return [name for name in names if name not in (*self.readdressed, *self.restarts)]


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfigStep(Base):
    """A step that changes Ceph options, muted health checks, caps and OSD settings in the mons.

    - `removed`: options that are unset
    - `released`: options that keep their value, but that we no longer manage
    - `released_ratios`: full ratios that we no longer manage
    - `osd_release`: the oldest release that OSDs may have from now on
    - `autoscaler`: `held` pauses the PG autoscaler before an upgrade, `released` resumes it
    - `device_classes`, `weights`: the new classes and CRUSH weights of OSDs
    - `restarts`: mgr modules to restart, because they only read their options when they start
    """

    settings: tuple[ConfigSetting, ...] = ()
    removed: tuple[ConfigOption, ...] = ()
    released: tuple[ConfigOption, ...] = ()
    mutes: tuple[str, ...] = ()
    unmutes: tuple[str, ...] = ()
    full_ratios: Mapping[str, float] = field(default_factory=dict)
    released_ratios: tuple[str, ...] = ()
    osd_release: str = ""
    autoscaler: str = ""
    device_classes: Mapping[OsdId, str] = field(default_factory=dict)
    weights: Mapping[OsdId, float] = field(default_factory=dict)
    users: tuple[User, ...] = ()
    restarts: tuple[str, ...] = ()
    removed_users: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class MgrStep(Base):
    """Sets up mgrs and their modules.

    - `metrics_port`: the new port of the pods to which the Service of the metrics leads; 0 keeps it
    """

    targets: tuple[PlacedDaemon, ...]
    modules: tuple[ModuleSetting, ...]
    dashboard: DashboardSetup | None = None
    metrics_port: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdStep(Base):
    """Prepares blank devices and activates OSDs. The hosts work in parallel.

    - `needs_ok_to_stop`: if true, an OSD restarts only if `ceph osd ok-to-stop` allows it
    - `next_restarts`: the OSDs to check with `ceph osd ok-to-stop` after this step
    """

    hosts: tuple[OsdHost, ...]
    needs_ok_to_stop: bool = True
    next_restarts: Restarts = NO_RESTARTS

    @property
    def stops(self) -> tuple[str, ...]:
        return tuple(f"osd.{osd}" for host in self.hosts for osd in host.restarts)


Part = MonStep | MgrStep | OsdStep


@dataclass(frozen=True, slots=True, kw_only=True)
class CreationStep(Base):
    """Creates a new cluster in one run: first its mons, then its mgrs, then its OSDs.

    `parts` has these sub-steps in order. The fields `changes` and `services` include the entries of
    all sub-steps.
    """

    phase: Phase = field(default=Phase.MONS, compare=False)
    parts: tuple[Part, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class AbsentStep(Base):
    """Removes daemons.

    The step first removes mons from the monmap and deletes keys. Then it stops the daemons. The
    order matters, because a stopped mon that is still in the monmap could break the quorum.

    - `removed_from_monmap`: the mons to remove from the monmap, even if their host is unknown
    - `users`: the Ceph users whose keys are deleted
    """

    daemons: tuple[RemovedDaemon, ...] = ()
    removed_from_monmap: tuple[str, ...] = ()
    users: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class HostStep(Base):
    """A step that only sets up auxiliary services on hosts, such as `crash` or `logrotate`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AdoptedHost:
    """The work of an AdoptionStep on one host.

    - `options`: Ceph options, by section and name. An adoption removes them from ceph.conf.
      `orchestrator release` undoes the adoption, and writes them back.
    - `running`: option values to set in running daemons, by daemon and option name
    """

    host: HostName
    options: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    running: Mapping[str, Mapping[str, str]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class AdoptionStep(Base):
    """A step that adopts an existing cluster, or undoes the adoption.

    An adoption saves the original state of the hosts, so that it can be restored later.

    - `is_release`: true if the step restores that state, for the command `orchestrator release`
    - `record`: the cluster's state before the adoption; empty if the mons already store it
    - `settings`: options to set in the mon config database before they are removed from ceph.conf
    - `mons_changed`: the mons differ from those at the adoption, so the restored ceph.conf must
      list the current ones
    """

    hosts: tuple[AdoptedHost, ...]
    record: Mapping[str, Any] = field(default_factory=dict)
    settings: tuple[ConfigSetting, ...] = ()
    is_release: bool = False
    mons_changed: bool = False
    removed_users: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class CleanHost:
    """What must be cleaned up on one host after the cluster's daemons were removed.

    - `services`: auxiliary services, such as `crash`
    - `daemons`: the daemons whose data must be deleted
    - `devices`: the persistent paths of devices whose data must be deleted
    - `osds`: the uuids of OSDs in logical volumes that must be deleted
    """

    host: HostName
    services: tuple[str, ...] = ()
    daemons: tuple[tuple[DaemonType, str], ...] = ()
    devices: tuple[str, ...] = ()
    osds: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Sanitizing:
    """How disks are cleared, as in Rook's `sanitizeDisks`."""

    method: str
    data_source: str
    iteration: int


@dataclass(frozen=True, slots=True, kw_only=True)
class CleanupStep(Base):
    """Removes the configuration of a deleted cluster.

    If the field `destroy` is set, the cluster's data and keys are removed too.
    """

    phase: Phase = field(default=Phase.REMOVAL, compare=False)
    hosts: tuple[CleanHost, ...]
    destroy: Sanitizing | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectStep(Base):
    """Creates or updates CephBlockPools and other child resources in one Ansible run.

    `roles` has the roles to run, in order, with their variables. `hosts` has the variables of each
    host that gets daemons for these resources.
    """

    roles: Mapping[str, Mapping[str, Any]]
    hosts: Mapping[HostName, Mapping[str, Any]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class PvcStep(ObjectStep):
    """Changes the PersistentVolumeClaims of OSDs and mons, with the role `volume_claims`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RestartStep(ObjectStep):
    """Restarts one daemon or a batch of OSDs, because somebody has asked for that."""

    phase: Phase = field(default=Phase.REQUESTED_RESTARTS, compare=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveStep(ObjectStep):
    """A step of a throttled backfill: pins PGs with upmap entries, or releases some of them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ImageStep(ObjectStep):
    """Pulls Ceph's image, switches hosts between image and packages, or removes old images."""

    phase: Phase = field(default=Phase.IMAGES, compare=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class CephadmStep(ObjectStep):
    """Takes over the cluster from cephadm, or hands it over to cephadm."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AddonStep(ObjectStep):
    """Sets up or removes programs beside Ceph, such as haproxy."""

    phase: Phase = field(default=Phase.ADDONS, compare=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class KeyStep(ObjectStep):
    """A step that rotates cephx keys with the Ansible role `keys`.

    `hosts` lists the hosts that have keyrings with these keys.
    """


@dataclass(frozen=True, slots=True, kw_only=True)
class DecommissionStep(ObjectStep):
    """A step that takes OSDs and hosts out of service, with the Ansible role `retirement`.

    It holds the variables for that role.
    """

    def without(self, dropped: Collection[Change]) -> "DecommissionStep":
        """Return the step without these changes.

        This works only if each change has exactly one entry in `retirement_orders`, in the same
        order.
        """
        pairs = zip(self.changes, self.roles["retirement"]["retirement_orders"], strict=True)
        remaining = {change: task for change, task in pairs if change not in dropped}
        roles = {"retirement": {"retirement_orders": list(remaining.values())}}
        return replace(self, changes=tuple(remaining), roles=roles)


@dataclass(frozen=True, slots=True, kw_only=True)
class WipeStep(DecommissionStep):
    """Wipes the devices of destroyed OSDs."""


PlainStep = (
    PackageStep
    | MonStep
    | ConfigStep
    | MgrStep
    | OsdStep
    | AbsentStep
    | HostStep
    | AdoptionStep
    | CleanupStep
    | ObjectStep
)
Step = PlainStep | CreationStep


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectPlan:
    """The plan for all resources of one kind, such as all CephBlockPools.

    `roles` has the Ansible variables for each role, and `hosts` has the variables for each host.
    The `postponed` changes wait until the previous daemon serves again. `plain_starts` start
    daemons with the files that they have, because their edit is refused; they need no variables.
    """

    changes: tuple[Change, ...] = ()
    plain_starts: tuple[Change, ...] = ()
    roles: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    hosts: Mapping[HostName, Mapping[str, Any]] = field(default_factory=dict)
    blocked: tuple[Reason, ...] = ()
    notices: tuple[Reason, ...] = ()
    postponed: tuple[Change, ...] = ()
    placement_groups: int = 0
    """The number of placement group copies that the planned changes add to the cluster."""
    checks: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    """Roles that must succeed in check mode before a deleted resource loses its finalizer."""
    checked: tuple[Subject, ...] = ()
    """The things that the roles check before they make the changes.

    If the check of one of them fails, that failure is why the changes were skipped.
    """

    def assigned_to(self, key: ObjectKey | None) -> "ObjectPlan":
        """Return this plan with all its changes and reasons assigned to the given resource."""
        return replace(
            self,
            changes=assign_to(key, self.changes),
            plain_starts=assign_to(key, self.plain_starts),
            postponed=assign_to(key, self.postponed),
            blocked=assign_to(key, self.blocked),
            notices=assign_to(key, self.notices),
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The steps to run in order, the reasons why other work is blocked, and notices.

    - `devices`: the decision about each device of the reachable hosts; empty if not decided yet
    - `restarts`: OSDs that must restart; None if the plan does not cover the OSDs yet
    - `postponed`: changes to daemons that wait until the previous daemon serves again
    - `upgrade`: all stages of an unfinished upgrade; `steps` covers only the current stage
    - `needs_ok_to_stop`: whether we must run `ceph osd ok-to-stop` to learn which OSDs may be
      stopped
    - `package_queries`: hosts whose package repositories we must query before we can plan an
      installation
    - `map_edits`, `forecast`: the changes that move data, and their consequences once Ceph was
      asked
    - `resources`: the changes and reasons of each resource, if only resources were planned
    - `approvals`: the parts of `postponed` that wait for approval
    - `replan_seconds`: plan again after this many seconds, even if nothing changes; None if unknown
    - `maintenance_needs_admin`: hosts are in maintenance, and only a person can end that
    - `mons`, `admin_host`: the mons, and the host on which `ceph` commands run. The steps for pools
      and other resources also use these two values. Both are empty if unknown.
    """

    steps: tuple[Step, ...] = ()
    blocked: tuple[Reason, ...] = ()
    notices: tuple[Reason, ...] = ()
    fsid: Fsid | None = None
    devices: tuple[Decision, ...] = ()
    restarts: Restarts | None = None
    postponed: tuple[Change, ...] = ()
    upgrade: Upgrade | None = None
    needs_ok_to_stop: bool = False
    package_queries: Mapping[HostName, PackageRequest] = field(default_factory=dict)
    map_edits: tuple[Edit, ...] = ()
    forecast: Forecast | None = None
    resources: Mapping[ObjectKey, ObjectPlan] = field(default_factory=dict)
    approvals: tuple[Approval, ...] = ()
    replan_seconds: float | None = None
    maintenance_needs_admin: bool = False
    mons: tuple[PlacedMon, ...] = ()
    admin_host: HostName | None = None

    @property
    def layout(self) -> Layout:
        return Layout(fsid=self.fsid, mons=self.mons, admin_host=self.admin_host)

    @property
    def first(self) -> Step | None:
        return self.steps[0] if self.steps else None

    @property
    def converged(self) -> bool:
        return not self.steps and not self.blocked

    @property
    def worth_waiting_for(self) -> tuple[Reason, ...]:
        """The blockers that can end without a person, unlike the pause of an upgrade."""
        stuck = [
            why for why in self.blocked if why.awaits_maintenance and self.maintenance_needs_admin
        ]
        upgrade_goes_on = (
            self.upgrade is not None
            and all(why.transient for why in self.upgrade.blockers)
            and not stuck  # what keeps one daemon from its restart also holds those after it
        )
        return tuple(
            why
            for why in self.causes
            if why.transient and why not in stuck and (upgrade_goes_on or not why.awaits_upgrade)
        )

    @property
    def causes(self) -> tuple[Reason, ...]:
        """The blockers, without those that only follow from another."""
        return tuple(why for why in self.blocked if not why.is_consequence)

    @property
    def done_except_on(self) -> tuple[HostName, ...]:
        """The broken hosts, if all work is done but theirs. Empty if more is pending or blocked."""
        is_rest_done = not self.steps and not self.postponed and self.admin_host is not None
        if not is_rest_done or not all(reason.is_isolated for reason in self.blocked):
            return ()
        return tuple(sorted({reason.host for reason in self.blocked if reason.host}))

    @property
    def changes(self) -> tuple[Change, ...]:
        return tuple(change for step in self.steps for change in step.changes)
