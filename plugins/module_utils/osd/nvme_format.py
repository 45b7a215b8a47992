"""Prevents ceph-volume from erasing the other namespaces of an NVMe drive.

Newer versions run `nvme format --force` on a namespace before they create a raw OSD on it. Some
controllers can only format all their namespaces together, and nvme-cli then erases them all.
"""

from __future__ import annotations

import json
import re
import subprocess
from pathlib import Path

from ..common import program
from ..common.managed_file import HostError

_SECONDS = 30.0
_SYS = Path("/sys/class/block")
_NAMESPACE = re.compile(r"(nvme[0-9]{1,9}n)[0-9]{1,10}")
_FORMATTER = "/usr/lib/python3*/*-packages/ceph_volume/util/nvme.py"
_ALL_NAMESPACES = 1  # a bit of the controller's Format NVM Attributes


def check(device: str) -> None:
    """Raise HostError if creating a raw OSD on this device could erase other namespaces."""
    if (others := _other_namespaces(device)) and _may_format_all(device):
        raise HostError(
            f"ceph-volume would run `nvme format`, which on this drive can erase "
            f"{', '.join(others)} too; make a partition or a logical volume on it, and name that"
        )


def _other_namespaces(device: str) -> list[str]:
    match = _NAMESPACE.fullmatch(Path(device).name)
    if not match:
        return []
    names = {path.name for path in _SYS.glob(f"{match[1]}*")} - {match[0]}
    return sorted(filter(_NAMESPACE.fullmatch, names))


def _may_format_all(device: str) -> bool:
    """Return whether ceph-volume's `nvme format` would erase all namespaces of the drive.

    The check runs where ceph-volume runs, which may be in an image. If it fails, assume yes.
    """
    script = (
        f"if ls {_FORMATTER} >&2 && command -v nvme >&2; "
        """then nvme id-ctrl --output-format=json "$0"; else echo '{"fna": 0}'; fi"""
    )
    try:
        result = subprocess.run(
            ["sh", "-c", script, device],
            capture_output=True,
            timeout=_SECONDS,
            check=True,
            **program.start_options("ceph-volume"),
        )
        return bool(json.loads(result.stdout)["fna"] & _ALL_NAMESPACES)
    except (subprocess.SubprocessError, LookupError, TypeError, ValueError):
        return True
