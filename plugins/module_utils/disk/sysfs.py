"""Lists block devices from sysfs, in lsblk's format. This is the fallback when lsblk hangs.

No device is opened here, so the content of the devices stays unknown.
"""

from __future__ import annotations

import os
import re
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

BLOCK = Path("/sys/class/block")
MOUNTS = Path("/proc/self/mountinfo")
SWAPS = Path("/proc/swaps")
_SECTOR = 512
_RAM = re.compile(r"ram\d+$")
_TYPE_BY_DM_UUID_PREFIX = {"CRYPT": "crypt", "LVM": "lvm", "mpath": "mpath", "part": "part"}
_SCSI_TYPE_CD_ROM = "5"


def tree() -> list[dict[str, Any]]:
    """List the disks. Each entry also lists the partitions and other devices on this disk."""
    mounts = _mounts()
    nodes = {name: _node(name, mounts) for name in _names()}
    nested: set[str] = set()
    for name, node in nodes.items():
        for upper in _partitions_and_holders(name):
            if upper in nodes:
                node["children"].append(nodes[upper])
                nested.add(upper)
    return [node for name, node in nodes.items() if name not in nested]


def _names() -> list[str]:
    try:
        return sorted(name for name in os.listdir(BLOCK) if not _RAM.match(name))  # noqa: PTH208
    except OSError:
        return []


def _partitions_and_holders(name: str) -> list[str]:
    """List the partitions and holders of a device."""
    folder = (BLOCK / name).resolve()
    partitions = [path.parent.name for path in sorted(folder.glob("*/partition"))]
    holders = [path.name for path in sorted(folder.glob("holders/*"))]
    return partitions + holders


def _node(name: str, mounts: Mapping[str, list[str]]) -> dict[str, Any]:
    folder = (BLOCK / name).resolve()
    major_minor = _read(folder / "dev")
    disk = folder.parent if (folder / "partition").exists() else folder
    mapper_name = _read(folder / "dm" / "name")
    return {
        "name": mapper_name or name,
        "kname": name.replace("!", "/"),  # sysfs writes a slash in a device's name as "!"
        "path": f"/dev/mapper/{mapper_name}" if mapper_name else f"/dev/{name.replace('!', '/')}",
        "type": _type(name, folder),
        "size": int(_read(folder / "size") or 0) * _SECTOR,
        "ro": _read(folder / "ro"),
        "rm": _read(disk / "removable"),
        "rota": _read(disk / "queue" / "rotational"),
        "model": _read(disk / "device" / "model"),
        "vendor": _read(disk / "device" / "vendor"),
        "serial": _read(disk / "device" / "serial"),
        "wwn": _read(disk / "wwid") or _read(disk / "device" / "wwid"),
        "maj:min": major_minor,
        "mountpoints": mounts.get(major_minor, []),
        "children": [],
    }


def _type(name: str, folder: Path) -> str:
    if (folder / "partition").exists():
        return "part"
    if (folder / "dm").is_dir():
        prefix = _read(folder / "dm" / "uuid").partition("-")[0]
        return _TYPE_BY_DM_UUID_PREFIX.get(re.sub(r"^part\d+$", "part", prefix), "dm")
    if (folder / "md").is_dir():
        return _read(folder / "md" / "level") or "md"
    if name.startswith("loop"):
        return "loop"
    return "rom" if _read(folder / "device" / "type") == _SCSI_TYPE_CD_ROM else "disk"


def _mounts() -> dict[str, list[str]]:
    """Map device numbers to their mount points; for swap space the mount point is [SWAP]."""
    mounts: dict[str, list[str]] = {}
    for line in _read(MOUNTS).splitlines():
        fields = line.split(" ")
        if len(fields) > 4:  # noqa: PLR2004 - device number and mount point are the 3rd and 5th
            mounts.setdefault(fields[2], []).append(fields[4])
    for line in _read(SWAPS).splitlines()[1:]:
        folder = BLOCK / os.path.basename(os.path.realpath(line.split(" ")[0]))  # noqa: PTH119
        mounts.setdefault(_read(folder / "dev"), []).append("[SWAP]")
    return mounts


def _read(path: Path) -> str:
    try:
        return path.read_bytes().decode("utf-8", "backslashreplace").strip()
    except OSError:
        return ""
