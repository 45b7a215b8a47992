"""A cluster is created while its operator is killed and its manifest is edited.

The tests run in order on one cluster. At the end, the cluster matches the example.

`watching_quorum` polls the mons, and collects pairs of the monmap's size and the quorum's size.
"""

import json
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from lab.kubernetes import demo
from lab.proc import LabError
from tests.kubernetes import footprint
from tests.kubernetes.quorum import watching_quorum
from tests.kubernetes.site import MANIFESTS_DIR, TOOLBOX, Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

EXAMPLE: dict[str, Any] = yaml.safe_load(demo.EXAMPLE.read_text())
DISKS = EXAMPLE["spec"]["storage"]["devices"]
SMALL_SPEC = {"mon": {"count": 1}, "mgr": {"count": 1}, "storage": {"devices": DISKS[:1]}}
NODES = 3
AT_ONCE_SECONDS = 15.0
HEAD = 4096  # bytes of BlueStore's label: a line that says what it is, then the OSD's uuid


@pytest.fixture(scope="module")
def site_with_first_mon(site: Site) -> Iterator[Site]:
    """Yield a small cluster whose first mon was just created, with a toolbox."""
    remove_leftovers(site)
    spec = {
        **EXAMPLE["spec"],
        **SMALL_SPEC,
        "storage": {**EXAMPLE["spec"]["storage"], **SMALL_SPEC["storage"]},
    }
    site.kubectl("apply", "--filename", "-", stdin=json.dumps({**EXAMPLE, "spec": spec}))
    wait_until(lambda: exists(site, "deployment/rook-ceph-mon-a"), 240, "the first mon is made")
    site.kubectl("apply", "--filename", str(MANIFESTS_DIR / "toolbox.yaml"))
    yield site
    site.restart_toolbox()


def remove_leftovers(site: Site) -> None:
    """Remove what an earlier test run has left in the lab."""
    if site.names("cephclusters"):
        site.patch({"cleanupPolicy": {"confirmation": "yes-really-destroy-data"}})
        site.kubectl("delete", demo.NAME, "--timeout=300s", timeout=330)
    site.kubectl("delete", "--ignore-not-found", TOOLBOX)


def exists(site: Site, name: str) -> bool:
    return bool(site.kubectl("get", name, "--ignore-not-found"))


def osd_id_count(site: Site) -> int:
    """Return the number of OSD ids that Ceph has assigned, or 0 if Ceph does not answer."""
    try:
        return int(site.ceph("osd", "stat")["num_osds"])
    except LabError:
        return 0


def fsid(site: Site) -> str:
    return str(site.get("secret/rook-ceph-mon")["data"]["fsid"])


def test_an_operator_that_is_killed_twice_in_a_creation_leaves_nothing_half_made(
    site_with_first_mon: Site,
):
    identity = fsid(site_with_first_mon)
    (pod,) = site_with_first_mon.operator_pods()
    site_with_first_mon.kill_process(pod)
    wait_until(
        lambda: exists(site_with_first_mon, "deployment/rook-ceph-mgr-a"), 400, "the OSDs come next"
    )
    wait_until(
        lambda: osd_id_count(site_with_first_mon) > 0, 400, "Ceph has given a number to an OSD", 0.2
    )
    assert site_with_first_mon.names("deployments", "app=rook-ceph-osd") == []
    (pod,) = site_with_first_mon.operator_pods()
    site_with_first_mon.kill(pod)
    site_with_first_mon.wait_until_healthy()
    assert fsid(site_with_first_mon) == identity
    assert site_with_first_mon.operator_pods() != [pod]
    assert osd_states(site_with_first_mon) == {f"osd.{number}": "up in" for number in range(NODES)}
    assert uuids_on_disks(site_with_first_mon) == osd_uuids(site_with_first_mon)


