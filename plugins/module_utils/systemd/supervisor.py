"""Locates Ceph's programs on a host, and finds the systemd unit of each daemon."""

from __future__ import annotations

import os
import re
import shutil
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from ..common import child, host_image, image_view, layout
from ..common.managed_file import HostError
from . import systemctl

if TYPE_CHECKING:
    from collections.abc import Iterable

MGR_MODULES = "usr/share/ceph/mgr"
_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
_VERSION_IN_SCRIPT = re.compile(rb'^CEPH_GIT_NICE_VER = "(\d[^"]*)"', re.MULTILINE)
_VERSION_IN_OUTPUT = re.compile(r"ceph version (\S+)")
_SCRIPT_HEAD_BYTES = 8192
"""How many bytes at the start of the `ceph` script are searched."""
_SECONDS = 5.0


class Units:
    """Finds and controls the systemd units of daemons, whether from packages or containers."""

    def unit(self, kind: str, daemon_id: str) -> str:
        return layout.find_daemon(kind, daemon_id).unit

    def running(self, kind: str, ids: Iterable[str]) -> set[str]:
        """Return the ids of the running daemons. Without systemd, as in a pod, the set is empty."""
        units = {daemon_id: self.unit(kind, daemon_id) for daemon_id in ids}
        try:
            states = systemctl.show(list(units.values()))
        except HostError:
            if systemctl.is_systemd_running():
                raise
            return set()
        return {daemon_id for daemon_id, unit in units.items() if states[unit].running}

    def restart(self, kind: str, daemon_id: str, seconds: float) -> None:
        systemctl.restart([self.unit(kind, daemon_id)], seconds=seconds)

    def log_command(self, kind: str, daemon_id: str) -> str:
        return f"journalctl -u {self.unit(kind, daemon_id).removesuffix('.service')}"

    def version(self, errors: list[str]) -> str:
        """Return the installed Ceph version, which a daemon runs after it is upgraded."""
        return Programs(host_image.mounted_root()).version(errors)


@dataclass(frozen=True)
class Programs:
    """Looks up Ceph's programs in the mounted container `image`, or on the host if it is None."""

    image: Path | None = None

    @property
    def root(self) -> Path:
        return self.image or Path("/")

    def path_of(self, name: str) -> str:
        for folder in _PATH.split(":"):
            path = self._in_folder(self.root / folder.lstrip("/"), name)
            # Skip a link to our wrapper script, which only runs the program from the image.
            if path and os.path.realpath(path) != image_view.PROGRAM:
                return path
        return ""

    def _in_folder(self, folder: Path, name: str) -> str | None:
        """Return the program's path if it is in the folder.

        In an image, accept a symlink even if its target is missing on the host. In Ceph 21,
        ceph-osd is such a link.
        """
        is_link = self.image and (folder / name).is_symlink()
        return str(folder / name) if is_link else shutil.which(name, path=folder)

    def mgr_modules(self) -> list[str]:
        return sorted(path.parent.name for path in (self.root / MGR_MODULES).glob("*/module.py"))

    def version(self, errors: list[str]) -> str:
        """Return the version of Ceph, or "" if Ceph is missing or the version unknown.

        The fast way reads the version from the source of the `ceph` script. The fallback runs a
        daemon binary with `--version`, which takes 0.1 s.
        """
        script = self.path_of("ceph")
        if script:
            with Path(script).open("rb") as text:
                match = _VERSION_IN_SCRIPT.search(text.read(_SCRIPT_HEAD_BYTES))
            if match:
                return match.group(1).decode("ascii", "replace")
        try:
            return "" if self.image else _version_from_binary()
        except (OSError, child.ChildGoneError) as error:
            errors.append(f"version of Ceph: {error}")
            return ""


def _version_from_binary() -> str:
    for program in ("ceph-osd", "ceph-mon", "ceph-mgr"):
        path = shutil.which(program, path=_PATH)
        if path:
            match = _VERSION_IN_OUTPUT.search(
                child.run_with_timeout([path, "--version"], _SECONDS)[1]
            )
            return match.group(1) if match else ""
    return ""


SUPERVISOR = Units()
