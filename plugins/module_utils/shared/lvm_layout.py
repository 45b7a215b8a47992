"""The names and sizes of OSDs' logical volumes, shared by the planner and the host modules."""

from __future__ import annotations

import re

GENERATED_PATH = re.compile(r"/dev/ceph-[^/]{1,127}/osd-[a-z-]{2,9}-[0-9a-f-]{36}")
MIN_SIZE_FRACTION = 0.99
"""The smallest accepted fraction of a volume's wanted size. LVM reserves part of each device."""
WAL_MEGABYTES = 2048  # RocksDB keeps at most 1 GiB of log, and needs room to switch it


def is_generated(volume: str) -> bool:
    """Return whether ceph-volume or we created the volume with the path `/dev/GROUP/NAME`.

    A wipe deletes such a volume. It only empties an admin's volume, which a new OSD can then use.
    """
    return bool(GENERATED_PATH.fullmatch(volume))
