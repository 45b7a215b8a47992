"""Test what is removed after an interrupted OSD preparation on LVM, and what must stay.

A verdict's `ids_to_purge` are removed from Ceph, and the folders of its `discarded_uuids` may be
deleted.
"""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import lvm_list
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import (
    prepare_cleanup,
    prepare_planner,
    prepare_records,
    prepare_volumes,
)

from tests.unit.plugins.module_utils.disk.test_bluestore_label import encode_label

UUID = "11111111-0000-4000-8000-000000000001"
OTHER_UUID = "99999999-0000-4000-8000-000000000009"
BLOCK = f"ceph-a/osd-block-{UUID}"
DATABASE = "ceph-db/osd-db-7"
DISKS = {"ceph-a": ["/dev/sdb"], "ceph-db": ["/dev/nvme0n1"], "debian": ["/dev/sda3"]}
ROOT = {"debian/root": []}

# `lvs` and `pvs` of LVM 2.03
LVS = """{"report": [{"lv": [
  {"vg_name":"ceph-a", "lv_name":"osd-block-1", "lv_tags":"ceph.osd_fsid=x,ceph.osd_id=0"},
  {"vg_name":"debian", "lv_name":"root", "lv_tags":""}]}]}"""
PVS = """{"report": [{"pv": [{"pv_name":"/dev/sdb", "vg_name":"ceph-a"},
  {"pv_name":"/dev/sdc", "vg_name":""}]}]}"""


def test_the_reports_of_lvs_and_pvs_are_parsed() -> None:
    assert prepare_volumes.parse(LVS) == {
        "ceph-a/osd-block-1": ["ceph.osd_fsid=x", "ceph.osd_id=0"],
        "debian/root": [],
    }
    assert prepare_volumes.parse_group_disks(PVS) == {"ceph-a": ["/dev/sdb"]}


def lvm_tags(uuid: str) -> list[str]:
    """Return the LVM tags of an OSD's data volume."""
    return ["ceph.type=block", f"ceph.osd_fsid={uuid}"]


REMOVE_GROUP = [["vgremove", "--yes", "ceph-a"], ["pvremove", "--yes", "/dev/sdb"]]


@pytest.mark.parametrize(
    ("created_volumes", "created_groups", "kept_osds", "existing", "expected"),
    [
        # interrupted after vgcreate
        ([], ["ceph-a"], [], ROOT, REMOVE_GROUP),
        # interrupted after lvcreate, before the tags were set
        (
            [BLOCK],
            ["ceph-a"],
            [],
            {**ROOT, BLOCK: []},
            [["lvremove", "--yes", BLOCK], *REMOVE_GROUP],
        ),
        # the group existed before, so it is not removed
        ([BLOCK], [], [], {BLOCK: []}, [["lvremove", "--yes", BLOCK]]),
        # a complete OSD keeps its volumes and their group
        ([BLOCK], ["ceph-a"], [UUID], {BLOCK: lvm_tags(UUID)}, []),
        # our volume group stays, because it holds somebody else's volume
        ([BLOCK], ["ceph-a"], [], {BLOCK: [], "ceph-a/other": []}, [["lvremove", "--yes", BLOCK]]),
        # a DB on a shared device
        (
            [DATABASE],
            [],
            [],
            {DATABASE: [], "ceph-db/osd-db-8": lvm_tags(OTHER_UUID)},
            [["lvremove", "--yes", DATABASE]],
        ),
        # nothing is left
        ([BLOCK], ["ceph-b"], [], ROOT, []),
    ],
)
def test_only_the_leftovers_of_the_attempt_are_removed(
    created_volumes: list[str],
    created_groups: list[str],
    kept_osds: list[str],
    existing: dict[str, list[str]],
    expected: list[list[str]],
) -> None:
    assert (
        prepare_volumes.cleanup_commands(
            created_volumes, created_groups, kept_osds, existing, DISKS
        )
        == expected
    )


