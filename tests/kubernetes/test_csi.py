"""From the documented install to pods with volumes, which a node's own kernel mounts.

The drivers' manifests and images are taken by their published names. An image that podman has
already is not pulled, and git's `url.*.insteadOf` can lead to copies of the repositories.

LAB_CLUSTER is this file's own lab. Its "guest" is a node with its own kernel, on which the pods
run.
"""

import json
import os

import pytest
import yaml

from lab import hosts, podman
from lab.kubernetes import cluster, demo, guest_node, kubectl, pods, volumes
from lab.proc import LabError
from lab.settings import Options
from orchestrator.status.condition_times import VOLUMES_SERVED, find_condition
from tests import guides
from tests.contract.paths import ROOT
from tests.kubernetes.deletion import cluster_manifest, kubectl_apply
from tests.kubernetes.site import MANIFESTS_DIR, Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

LAB_CLUSTER = cluster.Cluster(ROOT / ".lab-csi")
SIDECARS = "registry.k8s.io/sig-storage"
ON_NODES = ("quay.io/cephcsi/cephcsi:v3.18.1", f"{SIDECARS}/csi-node-driver-registrar:v2.18.0")
IMAGES = (
    *ON_NODES,
    "quay.io/cephcsi/ceph-csi-operator:v1.1.0",
    *(f"{SIDECARS}/csi-{name}" for name in ("provisioner:v6.3.0", "attacher:v4.13.0")),
    *(f"{SIDECARS}/csi-{name}" for name in ("resizer:v2.2.1", "snapshotter:v8.6.0")),
    f"{SIDECARS}/snapshot-controller:v8.4.0",
)
SNAPSHOTTER = "https://github.com/kubernetes-csi/external-snapshotter//{}?ref=v8.5.0&timeout=300"
GUEST = {"key": "kubernetes.io/hostname", "operator": "In", "values": [guest_node.NAME]}
TERMS = {"nodeSelectorTerms": [{"matchExpressions": [GUEST]}]}
ON_GUEST = {
    "tolerations": [guest_node.TOLERATION],
    "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": TERMS}},
}


@pytest.fixture(scope="module")
def own_site():
    """Yield a Kubernetes of this file's own, with a small Ceph cluster and the guest node."""
    present = podman.run("images", "--format={{.Repository}}:{{.Tag}}").split()
    for image in (image for image in IMAGES if image not in present):
        try:
            podman.run("pull", "--quiet", image, timeout=600)
        except LabError as error:
            pytest.skip(f"the image {image} of the CSI drivers cannot be pulled here: {error}")
    try:
        LAB_CLUSTER.lab.remember(Options(disks=1))
        site = Site(demo.prepare(LAB_CLUSTER, nodes=1), LAB_CLUSTER)
        kubectl_apply(site, cluster_manifest(small_spec()))
        pods.load(LAB_CLUSTER.lab, LAB_CLUSTER.nodes[:1], *IMAGES)
        if guest_node.NAME not in hosts.states(LAB_CLUSTER.lab):
            guest_node.add(LAB_CLUSTER, volumes.CLASS, 0, *ON_NODES)
        site.kubectl("wait", "--for=condition=Ready", demo.NAME, "--timeout=600s", timeout=660)
        site.kubectl("apply", "--filename", str(MANIFESTS_DIR / "toolbox.yaml"))
        yield site
    finally:
        if not os.environ.get("LAB_KEEP"):
            cluster.down(LAB_CLUSTER)


def small_spec():
    """Return the example's spec, reduced to one mon, one mgr, one disk and one replica."""
    spec = yaml.safe_load(demo.EXAMPLE.read_text())["spec"]
    spec["cephConfig"]["global"] |= {"osd_pool_default_size": "1", "mon_max_pg_per_osd": "1000"}
    del spec["storage"]["devices"][1:]
    return spec | {"mon": {"count": 1}, "mgr": {"count": 1}, "crashCollector": {"disable": True}}


def plain_kubectl(site, *words, documents=()):
    """Run kubectl without selecting a namespace. `documents` are passed as its manifests."""
    given = ["--filename=-"] if documents else []
    return kubectl.run(
        site.kubeconfig, *words, *given, stdin=yaml.safe_dump_all(documents), timeout=660
    )


