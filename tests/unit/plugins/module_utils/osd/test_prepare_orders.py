"""Test the plan for preparing a selected device.

The device is refused if it or its metadata device holds other data.

`NVME` is the metadata device, and `LINK` is a link to it. A plan's `count` is the number of OSDs to
create, and `inspections` has the state of each device that it uses. Its `shares` are the parts of
devices that each OSD gets: `Share(kind, device, number of equal parts, size in bytes)`.
"""

from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import blank, lvm_list
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import (
    osd_volumes,
    prepare_planner,
)

FSID = "0a1b2c3d-1111-4222-8333-444455556666"
LINK = "/dev/disk/by-id/nvme-EXAMPLE_0001"
NVME = "/dev/nvme0n1"
Share = osd_volumes.DeviceShare


class Host:
    """A fake host with an inspection and an LVM volume group for each device."""

    def __init__(self) -> None:
        self.inspections: dict[str, blank.Inspection] = {}
        self.osds: list[lvm_list.LvmOsd] = []
        self.groups: dict[str, osd_volumes.VolumeGroup] = {}

    def add(self, device: str, **fields: Any) -> blank.Inspection:
        """Add or replace a device. By default it is a blank disk of 100 GiB."""
        defaults = {"type": "disk", "size": 100 << 30}
        self.inspections[device] = blank.Inspection(device, device, **{**defaults, **fields})
        return self.inspections[device]

    def add_osd(self, number: int, device: str, database: str = "", fsid: str = FSID) -> None:
        """Add an existing OSD on LVM, with its data on `device` and its DB on `database`."""
        self.osds.append(
            lvm_list.LvmOsd(
                id=number,
                uuid=f"11111111-0000-4000-8000-00000000000{number}",
                fsid=fsid,
                path=f"/dev/ceph-{number}/osd-block",
                devices=(device,),
                db_devices=(database,) if database else (),
            )
        )

    def inspect_device(self, path: str) -> blank.Inspection:
        """Replace `blank.inspect_device`."""
        return self.inspections.get(path) or blank.Inspection(
            path, path, problem="it does not exist"
        )

    def plan(self, *entries: dict[str, Any]) -> prepare_planner.Plan:
        """Return the plan for the last of the given devices."""
        full = [{"device_class": "", **entry} for entry in entries]
        parameters = {"fsid": FSID, "allow_loop_devices": False, "devices": full}
        planner = prepare_planner.PreparePlanner(parameters)
        return planner.plan(full[-1], self.inspect_device(blank.resolve(full[-1]["path"])))


@pytest.fixture
def host(monkeypatch: pytest.MonkeyPatch) -> Host:
    """Return a host with three blank disks: `NVME`, sdb and sdc."""
    host = Host()
    monkeypatch.setattr(blank, "resolve", lambda path: NVME if path == LINK else path)
    monkeypatch.setattr(blank, "inspect_device", host.inspect_device)
    monkeypatch.setattr(prepare_planner, "list_lvm_osds", lambda: host.osds)
    monkeypatch.setattr(osd_volumes, "find_group", host.groups.get)
    host.add(NVME)
    host.add("/dev/sdb")
    host.add("/dev/sdc")
    return host


def test_plain_devices_are_prepared_raw(host: Host) -> None:
    plan = host.plan({"path": "/dev/sdb", "device_class": "ssd"})
    assert (plan.mode, plan.count, plan.environment) == ("raw", 1, {})
    assert (plan.settings.device, plan.settings.device_class, plan.shares) == (
        "/dev/sdb",
        "ssd",
        (),
    )
    assert [inspection.device for inspection in plan.inspections] == ["/dev/sdb"]


def test_another_device_with_the_same_name_is_refused(host: Host) -> None:
    assert host.plan({"path": "/dev/sdb", "size": 100 << 30}).mode == "raw"
    with pytest.raises(HostError, match="another device has its name now"):
        host.plan({"path": "/dev/sdb", "size": 50 << 30})


def test_two_disks_with_two_osds_each_share_a_metadata_device(host: Host) -> None:
    two_disks = [
        {"path": path, "osds_per_device": 2, "metadata_device": LINK}
        for path in ("/dev/sdb", "/dev/sdc")
    ]
    plan = host.plan(*two_disks)
    assert (plan.mode, plan.count) == ("volume", 2)
    assert [inspection.device for inspection in plan.inspections] == ["/dev/sdc", NVME]
    assert plan.shares == (Share("block", "/dev/sdc", 2), Share("db", NVME, 4))


