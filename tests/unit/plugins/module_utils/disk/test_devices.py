"""Test the device list of a host.

The cases include false partitions inside OSDs, devices that are not disks, and
unexpected data.

A `Head` is what reading a device finds: its BlueStore label, or else its signatures (`content`) and
backup `copies` of a label.
"""

import json
import os
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import child
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import (
    bluestore_label,
    devices,
    lsblk,
    probe,
    raw_list,
    udev,
)

from tests.fakes.listings import lsblk_device

LABEL = bluestore_label.Label(
    osd_uuid="11111111-0000-4000-8000-000000000001",
    size=3840755982336,
    description="main",
    meta={
        "whoami": "4",
        "ceph_fsid": "0a1b2c3d-1111-4222-8333-444455556666",
        "ready": "ready",
    },
)


class Machine:
    """A host's devices: the output of lsblk, and the result of reading each device."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.nodes: list[dict[str, Any]] = []
        self.heads: dict[str, Any] = {}
        self.read: list[str] = []
        self.probed: dict[str, bool] = {}
        monkeypatch.setattr(lsblk, "_lsblk", lambda: json.dumps({"blockdevices": self.nodes}))
        self.properties: dict[str, dict[str, str]] = {}
        self.asked: list[str] = []
        self.given: list[float] = []
        self.opinion: Exception | None = None
        monkeypatch.setattr(udev, "read_record", self.record)
        monkeypatch.setattr(raw_list, "find_osd", self.ask)
        monkeypatch.setattr(udev, "links_by_target", lambda _claimed: {})
        monkeypatch.setattr(devices, "_read_head", self.head)
        monkeypatch.setattr(child, "call_for_each", self.each)

    def record(self, number: str) -> udev.UdevEntry:
        """Return udev's entry for the device with this major:minor number."""
        return udev.UdevEntry(known=True, properties=self.properties.get(number, {}))

    def ask(self, path: str, seconds: float) -> None:
        """Stand in for ceph-volume: log the path in `asked` and the time limit in `given`.

        Find no OSD, or raise `opinion` if it is set.
        """
        self.asked.append(path)
        self.given.append(seconds)
        if self.opinion:
            raise self.opinion

    def head(self, path: str, probe_it: bool) -> Any:  # noqa: FBT001
        """Return or raise the entry of `heads`. Log the path, and whether it is probed."""
        self.read.append(path)
        self.probed[path] = probe_it
        head = self.heads.get(path, devices.DeviceContents())
        if isinstance(head, Exception):
            raise head
        return head

    @staticmethod
    def each(items: Any, function: Any, _seconds: float, _at_once: int) -> dict[str, Any]:
        """Call the function for each item in this process, not in child processes."""
        return {item: child._result_or_exception(function, item) for item in items}

    def collect(self) -> dict[str, devices.Device]:
        """Return the host's devices by name, with a time limit of one second for each."""
        return {device.name: device for device in devices.collect(1.0)}


@pytest.fixture
def machine(monkeypatch: pytest.MonkeyPatch) -> Machine:
    return Machine(monkeypatch)


@pytest.mark.parametrize("fstype", ["ceph_bluestore", None])
def test_partitions_of_an_osds_disk_are_not_read(machine: Machine, fstype: str | None) -> None:
    phantoms = [lsblk_device("sdg2", type="part"), lsblk_device("sdg3", type="part")]
    machine.nodes = [
        lsblk_device("sdg", fstype=fstype, children=phantoms),
        lsblk_device(
            "sdh", pttype="gpt", children=[lsblk_device("sdh1", type="part", pttype="gpt")]
        ),
    ]
    machine.heads["/dev/sdg"] = devices.DeviceContents(LABEL)
    by_name = machine.collect()
    assert machine.read == ["/dev/sdg", "/dev/sdh", "/dev/sdh1"]
    assert by_name["sdg"].osd == {
        "id": 4,
        "uuid": LABEL.osd_uuid,
        "fsid": LABEL.fsid,
        "description": "main",
    }
    assert by_name["sdg"].filesystem == "ceph_bluestore"
    assert by_name["sdg2"].error == "not looked at: /dev/sdg as a whole holds an OSD"
    assert (by_name["sdh1"].error, by_name["sdh1"].parent) == ("", "sdh")
    # For a partition, lsblk reports the table of the parent disk, not a table inside the partition.
    assert (by_name["sdh1"].partition_table, by_name["sdh1"].udev_partition_scheme) == ("", "gpt")
    assert by_name["sdh"].partition_table == "gpt"
    assert machine.probed == {"/dev/sdg": False, "/dev/sdh": False, "/dev/sdh1": True}