@pytest.mark.parametrize(("mode", "options"), [("batch", ["--destroy"]), ("volume", [])])
def test_unfinished_osds_are_zapped_by_their_uuid(
    monkeypatch: pytest.MonkeyPatch, mode: str, options: list[str]
) -> None:
    osd = lvm_list.LvmOsd(id=4, uuid=UUID, fsid="f", path="/does/not/exist")
    other = lvm_list.LvmOsd(id=4, uuid=OTHER_UUID, fsid="g", path="/does/not/exist")
    commands: list[list[str]] = []

    def run(argv: list[str], _seconds: float) -> str:
        commands.append(argv)
        return {"lvs": LVS, "pvs": PVS}.get(argv[0], "")

    monkeypatch.setattr(program, "run", run)
    monkeypatch.setattr(prepare_planner, "list_lvm_osds", lambda: [osd, other])
    monkeypatch.setattr(prepare_records.PrepareRecord, "uuids", lambda _record: (UUID,))
    record = prepare_records.PrepareRecord("x", "/dev/sdb", "/dev/sdb", 1, "f", mode)
    osds_in_map = {
        UUID: prepare_cleanup.OsdInMap(4, new=True),
        OTHER_UUID: prepare_cleanup.OsdInMap(9, new=True),
    }
    verdict = prepare_volumes.destroy_unfinished(record, osds_in_map)
    assert (verdict.ids_to_purge, verdict.discarded_uuids) == ((4,), (UUID,))
    changes = [argv for argv in commands if argv[0] not in {"lvs", "pvs"}]
    assert changes == [["ceph-volume", "lvm", "zap", "--osd-fsid", UUID, *options]]


@pytest.mark.parametrize(
    ("encrypted", "content", "finished"),
    [
        (False, encode_label({"ready": "ready"}), True),
        (False, encode_label({}), False),
        (False, bytes(4096), False),
        (False, encode_label()[:100], None),
        (False, None, None),
        (True, bytes(4096), None),
    ],
)
def test_an_unreadable_label_leaves_it_open_whether_mkfs_was_completed(
    tmp_path: Path, content: bytes | None, *, encrypted: bool, finished: bool | None
) -> None:
    path = tmp_path / "volume"
    if content is not None:
        path.write_bytes(content)
    osd = lvm_list.LvmOsd(id=4, uuid=UUID, fsid="f", path=str(path), encrypted=encrypted)
    assert prepare_volumes._is_mkfs_complete(osd) is finished


def test_a_complete_osd_that_ceph_does_not_know_is_kept(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A complete OSD must be kept even if Ceph does not know it.

    The OSD may have run. Ceph forgets it if the mons are restored from an older backup.
    """
    path = tmp_path / "volume"
    path.write_bytes(encode_label({"ready": "ready"}))
    osd = lvm_list.LvmOsd(id=4, uuid=UUID, fsid="f", path=str(path))
    commands: list[list[str]] = []

    def run(argv: list[str], _seconds: float) -> str:
        commands.append(argv)
        return {"lvs": LVS.replace("=x,", f"={UUID},"), "pvs": PVS}.get(argv[0], "")

    monkeypatch.setattr(program, "run", run)
    monkeypatch.setattr(prepare_planner, "list_lvm_osds", lambda: [osd])
    monkeypatch.setattr(prepare_records.PrepareRecord, "uuids", lambda _record: (UUID,))
    monkeypatch.setattr(prepare_records.PrepareRecord, "groups", lambda _record: ("ceph-a",))
    monkeypatch.setattr(
        prepare_records.PrepareRecord, "volumes", lambda _record: ("ceph-a/osd-block-1",)
    )
    verdict = prepare_volumes.destroy_unfinished(
        prepare_records.PrepareRecord("x", "/dev/sdb", "/dev/sdb", 1, "f", "batch"), {}
    )
    assert (verdict.ids_to_purge, verdict.discarded_uuids) == ((), ())
    assert {argv[0] for argv in commands} == {"lvs", "pvs"}


def test_only_the_disks_of_a_named_group_that_is_gone_are_made_blank(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    disks = {name: tmp_path / name for name in ("gone", "stays", "theirs", "reused")}
    for path in disks.values():
        path.write_bytes(b"LVM")
    before = {name: [str(path)] for name, path in disks.items()}
    states = iter([before, {"stays": before["stays"], "new": before["reused"]}])
    monkeypatch.setattr(prepare_volumes, "read_group_disks", lambda: next(states))
    monkeypatch.setattr(program, "run", lambda *_arguments: "")
    with prepare_volumes.blanking_freed_disks(["gone", "stays", "reused"]):
        assert disks["gone"].read_bytes() == b"LVM"
    assert [path.read_bytes() for path in disks.values()] == [bytes(3), b"LVM", b"LVM", b"LVM"]
