"""Builds the step that removes daemons of any type."""

from collections.abc import Sequence

from orchestrator.model.facts import Daemon, DaemonType, Host
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import AbsentStep, Action, Change, DataPolicy, PlacedMon, RemovedDaemon

Removal = tuple[Host, Daemon, str]
"""A daemon, the host that reports it, and why it is removed."""

_NOT_SERVING_WHEN_REMOVED = (DaemonType.MON, DaemonType.OSD)
"""These have no clients at their removal: the mon has left the monmap, and the OSD is down."""


def step(  # noqa: PLR0913, PLR0917 - three of the arguments only identify the cluster
    phase: Phase,
    removals: Sequence[Removal],
    data: DataPolicy,
    fsid: Fsid | None,
    mons: tuple[PlacedMon, ...],
    admin_host: HostName,
) -> AbsentStep:
    """Return the step that removes these daemons. `data` says what happens to their data."""
    changes = tuple(_change(*removal) for removal in removals)
    daemons = tuple(
        RemovedDaemon(type=daemon.type, id=daemon.id, host=host.name, data=data)
        for host, daemon, _ in removals
    )
    return AbsentStep(
        phase=phase, changes=changes, fsid=fsid, mons=mons, admin_host=admin_host, daemons=daemons
    )


def _change(host: Host, daemon: Daemon, why: str) -> Change:
    """Return the line of the plan for one removal.

    A daemon in `host.stranded` runs on another node, which is unreachable. `host` only reports it,
    so the line names no host.

    `ends` names a daemon that stops for good and may still have clients. The gate, which delays
    steps that stop needed daemons, then checks this removal.
    """
    shown_host = None if daemon in host.stranded else host.name
    ends = "" if daemon.type in _NOT_SERVING_WHEN_REMOVED else daemon.name
    return Change(
        action=Action.REMOVE, subject=daemon.subject, host=shown_host, reason=why, ends=ends
    )
