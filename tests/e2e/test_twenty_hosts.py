"""100 real OSDs on 20 hosts get a new memory limit, although one disk and one host are dead.

The tests follow each other. The lab needs about 8 GiB of memory.
"""

import json
import time
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from lab import hosts
from lab.settings import Lab
from tests.applications import witness
from tests.e2e.site import Site, assert_succeeded, temporary_lab
from tests.faults.cluster import OPTIONS, client_shell
from tests.waiting import eventually

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

HOSTS, DISKS = 20, "abcde"
DEAD_HOST, HOST_OF_DEAD_DISK = "ceph-17", "ceph-9"
LIMIT = {"osd": {"limits": {"memory": "5Gi"}}}
TWO_SCREENS = 80
EXIT_FAILED = 1
CLOCK_MARGIN_SECONDS = 300
"""An OSD must have been down for so long, or its failure is blamed on the new settings."""
# Few threads, so that 100 OSDs fit on one machine.
SMALL_OSDS = {
    "osd_op_queue": "wpq",
    "osd_op_num_shards": "1",
    "osd_op_num_threads_per_shard": "1",
    "ms_async_op_threads": "1",
}


def write_manifest(site: Site, **spec) -> Path:
    cluster = yaml.safe_load(site.manifest.read_text())
    options = cluster["spec"]["cephConfig"]
    options["global"] |= OPTIONS | {"mon_osd_down_out_interval": "30"}
    options["osd"] |= SMALL_OSDS
    devices = [{"name": f"/dev/disk/by-id/lab-disk-{letter}"} for letter in DISKS]
    storage = {"useAllNodes": True, "devices": devices}
    return site.write_manifest_with("twenty", cephConfig=options, storage=storage, **spec)


def up_since(site: Site) -> dict[int, int]:
    """Return the epoch in which each OSD that is up has come up."""
    return {osd["osd"]: osd["up_from"] for osd in site.ceph("osd", "dump")["osds"] if osd["up"]}


def memory_limits(site: Site, host: str) -> list[str]:
    """Return the limit of each running OSD of the host, as systemd has it."""
    running = (
        "$(systemctl list-units --state=running --plain --no-legend 'ceph-osd@*' | cut -d' ' -f1)"
    )
    return site.ssh(host, f"systemctl show --value --property MemoryMax {running}").split()


def wait_until_clean(site: Site, osds_in: int) -> None:
    eventually(
        lambda: site.ceph("status"),
        600,
        until=lambda status: (
            status["osdmap"]["num_in_osds"] == status["osdmap"]["num_up_osds"] == osds_in
            and {row["state_name"] for row in status["pgmap"]["pgs_by_state"]} == {"active+clean"}
        ),
        describe=lambda status: (status["osdmap"], status["pgmap"]["pgs_by_state"]),
        pause=3,
    )


def ruin_a_disk(site: Site, host: str) -> None:
    """Destroy the superblock of an OSD's BlueFS, so that it cannot start. Its label stays."""
    site.ssh(
        host,
        """set -e; folder=$(ls -d /var/lib/ceph/osd/ceph-* | head -1)
        systemctl stop ceph-osd@${folder##*-}
        dd if=/dev/zero of=$folder/block bs=4096 seek=1 count=1 conv=notrunc,fsync""",
    )


@pytest.fixture(scope="module")
def broken_site() -> Iterator[Site]:
    """Yield a cluster that has healed after the loss of a host and of another disk."""
    with temporary_lab("twenty", "--hosts", str(HOSTS), "--disks", str(len(DISKS))) as lab_site:
        site = replace(lab_site, longest_command=3000)
        assert_succeeded(
            site.orchestrator("run", "--timeout", "600", manifest=write_manifest(site))
        )
        witness.create_pool(client_shell(site))
        site.ssh("ceph-1", f"ceph osd pool set {witness.POOL} pg_num 128")
        wait_until_clean(site, HOSTS * len(DISKS))
        ruin_a_disk(site, HOST_OF_DEAD_DISK)
        ruined_at = time.monotonic()
        hosts.vanish(Lab.at(site.folder), DEAD_HOST)
        wait_until_clean(site, (HOSTS - 1) * len(DISKS) - 1)
        time.sleep(max(0, ruined_at + CLOCK_MARGIN_SECONDS - time.monotonic()))
        yield site


def test_one_run_restarts_all_living_osds_while_a_client_writes(broken_site: Site) -> None:
    site, edited = broken_site, write_manifest(broken_site, resources=LIMIT)
    before = up_since(site)
    assert len(site.orchestrator("plan", manifest=edited).text.splitlines()) <= TWO_SCREENS

    with witness.verified_writes(client_shell(site)) as client:
        done = site.orchestrator("run", manifest=edited)

    print(done.text, client.acknowledged, client.longest_pause)  # noqa: T201 - for `pytest -s`
    assert done.code == EXIT_FAILED, done.text  # it has tried to start the dead OSD once
    assert done.text.count("\nfailed: ") == done.text.count(f"\nfailed: {HOST_OF_DEAD_DISK}: ") == 1
    assert len(done.text.splitlines()) <= TWO_SCREENS
    after = up_since(site)
    assert after.keys() == before.keys()
    assert [osd for osd in before if after[osd] == before[osd]] == []
    assert memory_limits(site, "ceph-20") == [str(5 << 30)] * len(DISKS)
    again = site.orchestrator(
        "run", "--allow-partial", "--timeout=10", "-o", "json", manifest=edited
    )
    result = json.loads(assert_succeeded(again).splitlines()[-1])
    assert {*result["done_except_on"]} == {DEAD_HOST, HOST_OF_DEAD_DISK}
    assert up_since(site) == after


def test_requested_restarts_take_one_step_for_each_host(broken_site: Site) -> None:
    site, before = broken_site, up_since(broken_site)
    hosts_in_turn = ("ceph-4", "ceph-5")
    osds = [int(osd) for host in hosts_in_turn for osd in site.ceph("osd", "ls-tree", host)]
    manifest = write_manifest(site, resources=LIMIT)

    with witness.verified_writes(client_shell(site)):
        done = site.orchestrator("restart", *(f"osd.{osd}" for osd in osds), manifest=manifest)

    assert_succeeded(done)
    assert done.text.count("\nrestart: restart osd.") == len(hosts_in_turn), done.text
    after = up_since(site)
    assert {osd for osd in before if after[osd] != before[osd]} == {*osds}


def test_the_dead_host_catches_up_when_it_returns(broken_site: Site) -> None:
    site, before = broken_site, up_since(broken_site)
    site.lab("start", DEAD_HOST)

    done = site.orchestrator(
        "run", "--allow-partial", "--timeout=45", manifest=write_manifest(site, resources=LIMIT)
    )

    assert f"done, except on {HOST_OF_DEAD_DISK}\n" in assert_succeeded(done) + done.err
    assert memory_limits(site, DEAD_HOST) == [str(5 << 30)] * len(DISKS)
    assert up_since(site).items() >= before.items()
