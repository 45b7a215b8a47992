"""ServiceMonitors for the Prometheus operator, with real Ansible and a real API server.

The definition of the kind has only the documented fields that we use. The server drops all others,
so a test notices a wrong name.
"""

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    monitors as kubernetes_monitors,
)

from lab.kubernetes.plane import ControlPlane
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome
from tests.conftest import NewControlPlane
from tests.integration.apiserver.monitoring import install_service_monitor_crd
from tests.kubernetes import plays

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]  # test_monitoring.py is the short one

NODE = HostName("node-a")


def run_monitors_play(
    raw: dict[str, Any], folder: Path, plane: ControlPlane, **own: Any
) -> Outcome:
    """Run the play for the ServiceMonitors of the CephCluster `raw`, with the variables `own`."""
    hosts = {NODE: {"host_services": ["monitors"], **own}}
    return plays.run_services_play(raw, folder, plane, hosts)


def reported_monitors(raw: dict[str, Any]) -> dict[str, Any]:
    """Return the state of the ServiceMonitors, as it is reported when facts are collected.

    `installed` says whether their CRD exists, and `enabled` whether the mgr's monitor does.
    `record` is the `monitors_record` that the play has stored, and `drifted` lists the differences
    from the manifest.
    """
    cluster = kubernetes_cluster.parse(raw)
    api = kubernetes_api.Api(cluster.namespace)
    selector = f"rook_cluster={cluster.namespace}"
    monitors = api.custom(kubernetes_monitors.VERSION, kubernetes_monitors.PLURAL, selector)
    return kubernetes_monitors.report_state(cluster, monitors)


def test_they_are_made_repaired_and_taken_away_where_the_kind_is_served(
    new_control_plane: NewControlPlane, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    plane = new_control_plane()
    monkeypatch.setenv("K8S_AUTH_KUBECONFIG", str(plane.kubeconfig))
    raw: dict[str, Any] = {
        "metadata": {"name": "demo", "namespace": "default", "uid": ""},
        "spec": {
            "monitoring": {"enabled": True, "interval": "25s"},
            "labels": {"monitoring": {"rook.io/managedBy": "ours"}},
        },
    }
    assert reported_monitors(raw)["installed"] is False

    # Install the CRD of ServiceMonitors.
    install_service_monitor_crd(plane.kubeconfig)
    assert reported_monitors(raw)["installed"] is True
    outcome = run_monitors_play(raw, tmp_path, plane, monitors_record="r1")
    assert outcome.failures == ()
    facts = reported_monitors(raw)
    assert (facts["record"], facts["drifted"]) == ("r1", [])
    api = kubernetes_api.Api("default")
    live = api.get("ServiceMonitor", "rook-ceph-mgr") or {}
    assert live["spec"]["endpoints"] == [
        {
            "port": "http-metrics",
            "path": "/metrics",
            "interval": "25s",
            "honorLabels": True,
            "relabelings": [
                {"targetLabel": "cluster", "replacement": "default"},
                {"targetLabel": "managedBy", "replacement": "ours"},
            ],
        }
    ]

    api.delete("ServiceMonitor", "rook-ceph-exporter")
    assert reported_monitors(raw)["drifted"] == ["ServiceMonitor rook-ceph-exporter: missing"]
    assert run_monitors_play(raw, tmp_path, plane, monitors_record="r1").failures == ()
    assert reported_monitors(raw)["drifted"] == []

    assert run_monitors_play(raw, tmp_path, plane, monitors_state="absent").failures == ()
    assert reported_monitors(raw)["enabled"] is False
