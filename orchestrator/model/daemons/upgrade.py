"""The state of an upgrade of Ceph, and the two ways to pause it."""

from dataclasses import dataclass

from orchestrator.model.daemons.daemon_types import DaemonType

ORDER = tuple(DaemonType)
"""The order in which the types of Ceph daemons must be upgraded."""

CORE = (DaemonType.MON, DaemonType.MGR, DaemonType.OSD)
"""The daemons of the CephCluster itself. Those of its resources follow them."""

PAUSE_ANNOTATION = "ceph-orchestrator/pause-upgrade"
PAUSE_VALUES = ("true", "false", *map(str, ORDER))
"""The valid values of the annotation `pause-upgrade`.

If the value is a daemon type, the upgrade pauses before the daemons of that type.
"""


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

    - `waiting`: the names of the daemons that still have an old version
    - `unseen`: the number of old-version daemons that Ceph reports but that are missing from
      `waiting`, for example because their hosts are unreachable
    - `absent`: the number of daemons that were upgraded, but have not yet rejoined the cluster
      with the new version
    - `restarting`: the number of absent daemons whose old process Ceph still reports. They also
      count as `unseen`.
    - `unknown`: the number of other daemons that tell no version, such as a stopped RGW on a host.
      They are not done, but the upgrade does not wait for them.
    """

    type: DaemonType
    upgraded: int = 0
    waiting: tuple[str, ...] = ()
    unseen: int = 0
    absent: int = 0
    restarting: int = 0
    unknown: int = 0
    last_time: Duration | None = None

    @property
    def left(self) -> int:
        return len(self.waiting) + self.unseen

    @property
    def total(self) -> int:
        return self.upgraded + self.absent + self.left + self.unknown - self.restarting


@dataclass(frozen=True, slots=True, kw_only=True)
class UpgradeBlocker:
    """The reason why the next daemon cannot be upgraded now.

    A transient blocker may go away without any action by the user.
    """

    code: str
    message: str
    transient: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class Pause:
    """A pause before the daemons of the type `before`. `remedy` says how to end it."""

    before: str
    remedy: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Upgrade:
    """An unfinished upgrade of Ceph.

    - `sources`, `target`: the old versions and the new version
    - `parts`: the progress for each daemon type
    - `current`: the daemon type to upgrade now
    - `pauses_ahead`: the pauses before later types, which block nothing yet
    - `osd_release`: the value to set for `require-osd-release` at the end; empty if no change
      is needed
    - `excluded_hosts`: the hosts outside the admin's limit. Only their mons and mgrs are upgraded.
    - `unreachable_hosts`: the hosts whose daemons count only as far as Ceph still lists them
    - `uncounted`: the daemons that we know of, but that no part counts
    - `without_version`: the other daemons whose version no host tells. Ceph may count them, but
      its numbers have no names.
    """

    sources: tuple[str, ...]
    target: str
    parts: tuple[Part, ...]
    current: DaemonType
    blockers: tuple[UpgradeBlocker, ...] = ()
    pauses_ahead: tuple[Pause, ...] = ()
    osd_release: str = ""
    excluded_hosts: tuple[str, ...] = ()
    unreachable_hosts: tuple[str, ...] = ()
    uncounted: tuple[str, ...] = ()
    without_version: tuple[str, ...] = ()

    def is_excluded(self, host: str, kind: DaemonType) -> bool:
        """Return whether the limit keeps these daemons back. Ceph needs all mons and mgrs first."""
        return kind not in {DaemonType.MON, DaemonType.MGR} and host in self.excluded_hosts
