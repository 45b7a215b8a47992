"""Which Deployments the probe exporter watches in Kubernetes, and at which address."""

import json

import pytest

from orchestrator.addons import alerting_objects
from orchestrator.addons.probe import Target
from tests.fakes.clusters import make_ceph_cluster

PODS = {"app": "rook-ceph-nfs", "ceph_nfs": "files", "ceph_daemon_id": "files-a"}


def make_deployment(generation=1, reason="NewReplicaSetAvailable", **metadata):
    return {
        "metadata": {"generation": generation, **metadata},
        "spec": {"template": {"metadata": {"labels": PODS}}},
        "status": {"conditions": [{"type": "Progressing", "reason": reason}]},
    }


def make_service(cluster_ip, selector=PODS):
    ports = [{"name": "nfs-metrics", "port": 9587}, {"name": "nfs", "port": 2049}]
    spec = {"clusterIP": cluster_ip, "selector": selector, "ports": ports}
    return {"metadata": {"name": "nfs-a", "namespace": "ns"}, "spec": spec}


@pytest.mark.parametrize(
    ("services", "url"),
    [
        ([make_service("10.0.0.1")], "nfs://10.0.0.1:2049"),
        ([make_service("fd00::1")], "nfs://[fd00::1]:2049"),
        ([make_service("None")], "nfs://nfs-a.ns.svc:2049"),
        ([make_service("10.0.0.2", {**PODS, "app": "another"})], ""),
    ],
)
def test_a_server_is_probed_at_its_service(services, url):
    targets = list(alerting_objects.probe_targets([make_deployment()], services))
    assert targets == [Target(service="nfs.files", daemon="nfs.files-a", url=url)]


@pytest.mark.parametrize(
    ("workload", "count"),
    [
        (make_deployment(reason="ReplicaSetUpdated"), 0),
        (make_deployment(reason="ProgressDeadlineExceeded"), 1),
        (make_deployment(generation=2, reason="ReplicaSetUpdated"), 1),
        (make_deployment(deletionTimestamp="2026-01-01T00:00:00Z"), 0),
    ],
)
def test_only_the_first_start_and_the_deletion_are_not_watched(workload, count):
    """A Deployment is no target during its first rollout, or while it is being deleted."""
    assert len(list(alerting_objects.probe_targets([workload], []))) == count


def test_a_service_stays_watched_when_its_deployment_is_gone():
    services = [make_service("10.0.0.1"), make_service("10.0.0.2", selector={})]
    lost = Target(service="nfs.files", daemon="nfs.files-a", url="nfs://10.0.0.1:2049")
    starting = make_deployment(reason="ReplicaSetUpdated")

    assert list(alerting_objects.probe_targets([], services)) == [lost]
    assert list(alerting_objects.probe_targets([starting], services)) == []


@pytest.mark.parametrize("own", [[], [{"key": "storage", "operator": "Exists"}]])
def test_the_probe_leaves_a_lost_node_as_fast_as_the_daemons_do(own):
    cluster = make_ceph_cluster(placement={"all": {"tolerations": own}})

    _, deployment, _ = alerting_objects.probe_objects(cluster, "image", [], [], None)

    *kept, added = deployment["spec"]["template"]["spec"]["tolerations"]
    assert kept == own
    assert (added["key"], added["tolerationSeconds"]) == ("node.kubernetes.io/unreachable", 5)


@pytest.mark.parametrize(
    ("data", "expected"),
    [
        (None, {}),
        ({"data": "a=10.0.0.1:6789", "maxMonId": "0"}, {"a": ("10.0.0.1", 6789)}),
        ({"data": "a=[fd00::1]:3300,b=,", "maxMonId": "1"}, {"a": ("[fd00::1]", 3300)}),
        # A mon is listed before its pod starts, but has no vote until it has joined.
        ({"data": "a=10.0.0.1:6789,b=10.0.0.2:6789", "maxMonId": "0"}, {"a": ("10.0.0.1", 6789)}),
        ({"data": "a=10.0.0.1:6789", "maxMonId": "no number"}, {}),
        (
            {"data": "far=10.0.0.9:3300", "maxMonId": "0", "externalMons": "far"},
            {"far": ("10.0.0.9", 3300)},
        ),
    ],
)
def test_the_mons_that_have_joined_are_probed_where_clients_find_them(data, expected):
    mon_endpoints = data and {"data": data}

    files, _, _ = alerting_objects.probe_objects(make_ceph_cluster(), "i", [], [], mon_endpoints)

    assert json.loads(files["data"]["targets.json"])["mons"] == {
        f'ceph_orchestrator_mon_answers{{ceph_daemon="mon.{name}",public_addr="{host}"}}': (
            f"mon://{host}:{port}"
        )
        for name, (host, port) in expected.items()
    }
