"""Moves a daemon from packages into a container, or back. The caller then sets it up and starts it.

The location of the data folder decides which kind a daemon is, and the folder moves in one atomic
rename. After an interruption, the daemon is therefore stopped but intact, and the next run starts
it.

`daemon.place` has the daemon's desired paths, and `layout.find_daemon()` finds the current ones.
"""

from __future__ import annotations

import os
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from ..common import host_image, layout, managed_file
from ..common.managed_file import HostError
from ..host import mounts
from ..shared import daemon_types
from ..systemd import systemctl
from . import container_setup, removal

if TYPE_CHECKING:
    from .daemon_description import Daemon

_STOP_SECONDS = 300.0


def check(daemon: Daemon) -> None:
    """Raise HostError if the daemon cannot be moved.

    That is the case if the package's unit is missing, the data would have to move to another
    filesystem, or the target folder is not empty.
    """
    # Only the unit of a daemon from packages must exist. We write those of containers and of NFS.
    needs_package = not daemon.is_container and daemon.type != "nfs"
    if needs_package and not systemctl.show([daemon.unit])[daemon.unit].loaded:
        raise HostError(
            f"{daemon.name} was left as it is: systemd knows no {daemon.unit}; install its package"
        )
    source = layout.find_daemon(daemon.type, daemon.id).folder
    target = daemon.place.folder
    target_parent = next(path for path in target.parents if path.exists())
    has_data_on_disk = source.exists() and not mounts.is_tmpfs(str(source))
    if has_data_on_disk and (
        os.path.ismount(source) or source.lstat().st_dev != target_parent.stat().st_dev
    ):
        raise HostError(
            f"{daemon.name} was left as it is: {source} is on another filesystem than "
            f"{target_parent}. Mount that disk elsewhere, and make the daemon's folder a link to "
            "its data"
        )
    if source.exists() and target.exists() and any(target.iterdir()):
        raise HostError(f"{daemon.name} was left as it is: {target} is not empty; move it away")


def move(daemon: Daemon) -> None:
    """Stop the daemon, remove its old unit files, and move its data folder to the new path."""
    old = layout.find_daemon(daemon.type, daemon.id)
    new = daemon.place
    # Remove the daemon at its old place, but keep its data and the file that records its setup.
    # A tmpfs is unmounted further down, so that its keyrings can be saved first.
    daemon_at_old_place = [
        replace(
            daemon, fsid=old.fsid, data_dir=str(old.folder), settings=(), data_on_removal="keep"
        )
    ]
    changes = removal.difference(removal.observe(daemon_at_old_place), daemon_at_old_place)
    removal.apply(replace(changes, state_files=[], unmount=[]), _STOP_SECONDS)
    if changes.stop and not old.is_container:
        with suppress(HostError):  # ceph-volume enables its OSDs until the next boot
            systemctl.run("disable", changes.stop, "--runtime")
    if changes.unmount:
        _unmount_tmpfs(old.folder)
    if new.is_container:
        container_setup.make_cluster_folders(new.fsid)
    new.folder.parent.mkdir(parents=True, exist_ok=True)
    if old.folder.exists():
        old.folder.rename(new.folder)
    # Preserve unit.meta for a later move back to a container. It has cephadm's service name and
    # extra arguments.
    for path in {*new.folder.glob("unit.*"), new.folder / "config"} - {new.folder / "unit.meta"}:
        path.unlink(missing_ok=True)
    _set_aside_ceph_ansible_unit(old)


def _unmount_tmpfs(folder: Path) -> None:
    """Unmount an OSD's tmpfs, but keep its keyrings, which may have a rotated key.

    An OSD gets all its other files from its disk at each start.
    """
    keys = {str(path): path.read_text() for path in folder.glob("keyring*")}
    while mounts.is_tmpfs(str(folder)):
        mounts.unmount(str(folder))
    for path, text in keys.items():
        managed_file.write(managed_file.ManagedFile(path, text, 0o600, "ceph"))


def _set_aside_ceph_ansible_unit(old: layout.Place) -> None:
    """Rename ceph-ansible's unit once nothing uses it, because it would hide the package's unit."""
    template = layout.UNITS / daemon_types.by_name(old.type).template
    enabled = layout.UNITS.glob(f"*.wants/{template.name.replace('@', '@*')}")
    others = (
        place for place in layout.daemons_with_data_folder(old.type) if not place.is_container
    )
    if host_image.is_ceph_ansible_container(old) and not any(enabled) and not any(others):
        template.rename(f"{template}.ceph-ansible")


def fix_folder_owner(daemon: Daemon) -> None:
    """Correct the owner of the daemon's folder. The uid of `ceph` may differ in the image.

    This is needed only on a host for which we have chosen an image.
    """
    folder = Path(daemon.data_dir)
    if (
        not host_image.read_state_file()
        or not folder.is_dir()
        or host_image.is_ceph_ansible_container(daemon.place)
    ):
        return
    if folder.stat().st_uid != managed_file.uid_and_gid(daemon.owner, folder)[0]:
        managed_file.chown_tree(folder, daemon.owner)
