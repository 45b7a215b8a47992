"""Sets up the services that a host needs in addition to its daemons, such as log rotation.

A service is either a unit from a package or a command that runs at intervals. Roles describe a
service independently of systemd. This file turns the description into systemd units.
"""

from __future__ import annotations

import json
import os
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import keyring_record, managed_file, records
from ..common.managed_file import HostError, ManagedFile
from ..shared import arguments
from ..systemd import systemctl
from . import daemon_description

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

KIND = "service"
"""The name prefix of the files that record a service's setup, as in `service.crash.json`."""

UNITS = systemctl.FOLDER
_FILE_HEADER = "# Written by ceph_orchestrator.ceph: what is changed here by hand is undone.\n"
_FOLDER_MODE = 0o750


@dataclass(frozen=True)
class Service:
    """An Ansible role's description of one service on a host.

    A service is either a systemd unit from a package or a command that runs at intervals.

    - `unit`: the name of the package's unit; empty if the service is a command
    - `config_hash`: the hash of `hashed_settings`. Both are saved in the service's state file.
    - `resources`: the resource limits for the unit
    - `present`: false if the service must be removed
    - `restore_unit_state`: used only for a removal. If true, a unit that was enabled or active
      before our setup stays enabled or active.
    """

    name: str
    present: bool
    restore_unit_state: bool = False
    config_hash: str = ""
    hashed_settings: Mapping[str, str] = field(default_factory=dict, hash=False)
    unit: str = ""
    command: tuple[str, ...] = ()
    interval_seconds: int = 0
    resources: Mapping[str, str] = field(default_factory=dict)
    files: tuple[ManagedFile, ...] = ()
    folders: tuple[str, ...] = ()

    @property
    def generated_name(self) -> str:
        """The name of the timer and service units that we write, without the suffix."""
        return f"ceph-orchestrator-{self.name}"

    @property
    def main_unit(self) -> str:
        """The name of the unit to enable and start: the package's unit, or else our own timer."""
        return self.unit or f"{self.generated_name}.timer"

    @property
    def state_file_path(self) -> str:
        return str(records.state_file_path(KIND, self.name))

    @property
    def record_paths(self) -> tuple[str, ...]:
        """The paths of the two files that record our setup of the service and of its keyring."""
        return self.state_file_path, str(keyring_record.record_path(self.name))

    def units(self) -> tuple[ManagedFile, ...]:
        """Return the unit files to write: our service and timer, or a drop-in with the limits."""
        limits = "".join(f"{line}\n" for line in daemon_description.systemd_limits(self.resources))
        if self.unit:
            text = f"{_FILE_HEADER}[Service]\n{limits}"
            return (ManagedFile(self.drop_in, text),) if limits else ()
        command = " ".join(map(arguments.in_unit_command, self.command))
        return (
            ManagedFile(
                f"{UNITS}/{self.generated_name}.service",
                f"{_FILE_HEADER}[Service]\nType=oneshot\nExecStart={command}\n{limits}",
            ),
            ManagedFile(
                f"{UNITS}/{self.generated_name}.timer",
                f"{_FILE_HEADER}[Timer]\nOnBootSec={self.interval_seconds}\nOnUnitInactiveSec={self.interval_seconds}\n\n"
                "[Install]\nWantedBy=timers.target\n",
            ),
        )

    @property
    def drop_in(self) -> str:
        return f"{UNITS}/{self.unit}.d/orchestrator.conf"

    def wanted_files(self) -> tuple[ManagedFile, ...]:
        return (*self.files, *self.units())

    def paths_to_remove(self) -> tuple[str, ...]:
        """Return the paths of the files that we wrote and must now remove from the host.

        If the service is removed, return all its files. If the service stays but no longer has
        resource limits, return only its systemd drop-in.
        """
        unit_paths = [self.drop_in] if self.unit else [file.path for file in self.units()]
        if self.present:
            wanted_paths = {file.path for file in self.units()}
            return tuple(path for path in unit_paths if path not in wanted_paths)
        return (*(file.path for file in self.files), *unit_paths)

    def state_file(self, *, was_on: bool | None = None) -> ManagedFile:
        """Return the state file. `was_on`: the unit was enabled or active before our setup."""
        content = {
            "record": self.config_hash,
            **({"described": self.hashed_settings} if self.hashed_settings else {}),
            "files": {file.path: file.sha256 for file in self.wanted_files()},
            **({} if was_on is None else {"was_on": was_on}),
        }
        return ManagedFile(
            self.state_file_path, json.dumps(content, indent=1, sort_keys=True) + "\n"
        )


