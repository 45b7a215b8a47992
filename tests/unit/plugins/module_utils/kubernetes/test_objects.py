"""Test the Kubernetes objects of mons and mgrs, and the parts that all daemons share.

The objects have the same names as in Rook.

Of the imported helpers, `parsed_cluster` returns a parsed CephCluster, `mon_deployment` the
Deployment of mon.a, and `core_deployments` those of a mon, a mgr and an OSD. They take fields of
the CephCluster's spec.
"""

from dataclasses import replace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    mgr as kubernetes_mgr,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    mon as kubernetes_mon,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    pod as kubernetes_pod,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    scheduling as kubernetes_scheduling,
)

from tests.fakes.deployments import FSID, core_deployments, mon_deployment, parsed_cluster, pod_spec


def test_a_mons_deployment_is_like_rooks():
    built = mon_deployment()
    assert built["metadata"]["name"] == "rook-ceph-mon-a"
    assert built["spec"]["strategy"] == {"type": "Recreate"}
    assert built["spec"]["selector"]["matchLabels"] == {
        "app": "rook-ceph-mon",
        "ceph_daemon_id": "a",
        "mon": "a",
        "mon_cluster": "rook-ceph",
        "rook_cluster": "rook-ceph",
    }
    names = [container["name"] for container in pod_spec(built)["initContainers"]]
    assert names == ["chown-container-data-dir", "init-mon-fs"]
    (container,) = pod_spec(built)["containers"]
    assert container["name"] == "mon"
    assert "--public-addr=10.96.0.11" in container["args"]
    assert "--public-bind-addr=$(ROOK_POD_IP)" in container["args"]
    assert "--setuser-match-path=/var/lib/ceph/mon/ceph-a/store.db" in container["args"]
    assert pod_spec(built)["nodeSelector"] == {"kubernetes.io/hostname": "node-1"}
    paths = {
        volume["name"]: volume["hostPath"]["path"]
        for volume in pod_spec(built)["volumes"]
        if "hostPath" in volume
    }
    assert paths == {
        "ceph-daemon-data": "/var/lib/rook/mon-a/data",
        "ceph-daemons-sock-dir": "/var/lib/rook/exporter",
        "rook-ceph-crash": "/var/lib/rook/rook-ceph/crash",
        "rook-ceph-log": "/var/lib/rook/rook-ceph/log",
    }


MSGR2 = {"connections": {"requireMsgr2": True}}


@pytest.mark.parametrize(
    ("network", "address", "addrs", "bind_address"),
    [
        ({}, "10.96.0.11", "", "$(ROOK_POD_IP)"),
        (MSGR2, "10.96.0.11", "[v2:10.96.0.11:3300]", "$(ROOK_POD_IP):3300"),
        (MSGR2, "fd00::11", "[v2:[fd00::11]:3300]", "[$(ROOK_POD_IP)]:3300"),
        (
            MSGR2,
            "10.96.0.11",
            "[v2:10.96.0.11:3300,v1:10.96.0.11:6789]",
            "$(ROOK_POD_IP)",
        ),
        ({**MSGR2, "dualStack": True}, "10.96.0.11", "[v2:10.96.0.11:3300]", "$(ROOK_POD_IP)"),
    ],
    ids=["both", "new", "ipv6", "known-by-both", "dual"],
)
def test_a_mon_uses_the_old_protocol_only_if_others_do(network, address, addrs, bind_address):
    """A mon binds only the msgr2 port if `addrs`, by which others know it, has no v1 address."""
    daemon = {"type": "mon", "id": "a", "settings": {"public_addrv": addrs}}
    built = kubernetes_mon.deployment(
        parsed_cluster(network=network), daemon, FSID, address, "node-1"
    )
    (bind_argument,) = [
        argument for argument in pod_spec(built)["containers"][0]["args"] if "bind-addr" in argument
    ]
    assert bind_argument == f"--public-bind-addr={bind_address}"


def test_every_step_before_a_daemon_has_its_resources():
    """Every init container must have the same resources as its daemon.

    With a memory quota, Kubernetes refuses a pod if a container has no resources.
    """
    limits = {"limits": {"memory": "2Gi"}}
    for built in core_deployments(resources=dict.fromkeys(("mon", "mgr", "osd"), limits)):
        steps = pod_spec(built)["initContainers"]
        assert [step["resources"] for step in steps] == [limits] * len(steps)


def test_selectors_have_no_new_labels():
    """A Deployment's selector cannot change, so descriptive labels must stay out of it."""
    built = mon_deployment()
    labels = built["metadata"]["labels"]
    selector = built["spec"]["selector"]["matchLabels"]
    assert labels["app.kubernetes.io/part-of"] == "my-cluster"
    assert labels["ceph_daemon_type"] == "mon"
    assert labels["mon_daemon"] == "true"
    assert not {"ceph_daemon_type", "mon_daemon", "app.kubernetes.io/name"} & set(selector)


