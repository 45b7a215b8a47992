"""Finds daemons that do not run the installed version of Ceph, and restarts them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..common import layout
from ..common.managed_file import HostError
from ..systemd import systemctl
from ..systemd.supervisor import SUPERVISOR
from . import container_setup, readiness, running_version

if TYPE_CHECKING:
    from collections.abc import Sequence

_STOP_SECONDS = 90.0
"""How long systemd waits for a daemon's old process to exit."""


def outdated_units(daemons: Sequence[str]) -> list[str]:
    """Return the systemd units of the daemons that do not run the installed Ceph version.

    `daemons` has names such as `mon.a`.
    """
    installed = _without_suffix(SUPERVISOR.version([])) if daemons else ""
    units = []
    for name in daemons:
        kind, __, daemon_id = name.partition(".")
        if _without_suffix(running_version.ask_daemon(kind, daemon_id)) != installed:
            units.append(SUPERVISOR.unit(kind, daemon_id))
    return units


def _without_suffix(version: str) -> str:
    """Return the version without a vendor's suffix: `18.2.1-194.el9` becomes `18.2.1`."""
    return version.partition("-")[0]


def restart(units: Sequence[str], seconds: float) -> None:
    """Restart the systemd units in parallel, and wait until they run, fail or time out.

    The time that OSDs need to open their disks does not count towards the timeout.
    """
    # Each `place` is a daemon in a container. It must start with the image that the host now has.
    for place in layout.containers():
        if place.unit in units:
            container_setup.switch_to_host_image(place)
    systemctl.restart(units, wait=False)
    systemctl.wait_running(units, _STOP_SECONDS + seconds)


def wait_until_ended(units: Sequence[str], seconds: float) -> list[str]:
    """Wait up to `seconds` until all the systemd units are in the state `auto-restart`.

    In this state, the process has exited and systemd is about to start it again. Return the
    units that are in this state at the end of the wait.
    """

    def probe() -> readiness.ProbeResult:
        states = systemctl.show(units)
        not_ended = [unit for unit in units if states[unit].sub != "auto-restart"]
        return readiness.ProbeResult(missing=not_ended, return_values={})

    last_probe, __ = readiness.wait_until_ready(probe, seconds)
    return [unit for unit in units if unit not in last_probe.missing]


def wait_for_installed_version(daemons: Sequence[str], seconds: float) -> None:
    """Wait until the daemons run the installed Ceph version. Raise HostError on timeout.

    Just after a restart, Ceph may still list the old processes. Without this wait, a readiness
    check could mistake them for the new processes.
    """
    last_probe, __ = readiness.wait_until_ready(
        lambda: readiness.ProbeResult(missing=outdated_units(daemons), return_values={}),
        _STOP_SECONDS + seconds,
    )
    if last_probe.missing:
        raise HostError(
            "; ".join(
                f"{unit} does not run the installed version: {systemctl.journal_tail(unit)}"
                for unit in last_probe.missing
            )
        )
