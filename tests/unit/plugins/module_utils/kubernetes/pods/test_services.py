"""Test the helper services on a node, such as the crash collector, with Rook's names.

`released` has the CephCluster and the Deployments of an earlier release of the operator. In a
report, `record` is the hash of the applied settings (here "r1"), `drifted` lists how the live
objects differ from the desired ones, `installed` says that the image has the program, and `keyring`
that the keyring Secret exists.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    services as kubernetes_services,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift as kubernetes_drift,
)

from tests.fakes import released

KEYRINGS = frozenset({"rook-ceph-crash-collector-keyring", "rook-ceph-exporter-keyring"})


def parse_cluster(**spec):
    raw = {
        "metadata": {"name": "my-cluster", "namespace": "rook-ceph", "uid": "u-1"},
        "spec": {"cephVersion": {"image": "quay.io/ceph/ceph:v20.2.4"}, **spec},
    }
    return kubernetes_cluster.parse(raw)


def pod(built):
    return built["spec"]["template"]["spec"]


def desired_deployment(name, node="node-1", **spec):
    """Return the desired Deployment of "crash" or "exporter", given the CephCluster's spec."""
    return kubernetes_services.deployment(parse_cluster(**spec), name, node, "r1")


def test_a_newer_release_alone_makes_no_new_pods():
    old_deployments = {
        ("Deployment", deployment["metadata"]["name"]): deployment
        for deployment in released.deployments()
    }
    old_cluster = kubernetes_cluster.parse(released.CLUSTER)
    services = {
        ("Service", service["metadata"]["name"]): kubernetes_drift.with_last_applied(service)
        for service in kubernetes_services.services(old_cluster, "exporter")
    }
    reports = kubernetes_services.report_for_node(
        old_cluster, "node-1", {**old_deployments, **services}, KEYRINGS
    )
    assert [(report["name"], report["drifted"]) for report in reports] == [
        ("crash", []),
        ("exporter", []),
    ]


def test_the_crash_collectors_deployment_is_like_rooks():
    deployment = desired_deployment("crash")
    assert deployment["metadata"]["name"] == "rook-ceph-crashcollector-node-1"
    labels = deployment["metadata"]["labels"]
    assert (labels["app"], labels["crashcollector"], labels["ceph_daemon_id"]) == (
        "rook-ceph-crashcollector",
        "crash",
        "crash",
    )
    assert (labels["node_name"], labels["rook_cluster"]) == ("node-1", "rook-ceph")
    assert "rook_cluster" not in deployment["spec"]["selector"]["matchLabels"]
    assert [step["name"] for step in pod(deployment)["initContainers"]] == [
        "make-container-crash-dir",
        "chown-container-data-dir",
    ]
    (container,) = pod(deployment)["containers"]
    assert (container["name"], container["command"]) == ("ceph-crash", ["ceph-crash"])
    environment = {variable["name"]: variable.get("value") for variable in container["env"]}
    assert environment["CEPH_ARGS"] == (
        "-m $(ROOK_CEPH_MON_HOST) -k /etc/ceph/keyring-store/keyring"
    )
    assert {"rook-ceph-crash-collector-keyring", "rook-ceph-crash"} <= {
        volume["name"] for volume in pod(deployment)["volumes"]
    }
    assert pod(deployment)["nodeSelector"] == {"kubernetes.io/hostname": "node-1"}
    assert not container["securityContext"]["privileged"]


def test_the_exporters_deployment_is_like_rooks():
    deployment = desired_deployment("exporter")
    assert deployment["metadata"]["name"] == "rook-ceph-exporter-node-1"
    (container,) = pod(deployment)["containers"]
    assert container["command"] == ["ceph-exporter"]
    assert container["args"] == [
        *("--sock-dir", "/run/ceph", "--port", "9926"),
        *("--prio-limit", "5", "--stats-period", "5"),
    ]
    assert deployment["spec"]["template"]["metadata"]["annotations"] == {
        "prometheus.io/scrape": "true",
        "prometheus.io/port": "9926",
    }
    (service,) = kubernetes_services.services(parse_cluster(), "exporter")
    assert service["metadata"]["name"] == "rook-ceph-exporter"
    assert service["spec"]["selector"] == {"app": "rook-ceph-exporter", "rook_cluster": "rook-ceph"}
    assert service["spec"]["ports"][0]["name"] == "ceph-exporter-http-metrics"
    assert service["spec"]["ports"][0]["port"] == 9926
    assert kubernetes_services.services(parse_cluster(), "crash") == []


def test_the_manifest_sets_the_exporters_options():
    exporter = {
        "port": 9999,
        "perfCountersPrioLimit": 0,
        "statsPeriodSeconds": 9,
        "hostNetwork": True,
    }
    deployment = desired_deployment(
        "exporter", monitoring={"exporter": exporter}, network={"ipFamily": "IPv6"}
    )
    assert pod(deployment)["hostNetwork"] is True
    assert pod(deployment)["containers"][0]["args"][2:] == [
        *("--port", "9999", "--prio-limit", "0", "--stats-period", "9", "--addrs", "::")
    ]
    assert "hostNetwork" not in pod(desired_deployment("crash", monitoring={"exporter": exporter}))
    annotated = desired_deployment("exporter", annotations={"exporter": {"a": "b"}})
    assert annotated["spec"]["template"]["metadata"]["annotations"] == {"a": "b"}


