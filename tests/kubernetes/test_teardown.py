"""The deletion of a cluster: blocked by other objects, with its data kept, and with it destroyed.

The tests follow each other on one cluster, and the last one leaves none behind.

`ceph_site` is the example's running cluster, and `lab` its nodes.
"""

from pathlib import Path
from typing import Any

import pytest

from lab import disks, hosts
from lab.kubernetes import demo
from lab.kubernetes.cluster import Cluster
from tests.e2e.contents import OTHER_FSID, write_foreign_osd_label
from tests.kubernetes import footprint
from tests.kubernetes.deletion import (
    ALL_PODS_SELECTOR,
    CLEANUP_CONFIRMED,
    cluster_manifest,
    delete_cluster,
    is_cluster_gone,
    kubectl_apply,
    owned_objects,
    pod_uids,
    wait_until_cluster_gone,
)
from tests.kubernetes.site import Site, wait_until

pytestmark = pytest.mark.kubernetes

POOL = {
    "apiVersion": "ceph.rook.io/v1",
    "kind": "CephBlockPool",
    "metadata": {"name": "replicapool", "namespace": demo.NAMESPACE},
    "spec": {"replicated": {"size": 3}, "parameters": {"pg_num": "8", "pg_autoscale_mode": "off"}},
}
IDENTITY = ("secret/rook-ceph-mon", "configmap/rook-ceph-mon-endpoints")
STALE = "nodes hold mons of another Ceph cluster"
# The first bytes of a disk that holds an OSD.
LABEL = b"bluestore block device"
LETTER = "a note that has to outlive the cluster"


@pytest.fixture(scope="module")
def shared_values() -> dict[str, Any]:
    """Return a dict in which the tests pass values to later tests."""
    return {}


def condition_of_type(site: Site, kind: str) -> dict[str, Any]:
    """Return the CephCluster's condition of this type, or {} if it has none."""
    listed = site.status().get("conditions") or []
    return next((entry for entry in listed if entry["type"] == kind), {})


def scale(site: Site, count: int, *words: str) -> None:
    """Set the replicas of the Deployments that `words` name or select."""
    site.kubectl("scale", "deployment", *words, f"--replicas={count}")


@pytest.mark.long
def test_dependents_block_a_deletion_and_nothing_is_touched(
    ceph_site: Site, lab: Cluster, shared_values: dict[str, Any]
) -> None:
    ceph_site.wait_until_healthy()
    shared_values["spec"] = ceph_site.get("cephcluster/rook-ceph")["spec"]
    shared_values["fsid"] = ceph_site.ceph("status")["fsid"]
    kubectl_apply(ceph_site, POOL)
    # Wait until the pool is ready. The next test stops the operator and deletes this object, so the
    # pool could not be completed later.
    ready = ("--for=jsonpath={.status.phase}=Ready", "--timeout=300s")
    ceph_site.kubectl("wait", "cephblockpool/replicapool", *ready, timeout=330)
    ceph_site.toolbox("sh", "-c", f"printf '{LETTER}' | rados --pool replicapool put letter -")
    before = pod_uids(ceph_site)
    delete_cluster(ceph_site)
    wait_until(
        lambda: condition_of_type(ceph_site, "DeletionIsBlocked") != {},
        60,
        "the deletion is blocked",
    )
    blocked = condition_of_type(ceph_site, "DeletionIsBlocked")
    assert (blocked["status"], blocked["reason"]) == ("True", "ObjectHasDependents")
    assert blocked["message"] == (
        'CephCluster "rook-ceph/rook-ceph" will not be deleted until all dependents are removed: '
        "CephBlockPools: [replicapool]"
    )
    assert ceph_site.status()["phase"] == "Deleting"
    assert pod_uids(ceph_site) == before
    wait_until(lambda: ceph_site.ceph("health")["status"] == "HEALTH_OK", 60, "Ceph is healthy")


