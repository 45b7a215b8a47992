"""Finds the container image that provides Ceph's programs on a host without Ceph packages.

Such programs run on the host, with the image's files mounted (see `image_view`).
`read_state_file()` returns the state file that the module `ceph_image` writes on the host. Its key
`image` has the `digest` of the image that we chose, and the `uid` and `gid` of the user `ceph` in
it. Its key `packages` is true if the host uses packages nevertheless.
"""

from __future__ import annotations

import grp
import os
import pwd
import re
import shutil
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..shared import daemon_types
from . import image_view, layout

if TYPE_CHECKING:
    from collections.abc import Mapping

CRASH_KEYRING = "/etc/ceph/ceph.client.crash.keyring"
_CEPH_PROGRAM_PREFIXES = (
    "ceph",
    "rados",
    "rbd",
    "ganesha",
    "crushtool",
    "monmaptool",
    "osdmaptool",
)
_FROM_IMAGE_IF_MISSING = ("cryptsetup",)
_STARTS_CONTAINER = re.compile(r"^ExecStart=.*\b(?:podman|docker|ceph-[a-z]+-run)\b", re.MULTILINE)
_NAMED_IMAGE = re.compile(r"CONTAINER_IMAGE=(\S+)")
_CANNOT_RUN = 126  # the exit code of a shell for a command that it cannot execute
read_state_file = image_view.record


def name() -> str:
    """Return the name of the host's image, or "" if the host uses packages.

    If we have not chosen an image yet, as before an adoption, use the image of the existing
    daemons.
    """
    state_file = read_state_file()
    if "image" in state_file:
        return "" if state_file.get("packages") else str(state_file["image"]["digest"])
    ceph_containers = (
        container
        for container in layout.containers()
        if container.type == "crash" or layout.is_managed(container)
    )
    images = [container.image for container in ceph_containers]
    images += _NAMED_IMAGE.findall("".join(map(ceph_ansible_unit, daemon_types.TYPES)))
    # Prefer an image that is named by its digest, and then the one that most daemons use.
    return max(images, key=lambda image: ("@" in image, images.count(image), image), default="")


def ceph_ansible_unit(kind: str) -> str:
    """Return the text of ceph-ansible's container unit for a daemon type, and of its run script.

    That unit has the same name as the package's unit. Return "" if the unit starts no container.
    """
    text = layout.read_text_or_empty(layout.UNITS / daemon_types.by_name(kind).template)
    if not _STARTS_CONTAINER.search(text):
        return ""
    scripts = (word for word in text.replace("=", " ").split() if word.endswith("-run.sh"))
    return text + "".join(layout.read_text_or_empty(Path(script)) for script in scripts)


def is_ceph_ansible_container(place: layout.Place) -> bool:
    """Return whether ceph-ansible runs this daemon in a container.

    Such a daemon has the paths of the packages, so `place.is_container` is false for it.
    """
    return not place.is_container and bool(ceph_ansible_unit(place.type))


def mounted_root() -> Path | None:
    """Return the folder with the image's files, or None if the host has no image."""
    with suppress(OSError):
        if image := name():
            return image_view.root_of(image, layout.engine())
    return None


def root_for_program(program: str) -> Path | None:
    """Return the folder with the image's files if this program comes from the image, or None."""
    host_lacks_it = program in _FROM_IMAGE_IF_MISSING and not shutil.which(
        program, path="/usr/sbin:/sbin"
    )
    return mounted_root() if host_lacks_it or program.startswith(_CEPH_PROGRAM_PREFIXES) else None


def has_program(image: Path, program: str) -> bool:
    return any(os.path.lexists(image / folder / program) for folder in ("usr/bin", "usr/sbin"))


def start_options(program: str, environment: Mapping[str, str]) -> dict[str, Any]:
    """Return the `subprocess` arguments to start a program from the image or from the host."""
    return subprocess_options(root_for_program(program), environment)


def subprocess_options(image: Path | None, environment: Mapping[str, str]) -> dict[str, Any]:
    if image is None:
        return {"env": environment}
    return {"env": {**environment, **image_view.ENVIRONMENT}, "preexec_fn": partial(_enter, image)}


def _enter(image: Path) -> None:
    """Mount the image's files for the child process, just before it executes the program."""
    try:
        image_view.enter(image)
    except OSError as error:  # subprocess would hide the cause
        os.write(2, f"the image's programs cannot be used: {error}\n".encode())
        os._exit(_CANNOT_RUN)


def ceph_uid_gid_in(image: Path) -> tuple[int, int]:
    """Return the uid and gid of `ceph` in the image. Like cephadm, read them from /var/lib/ceph."""
    home = (image / "var/lib/ceph").stat()
    return home.st_uid, home.st_gid


def uid_gid_for_file(owner: str, path: str | Path = "") -> tuple[int, int]:
    """Return the uid and gid that `owner` has for the file at `path`, or raise KeyError.

    The image and the packages may have different ids for `ceph`.
    """
    if owner != "ceph" or not _is_read_in_container(path):
        with suppress(KeyError):
            return pwd.getpwnam(owner).pw_uid, grp.getgrnam(owner).gr_gid
    if owner == "ceph" and (stored_image := read_state_file().get("image")):
        return stored_image["uid"], stored_image["gid"]
    if owner == "ceph" and (image := mounted_root()):
        return ceph_uid_gid_in(image)
    return pwd.getpwnam(owner).pw_uid, grp.getgrnam(owner).gr_gid


def _is_read_in_container(path: str | Path) -> bool:
    """Return whether the daemon that reads this file runs in a container."""
    if path == CRASH_KEYRING:
        return bool(name())
    kinds = (kind.name for kind in daemon_types.TYPES.values() if kind.folder in Path(path).parts)
    return layout.is_container_path(path) or any(map(ceph_ansible_unit, kinds))