def test_an_unfinished_label_names_no_osd(machine: Machine) -> None:
    machine.nodes = [lsblk_device("sda")]
    cut = bluestore_label.Label(LABEL.osd_uuid, LABEL.size, "main", {"whoami": "4"})
    machine.heads["/dev/sda"] = devices.DeviceContents(cut)
    osd = machine.collect()["sda"].osd
    assert osd
    assert (osd["id"], osd["uuid"]) == (-1, LABEL.osd_uuid)


def test_partitions_of_an_atari_table_are_not_read(machine: Machine) -> None:
    machine.nodes = [
        lsblk_device("sdg", children=[lsblk_device("sdg2", type="part", **{"maj:min": "8:98"})])
    ]
    machine.properties["8:98"] = {"ID_PART_ENTRY_SCHEME": "atari"}
    by_name = machine.collect()
    assert machine.read == ["/dev/sdg"]
    assert "the kernel sees an Atari partition table on /dev/sdg" in by_name["sdg2"].error


def test_partitions_of_a_disk_with_a_damaged_label_are_not_read(machine: Machine) -> None:
    machine.nodes = [lsblk_device("sdg", children=[lsblk_device("sdg2", type="part")])]
    machine.heads["/dev/sdg"] = bluestore_label.LabelError("the BlueStore label is damaged")
    by_name = machine.collect()
    assert by_name["sdg"].error == "the BlueStore label is damaged; ceph-volume sees no OSD"
    assert machine.asked == ["/dev/sdg"]
    assert by_name["sdg"].filesystem == "ceph_bluestore"
    assert by_name["sdg2"].error


def test_a_label_that_ceph_cannot_read_either_takes_no_extra_time(machine: Machine) -> None:
    machine.nodes = [lsblk_device("sdg")]
    machine.heads["/dev/sdg"] = bluestore_label.LabelError("the BlueStore label is damaged")
    machine.opinion = raw_list.RawListError("ceph-volume raw list: no answer within 0.8 s")
    by_name = machine.collect()
    assert by_name["sdg"].error.endswith("damaged; ceph-volume raw list: no answer within 0.8 s")
    assert by_name["sdg"].filesystem == "ceph_bluestore"
    assert machine.given == [0.8]


def test_devices_that_are_no_disks_are_listed_but_not_read(machine: Machine) -> None:
    machine.nodes = [
        lsblk_device("sr0", type="rom", size=1073741312),
        lsblk_device("nbd0", size=0),
        lsblk_device("nbd1", type=None, size=None),
        lsblk_device("zram0", size=4294967296),
        lsblk_device("loop3", type="loop", size=66060288, ro=True),
        lsblk_device("sdc", ro="1"),
        lsblk_device("sdd"),
    ]
    by_name = machine.collect()
    assert list(by_name) == ["sr0", "nbd0", "nbd1", "zram0", "loop3", "sdc", "sdd"]
    assert machine.read == ["/dev/zram0", "/dev/loop3", "/dev/sdc", "/dev/sdd"]
    assert by_name["nbd0"].error == by_name["nbd1"].error == "size 0: no medium, or not attached"
    assert (by_name["nbd1"].type, by_name["sr0"].type) == ("", "rom")
    assert by_name["loop3"].read_only
    assert by_name["sdc"].read_only
    assert not by_name["sdd"].read_only


def test_a_broken_device_costs_only_its_own_entry(machine: Machine) -> None:
    machine.nodes = [
        lsblk_device("sda", children=[lsblk_device("sda1", type="part")]),
        lsblk_device("sdb"),
    ]
    machine.heads["/dev/sda"] = OSError(5, "Input/output error")
    machine.heads["/dev/sdb"] = devices.DeviceContents(LABEL)
    by_name = machine.collect()
    assert "Input/output error" in by_name["sda"].error
    assert by_name["sda1"].error.startswith("not looked at: /dev/sda: ")
    assert by_name["sdb"].osd


