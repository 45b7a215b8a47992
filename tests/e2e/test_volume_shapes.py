"""One guest with OSDs of many shapes. They are made, cut off, replaced and removed.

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
from tests.e2e.retirement import DISK, ask, osds, wait_until_clean
from tests.e2e.site import Site, checked, thrown_away

pytestmark = [pytest.mark.long, pytest.mark.timeout(1800)]

GIB = 1 << 30
PARTITION = "/dev/ubdd1"
DEVICES = {
    "/dev/mapper/pair": {
        "osdsPerDevice": "2",
        "encryptedDevice": "true",
        "metadataDevice": f"{DISK}a",
        "databaseSizeMB": "2048",
        "walDevice": f"{DISK}b",
        "walSizeMB": "1024",
    },
    "/dev/own/data": {"metadataDevice": PARTITION, "walDevice": "/dev/own/log"},
    "/dev/mapper/raw": {},
}
# A table with one partition of 2 GiB. The image has no program that writes one.
TABLE = "bytes(446) + struct.pack('<4xB3xII', 0x83, 2048, 4 << 20) + bytes(48) + b'\\x55\\xaa'"
SET_UP = f"""set -e
    /usr/local/lib/lab/guest-multipath.sh add pair 11G
    /usr/local/lib/lab/guest-multipath.sh add raw 6G
    python3 -c "import struct; open('{DISK}c', 'r+b').write({TABLE})"
    partx --update {DISK}c
    vgcreate own {DISK}d
    lvcreate --size 5G --name data own
    lvcreate --size 1G --name log own
    udevadm settle"""


@pytest.fixture(scope="module", params=["20"], ids=lambda major: f"release{major}")
def guest(request: pytest.FixtureRequest) -> Iterator[Site]:
    shape = ("--own-kernel", "--hosts", "1", "--disks", "4", "--disk-size", "12G")
    with thrown_away("shapes", *shape, ceph=request.param) as found:
        found.ssh("ceph-1", SET_UP)
        first = dict(list(DEVICES.items())[1:])  # all at once take too long on a busy machine
        checked(found.orchestrator("run", manifest=volumes.manifest(found, first, copies=2)))
        yield replace(found, manifest=volumes.manifest(found, DEVICES, copies=2))


class Ids(NamedTuple):
    """The ids of the OSDs. `first` and `second` are the pair."""

    first: int
    second: int
    own: int
    raw: int


@pytest.fixture(scope="module")
def ids(guest: Site) -> Ids:
    checked(guest.orchestrator("run"))
    links = {
        osd: guest.ssh("ceph-1", f"realpath /var/lib/ceph/osd/ceph-{osd}/block")
        for osd in volumes.up(guest)
    }
    on = {link: osd for osd, link in links.items()}
    own, raw = (on.pop(guest.ssh("ceph-1", "realpath", path)) for path in list(DEVICES)[1:])
    first, second = on.values()
    return Ids(first, second, own, raw)


def sizes(guest: Site, osd: int) -> list[int]:
    """Return the sizes of the OSD's data, database and WAL in GiB, as their labels tell them."""
    script = f"""for name in block block.db block.wal; do
        [ ! -e /var/lib/ceph/osd/ceph-{osd}/$name ] || dd if=/var/lib/ceph/osd/ceph-{osd}/$name \
          iflag=direct bs=4096 count=1 status=none | od -An -j82 -N8 -tu8; done"""
    return [round(int(word) / GIB + 0.1) for word in guest.ssh("ceph-1", script).split()]


def test_each_osd_gets_the_devices_that_the_manifest_names(guest: Site, ids: Ids) -> None:
    assert [sizes(guest, osd) for osd in ids] == [[6, 2, 1], [6, 2, 1], [5, 2, 1], [6]]
    told = {one["id"]: one for one in guest.ceph("osd", "metadata")}
    assert [told[osd]["bluefs_dedicated_db"] for osd in ids] == ["1", "1", "1", "0"]
    assert [told[osd]["bluefs_dedicated_wal"] for osd in ids] == ["1", "1", "1", "0"]
    for device in ("/dev/mapper/pair", f"{DISK}a", f"{DISK}b"):
        assert volumes.kinds(guest, device).count("crypt") == 2
    assert volumes.owners_of_keys(guest) == {osds(guest)[osd]["uuid"] for osd in ids[:2]}
    listed = json.loads(checked(guest.orchestrator("devices", "-o", "json")))["devices"]
    assert sum(one["code"] == "MultipathMember" for one in listed) == 4
    assert guest.orchestrator("plan").code == 0


def test_after_a_power_cut_they_come_back(guest: Site, ids: Ids) -> None:
    shell = partial(guest.ssh, "ceph-1")
    witness.create_pool(shell)
    shell("head -c 1M /dev/urandom > /root/kept; rados -p witness put kept /root/kept")
    volumes.cut_power(guest)
    assert volumes.up(guest) == sorted(ids)
    shell("rados -p witness get kept - | cmp - /root/kept")


def test_replaced_osds_keep_their_ids_and_use_their_devices_again(guest: Site, ids: Ids) -> None:
    for group in ({ids.second, ids.own}, {ids.raw}):
        wait_until_clean(guest)
        before = osds(guest)
        checked(ask(guest, f"osd replace {' '.join(map(str, group))} --zap -y --wait"))
        after = osds(guest)
        assert {one for one in after if after[one]["uuid"] != before[one]["uuid"]} == group
    assert volumes.up(guest) == [0, 1, 2, 3]
    assert [sizes(guest, osd) for osd in ids] == [[6, 2, 1], [6, 2, 1], [5, 2, 1], [6]]
    assert volumes.owners_of_keys(guest) == {osds(guest)[osd]["uuid"] for osd in ids[:2]}
    guest.ssh("ceph-1", "rados -p witness get kept - | cmp - /root/kept")


def test_removed_osds_leave_no_key_and_blank_devices(guest: Site, ids: Ids) -> None:
    wait_until_clean(guest)
    checked(ask(guest, f"osd remove {ids.first} {ids.second} --zap -y --wait"))
    assert (volumes.up(guest), volumes.owners_of_keys(guest)) == (sorted([ids.own, ids.raw]), set())
    for device in ("/dev/mapper/pair", f"{DISK}a", f"{DISK}b"):
        guest.ssh("ceph-1", f"cmp --bytes 4M {device} /dev/zero")
    guest.ssh("ceph-1", "rados -p witness get kept - | cmp - /root/kept")
