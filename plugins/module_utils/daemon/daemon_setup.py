"""Sets up daemons as systemd units: reads the host's state, computes changes, and applies them.

Each daemon has a JSON state file on the host, with two hashes from the last setup. The config hash
is the orchestrator's hash of the daemon's configuration. The restart hash covers the settings that
take effect only after a restart.
"""

from __future__ import annotations

import json
import os
import shutil
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..cluster import cluster
from ..common import managed_file, program
from ..common.managed_file import HostError, ManagedFile
from ..nfs import host_server
from ..shared import daemon_types
from ..systemd import systemctl
from . import (
    container_setup,
    container_unit,
    daemon_description,
    edits,
    secret_files,
    serving,
    serving_setup,
)

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_INIT_SECONDS = 300.0
_FOLDER_MODE = 0o750
_ROOT_TARGET = "ceph.target"
_CONFIG_HASH_KEY = "record"
_RESTART_HASH_KEY = "process"


@dataclass(frozen=True)
class Conf:
    """Settings for ceph.conf by section. `defaults` are used only if the file lacks the option."""

    settings: Mapping[str, Any]
    defaults: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True)
class State:
    """The state of the host, as far as it concerns the desired daemons."""

    units: Mapping[str, systemctl.Unit]
    files_to_write: Sequence[ManagedFile]
    state_files_to_write: Sequence[ManagedFile]
    saved_restart_hashes: Mapping[str, str]  # by the daemon's name
    missing_paths: frozenset[str]
    stuck_units: Sequence[str] = ()  # units that run, and will not serve without a restart
    edited_units: Sequence[str] = ()  # units whose process may have read a change made by hand


@dataclass
class Changes:
    """The changes to make on the host. They are applied from the first field to the last."""

    files: list[ManagedFile] = field(default_factory=list)
    folders: list[daemon_description.Daemon] = field(default_factory=list)
    steps: list[tuple[daemon_description.Daemon, daemon_description.SetupCommand]] = field(
        default_factory=list
    )
    reload: bool = False
    enable: list[str] = field(default_factory=list)
    disable: list[str] = field(default_factory=list)
    reset_failed: list[str] = field(default_factory=list)
    start: list[str] = field(default_factory=list)
    restart: list[str] = field(default_factory=list)
    state_files: list[ManagedFile] = field(default_factory=list)

    def daemons_to_start(
        self, daemons: Sequence[daemon_description.Daemon]
    ) -> list[daemon_description.Daemon]:
        return [daemon for daemon in daemons if daemon.unit in (*self.start, *self.restart)]

    def actions(self) -> list[str]:
        return [
            *(f"write {file.path}" for file in self.files),
            *(f"make {daemon.data_dir}" for daemon in self.folders),
            *(f"make {step.creates}" for _daemon, step in self.steps),
            *(f"enable {unit}" for unit in self.enable),
            *(f"disable {unit}" for unit in self.disable),
            *(f"start {unit}" for unit in self.start),
            *(f"restart {unit}" for unit in self.restart),
            *(f"write {file.path}" for file in self.state_files),
        ]


def observe(conf: Conf, daemons: Sequence[daemon_description.Daemon]) -> State:
    wanted = {file.path: file for daemon in daemons for file in daemon.owned_files()}
    steps = [
        step
        for daemon in daemons
        for step in (*daemon.init_commands, *daemon.before_start_commands)
    ]
    paths = [daemon.data_dir for daemon in daemons] + [step.creates for step in steps]
    names = [daemon.unit for daemon in daemons] + sorted({daemon.target for daemon in daemons})
    units = systemctl.show([*names, _ROOT_TARGET] if names else [])
    restartable = [daemon for daemon in daemons if daemon.may_restart and _was_set_up_by_us(daemon)]
    return State(
        units=units,
        stuck_units=serving_setup.stuck_units(restartable, units),
        edited_units=[
            daemon.unit for daemon in restartable if edits.may_be_in_effect(daemon.type, daemon.id)
        ],
        files_to_write=managed_file.outdated_files([_conf(conf, daemons), *wanted.values()]),
        state_files_to_write=managed_file.outdated_files(
            [daemon.state_file() for daemon in daemons]
        ),
        saved_restart_hashes={daemon.name: _saved_restart_hash(daemon) for daemon in daemons},
        missing_paths=frozenset(path for path in paths if not os.path.lexists(path)),
    )


