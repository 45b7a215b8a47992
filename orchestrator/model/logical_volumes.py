"""Tells the logical volumes that exist for one OSD from those that an admin made."""

import re

_GENERATED = re.compile(r"/dev/ceph-[^/]{1,127}/osd-[a-z-]{2,9}-[0-9a-f-]{36}")


def is_generated(volume: str) -> bool:
    """Return whether ceph-volume or we created the volume with the path `/dev/GROUP/NAME`.

    A wipe deletes such a volume. It only empties an admin's volume, which a new OSD can then use.
    """
    return bool(_GENERATED.fullmatch(volume))
