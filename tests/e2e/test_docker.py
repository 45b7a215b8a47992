"""A lived-in cluster of the real cephadm with Docker is taken over, changed, and given back.

`cluster.follow` runs a block of commands of docs/from-cephadm.md. `cluster("run")` calls the
orchestrator, `cluster.edited()` yields the manifests and saves them after the block, and
`cluster.processes()` returns each daemon's container id, which a restart changes.
"""

from dataclasses import replace

import pytest
import yaml

from tests.applications import witness
from tests.e2e.foreign.cephadm import GO_BACK_BLOCK, INSPECT_BLOCK, TAKE_OVER_BLOCK, CephadmCluster
from tests.e2e.site import EXIT_BLOCKED, assert_succeeded, temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long

STOPPED = "osd.3"


@pytest.fixture(scope="module")
def cluster():
    """Yield a cluster of cephadm on three hosts. The tests use it in order."""
    with temporary_lab("docker", "--docker", "--disks", "3") as site:
        cluster = CephadmCluster(replace(site, longest_command=1800))
        if not site.ssh("ceph-1", "docker ps --quiet"):
            build_with_cephadm(cluster.cephadm)
        yield cluster


def build_with_cephadm(builder):
    """Let cephadm create a cluster with four OSDs, of which STOPPED is out and stopped."""
    builder.pull()
    builder.build()
    builder.client("ceph orch daemon add osd ceph-3:/dev/disk/by-id/lab-disk-b --method raw")
    builder.wait(lambda status: status["osdmap"]["num_up_osds"] == 4)
    builder.client(f"sh -c 'ceph osd out {STOPPED}; ceph orch daemon stop {STOPPED} --force'")
    # cephadm first restarts the OSDs that are older than the last mon, so a count is not enough.
    eventually(lambda: not builder.ssh("ceph-3", "docker ps --quiet --filter name=osd-3"), 600)
    builder.wait(lambda status: status["osdmap"]["num_up_osds"] == 3)


def test_the_take_over_restarts_nothing_and_leaves_the_stopped_osd(cluster):
    with cluster.client() as shell:
        witness.create_pool(shell)
        before = cluster.processes()
        cluster.follow(INSPECT_BLOCK)
        with witness.verified_writes(shell):
            cluster.follow(TAKE_OVER_BLOCK)
    assert cluster.processes() == before
    assert f"{STOPPED} of cephadm is " in " ".join(cluster("status").out.split())


def test_the_wrong_engine_in_the_inventory_is_refused(cluster):
    inventory = cluster.manifest.with_name("inventory.yml")
    right = inventory.read_text()
    assert yaml.safe_load(right)["all"]["vars"]["ceph_runtime"] == "docker"
    inventory.write_text(right.replace("ceph_runtime: docker", "ceph_runtime: podman"))
    done = cluster("run")
    inventory.write_text(right)
    assert (done.code, "RuntimeDiffers" in done.text) == (EXIT_BLOCKED, True), done.text


def test_it_gets_a_disk_and_a_filesystem_and_daemons_restart(cluster):
    with cluster.edited() as documents:
        nodes = {node["name"]: node for node in documents[0]["spec"]["storage"]["nodes"]}
        nodes["ceph-2"]["devices"][1:] = [{"name": "/dev/disk/by-id/lab-disk-c"}]
        pool = {"replicated": {"size": 3}}
        spec = {"metadataPool": pool, "dataPools": [pool], "metadataServer": {"activeCount": 1}}
        name = {"name": "files", "namespace": "rook-ceph"}
        files = {**documents[0], "kind": "CephFilesystem", "metadata": name, "spec": spec}
        documents.extend([files] * (files not in documents))
    before = cluster.processes()
    with cluster.client() as shell, witness.verified_writes(shell):
        assert_succeeded(cluster("run"))
        added = cluster.processes()
        assert before.items() < added.items()
        assert_succeeded(cluster("restart", "mon.ceph-2", "osd.4"))
    assert {name for name, _ in cluster.processes().items() - added.items()} == {
        "mon-ceph-2",
        "osd-4",
    }
    assert cluster.site.ceph("osd", "stat")["num_up_osds"] == 4
    assert "osd.4" in assert_succeeded(cluster("logs", "osd.4"))


def test_a_new_gateway_serves(cluster):
    with cluster.edited() as documents:
        pool = {"replicated": {"size": 3}}
        spec = {"metadataPool": pool, "dataPool": pool, "gateway": {"port": 8090}}
        name = {"name": "objects", "namespace": "rook-ceph"}
        store = {**documents[0], "kind": "CephObjectStore", "metadata": name, "spec": spec}
        documents.extend([store] * (store not in documents))
    assert_succeeded(cluster("run"))
    answers = cluster.cephadm.everywhere("curl --silent localhost:8090 || true")
    assert "ListAllMyBucketsResult" in "".join(answers)


def test_daemons_return_after_a_restart_of_docker(cluster):
    before = cluster.processes()
    cluster.site.ssh("ceph-2", "systemctl restart docker")
    eventually(lambda: before.keys() - cluster.processes().keys() <= {"crash-ceph-2"}, 300, pause=5)
    assert cluster.processes()["mon-ceph-2"] != before["mon-ceph-2"]
    assert_succeeded(cluster("run"))


def test_all_comes_back_after_a_power_cut(cluster):
    names, epoch = cluster.processes().keys(), cluster.site.ceph("osd", "stat")["epoch"]
    for host in cluster.cephadm.addresses:
        cluster.site.lab("kill", host)
    cluster.site.lab("up")
    eventually(
        lambda: all(osd["up_from"] > epoch for osd in cluster.site.ceph("osd", "dump")["osds"]),
        900,
        pause=5,
    )
    after = cluster.processes()
    assert after.keys() == {*names, "osd-3"}  # cephadm stops a unit, and leaves it enabled
    assert_succeeded(cluster("run"))
    assert (cluster.processes(), cluster("plan").code) == (after, 0)
    assert cluster.site.ceph("osd", "stat")["num_in_osds"] == 4


def test_cephadm_gets_it_back(cluster):
    before = cluster.processes()
    with cluster.client() as shell, witness.verified_writes(shell):
        cluster.follow(GO_BACK_BLOCK)
        cluster.check_cephadm_has_it(before)