def test_the_second_disk_gets_the_same_share_after_an_interruption(host: Host) -> None:
    two_disks = [
        {"path": path, "osds_per_device": 2, "metadata_device": LINK}
        for path in ("/dev/sdb", "/dev/sdc")
    ]
    host.add(NVME, children=("dm-2", "dm-3"), signatures=("LVM2_member",))
    host.add_osd(1, "/dev/sdb", NVME)
    host.add_osd(2, "/dev/sdb", NVME)
    assert (
        host.plan(*two_disks).shares[1] == host.plan(two_disks[1]).shares[1] == Share("db", NVME, 4)
    )


def test_only_missing_osds_are_made(host: Host) -> None:
    host.add("/dev/sdb", children=("dm-2",), signatures=("LVM2_member",))
    host.add_osd(1, "/dev/sdb")
    plan = host.plan({"path": "/dev/sdb", "osds_per_device": 2})
    assert plan.count == 1
    assert plan.shares == (Share("block", "/dev/sdb", 2),)


def test_a_full_metadata_device_is_refused_with_a_remedy(host: Host) -> None:
    host.add(NVME, children=("dm-2",), signatures=("LVM2_member",))
    host.add_osd(1, "/dev/sdc", NVME)
    host.groups[NVME] = osd_volumes.VolumeGroup("ceph-a", 4 << 20, total=1000, free=100)
    with pytest.raises(HostError, match=r"400 MiB free.* 1 x 2000 MiB; set a smaller databaseSize"):
        host.plan({"path": "/dev/sdb", "metadata_device": LINK})
    plan = host.plan({"path": "/dev/sdb", "metadata_device": LINK, "database_size_mb": 400})
    assert plan.shares[1].size == 400 << 20


def test_a_wal_device_gives_each_osd_a_volume_of_one_size(host: Host) -> None:
    plan = host.plan({"path": "/dev/sdb", "metadata_device": LINK, "wal_device": "sdc"})
    assert plan.shares[2] == Share("wal", "/dev/sdc", 1, 2 << 30)
    assert [inspection.device for inspection in plan.inspections] == ["/dev/sdb", NVME, "/dev/sdc"]


def test_a_wal_device_serves_no_other_purpose(host: Host) -> None:
    with pytest.raises(HostError, match="both as metadata device and as WAL device"):
        host.plan({"path": "/dev/sdb", "metadata_device": LINK, "wal_device": NVME})
    with pytest.raises(HostError, match="its WAL device sdc: it is wanted for data too"):
        host.plan({"path": "/dev/sdc"}, {"path": "/dev/sdb", "wal_device": "sdc"})
    host.add(NVME, signatures=("ext4",))
    with pytest.raises(HostError, match=r"its WAL device .* holds ext4"):
        host.plan({"path": "/dev/sdb", "wal_device": LINK})


@pytest.mark.parametrize(
    ("fields", "message_pattern"),
    [
        ({"problem": "it does not exist"}, "its metadata device .*: it does not exist"),
        ({"signatures": ("ext4",)}, "its metadata device .* holds ext4"),
        ({"children": ("dm-9",), "signatures": ("LVM2_member",)}, "its metadata device"),
        ({"mountpoint": "/srv"}, "is mounted on /srv"),
        ({"in_use": True}, "another program uses it"),
        ({"copies": ("a copy",)}, "whose head is damaged"),
    ],
)
def test_a_metadata_device_with_other_data_is_refused(
    host: Host, fields: dict[str, Any], message_pattern: str
) -> None:
    host.add(NVME, **fields)
    with pytest.raises(HostError, match=message_pattern):
        host.plan({"path": "/dev/sdb", "metadata_device": LINK})


@pytest.mark.parametrize("fsid", [FSID, "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"])
def test_a_metadata_device_with_other_volumes_is_refused(host: Host, fsid: str) -> None:
    host.add(NVME, children=("dm-2", "dm-3"), signatures=("LVM2_member",))
    host.add_osd(1, "/dev/sdd", NVME, fsid)
    with pytest.raises(HostError, match="its metadata device"):
        host.plan({"path": "/dev/sdb", "metadata_device": NVME})


