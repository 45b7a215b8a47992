"""Test which devices of a host each field of the manifest selects, as in Rook.

In a decision, `wanted` has the settings of the new OSD, and `asked_by` the field that asks for the
disk. `C05_DISKS` are blank devices with names that resemble each other.
"""

import pytest

from tests.fakes import facts
from tests.fakes.facts import disk
from tests.fakes.selecting import (
    decide_disks,
    decision_for_disk,
    selected_disk_names,
    selector_for_host,
)

C05_NAMES = ("sda", "sdb", "sdh", "sdi", "sdaa", "nvme0n1", "nvme0n10")
C05_DISKS = (*map(disk, C05_NAMES), disk("nvme1n1p3", type="part", parent="nvme1n1"))


@pytest.mark.parametrize(
    ("setting", "expected"),
    [
        ({"devices": [{"name": "^sd[b-h]"}]}, ""),
        ({"deviceFilter": "^sd[b-h]"}, "sdb sdh"),
        ({"deviceFilter": "sda"}, "sda sdaa"),
        ({"deviceFilter": "^sd.$"}, "sda sdb sdh sdi"),
        ({"deviceFilter": "nvme0n1"}, "nvme0n1 nvme0n10"),
        ({"deviceFilter": "p3$"}, "nvme1n1p3"),
        ({"deviceFilter": "/dev/sdb"}, ""),
        ({"deviceFilter": "^sd[[:lower:]]$"}, "sda sdb sdh sdi"),
        ({"devicePathFilter": "^/dev/sdb$"}, "sdb"),
        ({"devicePathFilter": "by-id/wwn-sd[hi]$"}, "sdh sdi"),
        ({"devices": [{"name": "sdb"}]}, "sdb"),
        ({"devices": [{"name": "/dev/sdb"}]}, "sdb"),
        ({"devices": [{"name": "/dev/disk/by-id/wwn-sdb"}]}, "sdb"),
        ({"devices": [{"fullpath": "/dev/disk/by-id/wwn-sdi"}]}, "sdi"),
        ({"devices": [{"name": "nvme1n1p3"}]}, "nvme1n1p3"),
    ],
)
def test_filters_search_in_kernel_names_and_names_must_match_exactly(setting, expected):
    assert selected_disk_names({"useAllNodes": True, **setting}, *C05_DISKS) == expected


@pytest.mark.parametrize(
    ("setting", "expected", "asked_by"),
    [
        (
            {"devices": [{"name": "sda"}], "deviceFilter": "sdb", "useAllDevices": True},
            "sda",
            "devices entry sda",
        ),
        ({"deviceFilter": "^sdb", "devicePathFilter": "sdh"}, "sdb", "deviceFilter ^sdb"),
        (
            {"devicePathFilter": "/dev/sdh$", "useAllDevices": True},
            "sdh",
            "devicePathFilter /dev/sdh$",
        ),
        ({"deviceFilter": "^nothing", "useAllDevices": True}, "", None),
    ],
)
def test_the_more_exact_setting_wins(setting, expected, asked_by):
    disks = [disk(name) for name in ("sda", "sdb", "sdh")]
    storage = {"useAllNodes": True, **setting}

    assert selected_disk_names(storage, *disks) == expected
    chosen = [decision for decision in decide_disks(storage, *disks) if decision.code == "Selected"]
    assert [decision.reason for decision in chosen] == (
        [f"matched by {asked_by}"] if asked_by else []
    )


NODES_AND_DEFAULTS = {
    "useAllDevices": None,
    "deviceFilter": "^sd[b-d]$",
    "config": None,
    "storageClassDeviceSets": None,
    "nodes": [
        {"name": "store-a", "deviceFilter": "^nvme", "config": None, "devices": None},
        {"name": "store-c"},
    ],
}


