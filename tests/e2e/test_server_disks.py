"""Disks as servers have them: HDDs beside an SSD, hot-plug bays, and RHEL 9's devices file."""

from dataclasses import replace

import pytest

from tests.e2e import volumes
from tests.e2e.retirement import DISK
from tests.e2e.site import checked
from tests.waiting import eventually

pytestmark = pytest.mark.long

FILTERS = {"rotational": "1", "metadataRotational": "0"}


@pytest.fixture(scope="module")
def site():
    with volumes.guest("server-disks", "--disks", "3") as found:
        for letter, rotates in zip("abc", "110", strict=True):
            queue = f"/sys/block/$(lsblk -dno KNAME {DISK}{letter})/queue"
            found.ssh("ceph-1", f"echo {rotates} > {queue}/rotational")
        manifest = volumes.manifest(found, {}, useAllDevices=True, config=FILTERS)
        yield replace(found, manifest=manifest)


def test_hdds_get_the_data_and_the_ssd_their_databases(site):
    checked(site.orchestrator("run"))
    assert [volumes.kinds(site, DISK + letter).count("lvm") for letter in "abc"] == [1, 1, 2]
    assert [volumes.sizes(site, osd) for osd in volumes.up(site)] == [[6, 3], [6, 3]]
    checked(site.settled_plan())


def test_volumes_that_the_devices_file_hides_are_named_with_their_remedy(site):
    site.ssh(
        "ceph-1",
        """set -e; systemctl stop ceph-osd@0 ceph-osd@1; vgchange -an
        echo 'devices { use_devicesfile = 1 }' > /etc/lvm/lvmlocal.conf
        mkdir -p /etc/lvm/devices; touch /etc/lvm/devices/system.devices""",
    )
    eventually(lambda: not volumes.up(site), 120, pause=5)
    told = site.orchestrator("plan").out
    lines = [line for line in told.splitlines() if "VolumesIgnored: " in line]
    assert len(lines) == 3, told
    site.ssh("ceph-1", " && ".join(command for line in lines for command in line.split("`")[1::2]))
    checked(site.orchestrator("run"))
    assert volumes.up(site) == [0, 1]


def test_a_disk_in_a_hot_plug_bay_is_planned(site):
    """This disk only claims its size, so it gets no OSD."""
    site.ssh("ceph-1", "modprobe scsi_debug removable=1 virtual_gb=8; modprobe sd_mod")
    eventually(lambda: "scsi-" in site.ssh("ceph-1", "ls /dev/disk/by-id"), 60)
    assert site.ssh("ceph-1", "cat /sys/block/sda/removable") == "1\n"
    volumes.manifest(site, {}, useAllDevices=True)
    told = site.orchestrator("plan").out
    assert told.count("  prepare ") == 1, told