def test_a_hanging_device_is_given_up_after_its_time_limit(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    hanging, good = tmp_path / "hanging", tmp_path / "good"
    os.mkfifo(hanging)
    good.write_bytes(b"\0" * 4096)
    nodes = [lsblk_device("a", path=str(hanging)), lsblk_device("b", path=str(good))]
    monkeypatch.setattr(lsblk, "_lsblk", lambda: json.dumps({"blockdevices": nodes}))
    monkeypatch.setattr(udev, "read_record", lambda _number: udev.UdevEntry(known=True))
    monkeypatch.setattr(probe, "read_signatures", lambda _path: probe.Content())
    slow, fine = devices.collect(0.3)
    assert slow.error == "no answer within 0.3 s"
    assert fine.error == ""


def test_a_failed_path_of_a_multipath_disk_does_not_hide_the_disk(machine: Machine) -> None:
    mpath = lsblk_device("dm-0", type="mpath", path="/dev/mapper/mpatha")
    machine.nodes = [
        lsblk_device("sda", fstype="mpath_member", children=[mpath]),
        lsblk_device("sdb", fstype="mpath_member", children=[mpath]),
    ]
    machine.heads["/dev/sda"] = OSError(5, "Input/output error")
    machine.heads["/dev/mapper/mpatha"] = devices.DeviceContents(LABEL)
    by_name = machine.collect()
    assert list(by_name) == ["sda", "dm-0", "sdb"]
    assert by_name["dm-0"].osd
    assert by_name["sda"].holders == by_name["sdb"].holders == ("dm-0",)


def test_a_device_without_known_content_is_probed(machine: Machine) -> None:
    machine.nodes = [
        lsblk_device("sda"),
        lsblk_device("sdb", fstype="ext4"),
        lsblk_device("sdc", mountpoints=["/x"]),
    ]
    machine.heads["/dev/sda"] = devices.DeviceContents(
        content=probe.Content("crypto_LUKS", "gpt", ("crypto_LUKS", "gpt"))
    )
    by_name = machine.collect()
    assert machine.probed == {"/dev/sda": True, "/dev/sdb": False, "/dev/sdc": False}
    assert (by_name["sda"].filesystem, by_name["sda"].partition_table) == ("crypto_LUKS", "gpt")
    assert by_name["sda"].signatures == ("crypto_LUKS", "gpt")


def test_a_copy_of_the_label_shows_an_osd_with_an_overwritten_start(machine: Machine) -> None:
    machine.nodes = [
        lsblk_device("sda", children=[lsblk_device("sda1", type="part")]),
        lsblk_device("sdb"),
    ]
    machine.heads["/dev/sdb"] = devices.DeviceContents(copies=("a copy at 1 GiB names osd.4",))
    machine.heads["/dev/sda"] = machine.heads["/dev/sdb"]
    by_name = machine.collect()
    assert by_name["sdb"].error == "holds an OSD whose head is damaged: a copy at 1 GiB names osd.4"
    assert (by_name["sdb"].filesystem, by_name["sdb"].osd) == ("ceph_bluestore", None)
    assert by_name["sda1"].error == "not looked at: /dev/sda as a whole holds an OSD"
    assert machine.asked == []


@pytest.mark.parametrize(
    ("fields", "properties"),
    [
        ({"fstype": "mpath_member"}, {}),
        ({"children": [lsblk_device("dm-0", type="mpath")]}, {}),
        ({}, {"DM_MULTIPATH_DEVICE_PATH": "1"}),
    ],
)
def test_a_path_of_a_multipath_disk_is_recognised(
    machine: Machine, fields: dict[str, Any], properties: dict[str, str]
) -> None:
    machine.nodes = [lsblk_device("sda", **fields)]
    machine.properties["8:0"] = properties
    by_name = machine.collect()
    assert by_name["sda"].multipath_member
    assert machine.probed["/dev/sda"] is False


def test_the_wwn_comes_from_udev_where_lsblk_has_none(machine: Machine) -> None:
    machine.nodes = [
        lsblk_device("sda", wwn="0x5000c500a1b2c3d4"),
        lsblk_device("sdb", **{"maj:min": "8:16"}),
    ]
    machine.properties["8:16"] = {"ID_WWN": "eui.0025385b01"}
    by_name = machine.collect()
    assert (by_name["sda"].wwn, by_name["sdb"].wwn) == ("0x5000c500a1b2c3d4", "eui.0025385b01")
