"""New start options are tried with one OSD first. The others restart only if this OSD comes up.

If a memory limit is too small, every OSD that starts with it fails. Ceph allows the next OSD to
stop as long as the data has enough copies, so one host after the other would lose its OSDs. Nothing
is stored for these trials: the records say which description each OSD started with, and Ceph says
which OSDs are up.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from orchestrator.model.facts import Daemon, DaemonType, Host
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.plan import Reason
from orchestrator.planning.context import Context
from orchestrator.planning.daemons.daemon_repair import did_not_come_back


def read_at_start(record: str) -> str:
    """The part of an OSD's record for the options that the OSD reads only when it starts."""
    return record.partition(".")[2]


@dataclass(frozen=True, slots=True, kw_only=True)
class Trials:
    """The start options that OSDs should have, and whether an OSD has come up with them.

    - `wanted`: the start options of each OSD
    - `proven`: start options with which at least one OSD is up
    - `lost`: OSDs that were started with their wanted options, but are not up
    """

    wanted: Mapping[OsdId, str]
    proven: frozenset[str]
    lost: tuple[tuple[OsdId, Host], ...]

    def first(self, batch: Sequence[OsdId]) -> tuple[OsdId, ...]:
        """The OSDs in `batch` that may restart now.

        OSDs restart together only if another OSD is already up with the same start options. If that
        is not so for the first OSD, it restarts alone, as a trial.
        """
        known = tuple(osd for osd in batch if self.wanted.get(osd) in self.proven)
        return known if known and known[0] == batch[0] else tuple(batch[:1])

    def obstacle(self, waiting: Sequence[OsdId]) -> Reason | None:
        """The reason why the OSDs that wait for a restart must keep waiting.

        None if they need not wait.
        """
        if not self.lost:
            return None
        osd, host = self.lost[0]
        more = f", and {len(self.lost) - 1} more are not either" if len(self.lost) > 1 else ""
        text = (
            f"osd.{osd} was started with its new description and is not up{more}; "
            f"{len(waiting)} running OSDs are not restarted until it is. {_where(osd, host)}"
        )
        return Reason(code="OsdNotBack", host=host.name, message=text, transient=True)


def _where(osd: OsdId, host: Host) -> str:
    if host.pods:
        return f"`kubectl logs deployment/rook-ceph-osd-{osd}` says why"
    return f"`journalctl -u ceph-osd@{osd}` on {host.name} says why"


def seen(context: Context, expected: Callable[[Host, Daemon], str]) -> Trials:
    """Finds out which start options were tried, and which OSDs are not up since then.

    `expected` gives the record that an OSD should have. Hosts that failed in this run are included,
    because their OSDs may be down.
    """
    known = context.known_osds or {}
    wanted: dict[OsdId, str] = {}
    proven: set[str] = set()
    lost: dict[OsdId, HostName] = {}
    for host, daemon in context.facts.daemons(DaemonType.OSD):
        osd = known.get(OsdId(int(daemon.id))) if daemon.id.isdecimal() else None
        if osd is None or osd.uuid != daemon.osd_uuid or daemon.left_alone:
            continue
        record = expected(host, daemon)
        wanted[osd.id] = read_at_start(record)
        tried = bool(daemon.record) and read_at_start(daemon.record) == wanted[osd.id]
        if tried and osd.up:
            proven.add(wanted[osd.id])
        elif not osd.up and (tried or did_not_come_back(daemon, record)):
            lost[osd.id] = host.name
    hosts = context.facts.hosts
    return Trials(
        wanted=wanted,
        proven=frozenset(proven),
        lost=tuple((osd, hosts[name]) for osd, name in sorted(lost.items())),
    )
