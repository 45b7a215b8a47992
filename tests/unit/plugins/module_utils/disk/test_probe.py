"""Test how blkid and wipefs detect the content of a device.

If they give no answer, the device does not count as blank.

An `Answer` is the exit code, stdout and stderr. blkid exits with 2 if it finds nothing. `Content`
has the filesystem, the partition table and all signatures. `contents.HELD` and
`contents.AT_THE_END` map kinds of content to functions that write them to a disk.
"""

import json
import os
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import child
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import device_head, probe

from tests.e2e import contents

Answer = tuple[int, str, str]


def stub_blkid_and_wipefs(monkeypatch: pytest.MonkeyPatch, blkid: Answer, wipefs: Answer) -> None:
    """Make blkid and wipefs give these answers."""
    monkeypatch.setattr(child, "run", lambda command: blkid if command[0] == "blkid" else wipefs)


def wipefs_output(*types: str | None) -> Answer:
    """Return the output of wipefs for these signatures, as util-linux 2.38 prints it."""
    entries = [{"device": "sdb", "offset": "0x218", "type": name, "uuid": None} for name in types]
    return 0, json.dumps({"signatures": entries}), ""


@pytest.mark.parametrize(
    ("blkid", "wipefs", "expected"),
    [
        ((2, "", ""), (0, "", ""), probe.Content()),
        ((2, "", ""), wipefs_output(), probe.Content()),
        (
            (0, "DEVNAME=/dev/x\nTYPE=xfs\n", ""),
            wipefs_output("xfs"),
            probe.Content("xfs", "", ("xfs",)),
        ),
        (
            (0, "PTTYPE=gpt\n", ""),
            wipefs_output("gpt", "gpt", "PMBR"),
            probe.Content("", "gpt", ("PMBR", "gpt")),
        ),
        (
            (0, "TYPE=zfs_member\n", ""),
            wipefs_output("zfs_member", "zfs_member"),
            probe.Content("zfs_member", "", ("zfs_member",)),
        ),
        (
            (8, "", "ambivalent result"),
            wipefs_output("ext4", "linux_raid_member"),
            probe.Content("ambivalent", "", ("ambivalent", "ext4", "linux_raid_member")),
        ),
        (
            (2, "", ""),
            wipefs_output("LVM2_member"),
            probe.Content("LVM2_member", "", ("LVM2_member",)),
        ),
        ((0, "PTTYPE=atari\n", ""), wipefs_output(), probe.Content("", "atari", ("atari",))),
        (
            (2, "", ""),
            wipefs_output(None),
            probe.Content("an unknown signature", "", ("an unknown signature",)),
        ),
        (
            (2, "", ""),
            (0, "not JSON", ""),
            probe.Content("an unknown signature", "", ("an unknown signature",)),
        ),
    ],
)
def test_known_signatures(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    blkid: Answer,
    wipefs: Answer,
    expected: probe.Content,
) -> None:
    stub_blkid_and_wipefs(monkeypatch, blkid, wipefs)
    assert probe.read_signatures(str(create_disk_file(tmp_path))) == expected


def create_disk_file(folder: Path, *written: tuple[int, bytes]) -> Path:
    """Create a file of 8 MiB with each (offset, data) written into it."""
    path = folder / "sdb"
    with path.open("wb") as stream:
        stream.truncate(8 << 20)
        for position, data in written:
            stream.seek(position)
            stream.write(data)
    return path


@pytest.mark.parametrize(
    ("position", "expected"),
    [
        (0, "data of no known kind"),
        (128 << 10, "data of no known kind"),
        ((4 << 20) - 1, "data of no known kind"),
        (4 << 20, ""),
    ],
)
def test_data_that_no_program_knows_is_not_blank(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, position: int, expected: str
) -> None:
    stub_blkid_and_wipefs(monkeypatch, (2, "", ""), wipefs_output())
    assert (
        probe.read_signatures(str(create_disk_file(tmp_path, (position, b"x")))).filesystem
        == expected
    )


@pytest.mark.parametrize(
    ("blkid", "wipefs"),
    [((4, "", "cannot open"), wipefs_output()), ((2, "", ""), (1, "", "cannot open"))],
)
def test_a_program_that_fails_is_not_a_blank_device(
    monkeypatch: pytest.MonkeyPatch, blkid: Answer, wipefs: Answer
) -> None:
    stub_blkid_and_wipefs(monkeypatch, blkid, wipefs)
    with pytest.raises(OSError, match="cannot open"):
        probe.read_signatures("/dev/sdb")


def test_an_end_that_cannot_be_read_is_not_blank(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A device whose end cannot be read must cause an error, and not count as blank.

    In this case wipefs 2.38 and blkid report that nothing is there. They exit with 0 and 2.
    """
    stub_blkid_and_wipefs(monkeypatch, (2, "", ""), wipefs_output())
    monkeypatch.setattr(device_head, "check_end_readable", fail_with_io_error)
    with pytest.raises(OSError, match="Input/output error"):
        probe.read_signatures(str(create_disk_file(tmp_path)))


def fail_with_io_error(_path: str) -> None:
    """Fail as a read from a bad sector does."""
    raise OSError(5, "Input/output error")


@pytest.mark.parametrize("name", contents.AT_THE_END)
def test_a_mark_at_the_end_alone_is_found_by_the_real_programs(tmp_path: Path, name: str) -> None:
    path = tmp_path / "sdb"
    path.touch()
    os.truncate(path, 256 << 20)
    contents.AT_THE_END[name](path)
    assert device_head.is_zero(str(path))
    assert name.split(maxsplit=1)[0] in probe.read_signatures(str(path)).signatures


@pytest.mark.parametrize("name", ["filesystem", "partition table", "lvm", "raid", "zfs", "luks"])
def test_a_mark_at_the_beginning_is_found_by_the_real_programs(tmp_path: Path, name: str) -> None:
    path = tmp_path / "sdb"
    path.touch()
    os.truncate(path, 256 << 20)
    contents.HELD[name](path)
    assert probe.read_signatures(str(path)).signatures
