"""The operator builds a cluster in another namespace, and nobody writes rights by hand.

ROOK_CLUSTER_CHART names the folder or archive of Rook's chart rook-ceph-cluster.

The blocks marked `nodes` are those for this lab.
"""

import json
import os
from dataclasses import replace

import helm_python as helm
import pytest
import yaml

from handbook.shown import blocks
from lab.kubernetes import demo
from tests import shown
from tests.contract.paths import ROOT
from tests.kubernetes import served
from tests.kubernetes.deletion import (
    CLEANUP_CONFIRMED,
    is_cluster_gone,
    kubectl_apply,
    wait_until_cluster_gone,
)
from tests.kubernetes.site import TOOLBOX, Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

RIGHTS = str(ROOT / "deploy" / "all-namespaces" / "rbac.yaml")
KINDS = "cephcluster,cephblockpool,cephfilesystem,cephfilesystemsubvolumegroup,cephobjectstore"
CHART = os.environ.get("ROOK_CLUSTER_CHART", "")


def destroy_with_resources(site: Site) -> None:
    """Delete the cluster with its resources and its data, and wait until it is gone."""
    policy = {**CLEANUP_CONFIRMED["cleanupPolicy"], "allowUninstallWithVolumes": True}
    site.patch({"cleanupPolicy": policy})
    site.kubectl("delete", KINDS, "--all", "--wait=false")
    wait_until_cluster_gone(site)


def watch_only_own_namespace(site: Site, value: str) -> None:
    patch = json.dumps({"data": {"ROOK_CURRENT_NAMESPACE_ONLY": value}})
    site.kubectl("patch", "configmap/rook-ceph-operator-config", "--patch", patch)


@pytest.fixture(scope="module")
def all_namespaces_site(site: Site):
    """Yield the site with an operator that watches all namespaces, and without a Ceph cluster."""
    if site.cluster is None:
        pytest.skip("it needs the disks of the example's cluster")
    had_example = not is_cluster_gone(site)
    if had_example:
        destroy_with_resources(site)
    site.kubectl("apply", "--filename", RIGHTS)
    watch_only_own_namespace(site, "false")
    yield site
    watch_only_own_namespace(site, "true")
    site.kubectl("delete", "--filename", RIGHTS)
    if had_example:
        demo.build(site.kubeconfig)
        site.restart_toolbox()


def small_spec() -> dict:
    """Return the example's spec, reduced to one mon, one disk on each node and few PGs."""
    spec = yaml.safe_load(demo.EXAMPLE.read_text())["spec"]
    del spec["storage"]["devices"][1:]
    spec["storage"]["useAllDevices"] = False
    spec["mon"]["count"] = 1
    few = {"osd_pool_default_pg_autoscale_mode": "off", "osd_pool_default_pg_num": "8"}
    spec["cephConfig"]["global"] |= few
    return spec


def until_served(site: Site) -> None:
    """Wait until all resources are Ready and one mgr's pod is labelled as active."""
    served.wait_until_ready(site, *site.kubectl("get", KINDS, "--output=name").split())
    wait_until(lambda: len(site.names("pods", "mgr_role=active")) == 1, 60, "a mgr labels its pod")


def assert_the_status_keeps_naming_the_image(site: Site, operator: Site) -> None:
    """Check that the status reports the failed pull of the image throughout two more passes."""

    def is_named() -> bool:
        return "ImagePullBackOff" in site.status().get("message", "")

    wait_until(is_named, 150, "the status says that the image cannot be pulled")
    before = operator.count_passes(result="failed")

    def was_tried_again() -> bool:
        assert is_named(), site.status()
        return operator.count_passes(result="failed") > before + 1

    wait_until(was_tried_again, 240, "the image is tried again")


def test_the_commands_of_the_guide_prepare_a_namespace(all_namespaces_site: Site):
    other = replace(all_namespaces_site, namespace="second")
    commands = [block for block in blocks(ROOT / "docs" / "kubernetes.md") if block.run == "nodes"]
    shown.run_documented_commands(commands, ROOT, KUBECONFIG=str(other.kubeconfig))
    example = yaml.safe_load(demo.EXAMPLE.read_text())

    spec = small_spec()
    mistyped = {"cephVersion": {"image": spec["cephVersion"]["image"] + "9"}}
    kubectl_apply(other, example | {"metadata": {"name": "rook-ceph"}, "spec": spec | mistyped})
    assert_the_status_keeps_naming_the_image(other, operator=all_namespaces_site)
    other.patch(spec)
    until_served(other)

    conf = "--conf=/var/lib/rook/second/second.config"
    assert "3 up" in all_namespaces_site.kubectl(
        "exec", demo.OPERATOR, "--", "ceph", "osd", "stat", conf
    )
    destroy_with_resources(other)


@pytest.mark.skipif(not CHART, reason="ROOK_CLUSTER_CHART does not name Rook's chart")
def test_rooks_chart_works_unchanged(all_namespaces_site: Site):
    other, chart = replace(all_namespaces_site, namespace="third"), helm.Chart.load(CHART)
    values = chart.merge_values({"clusterName": "rook-ceph", "toolbox": {"enabled": True}})
    values["cephClusterSpec"] |= small_spec() | {"resources": None}  # the lab's nodes are small
    image = values["cephClusterSpec"].pop("cephVersion")["image"]  # the nodes have no other one
    values["cephImage"]["tag"] = image.rpartition(":")[2]
    del values["cephFileSystems"][0]["spec"]["metadataServer"]["resources"]
    del values["cephObjectStores"][0]["spec"]["gateway"]["resources"]
    files = chart.render(values, name="cluster", namespace=other.namespace)
    text = "\n---\n".join(text for name, text in files.items() if name.endswith(".yaml"))
    other.kubectl("create", "namespace", other.namespace)

    other.kubectl("apply", "--namespace=", "--filename=-", stdin=text)
    until_served(other)

    other.kubectl("rollout", "status", TOOLBOX, timeout=300)
    image = "ceph-blockpool/greeting"
    script = f"echo hello | rbd import - {image}; rbd export {image} -; rbd rm {image}"
    assert other.toolbox("sh", "-ec", script).strip() == "hello"
    destroy_with_resources(other)
    other.kubectl("delete", "--namespace=", "--ignore-not-found", "--filename=-", stdin=text)
