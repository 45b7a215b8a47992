"""An encrypted OSD and one with a metadata device, on a host with the device-mapper.

A finished command has `code`, `out`, `err`, and both outputs as `text`.
"""

import json
import os
from collections.abc import Iterator
from dataclasses import replace

import pytest

from lab import disks
from lab.settings import Lab
from tests.e2e import volumes
from tests.e2e.retirement import LAB_DISK_PREFIX, osd_dump_by_id
from tests.e2e.site import Site, assert_succeeded

DEVICES = {
    f"{LAB_DISK_PREFIX}a": {"encryptedDevice": "true"},
    f"{LAB_DISK_PREFIX}b": {"metadataDevice": f"{LAB_DISK_PREFIX}c"},
}


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    with volumes.temporary_vm("volumes", "--disks", "3") as guest:
        yield replace(guest, manifest=volumes.write_manifest(guest, DEVICES))


def test_osds_on_volumes_come_up_and_come_back_larger_after_a_power_cut(site: Site) -> None:
    assert_succeeded(site.orchestrator("run", "--output", "plain"))
    assert volumes.up_osd_ids(site) == [0, 1]
    assert [volumes.device_types(site, LAB_DISK_PREFIX + letter) for letter in "abc"] == [
        ["disk", "lvm", "crypt"],
        ["disk", "lvm"],
        ["disk", "lvm"],
    ]
    assert volumes.osds_with_stored_keys(site) == {osd_dump_by_id(site)[0]["uuid"]}

    os.truncate(disks.image(Lab.at(site.folder), "ceph-1", "a"), 8 * volumes.GIB)
    volumes.cut_power(site)
    assert [volumes.osd_sizes_gib(site, osd) for osd in (0, 1)] == [[8], [6, 6]]
    assert site.plan_when_unblocked().code == 0


def test_the_list_of_devices_names_disks_and_no_volumes(site: Site) -> None:
    devices = json.loads(site.orchestrator("devices", "-o", "json").out)["devices"]
    assert [
        (entry["device"], entry["state"])
        for entry in devices
        if entry["device"].startswith(LAB_DISK_PREFIX)
    ] == [
        (f"{LAB_DISK_PREFIX}a", "osd.0"),
        (f"{LAB_DISK_PREFIX}b", "osd.1"),
        (f"{LAB_DISK_PREFIX}c", "skipped"),
    ]
    assert len(devices) == 4  # with the host's own disk


def test_systemd_starts_multipathd_as_on_a_machine_of_its_own(site: Site) -> None:
    assert site.ssh("ceph-1", "systemctl", "is-active", "multipathd") == "active\n"
