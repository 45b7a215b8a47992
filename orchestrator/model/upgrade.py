"""The state of an upgrade of Ceph, and the two ways to pause it."""

from dataclasses import dataclass

from orchestrator.model.daemon_types import DaemonType

ORDER = tuple(DaemonType)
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
    """How long an earlier upgrade took for the daemons of one type.

    `seconds` is the total time of the Ansible runs that restarted the daemons. `elapsed` also
    includes the time between these runs.
    """

    version: str
    daemons: int
    seconds: float
    elapsed: float


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """The progress of the upgrade for all daemons of one type.

    - `waiting`: the names of the daemons that do not have the target version yet
    - `unseen`: the number of other such daemons that only Ceph reports, for example because
      their hosts are unreachable
    - `absent`: the number of upgraded daemons that Ceph does not report with the target version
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
    """An unfinished upgrade of Ceph.

    - `sources`, `target`: the old versions and the new version
    - `parts`: the progress for each daemon type
    - `current`: the daemon type to upgrade now
    - `osd_release`: the value to set for `require-osd-release` at the end; empty if no change
      is needed
    """

    sources: tuple[str, ...]
    target: str
    parts: tuple[Part, ...]
    current: DaemonType
    obstacles: tuple[Obstacle, ...] = ()
    osd_release: str = ""
