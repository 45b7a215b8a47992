"""Mons and OSDs on static local volumes, with the manifest of the guide.

The tests follow each other. They replace the example's cluster, and make it again in the end.

A "claim" is a PVC, and a "set" is an entry of `storageClassDeviceSets`. `pod_uids` returns the uids
of pods by name, so an equal result means that no pod was replaced. "AsDescribed" in the status
means that the cluster matches its manifest.
"""

import json
from collections.abc import Iterator
from typing import Any

import pytest

from lab import proc
from lab.kubernetes import demo, volumes
from lab.kubernetes.cluster import Cluster
from tests import guides, rook_examples
from tests.e2e.volumes import size_in_label
from tests.kubernetes.deletion import pod_uids
from tests.kubernetes.on_volumes import (
    cluster_on_volumes,
    destroy_cluster,
    wait_for_finalizers,
    without_cluster,
)
from tests.kubernetes.site import MANIFESTS_DIR, Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

GUIDE, _ = guides.manifests_in_page("osds-on-pvcs.md")
(SET,) = GUIDE["spec"]["storage"]["storageClassDeviceSets"]
OSDS = "app=rook-ceph-osd"


@pytest.fixture(scope="module")
def guide_cluster(site: Site) -> Iterator[Cluster]:
    """The guide's cluster, with a mistake that the first test corrects."""
    manifest = rook_examples.completed_for_lab(GUIDE, demo.EXAMPLE)
    manifest["spec"]["mon"] = {**manifest["spec"]["mon"], **mon_class("nosuch")}
    with without_cluster(site) as made, cluster_on_volumes(site, made, manifest):
        yield made


def mon_class(name: str) -> dict[str, Any]:
    """Return the part of `spec.mon` that selects the storage class of the mons' claims."""
    return {"volumeClaimTemplate": {"spec": {"storageClassName": name}}}


def until_status(site: Site, text: str) -> None:
    wait_until(lambda: text in str(site.status()), 120, f"the status says: {text}")


def until_warned(site: Site, code: str, text: str) -> None:
    """Wait for a Warning Event with the reason `code` that contains the text."""
    chosen = f"--field-selector=type=Warning,reason={code}"
    wait_until(lambda: text in str(site.get("events", chosen)), 90, f"an Event {code} says: {text}")


def claim_template(name: str, storage_class: str, size: str = "10Gi") -> dict[str, Any]:
    """Return an entry of `volumeClaimTemplates`."""
    spec = {"volumeMode": "Block", "resources": {"requests": {"storage": size}}}
    metadata = {"name": name, "annotations": {"crushDeviceClass": "nvme"}}
    return {"metadata": metadata, "spec": {**spec, "storageClassName": storage_class}}


def fast_set(size: str = "10Gi") -> dict[str, Any]:
    """Return a set of one portable OSD with separate claims for its database and its WAL."""
    beside = [claim_template(name, "fast") for name in ("metadata", "wal")]
    return {
        "name": "fast",
        "count": 1,
        "portable": True,
        "tuneFastDeviceClass": True,
        "resources": {"requests": {"cpu": "10m"}},
        "volumeClaimTemplates": [claim_template("data", "fast", size), *beside],
    }


def set_sets(site: Site, *sets: dict[str, Any]) -> None:
    """Replace the device sets of the CephCluster."""
    site.patch({"storage": {"storageClassDeviceSets": list(sets)}})


def list_claims(site: Site, selector: str) -> list[dict[str, Any]]:
    items: list[dict[str, Any]] = site.get("pvc", "--selector", selector)["items"]
    return items


def test_three_mons_and_three_osds_run_on_claims(site: Site, guide_cluster: Cluster) -> None:
    until_status(site, "from the storage class nosuch")
    site.patch({"mon": mon_class(volumes.CLASS)})

    site.wait_until_healthy()
    site.kubectl("apply", "--filename", str(MANIFESTS_DIR / "toolbox.yaml"))
    site.restart_toolbox()

    assert site.names("pvc", "app=rook-ceph-mon") == [f"rook-ceph-mon-{mon}" for mon in "abc"]
    assert {claim["status"]["phase"] for claim in site.get("pvc")["items"]} == {"Bound"}
    labels = [
        deployment["metadata"]["labels"]
        for deployment in site.get("deploy", "--selector", OSDS)["items"]
    ]
    used = sorted(osd_labels["ceph.rook.io/pvc"] for osd_labels in labels)
    assert used == site.names("pvc", "ceph.rook.io/DeviceSet=set1")
    assert (
        sorted(osd_labels["topology-location-host"] for osd_labels in labels)
        == guide_cluster.nodes[:3]
    )
    pod = site.get("deployment/rook-ceph-osd-0")["spec"]["template"]["spec"]
    assert "--osd-delete-sleep=2" in pod["containers"][0]["args"]
    assert site.names("jobs") == []
    wait_for_finalizers(site, "pvc")


