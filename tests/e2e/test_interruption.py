"""The creation of OSDs is interrupted at twenty points. The next runs complete it.

A "cut" is a function that interrupts a run. `plan` exits with 0 if there is nothing to do.
"""

import json
import os
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.e2e.site import VENV_BIN, Site, assert_succeeded, run_command, temporary_lab

DISKS = ("/dev/disk/by-id/lab-disk-a", "/dev/disk/by-id/lab-disk-b")

# Removes all OSDs and wipes their disks for the next test.
CLEAN = """\
systemctl stop 'ceph-osd@*' 2>/dev/null
for id in $(ceph osd ls); do ceph osd purge $id --force --yes-i-really-mean-it; done 2>/dev/null
systemctl disable $(ls /etc/systemd/system | sed -n 's/^\\(ceph-osd@.*\\)[.]d$/\\1/p') 2>/dev/null
umount /var/lib/ceph/osd/* 2>/dev/null
rm -rf /var/lib/ceph/osd/* /etc/systemd/system/ceph-osd@*.d /var/lib/ceph-orchestrator/osd.*
systemctl daemon-reload; systemctl reset-failed 'ceph-osd@*' 2>/dev/null
for disk in /dev/disk/by-id/lab-disk-?; do blkdiscard --force $disk; done
udevadm trigger --settle --subsystem-match=block
"""


@pytest.fixture(scope="module")
def one_host_site() -> Iterator[Site]:
    """Yield a cluster with a mon and a mgr on one host. Its manifest names no disks yet."""
    with temporary_lab("cut", "--hosts", "1") as site:
        assert_succeeded(site.orchestrator("run", manifest=manifest(site, "without", ())))
        yield site


def manifest(site: Site, name: str, disks: tuple[str, ...]) -> Path:
    storage = {"useAllNodes": True, "devices": [{"name": disk} for disk in disks]}
    return site.write_manifest_with(name, mon={"count": 1}, mgr={"count": 1}, storage=storage)


def kill_the_run(_site: Site, run: subprocess.Popen[bytes]) -> None:
    os.kill(run.pid, signal.SIGKILL)


def interrupt_the_run(_site: Site, run: subprocess.Popen[bytes]) -> None:
    os.kill(run.pid, signal.SIGTERM)


def kill_the_connection(site: Site, _run: subprocess.Popen[bytes]) -> None:
    subprocess.run(["pkill", "-KILL", "-f", f"ssh.*{site.folder}/ssh"], check=False)


def kill_the_work_on_the_host(site: Site, _run: subprocess.Popen[bytes]) -> None:
    # The brackets stop the pattern from matching the shell that runs the search.
    names = "[c]eph-volume|[c]eph-osd .*--mkfs|^/usr/bin/python3$"
    site.ssh("ceph-1", f"pkill -KILL -f '{names}' || true")


def cut_the_power(site: Site, _run: subprocess.Popen[bytes]) -> None:
    site.lab("kill", "ceph-1")
    site.lab("start", "ceph-1")


Cut = Callable[[Site, "subprocess.Popen[bytes]"], None]

# Each point is a cut, and the seconds after the start of the run at which it happens.
POINTS: list[tuple[Cut, float]] = [
    *((kill_the_run, moment) for moment in (3.0, 4.0, 5.0, 6.5, 8.0, 10.0)),
    *((interrupt_the_run, moment) for moment in (3.5, 5.5, 7.5)),
    *((kill_the_connection, moment) for moment in (4.0, 6.0, 8.0)),
    *((kill_the_work_on_the_host, moment) for moment in (4.0, 4.5, 5.0, 5.5, 6.0, 7.0)),
    *((cut_the_power, moment) for moment in (4.5, 7.0)),
]


