"""Test which Deployments of daemons are created, kept, adopted or left alone.

A daemon's `record` is its config hash, and `descriptions` has the settings behind each hash.
`staying` is the `minAvailable` of a PodDisruptionBudget. In the result, `waiting` names the daemons
that need new pods but must not stop now. `released` has an earlier release's Deployments.
"""

import copy

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.startup import (
    next_pod,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    old_ports,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared.well_known import (
    DO_NOT_RECONCILE,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import (
    ceph_kubernetes_daemon,
    ceph_kubernetes_restart,
)

from tests.fakes import api_server, released
from tests.fakes.deployments import FSID

RAW = {
    "metadata": {"name": "my-cluster", "namespace": "rook-ceph", "uid": "u-1"},
    "spec": {"cephVersion": {"image": "quay.io/ceph/ceph:v20.2.4"}},
}
MON = {"type": "mon", "id": "a", "record": "r1", "settings": {"public_addr": "10.96.0.1"}}
OSD = {
    "type": "osd",
    "id": "3",
    "record": "r1",
    "before_start": [],
    "about": {"uuid": "u-3", "path": "/dev/sdb", "device_class": "ssd"},
}


@pytest.fixture
def server(monkeypatch):
    """Return an empty fake API server."""
    return api_server.connect(monkeypatch)


@pytest.fixture
def apply_daemons(run_module, server):
    """Return a function that runs the module for daemons, with more cluster spec fields."""

    def call(*daemons, **spec):
        raw = {**RAW, "spec": {**RAW["spec"], **spec}}
        given = {"cluster": raw, "node": "node-1", "fsid": FSID, "wait": 0}
        return run_module(ceph_kubernetes_daemon, daemons=list(daemons), **given)

    return call


def test_settings_are_noted_only_with_a_new_hash_and_restart_nothing(
    apply_daemons, run_module, server
):
    given = {"cluster": RAW, "node": "node-1", "fsid": FSID, "wait": 0}
    given["descriptions"] = {"r1": {"port": "80"}, "r2": {"port": "8080"}}
    apply_daemons(MON)
    assert not run_module(ceph_kubernetes_daemon, daemons=[MON], **given)["changed"]

    (mon,) = run_module(ceph_kubernetes_daemon, daemons=[{**MON, "record": "r2"}], **given)[
        "daemons"
    ]

    assert not mon["restarted"]
    assert not apply_daemons({**MON, "record": "r2"})["changed"]
    live = server.find("Deployment", "rook-ceph-mon-a")
    assert kubernetes_cluster.described(live, "own") == {"port": "8080"}


def start_maintenance(server, name):
    """Do what `kubectl rook-ceph maintenance start` does."""
    deployment = server.find("Deployment", name)
    maintenance_copy = copy.deepcopy(deployment)
    maintenance_copy["metadata"] = {
        "name": f"{name}-maintenance",
        "labels": {**deployment["metadata"]["labels"], DO_NOT_RECONCILE: "true"},
    }
    server.put(maintenance_copy)
    deployment["spec"]["replicas"] = 0


@pytest.mark.parametrize(("daemon", "name"), [(MON, "rook-ceph-mon-a"), (OSD, "rook-ceph-osd-3")])
def test_a_daemon_under_maintenance_is_not_started(apply_daemons, server, daemon, name):
    apply_daemons(daemon)
    start_maintenance(server, name)

    result = apply_daemons({**daemon, "record": "r2"})

    assert (result["changed"], result["actions"]) == (False, [])
    assert server.find("Deployment", name)["spec"]["replicas"] == 0


def test_a_restart_spares_a_daemon_under_maintenance(apply_daemons, run_module, server):
    apply_daemons(MON)
    start_maintenance(server, "rook-ceph-mon-a")
    labels = server.find("Deployment", "rook-ceph-mon-a")["spec"]["selector"]["matchLabels"]
    server.put({"kind": "Pod", "metadata": {"name": "rook-ceph-mon-a-x", "labels": labels}})

    result = run_module(
        ceph_kubernetes_restart, cluster=RAW, daemons=[{"type": "mon", "id": "a"}], wait=0
    )

    assert result["actions"] == []
    assert ("Pod", "rook-ceph-mon-a-x") in server.objects


def test_deployments_have_version_labels_and_pods_do_not(apply_daemons, server):
    detected_version = {
        "image": "quay.io/ceph/ceph:v20.2.4",
        "stdout": "ceph version 20.2.4 (7f79) tentacle",
    }
    metadata = {"name": "rook-ceph-detect-version"}
    server.put({"kind": "ConfigMap", "metadata": metadata, "data": detected_version})
    apply_daemons(MON)
    deployment = server.find("Deployment", "rook-ceph-mon-a")
    labels = deployment["metadata"]["labels"]
    assert (labels["ceph-version"], labels["rook-version"]) == ("20.2.4-0", "v0.4.0")
    assert not {"ceph-version", "rook-version"} & set(
        deployment["spec"]["template"]["metadata"]["labels"]
    )
    apply_daemons(MON, cephVersion={"image": "quay.io/ceph/ceph:v21"})  # which nobody has asked yet
    assert "ceph-version" not in server.find("Deployment", "rook-ceph-mon-a")["metadata"]["labels"]


FILES = [
    {"path": "/x/activate", "content": "print()\nprint('a newer program')\n"},
    {"path": "watch-active", "content": "print()\nprint('a newer program')\n"},
]


@pytest.fixture
def server_of_earlier_release(run_module, monkeypatch):
    """Store the Deployments of an earlier orchestrator release in a fake API server.

    Return the server and a function that runs the current module.
    """
    server = api_server.connect(monkeypatch, *released.deployments())

    def call(*daemons, **spec):
        raw = {**released.CLUSTER, "spec": {**released.CLUSTER["spec"], **spec}}
        conf = {"osd": {"crush_location": "root=default host=node-1"}}
        given = {"cluster": raw, "node": "node-1", "fsid": FSID, "wait": 0, "conf": conf}
        return run_module(ceph_kubernetes_daemon, daemons=list(daemons), files=FILES, **given)

    return server, call


def pod_templates(server):
    """Return a copy of each Deployment's pod template, by the Deployment's name."""
    return {
        name: copy.deepcopy(stored["spec"]["template"])
        for (kind, name), stored in server.objects.items()
        if kind == "Deployment"
    }


def test_a_newer_release_alone_restarts_no_daemon(server_of_earlier_release):
    server, call = server_of_earlier_release
    before = pod_templates(server)
    server.find("Deployment", "rook-ceph-mon-a")["spec"]["template"]["metadata"]["annotations"] = {
        "kubectl.kubernetes.io/restartedAt": "2030-01-02T03:04:05Z"
    }
    before["rook-ceph-mon-a"]["metadata"]["annotations"] = {
        "kubectl.kubernetes.io/restartedAt": "2030-01-02T03:04:05Z"
    }

    result = call(*({**daemon, "record": "r2"} for daemon in released.DAEMONS))

    assert result["waiting"] == []
    assert [daemon["restarted"] for daemon in result["daemons"]] == [False, False, False]
    assert pod_templates(server) == before
    annotations = server.find("Deployment", "rook-ceph-osd-3")["metadata"]["annotations"]
    assert annotations[kubernetes_cluster.RECORD] == "r2"


def test_the_next_new_pod_also_gets_the_changes_of_the_release(server_of_earlier_release):
    server, call = server_of_earlier_release

    result = call(*released.DAEMONS, cephVersion={"image": "quay.io/ceph/ceph:v20.3.0"})

    assert [daemon["restarted"] for daemon in result["daemons"]] == [True, True, False]
    assert result["waiting"] == ["osd.3"]
    mgr = server.find("Deployment", "rook-ceph-mgr-a")["spec"]["template"]["spec"]
    assert mgr["containers"][1]["command"][2] == FILES[1]["content"]


def test_an_equal_amount_in_another_form_restarts_no_daemon(server_of_earlier_release):
    server, call = server_of_earlier_release
    before = pod_templates(server)
    amounts = {"limits": {"memory": "2048Mi"}, "requests": {"cpu": "0.5"}}

    result = call(*released.DAEMONS, resources=dict.fromkeys(("mon", "mgr", "osd"), amounts))

    assert result["waiting"] == []
    assert [daemon["restarted"] for daemon in result["daemons"]] == [False, False, False]
    assert pod_templates(server) == before


MDS = {
    "type": "mds",
    "id": "files-a",
    "record": "r1",
    "object": {"kind": "CephFilesystem", "name": "files", "uid": "u-7", "staying": 1},
}
BUDGET = "rook-ceph-mds-files"


def test_the_budget_of_a_filesystem_comes_and_goes_without_a_new_pod(apply_daemons, server):
    apply_daemons(MDS, disruptionManagement={"managePodBudgets": True})
    budget = server.find("PodDisruptionBudget", BUDGET)
    assert budget["metadata"]["ownerReferences"][0]["uid"] == "u-7"
    before = pod_templates(server)

    result = apply_daemons({**MDS, "record": "r2", "object": {**MDS["object"], "staying": 0}})

    assert ("PodDisruptionBudget", BUDGET) not in server.objects
    assert pod_templates(server) == before
    assert [daemon["restarted"] for daemon in result["daemons"]] == [False]
    assert (
        apply_daemons({**MDS, "record": "r2", "object": {**MDS["object"], "staying": 0}})["actions"]
        == []
    )


GATEWAYS = {
    "type": "rgw",
    "id": "my.store.a",
    "record": "r1",
    "object": {
        "kind": "CephObjectStore",
        "name": "my-store",
        "uid": "u-8",
        "gateway": {"instances": 2, "port": 80, "secure_port": 0},
    },
}
STORE = "rook-ceph-rgw-my-store"


def scaled_gateways(instances):
    """Return `GATEWAYS` with this number of instances and a new config hash."""
    gateway = {**GATEWAYS["object"]["gateway"], "instances": instances}
    return {**GATEWAYS, "record": "r2", "object": {**GATEWAYS["object"], "gateway": gateway}}


@pytest.mark.parametrize(
    ("phase", "is_ready", "is_asked", "is_replaced"),
    [
        ("Running", False, True, True),
        ("Running", False, False, False),
        ("Running", True, True, False),
        ("Pending", False, True, False),
    ],
)
def test_only_a_started_gateway_that_is_not_ready_is_replaced_for_new_options(
    apply_daemons, server, monkeypatch, *, phase, is_ready, is_asked, is_replaced
):
    monkeypatch.setattr(next_pod.NextPods, "blocker", lambda *_: None)
    apply_daemons(GATEWAYS)
    labels = server.find("Deployment", f"{STORE}-a")["spec"]["selector"]["matchLabels"]
    status = {"phase": phase, "containerStatuses": [{"name": "rgw", "ready": is_ready}]}
    server.put({"kind": "Pod", "metadata": {"name": "rgw-x", "labels": labels}, "status": status})
    gateway = {**GATEWAYS["object"]["gateway"], "replace_unready_pods": is_asked}

    result = apply_daemons({**GATEWAYS, "object": {**GATEWAYS["object"], "gateway": gateway}})

    assert result["actions"] == (["delete Pod rgw-x"] if is_replaced else [])
    assert (("Pod", "rgw-x") not in server.objects) == is_replaced


def test_gateways_are_made_once_and_scaled_without_a_restart(apply_daemons, server):
    assert apply_daemons(GATEWAYS)["actions"] == [
        f"create Service {STORE}",
        f"create ConfigMap {STORE}-mime-types",
        f"create Deployment {STORE}-a",
    ]
    assert apply_daemons(GATEWAYS)["actions"] == []
    before = pod_templates(server)
    result = apply_daemons(scaled_gateways(3))
    assert result["actions"] == [f"change Deployment {STORE}-a"]
    assert server.find("Deployment", f"{STORE}-a")["spec"]["replicas"] == 3
    assert (pod_templates(server), result["daemons"][0]["restarted"]) == (before, False)


def nfs_server(port, **fields):
    server = {"cluster": "shares", "port": port, "log_level": "NIV_INFO", "principal": ""}
    resource = {"kind": "CephNFS", "name": "shares", "uid": "u-9", "server": server}
    return {"type": "nfs", "id": "shares.a", "record": f"r{port}", "object": resource, **fields}


@pytest.mark.parametrize("obstacle", ["", "service", "turn", "next pod", "deployment"])
def test_the_config_of_an_nfs_server_changes_only_with_its_deployment(
    apply_daemons, server, monkeypatch, obstacle
):
    def refuse(*_arguments, **_options):
        raise ceph_kubernetes_daemon.managed_file.HostError("refused")

    def ensure(api, body, **options):
        return refuse() if body["kind"] == "Deployment" else real_ensure(api, body, **options)

    api_class = ceph_kubernetes_daemon.kubernetes_api.Api
    real_ensure = api_class.ensure
    apply_daemons(nfs_server(2049))
    require_start = refuse if obstacle == "next pod" else lambda *_: None
    monkeypatch.setattr(ceph_kubernetes_daemon.next_pod.NextPods, "require_start", require_start)
    if obstacle == "service":
        monkeypatch.setattr(api_class, "try_replace", refuse)
    if obstacle == "deployment":
        monkeypatch.setattr(api_class, "ensure", ensure)

    apply_daemons(nfs_server(2050, restart=obstacle != "turn"))

    config = server.find("ConfigMap", "rook-ceph-nfs-shares-a")["data"]["config"]
    assert f"NFS_Port = {2049 if obstacle else 2050};" in config


def test_pods_stay_if_their_service_cannot_get_the_new_ports(apply_daemons, server):
    apply_daemons(GATEWAYS)
    before = pod_templates(server)
    pair = {"tls.crt": "YQ==", "tls.key": "YQ=="}
    server.put(
        {"kind": "Secret", "metadata": {"name": "web"}, "type": "kubernetes.io/tls", "data": pair}
    )
    gateway = {**GATEWAYS["object"]["gateway"], "secure_port": 80, "certificate": "web"}

    result = apply_daemons(
        {**GATEWAYS, "record": "r2", "object": {**GATEWAYS["object"], "gateway": gateway}}
    )

    (failure,) = result["failures"]
    assert failure["object"] == f"rgw.{GATEWAYS['id']}"
    assert f"replace Service {STORE}" in failure["message"]
    assert pod_templates(server) == before


@pytest.mark.parametrize(("is_refused", "ports"), [(False, [80, 443]), (True, [80])])
def test_a_service_gets_new_ports_only_with_its_pods(
    apply_daemons, server, monkeypatch, is_refused, ports
):
    def require_start(_self, _live, _template):
        if is_refused:
            raise RuntimeError("insufficient memory")

    apply_daemons(GATEWAYS)
    monkeypatch.setattr(ceph_kubernetes_daemon.next_pod.NextPods, "require_start", require_start)
    pair = {"tls.crt": "YQ==", "tls.key": "YQ=="}
    server.put(
        {"kind": "Secret", "metadata": {"name": "web"}, "type": "kubernetes.io/tls", "data": pair}
    )
    gateway = {**GATEWAYS["object"]["gateway"], "secure_port": 443, "certificate": "web"}

    edited = {**GATEWAYS, "record": "r2", "object": {**GATEWAYS["object"], "gateway": gateway}}

    def ports_and_drift():
        service, deployment = server.find("Service", STORE), server.find("Deployment", f"{STORE}-a")
        drift = old_ports.drift(deployment, [f"Service/{STORE}"], {STORE: service})
        return [port["port"] for port in service["spec"]["ports"]], bool(drift)

    result = apply_daemons(edited)

    assert ("insufficient memory" in result.get("msg", "")) == is_refused
    assert ports_and_drift() == ([80], False), "no new pod is ready"
    counts = {"updatedReplicas": 1, "replicas": 1, "availableReplicas": 1}
    server.find("Deployment", f"{STORE}-a")["status"] = {"observedGeneration": 9, **counts}
    assert ports_and_drift() == ([80], True)
    apply_daemons(edited)
    assert ports_and_drift() == (ports, is_refused)


def test_a_lost_service_comes_back_and_the_mime_types_are_the_users(apply_daemons, server):
    apply_daemons(GATEWAYS)
    server.find("ConfigMap", f"{STORE}-mime-types")["data"]["mime.types"] = "text/mine mine"
    del server.objects["Service", STORE]
    assert apply_daemons(GATEWAYS)["actions"] == [f"create Service {STORE}"]
    assert server.find("ConfigMap", f"{STORE}-mime-types")["data"] == {
        "mime.types": "text/mine mine"
    }


def test_gateways_without_their_certificate_are_not_made(apply_daemons, server):
    gateway = {**GATEWAYS["object"]["gateway"], "secure_port": 443, "certificate": "web"}
    result = apply_daemons({**GATEWAYS, "object": {**GATEWAYS["object"], "gateway": gateway}})
    assert "the Secret web of spec.gateway.sslCertificateRef is not there" in result["msg"]
    assert ("Deployment", f"{STORE}-a") not in server.objects


def test_the_next_mds_keeps_running_until_the_last_one_is_back(apply_daemons, server):
    both = (MDS, {**MDS, "id": "files-b"})
    apply_daemons(*both)
    image = {"cephVersion": {"image": "quay.io/ceph/ceph:v20.3.0"}}

    result = apply_daemons(*both, **image)  # the new pod of the first never runs here

    assert [daemon["restarted"] for daemon in result["daemons"]] == [True, False]
    assert result["waiting"] == ["mds.files-b"]
    first = server.find("Deployment", "rook-ceph-mds-files-a")
    first["status"] = {"observedGeneration": 9, "updatedReplicas": 1, "replicas": 1}
    first["status"]["availableReplicas"] = 1
    assert [daemon["restarted"] for daemon in apply_daemons(*both, **image)["daemons"]] == [
        False,
        True,
    ]


@pytest.fixture(params=[MON, OSD, MDS, GATEWAYS], ids=lambda one: one["type"])
def adopted_daemon(request, apply_daemons, server):
    """Adopt a daemon from Rook, and return its description and its Deployment's name."""
    apply_daemons(request.param)
    (name,) = pod_templates(server)
    live = server.find("Deployment", name)
    live["metadata"]["annotations"] = {}
    live["spec"]["template"]["metadata"]["annotations"] = {"cephx-key-identifier": "941"}
    assert apply_daemons(request.param)["actions"] == [f"adopt Deployment {name}"]
    return request.param, name


def test_a_repair_keeps_rooks_pod(apply_daemons, server, adopted_daemon):
    daemon, name = adopted_daemon
    before = pod_templates(server)
    server.find("Deployment", name)["spec"]["replicas"] = 0

    assert apply_daemons(daemon)["daemons"][0]["restarted"] is False
    assert server.find("Deployment", name)["spec"]["replicas"] > 0
    assert apply_daemons(daemon)["actions"] == []
    assert pod_templates(server) == before


def test_an_edit_of_rooks_pod_is_undone_with_rooks_template(apply_daemons, server, adopted_daemon):
    daemon, name = adopted_daemon
    before = pod_templates(server)
    server.find("Deployment", name)["spec"]["template"]["spec"]["serviceAccountName"] = "other"

    assert apply_daemons(daemon)["daemons"][0]["restarted"] is True
    assert pod_templates(server) == before


def test_a_new_image_replaces_rooks_pod_for_good(apply_daemons, server, adopted_daemon):
    daemon, name = adopted_daemon
    for image in ("quay.io/ceph/ceph:v20.3.0", "quay.io/ceph/ceph:v20.2.4"):
        assert (
            apply_daemons(daemon, cephVersion={"image": image})["daemons"][0]["restarted"] is True
        )
        assert pod_templates(server)[name]["spec"]["containers"][0]["image"] == image
        assert "cephx-key-identifier" not in str(pod_templates(server))
