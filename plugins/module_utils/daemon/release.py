"""Restores a host's files and systemd units for `orchestrator release`.

They return to their state before the adoption. No Ceph daemon is stopped.
"""

from __future__ import annotations

import contextlib
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from ..cluster import cluster
from ..common import as_found, layout, managed_file, records
from ..common.host_image import CRASH_KEYRING
from ..conf import ceph_conf, conf_record, conf_restore
from ..host import file_paths
from ..shared import daemon_types
from ..systemd import systemctl, unit_states
from . import adoption, container_setup, container_unit

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping

    Sections = Mapping[str, Mapping[str, str]]

_FOLDERS_TO_PRESERVE = ("/etc/ceph", "/usr/local/bin")


@dataclass(frozen=True)
class Changes:
    """The changes to make on the host. They are applied from the first field to the last.

    `stop` lists the units to stop and disable. The state files, which describe our setup and the
    host's original state, are deleted last, because `orchestrator release` needs them to continue
    after an interruption.
    """

    files: list[managed_file.ManagedFile]
    stop: list[str]
    remove: list[Path]
    state_files_to_delete: list[Path]

    def actions(self) -> list[str]:
        return [
            *(f"write {file.path}" for file in self.files),
            *(f"stop and disable {unit}" for unit in self.stop),
            *(f"remove {path}" for path in (*self.remove, *self.state_files_to_delete)),
        ]


def changes(returning_options: Sections, *, mons_changed: bool) -> Changes:
    """Return the changes that undo the adoption of this host.

    `returning_options` has the options that move from the mons' config database back into
    ceph.conf.

    If the host joined the cluster after the adoption, there is no original state to restore.
    Its ceph.conf and its keyrings then stay unchanged.
    """
    original_state = as_found.read()
    dependent_osds = adoption.osds_needing_drop_in(original_state or as_found.HostAsFound())
    files = []
    remove = [*container_setup.command_symlinks(), *_unit_files(dependent_osds), *_service_files()]
    if original_state:
        new_daemons = adoption.daemon_uuids().keys() - original_state.daemons.keys()
        files = managed_file.outdated_files(
            [_restored_conf(new_daemons, returning_options, mons_changed=mons_changed)]
        )
        remove += [
            *_added_keyrings(original_state, new_daemons),
            *_added_links(original_state, new_daemons),
        ]
    # Undo our additions to the start scripts (`unit.run`) of cephadm's containers: mainly a hook
    # that sources our settings from `unit.more`.
    for container in layout.containers():
        script = container_unit.read_start_script(container)
        if script and not container_unit.has_our_start_script(container):
            original = container_unit.unit_file(
                container, "run", container_unit.remove_hook(script)
            )
            files += managed_file.outdated_files([original])
            remove.append(container.folder / "unit.more")
    if _must_remove_conf(original_state, remove):
        remove.append(Path(cluster.CONF))
    state_files = [
        *sorted(records.FOLDER.glob("*.json")),
        as_found.conf_copy_path(),
        as_found.record_path(),
    ]
    return Changes(
        files=files,
        stop=list(_services_started_by_us()),
        remove=[path for path in dict.fromkeys(remove) if path.is_symlink() or path.exists()],
        state_files_to_delete=[path for path in state_files if path.exists()],
    )


def _must_remove_conf(
    original_state: as_found.HostAsFound | None, paths_to_remove: Collection[Path]
) -> bool:
    """Return whether a container host had no ceph.conf before, and keeps no admin keyring."""
    conf_copy = as_found.conf_copy_path()
    had_no_conf = conf_copy.exists() and not layout.read_text_or_empty(conf_copy)
    if layout.containers() and original_state and had_no_conf:
        admin_keyring = Path(cluster.ADMIN_KEYRING)
        return not admin_keyring.exists() or admin_keyring in paths_to_remove
    return False


def apply(planned: Changes) -> None:
    for file in planned.files:
        managed_file.write(file)
    systemctl.run("disable", planned.stop, "--now")
    for path in planned.remove:
        if str(path.parent) in _FOLDERS_TO_PRESERVE:
            path.unlink()
        else:
            managed_file.remove(path)  # also removes the folder, if it is empty then
    if planned.actions():
        systemctl.run("daemon-reload")
    for path in planned.state_files_to_delete:
        managed_file.remove(path)
    with contextlib.suppress(OSError):
        records.FOLDER.rmdir()


