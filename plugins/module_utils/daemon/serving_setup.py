"""Checks a daemon's certificate files before it starts, and then waits until it serves."""

from __future__ import annotations

import contextlib
import time
from typing import TYPE_CHECKING

from ..common.managed_file import HostError
from ..host import listeners
from ..shared import rgw_frontends
from ..systemd import systemctl
from . import endpoints, serving

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from . import daemon_description

    Daemon = daemon_description.Daemon

_PAUSE = 0.5


def check_certificates(daemons: Sequence[Daemon]) -> None:
    """Raise HostError if a gateway would start without the files of its certificate."""
    for daemon in daemons:
        if paths := endpoints.missing_files(dict(daemon.settings).get(rgw_frontends.OPTION, "")):
            raise HostError(
                f"{daemon.name}: rgw_frontends names {', '.join(paths)}, which this host lacks, so "
                "the RGW was left as it is. Copy the file here, or correct the path"
            )


def stuck_units(daemons: Sequence[Daemon], units: Mapping[str, systemctl.Unit]) -> list[str]:
    """Return the units whose process still runs although its startup has failed."""
    servers = (daemon for daemon in daemons if daemon.type in endpoints.TYPES)
    return [server.unit for server in servers if _probe(server, units[server.unit]).stuck]


def kill_gateways_without_ports(daemons: Sequence[Daemon]) -> None:
    """Kill the RGWs that listen on no port. They have no clients, and they ignore SIGTERM."""
    gateways = [daemon for daemon in daemons if daemon.type == "rgw"]
    listening = listeners.held_ports() if gateways else []
    for gateway in gateways:
        process = serving.Process(gateway.type, gateway.id, gateway.data_dir, seconds=0)
        if not serving.may_listen(process, listening):
            with contextlib.suppress(HostError):  # it has no process
                systemctl.run("kill", [gateway.unit], "--signal=KILL")
                systemctl.run("stop", [gateway.unit])


def wait(daemons: Sequence[Daemon], seconds: float, since: float) -> list[str]:
    """Wait until the daemons serve, and return their names.

    Otherwise raise HostError with their journal from the time `since`.
    """
    deadline = time.monotonic() + seconds
    servers = [daemon for daemon in daemons if daemon.type in serving.TYPES]
    problems = []
    for server in servers:
        if problem := _problem_after_waiting(server, deadline):
            journal = systemctl.journal_tail(server.unit, since=since)
            problems.append(f"{server.name}: does not serve: {problem}\n{journal}")
    if problems:
        raise HostError("; ".join(problems))
    return [server.name for server in servers]


def _problem_after_waiting(daemon: Daemon, deadline: float) -> str:
    unit = systemctl.show([daemon.unit])[daemon.unit]
    initial_unit = unit
    while True:
        result = _probe(daemon, unit)
        will_not_recover = result.stuck or systemctl.has_failed(unit, initial_unit)
        if not result.why or will_not_recover or time.monotonic() > deadline:
            return result.why
        time.sleep(_PAUSE)
        unit = systemctl.show([daemon.unit])[daemon.unit]


def _probe(daemon: Daemon, unit: systemctl.Unit) -> serving.ServingResult:
    if not unit.running:
        return serving.ServingResult(f"{unit.name} is {unit.active}")
    process = serving.Process(daemon.type, daemon.id, daemon.data_dir, unit.running_seconds())
    return serving.probe_serving(process, listeners.held_ports())