def _conf(conf: Conf, daemons: Sequence[daemon_description.Daemon]) -> ManagedFile:
    settings = {section: dict(options or {}) for section, options in conf.settings.items()}
    for daemon in daemons:
        if daemon.settings:
            settings.setdefault(daemon.entity, {}).update(daemon.settings)
    removed = {}
    for daemon in daemons:
        if former_options := _former_options(daemon):
            removed[daemon.entity] = former_options
    return managed_file.conf_file(cluster.CONF, settings, conf.defaults, removed)


def _former_options(daemon: daemon_description.Daemon) -> list[str]:
    """Return the options that we set for a gateway earlier, and that must now be removed."""
    if daemon.type != "rgw" or not daemon.settings:
        return []
    former = edits.recorded_options(daemon.state_file_path)
    return sorted(former.keys() - {name for name, value in daemon.settings if value})


def _saved_restart_hash(daemon: daemon_description.Daemon) -> str:
    return str(_read_state_file(daemon).get(_RESTART_HASH_KEY, ""))


def _needs_restart(daemon: daemon_description.Daemon, saved_hash: str) -> bool:
    """Return whether the restart hash has changed. A daemon that we never set up has none."""
    return saved_hash not in ("", daemon.restart_hash)


def _was_set_up_by_us(daemon: daemon_description.Daemon) -> bool:
    return bool(_saved_restart_hash(daemon))


def _read_state_file(daemon: daemon_description.Daemon) -> dict[str, Any]:
    try:
        saved_state = json.loads(managed_file.read(daemon.state_file_path))
    except ValueError:
        return {}
    return saved_state if isinstance(saved_state, dict) else {}


def daemons_with_postponed_restart(
    daemons: Sequence[daemon_description.Daemon],
) -> list[daemon_description.Daemon]:
    """Return the daemons that need a restart but must not be restarted now.

    The caller skips these daemons, and does not update their saved settings on the host. So later
    runs can see that the restart is still pending.
    """
    changed = [
        daemon
        for daemon in daemons
        if not daemon.may_restart and _needs_restart(daemon, _saved_restart_hash(daemon))
    ]
    units = systemctl.show([daemon.unit for daemon in changed])
    return [daemon for daemon in changed if units[daemon.unit].running]


def fill_from_state_file(daemon: daemon_description.Daemon) -> daemon_description.Daemon:
    """Fill in a daemon's missing settings with the values from its last setup.

    This is for an admin who runs the Ansible role by hand and omits some settings. In a run by the
    orchestrator, `daemon.config_hash` is set, and nothing is filled in.

    If the admin's settings match the saved ones, the hash is restored too. If they differ, it stays
    empty. This tells the orchestrator that the daemon was changed by hand.
    """
    stored = _read_state_file(daemon)
    if daemon.config_hash or not stored.get(_CONFIG_HASH_KEY):
        return daemon
    saved_settings = {
        "restart_on": str(stored.get("restart_on", "")),
        "environment": daemon_description.sorted_pairs(stored.get("environment")),
        "resources": daemon_description.sorted_pairs(stored.get("resources")),
    }
    explicit_settings = {
        name: getattr(daemon, name) for name in saved_settings if getattr(daemon, name)
    }
    are_unchanged = explicit_settings.items() <= saved_settings.items()
    config_hash = str(stored[_CONFIG_HASH_KEY]) if are_unchanged else ""
    return replace(daemon, config_hash=config_hash, **{**saved_settings, **explicit_settings})


