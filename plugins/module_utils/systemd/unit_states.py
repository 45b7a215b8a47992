"""Reads the state of Ceph's systemd units on this host with one `systemctl show`."""

from __future__ import annotations

import functools
import os
import time
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING

from ..common import child, layout
from ..shared import daemon_types
from . import systemctl

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

ETC = Path(systemctl.FOLDER)
_START_TIME = "ExecMainStartTimestampMonotonic"
_PROPERTIES = f"Id,LoadState,ActiveState,SubState,UnitFileState,MainPID,ExecStart,{_START_TIME}"
_SECONDS = 10.0
FROZEN = "its process is stopped by a signal"
_INACTIVE_STATES = ("inactive", "")


class UnitsError(Exception):
    """systemd did not answer, so the states of the units are unknown."""


@dataclass(frozen=True)
class Unit:
    """The state of one systemd unit.

    `started` is the start time of its process on the monotonic clock, or 0 if unknown.
    `awaits_restart` is true while systemd waits to restart the process (`auto-restart`).
    """

    active: str
    enabled: bool
    started: float = 0.0
    awaits_restart: bool = False
    pid: str = ""
    name: str = field(default="", compare=False)
    properties: Mapping[str, str] = field(default_factory=dict, compare=False, repr=False)

    @property
    def wanted(self) -> bool:
        """Whether the unit is in use.

        systemd also lists unused units. A unit counts as unused if it is both disabled and
        inactive.
        """
        return self.enabled or self.active not in _INACTIVE_STATES

    def running_seconds(self) -> float:
        """Return for how many seconds the unit's process has run.

        Return -1 if it does not run, or if its start time is unknown.
        """
        is_known = self.active == "active" and self.started > 0
        return round(time.monotonic() - self.started, 1) if is_known else -1.0

    def resident_bytes(self) -> int:
        """Return the daemon's resident memory, or 0. systemd's figure includes the page cache."""
        try:
            pages = [Path(f"/proc/{pid}/statm").read_bytes().split()[1] for pid in self.processes()]
        except OSError:
            return 0
        return sum(map(int, pages)) * os.sysconf("SC_PAGE_SIZE")

    def is_frozen(self) -> bool:
        """Return whether SIGSTOP has stopped the main process. systemd still calls it active."""
        stat = layout.read_text_or_empty(Path(f"/proc/{self.pid}/stat"))
        return stat.rpartition(") ")[2].startswith("T")

    def processes(self) -> list[str]:
        """List the daemon's process ids.

        With podman, they are in a sibling of the unit's cgroup.
        """
        if layout.is_container_unit(self.name) and (pids := _cached_docker_pids().get(self.name)):
            return pids
        cgroup_file = layout.read_text_or_empty(Path(f"/proc/{self.pid}/cgroup"))
        cgroup = cgroup_file.strip().rpartition("0::/")[2]
        container_pid_files = Path("/sys/fs/cgroup", cgroup).parent.glob(
            "libpod-payload-*/**/cgroup.procs"
        )
        return " ".join(map(layout.read_text_or_empty, container_pid_files)).split() or [self.pid]


def docker_pids_by_unit() -> dict[str, list[str]]:
    """Map each unit to the process ids of its Docker container.

    They are not in the unit's cgroup, which contains only Docker's client.
    """
    if layout.engine() != layout.DOCKER:
        return {}
    units = {f"/{container.container_name}": container.unit for container in layout.containers()}
    command = ["docker", "container", "inspect", "--format={{.Name}} {{.State.Pid}}", *units]
    with suppress(OSError, child.ChildGoneError):  # a stopped container is an error too
        rows = map(str.split, child.run_with_timeout(command, _SECONDS)[1].strip().splitlines())
        return {units[name]: [pid, *_children(pid)] for name, pid in rows if pid != "0"}
    return {}


_cached_docker_pids = functools.cache(docker_pids_by_unit)


def _children(pid: str) -> list[str]:
    return layout.read_text_or_empty(Path(f"/proc/{pid}/task/{pid}/children")).split()


def enabled_names() -> set[str]:
    """List the names of all enabled Ceph units, even if systemd has not loaded them."""
    links = ETC.glob("*.wants/ceph-*@*.service")
    return {link.name for link in links if layout.parse_unit_name(link.name)}


def show(names: Iterable[str]) -> dict[str, Unit]:
    """Return the states of the given units, and of all Ceph units that systemd has loaded."""
    patterns = [kind.unit(daemon_types.ANY) for kind in daemon_types.TYPES.values()]
    if fsid := layout.container_cluster_fsid():  # this host has containers
        patterns.append(f"ceph-{fsid}@*.service")
    return parse(_run_systemctl_show([*sorted(names), *patterns]))


def active_names(patterns: Iterable[str]) -> list[str]:
    """List the running or starting units that match one of the name patterns."""
    idle = (None, *_INACTIVE_STATES, "failed")
    return [unit["Id"] for unit in properties(patterns) if unit.get("ActiveState") not in idle]


def properties(names: Iterable[str]) -> list[dict[str, str]]:
    return [_parse_properties(block) for block in _run_systemctl_show(names).split("\n\n")]


def _run_systemctl_show(names: Iterable[str]) -> str:
    command = ["systemctl", "show", "--property", _PROPERTIES, "--", *names]
    try:
        code, out, errors = child.run_with_timeout(command, _SECONDS)
    except (OSError, child.ChildGoneError) as error:
        raise UnitsError(f"systemctl: {error}") from error
    if code:
        raise UnitsError(f"systemctl show failed ({code}): {errors.strip()[-500:]}")
    return out


def _parse_properties(block: str) -> dict[str, str]:
    lines = (line.partition("=") for line in block.splitlines())
    return {name: value for name, __, value in lines}


def parse(text: str) -> dict[str, Unit]:
    listed = map(_parse_properties, text.split("\n\n"))
    return {
        values["Id"]: as_unit(values)
        for values in listed
        if layout.parse_unit_name(values.get("Id", ""))
    }


def as_unit(values: dict[str, str]) -> Unit:
    return Unit(
        active=values.get("ActiveState", ""),
        enabled=values.get("UnitFileState", "").startswith("enabled"),
        started=_seconds(values.get(_START_TIME, "")),
        awaits_restart=values.get("SubState", "").startswith("auto-restart"),
        pid=values.get("MainPID", ""),
        name=values.get("Id", ""),
        properties=values,
    )


def _seconds(microseconds: str) -> float:
    return int(microseconds) / 1e6 if microseconds.isdigit() else 0.0
