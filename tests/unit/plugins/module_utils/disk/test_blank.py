"""A device may be written only if every check says that it is blank.

Each test makes one of the checks fail.

`encode_label()` returns the BlueStore label of the OSD UUID in the cluster FSID, and
`encode_label({})` one without metadata.
"""

import json
import os
import re
import stat
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import child, program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import (
    blank,
    device_head,
    device_lock,
)

from tests.meeting import wait_for_all_processes
from tests.unit.plugins.module_utils.disk.test_bluestore_label import FSID, OSD_UUID, encode_label

GIB = 1 << 30


class FakeDevice:
    """One device, stored as a sparse file, and what the programs report about it."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.node: dict[str, Any] = {"name": str(path), "type": "disk", "size": 2 * GIB}
        self.signatures: list[str | None] = []
        self.parent_signatures: list[str | None] = []  # Those of /dev/sda, if this is a partition.
        with path.open("wb") as stream:
            stream.truncate(2 * GIB)

    def write(self, position: int, block: bytes) -> None:
        with self.path.open("r+b") as stream:
            stream.seek(position)
            stream.write(block)

    def run(self, argv: list[str], _seconds: float) -> str:
        """Answer as lsblk or wipefs would."""
        if argv[0] == "lsblk":
            return json.dumps({"blockdevices": [self.node]})
        signatures = self.parent_signatures if argv[-1] == "/dev/sda" else self.signatures
        return json.dumps({"signatures": [{"type": signature} for signature in signatures]})

    def reason(self, *, allow_loop: bool = False) -> str:
        """Return why the device may not be written, or "" if it is blank."""
        return blank.refusal_reason(blank.inspect_device(str(self.path)), allow_loop=allow_loop)


def inspect_in_process(
    paths: Iterable[str], inspect: Callable[[str], blank.Inspection], _seconds: float, _at_once: int
) -> dict[str, blank.Inspection]:
    """Inspect the devices in this process, not in child processes, so that mocks apply."""
    return {path: inspect(path) for path in paths}


@pytest.fixture
def blank_device(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> FakeDevice:
    """Return a blank device that nobody uses. Its file counts as a block device."""
    device = FakeDevice(tmp_path / "sdb")
    monkeypatch.setattr(program, "run", device.run)
    monkeypatch.setattr(child, "call_for_each", inspect_in_process)
    monkeypatch.setattr(stat, "S_ISBLK", stat.S_ISREG)
    monkeypatch.setattr(blank, "_is_in_use", lambda _device: False)
    return device


@pytest.mark.parametrize("kind", ["disk", "part", "mpath", "crypt", "linear", "lvm"])
def test_a_blank_device(blank_device: FakeDevice, kind: str) -> None:
    blank_device.node["type"] = kind
    assert blank_device.reason() == ""


@pytest.mark.parametrize(
    ("fields", "reason_pattern"),
    [
        ({"type": "rom"}, "its type is rom"),
        ({"type": None}, "its type is unknown"),
        ({"type": "loop"}, "it is a loop device"),
        ({"size": 0}, "its size is 0"),
        ({"ro": True}, "it is read-only"),
        ({"ro": "1"}, "it is read-only"),
        ({"mountpoint": "/srv"}, "it is mounted on /srv"),
        ({"children": [{"name": "sdb1"}]}, "it has partitions or holders: sdb1"),
        ({"fstype": "xfs"}, "it holds xfs"),
        ({"pttype": "gpt"}, r"it holds a partition table \(gpt\)"),
        ({"type": "part", "pttype": "atari"}, r"it holds a partition table \(atari\)"),
    ],
)
def test_reasons_that_lsblk_reports(
    blank_device: FakeDevice, fields: dict[str, Any], reason_pattern: str
) -> None:
    blank_device.node.update(fields)
    assert re.search(reason_pattern, blank_device.reason())


def test_a_partition_may_be_blank_on_a_disk_with_a_table(blank_device: FakeDevice) -> None:
    blank_device.node.update(type="part", pttype="gpt")
    assert blank_device.reason() == ""
    blank_device.signatures = ["gpt"]
    assert blank_device.reason() == "it holds gpt"


@pytest.mark.parametrize(
    "signature", ["linux_raid_member", "zfs_member", "crypto_LUKS", "LVM2_member", "dos", None]
)
def test_reasons_in_the_content(blank_device: FakeDevice, signature: str | None) -> None:
    blank_device.signatures = [signature]
    assert blank_device.reason() == f"it holds {signature or 'an unknown signature'}"


def test_data_without_a_signature_is_not_blank(blank_device: FakeDevice) -> None:
    blank_device.write(128 << 10, b"a database on a raw disk")
    assert blank_device.reason() == "it holds data of no known kind in its first 4 MiB"


def test_an_end_that_cannot_be_read_is_not_blank(
    blank_device: FakeDevice, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A device is not blank if its end cannot be read.

    A RAID or ZFS may have its only signature there. wipefs does not report that it could
    not read the end.
    """

    def fail(_path: str) -> None:
        raise OSError(5, "Input/output error")

    monkeypatch.setattr(device_head, "check_end_readable", fail)
    assert blank_device.reason() == "it cannot be read: [Errno 5] Input/output error"