def difference(
    state: State, daemons: Sequence[daemon_description.Daemon], *, enabled: bool = True
) -> Changes:
    """Compare the host's state with the desired daemons, and return the needed changes.

    If `enabled` is false, the daemons run only until the next reboot.
    """
    changes = Changes(
        files=list(state.files_to_write), state_files=list(state.state_files_to_write)
    )
    paths = {path for daemon in daemons for path in daemon.unit_files}
    unit_files_change = any(file.path in paths for file in state.files_to_write)
    changes.reload = unit_files_change or any(unit.needs_reload for unit in state.units.values())
    for daemon in daemons:
        _add_daemon_changes(changes, state, daemon)
        if state.units[daemon.unit].enabled != enabled:
            if enabled:
                changes.enable.append(daemon.unit)
            else:
                changes.disable.append(daemon.unit)
    targets = [*sorted({daemon.target for daemon in daemons} - {_ROOT_TARGET}), _ROOT_TARGET]
    changes.enable += [name for name in targets if daemons and not state.units[name].enabled]
    return changes


def _add_daemon_changes(changes: Changes, state: State, daemon: daemon_description.Daemon) -> None:
    unit = state.units[daemon.unit]
    if daemon.data_dir in state.missing_paths:
        changes.folders.append(daemon)
    # systemd runs `before_start_commands` itself when it starts the daemon. So we run these steps
    # only for a daemon that runs already, and only if the path that a step creates is missing.
    steps = (
        (*daemon.init_commands, *daemon.before_start_commands)
        if unit.running
        else daemon.init_commands
    )
    changes.steps += [(daemon, step) for step in steps if step.creates in state.missing_paths]
    if unit.active == "failed":
        changes.reset_failed.append(daemon.unit)
    if not unit.running:
        changes.start.append(daemon.unit)
    elif _needs_restart(daemon, state.saved_restart_hashes[daemon.name]) or daemon.unit in (
        *state.stuck_units,
        *state.edited_units,
    ):
        changes.restart.append(daemon.unit)


def begin(changes: Changes, daemons: Sequence[daemon_description.Daemon]) -> None:
    """Apply the changes without waiting for the daemons. The caller must then call `finish`."""
    for file in changes.files:
        managed_file.write(file)
    for daemon in changes.folders:
        managed_file.make_folder(daemon.data_dir, daemon.owner, _FOLDER_MODE)
    for daemon, step in changes.steps:
        if not os.path.lexists(step.creates):  # an earlier step may have made it
            _run_step(daemon, step)
    # An RGW that listens on no port ignores SIGTERM, so it would delay the restart.
    serving_setup.kill_gateways_without_ports(changes.daemons_to_start(daemons))
    for daemon in daemons:
        if daemon.unit in changes.start:
            # A stopped container starts with the image that is now selected for this host.
            container_setup.switch_to_host_image(daemon.place)
    _apply_unit_changes(changes)
    # Write the state files of MDS, RGW, NFS and mirror daemons before waiting. If the start fails,
    # the file must still show the new settings, or the previous manifest would seem to be in
    # effect. Fact gathering reports separately whether these daemons serve.
    early_paths = {daemon.state_file_path for daemon in daemons if daemon.type in serving.TYPES}
    for file in changes.state_files:
        if file.path in early_paths:
            managed_file.write(file)


def finish(
    changes: Changes, daemons: Sequence[daemon_description.Daemon], seconds: float, since: float
) -> None:
    """Wait until the daemons run, and write the remaining state files.

    An error quotes the journal from the time `since`.
    """
    if changes.start or changes.restart:
        _wait_until_running([daemon.unit for daemon in daemons], seconds, since)
    remaining_paths = {
        daemon.state_file_path for daemon in daemons if daemon.type not in serving.TYPES
    }
    for file in changes.state_files:
        if file.path in remaining_paths:
            managed_file.write(file)
    # Delete the files from Secrets that a started or restarted daemon no longer needs.
    for daemon in changes.daemons_to_start(daemons):
        secret_files.remove_unwanted(daemon.data_dir, daemon.files)


