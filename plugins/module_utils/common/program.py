"""Runs Ceph's programs with a time limit.

If a program is missing, the error names the package that has it.
"""

from __future__ import annotations

import json
import os
import shlex
import shutil
import subprocess
import time
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from ..shared import redact
from . import host_image
from .managed_file import HostError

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
    "ceph-objectstore-tool": "ceph-osd",
    "ceph-kvstore-tool": "ceph-base",
    "ceph-monstore-tool": "ceph-mon",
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
_CLIENTS = ("rados", "radosgw-admin", "rbd")
"""These programs hang if they write to a full pool. radosgw-admin always writes at startup."""
_SLOW_SECONDS = 10.0
_SUBCOMMANDS_OK_WHEN_FULL = frozenset({"ls", "rm", "mv"})
"""These subcommands of rados and rbd work in a full pool, so a long run time is no hang."""
_CLUSTER_FULL_MESSAGE = (
    "the cluster is full (OSD_FULL), so this would wait for ever. Add disks, delete data, or "
    "raise spec.storage.fullRatio a little"
)


class ProgramError(HostError):
    """A program failed.

    `output` is everything that the program printed. It may contain keys, so users must not see it.
    """

    def __init__(self, message: str, output: str) -> None:
        super().__init__(message)
        self.output = output


def require(programs: Iterable[str]) -> None:
    """Check that the programs are installed. Raise a HostError that names all missing ones."""
    missing = [name for name in programs if not _is_present(name)]
    if missing and host_image.root_for_program(missing[0]):
        raise HostError(f"the image {host_image.name()} lacks {', '.join(missing)}")
    if missing:
        packages = sorted({_PACKAGES.get(name, name) for name in missing})
        raise HostError(
            f"{', '.join(missing)} not found on {os.uname().nodename}: "
            f"install {', '.join(packages)}"
        )


def _is_present(name: str) -> bool:
    image = host_image.root_for_program(name)
    return host_image.has_program(image, name) if image else bool(shutil.which(name, path=_PATH))


def run(
    argv: Sequence[str],
    seconds: float,
    environment: Mapping[str, str] | None = None,
) -> str:
    """Run a program and return its stdout.

    Raise HostError if it fails. The error has the last lines of output, with Ceph keys hidden.
    """
    require(argv[:1])
    with _start(argv, environment) as process:
        try:
            raw_out, raw_errors = _wait(process, argv, seconds)
        finally:
            process.kill()
    out = raw_out.decode("utf-8", "replace")
    errors = raw_errors.decode("utf-8", "replace")
    if process.returncode:
        last_lines = last_output_lines(errors or out)
        raise ProgramError(
            f"{shlex.join(argv)}: rc {process.returncode}: {last_lines}", out + errors
        )
    return out


def _start(argv: Sequence[str], environment: Mapping[str, str] | None) -> subprocess.Popen[bytes]:
    try:
        return subprocess.Popen(
            list(argv),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            **start_options(argv[0], environment),
        )
    except (OSError, ValueError) as error:  # such as for an argument with NUL, or a very long one
        raise HostError(f"{argv[0]} could not be started: {error}") from error


def _wait(
    process: subprocess.Popen[bytes], argv: Sequence[str], seconds: float
) -> tuple[bytes, bytes]:
    """Wait for the program's stdout and stderr. Raise HostError on timeout.

    A program that writes to the cluster is also given up early if the cluster is full.
    """
    deadline = time.monotonic() + seconds
    may_hang_when_full = argv[0] == "radosgw-admin" or (
        argv[0] in _CLIENTS and _SUBCOMMANDS_OK_WHEN_FULL.isdisjoint(argv)
    )
    while True:
        with suppress(subprocess.TimeoutExpired):
            return process.communicate(timeout=min(deadline - time.monotonic(), _SLOW_SECONDS))
        if time.monotonic() >= deadline:
            raise HostError(f"{shlex.join(argv)}: not finished after {seconds:g} s")
        if may_hang_when_full and _stays_full() and process.poll() is None:
            raise HostError(f"{shlex.join(argv)}: {_CLUSTER_FULL_MESSAGE}")


def _stays_full() -> bool:
    """Return whether an OSD is full, and no backfill or recovery is running to free space."""
    try:
        status = json.loads(run(["ceph", "status", "--format", "json"], _SLOW_SECONDS))
    except (HostError, ValueError):
        return False
    states = "+".join(pgs["state_name"] for pgs in status["pgmap"].get("pgs_by_state", ()))
    is_data_moving = "backfilling" in states or "recovering" in states
    return "OSD_FULL" in status["health"]["checks"] and not is_data_moving


def start_options(name: str, environment: Mapping[str, str] | None = None) -> dict[str, Any]:
    """Return the arguments for `subprocess`, for a caller that cannot use `run`."""
    return host_image.start_options(name, environment_with(environment or {}))


def environment_with(environment: Mapping[str, str]) -> dict[str, str]:
    """Return this process's environment, with the given variables added or replaced.

    PATH also gets the system folders. The locale is C.UTF-8, so that output can be parsed.
    """
    return {**os.environ, "PATH": _PATH, "LC_ALL": "C.UTF-8", **environment}


def last_output_lines(text: str) -> str:
    lines = [line for line in text.strip().splitlines() if line.strip()]
    return redact.redact("\n".join(lines[-_SHOWN_LINES:]))
