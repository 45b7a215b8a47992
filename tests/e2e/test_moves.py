"""An OSD starts wherever its disk is, and restarts only when Ceph allows it.

It is recognised by its uuid and fsid, not by the name of the disk.

The lab's disks are files, so a test moves a disk by renaming its file. The orchestrator exits with
1 if it has failed, 2 for invalid or unconfirmed input, and 3 if it is blocked.
"""

import json
import re
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.e2e.site import Site, assert_succeeded, temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def two_host_site() -> Iterator[Site]:
    """Yield a cluster with one mon and two hosts. Each host has two OSDs."""
    with temporary_lab("moves", "--hosts", "2") as site:
        assert_succeeded(site.orchestrator("run", manifest=manifest(site)))
        yield site


def manifest(site: Site, letters: str = "ab") -> Path:
    """Write a manifest that names the disks with these letters on every host."""
    devices = [{"name": f"/dev/disk/by-id/lab-disk-{letter}"} for letter in letters]
    storage = {"useAllNodes": True, "devices": devices}
    return site.write_manifest_with("moves", mon={"count": 1}, mgr={"count": 1}, storage=storage)


def hosts_of_osds(site: Site) -> dict[str, str]:
    """Return the host of each OSD that is up, from Ceph."""
    metadata = {osd["id"]: osd["hostname"] for osd in site.ceph("osd", "metadata")}
    osds = site.ceph("osd", "dump")["osds"]
    return {osd["uuid"]: metadata[osd["osd"]] for osd in osds if osd["up"]}


def until_up(site: Site, count: int, seconds: float = 300.0) -> dict[str, str]:
    """Wait for `count` OSDs to be up, and return the host of each by its uuid, also on timeout."""
    deadline = time.monotonic() + seconds
    while len(hosts := hosts_of_osds(site)) < count and time.monotonic() < deadline:
        time.sleep(2)
    return hosts


def test_disks_that_change_their_names_start_the_right_osds(two_host_site: Site) -> None:
    before = until_up(two_host_site, 4)
    assert len(before) == 4
    disks = two_host_site.folder / "disks"
    first, second, aside = (disks / name for name in ("ceph-2-a.img", "ceph-2-b.img", "aside"))
    last = max(up_epochs(two_host_site).values())
    two_host_site.lab("kill", "ceph-2")
    first.rename(aside)
    second.rename(first)
    aside.rename(second)
    two_host_site.lab("start", "ceph-2")
    # At first the map still says that the old processes are up.
    eventually(
        lambda: sum(epoch > last for epoch in up_epochs(two_host_site).values()) == 2, 300, pause=2
    )
    assert until_up(two_host_site, 4) == before
    planned = two_host_site.orchestrator("plan", manifest=manifest(two_host_site))
    assert planned.code == 0, planned.text


def test_a_disk_that_moves_to_another_host_starts_there(two_host_site: Site) -> None:
    before = until_up(two_host_site, 4)
    disks = two_host_site.folder / "disks"
    for host in ("ceph-1", "ceph-2"):
        two_host_site.lab("kill", host)
    (disks / "ceph-2-b.img").rename(disks / "ceph-1-c.img")
    for host in ("ceph-1", "ceph-2"):
        two_host_site.lab("start", host)
    done = two_host_site.orchestrator("run", manifest=manifest(two_host_site))
    assert done.code == 0, done.text
    after = until_up(two_host_site, 4)
    moved = [uuid for uuid in before if before[uuid] != after.get(uuid)]
    assert after.keys() == before.keys()
    assert len(moved) == 1
    assert (before[moved[0]], after[moved[0]]) == ("ceph-2", "ceph-1")
    number = next(
        osd["osd"] for osd in two_host_site.ceph("osd", "dump")["osds"] if osd["uuid"] == moved[0]
    )
    unit = f"ceph-osd@{number}"
    assert two_host_site.ssh("ceph-2", f"systemctl is-enabled {unit} || true").strip() == "disabled"
    assert (
        two_host_site.ssh("ceph-2", f"systemctl show -P ActiveState {unit}").strip() == "inactive"
    )
    assert two_host_site.orchestrator("plan", manifest=manifest(two_host_site)).code == 0


