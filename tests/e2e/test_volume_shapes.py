"""One guest with OSDs of many shapes. They are made, cut off, grown, replaced and removed.

The tests of a release share the guest, and each goes on from the one before.

| OSDs | data | database | WAL |
|---|---|---|---|
| `pair`, encrypted | share a multipath device | share disk a | share disk b |
| `own` | a volume of the admin | a partition | a volume of the admin |
| `raw` | a multipath device, without LVM | | |
"""

import json
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from typing import NamedTuple

import pytest

from tests.applications import witness
from tests.e2e import volumes
from tests.e2e.retirement import LAB_DISK_PREFIX, osd_dump_by_id, run_orchestrator, wait_until_clean
from tests.e2e.site import Site, assert_succeeded

pytestmark = [pytest.mark.long, pytest.mark.timeout(1800)]

PARTITION = "/dev/ubdd1"
DEVICES = {
    "/dev/mapper/pair": {
        "osdsPerDevice": "2",
        "encryptedDevice": "true",
        "metadataDevice": f"{LAB_DISK_PREFIX}a",
        "databaseSizeMB": "2048",
        "walDevice": f"{LAB_DISK_PREFIX}b",
        "walSizeMB": "1024",
    },
    "/dev/own/data": {"metadataDevice": PARTITION, "walDevice": "/dev/own/log"},
    "/dev/mapper/raw": {},
}
# A partition table with one partition of 2 GiB. The image has no partitioning tool.
TABLE = "bytes(446) + struct.pack('<4xB3xII', 0x83, 2048, 4 << 20) + bytes(48) + b'\\x55\\xaa'"
SET_UP = f"""set -e
    /usr/local/lib/lab/guest-multipath.sh add pair 11G
    /usr/local/lib/lab/guest-multipath.sh add raw 6G
    python3 -c "import struct; open('{LAB_DISK_PREFIX}c', 'r+b').write({TABLE})"
    partx --update {LAB_DISK_PREFIX}c
    vgcreate own {LAB_DISK_PREFIX}d
    lvcreate --size 5G --name data own
    lvcreate --size 1G --name log own
    udevadm settle"""
COPIES_ON_ONE_HOST = """set -e
    ceph osd crush rule create-replicated by-osd default osd
    for pool in $(ceph osd pool ls); do ceph osd pool set $pool crush_rule by-osd; done"""


@pytest.fixture(scope="module", params=["20", "18", "16"], ids=lambda major: f"release{major}")
def vm_site(request: pytest.FixtureRequest) -> Iterator[Site]:
    """Yield a VM that has the OSDs `own` and `raw`. Its manifest also asks for the pair."""
    disks = ("--disks", "4", "--disk-size", "12G")
    with volumes.temporary_vm(f"shapes-{request.param}", *disks, ceph=request.param) as site:
        site.ssh("ceph-1", SET_UP)
        manifest = partial(volumes.write_manifest, site, copies=2, allowOsdCrushWeightUpdate=True)
        first = dict(list(DEVICES.items())[1:])  # all at once take too long on a busy machine
        assert_succeeded(site.orchestrator("run", manifest=manifest(first)))
        yield replace(site, manifest=manifest(DEVICES))


class Ids(NamedTuple):
    """The ids of the OSDs. `first` and `second` are the pair."""

    first: int
    second: int
    own: int
    raw: int


@pytest.fixture(scope="module")
def osd_ids(vm_site: Site) -> Ids:
    """Create the pair, and find the id of each OSD by its data device."""
    assert_succeeded(vm_site.orchestrator("run"))
    links = {
        osd: vm_site.ssh("ceph-1", f"realpath /var/lib/ceph/osd/ceph-{osd}/block")
        for osd in volumes.up_osd_ids(vm_site)
    }
    osd_by_device = {link: osd for osd, link in links.items()}
    own, raw = (
        osd_by_device.pop(vm_site.ssh("ceph-1", "realpath", path)) for path in list(DEVICES)[1:]
    )
    first, second = osd_by_device.values()
    return Ids(first, second, own, raw)


def sizes_gib(vm_site: Site, osd_ids: Ids) -> list[list[int]]:
    """Return the GiB of data, database and WAL of each OSD, in the order of `Ids`."""
    return [volumes.osd_sizes_gib(vm_site, osd) for osd in osd_ids]


def check_data(vm_site: Site) -> None:
    """Assert that the object `kept` still equals the file from which it was written."""
    vm_site.ssh("ceph-1", "rados -p witness get kept - | cmp - /root/kept")


