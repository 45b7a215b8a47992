"""The deletion of a cluster: blocked by other objects, with its data kept, and with it destroyed.

The tests follow each other on one cluster, and the last one leaves none behind.

`built` is the example's running cluster, and `lab` its nodes. `ALL` selects everything with the
cluster's label. `delete`, `gone` and `owned` are about the CephCluster. `pods` returns the uid of
each pod, by default of the mons, mgrs and OSDs. `built.works` lists the Jobs and their pods.

`footprint.all_disks` returns a digest of each disk, and `footprint.images` the file behind it.
`footprint.folders` returns a digest of each file in the nodes' dataDirHostPath, by `NODE:PATH`.
"""

from pathlib import Path
from typing import Any

import pytest

from lab import disks, hosts
from lab.kubernetes import demo
from lab.kubernetes.cluster import Cluster
from tests.e2e.contents import OTHER_FSID, foreign_osd
from tests.kubernetes import footprint
from tests.kubernetes.deletion import (
    ALL,
    CONFIRMED,
    apply,
    delete,
    gone,
    manifest,
    owned,
    pods,
    until_gone,
)
from tests.kubernetes.site import Site, until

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
def kept() -> dict[str, Any]:
    """Return a dict in which the tests pass values to later tests."""
    return {}


def condition(site: Site, kind: str) -> dict[str, Any]:
    """Return the CephCluster's condition of this type, or {} if it has none."""
    listed = site.status().get("conditions") or []
    return next((entry for entry in listed if entry["type"] == kind), {})


def scale(site: Site, count: int, *words: str) -> None:
    """Set the replicas of the Deployments that `words` name or select."""
    site.kubectl("scale", "deployment", *words, f"--replicas={count}")


@pytest.mark.long
def test_dependents_block_a_deletion_and_nothing_is_touched(
    built: Site, lab: Cluster, kept: dict[str, Any]
) -> None:
    built.healthy()
    kept["spec"] = built.get("cephcluster/rook-ceph")["spec"]
    kept["fsid"] = built.ceph("status")["fsid"]
    apply(built, POOL)
    # Wait until the pool is ready. The next test stops the operator and deletes this object, so the
    # pool could not be completed later.
    ready = ("--for=jsonpath={.status.phase}=Ready", "--timeout=300s")
    built.kubectl("wait", "cephblockpool/replicapool", *ready, timeout=330)
    built.toolbox("sh", "-c", f"printf '{LETTER}' | rados --pool replicapool put letter -")
    before = pods(built)
    delete(built)
    until(lambda: condition(built, "DeletionIsBlocked") != {}, 60, "the deletion is blocked")
    blocked = condition(built, "DeletionIsBlocked")
    assert (blocked["status"], blocked["reason"]) == ("True", "ObjectHasDependents")
    assert blocked["message"] == (
        'CephCluster "rook-ceph/rook-ceph" will not be deleted until all dependents are removed: '
        "CephBlockPools: [replicapool]"
    )
    assert built.status()["phase"] == "Deleting"
    assert pods(built) == before
    until(lambda: built.ceph("health")["status"] == "HEALTH_OK", 60, "Ceph is healthy")


@pytest.mark.long
def test_without_confirmation_objects_go_and_no_byte_of_the_nodes_changes(
    built: Site, lab: Cluster, kept: dict[str, Any]
) -> None:
    kept["identity"] = [built.get(name) for name in IDENTITY]
    scale(built, 0, "rook-ceph-operator")
    until(lambda: pods(built, "app=rook-ceph-operator") == {}, 90, "the operator has ended")
    scale(built, 0, "--selector", ALL)
    until(lambda: pods(built, ALL) == {}, 180, "no daemon runs: nobody writes to the disks")
    kept["disks"], kept["folders"] = footprint.all_disks(lab), footprint.folders(lab)
    without_finalizers = ("--type", "merge", "--patch", '{"metadata": {"finalizers": null}}')
    built.kubectl(
        "patch", "cephblockpool", "replicapool", *without_finalizers
    )  # nobody else could do it now
    built.kubectl("delete", "cephblockpool", "replicapool")
    scale(built, 1, "rook-ceph-operator")
    until(lambda: gone(built), 600, "the CephCluster is gone")
    until(lambda: owned(built) == [], 90, "all that it owned went with it")
    assert built.names("secrets", "rook_cluster=rook-ceph") == []
    assert footprint.all_disks(lab) == kept["disks"]
    assert footprint.folders(lab) == kept["folders"]


