"""An OSD starts wherever its disk is, and restarts only when Ceph allows it.

It is recognised by its uuid and fsid, not by the name of the disk.

`temporary_lab` yields a `Site`, a temporary lab of hosts. The lab's disks are files, so a test
moves a disk by renaming its file. `assert_succeeded` asserts that a command has succeeded, and
returns its stdout. The orchestrator exits with 1 if it has failed, 2 for invalid or unconfirmed
input, and 3 if it is blocked.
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
def pair() -> Iterator[Site]:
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


def test_disks_that_change_their_names_start_the_right_osds(pair: Site) -> None:
    before = until_up(pair, 4)
    assert len(before) == 4
    disks = pair.folder / "disks"
    first, second, aside = (disks / name for name in ("ceph-2-a.img", "ceph-2-b.img", "aside"))
    last = max(since(pair).values())
    pair.lab("kill", "ceph-2")
    first.rename(aside)
    second.rename(first)
    aside.rename(second)
    pair.lab("start", "ceph-2")
    # At first the map still says that the old processes are up.
    eventually(lambda: sum(epoch > last for epoch in since(pair).values()) == 2, 300, pause=2)
    assert until_up(pair, 4) == before
    planned = pair.orchestrator("plan", manifest=manifest(pair))
    assert planned.code == 0, planned.text


def test_a_disk_that_moves_to_another_host_starts_there(pair: Site) -> None:
    before = until_up(pair, 4)
    disks = pair.folder / "disks"
    for host in ("ceph-1", "ceph-2"):
        pair.lab("kill", host)
    (disks / "ceph-2-b.img").rename(disks / "ceph-1-c.img")
    for host in ("ceph-1", "ceph-2"):
        pair.lab("start", host)
    done = pair.orchestrator("run", manifest=manifest(pair))
    assert done.code == 0, done.text
    after = until_up(pair, 4)
    moved = [uuid for uuid in before if before[uuid] != after.get(uuid)]
    assert after.keys() == before.keys()
    assert len(moved) == 1
    assert (before[moved[0]], after[moved[0]]) == ("ceph-2", "ceph-1")
    number = next(osd["osd"] for osd in pair.ceph("osd", "dump")["osds"] if osd["uuid"] == moved[0])
    unit = f"ceph-osd@{number}"
    assert pair.ssh("ceph-2", f"systemctl is-enabled {unit} || true").strip() == "disabled"
    assert pair.ssh("ceph-2", f"systemctl show -P ActiveState {unit}").strip() == "inactive"
    assert pair.orchestrator("plan", manifest=manifest(pair)).code == 0


def test_only_a_new_host_gets_new_osds(pair: Site) -> None:
    before = until_up(pair, 4)
    pair.lab("up", "--hosts", "3")
    planned = pair.orchestrator("plan", "-o", "json", manifest=manifest(pair))
    changes = [change for step in json.loads(planned.out)["steps"] for change in step["changes"]]
    assert {change["host"] for change in changes} == {"ceph-3"}
    assert sorted((change["action"], change["subject"]) for change in changes) == [
        ("create", "crash"),
        *(("prepare", f"osd on /dev/disk/by-id/lab-disk-{letter}") for letter in "ab"),
    ]
    assert_succeeded(pair.orchestrator("run", manifest=manifest(pair)))
    after = until_up(pair, 6)
    assert before.items() <= after.items()
    assert sorted(host for uuid, host in after.items() if uuid not in before) == ["ceph-3"] * 2


# Replaces the hashes of an OSD's settings in the record that its host keeps (RECORDS).
OLDER = r"""sed -i -E 's/"(record|process|restart_on)": "[^"]*"/"\1": "older.older"/' """
RECORDS = "/var/lib/ceph-orchestrator/osd.*.json"
HOSTS = ("ceph-1", "ceph-2", "ceph-3")


BATCHES_APART = 1_000_000  # µs


def number(unit: str) -> int:
    """Return the OSD id in a unit's name, such as 3 for `ceph-osd@3.service`."""
    return int(unit.partition("@")[2].partition(".")[0])


def starts(site: Site) -> dict[str, tuple[int, str]]:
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
def outdated(pair: Site) -> Site:
    """Mark the stored settings of every OSD as outdated, so that each needs a restart.

    Also create a pool that needs both copies of its objects to be available.
    """
    until_up(pair, 6)
    pair.ssh("ceph-1", "ceph osd pool create strict 32 --autoscale-mode=off --size=2")
    pair.ssh("ceph-1", "ceph osd pool set strict min_size 2")
    for host in HOSTS:
        pair.ssh(host, f"{OLDER} {RECORDS}")
    eventually(
        lambda: pair.ceph("status")["pgmap"].get("pgs_by_state", [{}])[0].get("count", 0),
        good=lambda count: count >= 32,
        pause=1,
    )
    return pair


