"""Knows where Ceph's programs are on a host, and which unit runs a daemon."""

from __future__ import annotations

import re
import shutil
from pathlib import Path
from typing import TYPE_CHECKING

from ..common import child, daemon_types
from ..common.managed_file import HostError
from . import systemctl

if TYPE_CHECKING:
    from collections.abc import Iterable

MGR_MODULES = Path("/usr/share/ceph/mgr")
_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
_NICE = re.compile(rb'^CEPH_GIT_NICE_VER = "(\d[^"]*)"', re.MULTILINE)
_PRINTED = re.compile(r"ceph version (\S+)")
_HEAD = 8192
_SECONDS = 5.0


class PackagedUnits:
    """Ceph's programs and their systemd units come from packages."""

    def unit(self, kind: str, daemon_id: str) -> str:
        return daemon_types.by_name(kind).unit(daemon_id)

    def running(self, kind: str, ids: Iterable[str]) -> set[str]:
        """Return the ids of the daemons that run. Without systemd, as in a pod, none does."""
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

    def has_program(self, name: str) -> bool:
        return bool(shutil.which(name, path=_PATH))

    def mgr_modules(self) -> list[str]:
        """List the modules that a mgr on this host could load."""
        return sorted(path.parent.name for path in MGR_MODULES.glob("*/module.py"))

    def version(self, errors: list[str]) -> str:
        """Return the version of Ceph on this host, or "" if Ceph is missing or the version unknown.

        The fast way reads the version from the source of the `ceph` script. The fallback runs a
        daemon binary with `--version`, which takes 0.1 s.
        """
        script = shutil.which("ceph", path=_PATH)
        if script:
            with Path(script).open("rb") as text:
                found = _NICE.search(text.read(_HEAD))
            if found:
                return found.group(1).decode("ascii", "replace")
        try:
            return _version_from_binary()
        except (OSError, child.ChildGoneError) as error:
            errors.append(f"version of Ceph: {error}")
            return ""


def _version_from_binary() -> str:
    for program in ("ceph-osd", "ceph-mon", "ceph-mgr"):
        path = shutil.which(program, path=_PATH)
        if path:
            found = _PRINTED.search(child.run_with_timeout([path, "--version"], _SECONDS)[1])
            return found.group(1) if found else ""
    return ""


SUPERVISOR = PackagedUnits()