def test_labels_name_the_operators_namespace(monkeypatch):
    monkeypatch.setenv("POD_NAMESPACE", "operators")
    assert mon_deployment()["metadata"]["labels"]["rook.io/operator-namespace"] == "operators"


def test_objects_are_deleted_with_their_cluster():
    (owner,) = mon_deployment()["metadata"]["ownerReferences"]
    assert owner["kind"] == "CephCluster"
    assert owner["controller"] is True
    (plain,) = kubernetes_mon.service(parsed_cluster(), "a")["metadata"]["ownerReferences"]
    assert "controller" not in plain


def test_on_the_hosts_network_a_mon_has_one_address():
    built = mon_deployment(network={"provider": "host"})
    assert pod_spec(built)["hostNetwork"] is True
    assert pod_spec(built)["dnsPolicy"] == "ClusterFirstWithHostNet"
    arguments = pod_spec(built)["containers"][0]["args"]
    assert not [argument for argument in arguments if argument.startswith("--public-bind-addr")]


def test_the_service_of_a_mon_keeps_its_address():
    built = kubernetes_mon.service(parsed_cluster(), "b", "10.96.0.12")
    assert built["metadata"]["name"] == "rook-ceph-mon-b"
    assert built["spec"]["clusterIP"] == "10.96.0.12"
    assert [port["name"] for port in built["spec"]["ports"]] == ["tcp-msgr1", "tcp-msgr2"]
    msgr2_only = kubernetes_mon.service(
        parsed_cluster(network={"connections": {"requireMsgr2": True}}), "b"
    )
    assert [port["port"] for port in msgr2_only["spec"]["ports"]] == [3300]


def test_the_services_of_mgrs_follow_the_active_one():
    services = kubernetes_mgr.services(parsed_cluster(dashboard={"enabled": True, "ssl": True}))
    assert [service["metadata"]["name"] for service in services] == [
        "rook-ceph-mgr",
        "rook-ceph-mgr-dashboard",
    ]
    assert all(service["spec"]["selector"]["mgr_role"] == "active" for service in services)
    assert services[1]["spec"]["ports"][0] == {
        "name": "https-dashboard",
        "port": 8443,
        "targetPort": 8443,
        "protocol": "TCP",
    }


@pytest.mark.parametrize(
    ("dashboard", "port", "target_port"),
    [
        ({"enabled": True}, 7000, 7000),
        ({"enabled": True, "port": 80}, 80, 7000),
        ({"enabled": True, "ssl": True, "port": 443}, 443, 8443),
        ({"enabled": True, "ssl": True, "port": 9000}, 9000, 9000),
    ],
)
def test_only_the_service_uses_a_low_port_of_the_dashboard(dashboard, port, target_port):
    service = kubernetes_mgr.services(parsed_cluster(dashboard=dashboard))[1]
    (service_port,) = service["spec"]["ports"]
    assert (service_port["port"], service_port["targetPort"]) == (port, target_port)


UNREACHABLE_TOLERATION = {
    "key": "node.kubernetes.io/unreachable",
    "operator": "Exists",
    "effect": "NoExecute",
}


@pytest.mark.parametrize(
    ("tolerations", "wanted"),
    [
        ([], [{**UNREACHABLE_TOLERATION, "tolerationSeconds": 5}]),
        ([{"key": "x"}], [{"key": "x"}, {**UNREACHABLE_TOLERATION, "tolerationSeconds": 5}]),
        (
            [{**UNREACHABLE_TOLERATION, "tolerationSeconds": 60}],
            [{**UNREACHABLE_TOLERATION, "tolerationSeconds": 60}],
        ),
    ],
)
def test_a_mgr_soon_leaves_a_lost_node(tolerations, wanted):
    placed = parsed_cluster(placement={"mgr": {"tolerations": tolerations}})
    deployment = kubernetes_mgr.deployment(placed, {"type": "mgr", "id": "a"}, FSID, "node-1")
    assert pod_spec(deployment)["tolerations"] == wanted


def test_the_watcher_runs_only_beside_several_mgrs():
    daemon = {"type": "mgr", "id": "a"}
    single_mgr = kubernetes_mgr.deployment(
        parsed_cluster(mgr={"count": 1}), daemon, FSID, "node-1", "text"
    )
    one_of_two = kubernetes_mgr.deployment(
        parsed_cluster(mgr={"count": 2}), daemon, FSID, "node-1", "text"
    )
    assert [container["name"] for container in pod_spec(single_mgr)["containers"]] == ["mgr"]
    assert [container["name"] for container in pod_spec(one_of_two)["containers"]] == [
        "mgr",
        "watch-active",
    ]
    assert single_mgr["spec"]["template"]["metadata"]["labels"]["mgr_role"] == "active"
    assert "mgr_role" not in single_mgr["spec"]["selector"]["matchLabels"]


