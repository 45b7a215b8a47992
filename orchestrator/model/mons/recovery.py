"""Data types for disaster recovery: what was found on the hosts, and the recovery plan."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from orchestrator.model.names import HostName
from orchestrator.model.plan import PlacedMon, Reason

_FIRST_EPOCH_WITH_OSDS = 3
"""The earliest OSD map epoch in which an OSD can be up."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ScannedStore:
    """A mon's store, as the scan of one host reports it. `name` is the mon's name.

    `version` is its last Paxos version, and `epoch` its newest OSD map epoch.
    """

    name: str
    version: int = 0
    epoch: int = 0
    problem: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MonStore:
    """The store of one mon, on a host or a node.

    - `epoch`: the epoch of its monmap
    - `members`: the mons in its monmap; in Kubernetes, each has its address and port
    - `commits`: the last version of Paxos that it has
    - `osd_epoch`: the epoch of its newest OSD map
    - `answers`: whether its mon runs, and the mons of its monmap have a quorum
    - `has_moved`: its host has another address now
    """

    mon: str
    node: str
    fsid: str
    epoch: int
    commits: int
    osd_epoch: int
    members: Mapping[str, tuple[str, int]]
    answers: bool = False
    has_moved: bool = False

    @property
    def is_blank(self) -> bool:
        """Whether no OSD has ever been up in this store.

        That happens if mon pods start on empty folders: they form a new quorum without OSDs.
        """
        return self.osd_epoch < _FIRST_EPOCH_WITH_OSDS


@dataclass(frozen=True, slots=True, kw_only=True)
class ScannedOsd:
    """An OSD that was found on a host. `epoch` is that of its newest OSD map.

    `locked` means that it is encrypted, and that none of the available passphrases opens it.
    `on_claim` means that it is on a PersistentVolumeClaim.
    """

    id: int
    uuid: str
    epoch: int = 0
    runs: bool = False
    locked: bool = False
    on_claim: bool = False
    problem: str = ""

    @property
    def name(self) -> str:
        return f"osd.{self.id}"


@dataclass(frozen=True, slots=True, kw_only=True)
class HostScan:
    """One host's result of `ceph_recovery_info`.

    `begun` means that an unfinished recovery is marked on the host. `users` are the Ceph users
    whose keys the host has.
    """

    begun: bool = False
    mons: tuple[ScannedStore, ...] = ()
    osds: tuple[ScannedOsd, ...] = ()
    users: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class RecoveryInputs:
    """What the admin supplies: `--lost`, a backup, and the manifest.

    - `lost`: names of mons, OSDs and hosts that will not come back
    - `backup_made`: the time of the backup, if there is one
    - `backup_epochs`: the epochs of the backup's monmap and OSD map
    - `caps`: the caps of each Ceph user in the manifest
    - `several_ranks`: the manifest's filesystems that have several active MDS
    """

    lost: Collection[str] = ()
    backup_made: str = ""
    backup_epochs: tuple[int, int] = (0, 0)
    caps: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    several_ranks: tuple[str, ...] = ()


class StepKind(StrEnum):
    """The scan of the hosts, and the steps of the module `ceph_recovery`."""

    LOOK = "look"  # scan the hosts
    ASIDE = "aside"  # stop mons, and rename their folders
    STOP = "stop"  # stop the other daemons, and write the mon's addresses into ceph.conf
    EXPORT = "export"  # write the maps that an OSD has to a file
    REDUCE = "reduce"  # make one mon the only member of its monmap, and start it
    REBUILD = "rebuild"  # build a mon's store from the exported maps, and start the mon
    NETWORKS = "networks"  # correct the network options in the mons' store
    START = "start"  # start the enabled daemons
    SERVE = "serve"  # wait for active placement groups
    END = "end"  # mark the recovery as finished


@dataclass(frozen=True, slots=True)
class RecoveryStep:
    """One step of a recovery on hosts.

    `hosts` has the module's options for each host. `text` is for people.
    """

    kind: StepKind
    hosts: Mapping[HostName, Mapping[str, object]]
    text: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Recovery:
    """The plan of a recovery on hosts.

    A recovery restores only one mon, `first`. A normal run then creates the other mons.
    """

    findings: tuple[str, ...] = ()
    first: PlacedMon | None = None
    steps: tuple[RecoveryStep, ...] = ()
    warnings: tuple[str, ...] = ()
    blocked: tuple[Reason, ...] = ()
