"""Test which devices are prepared, and the module's result.

A `PrepareRecord` marks a preparation that has not ended. The result lists those that remain as
`unfinished`, and those that were completed or cleaned up as `settled`.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import (
    blank,
    bluestore_label,
    lvm_list,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import (
    osd_listing,
    osd_prepare,
    prepare_planner,
    prepare_records,
    prepare_recovery,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_osd

FSID = "0a1b2c3d-1111-4222-8333-444455556666"
FOREIGN_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
UUID = "11111111-0000-4000-8000-000000000001"


def make_inspection(device: str, **fields: Any) -> blank.Inspection:
    """Return the inspection of a device, by default a blank disk of 100 GiB."""
    return blank.Inspection(device, device, **{"type": "disk", "size": 100 << 30, **fields})


def osd_label(fsid: str = FSID, **meta: str) -> bluestore_label.Label:
    """Return the BlueStore label of osd.0. `ready=""` makes it an unfinished OSD."""
    metadata = {"ceph_fsid": fsid, "whoami": "0", "ready": "ready", **meta}
    return bluestore_label.Label(UUID, 1, "main", metadata)


def device_entry(path: str, **fields: Any) -> dict[str, Any]:
    """Return one of the module's `devices`."""
    return {"path": path, "device_class": "", **fields}


def plan_devices(
    inspected: list[blank.Inspection],
    *entries: dict[str, Any],
    osds: tuple[lvm_list.LvmOsd, ...] = (),
) -> ceph_osd.Plan:
    """Return which devices the module would prepare or refuse. Without `entries` all are wanted."""
    wanted = list(entries) or [device_entry(inspection.path) for inspection in inspected]
    inspections = {inspection.path: inspection for inspection in inspected}
    return ceph_osd.difference(inspections, wanted, FSID, allow_loop=False, on_volumes=osds)


def test_blank_devices_are_prepared_and_ours_are_left_alone() -> None:
    planned = plan_devices(
        [make_inspection("/dev/sdb"), make_inspection("/dev/sdc", label=osd_label())]
    )
    assert [device["path"] for device in planned.prepare] == ["/dev/sdb"]
    assert planned.refused == ()


@pytest.mark.parametrize(
    ("fields", "expected_text"),
    [
        ({"label": osd_label(FOREIGN_FSID)}, f"of the cluster {FOREIGN_FSID}"),
        (
            {"label": osd_label(ready="")},
            f"of the cluster {FSID}",
        ),  # unfinished, and not made by us
        ({"signatures": ("ext4",)}, "it holds ext4"),
        ({"problem": "it cannot be read"}, "it cannot be read"),
    ],
)
def test_all_other_devices_are_refused(
    monkeypatch: pytest.MonkeyPatch, fields: dict[str, Any], expected_text: str
) -> None:
    monkeypatch.setattr(prepare_records, "all_records", list)
    planned = plan_devices([make_inspection("/dev/sdb", **fields)])
    assert planned.prepare == ()
    assert expected_text in planned.refused[0][1]


def test_another_device_with_the_same_name_is_refused() -> None:
    """A device must be refused if its name now belongs to a device of another size.

    The disk sdb had 100 GiB when it was chosen, and it has no stable name.
    """
    wanted = device_entry("/dev/sdb", size=100 << 30)
    assert len(plan_devices([make_inspection("/dev/sdb")], wanted).prepare) == 1
    planned = plan_devices([make_inspection("/dev/sdb", size=200 << 30)], wanted)
    assert planned.prepare == ()
    assert "another device has its name now" in planned.refused[0][1]


def test_a_device_with_two_names_is_prepared_once() -> None:
    link = blank.Inspection("/dev/link", "/dev/sdb", type="disk", size=1)
    assert len(plan_devices([make_inspection("/dev/sdb"), link]).prepare) == 1