@pytest.mark.usefixtures("guide_cluster")
def test_a_set_without_volumes_can_be_corrected_and_taken_back(site: Site) -> None:
    def ask(count: int, storage_class: str) -> None:
        """Request the set `big` with 50 GiB claims, which no volume of the lab can satisfy."""
        templates = [claim_template("data", storage_class, "50Gi")]
        set_sets(site, SET, {"name": "big", "count": count, "volumeClaimTemplates": templates})

    ask(2, "nosuch")
    until_status(site, "50.0 GiB from the storage class nosuch")

    ask(1, volumes.CLASS)
    until_status(site, f"50.0 GiB from the storage class {volumes.CLASS}")
    until_warned(site, "ClaimUnused", "more PVCs than its count of 1")
    assert len(site.names("jobs", "ceph.rook.io/DeviceSet=big")) == 1

    set_sets(site, SET)
    until_status(site, "AsDescribed")
    assert site.names("jobs", "ceph.rook.io/DeviceSet=big") == []
    site.kubectl("delete", "pvc", "--selector", "ceph.rook.io/DeviceSet=big")


def test_a_mon_whose_claim_is_deleted_comes_back_on_a_new_one(
    site: Site, guide_cluster: Cluster
) -> None:
    name = "rook-ceph-mon-c"
    (pod,) = site.get("pods", "--selector", "mon=c")["items"]
    volumes.add_folder(guide_cluster.lab, site.kubeconfig, pod["spec"]["nodeName"], "spare")

    site.kubectl("delete", "pvc", name, "--wait=false")
    until_warned(site, "ClaimDeleted", name)
    until_status(site, "VolumesAtRisk")

    site.kubectl("delete", "pod", pod["metadata"]["name"])
    until_warned(site, "ClaimLost", name)
    until_status(site, "AsDescribed")
    assert site.get("pvc", name)["spec"]["volumeName"].endswith("-spare")
    assert site.get("deploy", name)["metadata"]["labels"]["pvc_name"] == name
    assert sorted(site.ceph("quorum_status")["quorum_names"]) == ["a", "b", "c"]


@pytest.mark.usefixtures("guide_cluster")
def test_an_osd_whose_claim_is_gone_is_saved_as_the_guide_says(site: Site) -> None:
    before = site.names("pvc")
    name = site.get("deploy", "rook-ceph-osd-0")["metadata"]["labels"]["ceph.rook.io/pvc"]
    claim = site.get("pvc", name)

    site.kubectl("delete", "pvc", name, "--wait=false")
    until_warned(site, "ClaimDeleted", "orchestrator osd remove 0")
    site.kubectl("delete", "pod", "--selector", "ceph-osd-id=0")
    until_status(site, f"osd.0 cannot start: its PVC {name} is gone")
    assert "running, but" not in str(site.status())

    labels = {**claim["metadata"]["labels"], "ceph.rook.io/setIndex": "9"}
    recreated_claim = {**claim, "metadata": {"name": name, "labels": labels}, "status": {}}
    site.kubectl("create", "--filename", "-", stdin=json.dumps(recreated_claim))
    released = json.dumps({"spec": {"claimRef": {"uid": None}}})
    site.kubectl("patch", "pv", claim["spec"]["volumeName"], "--type=merge", "--patch", released)
    until_status(site, "AsDescribed")
    assert site.ceph("osd", "stat")["num_up_osds"] == 3
    (surplus,) = set(site.names("pvc")) - set(before)
    until_warned(site, "ClaimUnused", surplus)
    site.kubectl("delete", "pvc", surplus)


