"""Test the rules that compare several devices of a host, and the per-device settings.

In a decision, `wanted` has the settings of the new OSD.
"""

from dataclasses import replace

import pytest

from orchestrator.model.disks.decisions import Mode, WantedDevice
from tests.fakes import facts
from tests.fakes.facts import GIB, disk, osd_disk
from tests.fakes.selecting import (
    USE_ALL_DEVICES,
    decide_disks,
    decision_for_disk,
    reason_codes_by_disk,
    selected_disk_names,
)

SDB = "/dev/disk/by-id/wwn-sdb"


@pytest.mark.parametrize(
    ("config", "wanted"),
    [
        ({}, WantedDevice(path=SDB)),
        ({"deviceClass": "ssd"}, WantedDevice(path=SDB, device_class="ssd")),
        ({"osdsPerDevice": "1"}, WantedDevice(path=SDB)),
        ({"osdsPerDevice": "2"}, WantedDevice(path=SDB, mode=Mode.LVM, osds_per_device=2)),
        ({"encryptedDevice": "false"}, WantedDevice(path=SDB)),
        ({"encryptedDevice": "true"}, WantedDevice(path=SDB, mode=Mode.LVM, encrypted=True)),
        (
            {"initialWeight": "0", "primaryAffinity": "0.5"},
            WantedDevice(path=SDB, initial_weight="0", primary_affinity="0.5"),
        ),
        (
            {"databaseSizeMB": "1024", "walSizeMB": "576"},
            WantedDevice(path=SDB, database_size_mb=1024),
        ),
    ],
)
def test_the_settings_of_a_device_decide_how_it_is_prepared(config, wanted):
    assert decision_for_disk(disk("sdb"), {**USE_ALL_DEVICES, "config": config}).wanted == wanted


@pytest.mark.parametrize(
    ("cluster", "node", "device", "expected"),
    [
        ("ssd", None, None, "ssd"),
        ("ssd", "hdd", None, "hdd"),
        ("ssd", "hdd", "nvme", "nvme"),
        ("ssd", "", None, ""),
        ("ssd", None, "", "ssd"),
        (None, None, None, ""),
    ],
)
def test_the_most_specific_setting_wins(cluster, node, device, expected):
    def config(value):
        return {} if value is None else {"config": {"deviceClass": value}}

    named = {"name": "store-a", "devices": [{"name": "sdb", **config(device)}], **config(node)}

    decision = decision_for_disk(disk("sdb"), {"nodes": [named], **config(cluster)})

    assert decision.wanted.device_class == expected


def test_a_logical_volume_is_prepared_as_one():
    storage = {"useAllNodes": True, "devices": [{"name": "/dev/vg/lv"}]}

    decision = decision_for_disk(disk("dm-3", type="lvm", links=("/dev/vg/lv",)), storage)

    assert decision.wanted.mode is Mode.LVM


DRIVES = (
    disk("sda", size=480103981056, model="Samsung SSD 870", vendor="ATA"),
    disk("sdb", size=4000787030016, model="ST4000NM0035", vendor="SEAGATE", rotational=True),
    disk("sdc", size=4000787030016, model="HUS726040AL", vendor="HGST", rotational=True),
    disk("sdd", size=10 * GIB, model="QEMU", vendor="QEMU", rotational=True),
)


@pytest.mark.parametrize(
    ("config", "expected"),
    [
        ({"size": "4T"}, "sdb sdc"),
        ({"size": "4.0T"}, "sdb sdc"),
        ({"size": "4.1T"}, ""),
        ({"size": "480G"}, "sda"),
        ({"size": "400GB:1TB"}, "sda"),
        ({"size": ":480G"}, "sdd"),
        ({"size": ":500G"}, "sda sdd"),
        ({"size": "480G:"}, "sda sdb sdc"),
        ({"model": "ST4000"}, "sdb"),
        ({"vendor": "HGST"}, "sdc"),
        ({"rotational": "0"}, "sda"),
        ({"rotational": "1", "size": "1T:"}, "sdb sdc"),
        ({"rotational": "1", "limit": "2"}, "sdb sdc"),
        ({"limit": "1"}, "sda"),
        ({"size": "", "model": "", "limit": ""}, "sda sdb sdc sdd"),
    ],
)
def test_cephadms_selectors_exclude_devices(config, expected):
    assert selected_disk_names({**USE_ALL_DEVICES, "config": config}, *DRIVES) == expected
    by_filter = {"useAllNodes": True, "deviceFilter": "^sd", "config": config}
    assert selected_disk_names(by_filter, *DRIVES) == expected


def test_a_device_that_the_selectors_exclude_has_a_reason():
    reason_by_disk = {
        decision.disk.name: decision.reason
        for decision in decide_disks(
            {**USE_ALL_DEVICES, "config": {"size": "4T", "model": "ST"}}, *DRIVES
        )
    }

    assert reason_by_disk["sda"] == "its size of 480.1 GB is not within 4T"
    assert reason_by_disk["sdc"] == "its model HUS726040AL does not contain ST"


def test_the_selectors_of_a_node_win_over_those_of_the_cluster():
    node = {"name": "store-a", "config": {"rotational": "0"}}
    storage = {"useAllDevices": True, "config": {"rotational": "1"}, "nodes": [node]}

    assert selected_disk_names(storage, *DRIVES) == "sda"


def test_the_limit_counts_existing_osds_and_uses_the_order_of_stable_names():
    links = {"sdb": "wwn-3", "sdc": "wwn-1", "sdd": "wwn-2"}
    blank = [disk(name, by_id=f"/dev/disk/by-id/{link}") for name, link in links.items()]
    storage = {**USE_ALL_DEVICES, "config": {"limit": "2"}}

    assert selected_disk_names(storage, *blank) == "sdc sdd"
    assert selected_disk_names(storage, osd_disk("sda", osd_id=1), *blank) == "sdc"
    assert reason_codes_by_disk(
        storage, osd_disk("sda", osd_id=1), osd_disk("sde", osd_id=2), *blank
    ) == {
        "sda": "ExistingOsd",
        "sde": "ExistingOsd",
        "sdb": "LimitReached",
        "sdc": "LimitReached",
        "sdd": "LimitReached",
    }


def test_osds_that_do_not_fit_the_selectors_are_not_counted():
    storage = {**USE_ALL_DEVICES, "config": {"limit": "1", "rotational": "1"}}

    assert (
        selected_disk_names(storage, osd_disk("sda", osd_id=1), disk("sdb", rotational=True))
        == "sdb"
    )


def test_two_paths_to_one_disk_are_used_once():
    twice = [disk(name, wwn="0x5000c500a1b2c3d4") for name in ("sdb", "sdc")]

    disk_decisions = decide_disks(USE_ALL_DEVICES, *twice, disk("sdd", wwn="0x5000c500a1b2c3d5"))

    assert [decision.code for decision in disk_decisions] == ["Selected", "AnotherPath", "Selected"]
    assert disk_decisions[1].reason == "leads to the same disk as sdb; set up multipath for it"


def test_a_second_path_to_an_osd_is_not_used():
    osd = facts.osd_disk("sdb", osd_id=1)
    blank = disk("sdc", wwn="0x5")

    assert (
        reason_codes_by_disk(USE_ALL_DEVICES, replace(osd, wwn="0x5"), blank)["sdc"]
        == "AnotherPath"
    )