def test_only_a_new_host_gets_new_osds(two_host_site: Site) -> None:
    before = until_up(two_host_site, 4)
    two_host_site.lab("up", "--hosts", "3")
    planned = two_host_site.orchestrator("plan", "-o", "json", manifest=manifest(two_host_site))
    changes = [change for step in json.loads(planned.out)["steps"] for change in step["changes"]]
    assert {change["host"] for change in changes} == {"ceph-3"}
    assert sorted((change["action"], change["subject"]) for change in changes) == [
        ("create", "crash"),
        *(("prepare", f"osd on /dev/disk/by-id/lab-disk-{letter}") for letter in "ab"),
    ]
    assert_succeeded(two_host_site.orchestrator("run", manifest=manifest(two_host_site)))
    after = until_up(two_host_site, 6)
    assert before.items() <= after.items()
    assert sorted(host for uuid, host in after.items() if uuid not in before) == ["ceph-3"] * 2


# Replaces the hashes of an OSD's settings in the record that its host keeps (RECORDS).
OLDER = r"""sed -i -E 's/"(record|process|restart_on)": "[^"]*"/"\1": "older.older"/' """
RECORDS = "/var/lib/ceph-orchestrator/osd.*.json"
HOSTS = ("ceph-1", "ceph-2", "ceph-3")


BATCHES_APART = 1_000_000  # µs


def osd_id_of_unit(unit: str) -> int:
    """Return the OSD id in a unit's name, such as 3 for `ceph-osd@3.service`."""
    return int(unit.partition("@")[2].partition(".")[0])


def osd_starts(site: Site) -> dict[str, tuple[int, str]]:
    """Return the start time (µs, kernel's clock) and the host of each running OSD."""
    started = {}
    query = "systemctl show 'ceph-osd@*' -p Id,ActiveState,ExecMainStartTimestampMonotonic"
    for host in HOSTS:
        for block in site.ssh(host, query).strip().split("\n\n"):
            values = dict(line.split("=", 1) for line in block.splitlines())
            if values.get("ActiveState") == "active":
                started[values["Id"]] = (int(values["ExecMainStartTimestampMonotonic"]), host)
    return started


@pytest.fixture(scope="module")
def outdated_osds(two_host_site: Site) -> Site:
    """Mark the stored settings of every OSD as outdated, so that each needs a restart.

    Also create a pool that needs both copies of its objects to be available.
    """
    until_up(two_host_site, 6)
    two_host_site.ssh("ceph-1", "ceph osd pool create strict 32 --autoscale-mode=off --size=2")
    two_host_site.ssh("ceph-1", "ceph osd pool set strict min_size 2")
    for host in HOSTS:
        two_host_site.ssh(host, f"{OLDER} {RECORDS}")
    eventually(
        lambda: two_host_site.ceph("status")["pgmap"].get("pgs_by_state", [{}])[0].get("count", 0),
        until=lambda count: count >= 32,
        pause=1,
    )
    return two_host_site


def test_no_osd_restarts_without_cephs_consent_and_new_ones_are_made(outdated_osds: Site) -> None:
    before = osd_starts(outdated_osds)
    letter = outdated_osds.lab("add-disk", "ceph-1").strip().rpartition("-")[2]
    manifest_path = manifest(outdated_osds, f"ab{letter}")
    done = outdated_osds.orchestrator("run", "--timeout", "1", manifest=manifest_path)
    assert done.code == 3, done.text
    assert "NotOkToStop: OSDs still to restart: 6; osd." in done.err
    assert "would become inactive" in done.err
    after = osd_starts(outdated_osds)
    assert len(after) == len(before) + 1
    assert before.items() <= after.items()


def test_the_role_asks_again_at_the_moment_of_use(outdated_osds: Site) -> None:
    before = osd_starts(outdated_osds)
    numbers = {"osd_restarts": [osd_id_of_unit(unit) for unit in before]}
    done = outdated_osds.playbook("osd.yml", "-e", json.dumps(numbers))
    assert done.code != 0
    assert "would become inactive" in done.text
    assert osd_starts(outdated_osds) == before


