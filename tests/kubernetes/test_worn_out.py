"""An OSD is replaced in Rook's way, and a node is deleted, while a client writes.

The lab has one node less afterwards, so this file runs last.

`ceph_site` is the example's running cluster. `sharing.forget_all` turns off the health check that
follows each test file.
"""

from collections.abc import Iterator
from functools import partial
from typing import Any

import pytest

from lab import podman
from lab.kubernetes.cluster import Cluster
from tests import sharing
from tests.applications import witness
from tests.kubernetes.outage import switch_off_a_node
from tests.kubernetes.site import Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long, pytest.mark.usefixtures("lab", "client")]

REPLACE = "osd.rook.io/replace"
DEPLOYMENT = "deployment/rook-ceph-osd-0"


@pytest.fixture(scope="module")
def two_copies(ceph_site: Site) -> None:
    """Set all pools to two copies, so that the data fits on two of the three nodes."""
    shell = partial(ceph_site.toolbox, "bash", "-c", timeout=600)
    witness.create_pool(shell)
    shell("set -e; for pool in $(ceph osd pool ls); do ceph osd pool set $pool size 2; done")


@pytest.fixture
def client(ceph_site: Site, two_copies: None) -> Iterator[None]:
    """Write during the test, and fail afterwards if an acknowledged write is lost."""
    with witness.verified_writes(partial(ceph_site.toolbox, "bash", "-c")):
        yield


def osd_dump_by_id(site: Site) -> dict[int, dict[str, Any]]:
    """Return the entries of `ceph osd dump` by OSD id."""
    return {osd["osd"]: osd for osd in site.ceph("osd", "dump")["osds"]}


def replacement_annotations(site: Site) -> list[str]:
    """Return the names of the annotations about a replacement on the Deployment of osd.0."""
    return [name for name in site.get(DEPLOYMENT)["metadata"]["annotations"] if REPLACE in name]


def until_replaced(site: Site, before: dict[int, dict[str, Any]], number: int) -> None:
    """Wait until the OSD is up and in with a new uuid. The set of OSD ids must not change."""

    def is_replaced() -> bool:
        now = osd_dump_by_id(site)[number]
        return bool(now["up"] and now["in"] and now["uuid"] != before[number]["uuid"])

    wait_until(is_replaced, 300, f"osd.{number} runs on a new disk", pause=5)
    assert osd_dump_by_id(site).keys() == before.keys()


def test_rooks_annotation_replaces_an_osd_and_keeps_its_id(ceph_site: Site, lab: Cluster) -> None:
    before, device = (
        osd_dump_by_id(ceph_site),
        ceph_site.ceph("osd", "metadata", "0")["bluestore_bdev_dev_node"],
    )
    pod = ceph_site.get(DEPLOYMENT)["spec"]["template"]["spec"]
    node = lab.lab.container(pod["nodeSelector"]["kubernetes.io/hostname"])
    ceph_site.kubectl("annotate", "--overwrite", DEPLOYMENT, f"{REPLACE}=yes-really-replace-osd-0")
    ready = f"{REPLACE}-ready-for-swap"
    wait_until(
        lambda: ready in replacement_annotations(ceph_site), 300, "the disk can be pulled", pause=5
    )
    assert "destroyed" in osd_dump_by_id(ceph_site)[0]["state"]
    assert ceph_site.get(DEPLOYMENT)["spec"]["replicas"] == 0
    assert podman.run("exec", node, "head", "--bytes=9", device) == "bluestore"  # nothing is wiped

    podman.run("exec", node, "sh", "-ec", f"blkdiscard --force {device}; udevadm trigger {device}")
    until_replaced(ceph_site, before, 0)
    assert replacement_annotations(ceph_site) == []


def test_the_command_replaces_an_osd_gently_while_the_operator_runs(ceph_site: Site) -> None:
    """With the annotation `move-share`, `osd replace` drains and fills the OSD in steps."""
    before = osd_dump_by_id(ceph_site)
    ceph_site.kubectl("annotate", "cephcluster", "--all", "ceph-orchestrator/move-share=30%")
    wait_until(
        lambda: ceph_site.ceph("df")["pools"][-1]["stats"]["stored"], 60, "the pool has data"
    )
    assert "throttled drain" in ceph_site.orchestrator("osd", "replace", "1", "--zap", "--yes")
    until_replaced(ceph_site, before, 1)
    wait_until(
        lambda: osd_dump_by_id(ceph_site)[1]["weight"] == 1,
        300,
        "the new OSD has its data",
        pause=5,
    )
    ceph_site.kubectl("annotate", "cephcluster", "--all", "ceph-orchestrator/move-share-")


def test_the_osds_of_a_deleted_node_are_purged(ceph_site: Site) -> None:
    before = osd_dump_by_id(ceph_site).keys()
    ceph_site.patch({"removeOSDsIfOutAndSafeToRemove": True})
    node = switch_off_a_node(ceph_site)
    lost = set(ceph_site.ceph("osd", "ls-tree", node))
    ceph_site.toolbox(
        "ceph", "osd", "out", *map(str, lost)
    )  # Ceph itself would wait for 10 minutes
    ceph_site.kubectl("delete", "node", node)
    wait_until(
        lambda: osd_dump_by_id(ceph_site).keys() == before - lost,
        300,
        "its OSDs are purged",
        pause=5,
    )
    selector = f"topology-location-host={node}"
    wait_until(
        lambda: ceph_site.names("deployments", selector) == [], 120, "their Deployments are gone"
    )
    wait_until(
        lambda: node not in str(ceph_site.ceph("osd", "tree")), 120, "it has left CRUSH", pause=5
    )
    selector = f"node_name={node}"
    wait_until(
        lambda: ceph_site.names("deployments", selector) == [], 120, "its crash collector is gone"
    )
    sharing.forget_all()  # the third mon has no node left, so the cluster cannot be healthy