def test_a_portable_osd_gets_its_database_and_log_and_a_used_volume_is_refused(
    site: Site, guide_cluster: Cluster
) -> None:
    before, node = pod_uids(site), guide_cluster.nodes[1]
    for name in ("one", "two", "three"):
        volumes.add_block(guide_cluster.lab, site.kubeconfig, node, name, "fast")
    file = volumes.add_block(guide_cluster.lab, site.kubeconfig, node, "used", "used")
    proc.run(["mkswap", str(file)])
    with file.open("rb") as content:
        head = content.read(1 << 20)
    used = {"name": "used", "count": 1, "volumeClaimTemplates": [claim_template("data", "used")]}

    mkfs_options = {f"bluestore_min_alloc_size_{kind}": "8192" for kind in ("hdd", "ssd")}
    site.patch({"cephConfig": {"osd": mkfs_options}})
    set_sets(site, SET, fast_set(), used)

    wait_until(lambda: site.ceph("osd", "stat")["num_up_osds"] == 4, 300, "the new OSD is up")
    wait_until(
        lambda: "the data volume holds swap" in str(site.status()), 120, "the status says why"
    )
    with file.open("rb") as content:
        assert content.read(1 << 20) == head
    osd_metadata = site.ceph("osd", "metadata", "3")
    assert (osd_metadata["bluefs_dedicated_db"], osd_metadata["bluefs_dedicated_wal"]) == ("1", "1")
    assert osd_metadata["bluestore_min_alloc_size"] == "8192"
    (data,) = site.names("pvc", "ceph.rook.io/DeviceSetPVCId=fast-data-0")
    assert site.ceph("osd", "find", "3")["crush_location"]["host"] == data
    assert site.ceph("osd", "crush", "class", "ls-osd", "nvme") == [3]
    assert "nodeSelector" not in site.get("deployment/rook-ceph-osd-3")["spec"]["template"]["spec"]
    assert site.ceph("osd", "stat")["num_osds"] == 4
    assert before.items() <= pod_uids(site).items()


def test_a_claim_grows_and_no_claim_goes_with_a_lower_count(
    site: Site, guide_cluster: Cluster
) -> None:
    before, others = site.names("pvc"), pod_uids(site, "ceph.rook.io/DeviceSet=set1")
    selector, size = "ceph.rook.io/DeviceSetPVCId=fast-data-0", {"storage": "20Gi"}

    set_sets(site, {**SET, "count": 1}, fast_set("20Gi"))

    def is_requested() -> bool:
        return bool(list_claims(site, selector)[0]["spec"]["resources"]["requests"] == size)

    wait_until(is_requested, 120, "the claim asks for more")
    (claim,) = list_claims(site, selector)
    volumes.grow(guide_cluster.lab, claim["spec"]["volumeName"], size["storage"])
    grown = ("--subresource=status", "--patch", json.dumps({"status": {"capacity": size}}))
    site.kubectl("patch", "pvc", claim["metadata"]["name"], *grown)
    site.kubectl("annotate", "cephcluster", "rook-ceph", "a-look=please")

    def gibibytes() -> float:
        """Return the CRUSH weight of osd.3 in GiB."""
        crush_items = {item["id"]: item for item in site.ceph("osd", "tree")["nodes"]}
        return float(crush_items[3]["crush_weight"] * 1024)

    wait_until(lambda: gibibytes() > 25, 300, "the weight counts 20 GiB of data and 10 of database")
    site.wait_until_healthy()
    with volumes.image(guide_cluster.lab, claim["spec"]["volumeName"]).open("rb") as volume:
        assert size_in_label(volume.read(4096)) > 19 << 30
    assert site.names("pvc") == before
    assert pod_uids(site, "ceph.rook.io/DeviceSet=set1") == others


@pytest.mark.usefixtures("guide_cluster")
def test_a_lost_deployment_is_made_again_from_its_claim(site: Site) -> None:
    def boot() -> int:
        """Return the epoch in which osd.0 came up, or 0 if it is down."""
        osd = site.ceph("osd", "dump")["osds"][0]
        return int(osd["up_from"] if osd["up"] else 0)

    before, place = boot(), site.ceph("osd", "find", "0")["crush_location"]

    site.kubectl("delete", "deployment", "rook-ceph-osd-0")

    wait_until(lambda: boot() > before, 180, "osd.0 is up again")
    assert site.ceph("osd", "find", "0")["crush_location"] == place


@pytest.mark.usefixtures("guide_cluster")
def test_an_osd_is_removed_from_the_operators_pod(site: Site) -> None:
    site.orchestrator("osd", "remove", "3", "--yes", "--wait")

    assert site.ceph("osd", "ls") == [0, 1, 2]
    assert "Ceph no longer has osd.3" in site.orchestrator("plan")
    until_warned(site, "ClaimUnused", "Ceph no longer has osd.3")


@pytest.mark.usefixtures("guide_cluster")
def test_a_confirmed_deletion_takes_only_claims_with_data_of_the_cluster(site: Site) -> None:
    refused = site.names("pvc", "ceph.rook.io/DeviceSet=used")

    destroy_cluster(site)

    wait_until(lambda: site.names("pvc") == refused, 90, "the other claims are gone")
    assert len(refused) == 1
