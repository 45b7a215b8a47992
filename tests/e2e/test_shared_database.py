"""One of two OSDs that share a metadata device is replaced, while a client writes and checks.

`volumes.guest` makes a lab whose only host is a VM. `volumes.kinds` lists the lsblk types of a
device and of those on it. `volumes.owners_of_keys` returns the uuids of the OSDs whose dm-crypt
keys are in the mons. `osds` returns the entries of `ceph osd dump` by id. `ask` runs a command line
of the orchestrator. A finished command has `code`, `out`, `err`, and both outputs as `text`.
`checked` asserts exit code 0 and returns stdout.
"""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

import pytest

from tests.applications import witness
from tests.e2e import volumes
from tests.e2e.retirement import DISK, ask, osds
from tests.e2e.site import Site, checked

pytestmark = pytest.mark.long


@pytest.fixture
def site() -> Iterator[Site]:
    with volumes.guest("database", "--disks", "4") as guest:
        yield guest


def using(site: Site, letters: str, **config: str) -> Site:
    """Return the site with a manifest that has data on these disks, and databases on disk d."""
    devices = {DISK + letter: {"metadataDevice": f"{DISK}d", **config} for letter in letters}
    return replace(site, manifest=volumes.manifest(site, devices))


def sizes(site: Site, letter: str) -> dict[str, str]:
    """Return the size in bytes of each OSD volume on a disk, by the volume's name."""
    listed = site.ssh("ceph-1", f"lsblk --noheadings --raw --bytes -o NAME,SIZE {DISK}{letter}")
    return dict(line.split() for line in listed.splitlines() if "osd--" in line)


def replace_and_remove_the_second_osd(site: Site, **config: str) -> None:
    """Replace osd.1 on disk b by the spare disk c, and then remove it. osd.0 stays untouched."""
    checked(using(site, "ab", **config).orchestrator("run"))
    site = using(site, "abc", **config)
    shell = partial(site.ssh, "ceph-1")
    witness.create_pool(shell)
    before, databases, data = osds(site), sizes(site, "d"), sizes(site, "b")
    with witness.writing(shell):
        assert "DELETE its database" in checked(ask(site, "osd replace 1 -y --wait"))
    after = osds(site)
    assert [(osd["up"], osd["in"]) for osd in after.values()] == [(1, 1), (1, 1)]
    assert after[0]["up_from"] == before[0]["up_from"]
    assert after[1]["uuid"] != before[1]["uuid"]
    assert len(sizes(site, "d").keys() & databases.keys()) == 1
    assert sorted(sizes(site, "d").values()) == sorted(databases.values())
    assert sizes(site, "b") == data
    assert ("crypt" in volumes.kinds(site, f"{DISK}c")) == ("encryptedDevice" in config)

    checked(ask(site, "osd remove 1 --zap -y --wait"))
    assert list(osds(site)) == [0]
    assert (sizes(site, "b"), sizes(site, "c"), len(sizes(site, "d"))) == (data, {}, 1)


def test_the_id_is_kept_and_the_other_database_stays(site: Site) -> None:
    replace_and_remove_the_second_osd(site)


def test_an_encrypted_osd_is_replaced_and_a_new_one_joins_the_metadata_device(site: Site) -> None:
    replace_and_remove_the_second_osd(site, encryptedDevice="true")
    assert volumes.owners_of_keys(site) == {osds(site)[0]["uuid"]}

    checked(ask(using(site, "ac", encryptedDevice="true"), "osd forget 1 -y"))
    assert [osd["up"] for osd in osds(site).values()] == [1, 1]
    assert len(sizes(site, "d")) == 2