def parse(entry: Mapping[str, Any], descriptions: dict[str, Any] | None = None) -> Service:
    return Service(
        name=entry["name"],
        present=entry["state"] == "present",
        restore_unit_state=bool(entry.get("as_found")),
        config_hash=entry["record"],
        hashed_settings=records.read(KIND, entry["name"]).settings_to_store(
            entry["record"], descriptions or {}
        ),
        unit=entry["unit"] or ("" if entry["command"] else f"ceph-{entry['name']}.service"),
        command=tuple(entry["command"]),
        interval_seconds=entry["every"],
        resources={name: str(value) for name, value in (entry["resources"] or {}).items()},
        files=tuple(daemon_description.parse_file(file) for file in entry["files"]),
        folders=tuple(entry["folders"]),
    )


@dataclass(frozen=True)
class State:
    """What `observe` has found on the host."""

    units: Mapping[str, systemctl.Unit]
    files: Sequence[ManagedFile] = ()  # only those that must be written
    existing_paths: frozenset[str] = frozenset()  # the state files and unwanted files that exist
    folders_to_own: frozenset[str] = frozenset()  # missing, or not owned by `ceph`
    # By service: whether its unit was enabled or active before our setup, as its state file says.
    was_on: Mapping[str, bool | None] = field(default_factory=dict)


@dataclass
class Changes:
    """The changes to make on the host. They are applied from the first field to the last.

    `first_state_files` lists the state files to write when we first set up a systemd unit from a
    package. Each saves whether the unit was originally enabled or active, so it must be written
    before `enable`.
    """

    stop: list[str] = field(default_factory=list)
    remove: list[str] = field(default_factory=list)
    files: list[ManagedFile] = field(default_factory=list)
    folders: list[str] = field(default_factory=list)
    reload: bool = False
    first_state_files: list[ManagedFile] = field(default_factory=list)
    enable: list[str] = field(default_factory=list)
    restart: list[str] = field(default_factory=list)
    state_files: list[ManagedFile] = field(default_factory=list)
    state_files_to_delete: list[str] = field(default_factory=list)

    def actions(self) -> list[str]:
        return [
            *(f"stop and disable {unit}" for unit in self.stop),
            *(f"remove {path}" for path in self.remove),
            *(f"write {file.path}" for file in self.files),
            *(f"own {path}" for path in self.folders),
            *(f"write {file.path}" for file in self.first_state_files),
            *(f"enable {unit}" for unit in self.enable),
            *(f"start {unit}" for unit in self.restart),
            *(f"write {file.path}" for file in self.state_files),
            *(f"remove {path}" for path in self.state_files_to_delete),
        ]


def observe(services: Sequence[Service]) -> State:
    present_services = [service for service in services if service.present]
    paths = {
        path for service in services for path in (*service.paths_to_remove(), *service.record_paths)
    }
    return State(
        units=systemctl.show([service.main_unit for service in services]),
        files=managed_file.outdated_files(
            [file for service in present_services for file in service.wanted_files()]
        ),
        existing_paths=frozenset(path for path in paths if os.path.lexists(path)),
        folders_to_own=frozenset(
            path
            for service in present_services
            for path in service.folders
            if not _is_owned_by_ceph(path)
        ),
        was_on={
            service.name: records.read(KIND, service.name).was_on_before_setup
            for service in services
        },
    )


def _is_owned_by_ceph(path: str) -> bool:
    try:
        status = Path(path).stat()
    except FileNotFoundError:
        return False
    return (status.st_uid, status.st_gid) == managed_file.uid_and_gid("ceph")


