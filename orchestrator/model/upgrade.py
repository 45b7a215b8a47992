"""The state of an upgrade of Ceph, and the two ways to pause it."""

from dataclasses import dataclass

from orchestrator.model.daemon_types import DaemonType

ORDER = (DaemonType.MON, DaemonType.MGR, DaemonType.OSD, DaemonType.MDS, DaemonType.RGW)
"""The order in which Ceph wants its daemons to be upgraded."""

PAUSE_INTENT = "upgrade/pause"
"""`orchestrator upgrade pause` writes this intent. Its field `before` may name a daemon type."""

PAUSE_ANNOTATION = "ceph-orchestrator/pause-upgrade"
PAUSE_VALUES = ("true", "false", *map(str, ORDER))
"""The values of the annotation. A daemon type pauses the upgrade before these daemons."""

TIMES_PREFIX = "upgrade/times/"
"""The intent `upgrade/times/VERSION/TYPE` says how long this part of an upgrade took."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Duration:
    """How long one part of an earlier upgrade took.

    `seconds` counts the runs that restarted daemons. `elapsed` also counts the time between them.
    """

    version: str
    daemons: int
    seconds: float
    elapsed: float


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """The upgrade of all daemons of one type.

    - `waiting`: the names of the daemons that still have another version
    - `unseen`: how many more Ceph lists with another version, such as those on unreachable hosts
    - `absent`: how many daemons Ceph should list with the new version, but does not
    """

    type: DaemonType
    upgraded: int = 0
    waiting: tuple[str, ...] = ()
    unseen: int = 0
    absent: int = 0
    last_time: Duration | None = None

    @property
    def left(self) -> int:
        return len(self.waiting) + self.unseen

    @property
    def total(self) -> int:
        return self.upgraded + self.absent + self.left


@dataclass(frozen=True, slots=True, kw_only=True)
class Obstacle:
    """Why the next daemon is not upgraded now. A transient obstacle may end by itself."""

    code: str
    message: str
    transient: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class Upgrade:
    """An unfinished upgrade from the versions `sources` to the version `target`.

    `current` is the type of daemons whose turn it is. `osd_release` is the value that
    `require-osd-release` gets at the end; it is empty if the value stays.
    """

    sources: tuple[str, ...]
    target: str
    parts: tuple[Part, ...]
    current: DaemonType
    obstacles: tuple[Obstacle, ...] = ()
    osd_release: str = ""
