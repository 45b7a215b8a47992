"""Test the ServiceMonitor of an external cluster."""

from orchestrator.stores.kubernetes import external_metrics
from tests.fakes.clusters import cluster


def test_metrics_have_the_labels_that_cephs_alerts_and_dashboards_need():
    (endpoint,) = external_metrics.service_monitor(cluster())["spec"]["endpoints"]
    assert endpoint["honorLabels"] is True
    assert endpoint["relabelings"] == [{"targetLabel": "cluster", "replacement": "rook-ceph"}]
