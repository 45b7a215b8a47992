"""Runs Ceph's programs with a time limit.

If a program is missing, the error names the package that has it.
"""

from __future__ import annotations

import os
import shlex
import shutil
import subprocess
from typing import TYPE_CHECKING

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import redact
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

_PATH = f"{os.environ.get('PATH', '')}:/usr/sbin:/usr/bin:/sbin:/bin"
_PACKAGES = {
    "ceph": "ceph-common",
    "crushtool": "ceph-base",
    "monmaptool": "ceph-base",
    "rados": "ceph-common",
    "rbd": "ceph-common",
    "ceph-bluestore-tool": "ceph-osd",
    "ceph-authtool": "ceph-common",
    "ceph-crash": "ceph-base",
    "ceph-volume": "ceph-volume (until Ceph 16 it is in ceph-osd)",
    "lvs": "lvm2",
    "pvs": "lvm2",
    "systemctl": "systemd",
    "udevadm": "udev (systemd-udev on Red Hat and its relatives)",
    "umount": "mount (util-linux on Red Hat and its relatives)",
    "wipefs": "util-linux",
}
_SHOWN_LINES = 12


class ProgramError(HostError):
    """A program failed.

    `output` is everything that the program printed. It may contain keys, so users must not see it.
    """

    def __init__(self, message: str, output: str) -> None:
        super().__init__(message)
        self.output = output


def require(programs: Iterable[str]) -> None:
    """Check that the programs are installed. Raise a HostError that names all missing ones."""
    missing = [name for name in programs if not shutil.which(name, path=_PATH)]
    if missing:
        packages = sorted({_PACKAGES.get(name, name) for name in missing})
        raise HostError(
            f"{', '.join(missing)} not found on {os.uname().nodename}: "
            f"install {', '.join(packages)}"
        )


def run(
    argv: Sequence[str],
    seconds: float,
    environment: Mapping[str, str] | None = None,
) -> str:
    """Run a program and return its stdout.

    Raise HostError if it fails. The error has the last lines of output, with Ceph keys hidden.
    """
    name = argv[0]
    require([name])
    try:
        done = subprocess.run(
            list(argv),
            check=False,
            capture_output=True,
            stdin=subprocess.DEVNULL,
            timeout=seconds,
            env=environment_with(environment or {}),
        )
    except subprocess.TimeoutExpired:
        raise HostError(f"{shlex.join(argv)}: not finished after {seconds:g} s") from None
    out, errors = (text.decode("utf-8", "replace") for text in (done.stdout, done.stderr))
    if done.returncode:
        said = last_output_lines(errors or out)
        raise ProgramError(f"{shlex.join(argv)}: rc {done.returncode}: {said}", out + errors)
    return out


def environment_with(environment: Mapping[str, str]) -> dict[str, str]:
    """Return this process's environment, with the given variables added or replaced.

    PATH also gets the system folders. The locale is C.UTF-8, so that output can be parsed.
    """
    return {**os.environ, "PATH": _PATH, "LC_ALL": "C.UTF-8", **environment}


def last_output_lines(text: str) -> str:
    lines = [line for line in text.strip().splitlines() if line.strip()]
    return redact.redact("\n".join(lines[-_SHOWN_LINES:]))
