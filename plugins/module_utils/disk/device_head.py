"""Checks the start and the end of a device, to help decide whether the device is empty.

The first 4 MiB must be zeros. A search for known signatures is not enough, because it would
miss data such as a raw database, an unknown file system or a container with a hidden
header. A device passes this check after `ceph-volume lvm zap`, which clears more than 4 MiB.

The last MiB must be readable, because RAID, ZFS and GPT keep metadata there. If it is
unreadable, blkid and wipefs wrongly report a blank device.
"""

from __future__ import annotations

import errno
import os

SIZE = 4 << 20
END = 1 << 20
UNKNOWN = "data of no known kind"
_CHUNK = 1 << 18


def drop_cache(descriptor: int) -> None:
    """Drop the kernel's cached data of a device, so that the next read comes from the disk.

    The kernel keeps this cache while a program has the device open. The cache becomes stale if
    the disk is written in another way: through a second device path, from another host or
    through LVM.
    """
    os.posix_fadvise(descriptor, 0, 0, os.POSIX_FADV_DONTNEED)


def is_zero(path: str) -> bool:
    """Return whether the first 4 MiB are all zeros. Raise OSError if they cannot be read."""
    zeros = bytes(_CHUNK)
    with open(path, "rb", buffering=0) as stream:  # noqa: PTH123 - unbuffered
        for index in range(SIZE // _CHUNK):
            chunk = stream.read(_CHUNK)
            if index == 0 and not chunk:
                raise OSError(errno.EIO, "it gives no byte")
            if chunk != zeros[: len(chunk)]:
                return False
    return True


def check_end_readable(path: str) -> None:
    """Check that the last MiB of a device can be read. Raise OSError if any part cannot."""
    descriptor = os.open(path, os.O_RDONLY | os.O_CLOEXEC)
    try:
        size = os.lseek(descriptor, 0, os.SEEK_END)
        position = max(0, size - END)
        while position < size:
            chunk = os.pread(descriptor, min(_CHUNK, size - position), position)
            if not chunk:
                raise OSError(errno.EIO, f"its end cannot be read: nothing at byte {position}")
            position += len(chunk)
    finally:
        os.close(descriptor)


def clear(descriptor: int) -> None:
    """Write zeros over the first 4 MiB of a device.

    The caller must first make sure that this data may be deleted.
    """
    end = min(SIZE, os.lseek(descriptor, 0, os.SEEK_END))
    position = 0
    while position < end:
        zeros = bytes(min(_CHUNK, end - position))
        position += os.pwrite(descriptor, zeros, position)
    os.fsync(descriptor)
