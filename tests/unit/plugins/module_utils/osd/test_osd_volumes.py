"""Test the sizes of new LVM volumes, and how they are found after an interruption.

A `Share` is the part of a device that each new OSD gets: `size` bytes, one of `slots` equal parts,
or an existing `volume`. `provide` creates the logical volume and returns its name. It first logs
each command in `RECORD.output`, where the record of the preparation finds it later. The disk has
1535 extents of 4 MiB.
"""

import json
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import (
    osd_volumes,
    prepare_records,
)

Share = osd_volumes.DeviceShare
OSD = "11111111-0000-4000-8000-000000000001"
RECORD = prepare_records.PrepareRecord("x", "/dev/sdb", "/dev/sdb", 1, "f", "volume")


class Lvm:
    """A fake LVM with one disk of 6 GiB."""

    def __init__(self) -> None:
        self.group = ""
        self.extents: list[int] = []

    def run(self, command: list[str], _seconds: float) -> str:
        if command[0] != "pvs":
            assert RECORD.output.read_text().endswith(f"{' '.join(command)}\n")
        if command[0] == "vgcreate":
            self.group = command[2]
        if command[0] == "lvcreate":
            self.extents.append(int(command[3]))
        row = {
            "pv_name": "/dev/sdb",
            "vg_name": self.group,
            "vg_extent_size": str(4 << 20),
            "pv_pe_count": "1535",
            "pv_pe_alloc_count": str(sum(self.extents)),
        }
        return json.dumps({"report": [{"pv": [row]}]})


@pytest.fixture
def lvm(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Lvm:
    fake = Lvm()
    monkeypatch.setattr(program, "run", fake.run)
    monkeypatch.setattr(prepare_records, "FOLDER", tmp_path)
    return fake


@pytest.mark.parametrize(
    ("share", "extents"),
    [
        (Share("block", "/dev/sdb", slots=2), [767, 767]),
        (Share("wal", "/dev/sdb", size=1 << 30), [256, 256]),
        (Share("db", "/dev/sdb", size=3 << 30), [768, 767]),  # LVM has taken one for itself
    ],
)
def test_two_volumes_share_a_disk(lvm: Lvm, share: Share, extents: list[int]) -> None:
    osd_volumes.check_room(share, 6 << 30, 2)
    for _turn in range(2):
        osd_volumes.ensure_volume(share, OSD, RECORD.output)
    assert lvm.extents == extents


def test_the_record_finds_what_was_created(lvm: Lvm) -> None:
    name = osd_volumes.ensure_volume(Share("db", "/dev/sdb"), OSD, RECORD.output)
    assert name == f"{lvm.group}/osd-db-{OSD}"
    assert (RECORD.groups(), RECORD.volumes()) == ((lvm.group,), (name,))


def test_a_volume_of_the_admin_is_used_as_it_is(lvm: Lvm) -> None:
    share = Share("db", "/dev/mapper/a-b", size=1 << 40, volume="a/b")
    osd_volumes.check_room(share, 1 << 30, 1)
    assert osd_volumes.ensure_volume(share, OSD, RECORD.output) == "a/b"
    assert (lvm.group, RECORD.volumes()) == ("", ())
