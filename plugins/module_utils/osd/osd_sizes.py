"""Tells whether a device of an OSD has grown since the OSD started.

The program `ceph-osd-grow` writes the sizes down at each start, also if it fails. So one restart
always ends the difference, and an OSD never restarts again and again.
"""

from __future__ import annotations

import json
from pathlib import Path

FOLDER = Path("/run/ceph-orchestrator")
LEAST = 128 << 20
_SECTOR = 512


def compare(osd_id: str) -> tuple[bool, str]:
    """Return whether a device has grown, and why the OSD could not grow at its last start."""
    try:
        noted = json.loads((FOLDER / f"osd.{osd_id}.sizes").read_text("utf-8"))
        more = [_size(device) - size for device, size in noted["sizes"].items()]
    except (OSError, ValueError, KeyError):  # not started by us, or the device is gone
        return False, ""
    return max(more, default=0) >= LEAST, str(noted.get("error", ""))


def _size(device: str) -> int:
    return int(Path(device, "size").read_text("utf-8")) * _SECTOR