def osds_sharing_pgs(site: Site) -> list[set[int]]:
    """Return the OSDs that hold the copies of each placement group."""
    groups = site.ceph("pg", "ls-by-pool", "strict")["pg_stats"]
    return [set(pg["acting"]) for pg in groups]


def restart_batches(found: dict[int, int]) -> list[set[int]]:
    """Group OSDs that started within a second of each other. `found` maps ids to start times."""
    batches: list[set[int]] = []
    last = -BATCHES_APART
    for osd, moment in sorted(found.items(), key=lambda pair: pair[1]):
        if moment - last >= BATCHES_APART:
            batches.append(set())
        batches[-1].add(osd)
        last = moment
    return batches


def test_osds_restart_in_the_batches_that_ceph_allows(outdated_osds: Site) -> None:
    before, groups = osd_starts(outdated_osds), osds_sharing_pgs(outdated_osds)
    outdated_osds.ssh("ceph-1", "ceph osd pool set strict min_size 1")
    assert_succeeded(outdated_osds.orchestrator("run", manifest=manifest(outdated_osds, "abc")))
    after = osd_starts(outdated_osds)
    restart_times = {
        osd_id_of_unit(unit): after[unit][0] for unit in before if after[unit] != before[unit]
    }
    assert len(restart_times) == 6
    assert groups
    for batch in restart_batches(restart_times):
        assert not [group for group in groups if group <= batch], "one copy of each stays up"


def crush_children(site: Site) -> dict[str, list[int]]:
    """Return the ids of the children of each CRUSH bucket."""
    nodes = site.ceph("osd", "tree")["nodes"]
    return {node["name"]: sorted(node["children"]) for node in nodes if "children" in node}


def up_epochs(site: Site) -> dict[int, int]:
    """Return the epoch in which each OSD came up."""
    osds = site.ceph("osd", "dump")["osds"]
    return {osd["osd"]: osd["up_from"] for osd in osds if osd["up"]}


def test_osds_keep_their_places_whatever_their_hosts_are_called(two_host_site: Site) -> None:
    """OSDs must keep their CRUSH locations in a cluster that another tool has set up.

    ceph.conf has no `crush_location` line, one host bucket has a different name, and one
    OSD has a custom location.
    """
    running = {one["id"]: one["hostname"] for one in two_host_site.ceph("osd", "metadata")}
    custom_osd = next(osd for osd, host in running.items() if host == "ceph-2")
    place = "root=default host=elsewhere"
    for host in set(running.values()):
        two_host_site.ssh(host, f"sed -i /^crush_location/d /etc/ceph/ceph.conf; rm -f {RECORDS}")
        two_host_site.ssh(host, "printf '[client]\\nrbd_cache = true\\n' >> /etc/ceph/ceph.conf")
    two_host_site.ssh("ceph-1", f"ceph config set osd.{custom_osd} crush_location '{place}'")
    two_host_site.ssh("ceph-1", f"ceph osd crush set osd.{custom_osd} 0.01 {place}")
    two_host_site.ssh("ceph-1", "ceph osd crush rename-bucket ceph-1 hall-7")
    before, up = crush_children(two_host_site), up_epochs(two_host_site)
    short = two_host_site.inventory.read_text()
    two_host_site.inventory.write_text(re.sub(r"(ceph-\d):", r"\1.example.test:", short))
    assert "TakenOver" in two_host_site.orchestrator("plan", manifest=manifest(two_host_site)).text
    assert_succeeded(two_host_site.orchestrator("run", manifest=manifest(two_host_site)))
    for host in set(running.values()):
        two_host_site.ssh(host, "systemctl restart ceph-osd.target")
    eventually(
        lambda: up_epochs(two_host_site),
        until=lambda now: all(now.get(osd, 0) > epoch for osd, epoch in up.items()),
        pause=1,
    )
    assert crush_children(two_host_site) == before
    assert "host=hall-7" in two_host_site.ssh("ceph-1", "cat /etc/ceph/ceph.conf")
