"""In a cluster with a CRUSH root of its own, all pools take data.

`SmallCluster` only writes the manifest here: one mon, one mgr and one OSD.
"""

import pytest
import yaml

from tests.e2e.site import assert_succeeded, temporary_lab
from tests.e2e.small_clusters import SmallCluster

POOL = {
    "apiVersion": "ceph.rook.io/v1",
    "kind": "CephBlockPool",
    "metadata": {"name": "images", "namespace": "rook-ceph"},
    "spec": {"replicated": {"size": 1}},
}


@pytest.mark.long
def test_pools_of_the_manifest_and_of_ceph_are_in_the_root_of_the_cluster() -> None:
    with temporary_lab("root", "--hosts", "1", "--disks", "1") as site:
        manifest = SmallCluster(site, "east").write_manifest()
        cluster = yaml.safe_load(manifest.read_text())
        cluster["spec"]["storage"]["config"] = {"crushRoot": "fast"}
        manifest.write_text(yaml.safe_dump_all([cluster, POOL]))
        assert_succeeded(site.orchestrator("run", manifest=manifest))

        rules = site.ceph("osd", "crush", "rule", "dump")
        assert {rule["steps"][0]["item_name"] for rule in rules} == {"fast"}
        site.ssh("ceph-1", "ceph osd pool create by-hand")
        for pool in ("images", "by-hand"):
            site.ssh("ceph-1", f"echo data | timeout 60 rados --pool {pool} put note -")
        assert "nothing to do" in assert_succeeded(site.plan_when_unblocked(manifest=manifest))
