"""Test the metadata device: all its names, and the settings that are refused for it.

In a decision, `wanted` has the settings of the new OSD. `is_skipped_despite_selection` means that
the disk is skipped although the manifest seems to select it, and `is_impossible` that the manifest
asks for something impossible.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import LvmOsd
from tests.fakes import facts
from tests.fakes.facts import GIB, disk, osd_disk
from tests.fakes.selecting import (
    USE_ALL_DEVICES,
    decide_disks,
    reason_codes_by_disk,
    selected_disk_names,
)

LINK = "/dev/disk/by-id/nvme-EXAMPLE_0001"
NVME = disk("nvme0n1", by_id=LINK, links=(LINK,))
DISKS = (disk("sdb"), disk("sdc"), NVME)
TWO_OSDS_PER_DEVICE = {"metadataDevice": LINK, "osdsPerDevice": "2"}


def storage_with_node(config, *devices):
    """Return a storage section with one node, store-a, that has this config and these devices."""
    return {"nodes": [{"name": "store-a", "config": config, "devices": list(devices)}]}


@pytest.mark.parametrize("name", [LINK, "nvme0n1", "/dev/nvme0n1"])
@pytest.mark.parametrize(
    "choice",
    [{"useAllDevices": True}, {"deviceFilter": "^(sd|nvme)"}, {"devicePathFilter": "/dev/"}],
    ids=["all devices", "filter", "path filter"],
)
def test_the_metadata_device_never_holds_data(name, choice):
    storage = {
        "useAllNodes": True,
        **choice,
        "config": {**TWO_OSDS_PER_DEVICE, "metadataDevice": name},
    }

    decision_by_disk = {decision.disk.name: decision for decision in decide_disks(storage, *DISKS)}

    assert decision_by_disk["nvme0n1"].code == "MetadataDevice"
    for data in ("sdb", "sdc"):
        wanted = decision_by_disk[data].wanted
        assert (wanted.mode, wanted.osds_per_device, wanted.metadata_device) == ("lvm", 2, LINK)


def test_the_metadata_device_never_holds_data_even_if_an_entry_names_it():
    storage = storage_with_node({"metadataDevice": LINK}, {"name": "sdb"}, {"name": "nvme0n1"})

    decision_by_disk = {decision.disk.name: decision for decision in decide_disks(storage, *DISKS)}

    assert decision_by_disk["sdb"].code == "Selected"
    assert decision_by_disk["nvme0n1"].code == "MetadataDevice"
    assert decision_by_disk["nvme0n1"].is_skipped_despite_selection is True


def test_the_metadata_device_of_one_disk_never_holds_data_of_another():
    sdb_entry = {"name": "sdb", "config": {"metadataDevice": "nvme0n1"}}

    assert (
        selected_disk_names(
            storage_with_node({}, sdb_entry, {"name": LINK}, {"name": "sdc"}), *DISKS
        )
        == "sdb sdc"
    )


def test_two_ways_to_divide_one_metadata_device_are_refused():
    other = {"name": "sdc", "config": {"osdsPerDevice": "3", "metadataDevice": "nvme0n1"}}
    big = [replace(device, size=100 * GIB) for device in DISKS]

    refused = [
        decision
        for decision in decide_disks(
            storage_with_node(TWO_OSDS_PER_DEVICE, {"name": "sdb"}, other), *big
        )
        if decision.is_impossible
    ]

    assert [(decision.disk.name, decision.code) for decision in refused] == [
        ("sdb", "MetadataConflict"),
        ("sdc", "MetadataConflict"),
    ]
    assert refused[0].reason == (
        f"devices that share the metadata device {LINK} ask for osdsPerDevice 2 and 3; "
        "give them one value"
    )


def test_two_sizes_of_databases_on_one_metadata_device_are_refused():
    other = {"name": "sdc", "config": {"databaseSizeMB": "2048"}}
    config = {"metadataDevice": LINK, "databaseSizeMB": "1024"}

    disk_decisions = decide_disks(storage_with_node(config, {"name": "sdb"}, other), *DISKS)

    assert "databaseSizeMB 1024 and 2048" in disk_decisions[0].reason


PARTITION = disk("nvme0n1p2", type="part", parent="nvme0n1", partition_table="gpt")


def test_a_partition_cannot_be_the_metadata_device_of_all_disks():
    disk_decisions = decide_disks(
        storage_with_node({"metadataDevice": "nvme0n1p2"}, {"name": "sdb"}), *DISKS, PARTITION
    )

    assert (disk_decisions[0].code, disk_decisions[0].is_impossible) == ("MetadataPartition", True)


def test_a_partition_can_be_the_metadata_device_of_one_disk():
    sdb_entry = {"name": "sdb", "config": {"metadataDevice": "nvme0n1p2"}}

    disk_decisions = decide_disks(storage_with_node({}, sdb_entry), *DISKS, PARTITION)

    assert disk_decisions[0].wanted.metadata_device == PARTITION.by_id


def test_if_the_metadata_device_is_missing_nothing_is_prepared_on_the_host():
    entries = [{"name": "sdb"}, {"name": "sdc", "config": {"metadataDevice": "nvme9n9"}}]

    disk_decisions = decide_disks(storage_with_node({}, *entries), *DISKS)

    assert [decision.code for decision in disk_decisions[:2]] == ["MetadataDeviceMissing"] * 2
    assert (
        disk_decisions[0].reason
        == "metadataDevice nvme9n9 is not on this host, so nothing is prepared here"
    )


def test_a_missing_metadata_device_does_not_matter_if_no_disk_needs_it():
    storage = {**USE_ALL_DEVICES, "config": {"metadataDevice": "/dev/disk/by-id/gone"}}

    assert reason_codes_by_disk(storage, osd_disk("sdb", osd_id=1)) == {"sdb": "ExistingOsd"}


@pytest.mark.parametrize(
    ("values", "reason"),
    [
        ({"filesystem": "ext4"}, "holds ext4"),
        ({"signatures": ("zfs_member",)}, "holds zfs_member"),
        ({"partition_table": "gpt"}, "has a gpt partition table"),
        ({"mountpoints": ("/",)}, "is mounted on /"),
        ({"holders": ("dm-0",)}, "is used by dm-0"),
        ({"error": "I/O error"}, "cannot be read: I/O error"),
        ({"read_only": True}, "is read-only, removable or without a medium"),
        ({"osd": osd_disk("x", osd_id=3).osd}, "holds osd.3"),
    ],
)
@pytest.mark.parametrize("name", [LINK, "nvme0n1"])
def test_a_metadata_device_with_content_is_refused_by_its_name_in_the_manifest(
    values, reason, name
):
    storage = {**USE_ALL_DEVICES, "config": {"metadataDevice": name}}

    disk_decisions = decide_disks(storage, disk("sdb"), replace(NVME, **values))

    assert (disk_decisions[0].code, disk_decisions[0].is_impossible) == (
        "MetadataDeviceUnusable",
        True,
    )
    assert disk_decisions[0].reason == f"metadataDevice {name} {reason}"


@pytest.mark.parametrize(
    ("path", "code"),
    [
        ("/dev/mapper/ceph--aa11-osd--db--1", "Selected"),
        ("/dev/mapper/data-home", "MetadataDeviceUnusable"),
    ],
)
def test_a_metadata_device_with_only_our_volumes_can_be_used_for_more_disks(path, code):
    used = replace(NVME, filesystem="LVM2_member", children=("dm-5",), holders=("dm-5",))
    volume = disk("dm-5", type="lvm", parent="nvme0n1", path=path)
    storage = {**USE_ALL_DEVICES, "config": {"metadataDevice": LINK}}

    assert reason_codes_by_disk(storage, disk("sdb"), used, volume)["sdb"] == code


@pytest.mark.parametrize(
    ("fsid", "code"), [(facts.OUR_FSID, "Selected"), (facts.FOREIGN_FSID, "MetadataDeviceUnusable")]
)
def test_volumes_with_databases_of_another_cluster_are_refused(fsid, code):
    used = replace(NVME, filesystem="LVM2_member", children=("dm-5",))
    volume = disk("dm-5", type="lvm", parent="nvme0n1", path="/dev/mapper/ceph--aa11-osd--db--1")
    osd = LvmOsd(id=1, uuid=facts.osd_uuid(1), fsid=fsid, db_devices=("/dev/nvme0n1",))
    storage = {**USE_ALL_DEVICES, "config": {"metadataDevice": LINK}}

    assert reason_codes_by_disk(storage, disk("sdb"), used, volume, osds_lvm=(osd,))["sdb"] == code


def test_a_wal_device_needs_lvm_and_never_holds_data():
    storage = {**USE_ALL_DEVICES, "config": {"walDevice": "nvme0n1", "walSizeMB": "512"}}

    decision_by_disk = {decision.disk.name: decision for decision in decide_disks(storage, *DISKS)}

    wanted = decision_by_disk["sdb"].wanted
    assert (wanted.mode, wanted.wal_device, wanted.wal_size_mb) == ("lvm", LINK, 512)
    assert decision_by_disk["nvme0n1"].code == "MetadataDevice"


@pytest.mark.parametrize(
    ("config", "code", "expected_text"),
    [
        ({"walDevice": "sdx"}, "MetadataDeviceMissing", "walDevice sdx is not on this host"),
        ({"walDevice": "sdc"}, "MetadataDeviceUnusable", "walDevice sdc holds ext4"),
        ({"walDevice": LINK, "metadataDevice": "nvme0n1"}, "MetadataConflict", "is both"),
    ],
)
def test_a_wal_device_that_cannot_be_used(config, code, expected_text):
    disks = (disk("sdb"), disk("sdc", filesystem="ext4"), NVME)

    (decision,) = [
        decision
        for decision in decide_disks(storage_with_node(config, {"name": "sdb"}), *disks)
        if decision.is_impossible
    ]

    assert decision.code == code
    assert expected_text in decision.reason