def test_a_data_disk_with_other_volumes_is_refused(host: Host) -> None:
    host.add("/dev/sdb", children=("dm-2",), signatures=("LVM2_member",))
    with pytest.raises(HostError, match="partitions or holders"):
        host.plan({"path": "/dev/sdb", "osds_per_device": 2})
    host.add("/dev/sdb", children=("dm-2", "dm-3"), signatures=("LVM2_member",))
    host.add_osd(1, "/dev/sdb")
    with pytest.raises(HostError, match="holds more than this cluster's 1 OSD"):
        host.plan({"path": "/dev/sdb", "osds_per_device": 2})


def test_conflicts_are_reported_before_anything_is_written(host: Host) -> None:
    with pytest.raises(HostError, match="conflicting osds_per_device"):
        host.plan(
            {"path": "/dev/sdb", "metadata_device": LINK, "osds_per_device": 2},
            {"path": "/dev/sdc", "metadata_device": "nvme0n1", "osds_per_device": 3},
        )


def test_a_metadata_partition_serves_only_one_osd(host: Host) -> None:
    host.add("/dev/nvme0n1p2", type="part")
    plan = host.plan({"path": "/dev/sdb", "metadata_device": "nvme0n1p2"})
    assert plan.shares[1] == Share("db", "/dev/nvme0n1p2", 1)
    assert [inspection.device for inspection in plan.inspections] == ["/dev/sdb", "/dev/nvme0n1p2"]
    with pytest.raises(HostError, match="can serve one OSD only"):
        host.plan({"path": "/dev/sdb", "metadata_device": "nvme0n1p2", "osds_per_device": 2})
    with pytest.raises(HostError, match="can serve one OSD only"):
        host.plan(
            {"path": "/dev/sdb", "metadata_device": "nvme0n1p2"},
            {"path": "/dev/sdc", "metadata_device": "nvme0n1p2"},
        )


def test_a_logical_volume_is_named_as_in_lvm(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    host.add("/dev/mapper/vg-lv", type="lvm")
    monkeypatch.setattr(program, "run", lambda *_arguments: "  vg/lv\n")
    plan = host.plan({"path": "/dev/mapper/vg-lv"})
    assert (plan.mode, plan.shares[0].volume) == ("volume", "vg/lv")
    plan = host.plan({"path": "/dev/sdb", "metadata_device": "/dev/mapper/vg-lv"})
    assert [share.volume for share in plan.shares] == ["", "vg/lv"]
    monkeypatch.setattr(program, "run", lambda *_arguments: "\n")
    with pytest.raises(HostError, match="no logical volume"):
        host.plan({"path": "/dev/mapper/vg-lv"})


def test_a_multipath_device_is_named_as_ceph_volume_knows_it(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(blank, "mapper_path", {"/dev/dm-3": "/dev/mapper/mpatha"}.get)
    host.add("/dev/dm-3", type="mpath")
    assert host.plan({"path": "/dev/dm-3"}).settings.device == "/dev/mapper/mpatha"
    plan = host.plan({"path": "/dev/dm-3", "encrypted": True})
    assert plan.shares[0].device == "/dev/mapper/mpatha"
    assert [inspection.device for inspection in plan.inspections] == ["/dev/dm-3"]


def test_ceph_volume_is_told_to_accept_a_loop_device(host: Host) -> None:
    host.add("/dev/loop7", type="loop")
    entry = {"path": "/dev/loop7", "device_class": ""}
    parameters = {"fsid": FSID, "allow_loop_devices": True, "devices": [entry]}
    plan = prepare_planner.PreparePlanner(parameters).plan(entry, host.inspect_device("/dev/loop7"))
    assert plan.environment == {"CEPH_VOLUME_ALLOW_LOOP_DEVICES": "1"}


def test_volumes_that_cannot_be_listed_are_an_error(monkeypatch: pytest.MonkeyPatch) -> None:
    def failing_list_osds(_seconds: float, errors: list[str]) -> list[lvm_list.LvmOsd]:
        errors.append("it broke")
        return []

    monkeypatch.setattr(lvm_list, "list_osds", failing_list_osds)
    with pytest.raises(HostError, match="it broke"):
        prepare_planner.list_lvm_osds()


@pytest.mark.parametrize(("megabytes", "size"), [(512, 0), (4096, 2 << 30)])
def test_a_partition_below_the_default_size_of_a_wal_is_used_whole(megabytes, size):
    partition = prepare_planner.blank.Inspection("/dev/sdc1", type="part", size=megabytes << 20)
    assert prepare_planner._size({}, "wal", partition) == size
