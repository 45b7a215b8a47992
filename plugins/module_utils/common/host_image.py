"""Knows the image from which this host takes Ceph's programs, if it does not use packages."""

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
_OF_CEPH = ("ceph", "rados", "rbd", "ganesha", "crushtool", "monmaptool", "osdmaptool")
_OF_EITHER = ("cryptsetup",)
_STARTS_CONTAINER = re.compile(r"^ExecStart=.*\b(?:podman|docker|ceph-[a-z]+-run)\b", re.MULTILINE)
_NAMED_IMAGE = re.compile(r"CONTAINER_IMAGE=(\S+)")
_CANNOT_RUN = 126
record = image_view.record


def name() -> str:
    """Return the host's image, or "" with packages. Before a take-over it is that of a daemon."""
    stored = record()
    if "image" in stored:
        return "" if stored.get("packages") else str(stored["image"]["digest"])
    usual = (
        container
        for container in layout.containers()
        if container.type == "crash" or layout.is_managed(container)
    )
    images = [container.image for container in usual]
    images += _NAMED_IMAGE.findall("".join(map(ceph_ansible_unit, daemon_types.TYPES)))
    return max(images, key=lambda image: ("@" in image, images.count(image), image), default="")


def ceph_ansible_unit(kind: str) -> str:
    """Return the unit, with its script, if it has a packaged unit's name but starts a container."""
    text = layout.text_of(layout.UNITS / daemon_types.by_name(kind).template)
    if not _STARTS_CONTAINER.search(text):
        return ""
    scripts = (word for word in text.replace("=", " ").split() if word.endswith("-run.sh"))
    return text + "".join(layout.text_of(Path(script)) for script in scripts)


def is_of_ceph_ansible(place: layout.Place) -> bool:
    return not place.fsid and bool(ceph_ansible_unit(place.type))


def root() -> Path | None:
    """Return the folder with the image's files, or None if the host has no image."""
    with suppress(OSError):
        return image_view.root_of(image, layout.engine()) if (image := name()) else None
    return None


def root_with(program: str) -> Path | None:
    """Return `root()` if this program comes from the image."""
    lacks = program in _OF_EITHER and not shutil.which(program, path="/usr/sbin:/sbin")
    return root() if lacks or program.startswith(_OF_CEPH) else None


def has_program(image: Path, program: str) -> bool:
    return any(os.path.lexists(image / folder / program) for folder in ("usr/bin", "usr/sbin"))


def start_options(program: str, environment: Mapping[str, str]) -> dict[str, Any]:
    """Return the arguments with which `subprocess` starts a program, wherever that comes from."""
    return options_for(root_with(program), environment)


def options_for(image: Path | None, environment: Mapping[str, str]) -> dict[str, Any]:
    if image is None:
        return {"env": environment}
    return {"env": {**environment, **image_view.ENVIRONMENT}, "preexec_fn": partial(_enter, image)}


def _enter(image: Path) -> None:
    try:
        image_view.enter(image)
    except OSError as error:  # subprocess would hide the cause
        os.write(2, f"the image's programs cannot be used: {error}\n".encode())
        os._exit(_CANNOT_RUN)


def ids_in(image: Path) -> tuple[int, int]:
    """Return the uid and gid of the image's user `ceph`: as in cephadm, the owner of its home."""
    home = (image / "var/lib/ceph").stat()
    return home.st_uid, home.st_gid


def ids(owner: str, path: str | Path = "") -> tuple[int, int]:
    """Return the ids of a user and of its group for a file. Raise KeyError if there are none.

    The image and the packages may have different ids for `ceph`.
    """
    if owner != "ceph" or not _is_read_in_container(path):
        with suppress(KeyError):
            return pwd.getpwnam(owner).pw_uid, grp.getgrnam(owner).gr_gid
    if owner == "ceph" and (stored := record().get("image")):
        return stored["uid"], stored["gid"]
    if owner == "ceph" and (image := root()):
        return ids_in(image)
    return pwd.getpwnam(owner).pw_uid, grp.getgrnam(owner).gr_gid


def _is_read_in_container(path: str | Path) -> bool:
    if path == CRASH_KEYRING:
        return bool(name())
    kinds = (kind.name for kind in daemon_types.TYPES.values() if kind.folder in Path(path).parts)
    return layout.is_of_container(path) or any(map(ceph_ansible_unit, kinds))