def _run_step(daemon: daemon_description.Daemon, step: daemon_description.SetupCommand) -> None:
    """Run a setup command. If it has a staging folder, then move its files into place.

    The file `step.creates` is moved last, so that an interrupted step runs again.
    """
    command = (
        ("bash", "-c", container_unit.shell_line_in_image(daemon.place, step.argv))
        if daemon.is_container
        else step.argv
    )
    if not step.staging:
        program.run(command, _INIT_SECONDS)
        return
    shutil.rmtree(step.staging, ignore_errors=True)
    managed_file.make_folder(step.staging, daemon.owner, _FOLDER_MODE)
    program.run(command, _INIT_SECONDS)
    managed_file.chown_tree(step.staging, daemon.owner)
    target = Path(step.staging).parent
    entries = sorted(Path(step.staging).iterdir(), key=lambda path: _is_step_marker(path, step))
    for entry in entries:
        entry.replace(target / entry.name)
    Path(step.staging).rmdir()


def _is_step_marker(path: Path, step: daemon_description.SetupCommand) -> bool:
    return path.name == Path(step.creates).name


def _apply_unit_changes(changes: Changes) -> None:
    if changes.enable:
        _enable(changes.enable)  # it reloads the units as well
    elif changes.reload:
        systemctl.run("daemon-reload")
    systemctl.run("disable", changes.disable)
    systemctl.run("reset-failed", changes.reset_failed)
    systemctl.run("start", changes.start, "--no-block")
    systemctl.restart(changes.restart, wait=False)


def _enable(units: Sequence[str]) -> None:
    """Enable the systemd units, so that they start at boot.

    `systemctl enable` refuses units that have an alias. For these units we run
    `systemctl add-wants`, which also creates the symlink for the start at boot.
    """
    target_by_aliased_unit = {}
    for unit in units:
        if type_and_id := daemon_types.parse_unit_name(unit):
            daemon_type = daemon_types.by_name(type_and_id[0])
            if daemon_type.has_alias:
                target_by_aliased_unit[unit] = daemon_type.target
    for target in sorted(set(target_by_aliased_unit.values())):
        wanted = [
            unit for unit, its_target in target_by_aliased_unit.items() if its_target == target
        ]
        systemctl.run("add-wants", wanted, target)
    systemctl.run("enable", [unit for unit in units if unit not in target_by_aliased_unit])


def _wait_until_running(units: Sequence[str], seconds: float, since: float) -> None:
    not_running = systemctl.wait_running(units, seconds)
    if not_running:
        raise HostError(
            "; ".join(
                f"{name} does not run ({unit.active}, "
                f"{unit.result}): {systemctl.journal_tail(name, since=since)}"
                for name, unit in not_running.items()
            )
        )


def check(state: State, daemons: Sequence[daemon_description.Daemon]) -> None:
    """Raise HostError if a program or a unit is missing.

    This is called before anything is changed.
    """
    program.require(sorted({daemon.program for daemon in daemons}))
    servers = [daemon for daemon in daemons if daemon.type == "nfs"]  # we write their units
    for server in servers:
        running = state.units[server.unit].running
        host_server.check_port(server.id, server.data_dir, server.port, running=running)
    packaged = {
        daemon.unit for daemon in daemons if daemon not in servers and not daemon.is_container
    }
    missing = sorted(unit for unit in packaged if not state.units[unit].loaded)
    masked = [unit for unit in missing if state.units[unit].properties.get("LoadState") == "masked"]
    if masked:
        names = " ".join(masked)
        raise HostError(f"{names} is masked; end that with `systemctl unmask {names}`")
    if missing:
        names = ", ".join(missing)
        raise HostError(f"systemd knows no {names}: is the daemon's package installed?")


def diff(state: State, changes: Changes) -> list[dict[str, Any]]:
    diffs: list[dict[str, Any]] = [*managed_file.diff([*changes.files, *changes.state_files])]
    touched = [*changes.start, *changes.restart]
    if touched:
        before = {name: state.units[name].active for name in touched}
        diffs.append({"before": before, "after": dict.fromkeys(touched, "active")})
    return diffs