@pytest.mark.long
def test_a_new_cluster_on_old_data_is_refused_with_a_reason(
    built: Site, lab: Cluster, kept: dict[str, Any]
) -> None:
    apply(built, manifest(kept["spec"]))
    until(lambda: STALE in built.status().get("message", ""), 180, "the refusal is in the status")
    message = built.status()["message"]
    assert f"{kept['fsid']} (" in message
    stores = footprint.folders(lab, "mon-*")
    for place in {name.partition("/")[0] for name in stores}:
        node, _, folder = place.partition(":")
        assert f"{node}:{footprint.DATA}/{folder}" in message
    assert "`orchestrator recover`" in message
    assert built.names("deployments", ALL) == []
    assert "rook-ceph-mon" not in built.names("secrets")
    # The "look" is the gathering of facts, which starts Jobs on the nodes.
    until(lambda: built.works() == [], 60, "no pod of the look is left")
    assert built.status()["state"] == "Error"
    old_cluster_files = footprint.folders(lab, "mon-*", f"rook-ceph/{kept['fsid']}_*")
    assert old_cluster_files == {
        name: text for name, text in kept["folders"].items() if name in old_cluster_files
    }
    assert {name.partition("/")[0].partition(":")[2] for name in old_cluster_files} >= {
        "mon-a",
        "rook-ceph",
    }
    assert footprint.all_disks(lab) == kept["disks"]


@pytest.mark.long
def test_a_confirmed_deletion_of_the_refused_one_keeps_the_old_data(
    built: Site, lab: Cluster, kept: dict[str, Any]
) -> None:
    built.patch(CONFIRMED)
    delete(built)
    until(lambda: "nothing is wiped" in built.status().get("message", ""), 180, "it says why")
    built.patch({"cleanupPolicy": {"confirmation": None}})
    until_gone(built)
    assert footprint.all_disks(lab) == kept["disks"]
    after = footprint.folders(lab)
    assert {name: after.get(name) for name in kept["folders"]} == kept["folders"]


@pytest.mark.long
def test_with_its_secret_and_its_map_the_old_cluster_comes_back(
    built: Site, kept: dict[str, Any]
) -> None:
    """The mons' Secret and ConfigMap from a backup revive the cluster whose data was kept."""
    apply(built, *map(restored, kept["identity"]))
    apply(built, manifest(kept["spec"]))
    built.healthy()
    built.renew_toolbox()
    assert built.ceph("status")["fsid"] == kept["fsid"]
    assert built.toolbox("rados", "--pool", "replicapool", "get", "letter", "-") == LETTER
    uid = built.get("cephcluster/rook-ceph")["metadata"]["uid"]
    for name in IDENTITY:
        (owner,) = built.get(name)["metadata"]["ownerReferences"]
        assert owner["uid"] == uid


def restored(raw: dict[str, Any]) -> dict[str, Any]:
    """Return the object as a backup has it, without the fields that the API server added."""
    metadata = {name: raw["metadata"][name] for name in ("name", "namespace")}
    rest = {name: value for name, value in raw.items() if name in ("type", "data")}
    return {"apiVersion": "v1", "kind": raw["kind"], "metadata": metadata, **rest}


def test_with_confirmation_only_this_clusters_disks_and_folders_are_cleared(
    built: Site, lab: Cluster
) -> None:
    fsid = built.ceph("status")["fsid"]
    ours = {name for name, image in footprint.images(lab) if holds_osd(image)}
    assert len(ours) == built.ceph("osd", "stat")["num_osds"]
    foreign_disk(lab, "node-1")
    foreign_folders = {
        "node-1": "mon-z/data",
        "node-2": f"rook-ceph/{OTHER_FSID}_u-9",
        "node-3": "other/log",
    }
    for node, folder in foreign_folders.items():
        keyring = "[mon.]\\n\\tkey = AQBsdHJhbmdlAAAQAHN0cmFuZ2U=\\n"
        path = f"{footprint.DATA}/{folder}"
        footprint.on(lab, node, f"mkdir -p {path} && printf '{keyring}' > {path}/keyring")
    before = footprint.all_disks(lab)
    folders = footprint.folders(lab, *foreign_folders.values())
    confirmed = {**CONFIRMED["cleanupPolicy"], "allowUninstallWithVolumes": True}
    built.patch({"cleanupPolicy": confirmed})
    delete(built)
    until_gone(built)
    assert built.get("jobs")["items"] == []
    until(lambda: privileged(built) == [], 60, "no pod with privileges is left")
    after = footprint.all_disks(lab)
    assert {name: after[name] for name in before.keys() - ours} == {
        name: before[name] for name in before.keys() - ours
    }
    for name, image in footprint.images(lab):
        if name in ours:
            with image.open("rb") as file:
                assert file.read(4096) == bytes(4096), name
    assert footprint.folders(lab, *foreign_folders.values()) == folders
    left = {name.partition(":")[2] for name in footprint.folders(lab)}
    assert not [name for name in left if fsid in name or name.startswith("mon-a/")]


def holds_osd(image: Path) -> bool:
    with image.open("rb") as file:
        return file.read(len(LABEL)) == LABEL


def foreign_disk(lab: Cluster, node: str) -> None:
    """Give a node a disk that holds another cluster's OSD."""
    letter = disks.add(lab.lab, node, "6G")
    foreign_osd(disks.image(lab.lab, node, letter))
    hosts.rescan_disks(lab.lab, node)


def privileged(site: Site) -> list[str]:
    """Return the names of the pods that have a privileged container."""
    return [
        pod["metadata"]["name"]
        for pod in site.get("pods")["items"]
        for container in pod["spec"]["containers"]
        if (container.get("securityContext") or {}).get("privileged")
    ]
