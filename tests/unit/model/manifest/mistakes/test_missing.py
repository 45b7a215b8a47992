"""If a manifest has no CephCluster, the error names the object that was probably meant."""

import pytest

from tests.fakes.manifests import CLUSTER_HEADER, error_messages

NAMESPACE = "apiVersion: v1\nkind: Namespace\n---\n"
VALUES = (
    "these are values of the chart rook-ceph-cluster, not a CephCluster; remedy: give the output "
    "of `helm template`"
)
RELEASE = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nspec:\n  values:\n"
CASES = [
    (
        f"{NAMESPACE}apiVersion: ceph.rook.io/v1beta1\nkind: Cluster\n",
        (
            'f.yaml:5: kind: "Cluster": is what CephCluster was called before Rook 0.9; '
            "remedy: write apiVersion: ceph.rook.io/v1 and kind: CephCluster"
        ),
    ),
    (
        NAMESPACE + CLUSTER_HEADER.replace("CephCluster", "Cephcluster"),
        'f.yaml:5: kind: "Cephcluster": is not a CephCluster; remedy: did you mean CephCluster?',
    ),
    ("toolbox: {enabled: true}\ncephClusterSpec:\n  mon: {count: 3}\n", f"f.yaml:2: {VALUES}"),
    (f"{NAMESPACE}{RELEASE}    cephClusterSpec: {{}}\n", f"f.yaml:8: {VALUES}"),
    (
        (
            "apiVersion: helm.cattle.io/v1\nkind: HelmChart\nspec:\n  valuesContent: |-\n"
            "    cephClusterSpec:\n      mon: {count: 3}\n"
        ),
        f"f.yaml:4: {VALUES}",
    ),
    (
        f"{NAMESPACE}{RELEASE}    x: 1\n",
        (
            'f.yaml:5: kind: "HelmRelease": is not a CephCluster, but a tool can make one of it; '
            "remedy: give the output of `helm template`"
        ),
    ),
    (
        "apiVersion: cluster.x-k8s.io/v1beta1\nkind: Cluster\n",
        (
            'f.yaml:2: kind: "Cluster": is not a CephCluster; remedy: add the file of the '
            "CephCluster with another -f, or name a folder with both (-R for subfolders)"
        ),
    ),
]


@pytest.mark.parametrize(("text", "problem"), CASES)
def test_the_message_is_about_the_object_that_was_meant(text, problem):
    assert error_messages(text) == [problem]