def test_a_probe_can_be_changed_and_turned_off():
    spec = {"healthCheck": {"livenessProbe": {"mon": {"disabled": True}}, "startupProbe": {}}}
    container = pod_spec(mon_deployment(**spec))["containers"][0]
    assert "livenessProbe" not in container
    assert container["startupProbe"]["failureThreshold"] == 6
    spec = {"healthCheck": {"livenessProbe": {"mon": {"probe": {"periodSeconds": 33}}}}}
    assert pod_spec(mon_deployment(**spec))["containers"][0]["livenessProbe"]["periodSeconds"] == 33


def test_the_placement_of_a_type_replaces_that_of_all_except_tolerations():
    placement = {
        "all": {"nodeAffinity": {"a": 1}, "tolerations": [{"key": "x"}]},
        "mon": {"nodeAffinity": {"b": 2}, "tolerations": [{"key": "y"}]},
    }
    pod_placement = kubernetes_scheduling.placement(parsed_cluster(placement=placement), "mon")
    assert pod_placement["affinity"]["nodeAffinity"] == {"b": 2}
    assert pod_placement["tolerations"] == [{"key": "x"}, {"key": "y"}]


@pytest.mark.parametrize("kind", ["mon", "mgr", "osd"])
def test_settings_that_affect_pods_change_the_hash(kind):
    plain = kubernetes_pod.settings_hash(parsed_cluster(), kind)
    assert kubernetes_pod.settings_hash(parsed_cluster(), kind) == plain
    other = parsed_cluster(cephVersion={"image": "quay.io/ceph/ceph:v21"})
    assert kubernetes_pod.settings_hash(other, kind) != plain
    placed = parsed_cluster(placement={kind: {"tolerations": [{"key": "x"}]}})
    assert kubernetes_pod.settings_hash(placed, kind) != plain
    unrelated = parsed_cluster(storage={"useAllNodes": True})
    assert kubernetes_pod.settings_hash(unrelated, kind) == plain


@pytest.mark.parametrize(
    ("count", "managed", "max_unavailable"),
    [(3, True, 1), (5, True, 2), (2, True, None), (3, False, None)],
)
def test_a_budget_protects_the_quorum(count, managed, max_unavailable):
    """None means that there is no budget."""
    spec = {"disruptionManagement": {"managePodBudgets": managed}}
    budget = kubernetes_mon.quorum_budget(parsed_cluster(**spec), "policy/v1", count)
    assert (budget["spec"]["maxUnavailable"] if budget else None) == max_unavailable


LOGS = {"logCollector": {"enabled": True, "periodicity": "24h", "maxLogSize": "250M"}}


def test_logs_go_to_files_only_if_they_are_rotated():
    for deployment in core_deployments():
        assert "log-collector" not in [
            container["name"] for container in pod_spec(deployment)["containers"]
        ]
        assert "--default-log-to-file=false" in pod_spec(deployment)["containers"][0]["args"]
    limits = {"limits": {"memory": "100Mi"}}
    names = []
    for deployment in core_deployments(**LOGS, resources={"logcollector": limits}):
        daemon, collector = pod_spec(deployment)["containers"]
        assert "--default-log-to-file=true" in daemon["args"]
        assert (collector["name"], collector["resources"]) == ("log-collector", limits)
        name, period, files_to_keep, size, _program, socket = collector["command"][4:]
        assert (period, files_to_keep, size) == ("daily", "7", "250M")
        assert socket == f"/run/ceph/ceph-{name}.asok"
        names.append(name)
    assert names == ["mon.a", "mgr.a", "osd.3"]


@pytest.mark.parametrize("kind", ["mon", "mgr", "osd"])
def test_a_change_of_the_rotation_changes_the_hash(kind):
    plain = kubernetes_pod.settings_hash(parsed_cluster(), kind)
    assert (
        kubernetes_pod.settings_hash(parsed_cluster(logCollector={"enabled": False}), kind) == plain
    )
    rotated = kubernetes_pod.settings_hash(parsed_cluster(**LOGS), kind)
    weekly = {"logCollector": {**LOGS["logCollector"], "periodicity": "weekly"}}
    assert len({plain, rotated, kubernetes_pod.settings_hash(parsed_cluster(**weekly), kind)}) == 3


def test_the_operators_settings_affect_the_objects():
    configured = replace(
        parsed_cluster(),
        operator={"hostnameLabel": "example.com/machine", "revisionHistoryLimit": 3},
    )
    daemon = {"type": "mon", "id": "a", "record": "r1"}
    built = kubernetes_mon.deployment(configured, daemon, FSID, "10.96.0.11", "m-1")
    assert pod_spec(built)["nodeSelector"] == {"example.com/machine": "m-1"}
    assert kubernetes_cluster.pinned_node(pod_spec(built)) == "m-1"
    _, terms = pod_spec(built)["affinity"]["podAntiAffinity"].popitem()
    (anti_affinity,) = terms
    assert anti_affinity["topologyKey"] == "example.com/machine"
    assert built["spec"]["revisionHistoryLimit"] == 3
    assert mon_deployment()["spec"]["revisionHistoryLimit"] == 0
    assert pod_spec(mon_deployment())["nodeSelector"] == {"kubernetes.io/hostname": "node-1"}
