"""BlueStore's lock shows that an OSD uses a device. Here another descriptor holds the lock."""

import fcntl
import os
import struct
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import device_lock


@pytest.fixture
def disk_file(tmp_path: Path) -> Path:
    """Return a file that stands for a disk."""
    (tmp_path / "sdb").write_bytes(b"data")
    return tmp_path / "sdb"


@pytest.fixture(params=["OFD", "flock"])
def osd_lock(request: pytest.FixtureRequest, disk_file: Path) -> Iterator[int]:
    """Take the lock that Ceph's KernelDevice::_lock takes, in new and old releases."""
    descriptor = os.open(disk_file, os.O_RDWR)
    if request.param == "OFD":
        whole = struct.pack("hhqqi4x", fcntl.F_WRLCK, os.SEEK_SET, 0, 0, 0)
        fcntl.fcntl(descriptor, fcntl.F_OFD_SETLK, whole)
    else:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    yield descriptor
    os.close(descriptor)


def test_a_free_device_is_opened(disk_file: Path) -> None:
    assert not device_lock.has_running_osd(str(disk_file))
    descriptor = device_lock.open_exclusively(str(disk_file))
    assert device_lock.has_running_osd(str(disk_file))
    os.close(descriptor)
    assert not device_lock.has_running_osd(str(disk_file))


@pytest.mark.usefixtures("osd_lock")
def test_a_device_with_a_running_osd_is_refused(disk_file: Path) -> None:
    assert device_lock.has_running_osd(str(disk_file))
    before = len(list(Path("/proc/self/fd").iterdir()))
    with pytest.raises(HostError, match="sdb: an OSD runs on it, so it is left alone"):
        device_lock.open_exclusively(str(disk_file))
    assert len(list(Path("/proc/self/fd").iterdir())) == before


def test_udevs_lock_is_not_taken_for_an_osd(disk_file: Path) -> None:
    udev = os.open(disk_file, os.O_RDONLY)
    fcntl.flock(udev, fcntl.LOCK_SH)
    assert not device_lock.has_running_osd(str(disk_file))
    os.close(device_lock.open_exclusively(str(disk_file)))
    os.close(udev)


def test_no_osd_runs_on_a_missing_device(tmp_path: Path) -> None:
    assert not device_lock.has_running_osd(str(tmp_path / "none"))


@pytest.mark.parametrize(
    ("number", "words"),
    [
        (16, "another program uses it, so it is left alone"),
        (30, "cannot be opened: Read-only file system"),
    ],
)
def test_errors_of_the_kernel(monkeypatch: pytest.MonkeyPatch, number: int, words: str) -> None:
    """`number` is an errno: 16 is EBUSY, and 30 is EROFS."""

    def refuse(*_arguments: object) -> int:
        raise OSError(number, os.strerror(number))

    monkeypatch.setattr(os, "open", refuse)
    with pytest.raises(HostError, match=words):
        device_lock.open_exclusively("/dev/sdb")


def test_a_device_that_cannot_be_locked_is_refused(
    disk_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(*_arguments: object) -> bytes:
        raise OSError(22, "Invalid argument")

    monkeypatch.setattr(fcntl, "fcntl", refuse)
    with pytest.raises(HostError, match="cannot be locked: Invalid argument"):
        device_lock.open_exclusively(str(disk_file))
    with pytest.raises(OSError, match="Invalid argument"):
        device_lock.has_running_osd(str(disk_file))


def test_an_encrypted_osd_runs_above_its_volume(tmp_path, monkeypatch):
    (tmp_path / "dm-1/holders/dm-7").mkdir(parents=True)
    monkeypatch.setattr(device_lock, "SYS_BLOCK", tmp_path)
    monkeypatch.setattr(device_lock, "has_running_osd", lambda device: device == "/dev/dm-7")
    assert device_lock.is_running_on_or_above("/dev/dm-1")
    assert not device_lock.is_running_on_or_above("/dev/dm-2")
