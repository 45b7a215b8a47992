"""Finds the copies of BlueStore's label on a device.

Since Ceph 19 a large OSD has copies at 1, 10, 100 and 1000 GiB. If the start of a disk was
overwritten, only these copies show that the disk holds an OSD.
"""

from __future__ import annotations

import os
from dataclasses import dataclass
from typing import TYPE_CHECKING

from . import bluestore_label

if TYPE_CHECKING:
    from collections.abc import Iterator

POSITIONS = tuple(gib << 30 for gib in (1, 10, 100, 1000))


@dataclass(frozen=True)
class Copy:
    """A copy of BlueStore's label. `label` is None if the copy is damaged."""

    position: int
    label: bluestore_label.Label | None
    uuid: str

    def __str__(self) -> str:
        where = f"a copy of BlueStore's label at {self.position >> 30} GiB"
        if self.label is None:
            return f"{where}, which is damaged too"
        name = f"osd.{self.label.osd_id}" if self.label.osd_id >= 0 else "an unfinished OSD"
        fsid = self.label.fsid or "unknown"
        return f"{where} names {name}, uuid {self.label.osd_uuid}, of the cluster {fsid}"


def find(path: str) -> Iterator[Copy]:
    """Find the copies of the label on a device or file. Raise OSError if it cannot be read."""
    descriptor = os.open(path, os.O_RDONLY | os.O_CLOEXEC)
    try:
        for position in POSITIONS:
            block = os.pread(descriptor, bluestore_label.BLOCK, position)
            if block.startswith(bluestore_label.MAGIC):
                yield Copy(position, _parse_label(block), bluestore_label.uuid_of(block))
    finally:
        os.close(descriptor)


def _parse_label(block: bytes) -> bluestore_label.Label | None:
    try:
        return bluestore_label.parse(block)
    except bluestore_label.LabelError:
        return None
