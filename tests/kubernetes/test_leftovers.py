"""A cluster is deleted without its cleanup, and the next one reuses one of its disks."""

import pytest
import yaml

from lab import podman
from lab.kubernetes import demo
from tests.kubernetes.deletion import (
    cluster_manifest,
    delete_cluster,
    kubectl_apply,
    wait_until_cluster_gone,
)
from tests.kubernetes.site import wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

EXAMPLE = yaml.safe_load(demo.EXAMPLE.read_text())["spec"]


def apply_cluster(site, disks, **more):
    storage = {"nodes": [{"name": "node-1", "devices": EXAMPLE["storage"]["devices"][:disks]}]}
    small = {"mon": {"count": 1}, "mgr": {"count": 1}, "storage": storage, **more}
    kubectl_apply(site, cluster_manifest({**EXAMPLE, **small}))
    wait_until(
        lambda: len(site.names("deployments", "app=rook-ceph-osd")) == disks, 60, "OSDs exist"
    )


def test_only_a_selected_disk_of_a_cluster_that_is_gone_is_wiped(site):
    def on_node(node, script):
        return podman.run("exec", site.cluster.lab.container(node), "sh", "-c", script)

    def osd_uuids():
        disks = (disk["name"] for disk in EXAMPLE["storage"]["devices"])
        return [on_node("node-1", f"head -c 59 {disk} | tail -c 36") for disk in disks]

    apply_cluster(site, 2)
    before = osd_uuids()
    delete_cluster(site)
    wait_until_cluster_gone(site)
    for node in site.cluster.nodes:
        on_node(node, "rm -rf /var/lib/rook/*")

    apply_cluster(site, 1, cleanupPolicy={"wipeDevicesFromOtherClusters": True})

    assert [old == new for old, new in zip(before, osd_uuids(), strict=True)] == [False, True]