CHAINS = [(POINTS[number], POINTS[-1 - number]) for number in range(len(POINTS) // 2)]
"""Pairs of interruptions. The second is of another kind and meets the first one's leftovers."""


def name_of(chain: tuple[tuple[Cut, float], ...]) -> str:
    return "-then-".join(f"{cut.__name__}-{moment}" for cut, moment in chain)


SHORT = (0,)
"""The chains that CI runs. `make test-long` runs all chains."""


@pytest.mark.parametrize(
    "chain",
    [
        pytest.param(chain, marks=() if number in SHORT else pytest.mark.long)
        for number, chain in enumerate(CHAINS)
    ],
    ids=name_of,
)
def test_the_next_runs_complete_an_interrupted_one(
    one_host_site: Site, chain: tuple[tuple[Cut, float], ...]
) -> None:
    manifest_path = manifest(one_host_site, "with", DISKS)
    command = [
        str(VENV_BIN / "orchestrator"),
        "run",
        "-f",
        str(manifest_path),
        "-i",
        str(one_host_site.inventory),
    ]
    nowhere = subprocess.DEVNULL
    environment = one_host_site.environment()
    for cut, moment in chain:
        with subprocess.Popen(command, env=environment, stdout=nowhere, stderr=nowhere) as process:
            time.sleep(moment)
            cut(one_host_site, process)
    runs = [one_host_site.orchestrator("run", manifest=manifest_path)]
    while runs[-1].code != 0 and len(runs) < 3:
        runs.append(one_host_site.orchestrator("run", manifest=manifest_path))
    assert runs[-1].code == 0, "\n---\n".join(run.text for run in runs)
    assert_exactly_the_wanted_osds(one_host_site)
    assert one_host_site.orchestrator("plan", manifest=manifest_path).code == 0
    one_host_site.ssh("ceph-1", CLEAN)


@pytest.mark.long
def test_the_record_of_a_cut_after_the_last_disk_is_cleared(one_host_site: Site) -> None:
    """The host still has the record of an unfinished OSD, although that OSD is complete."""
    manifest_path = manifest(one_host_site, "with", DISKS)
    assert_succeeded(one_host_site.orchestrator("run", manifest=manifest_path))
    dump, left = one_host_site.ceph("osd dump"), "/var/lib/ceph-orchestrator/prepare/left"
    record = {"by_id": DISKS[1], "device": DISKS[1], "size": 6 << 30, "mode": "raw"}
    one_host_site.ssh(
        "ceph-1", f"echo '{json.dumps({**record, 'fsid': dump['fsid']})}' > {left}.json"
    )
    one_host_site.ssh("ceph-1", f"echo osd new {dump['osds'][1]['uuid']} > {left}.out")

    assert "repair unfinished osd" in assert_succeeded(
        one_host_site.orchestrator("run", manifest=manifest_path)
    )
    assert_exactly_the_wanted_osds(one_host_site)
    one_host_site.ssh("ceph-1", CLEAN)


DUMP_STATE_SCRIPT = "ceph osd dump -f json; echo; ceph osd tree -f json; echo; ceph auth ls -f json"


def assert_exactly_the_wanted_osds(site: Site) -> None:
    """Check that Ceph and `status` know exactly two OSDs, and no temporary user is left."""
    text = site.ssh("ceph-1", DUMP_STATE_SCRIPT)
    dump, tree, users = (json.loads(line) for line in text.splitlines() if line.startswith("{"))
    assert [osd["up"] for osd in dump["osds"]] == [1, 1], dump["osds"]
    names = {f"osd.{osd['osd']}" for osd in dump["osds"]}
    assert {node["name"] for node in tree["nodes"] if node["type"] == "osd"} == names
    entities = {user["entity"] for user in users["auth_dump"]}
    assert {user for user in entities if user.startswith("osd.")} == names
    assert not {user for user in entities if "bootstrap" in user or "orchestrator" in user}
    # Without -i, `status` shows what the last run stored. The plan after it collects new facts.
    command = [str(VENV_BIN / "orchestrator"), "status", "-f", str(manifest(site, "with", DISKS))]
    report = json.loads(
        assert_succeeded(run_command([*command, "-o", "json"], env=site.environment()))
    )
    listed = report["status"]["storage"]["devices"]
    states = {Path(device["device"]).name: device["state"] for device in listed}
    assert set(states) == {"lab-disk-a", "lab-disk-b"}
    assert set(states.values()) == names
