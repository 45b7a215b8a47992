"""Removes daemons from a host: reads the host's state, computes changes, and applies them.

The file that records a daemon's setup is removed last. If the work is interrupted, the
next run finds this file and continues.
"""

from __future__ import annotations

import os
import shutil
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..ceph import keyring
from ..cluster import cluster
from ..common import layout, managed_file
from ..common.managed_file import HostError, ManagedFile
from ..conf import ceph_conf, conf_record
from ..host import mounts
from ..mon import mon_store
from ..systemd import systemctl
from .found_daemons import ASIDE_PREFIX

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from . import daemon_description

KEEP, ASIDE, DELETE = "keep", "aside", "delete"
"""What a removal does: leave the data folder as it is, rename it, or delete it."""
BOOT_UNITS = Path(systemctl.FOLDER, "multi-user.target.wants")


@dataclass(frozen=True)
class State:
    """The units, files and settings of the daemons that will be removed."""

    units: Mapping[str, systemctl.Unit] = field(default_factory=dict)
    existing_paths: frozenset[str] = frozenset()
    tmpfs_folders: frozenset[str] = frozenset()  # their content can be recreated
    conf: tuple[str, str] = ("", "")  # ceph.conf as it is, and as it will be
    activation_units: tuple[str, ...] = ()  # enabled units of ceph-volume


@dataclass
class Changes:
    """The changes to make on the host. They are applied from the first field to the last.

    `stop`, `disable` and `reset_failed` list units. `files` and `state_files` are removed, and
    `conf` is the new ceph.conf, if it changes. The other fields list data folders.
    """

    stop: list[str] = field(default_factory=list)
    disable: list[str] = field(default_factory=list)
    reset_failed: list[str] = field(default_factory=list)
    files: list[str] = field(default_factory=list)
    conf: list[ManagedFile] = field(default_factory=list)
    unmount: list[str] = field(default_factory=list)
    rename_folders: list[str] = field(default_factory=list)
    delete: list[str] = field(default_factory=list)
    state_files: list[str] = field(default_factory=list)

    def actions(self) -> list[str]:
        return [
            *(f"stop {unit}" for unit in self.stop),
            *(f"disable {unit}" for unit in self.disable),
            *(f"remove {path}" for path in self.files),
            *(f"write {file.path}" for file in self.conf),
            *(f"unmount {path}" for path in self.unmount),
            *(f"put aside {path}" for path in self.rename_folders),
            *(f"delete {path}" for path in self.delete),
            *(f"remove {path}" for path in self.state_files),
        ]


def observe(daemons: Sequence[daemon_description.Daemon]) -> State:
    if not daemons:
        return State()
    paths = [path for daemon in daemons for path in _paths(daemon)]
    text = managed_file.read(cluster.CONF)
    return State(
        units=systemctl.show([daemon.unit for daemon in daemons]),
        existing_paths=frozenset(path for path in paths if os.path.lexists(path)),
        tmpfs_folders=frozenset(
            daemon.data_dir for daemon in daemons if mounts.is_tmpfs(daemon.data_dir)
        ),
        conf=(text, conf_record.remove_daemon_options(text, _settings(daemons))),
        activation_units=tuple(
            unit for daemon in daemons if daemon.type == "osd" for unit in _activation_units(daemon)
        ),
    )


def _activation_units(osd: daemon_description.Daemon) -> list[str]:
    """Return the units with which ceph-volume starts an adopted OSD at boot.

    If they remained enabled, they would activate the old disk in the folder of the next OSD with
    this id.
    """
    uuid = managed_file.read(f"{osd.data_dir}/fsid").strip() or "*"
    patterns = (f"ceph-volume@{mode}-{osd.id}-{uuid}.service" for mode in ("lvm", "simple"))
    return sorted(link.name for pattern in patterns for link in BOOT_UNITS.glob(pattern))


def _paths(daemon: daemon_description.Daemon) -> tuple[str, ...]:
    return *daemon.unit_files, daemon.data_dir, daemon.state_file_path


def _settings(daemons: Sequence[daemon_description.Daemon]) -> dict[str, list[str]]:
    return {
        daemon.entity: [name for name, _value in daemon.settings]
        for daemon in daemons
        if daemon.settings
    }


def check(daemons: Sequence[daemon_description.Daemon], fsid: str) -> None:
    """Raise HostError if a daemon belongs to another cluster, or if a mon's cluster is unknown."""
    stores = {store.id: store for store in mon_store.observe()} if _has_mons(daemons) else {}
    for daemon in daemons:
        actual_fsid = _cluster_fsid(daemon, stores)
        if fsid and actual_fsid and actual_fsid != fsid:
            raise HostError(
                f"{daemon.name} belongs to the cluster {actual_fsid}, not to {fsid}: refused"
            )
        store = stores.get(daemon.id) if daemon.type == "mon" else None
        if not store or actual_fsid:  # no mon store, or a readable one
            continue
        if daemon.data_on_removal != KEEP and not _may_rename_mon_data(daemon, fsid):
            raise HostError(
                f"{daemon.data_dir}: its fsid cannot be read ({store.problem}), so it is left alone"
            )


def _may_rename_mon_data(daemon: daemon_description.Daemon, fsid: str) -> bool:
    """Return whether we may rename the data directory of a mon whose store is unreadable.

    The task must request this with `data: aside`. We also need proof that the mon belongs to our
    cluster. We make two comparisons:

    - the fsid in ceph.conf with our fsid
    - the mon's key with the key in the host's mon keyring

    A comparison is possible only if both values exist. At least one must be possible, and each
    possible comparison must match.
    """
    conf = ceph_conf.parse(managed_file.read(cluster.CONF)).get("global", {})
    mon_key = keyring.key_of(managed_file.read(f"{daemon.data_dir}/keyring"), "mon.")
    host_key = keyring.key_of(managed_file.read(cluster.MON_KEYRING), "mon.")
    comparisons = {(conf.get("fsid", "").lower(), fsid), (host_key, mon_key)}
    matches = [actual == wanted for actual, wanted in comparisons if actual and wanted]
    return daemon.data_on_removal == ASIDE and bool(matches) and all(matches)


