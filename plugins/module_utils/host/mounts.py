"""Finds the mounts on or below a folder in /proc/self/mounts."""

from __future__ import annotations

import re
from pathlib import Path
from typing import NamedTuple

from ..common import program

MOUNTS = Path("/proc/self/mounts")
_SECONDS = 30.0
_ESCAPED = re.compile(r"\\([0-7]{3})")


class Mount(NamedTuple):
    folder: str
    kind: str


def observe() -> list[Mount]:
    """List all mounts, the oldest first."""
    rows = (line.split() for line in MOUNTS.read_text("utf-8", "surrogateescape").splitlines())
    return [Mount(_unescape_path(fields[1]), fields[2]) for fields in rows if len(fields) > 2]  # noqa: PLR2004


def _unescape_path(text: str) -> str:
    return _ESCAPED.sub(lambda match: chr(int(match.group(1), 8)), text)


def is_tmpfs(folder: str) -> bool:
    """Return whether a tmpfs is mounted on the folder. Its content is then lost at reboot."""
    kinds = [mount.kind for mount in observe() if mount.folder == folder]
    return bool(kinds) and kinds[-1] == "tmpfs"


def mount_points_in(folder: str) -> list[str]:
    """List what is mounted on the folder or anywhere inside it."""
    prefix = f"{folder.rstrip('/')}/"
    return [mount.folder for mount in observe() if f"{mount.folder}/".startswith(prefix)]


def unmount(folder: str) -> None:
    program.run(["umount", folder], _SECONDS)
