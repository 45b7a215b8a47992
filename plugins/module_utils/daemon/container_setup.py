"""Creates the folders, systemd units and start scripts for containerized daemons.

In the host's state file for images, `image` is the Ceph image chosen
for the host, `aliases` are other names of it, and `packages` is true if the host uses packages
instead.
"""

from __future__ import annotations

import inspect
import os
import sys
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING

from ..common import host_image, image_view, layout, managed_file, program, records
from ..common.layout import Place
from ..common.managed_file import HostError, ManagedFile
from ..host import container_confs
from ..systemd import systemctl
from . import container_unit

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Sequence

COMMANDS = ("ceph", "rados", "rbd", "radosgw-admin", "ceph-volume")
_BIN = Path("/usr/local/bin")
_ROOT_TARGET = "ceph.target"
_SECONDS = 30.0
_PACKAGED_RULE = Path("/usr/lib/udev/rules.d/95-ceph-osd-lvm.rules")
_RULE_MASK = Path("/etc/udev/rules.d", _PACKAGED_RULE.name)


def uses_containers() -> bool:
    """Return whether new daemons on this host are deployed as containers."""
    saved_images = host_image.read_state_file()
    return "image" in saved_images and not saved_images.get("packages")


def target_place(kind: str, daemon_id: str, fsid: str, *, may_convert: bool = False) -> Place:
    """Return where a daemon should run: in a container, or from packages.

    An existing daemon keeps its runtime, unless `may_convert` is true.
    """
    current = layout.find_daemon(kind, daemon_id)
    wanted = Place(kind, daemon_id, fsid if uses_containers() else "")
    if current == wanted or may_convert:
        return wanted
    exists = current.is_container or _is_set_up(current)
    return current if exists else wanted


def _is_set_up(packaged: Place) -> bool:
    """Return whether the daemon is set up from packages: enabled, running, or configured by us."""
    unit = systemctl.show([packaged.unit])[packaged.unit]
    return (
        unit.enabled or unit.running or records.state_file_path(packaged.type, packaged.id).exists()
    )


def missing_files(places: Sequence[Place]) -> list[ManagedFile]:
    """Return the files that the containers lack. Files from cephadm or an admin are preserved."""
    files: list[ManagedFile] = []
    for place in places:
        if place.is_container:
            files.extend(_files_lacked_by(place))
    return list(dict.fromkeys(files))


def _files_lacked_by(place: Place) -> Iterator[ManagedFile]:
    image = (
        place.image
        or host_image.read_state_file().get("image", {}).get("digest")
        or host_image.name()
    )
    uid_gid = managed_file.uid_and_gid("ceph", place.folder)
    files = (
        *container_unit.cluster_files(place.fsid),
        *([container_unit.osd_sysctl(place.fsid)] if place.type == "osd" else []),
        *container_unit.daemon_files(place, image, uid_gid),
    )
    yield from (file for file in files if not layout.read_text_or_empty(Path(file.path)))
    # A start script from cephadm lacks the line (HOOK) that loads our settings. Add that line.
    script = container_unit.read_start_script(place)
    if script and container_unit.HOOK not in script:
        try:
            yield container_unit.unit_file(place, "run", container_unit.add_hook(script))
        except HostError as error:
            raise HostError(f"{place.folder}: {error}; delete that file to get a new one") from None


def ensure(places: Sequence[Place]) -> None:
    """Create the missing folders, units and scripts of the containers among `places`."""
    for place in places:
        if place.is_container:
            make_cluster_folders(place.fsid)
            managed_file.make_folder(str(place.folder), "ceph", 0o700)
            if not os.path.lexists(place.folder / "config"):
                container_confs.link_to_host_conf(place.folder / "config")
    files = missing_files(places)
    has_units = any(file.path.startswith(str(layout.UNITS)) for file in files)
    if has_units and not systemctl.show([_ROOT_TARGET])[_ROOT_TARGET].loaded:
        files.insert(0, ManagedFile(f"{layout.UNITS}/{_ROOT_TARGET}", container_unit.ROOT_TARGET))
    for file in files:
        managed_file.write(file)
        if file.path.startswith("/etc/sysctl.d/"):
            with suppress(HostError):  # a host that is a container itself may not set them
                program.run(["sysctl", f"--load={file.path}"], _SECONDS)
    if has_units:
        systemctl.run("daemon-reload")


