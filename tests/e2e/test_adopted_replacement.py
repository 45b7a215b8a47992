"""An adopted, encrypted OSD on an admin's volumes and partition is replaced on the same devices.

`volumes.temporary_vm` yields a lab of one VM, and `clusters` builds a cluster there without the
orchestrator. Exit code 3 means that the command is blocked.
"""

from collections.abc import Iterator
from dataclasses import replace

import pytest

from tests.e2e import volumes
from tests.e2e.foreign import clusters
from tests.e2e.retirement import osd_dump_by_id
from tests.e2e.site import Site, assert_succeeded
from tests.waiting import eventually

pytestmark = [pytest.mark.long, pytest.mark.timeout(2400)]

DATABASE = "/dev/db-vg/osd-db-1"


@pytest.fixture(scope="module")
def adopted_site() -> Iterator[Site]:
    """Yield an adopted cluster with a raw osd.0, and osd.1 on the admin's volumes."""
    # ceph-volume 20 cannot make an OSD with a partition, so such OSDs come from older releases.
    with volumes.temporary_vm("adopted-replacement", "--disks", "3", ceph="18") as lab:
        clusters.build_first_host(lab, "conf_by_hand", "raw_osd")
        clusters.run_build_step(lab, "ceph-1", "own_volumes_osd")
        eventually(lambda: volumes.up_osd_ids(lab) == [0, 1], 300, pause=5)
        assert_succeeded(clusters.run_adopt(lab, lab.folder / "adopted", "--take-options"))
        site = replace(lab, manifest=lab.folder / "adopted" / "cluster.yaml")
        assert_succeeded(site.orchestrator("run"))
        yield site


def replace_osd(site, manifest):
    """Wipe and replace osd.1, and return the finished command."""
    files = ("-f", str(manifest), "-i", str(site.inventory))
    return site.cli("osd", "replace", "1", "--zap", "--yes", "--wait", *files)


def test_nothing_begins_if_the_manifest_names_the_device_below_the_volume(adopted_site):
    below = adopted_site.ssh("ceph-1", "vgs --noheadings --options pv_name db-vg").strip()
    manifest = adopted_site.folder / "below.yaml"
    manifest.write_text(adopted_site.manifest.read_text().replace(DATABASE, below))
    done = replace_osd(adopted_site, manifest)
    assert done.code == 3, done.text
    assert f"Name {DATABASE} as metadataDevice" in done.text
    assert osd_dump_by_id(adopted_site)[1]["in"]


def test_the_new_osd_gets_the_same_devices_and_the_old_one_no_longer_starts_at_boot(adopted_site):
    old = osd_dump_by_id(adopted_site)[1]["uuid"]
    boot_units = "ls /etc/systemd/system/multi-user.target.wants"
    assert old in adopted_site.ssh("ceph-1", boot_units)
    adopted_site.ssh("ceph-1", f"echo kept | rados --pool {clusters.POOL} put proof -")

    assert_succeeded(replace_osd(adopted_site, adopted_site.manifest))

    new = osd_dump_by_id(adopted_site)[1]
    assert (new["up"], new["uuid"] != old) == (1, True)
    assert old not in adopted_site.ssh("ceph-1", boot_units)
    for volume in ("/dev/data-vg/data-lv1", DATABASE):
        assert volumes.device_types(adopted_site, volume) == ["lvm", "crypt"]
    wal = adopted_site.ssh("ceph-1", "lsblk --inverse -no TYPE /var/lib/ceph/osd/ceph-1/block.wal")
    assert set(wal.split()) == {"crypt", "lvm", "part", "disk"}
    assert adopted_site.ssh("ceph-1", f"rados --pool {clusters.POOL} get proof -").strip() == "kept"
