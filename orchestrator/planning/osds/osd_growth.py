"""Restarts an OSD whose disk or volume has grown, so that the OSD uses the new space."""

from collections.abc import Iterable, Iterator

from orchestrator.model.facts import Daemon, DaemonType, Host
from orchestrator.model.names import OsdId
from orchestrator.model.plan import Action, Change, Reason


def needs_restart(daemon: Daemon) -> bool:
    return daemon.grown and daemon.running


def osds_needing_restart(host: Host, osds: Iterable[OsdId]) -> tuple[OsdId, ...]:
    """Return those of the given OSDs that need a restart to use an enlarged device."""
    grown = {daemon.id for daemon in host.daemons_of(DaemonType.OSD) if needs_restart(daemon)}
    return tuple(osd for osd in osds if str(osd) in grown)


def change(host: Host, daemon: Daemon) -> Change:
    reason = "its device has grown, and it uses the new capacity when it starts"
    return Change(action=Action.RESTART, subject=daemon.subject, host=host.name, reason=reason)


def notices(hosts: Iterable[Host]) -> Iterator[Reason]:
    for host in hosts:
        for daemon in host.daemons_of(DaemonType.OSD):
            if daemon.growth_error and not daemon.grown:
                text = (
                    f"{daemon.name} did not use the new capacity of its device: "
                    f"{daemon.growth_error}. It tries again at its next start"
                )
                if not daemon.claim:  # the OSD is not on a PVC
                    command = f"`orchestrator osd replace {daemon.id} --zap`"
                    text += f". {command} makes it again with all the capacity"
                yield Reason(code="OsdNotGrown", host=host.name, message=text)
