"""Controls the systemd units from Ceph's packages. Each systemctl call handles many units."""

from __future__ import annotations

import subprocess
import time
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING

from ..common import daemon_logs, layout, program
from ..common.managed_file import HostError
from ..shared import redact
from . import next_start

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence

FOLDER = str(layout.UNITS)
_SECONDS = 60.0
_SYSTEMD_RUNTIME_FOLDER = Path("/run/systemd/system")
_JOURNAL_LINES = 8
_START_TIME = "ExecMainStartTimestampMonotonic"
_PROPERTIES = (
    "Id,LoadState,ActiveState,SubState,UnitFileState,NeedDaemonReload,NRestarts,Result,"
    f"Job,ExecStart,{_START_TIME}"
)
_PAUSE = 0.15
# systemd tries again after a failed start. Only a second failure counts.
_RESTARTS_FOR_FAILURE = 2
# The start of an OSD may open the volumes of many disks. That is slow, but it is not a failure.
_STARTING_SUBSTATES = ("start-pre", "start")
_PREPARING_SECONDS = 1800.0


@dataclass(frozen=True)
class Unit:
    """What systemd reports about one unit."""

    name: str
    loaded: bool = False
    active: str = "inactive"
    sub: str = ""
    enabled: bool = False
    needs_reload: bool = False  # its files have changed since systemd loaded them
    restarts: int = 0
    result: str = ""
    has_job: bool = False  # systemd is about to change its state
    started: float = 0.0  # on the monotonic clock
    properties: Mapping[str, str] = field(default_factory=dict, compare=False, repr=False)

    def running_seconds(self) -> float:
        return time.monotonic() - self.started if self.started else 0.0

    @property
    def running(self) -> bool:
        return self.active == "active" and self.sub in ("running", "active")


def is_systemd_running() -> bool:
    """Return whether systemd runs here. In a container it does not."""
    return _SYSTEMD_RUNTIME_FOLDER.is_dir()


def trigger_udev(devices: Sequence[str], timeout: float) -> None:
    """Let udev read the devices again, and wait until it has done so.

    Errors are ignored in a container, where the kernel may refuse the trigger. That is safe: the
    host's udev rereads a device whenever a program closes it after writing.
    """
    try:
        program.run(["udevadm", "trigger", "--settle", *devices], timeout)
    except HostError:
        if is_systemd_running():
            raise


def show(units: Sequence[str]) -> dict[str, Unit]:
    if not units:
        return {}
    text = program.run(["systemctl", "show", f"--property={_PROPERTIES}", *units], _SECONDS)
    return {unit.name: unit for unit in map(parse, text.strip().split("\n\n"))}


def parse(block: str) -> Unit:
    lines = (line.partition("=") for line in block.splitlines())
    values = {name: value for name, __, value in lines}
    restarts = values.get("NRestarts", "")
    return Unit(
        name=values.get("Id", ""),
        loaded=values.get("LoadState") == "loaded",
        active=values.get("ActiveState", "inactive"),
        sub=values.get("SubState", ""),
        enabled=values.get("UnitFileState") in ("enabled", "enabled-runtime", "static"),
        needs_reload=values.get("NeedDaemonReload") == "yes",
        restarts=int(restarts) if restarts.isdecimal() else 0,
        result=values.get("Result", ""),
        has_job=values.get("Job", "") not in ("", "0"),
        started=int(values.get(_START_TIME) or 0) / 1e6,
        properties=values,
    )


def run(verb: str, units: Iterable[str] = (), *options: str, seconds: float = _SECONDS) -> None:
    names = list(units)
    if names or verb == "daemon-reload":
        program.run(["systemctl", verb, *options, *names], seconds)


def restart(units: Sequence[str], *, wait: bool = True, seconds: float = _SECONDS) -> None:
    """Restart the units together, or start them. Every restart on a host goes through here.

    Ceph's units allow only a few starts in 30 minutes. Without the reset of that count, systemd
    would stop a healthy daemon and then refuse to start it.
    """
    require_next_start(units)
    with suppress(HostError):  # a unit that is not loaded has no count
        run("reset-failed", units)
    options = [] if wait else ["--no-block"]
    run("restart", units, *options, seconds=seconds)


def require_next_start(units: Sequence[str]) -> None:
    """Raise HostError if one of the units runs, and could not start again."""
    for name, unit in show(units).items():
        if unit.running and (why := next_start.start_blocker(name, unit.properties)):
            raise HostError(f"{name} keeps running, because it could not start again: {why}")


def wait_running(
    units: Sequence[str],
    timeout: float,
    read_units: Callable[[Sequence[str]], Mapping[str, Unit]] = show,
) -> dict[str, Unit]:
    """Wait until every unit is running or has failed, or until the timeout expires.

    Return the units that are not running. ExecStartPre commands can be slow, so the timeout starts
    only after these commands have finished. The time for stopping the old process does not count
    either, because systemd has its own limit for that.
    """
    start_time = time.monotonic()
    initial_states = dict(read_units(units))
    states = initial_states
    deadline = start_time + timeout
    while True:
        now = time.monotonic()
        waiting = {name: unit for name, unit in states.items() if unit.has_job or not unit.running}
        if any(
            unit.sub in _STARTING_SUBSTATES or unit.active == "deactivating"
            for unit in waiting.values()
        ):
            deadline = min(now, start_time + _PREPARING_SECONDS) + timeout
        all_failed = all(has_failed(unit, initial_states[name]) for name, unit in waiting.items())
        if all_failed or now > deadline:
            return waiting
        time.sleep(_PAUSE)
        states = dict(read_units(units))


def has_failed(unit: Unit, initial_state: Unit) -> bool:
    ended = unit.active == "failed" and not unit.has_job
    return ended or unit.restarts - initial_state.restarts >= _RESTARTS_FOR_FAILURE


def journal_tail(
    unit: str, since: float = 0.0, most: int = _JOURNAL_LINES, until: float = 0.0
) -> str:
    """Return the end of the unit's journal, which has the daemon's error message.

    Lines before the time `since` are left out, because they are about former settings.
    """
    command = ["journalctl", "--unit", unit, "--no-pager", "--output", "cat"]
    if since:
        command.append(f"--since=@{since:.3f}")
    if until:
        command.append(f"--until=@{until:.3f}")

    def read(lines: int) -> str:
        argv = [*command, "--lines", str(lines)]
        done = subprocess.run(argv, capture_output=True, timeout=_SECONDS, check=False)
        return done.stdout.decode("utf-8", "replace")

    try:
        text = daemon_logs.tail(read, most)
    except (OSError, subprocess.TimeoutExpired):
        return "its journal could not be read"
    return redact.redact(text) or "its journal is empty"
