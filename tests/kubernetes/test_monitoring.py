"""A running cluster gets ServiceMonitors and other limits for warnings about full OSDs.

`ceph_site` is the example's healthy cluster. KIND is the CRD of ServiceMonitors, and
SERVICE_MONITOR_CRD is its manifest. The kind is "served" once this CRD is installed.
"""

import json
from collections.abc import Iterator
from typing import Any

import pytest

from tests.integration.apiserver.monitoring import SERVICE_MONITOR_CRD
from tests.kubernetes.site import Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

KIND = "customresourcedefinition/servicemonitors.monitoring.coreos.com"


@pytest.fixture
def monitored_site(ceph_site: Site) -> Iterator[Site]:
    """Yield the cluster, and restore its monitoring settings afterwards."""
    before = ceph_site.get("cephcluster/rook-ceph")["spec"].get("monitoring")
    yield ceph_site
    ceph_site.patch({"monitoring": before, "storage": {"nearFullRatio": None}})
    wait_until(lambda: nearfull_ratio(ceph_site) == 0.85, 120, "the ratio is Ceph's own again")
    ceph_site.kubectl("delete", KIND, "--ignore-not-found")
    ceph_site.wait_until_healthy()


def nearfull_ratio(site: Site) -> float:
    """Return Ceph's nearfull ratio."""
    return round(float(site.ceph("osd", "dump")["nearfull_ratio"]), 6)


def warning_reasons(site: Site) -> set[str]:
    """Return the reasons of all Warning Events."""
    events: list[dict[str, Any]] = site.get("events")["items"]
    return {event["reason"] for event in events if event["type"] == "Warning"}


def service_monitor_names(site: Site) -> list[str]:
    return site.names("servicemonitors.monitoring.coreos.com")


def long_lived_pods(site: Site) -> list[str]:
    """Return the pods of the cluster, except the short-lived pods that scan disks."""
    return site.names("pods", "rook_cluster=rook-ceph,app!=rook-ceph-osd-prepare")


def trigger_reconcile(site: Site, value: str) -> None:
    """Trigger a reconcile pass. Installing a new CRD does not trigger a pass."""
    site.kubectl("label", "cephcluster", "rook-ceph", f"again={value}", "--overwrite")


def test_a_ratio_is_set_and_service_monitors_come_once_they_are_served(monitored_site: Site):
    pods = long_lived_pods(monitored_site)
    monitored_site.patch({"monitoring": {"enabled": True}, "storage": {"nearFullRatio": 0.7}})
    wait_until(lambda: nearfull_ratio(monitored_site) == 0.7, 180, "the ratio is set")
    wait_until(
        lambda: "ServiceMonitorsNotServed" in warning_reasons(monitored_site),
        180,
        "an Event says so",
    )
    assert monitored_site.status()["phase"] != "Failure"

    monitored_site.kubectl("apply", "--filename", "-", stdin=json.dumps(SERVICE_MONITOR_CRD))
    monitored_site.kubectl("wait", "--for=condition=Established", KIND, "--timeout=60s")
    trigger_reconcile(monitored_site, "served")
    expected_monitors = ["rook-ceph-exporter", "rook-ceph-mgr"]
    wait_until(
        lambda: service_monitor_names(monitored_site) == expected_monitors,
        180,
        "there are ServiceMonitors",
    )
    monitored_site.kubectl("delete", "servicemonitors.monitoring.coreos.com", "rook-ceph-mgr")
    trigger_reconcile(
        monitored_site, "deleted"
    )  # the kind came after the operator: it may not be watched yet
    wait_until(
        lambda: service_monitor_names(monitored_site) == expected_monitors,
        180,
        "the one that was deleted is there again",
    )

    monitored_site.patch({"monitoring": {"enabled": False}})
    wait_until(lambda: service_monitor_names(monitored_site) == [], 180, "there are none any more")
    assert long_lived_pods(monitored_site) == pods
