"""Disks as servers have them: HDDs beside an SSD, hot-plug bays, and RHEL 9's devices file.

A finished command has `code`, `out`, `err`, and both outputs as `text`.
"""

from dataclasses import replace

import pytest

from tests.e2e import volumes
from tests.e2e.retirement import LAB_DISK_PREFIX
from tests.e2e.site import assert_succeeded
from tests.waiting import eventually

pytestmark = pytest.mark.long

FILTERS = {"rotational": "1", "metadataRotational": "0"}


@pytest.fixture(scope="module")
def site():
    """Yield a host on which the disks a and b claim to be HDDs, and c an SSD."""
    with volumes.temporary_vm("server-disks", "--disks", "3") as guest:
        for letter, rotates in zip("abc", "110", strict=True):
            queue = f"/sys/block/$(lsblk -dno KNAME {LAB_DISK_PREFIX}{letter})/queue"
            guest.ssh("ceph-1", f"echo {rotates} > {queue}/rotational")
        manifest = volumes.write_manifest(guest, {}, useAllDevices=True, config=FILTERS)
        yield replace(guest, manifest=manifest)


def test_hdds_get_the_data_and_the_ssd_their_databases(site):
    assert_succeeded(site.orchestrator("run"))
    assert [
        volumes.device_types(site, LAB_DISK_PREFIX + letter).count("lvm") for letter in "abc"
    ] == [1, 1, 2]
    assert [volumes.osd_sizes_gib(site, osd) for osd in volumes.up_osd_ids(site)] == [
        [6, 3],
        [6, 3],
    ]
    assert_succeeded(site.plan_when_unblocked())


def test_volumes_that_the_devices_file_hides_are_named_with_their_remedy(site):
    site.ssh(
        "ceph-1",
        """set -e; systemctl stop ceph-osd@0 ceph-osd@1; vgchange -an
        echo 'devices { use_devicesfile = 1 }' > /etc/lvm/lvmlocal.conf
        mkdir -p /etc/lvm/devices; touch /etc/lvm/devices/system.devices""",
    )
    eventually(lambda: not volumes.up_osd_ids(site), 120, pause=5)
    plan = site.orchestrator("plan").out
    lines = [line for line in plan.splitlines() if "VolumesIgnored: " in line]
    assert len(lines) == 3, plan
    # Run the commands that the messages quote in backticks.
    site.ssh("ceph-1", " && ".join(command for line in lines for command in line.split("`")[1::2]))
    assert_succeeded(site.orchestrator("run"))
    assert volumes.up_osd_ids(site) == [0, 1]


def test_a_disk_in_a_hot_plug_bay_is_planned(site):
    """This disk only claims its size, so it gets no OSD."""
    site.ssh("ceph-1", "modprobe scsi_debug removable=1 virtual_gb=8; modprobe sd_mod")
    eventually(lambda: "scsi-" in site.ssh("ceph-1", "ls /dev/disk/by-id"), 60)
    assert site.ssh("ceph-1", "cat /sys/block/sda/removable") == "1\n"
    volumes.write_manifest(site, {}, useAllDevices=True)
    plan = site.orchestrator("plan").out
    assert plan.count("  prepare ") == 1, plan
