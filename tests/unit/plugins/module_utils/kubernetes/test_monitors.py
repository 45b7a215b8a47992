"""Test the objects that tell the Prometheus operator where the metrics are.

The objects have the same names as in Rook.

In a reported state, `installed` says that the API server has the kind ServiceMonitor, `record` is
the hash of the applied settings (here "r"), and `drifted` lists missing or edited objects.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    monitors as kubernetes_monitors,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    mgr as kubernetes_mgr,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    services as kubernetes_services,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift as kubernetes_drift,
)


def parse_cluster(**spec):
    raw = {"metadata": {"name": "c", "namespace": "ns", "uid": "u-1"}, "spec": spec}
    return kubernetes_cluster.parse(raw)


def applied_monitors(record="r", **spec):
    """Return the ServiceMonitors as they are after we have applied them, by name."""
    applied = [
        kubernetes_drift.with_last_applied(monitor) for monitor in desired_monitors(record, **spec)
    ]
    return {monitor["metadata"]["name"]: monitor for monitor in applied}


def desired_monitors(record="r", **spec):
    """Return the desired ServiceMonitors for a CephCluster with this spec."""
    return kubernetes_monitors.monitors(parse_cluster(**spec), record)


def test_mgrs_and_exporters_have_their_own_monitors_as_in_rook():
    mgr, exporter = desired_monitors()
    assert mgr["apiVersion"] == "monitoring.coreos.com/v1"
    assert mgr["metadata"]["name"] == "rook-ceph-mgr"
    assert mgr["metadata"]["labels"] == {"rook_cluster": "ns", "team": "rook"}
    assert mgr["metadata"]["ownerReferences"][0]["uid"] == "u-1"
    assert mgr["spec"] == {
        "namespaceSelector": {"matchNames": ["ns"]},
        "selector": {"matchLabels": {"app": "rook-ceph-mgr", "rook_cluster": "ns"}},
        "endpoints": [
            {
                "port": "http-metrics",
                "path": "/metrics",
                "interval": "10s",
                "honorLabels": True,
                "relabelings": [{"targetLabel": "cluster", "replacement": "ns"}],
            }
        ],
    }
    assert exporter["metadata"]["name"] == "rook-ceph-exporter"
    assert exporter["spec"]["endpoints"][0]["port"] == "ceph-exporter-http-metrics"


def test_they_lead_to_existing_services():
    services = [
        *kubernetes_mgr.services(parse_cluster()),
        *kubernetes_services.services(parse_cluster(), "exporter"),
    ]
    ports = {}
    for service in services:
        labels = tuple(sorted(service["metadata"]["labels"].items()))
        ports[labels] = {port["name"] for port in service["spec"]["ports"]}
    for monitor in desired_monitors():
        selector = tuple(sorted(monitor["spec"]["selector"]["matchLabels"].items()))
        assert monitor["spec"]["endpoints"][0]["port"] in ports[selector]


def test_the_manifest_sets_interval_and_labels():
    labels = {"monitoring": {"team": "storage", "rook.io/managedBy": "ours"}}
    mgr, _exporter = desired_monitors(monitoring={"interval": "25s"}, labels=labels)
    assert mgr["metadata"]["labels"]["team"] == "storage"
    (endpoint,) = mgr["spec"]["endpoints"]
    assert endpoint["interval"] == "25s"
    assert endpoint["relabelings"] == [
        {"targetLabel": "cluster", "replacement": "ns"},
        {"targetLabel": "managedBy", "replacement": "ours"},
    ]


def reported_state(live, **spec):
    """Return the state reported for the live ServiceMonitors. None: the kind does not exist."""
    return kubernetes_monitors.report_state(parse_cluster(**spec), live)


def test_without_this_kind_the_service_is_not_installed():
    state = reported_state(None)
    assert (state["installed"], state["record"], state["active"]) == (False, "", "")


def test_missing_monitors_are_not_active():
    state = reported_state([])
    assert (state["installed"], state["record"], state["enabled"]) == (True, "", False)


def test_matching_monitors_have_no_drift():
    state = reported_state(list(applied_monitors().values()))
    assert (state["active"], state["record"], state["drifted"]) == ("active", "r", [])


def delete_monitor(monitors):
    del monitors["rook-ceph-exporter"]


def edit_interval(monitors):
    monitors["rook-ceph-mgr"]["spec"]["endpoints"][0]["interval"] = "1h"


def label_and_edit_interval(monitors):
    monitors["rook-ceph-mgr"]["metadata"]["labels"]["ceph.rook.io/do-not-reconcile"] = "true"
    edit_interval(monitors)


@pytest.mark.parametrize(
    ("change", "drifted"),
    [
        (delete_monitor, ["ServiceMonitor rook-ceph-exporter: missing"]),
        (edit_interval, ["ServiceMonitor rook-ceph-mgr differs: spec.endpoints[0].interval"]),
        (label_and_edit_interval, []),
    ],
)
def test_an_edit_by_hand_is_reported_unless_the_object_is_left_alone(change, drifted):
    live = applied_monitors()
    change(live)
    assert reported_state(list(live.values()))["drifted"] == drifted


def test_a_monitor_that_rook_made_has_no_record():
    rook_monitors = [
        {**monitor, "metadata": {"name": name}} for name, monitor in applied_monitors().items()
    ]
    assert reported_state(rook_monitors)["record"] == ""