def _restored_conf(
    new_daemons: Collection[str], returning: Sections, *, mons_changed: bool
) -> managed_file.ManagedFile:
    """Return the ceph.conf that stays on the host after `orchestrator release`.

    The options in `returning` move from the mons' config database back into the file. The
    lines that we wrote are removed, with two exceptions:

    - Daemons that were created after the adoption (`new_daemons`) keep their sections.
    - The mon addresses stay if `mons_changed` is true.
    """
    text = managed_file.read(cluster.CONF)
    without_our_lines = (
        conf_record.revert_our_lines(text) if Path(conf_record.PATH).exists() else text
    )
    new_daemon_sections = {_section(name) for name in new_daemons}
    needed: dict[str, dict[str, str]] = {}
    for section, options in ceph_conf.parse(text).items():
        needed[section] = {}
        for name, value in options.items():
            is_returning = name in returning.get(section, {})  # the file's value wins
            is_new_mon_address = mons_changed and name in ("mon_host", "public_addrv")
            if section in new_daemon_sections or is_returning or is_new_mon_address:
                needed[section][name] = value
    original_text = managed_file.read(str(as_found.conf_copy_path())) or without_our_lines
    restored = conf_restore.restore_original_layout(
        original_text, without_our_lines, returning, needed
    )
    return managed_file.ManagedFile(
        cluster.CONF, restored if text else original_text, keep_attributes=True
    )


def _section(daemon: str) -> str:
    kind, __, daemon_id = daemon.partition(".")
    return kind if kind == "osd" else daemon_types.by_name(kind).entity(daemon_id)


def _unit_files(dependent_osds: Collection[str]) -> Iterator[Path]:
    """Yield our systemd drop-ins and helper scripts, except those that a daemon still needs."""
    for path in sorted(unit_states.ETC.glob(f"ceph*.service.d/{adoption.DROP_IN}")):
        if _daemon_of(path.parent.stem) not in dependent_osds:
            yield path
    scripts_are_needed = dependent_osds or any(
        server.is_container for server in layout.daemons_with_data_folder("nfs")
    )
    if not scripts_are_needed:
        for folder in file_paths.TOOLS:
            yield from sorted(Path(folder).glob("*"))


def _service_files() -> Iterator[Path]:
    """Return the files that we wrote for log rotation."""
    return map(Path, records.read("service", "logrotate").files)


def _services_started_by_us() -> Iterator[str]:
    yield from (path.name for path in _service_files() if path.suffix == ".timer" and path.exists())
    # None would mean that we do not know whether the unit was on.
    if records.read("service", "crash").was_on_before_setup is False and not layout.containers():
        yield "ceph-crash.service"


def _added_keyrings(
    original_state: as_found.HostAsFound, new_daemons: Collection[str]
) -> Iterator[Path]:
    """Yield the paths of the keyrings that were added after the adoption and must be deleted.

    The admin keyring always stays if this host may have the only copy. There are two such cases:

    - The host had no mon when it was adopted.
    - The host got a new mon after the adoption.
    """
    kinds = {name.partition(".")[0] for name in original_state.daemons}
    may_delete_admin_keyring = "mon" in kinds and not any(
        name.startswith("mon.") for name in new_daemons
    )
    candidates = [cluster.MON_KEYRING, CRASH_KEYRING]
    if may_delete_admin_keyring:
        candidates.append(cluster.ADMIN_KEYRING)
    for path in candidates:
        if path in original_state.keyrings:
            continue
        if path == CRASH_KEYRING and _runs_our_crash_collector():
            continue
        yield Path(path)


def _runs_our_crash_collector() -> bool:
    return any(
        place.type == "crash" and container_unit.has_our_start_script(place)
        for place in layout.containers()
    )


def _added_links(
    original_state: as_found.HostAsFound, new_daemons: Collection[str]
) -> Iterator[Path]:
    """Yield the systemd symlinks that were added after the adoption and may be deleted.

    These symlinks enable units at boot. The following units stay enabled:

    - the daemons in `new_daemons`, which were created after the adoption and must start at boot
    - all Ceph targets, if `new_daemons` is not empty
    - the OSDs that cannot start without our systemd drop-in
    """
    if layout.containers():  # the units that these daemons once had are gone
        return
    targets = []
    if not new_daemons:
        targets = ["ceph.target", *(kind.target for kind in daemon_types.TYPES.values())]
    independent_daemons = original_state.daemons.keys() - adoption.osds_needing_drop_in(
        original_state
    )
    for link in map(Path, sorted({*adoption.boot_links()} - {*original_state.links})):
        if link.name in targets or _daemon_of(link.name) in independent_daemons:
            yield link


def _daemon_of(unit: str) -> str:
    return ".".join(layout.parse_unit_name(unit) or ())