@pytest.mark.parametrize(("name", "key"), [("crash", "crashcollector"), ("exporter", "exporter")])
def test_each_service_has_its_own_key_in_the_manifest(name, key):
    limits = {"limits": {"memory": "60Mi"}}
    spec = {
        "resources": {key: limits},
        "labels": {"all": {"a": "1"}, key: {"b": "2"}},
        "priorityClassNames": {"all": "low", key: "high"},
    }
    deployment = desired_deployment(name, **spec)
    assert pod(deployment)["containers"][0]["resources"] == limits
    assert all(step["resources"] == limits for step in pod(deployment)["initContainers"])
    assert pod(deployment)["priorityClassName"] == "high"
    assert {"a": "1", "b": "2"}.items() <= deployment["metadata"]["labels"].items()


def test_it_has_the_tolerations_of_all_daemons():
    shared, other = {"key": "one"}, {"key": "other"}
    placement = {
        "mon": {"tolerations": [shared]},
        "osd": {"tolerations": [shared, other], "nodeAffinity": {"a": 1}},
    }
    pod_spec = pod(desired_deployment("crash", placement=placement))
    assert pod_spec["tolerations"] == [shared, other]
    assert "affinity" not in pod_spec
    assert "tolerations" not in pod(desired_deployment("crash"))


def test_it_may_run_beside_the_osds_of_a_device_set():
    tolerations = [{"key": "storage"}]
    sets = [{"name": "one"}, {"name": "two", "placement": {"tolerations": tolerations}}]
    pod_spec = pod(desired_deployment("crash", storage={"storageClassDeviceSets": sets}))
    assert pod_spec["tolerations"] == tolerations


def test_it_may_run_on_the_node_of_the_tiebreaker():
    tolerations = [{"key": "control-plane"}]
    pod_spec = pod(desired_deployment("crash", placement={"arbiter": {"tolerations": tolerations}}))
    assert pod_spec["tolerations"] == tolerations


def test_a_long_node_name_becomes_rooks_hash():
    deployment = desired_deployment("crash", node="n" * 70)
    name = deployment["metadata"]["name"]
    assert len(name) <= 63
    assert name.startswith("rook-ceph-crashcollector-")
    assert all(len(value) <= 63 for value in deployment["metadata"]["labels"].values())


def as_applied(*objects):
    """Return the objects as they are after we have applied them, by kind and name."""
    return {
        (resource["kind"], resource["metadata"]["name"]): kubernetes_drift.with_last_applied(
            resource
        )
        for resource in objects
    }


def service_reports(objects, **spec):
    """Return the report on each service of node-1 by name, given the live objects."""
    reports = kubernetes_services.report_for_node(
        parse_cluster(**spec), "node-1", objects, KEYRINGS
    )
    return {report["name"]: report for report in reports}


def applied_objects(**spec):
    """Return the live objects: the Deployments of both services, and the exporter's Service."""
    (service,) = kubernetes_services.services(parse_cluster(**spec), "exporter")
    return as_applied(
        desired_deployment("crash", **spec), desired_deployment("exporter", **spec), service
    )


def test_a_matching_service_has_no_drift():
    reports = service_reports(applied_objects())
    assert list(reports) == ["crash", "exporter"]
    for report in reports.values():
        assert (report["installed"], report["active"], report["enabled"]) == (True, "active", True)
        assert (report["record"], report["drifted"], report["keyring"]) == ("r1", [], True)


def test_a_missing_service_is_not_active():
    reports = service_reports({})
    assert set(reports) == {"crash", "exporter"}
    for report in reports.values():
        assert (report["active"], report["enabled"], report["record"], report["drifted"]) == (
            "",
            False,
            "",
            [],
        )


def test_a_changed_manifest_and_an_edit_are_reported():
    changed = service_reports(
        applied_objects(), resources={"crashcollector": {"limits": {"cpu": 1}}}
    )
    assert changed["crash"]["drifted"][0].startswith(
        "Deployment rook-ceph-crashcollector-node-1 differs: spec.template.spec.initContainers[0]"
    )
    assert changed["exporter"]["drifted"] == []
    label_removed = service_reports(applied_objects(labels={"all": {"a": "1"}}))
    last_applied_path = "metadata.annotations.orchestrator.ceph.io/last-applied"
    assert label_removed["crash"]["drifted"] == [
        f"Deployment rook-ceph-crashcollector-node-1 differs: {last_applied_path}"
    ]
    objects = applied_objects()
    del objects["Service", "rook-ceph-exporter"]
    objects["Deployment", "rook-ceph-exporter-node-1"]["spec"]["replicas"] = 0
    assert service_reports(objects)["exporter"]["drifted"] == [
        "Deployment rook-ceph-exporter-node-1 differs: spec.replicas",
        "Service rook-ceph-exporter: missing",
    ]


def test_a_service_that_is_left_alone_has_no_drift():
    """The label do-not-reconcile turns off the comparison with the desired objects."""
    objects = applied_objects()
    exporter = objects["Deployment", "rook-ceph-exporter-node-1"]
    exporter["spec"]["replicas"] = 0
    exporter["metadata"]["labels"]["ceph.rook.io/do-not-reconcile"] = "true"
    assert service_reports(objects)["exporter"]["drifted"] == []


def test_a_program_that_the_image_lacks_is_reported():
    reports = kubernetes_services.report_for_node(
        parse_cluster(), "node-1", {}, KEYRINGS, ("ceph-crash",)
    )
    assert {report["name"]: report["installed"] for report in reports} == {
        "crash": True,
        "exporter": False,
    }
