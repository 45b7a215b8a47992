"""One of two OSDs that share a metadata device is replaced, while a client writes and checks.

A finished command has `code`, `out`, `err`, and both outputs as `text`.
"""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

import pytest

from tests.applications import witness
from tests.e2e import volumes
from tests.e2e.retirement import LAB_DISK_PREFIX, osd_dump_by_id, run_orchestrator
from tests.e2e.site import Site, assert_succeeded

pytestmark = pytest.mark.long


@pytest.fixture
def site() -> Iterator[Site]:
    with volumes.temporary_vm("database", "--disks", "4") as guest:
        yield guest


def site_using_disks(site: Site, letters: str, **config: str) -> Site:
    """Return the site with a manifest that has data on these disks, and databases on disk d."""
    devices = {
        LAB_DISK_PREFIX + letter: {"metadataDevice": f"{LAB_DISK_PREFIX}d", **config}
        for letter in letters
    }
    return replace(site, manifest=volumes.write_manifest(site, devices))


def volume_sizes(site: Site, letter: str) -> dict[str, str]:
    """Return the size in bytes of each OSD volume on a disk, by the volume's name."""
    listed = site.ssh(
        "ceph-1", f"lsblk --noheadings --raw --bytes -o NAME,SIZE {LAB_DISK_PREFIX}{letter}"
    )
    return dict(line.split() for line in listed.splitlines() if "osd--" in line)


def replace_and_remove_the_second_osd(site: Site, **config: str) -> None:
    """Replace osd.1 on disk b by the spare disk c, and then remove it. osd.0 stays untouched."""
    assert_succeeded(site_using_disks(site, "ab", **config).orchestrator("run"))
    site = site_using_disks(site, "abc", **config)
    shell = partial(site.ssh, "ceph-1")
    witness.create_pool(shell)
    before, databases, data = osd_dump_by_id(site), volume_sizes(site, "d"), volume_sizes(site, "b")
    with witness.verified_writes(shell):
        assert "DELETE its database" in assert_succeeded(
            run_orchestrator(site, "osd replace 1 -y --wait")
        )
    after = osd_dump_by_id(site)
    assert [(osd["up"], osd["in"]) for osd in after.values()] == [(1, 1), (1, 1)]
    assert after[0]["up_from"] == before[0]["up_from"]
    assert after[1]["uuid"] != before[1]["uuid"]
    assert len(volume_sizes(site, "d").keys() & databases.keys()) == 1
    assert sorted(volume_sizes(site, "d").values()) == sorted(databases.values())
    assert volume_sizes(site, "b") == data
    assert ("crypt" in volumes.device_types(site, f"{LAB_DISK_PREFIX}c")) == (
        "encryptedDevice" in config
    )

    assert_succeeded(run_orchestrator(site, "osd remove 1 --zap -y --wait"))
    assert list(osd_dump_by_id(site)) == [0]
    assert (volume_sizes(site, "b"), volume_sizes(site, "c"), len(volume_sizes(site, "d"))) == (
        data,
        {},
        1,
    )


def test_the_id_is_kept_and_the_other_database_stays(site: Site) -> None:
    replace_and_remove_the_second_osd(site)


def test_an_encrypted_osd_is_replaced_and_a_new_one_joins_the_metadata_device(site: Site) -> None:
    replace_and_remove_the_second_osd(site, encryptedDevice="true")
    assert volumes.osds_with_stored_keys(site) == {osd_dump_by_id(site)[0]["uuid"]}

    assert_succeeded(
        run_orchestrator(site_using_disks(site, "ac", encryptedDevice="true"), "osd forget 1 -y")
    )
    assert [osd["up"] for osd in osd_dump_by_id(site).values()] == [1, 1]
    assert len(volume_sizes(site, "d")) == 2
