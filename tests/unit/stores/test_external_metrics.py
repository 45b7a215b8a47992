"""Test the ServiceMonitor of an external cluster."""

from orchestrator.stores.kubernetes import external_metrics
from tests.fakes.clusters import make_ceph_cluster


def test_metrics_have_the_labels_that_cephs_alerts_and_dashboards_need():
    (endpoint,) = external_metrics.service_monitor(make_ceph_cluster())["spec"]["endpoints"]
    assert endpoint["honorLabels"] is True
    assert endpoint["relabelings"] == [{"targetLabel": "cluster", "replacement": "rook-ceph"}]