def start_example(site, example, pod):
    """Apply an example of examples/storage, and wait until its pod is ready on the guest node."""
    storage, pod_manifests = (
        list(yaml.safe_load_all((ROOT / "examples/storage" / f"{name}.yaml").read_text()))
        for name in (example, f"{example}-pod")
    )
    plain_kubectl(site, "apply", documents=guides.with_single_copies(storage))
    if storage[0]["kind"].startswith("Ceph"):
        plain_kubectl(
            site, "wait", "--for=condition=Ready", "--timeout=600s", documents=storage[:1]
        )
    pod_manifests[-1]["spec"] |= ON_GUEST
    plain_kubectl(site, "apply", documents=pod_manifests)
    plain_kubectl(site, "wait", "--for=condition=Ready", f"pod/{pod}", "--timeout=600s")


def shell(site, pod, script):
    return plain_kubectl(site, "exec", pod, "--", "sh", "-ec", script).strip()


def test_the_drivers_come_with_one_command_and_the_condition_follows(own_site):
    def reason():
        return find_condition(own_site.status(), VOLUMES_SERVED).get("reason")

    wait_until(lambda: reason() == "NoDrivers", 10, "the condition says that there are no drivers")
    install = plain_kubectl(own_site, "kustomize", str(ROOT / "examples/install"))
    install = install.replace('LOOP_DEVICES: "false"', 'LOOP_DEVICES: "true"')
    plain_kubectl(
        own_site,
        "apply",
        "--server-side",
        "--force-conflicts",
        documents=list(yaml.safe_load_all(install)),
    )
    wait_until(lambda: reason() == "DriversNotReady", 60, "the operator has asked for drivers")
    for driver in own_site.names(
        "drivers"
    ):  # the kernel of the other node has neither RBD nor CephFS
        patch = json.dumps({"spec": {"nodePlugin": ON_GUEST}})
        own_site.kubectl("patch", "driver", driver, "--type=merge", "--patch", patch)
    wait_until(lambda: reason() == "DriversReady", 120, "the drivers run")


@pytest.mark.parametrize(("name", "filesystem"), [("block", "ext4"), ("files", "ceph")])
def test_a_volume_is_mounted_written_and_grown(own_site, name, filesystem):
    start_example(own_site, name, name)
    assert (
        shell(own_site, name, "echo kept > /data/file; sync /data/file; cat /data/file") == "kept"
    )
    assert shell(own_site, name, "df --output=fstype /data").split()[-1] == filesystem
    larger = {"spec": {"resources": {"requests": {"storage": "2Gi"}}}}
    plain_kubectl(own_site, "patch", "pvc", name, "--patch", json.dumps(larger))
    size = "df --block-size=1M --output=size /data"
    wait_until(
        lambda: int(shell(own_site, name, size).split()[-1]) > 1900,
        100,
        "the pod sees the new size",
    )


def test_a_snapshot_gives_a_volume_with_the_file(own_site):
    for part in ("client/config/crd", "deploy/kubernetes/snapshot-controller"):
        plain_kubectl(own_site, "apply", "--kustomize", SNAPSHOTTER.format(part))
    start_example(own_site, "snapshots", "restored")
    assert shell(own_site, "restored", "cat /data/file") == "kept"


def test_a_pod_gets_a_bucket(own_site):
    start_example(own_site, "buckets", "bucket")
    name = shell(own_site, "bucket", 'test -n "$AWS_SECRET_ACCESS_KEY"; echo "$BUCKET_NAME"')
    assert name in own_site.toolbox("rados", "--pool=s3.rgw.meta", "--namespace=root", "ls").split()


def test_deleted_claims_leave_nothing_in_ceph(own_site):
    def left():
        """Return the RBD images and the CephFS subvolumes of the CSI drivers."""
        subvolumes = own_site.ceph("fs", "subvolume", "ls", "shared", "csi")
        return own_site.toolbox("rbd", "ls", "volumes").split() + subvolumes

    assert len(left()) == 4
    plain_kubectl(own_site, "delete", "pods,volumesnapshots,pvc", "--all")
    wait_until(lambda: not left(), 60, "the images and the subvolume are gone")