@pytest.mark.long
def test_without_confirmation_objects_go_and_no_byte_of_the_nodes_changes(
    ceph_site: Site, lab: Cluster, shared_values: dict[str, Any]
) -> None:
    shared_values["identity"] = [ceph_site.get(name) for name in IDENTITY]
    scale(ceph_site, 0, "rook-ceph-operator")
    wait_until(
        lambda: pod_uids(ceph_site, "app=rook-ceph-operator") == {}, 90, "the operator has ended"
    )
    scale(ceph_site, 0, "--selector", ALL_PODS_SELECTOR)
    wait_until(
        lambda: pod_uids(ceph_site, ALL_PODS_SELECTOR) == {},
        180,
        "no daemon runs: nobody writes to the disks",
    )
    shared_values["disks"], shared_values["folders"] = (
        footprint.disk_digests(lab),
        footprint.data_dir_digests(lab),
    )
    without_finalizers = ("--type", "merge", "--patch", '{"metadata": {"finalizers": null}}')
    ceph_site.kubectl(
        "patch", "cephblockpool", "replicapool", *without_finalizers
    )  # nobody else could do it now
    ceph_site.kubectl("delete", "cephblockpool", "replicapool")
    scale(ceph_site, 1, "rook-ceph-operator")
    wait_until(lambda: is_cluster_gone(ceph_site), 600, "the CephCluster is gone")
    wait_until(lambda: owned_objects(ceph_site) == [], 90, "all that it owned went with it")
    assert ceph_site.names("secrets", "rook_cluster=rook-ceph") == []
    assert footprint.disk_digests(lab) == shared_values["disks"]
    assert footprint.data_dir_digests(lab) == shared_values["folders"]


@pytest.mark.long
def test_a_new_cluster_on_old_data_is_refused_with_a_reason(
    ceph_site: Site, lab: Cluster, shared_values: dict[str, Any]
) -> None:
    kubectl_apply(ceph_site, cluster_manifest(shared_values["spec"]))
    wait_until(
        lambda: STALE in ceph_site.status().get("message", ""), 180, "the refusal is in the status"
    )
    message = ceph_site.status()["message"]
    assert f"{shared_values['fsid']} (" in message
    stores = footprint.data_dir_digests(lab, "mon-*")
    for place in {name.partition("/")[0] for name in stores}:
        node, _, folder = place.partition(":")
        assert f"{node}:{footprint.DATA_DIR}/{folder}" in message
    assert "`orchestrator recover`" in message
    assert ceph_site.names("deployments", ALL_PODS_SELECTOR) == []
    assert "rook-ceph-mon" not in ceph_site.names("secrets")
    # The "look" is the gathering of facts, which starts Jobs on the nodes.
    wait_until(lambda: ceph_site.jobs_and_their_pods() == [], 60, "no pod of the look is left")
    assert ceph_site.status()["state"] == "Error"
    old_cluster_files = footprint.data_dir_digests(
        lab, "mon-*", f"rook-ceph/{shared_values['fsid']}_*"
    )
    assert old_cluster_files == {
        name: text for name, text in shared_values["folders"].items() if name in old_cluster_files
    }
    assert {name.partition("/")[0].partition(":")[2] for name in old_cluster_files} >= {
        "mon-a",
        "rook-ceph",
    }
    assert footprint.disk_digests(lab) == shared_values["disks"]


@pytest.mark.long
def test_a_confirmed_deletion_of_the_refused_one_keeps_the_old_data(
    ceph_site: Site, lab: Cluster, shared_values: dict[str, Any]
) -> None:
    ceph_site.patch(CLEANUP_CONFIRMED)
    delete_cluster(ceph_site)
    wait_until(
        lambda: "nothing is wiped" in ceph_site.status().get("message", ""), 180, "it says why"
    )
    ceph_site.patch({"cleanupPolicy": {"confirmation": None}})
    wait_until_cluster_gone(ceph_site)
    assert footprint.disk_digests(lab) == shared_values["disks"]
    after = footprint.data_dir_digests(lab)
    assert {name: after.get(name) for name in shared_values["folders"]} == shared_values["folders"]