def test_each_osd_gets_the_devices_that_the_manifest_names(vm_site: Site, osd_ids: Ids) -> None:
    assert sizes_gib(vm_site, osd_ids) == [[6, 2, 1], [6, 2, 1], [5, 2, 1], [6]]
    metadata = {entry["id"]: entry for entry in vm_site.ceph("osd", "metadata")}
    assert [metadata[osd]["bluefs_dedicated_db"] for osd in osd_ids] == ["1", "1", "1", "0"]
    assert [metadata[osd]["bluefs_dedicated_wal"] for osd in osd_ids] == ["1", "1", "1", "0"]
    for device in ("/dev/mapper/pair", f"{LAB_DISK_PREFIX}a", f"{LAB_DISK_PREFIX}b"):
        assert volumes.device_types(vm_site, device).count("crypt") == 2
    assert volumes.osds_with_stored_keys(vm_site) == {
        osd_dump_by_id(vm_site)[osd]["uuid"] for osd in osd_ids[:2]
    }
    listed = json.loads(assert_succeeded(vm_site.orchestrator("devices", "-o", "json")))["devices"]
    assert sum(entry["code"] == "MultipathMember" for entry in listed) == 4
    assert_succeeded(vm_site.orchestrator("plan"))


def test_after_a_power_cut_they_come_back_and_fill_disks_that_have_grown(
    vm_site: Site, osd_ids: Ids
) -> None:
    shell = partial(vm_site.ssh, "ceph-1")
    witness.create_pool(shell)
    shell(COPIES_ON_ONE_HOST)
    shell("head -c 1M /dev/urandom > /root/kept; rados -p witness put kept /root/kept")
    # The disks get these sizes at the next boot.
    shell("cd /var/lib/lab-multipath; truncate -s 16G pair; truncate -s 8G raw; sync")
    volumes.cut_power(vm_site)
    assert sizes_gib(vm_site, osd_ids) == [[8, 2, 1], [8, 2, 1], [5, 2, 1], [8]]
    check_data(vm_site)


def test_a_run_restarts_the_osd_whose_volumes_have_grown_and_raises_weights(
    vm_site: Site, osd_ids: Ids
) -> None:
    wait_until_clean(vm_site)
    before = osd_dump_by_id(vm_site)
    # At 10 GiB, Ceph 19 and later need one more copy of the label.
    vm_site.ssh("ceph-1", "lvextend --size 10.25G own/data && lvextend --size 1.6G own/log")
    assert "its device has grown" in vm_site.orchestrator("plan").out
    with witness.verified_writes(partial(vm_site.ssh, "ceph-1")):
        assert_succeeded(vm_site.orchestrator("run"))
    assert volumes.osd_sizes_gib(vm_site, osd_ids.own) == [10, 2, 2]
    after = osd_dump_by_id(vm_site)
    assert [osd for osd in after if after[osd]["up_from"] != before[osd]["up_from"]] == [
        osd_ids.own
    ]
    weights = {node["id"]: node["crush_weight"] for node in vm_site.ceph("osd", "df")["nodes"]}
    # The CRUSH weight includes the size of the database.
    assert [round(weights[osd] * 1024) for osd in (osd_ids.first, osd_ids.raw)] == [10, 8]


def test_replaced_osds_keep_their_ids_and_use_their_devices_again(
    vm_site: Site, osd_ids: Ids
) -> None:
    for pool in vm_site.ceph("osd", "pool", "ls"):  # so that three of four OSDs can leave together
        vm_site.ssh("ceph-1", f"ceph osd pool set {pool} size 1 --yes-i-really-mean-it")
    wait_until_clean(vm_site)
    before = osd_dump_by_id(vm_site)
    assert_succeeded(
        run_orchestrator(
            vm_site, f"osd replace {osd_ids.second} {osd_ids.own} {osd_ids.raw} --zap -y --wait"
        )
    )
    after = osd_dump_by_id(vm_site)
    assert {osd for osd in after if after[osd]["uuid"] != before[osd]["uuid"]} == set(osd_ids[1:])
    assert [osd["up"] for osd in after.values()] == [1, 1, 1, 1]
    assert sizes_gib(vm_site, osd_ids) == [[8, 2, 1], [8, 2, 1], [10, 2, 2], [8]]
    assert volumes.osds_with_stored_keys(vm_site) == {after[osd]["uuid"] for osd in osd_ids[:2]}
    check_data(vm_site)


def test_removed_osds_leave_no_key_and_blank_devices(vm_site: Site, osd_ids: Ids) -> None:
    wait_until_clean(vm_site)
    assert_succeeded(
        run_orchestrator(
            vm_site, f"osd remove {osd_ids.first} {osd_ids.second} {osd_ids.own} --zap -y --wait"
        )
    )
    assert (list(osd_dump_by_id(vm_site)), volumes.osds_with_stored_keys(vm_site)) == (
        [osd_ids.raw],
        set(),
    )
    shared = ("/dev/mapper/pair", f"{LAB_DISK_PREFIX}a", f"{LAB_DISK_PREFIX}b")
    for device in (*shared, "/dev/own/data", PARTITION, "/dev/own/log"):
        vm_site.ssh("ceph-1", f"cmp --bytes 4M {device} /dev/zero")
    check_data(vm_site)