def difference(state: State, services: Sequence[Service]) -> Changes:
    changes = Changes()
    for service in services:
        if service.present:
            _add_setup_changes(changes, state, service)
        else:
            _add_removal_changes(changes, state, service)
    changed = {*(file.path for file in changes.files), *changes.remove}
    changes.reload = any(path.startswith(UNITS) for path in changed) or any(
        unit.needs_reload for unit in state.units.values()
    )
    return changes


def _add_setup_changes(changes: Changes, state: State, service: Service) -> None:
    unit = state.units.get(service.main_unit, systemctl.Unit(service.main_unit))
    outdated_files = [file for file in state.files if file in service.wanted_files()]
    changes.files += outdated_files
    changes.remove += [path for path in service.paths_to_remove() if path in state.existing_paths]
    changes.folders += [path for path in service.folders if path in state.folders_to_own]
    if not unit.enabled:
        changes.enable.append(service.main_unit)
    unit_file_changes = any(file.path == f"{UNITS}/{service.main_unit}" for file in outdated_files)
    if unit.active != "active" or unit_file_changes:
        changes.restart.append(service.main_unit)
    if service.unit and service.state_file_path not in state.existing_paths:
        changes.first_state_files.append(service.state_file(was_on=_is_enabled_or_active(unit)))
    else:
        state_file = service.state_file(was_on=state.was_on.get(service.name))
        changes.state_files += managed_file.outdated_files([state_file])


def _is_enabled_or_active(unit: systemctl.Unit) -> bool:
    return unit.loaded and (unit.enabled or unit.active not in ("inactive", "failed"))


def _add_removal_changes(changes: Changes, state: State, service: Service) -> None:
    unit = state.units.get(service.main_unit, systemctl.Unit(service.main_unit))
    must_stay_on = service.restore_unit_state and state.was_on.get(service.name)
    if _is_enabled_or_active(unit) and not must_stay_on:
        changes.stop.append(service.main_unit)
    changes.remove += [path for path in service.paths_to_remove() if path in state.existing_paths]
    changes.state_files_to_delete += [
        path for path in service.record_paths if path in state.existing_paths
    ]


def check(state: State, services: Sequence[Service]) -> None:
    """Raise HostError if the systemd unit of a requested service is not installed.

    This is called before anything is changed.
    """
    missing = [
        service.unit
        for service in services
        if service.present and service.unit and not state.units[service.unit].loaded
    ]
    if missing:
        raise HostError(
            f"systemd knows no {', '.join(missing)}: is the package ceph-base installed?"
        )


def apply(changes: Changes) -> None:
    if changes.stop:
        systemctl.run("disable", changes.stop, "--now")
    for path in changes.remove:
        Path(path).unlink(missing_ok=True)
    for file in changes.files:
        managed_file.write(file)
    for path in changes.folders:
        managed_file.make_folder(path, "ceph", _FOLDER_MODE)
        os.chown(path, *managed_file.uid_and_gid("ceph"))
    if changes.reload:
        systemctl.run("daemon-reload")
    for file in changes.first_state_files:
        managed_file.write(file)
    systemctl.run("enable", changes.enable)
    systemctl.restart(changes.restart)
    for file in changes.state_files:
        managed_file.write(file)
    for path in changes.state_files_to_delete:
        Path(path).unlink(missing_ok=True)


def diff(changes: Changes) -> list[dict[str, Any]]:
    diffs: list[dict[str, Any]] = [
        *managed_file.diff([*changes.files, *changes.first_state_files, *changes.state_files])
    ]
    if changes.remove or changes.state_files_to_delete:
        paths = [*changes.remove, *changes.state_files_to_delete]
        diffs.append(
            {"before": dict.fromkeys(paths, "file"), "after": dict.fromkeys(paths, "absent")}
        )
    if changes.stop or changes.restart:
        before = {
            **dict.fromkeys(changes.stop, "running"),
            **dict.fromkeys(changes.restart, "inactive"),
        }
        after = {
            **dict.fromkeys(changes.stop, "stopped"),
            **dict.fromkeys(changes.restart, "running"),
        }
        diffs.append({"before": before, "after": after})
    return diffs
