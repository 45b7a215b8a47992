"""Detects whether an OSD's device has grown since the OSD started.

At each start of an OSD, the program `ceph-osd-grow` expands the OSD and saves the device's size.
This module compares the saved size with the current size.

The size is saved even if the expansion fails. Otherwise we would restart the OSD again and again.
"""

from __future__ import annotations

import json
from pathlib import Path

FOLDER = Path("/run/ceph-orchestrator")
MIN_GROWTH_BYTES = 128 << 20
_SECTOR = 512


def check_growth(osd_id: str) -> tuple[bool, str]:
    """Compare the sizes of an OSD's devices with their sizes at the OSD's last start.

    Return a pair. The first value is true if a device has grown. The second value is the
    error message if the OSD failed to grow at its last start, or else "".
    """
    try:
        saved = json.loads((FOLDER / f"osd.{osd_id}.sizes").read_text("utf-8"))
        growth = [_size(device) - size for device, size in saved["sizes"].items()]
    except (OSError, ValueError, KeyError):  # not started by us, or the device is gone
        return False, ""
    return max(growth, default=0) >= MIN_GROWTH_BYTES, str(saved.get("error", ""))


def _size(device: str) -> int:
    return int(Path(device, "size").read_text("utf-8")) * _SECTOR
