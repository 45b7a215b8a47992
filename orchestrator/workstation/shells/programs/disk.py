"""Reads the SMART health of disks (`smart DEVICE…`), or sets a locator LED (`on|off DEVICE`)."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

BLOCK = Path("/sys/class/block")
_TIMEOUT_SECONDS = 20


def _run(*command: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        command, capture_output=True, text=True, timeout=_TIMEOUT_SECONDS, check=False
    )


def smart(device: str) -> object:
    """Return smartctl's report. Ignore the exit code, which is also nonzero for a failing disk."""
    with suppress(OSError, ValueError, subprocess.TimeoutExpired):
        flags = ("--json", "--nocheck=standby", "--health", "--attributes", "--log=ssd")
        return json.loads(_run("smartctl", *flags, device).stdout)
    return {}


def light(state: str, device: str) -> str:
    """Set the light of the device's slot. Return why that failed, or ""."""
    disk = (BLOCK / Path(device).resolve().name).resolve()
    disk = disk.parent if (disk / "partition").exists() else disk
    for slot in disk.glob("device/enclosure_device:*/locate"):
        with suppress(OSError):
            slot.write_text("1" if state == "on" else "0")
            return ""
    why = "the kernel knows no slot of it. Install libstoragemgmt or ledmon, if the host has lights"
    led_pattern = "locate" if state == "on" else "locate_off"
    for command in (
        ("lsmcli", f"local-disk-ident-led-{state}", f"--path=/dev/{disk.name}"),
        # Without --listed-only, ledctl turns off the lights of all other disks.
        ("ledctl", "--listed-only", f"{led_pattern}=/dev/{disk.name}"),
    ):
        if shutil.which(command[0]):
            process = _run(*command)
            why = process.stderr.strip() or (
                f"{command[0]} has failed" if process.returncode else ""
            )
            if not why:
                break
    return why


if __name__ == "__main__":
    os.environ["PATH"] += ":/usr/local/sbin:/usr/sbin:/sbin"
    if sys.argv[1] != "smart":
        sys.exit(light(*sys.argv[1:]) or 0)
    with ThreadPoolExecutor(16) as pool:
        json.dump(dict(pool.map(lambda path: (path, smart(path)), sys.argv[2:])), sys.stdout)