def _has_mons(daemons: Sequence[daemon_description.Daemon]) -> bool:
    return any(daemon.type == "mon" for daemon in daemons)


def _cluster_fsid(
    daemon: daemon_description.Daemon, stores: Mapping[str, mon_store.MonStore]
) -> str:
    if daemon.type == "mon":
        return stores[daemon.id].fsid if daemon.id in stores else ""
    return managed_file.read(str(Path(daemon.data_dir) / "ceph_fsid")).strip()


def difference(state: State, daemons: Sequence[daemon_description.Daemon]) -> Changes:
    changes = Changes(disable=list(state.activation_units))
    for daemon in daemons:
        unit = state.units[daemon.unit]
        *unit_files, data_dir, record_path = _paths(daemon)
        if unit.active not in ("inactive", "failed"):
            changes.stop.append(daemon.unit)
        if unit.active == "failed":
            changes.reset_failed.append(daemon.unit)
        if unit.enabled:
            changes.disable.append(daemon.unit)
        changes.files += [path for path in unit_files if path in state.existing_paths]
        if record_path in state.existing_paths:
            changes.state_files.append(record_path)
        _add_data_folder_change(changes, state, daemon, data_dir)
    before, after = state.conf
    if after != before:
        changes.conf.append(ManagedFile(cluster.CONF, after, keep_attributes=True))
    return changes


def _add_data_folder_change(
    changes: Changes, state: State, daemon: daemon_description.Daemon, path: str
) -> None:
    if path in state.tmpfs_folders:
        changes.unmount.append(path)
    elif path in state.existing_paths and daemon.data_on_removal == ASIDE:
        changes.rename_folders.append(path)
    elif path in state.existing_paths and daemon.data_on_removal == DELETE:
        changes.delete.append(path)


def apply(changes: Changes, seconds: float, fsid: str = "") -> None:
    systemctl.run("stop", changes.stop, seconds=seconds)
    _verify_stopped(changes.stop)
    systemctl.run("disable", changes.disable)
    systemctl.run("reset-failed", changes.reset_failed)
    for path in changes.files:
        managed_file.remove(Path(path))
    if changes.files:
        systemctl.run("daemon-reload")
    for file in changes.conf:
        managed_file.write(file)
    for path in changes.unmount:
        mounts.unmount(path)
    for path in changes.rename_folders:
        _rename_data_folder(Path(path), fsid)
    for path in changes.delete:
        delete_tree(Path(path))
    for path in changes.state_files:
        Path(path).unlink(missing_ok=True)


def _verify_stopped(units: Sequence[str]) -> None:
    states = systemctl.show(list(units))
    still_running = [
        name for name, unit in states.items() if unit.active not in ("inactive", "failed")
    ]
    if still_running:
        raise HostError(
            f"{', '.join(still_running)}: still there after it was stopped; nothing was removed"
        )
    systemctl.run(
        "reset-failed", [name for name, unit in states.items() if unit.active == "failed"]
    )


def path_for_removed_data(path: Path, fsid: str) -> Path:
    """Return an unused path for the data of a removed daemon, such as `removed-ceph-a-<fsid>-1`."""
    if layout.is_container_path(path):  # if left in place, cephadm would treat it as a daemon
        # The path is /var/lib/ceph/<fsid>/mon.a. Move it to the cluster's folder for removed
        # daemons, under the name that it has inside the container: mon/ceph-a.
        kind, __, daemon_id = path.name.partition(".")
        packaged_path = layout.Place(kind, daemon_id).folder_in_container.relative_to(layout.DATA)
        path = layout.removed_daemons_folder(path.parent.name) / packaged_path
        path.parent.mkdir(parents=True, exist_ok=True)
    name = f"{ASIDE_PREFIX}{path.name}-{fsid}" if fsid else f"{ASIDE_PREFIX}{path.name}"
    number = 1
    while os.path.lexists(target := path.parent / f"{name}-{number}"):
        number += 1
    return target


def _rename_data_folder(path: Path, fsid: str) -> None:
    try:
        path.rename(path_for_removed_data(path, fsid))
    except OSError as error:
        raise HostError(f"{path}: cannot be put aside: {error.strerror}") from None


def delete_tree(path: Path) -> None:
    """Delete a folder or a file. For a symlink to a folder, delete the link and the folder.

    Raise HostError if something is mounted in the folder.
    """
    mount_points = mounts.mount_points_in(str(path.resolve()))
    if mount_points:
        raise HostError(f"{path}: {', '.join(mount_points)} is mounted there, so it is left alone")
    try:
        if path.is_dir():
            shutil.rmtree(path.resolve())
        path.unlink(missing_ok=True)
    except OSError as error:
        raise HostError(f"{path}: cannot be deleted: {error.strerror}") from None


def diff(state: State, changes: Changes) -> list[dict[str, Any]]:
    diffs: list[dict[str, Any]] = [*managed_file.diff(changes.conf)]
    for path in (*changes.files, *changes.state_files):
        header = {"before_header": path, "after_header": path}
        diffs.append({**header, "before": managed_file.read(path), "after": ""})
    if changes.stop:
        before = {name: state.units[name].active for name in changes.stop}
        diffs.append({"before": before, "after": dict.fromkeys(changes.stop, "inactive")})
    return diffs