def make_cluster_folders(fsid: str) -> None:
    for name in ("", "crash", "crash/posted", "selinux"):
        managed_file.make_folder(str(layout.DATA / fsid / name), "ceph", 0o700)
    home = layout.DATA / fsid  # Debian's packages give it to their own user
    os.chown(home, *managed_file.uid_and_gid("ceph", home))
    managed_file.make_folder(f"/var/log/ceph/{fsid}", "ceph", 0o770)


def has_old_image(place: Place) -> bool:
    if not place.image or not uses_containers():
        return False
    saved_images = host_image.read_state_file()
    return place.image not in (saved_images["image"]["digest"], *saved_images.get("aliases", ()))


def switch_to_host_image(place: Place) -> None:
    """Update a container's scripts, so that it uses the host's image from its next start."""
    old_image = place.image
    new_image = host_image.name()
    if not has_old_image(place):
        return
    for name in ("run", "poststop", "image"):
        text = layout.read_text_or_empty(place.folder / f"unit.{name}")
        managed_file.write(
            container_unit.unit_file(place, name, text.replace(old_image, new_image))
        )


def install_commands() -> None:
    """Install the wrapper `in-image`, which runs Ceph's commands from the image, and link to it.

    A command gets a link in /usr/local/bin only if no package provides it.
    """
    text = f"#!{_stable_python_path()} -IS\n{inspect.getsource(image_view)}"
    for file in managed_file.outdated_files([ManagedFile(image_view.PROGRAM, text, 0o755)]):
        managed_file.write(file)
    for name in COMMANDS:
        links_in_bin = () if host_image.has_program(Path("/"), name) else (_BIN / name,)
        for link in (Path(image_view.PROGRAM).with_name(name), *links_in_bin):
            with suppress(FileExistsError):
                link.symlink_to(image_view.PROGRAM)


def mask_packaged_rule() -> None:
    """Mask the packages' udev rule for OSD volumes.

    After each write, the rule would change the volume's owner to the host's user `ceph`, whose uid
    may differ from that in the image.
    """
    if _PACKAGED_RULE.exists() and not _RULE_MASK.exists():
        managed_file.write(ManagedFile(str(_RULE_MASK), container_unit.FILE_HEADER))


def rule_masks() -> list[Path]:
    """Return the path of the udev rule's mask if we wrote it: it then has only our marker line."""
    is_ours = layout.read_text_or_empty(_RULE_MASK).strip() == container_unit.FILE_HEADER.strip()
    return [_RULE_MASK] if is_ours else []


def _stable_python_path() -> str:
    """Return Python's path, if possible without a version, so that it survives an OS upgrade."""
    usual = Path("/usr/bin/python3")
    return str(usual) if usual.exists() and usual.samefile(sys.executable) else sys.executable


def command_symlinks() -> list[Path]:
    """List the symlinks to the wrapper `in-image`, such as /usr/local/bin/ceph."""
    folders = (_BIN, Path(image_view.PROGRAM).parent)
    links = (folder / name for folder in folders for name in COMMANDS)
    return [link for link in links if os.path.realpath(link) == image_view.PROGRAM]


def unit_paths(fsid: str) -> list[Path]:
    files = (*container_unit.cluster_files(fsid), container_unit.osd_sysctl(fsid))
    links = layout.UNITS.glob(f"*.wants/ceph-{fsid}.target")
    return [*links, *rule_masks(), *(Path(file.path) for file in files)]


def deletable_shared_paths(fsid: str, without: Collection[str]) -> list[Path]:
    """List the paths that the cluster's containers share, if they can be deleted.

    Return [] if any container remains, not counting those whose folders are in `without`. A
    container's folder has a name such as `osd.3`.
    """
    home = layout.DATA / fsid
    remaining_containers = (
        path for path in home.glob("[a-z]*.*") if path.is_dir() and str(path) not in without
    )
    if not home.is_dir() or any(remaining_containers):
        return []
    return [*unit_paths(fsid), image_view.RECORD, home]
