"""Identifies the host's current boot, and detects whether the host needs a reboot."""

from __future__ import annotations

import time
from contextlib import suppress
from pathlib import Path

_ROOT = Path("/")


def ticks() -> str:
    """Return when init started. In a container, only this changes with a reboot."""
    with suppress(OSError, IndexError):
        return (_ROOT / "proc/1/stat").read_text().rpartition(")")[2].split()[19]
    return ""


def wants_reboot() -> bool:
    """Return whether the host needs a reboot.

    Debian and its relatives create a file for that. A kernel installed since the boot counts too.
    """
    with suppress(OSError):
        if (_ROOT / "run/reboot-required").exists():
            return True
        booted = time.time() - time.clock_gettime(time.CLOCK_BOOTTIME)
        return any(kernel.lstat().st_ctime > booted for kernel in _ROOT.glob("boot/vmlinu[xz]-*"))
    return False
