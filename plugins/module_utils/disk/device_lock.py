"""Tests and acquires BlueStore's device locks. A locked device shows that an OSD is running.

Opening the device with O_EXCL does not detect every OSD. Depending on the Ceph release, an OSD may
instead take an OFD (open file description) lock or an exclusive flock. So we test these locks too.

We take only a shared flock, because udev may hold a shared flock at the same time.
"""

from __future__ import annotations

import contextlib
import errno
import fcntl
import os
import struct
from pathlib import Path

from ..common.managed_file import HostError

# Some Python versions lack these two constants in `fcntl`.
_F_OFD_GETLK = 36
_F_OFD_SETLK = 37
SYS_BLOCK = Path("/sys/class/block")
_FLOCK = struct.Struct("hhqqi4x")  # struct flock: type, whence, start, length, pid
_LOCKED_ERRNOS = frozenset({errno.EAGAIN, errno.EACCES})


def open_exclusively(device: str) -> int:
    """Open a device exclusively for writing. Raise HostError if another program uses it."""
    try:
        descriptor = os.open(device, os.O_RDWR | os.O_EXCL | os.O_CLOEXEC)
    except OSError as error:
        if error.errno == errno.EBUSY:
            raise HostError(f"{device}: another program uses it, so it is left alone") from None
        raise HostError(f"{device}: cannot be opened: {error.strerror}") from None
    try:
        _lock(descriptor, device)
    except BaseException:
        os.close(descriptor)
        raise
    return descriptor


def _lock(descriptor: int, device: str) -> None:
    """Take the locks that an OSD would need. Closing the descriptor releases them."""
    try:
        fcntl.fcntl(descriptor, _F_OFD_SETLK, _whole_device_lock())
        fcntl.flock(descriptor, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except OSError as error:
        if error.errno in _LOCKED_ERRNOS:
            raise HostError(f"{device}: an OSD runs on it, so it is left alone") from None
        raise HostError(f"{device}: cannot be locked: {error.strerror}") from None


def is_locked_by_others(descriptor: int) -> bool:
    """Return whether another process holds BlueStore's locks on the open device."""
    answer = fcntl.fcntl(descriptor, _F_OFD_GETLK, _whole_device_lock())
    if _FLOCK.unpack(answer)[0] != fcntl.F_UNLCK:
        return True
    try:
        fcntl.flock(descriptor, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except BlockingIOError:
        return True
    fcntl.flock(descriptor, fcntl.LOCK_UN)
    return False


def has_running_osd(device: str) -> bool:
    """Return whether an OSD runs on this device. Return false if the device is missing."""
    with contextlib.suppress(FileNotFoundError):
        descriptor = os.open(device, os.O_RDONLY | os.O_CLOEXEC)
        try:
            return is_locked_by_others(descriptor)
        finally:
            os.close(descriptor)
    return False


def is_running_on_or_above(device: str) -> bool:
    """Return whether an OSD runs on this device, or on a dm-crypt device on top of it."""
    holders = SYS_BLOCK.glob(f"{Path(device).resolve().name}/holders/*")
    return has_running_osd(device) or any(
        has_running_osd(f"/dev/{holder.name}") for holder in holders
    )


def _whole_device_lock() -> bytes:
    return _FLOCK.pack(fcntl.F_WRLCK, os.SEEK_SET, 0, 0, 0)