def test_loop_devices_only_when_allowed(blank_device: FakeDevice) -> None:
    blank_device.node["type"] = "loop"
    assert blank_device.reason(allow_loop=True) == ""


def test_an_osd(blank_device: FakeDevice) -> None:
    blank_device.write(0, encode_label())
    assert blank_device.reason() == f"it holds the OSD {OSD_UUID} of the cluster {FSID}"
    blank_device.write(0, encode_label({}))
    assert "of no cluster" in blank_device.reason()


def test_a_damaged_label_is_not_blank(blank_device: FakeDevice) -> None:
    blank_device.write(0, encode_label()[:100])
    assert "cannot be read: the BlueStore label is damaged" in blank_device.reason()


def test_an_osd_whose_first_label_is_overwritten(blank_device: FakeDevice) -> None:
    blank_device.write(GIB, encode_label())
    assert "holds an OSD whose head is damaged" in blank_device.reason()


def test_a_device_that_another_program_uses(
    blank_device: FakeDevice, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(blank, "_is_in_use", lambda _device: True)
    assert "another program uses it" in blank_device.reason()


def test_a_false_partition_inside_an_osd(
    blank_device: FakeDevice, monkeypatch: pytest.MonkeyPatch
) -> None:
    disk = blank_device.path.parent / "whole"
    disk.write_bytes(encode_label())
    monkeypatch.setattr(
        blank, "_label_of_disk", lambda _device: blank.bluestore_label.read(str(disk))
    )
    blank_device.node["type"] = "part"
    assert blank_device.reason() == f"it holds the OSD {OSD_UUID} of the cluster {FSID}"


def make_sdb_a_partition(blank_device: FakeDevice, monkeypatch: pytest.MonkeyPatch) -> None:
    """Make sdb a partition of sda, as sysfs shows it."""
    sysfs = blank_device.path.parent / "sys"
    (sysfs / "devices" / "sda" / "sdb").mkdir(parents=True)
    (sysfs / "devices" / "sda" / "sdb" / "partition").write_text("2\n")
    (sysfs / "sdb").symlink_to(sysfs / "devices" / "sda" / "sdb")
    monkeypatch.setattr(blank, "_SYS", sysfs)
    monkeypatch.setattr(blank, "_label_of_disk", lambda _device: None)
    blank_device.node["type"] = "part"


@pytest.mark.parametrize(
    ("on_the_disk", "reason"),
    [
        (["gpt", "PMBR"], ""),
        (["dos"], ""),
        (["linux_raid_member", "gpt"], "the disk around it holds linux_raid_member"),
        (["zfs_member", "gpt", "zfs_member"], "the disk around it holds zfs_member"),
        ([None], "the disk around it holds an unknown signature"),
    ],
)
def test_a_blank_partition_of_a_disk_that_is_in_use_as_a_whole(
    blank_device: FakeDevice,
    monkeypatch: pytest.MonkeyPatch,
    on_the_disk: list[str | None],
    reason: str,
) -> None:
    make_sdb_a_partition(blank_device, monkeypatch)
    blank_device.parent_signatures = on_the_disk
    assert blank_device.reason() == reason


def test_a_partition_of_a_disk_that_cannot_be_read(
    blank_device: FakeDevice, monkeypatch: pytest.MonkeyPatch
) -> None:
    make_sdb_a_partition(blank_device, monkeypatch)

    def run(argv: list[str], seconds: float) -> str:
        if argv[-1] == "/dev/sda":
            raise HostError("wipefs: rc 1")
        return blank_device.run(argv, seconds)

    monkeypatch.setattr(program, "run", run)
    assert blank_device.reason() == "it cannot be read: wipefs: rc 1"


def test_an_unreadable_device_is_not_blank(
    blank_device: FakeDevice, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(_argv: list[str], _seconds: float) -> str:
        raise HostError("wipefs: rc 1")

    monkeypatch.setattr(program, "run", fail)
    assert blank_device.reason() == "it cannot be read: wipefs: rc 1"


def test_a_missing_device(blank_device: FakeDevice) -> None:
    blank_device.path.unlink()
    assert blank_device.reason() == "it does not exist"


def test_a_device_that_hangs(blank_device: FakeDevice, monkeypatch: pytest.MonkeyPatch) -> None:
    def hang(paths: Iterable[str], *_arguments: object) -> dict[str, TimeoutError]:
        return dict.fromkeys(paths, TimeoutError("no answer within 60 s"))

    monkeypatch.setattr(child, "call_for_each", hang)
    assert blank_device.reason() == "it cannot be read: no answer within 60 s"


def test_devices_are_examined_at_the_same_time(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    def inspect(path: str) -> blank.Inspection:
        wait_for_all_processes(tmp_path, Path(path).name, 3)
        return blank.Inspection(path)

    monkeypatch.setattr(blank, "_inspect_device", inspect)
    inspections = blank.inspect_devices(["/dev/sda", "/dev/sdb", "/dev/sdc"])
    assert [inspection.problem for inspection in inspections.values()] == ["", "", ""]


def test_each_device_that_hangs_names_the_time_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(blank, "_inspect_device", lambda _path: time.sleep(60.0))
    monkeypatch.setattr(blank, "_INSPECTION_SECONDS", 2.0)
    inspections = blank.inspect_devices([f"/dev/hangs{number}" for number in range(4)])
    problems = [inspection.problem for inspection in inspections.values()]
    assert problems == ["it cannot be read: no answer within 2 s"] * 4


def test_the_disk_is_read_and_not_the_cache(
    blank_device: FakeDevice, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The check must read the disk itself, not the kernel's cache.

    While a disk is open, the kernel does not notice writes that reach it by another path.
    """
    calls: list[str] = []

    def drop_cache(descriptor: int) -> None:
        calls.append(os.path.realpath(f"/proc/self/fd/{descriptor}"))
        blank_device.write(0, encode_label())

    monkeypatch.setattr(device_head, "drop_cache", drop_cache)
    assert blank_device.reason() == f"it holds the OSD {OSD_UUID} of the cluster {FSID}"
    assert calls == [str(blank_device.path)]


def test_a_file_is_no_device(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    assert blank.inspect_device(str(tmp_path / "file")).problem == "it is not a block device"


@pytest.mark.parametrize(
    ("error_number", "locked", "busy"), [(16, False, True), (0, False, False), (0, True, True)]
)
def test_the_device_is_opened_exclusively_and_an_osds_lock_is_checked(
    monkeypatch: pytest.MonkeyPatch, error_number: int, *, locked: bool, busy: bool
) -> None:
    """`error_number` is the errno with which opening fails (16 is EBUSY), or 0 if it succeeds."""
    flags: list[int] = []

    def fake_open(_path: str, flag: int) -> int:
        flags.append(flag)
        if error_number:
            raise OSError(error_number, "busy")
        return 77

    monkeypatch.setattr(os, "open", fake_open)
    monkeypatch.setattr(os, "close", lambda _descriptor: None)
    monkeypatch.setattr(
        device_lock, "is_locked_by_others", lambda descriptor: descriptor == 77 and locked
    )
    assert blank._is_in_use("/dev/sdb") is busy
    assert flags[0] & os.O_EXCL


def test_a_mapped_device_has_the_name_that_lvm_uses(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(blank, "_SYS", tmp_path / "sys")
    monkeypatch.setattr(blank, "_MAPPER", tmp_path)
    name_file = tmp_path / "sys" / "dm-3" / "dm" / "name"
    name_file.parent.mkdir(parents=True)
    name_file.write_text("mpatha\n")
    device = tmp_path / "dm-3"
    device.touch()
    assert blank.mapper_path(str(device)) == str(device)  # udev has made no link yet
    (tmp_path / "mpatha").symlink_to(device)
    assert blank.mapper_path(str(device)) == str(tmp_path / "mpatha")
    assert blank.mapper_path("/dev/sda") == "/dev/sda"
