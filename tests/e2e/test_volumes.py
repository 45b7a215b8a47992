"""OSDs on logical volumes, one of them encrypted, on a host whose kernel has the device-mapper."""

import json
from collections.abc import Iterator

import pytest
import yaml

from tests.e2e.site import Site, checked, thrown_away
from tests.waiting import eventually

DISK = "/dev/disk/by-id/lab-disk-"
SPEC = {
    "dataDirHostPath": "/var/lib/rook",
    "mon": {"count": 1},
    "mgr": {"count": 1},
    "cephConfig": {
        "global": {
            "mon_data_avail_warn": "1",
            "osd_pool_default_size": "1",
            "mon_allow_pool_size_one": "true",
            "osd_crush_chooseleaf_type": "0",
        },
        # Else each new OSD first writes 400 MB to learn how fast its disk is.
        "osd": {"osd_memory_target": "939524096", "osd_mclock_skip_benchmark": "true"},
    },
    "storage": {
        "useAllNodes": True,
        "devices": [
            {"name": f"{DISK}a", "config": {"encryptedDevice": "true"}},
            {"name": f"{DISK}b", "config": {"metadataDevice": f"{DISK}c"}},
        ],
    },
}


pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    with thrown_away("volumes", "--own-kernel", "--hosts", "1", "--disks", "3") as found:
        manifest = found.folder / "cluster.yaml"
        metadata = {"name": "demo", "namespace": "rook-ceph"}
        kind = {"apiVersion": "ceph.rook.io/v1", "kind": "CephCluster"}
        manifest.write_text(yaml.safe_dump({**kind, "metadata": metadata, "spec": SPEC}))
        yield Site(folder=found.folder, ceph_major=found.ceph_major, manifest=manifest)


def up(site: Site) -> list[int]:
    return [osd["osd"] for osd in site.ceph("osd", "dump")["osds"] if osd["up"]]


def test_systemd_starts_multipathd_as_on_a_machine_of_its_own(site: Site) -> None:
    assert site.ssh("ceph-1", "systemctl", "is-active", "multipathd") == "active\n"


def test_osds_on_volumes_come_up_and_come_back_after_a_power_cut(site: Site) -> None:
    checked(site.orchestrator("run", "--output", "plain"))
    listed = json.loads(site.ssh("ceph-1", "ceph-volume", "lvm", "list", "--format", "json"))
    blocks = [one for osd in listed.values() for one in osd if one["type"] == "block"]
    assert sorted(one["tags"]["ceph.encrypted"] for one in blocks) == ["0", "1"]
    assert up(site) == [0, 1]
    told = json.loads(site.orchestrator("devices", "-o", "json").out)["devices"]
    assert [(one["device"], one["state"]) for one in told if one["device"].startswith(DISK)] == [
        (f"{DISK}a", "osd.0"),
        (f"{DISK}b", "osd.1"),
        (f"{DISK}c", "skipped"),
    ]
    assert len(told) == 4  # with the host's own disk, and without a volume

    site.lab("kill", "ceph-1")
    site.lab("start", "ceph-1")
    eventually(lambda: up(site), 300, good=lambda found: found == [0, 1], pause=2)
    assert site.orchestrator("plan").code == 0
