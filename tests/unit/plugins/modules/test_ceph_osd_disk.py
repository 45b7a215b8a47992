"""The module clears several disks at once. It refuses disks of other owners.

`encode_label()` returns a BlueStore label of our cluster `FSID`.
"""

import dataclasses
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import (
    bluestore_label,
    device_lock,
    lvm_list,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import prepare_records
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_osd_disk

from tests.unit.plugins.module_utils.disk.test_bluestore_label import FSID, encode_label
from tests.unit.plugins.module_utils.disk.test_sanitize import OTHER_FSID

OSD = lvm_list.LvmOsd(id=0, uuid="u0", fsid=FSID, path="/dev/vg/a")
FOREIGN_OSD = lvm_list.LvmOsd(id=0, uuid="u1", fsid=OTHER_FSID, path="/dev/vg/b")


@pytest.fixture(autouse=True)
def host(monkeypatch: pytest.MonkeyPatch) -> list[list[str]]:
    """Simulate a host with two labelled disks, a blank disk and two OSDs on LVM volumes.

    Return a list that collects the commands and the writes.
    """
    actions: list[list[str]] = []
    fields_by_path = {
        "/dev/ours": {"label": bluestore_label.parse(encode_label())},
        "/dev/other": {
            "label": bluestore_label.parse(encode_label(meta={"ceph_fsid": OTHER_FSID}))
        },
        "/dev/blank": {},
        "/dev/busy": {"label": bluestore_label.parse(encode_label())},
    }

    def inspect_device(path: str) -> Any:
        defaults = {"type": "disk", "size": 1 << 30}
        return ceph_osd_disk.blank.Inspection(
            path, path, **{**defaults, **fields_by_path.get(path, {})}
        )

    def clear(device: str, owner: Any, sanitizing: Any) -> None:
        if device == "/dev/busy":
            raise ceph_osd_disk.HostError("/dev/busy: something has it open")
        actions.append(["clear", device, owner.fsid, sanitizing.method])

    monkeypatch.setattr(ceph_osd_disk.blank, "inspect_device", inspect_device)
    monkeypatch.setattr(
        ceph_osd_disk.blank,
        "inspect_devices",
        lambda paths: {path: inspect_device(path) for path in paths},
    )
    monkeypatch.setattr(ceph_osd_disk.sanitize, "clear", clear)
    monkeypatch.setattr(ceph_osd_disk.program, "run", lambda argv, _seconds: actions.append(argv))
    monkeypatch.setattr(lvm_list, "list_osds", lambda _seconds, _errors: [OSD, FOREIGN_OSD])
    monkeypatch.setattr(prepare_records, "all_records", list)
    monkeypatch.setattr(ceph_osd_disk.prepare_volumes, "read_group_disks", dict)
    return actions


def test_only_our_disk_is_cleared(run_module, host) -> None:
    devices = ["/dev/ours", "/dev/other", "/dev/blank", "/dev/busy", "/dev/ours"]
    result = run_module(ceph_osd_disk, fsid=FSID, devices=devices)
    assert result["cleared"] == ["/dev/ours"]
    assert [refusal["path"] for refusal in result["refused"]] == ["/dev/other", "/dev/busy"]
    assert OTHER_FSID in result["refused"][0]["reason"]
    assert host[0] == ["clear", "/dev/ours", FSID, "quick"]
    assert host[1][:3] == ["udevadm", "trigger", "--settle"]


def test_check_mode_writes_nothing(run_module, host) -> None:
    result = run_module(ceph_osd_disk, check=True, fsid=FSID, devices=["/dev/ours"], osds=["u0"])
    assert result["cleared"] == ["/dev/ours", "u0"]
    assert host == []


def test_only_volumes_of_the_cluster_are_removed(run_module, host) -> None:
    result = run_module(ceph_osd_disk, fsid=FSID, osds=["u0", "u1", "gone"])
    assert result["cleared"] == ["u0"]
    assert [refusal["path"] for refusal in result["refused"]] == ["u1"]
    assert host == [["ceph-volume", "lvm", "zap", "--destroy", "--osd-fsid", "u0"]]


@pytest.mark.parametrize("path", ["/dev/vg/a", "/dev/vg/db", "/dev/vg/wal"])
def test_volumes_of_a_running_osd_stay(run_module, host, monkeypatch, path) -> None:
    osd = dataclasses.replace(OSD, db="/dev/vg/db", wal="/dev/vg/wal")
    monkeypatch.setattr(lvm_list, "list_osds", lambda _seconds, _errors: [osd])
    monkeypatch.setattr(device_lock, "has_running_osd", lambda device: device == path)
    result = run_module(ceph_osd_disk, fsid=FSID, osds=["u0"])
    assert result["refused"] == [
        {"path": "u0", "reason": f"an OSD runs on {path}, so it is left alone"}
    ]
    assert host == []


@pytest.mark.parametrize(
    ("content", "is_kept"),
    [
        ({"filesystem": "xfs"}, True),
        ({"filesystem": "ceph_bluestore", "osd": {"id": -1, "uuid": "u1"}}, True),
        ({"filesystem": "ceph_bluestore", "osd": {"id": -1, "uuid": "u0"}}, False),
        ({}, False),
    ],
)
def test_a_database_partition_that_was_used_again_stays(
    run_module, host, monkeypatch, content, is_kept
):
    osd = dataclasses.replace(OSD, db="/dev/disk/by-partuuid/0a1b2c3d-01")
    devices = ceph_osd_disk.block_devices
    partition = devices.Device("sdc1", "/dev/sdc1", "part", 1, links=(osd.db,), **content)
    monkeypatch.setattr(lvm_list, "list_osds", lambda _seconds, _errors: [osd])
    monkeypatch.setattr(devices, "collect", lambda _seconds: [partition])
    result = run_module(ceph_osd_disk, fsid=FSID, osds=["u0"])
    targets = ["/dev/vg/a"] if is_kept else ["--osd-fsid", "u0"]
    assert host == [["ceph-volume", "lvm", "zap", "--destroy", *targets]]
    assert [refusal["path"] for refusal in result["refused"]] == ([osd.db] if is_kept else [])


def test_unreadable_volumes_stay(run_module, host, monkeypatch) -> None:
    def fail(_device: str) -> bool:
        raise OSError(5, "Input/output error")

    monkeypatch.setattr(device_lock, "has_running_osd", fail)
    result = run_module(ceph_osd_disk, fsid=FSID, osds=["u0"])
    assert result["refused"][0]["reason"] == "/dev/vg/a: cannot be read: Input/output error"
    assert host == []


def test_volumes_without_an_fsid_stay(run_module, host, monkeypatch) -> None:
    monkeypatch.setattr(
        lvm_list, "list_osds", lambda _seconds, _errors: [dataclasses.replace(OSD, fsid="")]
    )
    result = run_module(ceph_osd_disk, fsid="", osds=["u0"])
    assert (result["cleared"], len(result["refused"]), host) == ([], 1, [])


def test_the_module_fails_if_volumes_cannot_be_listed(run_module, host, monkeypatch) -> None:
    def list_osds(_seconds: float, errors: list[str]) -> list[lvm_list.LvmOsd]:
        errors.append("hangs")
        return []

    monkeypatch.setattr(lvm_list, "list_osds", list_osds)
    result = run_module(ceph_osd_disk, fsid=FSID, osds=["u0"])
    assert (result["failed"], result["msg"]) == (True, "hangs")
    assert host == []
