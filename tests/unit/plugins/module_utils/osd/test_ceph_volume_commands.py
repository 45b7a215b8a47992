"""Test the command lines of ceph-volume, and the settings that conflict.

An `Order` has the settings for preparing a device, beginning with its path and device class. An
`entry` has the manifest's settings for a device, and `kind` is the device's type.
"""

from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import ceph_volume_commands

Order = ceph_volume_commands.PrepareSettings

LINKS = {
    "/dev/disk/by-id/nvme-EXAMPLE_0001": "/dev/nvme0n1",
    "/dev/nvme-link": "/dev/nvme0n1",
}


def resolve_link(path: str) -> str:
    """Follow the fake symbolic links."""
    return LINKS.get(path, path)


@pytest.mark.parametrize(
    ("order", "expected"),
    [
        (Order("/dev/sdb"), "raw prepare --bluestore --data /dev/sdb"),
        (
            Order("/dev/sdb", "ssd"),
            "raw prepare --bluestore --data /dev/sdb --crush-device-class ssd",
        ),
    ],
)
def test_raw(order: Order, expected: str) -> None:
    assert ceph_volume_commands.raw_prepare_arguments(order) == expected.split()


PREPARE = "lvm prepare --bluestore --osd-fsid U --data a/b"


@pytest.mark.parametrize(
    ("order", "number", "more", "expected"),
    [
        (Order("/dev/sdb"), 0, {}, PREPARE),
        (
            Order("/dev/sdb", "ssd", encrypted=True),
            0,
            {"db": "c/d", "wal": "e/f"},
            f"{PREPARE} --block.db c/d --block.wal e/f --crush-device-class ssd --dmcrypt",
        ),
        (Order("/dev/sdb", osd_ids=(4, 7)), 1, {}, f"{PREPARE} --osd-id 7"),
        (Order("/dev/sdb", osd_ids=(4,)), 1, {}, PREPARE),
    ],
)
def test_volume(order: Order, number: int, more: dict[str, str], expected: str) -> None:
    """`number` is the OSD's index on the device. It selects the id to reuse from `osd_ids`."""
    volumes = {"block": "a/b", **more}
    assert (
        ceph_volume_commands.lvm_prepare_arguments(order, number, "U", volumes) == expected.split()
    )


@pytest.mark.parametrize(
    ("entry", "kind", "expected"),
    [
        ({}, "disk", "raw"),
        ({"mode": "raw", "osds_per_device": 1}, "part", "raw"),
        ({"osds_per_device": 2}, "disk", "volume"),
        ({"encrypted": True}, "disk", "volume"),
        ({"metadata_device": "/dev/sdz"}, "disk", "volume"),
        ({"wal_device": "/dev/sdz"}, "disk", "volume"),
        ({"mode": "lvm"}, "disk", "volume"),
        ({}, "lvm", "volume"),
        ({"mode": "raw"}, "lvm", "volume"),
    ],
)
def test_mode(entry: dict[str, Any], kind: str, expected: str) -> None:
    assert ceph_volume_commands.choose_mode(entry, kind) == expected


@pytest.mark.parametrize(
    ("entry", "kind", "words"),
    [
        ({}, "disk", ""),
        ({"encrypted": True}, "disk", ""),
        ({"mode": "raw", "encrypted": True}, "disk", "mode raw does not go with"),
        ({"mode": "raw"}, "lvm", "mode raw does not go with"),
        ({"osds_per_device": 2}, "lvm", "holds one OSD only"),
        ({"size": 100}, "disk", ""),
        ({"size": 0}, "disk", ""),
        ({"size": 200}, "disk", "it has 100 bytes and not 200: another device has its name now"),
    ],
)
def test_wishes_that_are_refused(entry: dict[str, Any], kind: str, words: str) -> None:
    """The device has 100 bytes. `words` is part of the refusal, or "" if there is none."""
    problem = ceph_volume_commands.refusal_reason(entry, kind, 100)
    assert words in problem
    assert bool(words) == bool(problem)


Entry = tuple[dict[str, Any], str, str]


def wanted_disk(data: str, metadata: str = "", **entry: Any) -> Entry:
    """Return a device's settings, its data path, and the real path of its metadata device."""
    return entry, data, resolve_link(metadata)


LINK = "/dev/disk/by-id/nvme-EXAMPLE_0001"


@pytest.mark.parametrize(
    ("entries", "refused"),
    [
        (
            [
                wanted_disk("/dev/sdb", LINK, osds_per_device=2),
                wanted_disk("/dev/sdc", LINK, osds_per_device=2),
            ],
            {},
        ),
        (
            # the link and the name lead to the same device
            [
                wanted_disk("/dev/sdb", LINK, osds_per_device=2),
                wanted_disk("/dev/sdc", "/dev/nvme0n1", osds_per_device=3),
            ],
            {"/dev/sdb": "conflicting osds_per_device", "/dev/sdc": "conflicting osds_per_device"},
        ),
        (
            [wanted_disk("/dev/sdb", LINK, database_size_mb=5), wanted_disk("/dev/sdc", LINK)],
            {"/dev/sdb": "conflicting database_size_mb", "/dev/sdc": "conflicting"},
        ),
        (
            # a metadata device is never used for data, even if it is named by a link
            [wanted_disk("/dev/sdb", LINK), wanted_disk("/dev/nvme0n1")],
            {"/dev/sdb": "is wanted for data too"},
        ),
        (
            [
                wanted_disk("/dev/sdb", osds_per_device=2),
                wanted_disk("/dev/sdc", osds_per_device=3),
            ],
            {},
        ),
    ],
)
def test_conflicts_of_a_shared_metadata_device(
    entries: list[Entry], refused: dict[str, str]
) -> None:
    conflicts = ceph_volume_commands.metadata_conflicts(entries)
    assert set(conflicts) == set(refused)
    assert all(words in conflicts[data] for data, words in refused.items())


def test_sizes_are_in_mebibytes() -> None:
    assert ceph_volume_commands.database_bytes(1024) == 1 << 30
    assert [ceph_volume_commands.wal_bytes(size) for size in (0, 512)] == [2 << 30, 1 << 29]


@pytest.mark.parametrize("device_type", ["part", "lvm"])
def test_partitions_and_volumes_can_be_encrypted(device_type):
    assert ceph_volume_commands.refusal_reason({"encrypted": True}, device_type, 1) == ""
