"""Creates the logical volumes of a new OSD: for its data, its database and its WAL.

ceph-volume can create the volumes too, but each release does it differently:

- Ceph 16 and 18 find no free space on a device that already has database volumes.
- Ceph 20 ignores a database on a partition, and gives a WAL only to the last OSD of a disk.

All releases work with existing volumes. We use the same volume names as ceph-volume, so
Ceph's own tools treat the volumes as usual.
"""

from __future__ import annotations

import json
import os
import uuid
from dataclasses import dataclass
from typing import TYPE_CHECKING

from ..common import program
from ..common.managed_file import HostError
from ..disk import blank
from ..shared import lvm_layout

if TYPE_CHECKING:
    from pathlib import Path

_SECONDS = 120.0
_MIB = 1 << 20
_FIELDS = "pv_name,vg_name,vg_extent_size,pv_pe_count,pv_pe_alloc_count"


@dataclass(frozen=True)
class DeviceShare:
    """The part of a device that each new OSD gets.

    - `kind`: `block`, `db` or `wal`
    - `size`: the size of the part in bytes. If it is 0, the device is divided into `slots` parts.
    - `volume`: the name (`vg/lv`) if the device is a logical volume. The OSD then gets the
      whole volume.
    """

    kind: str
    device: str
    slots: int = 1
    size: int = 0
    volume: str = ""


@dataclass(frozen=True)
class VolumeGroup:
    """The LVM volume group on a device.

    `total` and `free` are numbers of LVM extents. They count only the extents on this device.
    """

    name: str
    extent: int
    total: int
    free: int


def find_group(device: str) -> VolumeGroup | None:
    options = ["--reportformat", "json", "--units", "b", "--nosuffix", "--options", _FIELDS]
    for row in json.loads(program.run(["pvs", *options], _SECONDS))["report"][0]["pv"]:
        if row["vg_name"] and blank.resolve(row["pv_name"]) == blank.resolve(device):
            total = int(row["pv_pe_count"])
            free = total - int(row["pv_pe_alloc_count"])
            return VolumeGroup(row["vg_name"], int(row["vg_extent_size"]), total, free)
    return None


def check_room(share: DeviceShare, device_size: int, count: int) -> None:
    """Raise HostError if the device has no room for `count` more volumes."""
    if share.volume:
        return
    group = find_group(share.device)
    free = group.free * group.extent if group else device_size
    total = group.total * group.extent if group else device_size
    volume_size = share.size or total // share.slots
    if free < volume_size * (count - 1 + lvm_layout.MIN_SIZE_FRACTION):
        needed = f"{count} x {volume_size // _MIB} MiB"
        raise HostError(f"it has {free // _MIB} MiB free, and the new volumes need {needed}")


def ensure_volume(share: DeviceShare, osd_uuid: str, output: Path) -> str:
    """Create a logical volume for one OSD, and return its name as `vg/lv`.

    If the device is already a logical volume, create nothing and return the device's name.
    """
    if share.volume:
        return share.volume
    group = find_group(share.device) or _create_group(share.device, output)
    wanted = share.size // group.extent if share.size else group.total // share.slots
    # The last volume may be a little smaller, because LVM's own metadata takes some space.
    almost_fits = wanted * lvm_layout.MIN_SIZE_FRACTION <= group.free < wanted
    extents = group.free if almost_fits else wanted
    name = f"osd-{share.kind}-{osd_uuid}"
    _run(["lvcreate", "--yes", "-l", str(extents), "-n", name, group.name, share.device], output)
    return f"{group.name}/{name}"


def _create_group(device: str, output: Path) -> VolumeGroup:
    _run(["vgcreate", "--yes", f"ceph-{uuid.uuid4()}", device], output)
    group = find_group(device)
    if group is None:
        raise HostError(f"LVM does not list the new volume group on {device}")
    return group


def _run(command: list[str], output: Path) -> None:
    """Log an LVM command to the file `output` in ceph-volume's format, and then run it.

    After an interruption, the cleanup reads this file to find the volumes to remove.
    """
    with output.open("a", encoding="utf-8") as stream:
        output.chmod(0o600)
        stream.write(f"Running command: {' '.join(command)}\n")
        stream.flush()
        os.fsync(stream.fileno())
    program.run(command, _SECONDS)
