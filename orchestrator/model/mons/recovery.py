"""What is left of a cluster without a quorum, and the plan of the way back."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from orchestrator.model.names import HostName
from orchestrator.model.plan import PlacedMon, Reason


@dataclass(frozen=True, slots=True, kw_only=True)
class LeftStore:
    """A mon's store. `version` is that of Paxos, and `epoch` that of its newest OSD map."""

    name: str
    version: int = 0
    epoch: int = 0
    problem: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class LeftOsd:
    """`locked`: it is encrypted, and no passphrase at hand opens it."""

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
class Left:
    """One host's answer to `ceph_recovery_info`. `users` are those whose keys it holds."""

    begun: bool = False
    mons: tuple[LeftStore, ...] = ()
    osds: tuple[LeftOsd, ...] = ()
    users: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Given:
    """What the admin brings.

    - `lost`: names of mons, OSDs and hosts that will not come back
    - `backup_made`: the time of the backup, if there is one
    - `caps`, `several_ranks`: the manifest's users, and its filesystems with several active MDS
    """

    lost: Collection[str] = ()
    backup_made: str = ""
    caps: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    several_ranks: tuple[str, ...] = ()


class Act(StrEnum):
    """The look, and the steps of the module `ceph_recovery`."""

    LOOK = "look"
    ASIDE = "aside"
    STOP = "stop"
    EXPORT = "export"
    REDUCE = "reduce"
    REBUILD = "rebuild"
    NETWORKS = "networks"
    START = "start"
    SERVE = "serve"
    END = "end"


@dataclass(frozen=True, slots=True)
class RecoveryStep:
    """`hosts` has the module's options for each host. `text` is for people."""

    act: Act
    hosts: Mapping[HostName, Mapping[str, object]]
    text: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Recovery:
    """Each recovery ends with one mon, `first`. A usual run makes the others."""

    findings: tuple[str, ...] = ()
    first: PlacedMon | None = None
    steps: tuple[RecoveryStep, ...] = ()
    warnings: tuple[str, ...] = ()
    blocked: tuple[Reason, ...] = ()
