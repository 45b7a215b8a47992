"""Mons are added, removed, moved and replaced on IPv6, and there is always a quorum."""

import json
import time
from collections.abc import Iterator

import pytest

from tests.e2e import runtime
from tests.e2e.mons import (
    host_by_mon,
    mon_addresses,
    run_until_converged,
    wait_for_quorum,
    write_manifest,
)
from tests.e2e.site import Site, assert_succeeded, temporary_lab

pytestmark = pytest.mark.long

HOSTS = 4


@pytest.fixture(scope="module")
def four_host_site() -> Iterator[Site]:
    """Yield a lab of four hosts with IPv4 and IPv6, running one mon, one mgr and one OSD."""
    with temporary_lab("mons", "--hosts", str(HOSTS), "--disks", "1", "--ipv6") as site:
        assert_succeeded(site.orchestrator("run", manifest=write_manifest(site, 1)))
        yield site


def test_a_cluster_on_ipv6_binds_to_nothing_else(four_host_site: Site) -> None:
    assert all(addr.startswith("[fd") for addr in mon_addresses(four_host_site)["a"].values())
    (osd,) = four_host_site.ceph("osd", "dump")["osds"]
    vectors = (osd["public_addrs"], osd["cluster_addrs"])
    addrs = [address["addr"] for vector in vectors for address in vector["addrvec"]]
    assert addrs
    assert all(addr.startswith("[fd") for addr in addrs)
    assert "mon_host = [v2:[fd" in four_host_site.ssh("ceph-1", "cat", "/etc/ceph/ceph.conf")


@pytest.mark.skipif(runtime.PODMAN, reason="containers log to the journal")
def test_a_mon_can_write_its_log(four_host_site: Site) -> None:
    assert (
        four_host_site.ssh("ceph-1", "stat --format %U /var/log/ceph/ceph-mon.a.log").strip()
        == "ceph"
    )


def test_mons_grow_one_at_a_time_with_a_quorum_after_each(four_host_site: Site) -> None:
    path, before = write_manifest(four_host_site, 3), four_host_site.runs()
    done = four_host_site.orchestrator("run", "--output", "json", manifest=path)
    assert_succeeded(done)
    events = [json.loads(line) for line in done.out.splitlines()]
    created = [event["subject"] for event in events if event.get("action") == "create"]
    assert [name for name in created if "mon." in name] == ["mon.b", "mon.c"]
    assert sum(name.endswith("-mon") for name in set(four_host_site.runs()) - set(before)) >= 2
    assert host_by_mon(four_host_site) == {"a": "ceph-1", "b": "ceph-2", "c": "ceph-3"}
    assert four_host_site.orchestrator("plan", manifest=path).code == 0


def test_a_dead_mon_is_replaced_after_the_timeout_and_its_store_never_comes_back(
    four_host_site: Site,
) -> None:
    health = {"daemonHealth": {"mon": {"timeout": "20s"}}}
    four_host_site.lab("kill", "ceph-3")
    early = four_host_site.orchestrator(
        "plan", "-o", "json", manifest=write_manifest(four_host_site, 3)
    )
    changes = [change for step in json.loads(early.out)["steps"] for change in step["changes"]]
    assert not [change for change in changes if "mon." in change["subject"]]
    until_older(four_host_site, 25)
    four_host_site.orchestrator(
        "run", manifest=write_manifest(four_host_site, 3, healthCheck=health)
    )
    assert host_by_mon(four_host_site) == {"a": "ceph-1", "b": "ceph-2", "d": "ceph-4"}
    assert sorted(mon_addresses(four_host_site)) == ["a", "b", "d"]

    four_host_site.lab("start", "ceph-3")
    run_until_converged(four_host_site, write_manifest(four_host_site, 3))
    assert sorted(mon_addresses(four_host_site)) == ["a", "b", "d"]
    assert "removed-ceph-c-" in four_host_site.ssh("ceph-3", LIST_LEFTOVERS)


def until_older(site: Site, seconds: int) -> None:
    """Wait until the quorum without the dead mon is older than `seconds`."""
    while (age := wait_for_quorum(site, ["a", "b"])["quorum_age"]) <= seconds:
        time.sleep(seconds - age + 1)


# The cleanup policy that confirms that the data is to be destroyed.
WORDS = {"confirmation": "yes-really-destroy-data"}
DATA = "*/mon.* */removed/mon/* */crash/2*" if runtime.PODMAN else "mon/*ceph-* crash/2*"
# Lists the mon stores, crash dumps and keyrings that a host still has.
LIST_LEFTOVERS = f"cd /var/lib/ceph; ls -d {DATA} /etc/ceph/*.keyring 2>/dev/null; true"


def test_a_confirmed_deletion_clears_hosts_that_hold_only_what_was_put_aside(
    four_host_site: Site,
) -> None:
    """Deletion must also clean ceph-3, which has no daemon but a replaced mon's store."""
    assert "removed-ceph-c-" in four_host_site.ssh("ceph-3", LIST_LEFTOVERS)
    four_host_site.ssh("ceph-3", "mkdir /var/lib/ceph/crash/2030-01-02T03:04:05.000000Z_0")
    manifest_path = write_manifest(four_host_site, 3, cleanupPolicy=WORDS)
    planned = four_host_site.orchestrator("delete", manifest=manifest_path)
    # Without --yes, `delete` shows its plan and ends with exit code 2.
    assert planned.code == 2, planned.text
    assert "data of mon.c that was put aside" in planned.out
    assert "1 dump(s) of crashes" in planned.out

    assert_succeeded(four_host_site.orchestrator("delete", "--yes", manifest=manifest_path))

    assert {
        four_host_site.ssh(f"ceph-{number}", LIST_LEFTOVERS) for number in range(1, HOSTS + 1)
    } == {""}
