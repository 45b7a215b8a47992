"""The orchestrator is killed at many points of a creation, a replacement and a drain.

A `Killer` runs a command and kills it at every `every`-th new point, at most `most` times. Its
`call` returns None after a kill, and `points` lists where it has killed. `fault_case` lets a client
write during its block. Afterwards one run must reach HEALTH_OK, and no data may be lost.
"""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.applications import witness
from tests.e2e.mons import host_by_mon
from tests.e2e.site import Site, assert_succeeded, temporary_lab
from tests.faults.cluster import LAB_OPTIONS, client_shell, fault_case, write_manifest
from tests.faults.kills import Killer

pytestmark = [pytest.mark.fault, pytest.mark.long]

RUN = ("run", "--timeout", "300")


@pytest.fixture(scope="module")
def four_host_lab() -> Iterator[Site]:
    """Yield a lab of four empty hosts with one disk each."""
    with temporary_lab("kills", *LAB_OPTIONS) as site:
        yield site


@pytest.fixture(scope="module")
def two_disk_manifest(four_host_lab: Site) -> Path:
    """Return a manifest that also names each host's second disk, which a test adds later."""
    return write_manifest(four_host_lab, "CephBlockPool", disks=2)


def test_a_creation_goes_on_after_each_kill(four_host_lab: Site, two_disk_manifest: Path) -> None:
    killer = Killer(four_host_lab, most=25, every=2)
    while not four_host_lab.ssh(
        "ceph-1", "systemctl list-units --quiet --state active 'ceph-osd@*'"
    ):
        ended = killer.call(two_disk_manifest, *RUN)
        assert ended is None, ended.text
    witness.create_pool(client_shell(four_host_lab))
    with fault_case(four_host_lab, "killed-create", two_disk_manifest) as result:
        assert_succeeded(killer.until_it_ends(two_disk_manifest, *RUN))
        result.kills = killer.points
        assert len(killer.points) >= 12
        assert host_by_mon(four_host_lab) == {"a": "ceph-1", "b": "ceph-2", "c": "ceph-3"}
        assert len(complete_osds(four_host_lab)) == 4
        assert users_matching(four_host_lab, "bootstrap") == set()
        assert users_matching(four_host_lab, "mgr") == {"mgr.a"}


def test_a_replacement_goes_on_after_each_kill(
    four_host_lab: Site, two_disk_manifest: Path
) -> None:
    (osd,), before = four_host_lab.ceph("osd", "ls-tree", "ceph-2"), complete_osds(four_host_lab)
    killer = Killer(four_host_lab, most=18)
    with fault_case(four_host_lab, "killed-replace", two_disk_manifest) as result:
        assert_succeeded(
            killer.until_it_ends(two_disk_manifest, "osd", "replace", str(osd), "--yes", "--wait")
        )
        four_host_lab.lab("add-disk", "ceph-2")
        assert "DeviceNotFound" not in assert_succeeded(
            killer.until_it_ends(two_disk_manifest, *RUN)
        )
        result.kills = killer.points
        assert len(killer.points) >= 10
        after = complete_osds(four_host_lab)
        assert after.pop(osd) != before.pop(osd)
        assert after == before


def test_a_drain_goes_on_after_each_kill(four_host_lab: Site, two_disk_manifest: Path) -> None:
    (osd,), before = four_host_lab.ceph("osd", "ls-tree", "ceph-3"), complete_osds(four_host_lab)
    killer = Killer(four_host_lab, most=18)
    with fault_case(four_host_lab, "killed-drain", two_disk_manifest) as result:
        assert_succeeded(
            killer.until_it_ends(two_disk_manifest, "host", "drain", "ceph-3", "--yes", "--wait")
        )
        result.kills = killer.points
        assert len(killer.points) >= 10
        del before[osd]
        assert complete_osds(four_host_lab) == before
        assert sorted(host_by_mon(four_host_lab).values()) == ["ceph-1", "ceph-2", "ceph-4"]
        assert four_host_lab.ssh("ceph-3", "pgrep -x 'ceph-(mon|mgr|osd)' || true") == ""


def complete_osds(site: Site) -> dict[int, str]:
    """Return the uuid of each OSD.

    Fail if a killed run has left an incomplete OSD or the orchestrator's temporary user.
    """
    osds = site.ceph("osd", "dump")["osds"]
    assert all(osd["up"] and osd["in"] for osd in osds), osds
    assert users_matching(site, "osd") == {f"osd.{osd['osd']}" for osd in osds}
    return {osd["osd"]: osd["uuid"] for osd in osds}


def users_matching(site: Site, word: str) -> set[str]:
    """Return the Ceph users whose names contain the word."""
    return {
        user["entity"] for user in site.ceph("auth", "ls")["auth_dump"] if word in user["entity"]
    }