def test_our_unfinished_osd_is_made_again(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(osd_prepare, "is_unfinished", lambda _inspection: True)
    assert len(plan_devices([make_inspection("/dev/sdb", label=osd_label(ready=""))]).prepare) == 1


def lvm_osd(number: int, fsid: str = FSID) -> lvm_list.LvmOsd:
    """Return an OSD on an LVM volume on /dev/sdb."""
    return lvm_list.LvmOsd(
        id=number, uuid=f"{UUID[:-1]}{number}", fsid=fsid, path="/dev/x", devices=("/dev/sdb",)
    )


@pytest.mark.parametrize(
    ("osds", "prepared", "refused"),
    [
        ((), 0, 1),  # LVM volumes that are not ours
        ((lvm_osd(1, FOREIGN_FSID),), 0, 1),
        ((lvm_osd(1),), 1, 0),
        ((lvm_osd(1), lvm_osd(2)), 0, 0),
    ],
)
def test_missing_osds_on_a_shared_device_are_made(
    monkeypatch: pytest.MonkeyPatch,
    osds: tuple[lvm_list.LvmOsd, ...],
    prepared: int,
    refused: int,
) -> None:
    monkeypatch.setattr(prepare_records, "all_records", list)
    lvm_disk = make_inspection("/dev/sdb", signatures=("LVM2_member",), children=("dm-1",))
    planned = plan_devices([lvm_disk], device_entry("/dev/sdb", osds_per_device=2), osds=osds)
    assert (len(planned.prepare), len(planned.refused)) == (prepared, refused)


def test_impossible_wishes_are_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(prepare_records, "all_records", list)
    planned = plan_devices(
        [make_inspection("/dev/sdb")], device_entry("/dev/sdb", mode="raw", encrypted=True)
    )
    assert "mode raw does not go with" in planned.refused[0][1]


class Host:
    """A fake host with a blank sdb and an sdc of size 0. `failure` makes preparations fail."""

    def __init__(self) -> None:
        self.inspections = {
            "/dev/sdb": make_inspection("/dev/sdb"),
            "/dev/sdc": make_inspection("/dev/sdc", size=0),
        }
        self.records: list[prepare_records.PrepareRecord] = []
        self.prepared: list[str] = []
        self.failure = ""

    def prepare_all(
        self, entries: list[dict[str, Any]], _parameters: object, _osds: object, lock: int
    ) -> list[osd_prepare.Attempt]:
        assert lock == 7
        self.prepared += [device["path"] for device in entries]
        return [osd_prepare.Attempt(device["path"], self.failure) for device in entries]


@pytest.fixture
def host(monkeypatch: pytest.MonkeyPatch) -> Host:
    """Make the module work on a fake host, and return it. 7 stands for the host's lock."""
    host = Host()

    @contextmanager
    def hold_host_lock() -> Iterator[int]:
        yield 7

    @contextmanager
    def connect_for_cleanup(parameters: dict[str, Any]) -> Iterator[str]:
        yield parameters["cleaner_key"]

    def recover(_fsid: str, osds: str, records: list[prepare_records.PrepareRecord]) -> list[str]:
        assert osds == "AQB"
        host.records = []
        return [f"{record.by_id}: cleared away" for record in records]

    monkeypatch.setattr(program, "require", lambda _names: None)
    monkeypatch.setattr(osd_prepare, "hold_host_lock", hold_host_lock)
    monkeypatch.setattr(osd_prepare, "connect_for_cleanup", connect_for_cleanup)
    monkeypatch.setattr(osd_prepare, "remove_leftover_secrets", lambda: None)
    monkeypatch.setattr(osd_prepare, "prepare_all", host.prepare_all)
    monkeypatch.setattr(prepare_recovery, "recover", recover)
    monkeypatch.setattr(prepare_records, "all_records", lambda: host.records)
    monkeypatch.setattr(
        blank, "inspect_devices", lambda paths: {path: host.inspections[path] for path in paths}
    )
    monkeypatch.setattr(osd_listing, "collect", lambda _parameters, new: [{"new": list(new)}])
    return host


DEVICES = [{"path": "/dev/sdb"}, {"path": "/dev/sdc"}]
KEYS = {"bootstrap_key": "AQA", "cleaner_key": "AQB"}


def test_a_complete_run(run_module, host) -> None:
    result = run_module(ceph_osd, fsid=FSID, devices=DEVICES, **KEYS)
    assert (result["changed"], host.prepared) == (True, ["/dev/sdb"])
    assert result["refused"] == [{"path": "/dev/sdc", "reason": "its size is 0"}]
    assert result["osds"] == [{"new": ["/dev/sdb"]}]
    assert (result["unfinished"], result["settled"]) == ([], [])


def test_a_failed_device_is_listed_as_refused(run_module, host) -> None:
    host.failure = "on fire"
    result = run_module(ceph_osd, fsid=FSID, devices=DEVICES[:1], **KEYS)
    assert result["refused"] == [{"path": "/dev/sdb", "reason": "on fire"}]
    assert result["osds"] == [{"new": []}]


def test_check_mode_changes_nothing(run_module, host) -> None:
    host.records = [prepare_records.PrepareRecord("x", "/dev/sdz", "/dev/sdz", 1, FSID)]
    result = run_module(ceph_osd, check=True, fsid=FSID, devices=DEVICES)
    assert (result["changed"], result["blank"], host.prepared) == (True, ["/dev/sdb"], [])
    assert result["unfinished"][0]["by_id"] == "/dev/sdz"
    assert len(host.records) == 1


def test_interrupted_attempts_are_always_cleaned_up(run_module, host) -> None:
    host.records = [prepare_records.PrepareRecord("x", "/dev/sdz", "/dev/sdz", 1, FSID)]
    result = run_module(ceph_osd, fsid=FSID, devices=[], **KEYS)
    assert (result["changed"], result["settled"]) == (True, ["/dev/sdz: cleared away"])
    assert result["unfinished"] == []


def test_keys_are_required_to_make_an_osd(run_module, host) -> None:
    result = run_module(ceph_osd, fsid=FSID, devices=DEVICES, bootstrap_key="AQA")
    assert result["failed"]
    assert "no keys of" in result["msg"]
    assert host.prepared == []


def test_volumes_are_listed_only_if_there_are_any(
    run_module, host, monkeypatch: pytest.MonkeyPatch
) -> None:
    listings: list[bool] = []

    def list_lvm_osds() -> list[lvm_list.LvmOsd]:
        listings.append(True)
        return []

    monkeypatch.setattr(prepare_planner, "list_lvm_osds", list_lvm_osds)
    run_module(ceph_osd, fsid=FSID, devices=DEVICES, **KEYS)
    assert listings == []
    host.inspections["/dev/sdb"] = make_inspection("/dev/sdb", signatures=("LVM2_member",))
    run_module(ceph_osd, fsid=FSID, devices=DEVICES, **KEYS)
    assert listings == [True]