def test_no_osd_restarts_without_cephs_consent_and_new_ones_are_made(outdated: Site) -> None:
    before = starts(outdated)
    letter = outdated.lab("add-disk", "ceph-1").strip().rpartition("-")[2]
    manifest_path = manifest(outdated, f"ab{letter}")
    done = outdated.orchestrator("run", "--timeout", "1", manifest=manifest_path)
    assert done.code == 3, done.text
    assert "NotOkToStop: OSDs restarted so far: 0 of 6; osd." in done.err
    assert "would become inactive" in done.err
    after = starts(outdated)
    assert len(after) == len(before) + 1
    assert before.items() <= after.items()


def test_the_role_asks_again_at_the_moment_of_use(outdated: Site) -> None:
    before = starts(outdated)
    numbers = {"osd_restarts": [number(unit) for unit in before]}
    done = outdated.playbook("osd.yml", "-e", json.dumps(numbers))
    assert done.code != 0
    assert "would become inactive" in done.text
    assert starts(outdated) == before


def sharing(site: Site) -> list[set[int]]:
    """Return the OSDs that hold the copies of each placement group."""
    groups = site.ceph("pg", "ls-by-pool", "strict")["pg_stats"]
    return [set(pg["acting"]) for pg in groups]


def together(found: dict[int, int]) -> list[set[int]]:
    """Group OSDs that started within a second of each other. `found` maps ids to start times."""
    batches: list[set[int]] = []
    last = -BATCHES_APART
    for osd, moment in sorted(found.items(), key=lambda pair: pair[1]):
        if moment - last >= BATCHES_APART:
            batches.append(set())
        batches[-1].add(osd)
        last = moment
    return batches


def test_osds_restart_in_the_batches_that_ceph_allows(outdated: Site) -> None:
    before, groups = starts(outdated), sharing(outdated)
    outdated.ssh("ceph-1", "ceph osd pool set strict min_size 1")
    assert_succeeded(outdated.orchestrator("run", manifest=manifest(outdated, "abc")))
    after = starts(outdated)
    restart_times = {number(unit): after[unit][0] for unit in before if after[unit] != before[unit]}
    assert len(restart_times) == 6
    assert groups
    for batch in together(restart_times):
        assert not [group for group in groups if group <= batch], "one copy of each stays up"


def buckets(site: Site) -> dict[str, list[int]]:
    """Return the ids of the children of each CRUSH bucket."""
    nodes = site.ceph("osd", "tree")["nodes"]
    return {node["name"]: sorted(node["children"]) for node in nodes if "children" in node}


def since(site: Site) -> dict[int, int]:
    """Return the epoch in which each OSD came up."""
    osds = site.ceph("osd", "dump")["osds"]
    return {osd["osd"]: osd["up_from"] for osd in osds if osd["up"]}


def test_osds_keep_their_places_whatever_their_hosts_are_called(pair: Site) -> None:
    """OSDs must keep their CRUSH locations in a cluster that another tool has set up.

    ceph.conf has no `crush_location` line, one host bucket has a different name, and one
    OSD has a custom location.
    """
    running = {one["id"]: one["hostname"] for one in pair.ceph("osd", "metadata")}
    custom_osd = next(osd for osd, host in running.items() if host == "ceph-2")
    place = "root=default host=elsewhere"
    for host in set(running.values()):
        pair.ssh(host, f"sed -i /^crush_location/d /etc/ceph/ceph.conf; rm -f {RECORDS}")
        pair.ssh(host, "printf '[client]\\nrbd_cache = true\\n' >> /etc/ceph/ceph.conf")
    pair.ssh("ceph-1", f"ceph config set osd.{custom_osd} crush_location '{place}'")
    pair.ssh("ceph-1", f"ceph osd crush set osd.{custom_osd} 0.01 {place}")
    pair.ssh("ceph-1", "ceph osd crush rename-bucket ceph-1 hall-7")
    before, up = buckets(pair), since(pair)
    short = pair.inventory.read_text()
    pair.inventory.write_text(re.sub(r"(ceph-\d):", r"\1.example.test:", short))
    assert "TakenOver" in pair.orchestrator("plan", manifest=manifest(pair)).text
    assert_succeeded(pair.orchestrator("run", manifest=manifest(pair)))
    for host in set(running.values()):
        pair.ssh(host, "systemctl restart ceph-osd.target")
    eventually(
        lambda: since(pair),
        good=lambda now: all(now.get(osd, 0) > epoch for osd, epoch in up.items()),
        pause=1,
    )
    assert buckets(pair) == before
    assert "host=hall-7" in pair.ssh("ceph-1", "cat /etc/ceph/ceph.conf")
