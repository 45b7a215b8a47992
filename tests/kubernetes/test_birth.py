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
SMALL = {"mon": {"count": 1}, "mgr": {"count": 1}, "storage": {"devices": DISKS[:1]}}
NODES = 3
AT_ONCE_SECONDS = 15.0
HEAD = 4096  # bytes of BlueStore's label: a line that says what it is, then the OSD's uuid


@pytest.fixture(scope="module")
def begun(site: Site) -> Iterator[Site]:
    """Yield a small cluster whose first mon was just created, with a toolbox."""
    vacate(site)
    spec = {
        **EXAMPLE["spec"],
        **SMALL,
        "storage": {**EXAMPLE["spec"]["storage"], **SMALL["storage"]},
    }
    site.kubectl("apply", "--filename", "-", stdin=json.dumps({**EXAMPLE, "spec": spec}))
    wait_until(lambda: exists(site, "deployment/rook-ceph-mon-a"), 240, "the first mon is made")
    site.kubectl("apply", "--filename", str(MANIFESTS_DIR / "toolbox.yaml"))
    yield site
    site.restart_toolbox()


def vacate(site: Site) -> None:
    """Remove what an earlier test run has left in the lab."""
    if site.names("cephclusters"):
        site.patch({"cleanupPolicy": {"confirmation": "yes-really-destroy-data"}})
        site.kubectl("delete", demo.NAME, "--timeout=300s", timeout=330)
    site.kubectl("delete", "--ignore-not-found", TOOLBOX)


def exists(site: Site, name: str) -> bool:
    return bool(site.kubectl("get", name, "--ignore-not-found"))


def osds(site: Site) -> int:
    """Return the number of OSD ids that Ceph has assigned, or 0 if Ceph does not answer."""
    try:
        return int(site.ceph("osd", "stat")["num_osds"])
    except LabError:
        return 0


def fsid(site: Site) -> str:
    return str(site.get("secret/rook-ceph-mon")["data"]["fsid"])


def test_an_operator_that_is_killed_twice_in_a_creation_leaves_nothing_half_made(begun: Site):
    identity = fsid(begun)
    (pod,) = begun.operator_pods()
    begun.kill_process(pod)
    wait_until(lambda: exists(begun, "deployment/rook-ceph-mgr-a"), 400, "the OSDs come next")
    wait_until(lambda: osds(begun) > 0, 400, "Ceph has given a number to an OSD", 0.2)
    assert begun.names("deployments", "app=rook-ceph-osd") == []
    (pod,) = begun.operator_pods()
    begun.kill(pod)
    begun.wait_until_healthy()
    assert fsid(begun) == identity
    assert begun.operator_pods() != [pod]
    assert whole(begun) == {f"osd.{number}": "up in" for number in range(NODES)}
    assert labelled(begun) == uuids(begun)


def whole(site: Site) -> dict[str, str]:
    """Return the state (up or down, in or out) of each OSD id that Ceph has assigned."""
    return {
        f"osd.{osd['osd']}": f"{'up' if osd['up'] else 'down'} {'in' if osd['in'] else 'out'}"
        for osd in site.ceph("osd", "dump")["osds"]
    }


def labelled(site: Site) -> list[str]:
    """Return the OSD uuid from each lab disk that is not empty."""
    if site.cluster is None:
        return sorted(uuids(site))
    os.sync()
    heads = [head(path) for _, path in footprint.disk_image_files(site.cluster)]
    return sorted(label.split(b"\n")[1].decode() for label in heads if label != bytes(HEAD))


def head(disk: Path) -> bytes:
    """Return the first bytes of a disk, where BlueStore has its label."""
    with disk.open("rb") as file:
        return file.read(HEAD)


def uuids(site: Site) -> list[str]:
    """Return the uuids of the OSDs that Ceph knows."""
    return sorted(osd["uuid"] for osd in site.ceph("osd", "dump")["osds"])


def test_an_edit_cancels_the_run_at_once_and_the_next_one_goes_on_from_there(begun: Site):
    begun.wait_until_healthy()
    identity, before = fsid(begun), uuids(begun)
    canceled = begun.count_passes(result="canceled")
    with watching_quorum(begun) as mon_counts:
        first = begun.patch({"mon": {"count": 3}})
        wait_until(
            lambda: exists(begun, "deployment/rook-ceph-mon-b"), 120, "the second mon is made"
        )
        last = begun.patch({"mgr": {"count": 2}, "storage": {"devices": DISKS}})
        wait_until(
            lambda: begun.count_passes(result="canceled") > canceled,
            AT_ONCE_SECONDS,
            "the run for the older generation was cancelled",
        )
        status = begun.wait_until_healthy()["status"]
    ended = [line for line in begun.operator_log() if line["event"] == "pass ended"]
    results = {
        (line.get("generation", 0), line["result"])
        for line in ended
        if line.get("generation", 0) >= first
    }
    assert results >= {(first, "canceled"), (last, "converged")}
    assert (first, "converged") not in results
    assert status["observedGeneration"] == last
    assert fsid(begun) == identity
    assert [counts for counts in mon_counts if counts[0] == counts[1]] == [(1, 1), (2, 2), (3, 3)]
    assert all(2 * present > members for members, present in mon_counts)
    assert begun.names("deployments", "app=rook-ceph-mgr") == ["rook-ceph-mgr-a", "rook-ceph-mgr-b"]
    assert whole(begun) == {f"osd.{number}": "up in" for number in range(2 * NODES)}
    assert labelled(begun) == uuids(begun)
    assert set(before) < set(uuids(begun))


def test_an_interrupted_creation_ends_in_the_whole_example(begun: Site):
    before = made(begun)
    begun.kubectl("apply", "--filename", str(demo.EXAMPLE))
    begun.wait_until_healthy()
    assert made(begun) == before
    assert {name.removeprefix("rook-ceph-") for name in before} >= {
        *("mon-a", "mon-b", "mon-c", "mgr-a", "mgr-b"),
        *(f"osd-{number}" for number in range(2 * NODES)),
    }


def made(site: Site) -> dict[str, tuple[str, int]]:
    """Return the uid and the generation of every Deployment."""
    return {
        deployment["metadata"]["name"]: (
            deployment["metadata"]["uid"],
            deployment["metadata"]["generation"],
        )
        for deployment in site.get("deployments")["items"]
    }
