"""The operator keeps the rules, the probe exporter and its own metrics, with a real API server.

`site` is the test's namespace. Within `site.running_operator()` the operator runs, with simulated
hosts. `site.apply(**spec)` creates or edits the CephCluster `c1`. `OBJECTS` has the kind and name
of each object that the operator creates for alerting. `PROBE` names those of the probe exporter.
"""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from orchestrator.addons import alerts
from orchestrator.addons.alerting_objects import CEPH_RULES, OUR_RULES, PROBE
from orchestrator.controller.background import alerting
from orchestrator.stores.kubernetes.alerting import OBJECTS, PROMETHEUS_RULE
from orchestrator.stores.kubernetes.connection import (
    CONFIG_MAP,
    DEPLOYMENT,
    SERVICE,
    Connection,
    Kind,
    Object,
)
from tests.integration.apiserver.monitoring import PROMETHEUS_RULE_CRD, SERVICE_MONITOR_CRD
from tests.integration.apiserver.site import CRD, Site, create_or_get
from tests.waiting import eventually

pytestmark = pytest.mark.kubernetes


@pytest.fixture(autouse=True)
def _prometheus_operator(
    connection: Connection, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[None]:
    """Install the two CRDs for one test, and give the operator a rule in the place of Ceph's."""
    groups = [{"name": "mgr", "rules": [{"alert": "NoMgr", "expr": 'up{job="ceph"} == 0'}]}]
    (tmp_path / "ceph.yml").write_text(yaml.safe_dump({"groups": groups}))
    monkeypatch.setattr(alerting, "CEPH_RULES", tmp_path)
    monkeypatch.setattr(alerting, "PAUSE_SECONDS", 0.2)
    for definition in (SERVICE_MONITOR_CRD, PROMETHEUS_RULE_CRD):
        create_or_get(connection, CRD, definition)
    eventually(lambda: len(set(connection.served(PROMETHEUS_RULE.api_version))) == 2)
    yield
    for definition in (SERVICE_MONITOR_CRD, PROMETHEUS_RULE_CRD):
        connection.delete(CRD, "", definition["metadata"]["name"])
    eventually(lambda: not connection.served(PROMETHEUS_RULE.api_version))


def create(site: Site, kind: Kind, name: str, labels: dict[str, str], spec: Object) -> Object:
    metadata = {"name": name, "namespace": site.namespace, "labels": labels}
    body = {"apiVersion": kind.api_version, "kind": kind.name, "metadata": metadata, "spec": spec}
    return site.connection.create(kind, body)


def test_the_objects_follow_the_cluster_and_leave_with_the_field(site: Site) -> None:
    """The objects are repaired, follow the gateways, and go when monitoring is disabled."""

    def get(kind: Kind, name: str) -> Object:
        return site.connection.get(kind, site.namespace, name) or {}

    def probed_urls() -> list[str]:
        return list(json.loads(get(CONFIG_MAP, PROBE)["data"]["targets.json"])["urls"].values())

    def versions() -> list[str]:
        return [get(*pair)["metadata"]["resourceVersion"] for pair in OBJECTS]

    with site.running_operator():
        site.apply(
            cephVersion={"image": "quay.io/ceph/ceph:v20.2.4"},
            monitoring={"enabled": True},
            labels={"monitoring": {"release": "mine"}},
        )
        eventually(lambda: all(get(*pair) for pair in OBJECTS))
        our_rules, ceph_rules = get(PROMETHEUS_RULE, OUR_RULES), get(PROMETHEUS_RULE, CEPH_RULES)
        assert our_rules["spec"]["groups"][0]["rules"] == alerts.rules()
        assert our_rules["metadata"]["labels"]["release"] == "mine"
        assert ceph_rules["spec"]["groups"][0]["rules"][0]["expr"] == 'up{job="rook-ceph-mgr"} == 0'
        labels = {"namespace": site.namespace, "name": "c1"}
        eventually(lambda: site.metrics.registry.get_sample_value(alerts.LAST_GOOD_PASS, labels))

        # An edited rule is restored, and the other objects are not written.
        before = versions()
        site.connection.patch(PROMETHEUS_RULE, site.namespace, OUR_RULES, {"spec": {"groups": []}})
        eventually(lambda: get(PROMETHEUS_RULE, OUR_RULES)["spec"] == our_rules["spec"])
        assert versions()[1:] == before[1:]

        pod_labels = {"app": "rook-ceph-rgw", "rook_object_store": "s3", "ceph_daemon_id": "s3"}
        ports = [{"name": "http", "port": 80}]
        service = create(site, SERVICE, "s3", pod_labels, {"selector": pod_labels, "ports": ports})
        containers = [{"name": "rgw", "image": "ceph"}]
        template = {"metadata": {"labels": pod_labels}, "spec": {"containers": containers}}
        create(
            site,
            DEPLOYMENT,
            "s3",
            pod_labels,
            {"selector": {"matchLabels": pod_labels}, "template": template},
        )
        site.connection.patch(DEPLOYMENT, site.namespace, "s3", {"spec": {"replicas": 0}})
        eventually(lambda: probed_urls() == [f"http://{service['spec']['clusterIP']}:80"])
        site.connection.delete(DEPLOYMENT, site.namespace, "s3")

        # If Ceph's rules are installed under this name, the operator removes its own copy.
        create(site, PROMETHEUS_RULE, "prometheus-ceph-rules", {}, {"groups": []})
        eventually(lambda: not get(PROMETHEUS_RULE, CEPH_RULES))

        # Clients still ask the Service of the deleted Deployment, so it is probed until it goes.
        site.connection.patch(PROMETHEUS_RULE, site.namespace, OUR_RULES, {"spec": {"groups": []}})
        eventually(lambda: get(PROMETHEUS_RULE, OUR_RULES)["spec"] == our_rules["spec"])
        assert probed_urls() == [f"http://{service['spec']['clusterIP']}:80"]
        site.connection.delete(SERVICE, site.namespace, "s3")
        eventually(lambda: probed_urls() == [])

        site.apply(monitoring={"enabled": False})
        eventually(lambda: not any(get(*pair) for pair in OBJECTS))
        assert get(PROMETHEUS_RULE, "prometheus-ceph-rules")
