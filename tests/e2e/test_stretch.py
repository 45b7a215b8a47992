"""A stretch cluster on hosts. The tests follow each other.

A finished command has `code`, `out`, `err`, and both outputs as `text`. Exit code 3 means blocked.
"""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

import pytest
import yaml

from tests import rook_examples
from tests.applications import witness
from tests.e2e.retirement import osd_dump_by_id, run_orchestrator, wait_until_clean
from tests.e2e.site import Site, assert_succeeded, temporary_lab
from tests.faults import hosts
from tests.faults.cluster import wait_for_health_checks

pytestmark = pytest.mark.long

ZONES = {"ceph-1": "b", "ceph-2": "b", "ceph-3": "c", "ceph-4": "c", "ceph-5": "a", "ceph-6": "a"}


@pytest.fixture(scope="module")
def stretch_site() -> Iterator[Site]:
    """Yield a running cluster with data in the zones b and c, and the tiebreaker in zone a."""
    with temporary_lab("stretch", "--hosts", str(len(ZONES)), "--disks", "1") as lab:
        inventory = yaml.safe_load(lab.inventory.read_text())
        inventory["all"].pop("children", None)
        for name, zone in ZONES.items():
            inventory["all"]["hosts"][name]["ceph_labels"] = {"topology.kubernetes.io/zone": zone}
        lab.inventory.write_text(yaml.safe_dump(inventory))

        site = replace(lab, manifest=lab.folder / "stretched.yaml")
        site.manifest.write_text(yaml.safe_dump_all(rook_examples.stretch_manifests(lab.manifest)))
        assert_succeeded(site.orchestrator("run", "--timeout", "300"))
        yield site


def mon_zones(site: Site) -> tuple[str, dict[str, str]]:
    """Return the name of the tiebreaker mon, and the zone of each mon by its name."""
    monmap = site.ceph("mon", "dump")
    zones = {mon["name"]: mon["crush_location"][0]["val"] for mon in monmap["mons"]}
    return monmap["tiebreaker_mon"], zones


def test_mons_mgrs_and_copies_are_in_both_sites(stretch_site: Site) -> None:
    stretch_site.wait_until_healthy(300)
    assert mon_zones(stretch_site) == ("a", {"a": "a", "b": "b", "c": "c", "d": "b", "e": "c"})
    assert {ZONES[mgr["hostname"]] for mgr in stretch_site.ceph("mgr", "metadata")} == {"b", "c"}
    zones = {osd["id"]: ZONES[osd["hostname"]] for osd in stretch_site.ceph("osd", "metadata")}
    copies = stretch_site.ceph("osd", "map", "images", "any")["acting"]
    assert sorted(zones[osd] for osd in copies) == sorted(zones.values()) == ["b", "b", "c", "c"]
    assert ": nothing to do" in assert_succeeded(stretch_site.orchestrator("plan"))


def test_osds_restart_host_by_host(stretch_site: Site) -> None:
    cluster, *others = yaml.safe_load_all(stretch_site.manifest.read_text())
    cluster["spec"]["resources"] = {"osd": {"limits": {"memory": "4Gi"}}}
    stretch_site.manifest.write_text(yaml.safe_dump_all([cluster, *others]))
    first_epoch = stretch_site.ceph("osd", "dump")["epoch"]
    with witness.verified_writes(partial(stretch_site.ssh, "ceph-1"), "images"):
        assert_succeeded(stretch_site.orchestrator("run", "--timeout", "300"))
    boots = [osd["up_from"] for osd in osd_dump_by_id(stretch_site).values()]
    assert min(boots) > first_epoch
    maps = (
        stretch_site.ceph("osd", "dump", str(epoch)) for epoch in range(first_epoch, max(boots))
    )
    assert max(sum(not osd["up"] for osd in osd_map["osds"]) for osd_map in maps) == 1


def test_only_one_host_of_a_site_goes_into_maintenance(stretch_site: Site) -> None:
    wait_until_clean(stretch_site)
    assert_succeeded(run_orchestrator(stretch_site, "host maintenance ceph-3"))
    second = run_orchestrator(stretch_site, "host maintenance ceph-4")
    assert_succeeded(run_orchestrator(stretch_site, "host return ceph-3 --yes"))
    assert second.code == 3, second.text
    assert "without a replica in each site" in second.err


def test_no_write_is_lost_while_a_site_is_off(stretch_site: Site, record_property) -> None:
    before = mon_zones(stretch_site)
    wait_until_clean(stretch_site)
    assert "the loss of any one zone" in assert_succeeded(stretch_site.orchestrator("status"))
    assert "3 of 5 are left" in assert_succeeded(
        run_orchestrator(stretch_site, "what-if --lose zone/c")
    )
    assert run_orchestrator(stretch_site, "what-if --lose zone/c --lose zone/a").code == 3
    with witness.verified_writes(partial(stretch_site.ssh, "ceph-1"), "images") as client:
        with hosts.power_cut(stretch_site, "ceph-3", "ceph-4"):
            wait_for_health_checks(stretch_site, "DEGRADED_STRETCH_MODE")
            client.wait_for_a_write()
            assert (
                run_orchestrator(stretch_site, "what-if --lose host/ceph-5").code == 3
            )  # the tiebreaker
            assert stretch_site.orchestrator("run", "--timeout", "5").code == 3  # two hosts are off
            assert mon_zones(stretch_site) == before
        assert_succeeded(stretch_site.orchestrator("run", "--timeout", "300"))
        stretch_site.wait_until_healthy(600)
    record_property("longest_pause", client.longest_pause)
    assert mon_zones(stretch_site) == before


def test_the_tiebreaker_moves_within_its_zone(stretch_site: Site) -> None:
    assert_succeeded(run_orchestrator(stretch_site, "host drain ceph-5 --yes --wait"))
    tiebreaker, zones = mon_zones(stretch_site)
    assert (tiebreaker, zones["f"], "a" in zones) == ("f", "a", False)
    assert stretch_site.ceph("mon", "metadata", "f")["hostname"] == "ceph-6"
    stretch_site.wait_until_healthy(300)