@pytest.mark.long
def test_with_its_secret_and_its_map_the_old_cluster_comes_back(
    ceph_site: Site, shared_values: dict[str, Any]
) -> None:
    """The mons' Secret and ConfigMap from a backup revive the cluster whose data was kept."""
    kubectl_apply(ceph_site, *map(as_in_backup, shared_values["identity"]))
    kubectl_apply(ceph_site, cluster_manifest(shared_values["spec"]))
    ceph_site.wait_until_healthy()
    ceph_site.restart_toolbox()
    assert ceph_site.ceph("status")["fsid"] == shared_values["fsid"]
    assert ceph_site.toolbox("rados", "--pool", "replicapool", "get", "letter", "-") == LETTER
    uid = ceph_site.get("cephcluster/rook-ceph")["metadata"]["uid"]
    for name in IDENTITY:
        (owner,) = ceph_site.get(name)["metadata"]["ownerReferences"]
        assert owner["uid"] == uid


def as_in_backup(raw: dict[str, Any]) -> dict[str, Any]:
    """Return the object as a backup has it, without the fields that the API server added."""
    metadata = {name: raw["metadata"][name] for name in ("name", "namespace")}
    rest = {name: value for name, value in raw.items() if name in ("type", "data")}
    return {"apiVersion": "v1", "kind": raw["kind"], "metadata": metadata, **rest}


def test_with_confirmation_only_this_clusters_disks_and_folders_are_cleared(
    ceph_site: Site, lab: Cluster
) -> None:
    fsid = ceph_site.ceph("status")["fsid"]
    ours = {name for name, image in footprint.disk_image_files(lab) if holds_osd(image)}
    assert len(ours) == ceph_site.ceph("osd", "stat")["num_osds"]
    foreign_disk(lab, "node-1")
    foreign_folders = {
        "node-1": "mon-z/data",
        "node-2": f"rook-ceph/{OTHER_FSID}_u-9",
        "node-3": "other/log",
    }
    for node, folder in foreign_folders.items():
        keyring = "[mon.]\\n\\tkey = AQBsdHJhbmdlAAAQAHN0cmFuZ2U=\\n"
        path = f"{footprint.DATA_DIR}/{folder}"
        footprint.run_on_node(lab, node, f"mkdir -p {path} && printf '{keyring}' > {path}/keyring")
    before = footprint.disk_digests(lab)
    folders = footprint.data_dir_digests(lab, *foreign_folders.values())
    confirmed = {**CLEANUP_CONFIRMED["cleanupPolicy"], "allowUninstallWithVolumes": True}
    ceph_site.patch({"cleanupPolicy": confirmed})
    delete_cluster(ceph_site)
    wait_until_cluster_gone(ceph_site)
    assert ceph_site.get("jobs")["items"] == []
    wait_until(lambda: privileged_pods(ceph_site) == [], 60, "no pod with privileges is left")
    after = footprint.disk_digests(lab)
    assert {name: after[name] for name in before.keys() - ours} == {
        name: before[name] for name in before.keys() - ours
    }
    for name, image in footprint.disk_image_files(lab):
        if name in ours:
            with image.open("rb") as file:
                assert file.read(4096) == bytes(4096), name
    assert footprint.data_dir_digests(lab, *foreign_folders.values()) == folders
    left = {name.partition(":")[2] for name in footprint.data_dir_digests(lab)}
    assert not [name for name in left if fsid in name or name.startswith("mon-a/")]


def holds_osd(image: Path) -> bool:
    with image.open("rb") as file:
        return file.read(len(LABEL)) == LABEL


def foreign_disk(lab: Cluster, node: str) -> None:
    """Give a node a disk that holds another cluster's OSD."""
    letter = disks.add(lab.lab, node, "6G")
    write_foreign_osd_label(disks.image(lab.lab, node, letter))
    hosts.rescan_disks(lab.lab, node)


def privileged_pods(site: Site) -> list[str]:
    """Return the names of the pods that have a privileged container."""
    return [
        pod["metadata"]["name"]
        for pod in site.get("pods")["items"]
        for container in pod["spec"]["containers"]
        if (container.get("securityContext") or {}).get("privileged")
    ]
