"""Test how the start and the end of a device are read and cleared.

Only zeros count as blank. The end must be readable. Clearing changes only the start.
"""

import os
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import device_head


@pytest.mark.parametrize("size", [1, 4096, 4 << 20, 9 << 20])
def test_zeros_of_any_length_are_blank(tmp_path: Path, size: int) -> None:
    path = tmp_path / "disk"
    path.write_bytes(bytes(size))
    assert device_head.is_zero(str(path))


@pytest.mark.parametrize("size", [4096, 9 << 20])
def test_clearing_changes_only_the_start(tmp_path: Path, size: int) -> None:
    path = tmp_path / "disk"
    path.write_bytes(b"\xff" * size)
    descriptor = os.open(path, os.O_RDWR)
    device_head.clear(descriptor)
    os.close(descriptor)
    head = min(size, 4 << 20)
    assert path.read_bytes() == bytes(head) + b"\xff" * (size - head)


def test_a_missing_device_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError):
        device_head.is_zero(str(tmp_path / "none"))


@pytest.mark.parametrize("size", [0, 4096, 4 << 20, (4 << 20) + 512])
def test_a_readable_end(tmp_path: Path, size: int) -> None:
    path = tmp_path / "disk"
    path.write_bytes(b"\xff" * size)
    device_head.check_end_readable(str(path))


@pytest.mark.parametrize("broken", [(8 << 20) - 512, (7 << 20), (7 << 20) + 4096])
def test_an_end_that_cannot_be_read_is_an_error(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, broken: int
) -> None:
    """One bad sector anywhere in the last MiB of an 8 MiB disk must cause an error."""
    path = tmp_path / "disk"
    path.touch()
    os.truncate(path, 8 << 20)
    real_pread = os.pread

    def pread(descriptor: int, count: int, position: int) -> bytes:
        if position <= broken < position + count:
            raise OSError(5, "Input/output error")
        return real_pread(descriptor, count, position)

    monkeypatch.setattr(os, "pread", pread)
    with pytest.raises(OSError, match="Input/output error"):
        device_head.check_end_readable(str(path))


def test_an_end_without_data_is_an_error(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = tmp_path / "disk"
    path.write_bytes(bytes(4096))
    monkeypatch.setattr(os, "pread", lambda *_arguments: b"")
    with pytest.raises(OSError, match="its end cannot be read: nothing at byte 0"):
        device_head.check_end_readable(str(path))


def test_a_device_that_gives_no_byte_is_not_blank(tmp_path):
    (path := tmp_path / "disk").touch()
    with pytest.raises(OSError, match="no byte"):
        device_head.is_zero(str(path))