@pytest.mark.parametrize("name", ["store-a", "store-b", "store-c"])
def test_with_all_nodes_the_settings_of_single_nodes_are_ignored(name):
    selector = selector_for_host({**NODES_AND_DEFAULTS, "useAllNodes": True}, facts.host(name))

    assert selector.entries == {}
    assert selector.device_filter == "^sd[b-d]$"
    assert selector.use_all_devices is False


@pytest.mark.parametrize(
    ("name", "device_filter", "per_device"),
    [("store-a", "^nvme", 1), ("store-c", "^sd[b-d]$", 2)],
)
def test_a_node_inherits_settings_that_it_does_not_have(name, device_filter, per_device):
    nodes = [
        {**NODES_AND_DEFAULTS["nodes"][0], "config": {"osdsPerDevice": "1"}},
        NODES_AND_DEFAULTS["nodes"][1],
    ]
    storage = {
        **NODES_AND_DEFAULTS,
        "useAllNodes": False,
        "config": {"osdsPerDevice": "2"},
        "nodes": nodes,
    }

    selector = selector_for_host(storage, facts.host(name))

    assert selector.device_filter == device_filter
    assert selector.settings.osds_per_device == per_device


@pytest.mark.parametrize(
    "storage",
    [{**NODES_AND_DEFAULTS, "useAllNodes": False}, {"useAllNodes": False, "useAllDevices": True}],
)
def test_a_host_that_is_not_named_is_not_touched(storage):
    assert selector_for_host(storage, facts.host("store-b")) is None


@pytest.mark.parametrize(
    ("node", "cluster", "expected"),
    [(None, True, True), (False, True, False), (True, False, True), (None, None, False)],
)
def test_a_nodes_own_use_all_devices_wins_even_when_false(node, cluster, expected):
    storage = {"useAllDevices": cluster, "nodes": [{"name": "store-a", "useAllDevices": node}]}

    assert selector_for_host(storage, facts.host("store-a")).use_all_devices is expected


def test_a_nodes_devices_replace_those_of_the_cluster():
    storage = {
        "devices": [{"name": "sda"}],
        "nodes": [{"name": "store-a", "devices": [{"name": "sdb"}]}],
    }

    assert selected_disk_names(storage, disk("sda"), disk("sdb")) == "sdb"


def test_the_devices_of_the_cluster_win_over_a_nodes_filter_as_in_rook():
    storage = {
        "devices": [{"name": "sda"}],
        "nodes": [{"name": "store-a", "deviceFilter": "sdb"}],
    }

    assert selected_disk_names(storage, disk("sda"), disk("sdb")) == "sda"


def test_the_first_of_two_entries_for_one_device_counts():
    entries = [
        {"name": "/dev/disk/by-id/wwn-sdb", "config": {"deviceClass": "ssd"}},
        {"name": "sdb", "config": {"deviceClass": "hdd"}},
    ]

    decision = decision_for_disk(disk("sdb"), {"useAllNodes": True, "devices": entries})

    assert decision.wanted.device_class == "ssd"
    assert decision.selected_by == "devices entry /dev/disk/by-id/wwn-sdb"


def test_a_link_finds_its_disk_after_the_kernel_has_renamed_it():
    entries = [{"name": "/dev/disk/by-id/scsi-edf0"}]
    link = {"by_id": "/dev/disk/by-id/scsi-edf0", "links": ("/dev/disk/by-id/scsi-edf0",)}
    storage = {"useAllNodes": True, "devices": entries}

    for name, other in (("sdd", "sde"), ("sde", "sdd")):
        disk_decisions = decide_disks(storage, disk(name, **link), disk(other))
        assert [decision.wanted.path for decision in disk_decisions if decision.wanted] == [
            "/dev/disk/by-id/scsi-edf0"
        ]


def test_entries_that_fit_no_device_are_listed():
    storage = {"useAllNodes": True, "devices": [{"name": "sdb"}, {"name": "sdz"}]}
    host = facts.host("store-a", devices=(disk("sdb"),))

    assert selector_for_host(storage, host).unmatched_names(host.devices) == ("sdz",)