def osd_states(site: Site) -> dict[str, str]:
    """Return the state (up or down, in or out) of each OSD id that Ceph has assigned."""
    return {
        f"osd.{osd['osd']}": f"{'up' if osd['up'] else 'down'} {'in' if osd['in'] else 'out'}"
        for osd in site.ceph("osd", "dump")["osds"]
    }


def uuids_on_disks(site: Site) -> list[str]:
    """Return the OSD uuid from each lab disk that is not empty."""
    if site.cluster is None:
        return sorted(osd_uuids(site))
    os.sync()
    heads = [first_bytes_of_disk(path) for _, path in footprint.disk_image_files(site.cluster)]
    return sorted(label.split(b"\n")[1].decode() for label in heads if label != bytes(HEAD))


def first_bytes_of_disk(disk: Path) -> bytes:
    """Return the first bytes of a disk, where BlueStore has its label."""
    with disk.open("rb") as file:
        return file.read(HEAD)


def osd_uuids(site: Site) -> list[str]:
    """Return the uuids of the OSDs that Ceph knows."""
    return sorted(osd["uuid"] for osd in site.ceph("osd", "dump")["osds"])


def test_an_edit_cancels_the_run_at_once_and_the_next_one_goes_on_from_there(
    site_with_first_mon: Site,
):
    site_with_first_mon.wait_until_healthy()
    identity, before = fsid(site_with_first_mon), osd_uuids(site_with_first_mon)
    canceled = site_with_first_mon.count_passes(result="canceled")
    with watching_quorum(site_with_first_mon) as mon_counts:
        first = site_with_first_mon.patch({"mon": {"count": 3}})
        wait_until(
            lambda: exists(site_with_first_mon, "deployment/rook-ceph-mon-b"),
            120,
            "the second mon is made",
        )
        last = site_with_first_mon.patch({"mgr": {"count": 2}, "storage": {"devices": DISKS}})
        wait_until(
            lambda: site_with_first_mon.count_passes(result="canceled") > canceled,
            AT_ONCE_SECONDS,
            "the run for the older generation was cancelled",
        )
        status = site_with_first_mon.wait_until_healthy()["status"]
    ended = [line for line in site_with_first_mon.operator_log() if line["event"] == "pass ended"]
    results = {
        (line.get("generation", 0), line["result"])
        for line in ended
        if line.get("generation", 0) >= first
    }
    assert results >= {(first, "canceled"), (last, "converged")}
    assert (first, "converged") not in results
    assert status["observedGeneration"] == last
    assert fsid(site_with_first_mon) == identity
    assert [counts for counts in mon_counts if counts[0] == counts[1]] == [(1, 1), (2, 2), (3, 3)]
    assert all(2 * present > members for members, present in mon_counts)
    assert site_with_first_mon.names("deployments", "app=rook-ceph-mgr") == [
        "rook-ceph-mgr-a",
        "rook-ceph-mgr-b",
    ]
    assert osd_states(site_with_first_mon) == {
        f"osd.{number}": "up in" for number in range(2 * NODES)
    }
    assert uuids_on_disks(site_with_first_mon) == osd_uuids(site_with_first_mon)
    assert set(before) < set(osd_uuids(site_with_first_mon))


def test_an_interrupted_creation_ends_in_the_whole_example(site_with_first_mon: Site):
    before = deployment_versions(site_with_first_mon)
    site_with_first_mon.kubectl("apply", "--filename", str(demo.EXAMPLE))
    site_with_first_mon.wait_until_healthy()
    assert deployment_versions(site_with_first_mon) == before
    assert {name.removeprefix("rook-ceph-") for name in before} >= {
        *("mon-a", "mon-b", "mon-c", "mgr-a", "mgr-b"),
        *(f"osd-{number}" for number in range(2 * NODES)),
    }


def deployment_versions(site: Site) -> dict[str, tuple[str, int]]:
    """Return the uid and the generation of every Deployment."""
    return {
        deployment["metadata"]["name"]: (
            deployment["metadata"]["uid"],
            deployment["metadata"]["generation"],
        )
        for deployment in site.get("deployments")["items"]
    }
