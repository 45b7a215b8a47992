"""The operator reacts to a newly attached disk, without any change to the manifest.

`ceph_site` is the example's healthy cluster. The lab names its disks by letters. A "look" is a scan
of a node's disks by a Job.
"""

import json
from typing import Any

import pytest

from lab import disks, hosts
from lab.kubernetes import cluster, demo
from lab.kubernetes.cluster import Cluster
from tests.e2e.contents import write_ext2_superblock
from tests.kubernetes import footprint
from tests.kubernetes.site import Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

NODE = "node-2"
BY_ID = "/dev/disk/by-id/lab-disk-{}"
DISCOVERY_CONFIG_MAP = "configmap/local-device-{}"
SCAN_CONFIG_MAP = "configmap/ceph-orchestrator-devices-{}"


@pytest.fixture(scope="module")
def generation_with_future_disks(ceph_site: Site, lab: Cluster) -> int:
    """Add two disks that do not exist yet to the CephCluster, and return its generation."""
    spec = ceph_site.get(demo.NAME)["spec"]
    more = [{"name": BY_ID.format(letter)} for letter in next_letters(lab)]
    generation = ceph_site.patch({"storage": {"devices": [*spec["storage"]["devices"], *more]}})
    ceph_site.wait_until_healthy()
    return generation


def next_letters(made: Cluster) -> str:
    """Return the letters that the next two disks of NODE will get."""
    taken = disks.letters(made.lab, NODE)
    return "".join(letter for letter in "abcdefgh" if letter not in taken)[:2]


def reported_devices(site: Site, node: str) -> list[dict[str, Any]]:
    """Return the devices that the discovery pod of a node has reported."""
    devices: list[dict[str, Any]] = json.loads(
        site.get(DISCOVERY_CONFIG_MAP.format(node))["data"]["devices"]
    )
    return devices


def up_osd_count(site: Site) -> int:
    """Return the number of OSDs that are up."""
    return int(site.ceph("osd", "stat")["num_up_osds"])


def test_a_pod_without_privileges_reports_the_disks_of_each_node(ceph_site: Site, lab: Cluster):
    for node in lab.nodes:
        listed = reported_devices(ceph_site, node)
        links = {link for device in listed for link in device["devLinks"].split()}
        assert {BY_ID.format(letter) for letter in disks.letters(lab.lab, node)} <= links
        assert {device["type"] for device in listed} == {"loop"}
    pods = ceph_site.get("pods", "--selector", "app=rook-discover")["items"]
    assert len(pods) == len(lab.nodes)
    contexts = [pod["spec"]["containers"][0]["securityContext"] for pod in pods]
    assert {context.get("privileged", False) for context in contexts} == {False}


def test_a_disk_that_is_plugged_in_becomes_an_osd(
    ceph_site: Site, lab: Cluster, generation_with_future_disks: int
):
    before, reports = up_osd_count(ceph_site), scan_results(ceph_site, lab)
    pods = daemon_pod_uids(ceph_site)
    link = cluster.add_disk(lab, NODE, None)
    wait_until(lambda: up_osd_count(ceph_site) == before + 1, 240, f"the OSD on {link} is up")
    ceph_site.wait_until_healthy()
    now = ceph_site.get(demo.NAME)
    assert (now["metadata"]["generation"], now["status"]["observedGeneration"]) == (
        generation_with_future_disks,
        generation_with_future_disks,
    )
    assert pods.items() <= daemon_pod_uids(ceph_site).items()
    wait_until(
        lambda: ceph_site.jobs_and_their_pods() == [], 60, "the Jobs and their pods are gone"
    )
    changed = {
        node for node, report in scan_results(ceph_site, lab).items() if reports[node] != report
    }
    assert changed == {NODE}


def scan_results(site: Site, made: Cluster) -> dict[str, str]:
    """Return the result of each node's last disk scan."""
    return {node: site.get(SCAN_CONFIG_MAP.format(node))["data"]["report"] for node in made.nodes}


def daemon_pod_uids(site: Site) -> dict[str, str]:
    """Return the uid of each pod of a mon or an OSD, by name."""
    items = site.get("pods", "--selector", "app in (rook-ceph-mon,rook-ceph-osd)")["items"]
    return {pod["metadata"]["name"]: pod["metadata"]["uid"] for pod in items}


def test_a_disk_that_is_now_in_use_causes_no_new_look(
    ceph_site: Site, lab: Cluster, generation_with_future_disks: int
):
    del generation_with_future_disks
    letter = disks.letters(lab.lab, NODE)[-1]
    wait_until(
        lambda: not is_reported_empty(ceph_site, letter),
        60,
        "the discovery tells that the disk is in use",
    )
    before, passes = scan_job_uids(ceph_site), ceph_site.count_passes()
    ceph_site.kubectl("label", "node", NODE, "orchestrator-test=look", "--overwrite")
    wait_until(lambda: ceph_site.count_passes() > passes, 60, "another pass was made")
    assert before
    assert scan_job_uids(ceph_site) <= before
    ceph_site.kubectl("label", "node", NODE, "orchestrator-test-")


def scan_job_uids(site: Site) -> set[str]:
    """Return the uids of recent Jobs. Their Events outlive them."""
    events = site.get("events", "--field-selector", "involvedObject.kind=Job")["items"]
    return {event["involvedObject"]["uid"] for event in events}


def is_reported_empty(site: Site, letter: str) -> bool:
    """Return whether the discovery reports this disk of NODE as empty."""
    (device,) = (
        candidate
        for candidate in reported_devices(site, NODE)
        if BY_ID.format(letter) in candidate["devLinks"].split()
    )
    return bool(device["empty"])


def test_a_disk_that_holds_something_is_looked_at_and_left_as_it_is(
    ceph_site: Site, lab: Cluster, generation_with_future_disks: int
):
    del generation_with_future_disks
    before, reports = up_osd_count(ceph_site), scan_results(ceph_site, lab)
    letter = disks.add(lab.lab, NODE, "6G")
    image = disks.image(lab.lab, NODE, letter)
    write_ext2_superblock(image)
    digest = footprint.disk_digests(lab)[f"{NODE}-{letter}"]
    hosts.rescan_disks(lab.lab, NODE)
    wait_until(
        lambda: scan_results(ceph_site, lab)[NODE] != reports[NODE], 120, "the node was looked at"
    )
    wait_until(
        lambda: ceph_site.jobs_and_their_pods() == [], 60, "the Jobs and their pods are gone"
    )
    assert up_osd_count(ceph_site) == before
    assert footprint.disk_digests(lab)[f"{NODE}-{letter}"] == digest
    ceph_site.wait_until_healthy()
