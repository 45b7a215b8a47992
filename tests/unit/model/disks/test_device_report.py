"""The device list in the status has a maximum length. Important devices come first.

The list has at most 32 devices of a host, and 500 in all.
"""

from dataclasses import replace

from orchestrator.model.disks import device_report
from tests.fakes import facts
from tests.fakes.selecting import USE_ALL_DEVICES, decide_disks

BY_FILTER = {"useAllNodes": True, "deviceFilter": "^sd"}


def test_a_short_list_is_complete_and_in_order():
    disk_decisions = decide_disks(
        USE_ALL_DEVICES,
        facts.disk("sdb"),
        facts.osd_disk("sdc", osd_id=1),
        facts.disk("sr0", type="rom"),
    )

    report = device_report.status_fields(disk_decisions)

    assert [device["path"] for device in report["devices"]] == ["/dev/sdb", "/dev/sdc", "/dev/sr0"]
    assert report["deviceCounts"] == {"osd": 1, "selected": 1, "skipped": 1}
    assert "devicesOmitted" not in report


def test_a_long_list_keeps_the_important_devices():
    loops = [facts.disk(f"loop{number}", type="loop") for number in range(40)]
    osds = [facts.osd_disk(f"sd{number}", osd_id=number) for number in range(20)]
    used = [facts.disk(f"sdx{number}", filesystem="ext4") for number in range(8)]
    blank = [facts.disk(f"sdy{number}") for number in range(8)]

    report = device_report.status_fields(decide_disks(BY_FILTER, *loops, *osds, *used, *blank))

    codes = [device["code"] for device in report["devices"]]
    assert len(codes) == device_report.MOST_OF_A_HOST
    assert (codes.count("Selected"), codes.count("Filesystem")) == (8, 8)
    assert codes.count("ExistingOsd") == 16
    assert report["devicesOmitted"] == 76 - 32
    assert report["deviceCounts"] == {"osd": 20, "selected": 8, "skipped": 48}


def test_the_list_is_also_shortened_for_many_hosts():
    one_host = decide_disks(USE_ALL_DEVICES, *(facts.disk(f"sd{number}") for number in range(10)))
    hosts = [f"store-{number}" for number in range(100)]
    disk_decisions = [replace(decision, host=host) for host in hosts for decision in one_host]

    report = device_report.status_fields(disk_decisions)

    assert len(report["devices"]) == device_report.MOST
    assert report["devicesOmitted"] == 1000 - device_report.MOST


def test_an_osd_on_volumes_has_one_line_and_is_counted_once():
    label = facts.osd_disk("x", osd_id=1).osd
    whole = facts.disk("sdb", filesystem="LVM2_member", children=("dm-1",))
    volume = facts.disk("dm-1", type="lvm", parent="sdb", children=("dm-2",))
    opened = facts.disk("dm-2", type="crypt", parent="dm-1", osd=label)
    other = facts.disk("dm-3", type="lvm", parent="sda", filesystem="ext4")
    disk_decisions = decide_disks(USE_ALL_DEVICES, whole, volume, opened, other)

    assert [decision.state_text for decision in disk_decisions] == [
        "osd.1",
        "osd.1",
        "osd.1",
        "skipped",
    ]
    assert [
        decision.disk.name for decision in device_report.drop_redundant_volumes(disk_decisions)
    ] == ["sdb", "dm-3"]
    assert device_report.status_fields(disk_decisions)["deviceCounts"] == {
        "osd": 1,
        "selected": 0,
        "skipped": 1,
    }
