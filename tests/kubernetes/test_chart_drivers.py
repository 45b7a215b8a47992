"""The real Helm brings the CSI drivers only to a new release in a cluster that has none."""

import shutil

import helm_python as helm
import pytest

from lab.kubernetes import kubectl
from tests.contract.test_chart import CHART

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

FETCHED = """apiVersion: apps/v1
kind: Deployment
metadata: {name: ceph-csi-controller-manager, namespace: rook-ceph}
spec:
  selector: {matchLabels: {app: csi}}
  template:
    metadata: {labels: {app: csi}}
    spec: {containers: [{name: manager, image: any}]}
"""
"""Stands in for the result of `make chart`."""
FOREIGN = "{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: rbd.csi.ceph.com}}"


def test_the_chart_brings_drivers_only_where_they_are_wanted(new_control_plane, tmp_path):
    config, chart = new_control_plane().kubeconfig, shutil.copytree(CHART, tmp_path / "chart")
    (chart / "csi.yaml").write_text(FETCHED)
    releases = helm.Config(kubeconfig_path=config, namespace="default")

    def brought():
        """Return whether the CSI operator's Deployment and the setting CREATE_DRIVERS exist."""
        listed = kubectl.run(config, "get", "deployments,configmaps", "--output=json")
        return "ceph-csi-controller-manager" in listed, "CREATE_DRIVERS" in listed

    kubectl.run(config, "apply", "--filename=-", stdin=f"---\n{FOREIGN}")
    releases.install(chart, "ceph", namespace="default")
    kubectl.run(config, "delete", "csidrivers", "--all")
    releases.upgrade(chart, "ceph", namespace="default")
    assert brought() == (False, False)

    releases.uninstall("ceph")
    releases.install(chart, "ceph", namespace="default")
    releases.upgrade(chart, "ceph", namespace="default")
    assert brought() == (True, True)

    (chart / "csi.yaml").unlink()
    with pytest.raises(helm.HelmError, match="make chart"):
        releases.upgrade(chart, "ceph", namespace="default")
    releases.uninstall("ceph")
    assert brought() == (True, False)
