"""One of two OSDs that share a metadata device is replaced, while a client writes and checks."""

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
    with volumes.guest("database", "--disks", "4") as found:
        yield found


def using(site: Site, letters: str, **config: str) -> Site:
    devices = {DISK + one: {"metadataDevice": f"{DISK}d", **config} for one in letters}
    return replace(site, manifest=volumes.manifest(site, devices))


def sizes(site: Site, letter: str) -> dict[str, str]:
    listed = site.ssh("ceph-1", f"lsblk --noheadings --raw --bytes -o NAME,SIZE {DISK}{letter}")
    return dict(line.split() for line in listed.splitlines() if "osd--" in line)


def replace_and_remove_the_second_osd(site: Site, **config: str) -> None:
    checked(using(site, "ab", **config).orchestrator("run"))
    site = using(site, "abc", **config)
    shell = partial(site.ssh, "ceph-1")
    witness.create_pool(shell)
    before, databases, data = osds(site), sizes(site, "d"), sizes(site, "b")
    with witness.writing(shell):
        assert "DELETE its database" in checked(ask(site, "osd replace 1 -y --wait"))
    after = osds(site)
    assert [(one["up"], one["in"]) for one in after.values()] == [(1, 1), (1, 1)]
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
    assert [one["up"] for one in osds(site).values()] == [1, 1]
    assert len(sizes(site, "d")) == 2
