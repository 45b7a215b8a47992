"""Identifies the host's current boot, and detects whether the host needs a reboot."""

from __future__ import annotations

import time
from contextlib import suppress
from pathlib import Path

_ROOT = Path("/")
_START_TIME_INDEX = 19


def pid1_start_ticks() -> str:
    """Return the start time of PID 1. It identifies a boot even if the host is a container."""
    with suppress(OSError, IndexError):
        fields_after_name = (_ROOT / "proc/1/stat").read_text().rpartition(")")[2].split()
        return fields_after_name[_START_TIME_INDEX]
    return ""


def wants_reboot() -> bool:
    """Return whether the host needs a reboot.

    That is the case if /run/reboot-required exists, as on Debian and Ubuntu, or if a kernel was
    installed after the last boot.
    """
    with suppress(OSError):
        if (_ROOT / "run/reboot-required").exists():
            return True
        booted = time.time() - time.clock_gettime(time.CLOCK_BOOTTIME)
        return any(kernel.lstat().st_ctime > booted for kernel in _ROOT.glob("boot/vmlinu[xz]-*"))
    return False
