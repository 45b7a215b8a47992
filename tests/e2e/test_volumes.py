"""An encrypted OSD and one with a metadata device, on a host with the device-mapper.

`volumes.guest` makes a lab whose only host is a VM. `volumes.up` lists the OSDs that are up,
`volumes.kinds` the lsblk types of a device and of those on it, and `volumes.sizes` the GiB of an
OSD's data, database and WAL, as far as it has them. `volumes.owners_of_keys` returns the uuids of
the OSDs whose dm-crypt keys are in the mons. A finished command has `code`, `out`, `err`, and both
outputs as `text`. `checked` asserts exit code 0 and returns stdout. `settled_plan` repeats `plan`
until it is not blocked.
"""

import json
import os
from collections.abc import Iterator
from dataclasses import replace

import pytest

from lab import disks
from lab.settings import Lab
from tests.e2e import volumes
from tests.e2e.retirement import DISK, osds
from tests.e2e.site import Site, checked

DEVICES = {f"{DISK}a": {"encryptedDevice": "true"}, f"{DISK}b": {"metadataDevice": f"{DISK}c"}}


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    with volumes.guest("volumes", "--disks", "3") as guest:
        yield replace(guest, manifest=volumes.manifest(guest, DEVICES))


def test_osds_on_volumes_come_up_and_come_back_larger_after_a_power_cut(site: Site) -> None:
    checked(site.orchestrator("run", "--output", "plain"))
    assert volumes.up(site) == [0, 1]
    assert [volumes.kinds(site, DISK + letter) for letter in "abc"] == [
        ["disk", "lvm", "crypt"],
        ["disk", "lvm"],
        ["disk", "lvm"],
    ]
    assert volumes.owners_of_keys(site) == {osds(site)[0]["uuid"]}

    os.truncate(disks.image(Lab.at(site.folder), "ceph-1", "a"), 8 * volumes.GIB)
    volumes.cut_power(site)
    assert [volumes.sizes(site, osd) for osd in (0, 1)] == [[8], [6, 6]]
    assert site.settled_plan().code == 0


def test_the_list_of_devices_names_disks_and_no_volumes(site: Site) -> None:
    devices = json.loads(site.orchestrator("devices", "-o", "json").out)["devices"]
    assert [
        (entry["device"], entry["state"]) for entry in devices if entry["device"].startswith(DISK)
    ] == [
        (f"{DISK}a", "osd.0"),
        (f"{DISK}b", "osd.1"),
        (f"{DISK}c", "skipped"),
    ]
    assert len(devices) == 4  # with the host's own disk


def test_systemd_starts_multipathd_as_on_a_machine_of_its_own(site: Site) -> None:
    assert site.ssh("ceph-1", "systemctl", "is-active", "multipathd") == "active\n"
