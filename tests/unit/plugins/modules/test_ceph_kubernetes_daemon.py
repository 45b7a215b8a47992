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
def kept(run_module, server):
    """Return a function that runs the module for daemons, with more cluster spec fields."""

    def call(*daemons, **spec):
        raw = {**RAW, "spec": {**RAW["spec"], **spec}}
        given = {"cluster": raw, "node": "node-1", "fsid": FSID, "wait": 0}
        return run_module(ceph_kubernetes_daemon, daemons=list(daemons), **given)

    return call


def test_settings_are_noted_only_with_a_new_hash_and_restart_nothing(kept, run_module, server):
    given = {"cluster": RAW, "node": "node-1", "fsid": FSID, "wait": 0}
    given["descriptions"] = {"r1": {"port": "80"}, "r2": {"port": "8080"}}
    kept(MON)
    assert not run_module(ceph_kubernetes_daemon, daemons=[MON], **given)["changed"]

    (mon,) = run_module(ceph_kubernetes_daemon, daemons=[{**MON, "record": "r2"}], **given)[
        "daemons"
    ]

    assert not mon["restarted"]
    assert not kept({**MON, "record": "r2"})["changed"]
    live = server.find("Deployment", "rook-ceph-mon-a")
    assert kubernetes_cluster.described(live, "own") == {"port": "8080"}


def maintain(server, name):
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
def test_a_daemon_under_maintenance_is_not_started(kept, server, daemon, name):
    kept(daemon)
    maintain(server, name)

    result = kept({**daemon, "record": "r2"})

    assert (result["changed"], result["actions"]) == (False, [])
    assert server.find("Deployment", name)["spec"]["replicas"] == 0


def test_a_restart_spares_a_daemon_under_maintenance(kept, run_module, server):
    kept(MON)
    maintain(server, "rook-ceph-mon-a")
    labels = server.find("Deployment", "rook-ceph-mon-a")["spec"]["selector"]["matchLabels"]
    server.put({"kind": "Pod", "metadata": {"name": "rook-ceph-mon-a-x", "labels": labels}})

    result = run_module(
        ceph_kubernetes_restart, cluster=RAW, daemons=[{"type": "mon", "id": "a"}], wait=0
    )

    assert result["actions"] == []
    assert ("Pod", "rook-ceph-mon-a-x") in server.objects


def test_deployments_have_version_labels_and_pods_do_not(kept, server):
    detected_version = {
        "image": "quay.io/ceph/ceph:v20.2.4",
        "stdout": "ceph version 20.2.4 (7f79) tentacle",
    }
    metadata = {"name": "rook-ceph-detect-version"}
    server.put({"kind": "ConfigMap", "metadata": metadata, "data": detected_version})
    kept(MON)
    deployment = server.find("Deployment", "rook-ceph-mon-a")
    labels = deployment["metadata"]["labels"]
    assert (labels["ceph-version"], labels["rook-version"]) == ("20.2.4-0", "v0.3.0")
    assert not {"ceph-version", "rook-version"} & set(
        deployment["spec"]["template"]["metadata"]["labels"]
    )
    kept(MON, cephVersion={"image": "quay.io/ceph/ceph:v21"})  # which nobody has asked yet
    assert "ceph-version" not in server.find("Deployment", "rook-ceph-mon-a")["metadata"]["labels"]


FILES = [
    {"path": "/x/activate", "content": "print()\nprint('a newer program')\n"},
    {"path": "watch-active", "content": "print()\nprint('a newer program')\n"},
]


@pytest.fixture
def upgraded(run_module, monkeypatch):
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


def templates(server):
    """Return a copy of each Deployment's pod template, by the Deployment's name."""
    return {
        name: copy.deepcopy(stored["spec"]["template"])
        for (kind, name), stored in server.objects.items()
        if kind == "Deployment"
    }


def test_a_newer_release_alone_restarts_no_daemon(upgraded):
    server, call = upgraded
    before = templates(server)
    server.find("Deployment", "rook-ceph-mon-a")["spec"]["template"]["metadata"]["annotations"] = {
        "kubectl.kubernetes.io/restartedAt": "2030-01-02T03:04:05Z"
    }
    before["rook-ceph-mon-a"]["metadata"]["annotations"] = {
        "kubectl.kubernetes.io/restartedAt": "2030-01-02T03:04:05Z"
    }

    result = call(*({**daemon, "record": "r2"} for daemon in released.DAEMONS))

    assert result["waiting"] == []
    assert [daemon["restarted"] for daemon in result["daemons"]] == [False, False, False]
    assert templates(server) == before
    annotations = server.find("Deployment", "rook-ceph-osd-3")["metadata"]["annotations"]
    assert annotations[kubernetes_cluster.RECORD] == "r2"


def test_the_next_new_pod_also_gets_the_changes_of_the_release(upgraded):
    server, call = upgraded

    result = call(*released.DAEMONS, cephVersion={"image": "quay.io/ceph/ceph:v20.3.0"})

    assert [daemon["restarted"] for daemon in result["daemons"]] == [True, True, False]
    assert result["waiting"] == ["osd.3"]
    mgr = server.find("Deployment", "rook-ceph-mgr-a")["spec"]["template"]["spec"]
    assert mgr["containers"][1]["command"][2] == FILES[1]["content"]


def test_an_equal_amount_in_another_form_restarts_no_daemon(upgraded):
    server, call = upgraded
    before = templates(server)
    amounts = {"limits": {"memory": "2048Mi"}, "requests": {"cpu": "0.5"}}

    result = call(*released.DAEMONS, resources=dict.fromkeys(("mon", "mgr", "osd"), amounts))

    assert result["waiting"] == []
    assert [daemon["restarted"] for daemon in result["daemons"]] == [False, False, False]
    assert templates(server) == before


MDS = {
    "type": "mds",
    "id": "files-a",
    "record": "r1",
    "object": {"kind": "CephFilesystem", "name": "files", "uid": "u-7", "staying": 1},
}
BUDGET = "rook-ceph-mds-files"


def test_the_budget_of_a_filesystem_comes_and_goes_without_a_new_pod(kept, server):
    kept(MDS, disruptionManagement={"managePodBudgets": True})
    budget = server.find("PodDisruptionBudget", BUDGET)
    assert budget["metadata"]["ownerReferences"][0]["uid"] == "u-7"
    before = templates(server)

    result = kept({**MDS, "record": "r2", "object": {**MDS["object"], "staying": 0}})

    assert ("PodDisruptionBudget", BUDGET) not in server.objects
    assert templates(server) == before
    assert [daemon["restarted"] for daemon in result["daemons"]] == [False]
    assert kept({**MDS, "record": "r2", "object": {**MDS["object"], "staying": 0}})["actions"] == []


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


def scaled(instances):
    """Return `GATEWAYS` with this number of instances and a new config hash."""
    gateway = {**GATEWAYS["object"]["gateway"], "instances": instances}
    return {**GATEWAYS, "record": "r2", "object": {**GATEWAYS["object"], "gateway": gateway}}


def test_gateways_are_made_once_and_scaled_without_a_restart(kept, server):
    assert kept(GATEWAYS)["actions"] == [
        f"create Service {STORE}",
        f"create ConfigMap {STORE}-mime-types",
        f"create Deployment {STORE}-a",
    ]
    assert kept(GATEWAYS)["actions"] == []
    before = templates(server)
    result = kept(scaled(3))
    assert result["actions"] == [f"change Deployment {STORE}-a"]
    assert server.find("Deployment", f"{STORE}-a")["spec"]["replicas"] == 3
    assert (templates(server), result["daemons"][0]["restarted"]) == (before, False)


def test_a_lost_service_comes_back_and_the_mime_types_are_the_users(kept, server):
    kept(GATEWAYS)
    server.find("ConfigMap", f"{STORE}-mime-types")["data"]["mime.types"] = "text/mine mine"
    del server.objects["Service", STORE]
    assert kept(GATEWAYS)["actions"] == [f"create Service {STORE}"]
    assert server.find("ConfigMap", f"{STORE}-mime-types")["data"] == {
        "mime.types": "text/mine mine"
    }


def test_gateways_without_their_certificate_are_not_made(kept, server):
    gateway = {**GATEWAYS["object"]["gateway"], "secure_port": 443, "certificate": "web"}
    result = kept({**GATEWAYS, "object": {**GATEWAYS["object"], "gateway": gateway}})
    assert "the Secret web of spec.gateway.sslCertificateRef is not there" in result["msg"]
    assert ("Deployment", f"{STORE}-a") not in server.objects


def test_the_next_mds_keeps_running_until_the_last_one_is_back(kept, server):
    both = (MDS, {**MDS, "id": "files-b"})
    kept(*both)
    image = {"cephVersion": {"image": "quay.io/ceph/ceph:v20.3.0"}}

    result = kept(*both, **image)  # the new pod of the first never runs here

    assert [daemon["restarted"] for daemon in result["daemons"]] == [True, False]
    assert result["waiting"] == ["mds.files-b"]
    first = server.find("Deployment", "rook-ceph-mds-files-a")
    first["status"] = {"observedGeneration": 9, "updatedReplicas": 1, "replicas": 1}
    first["status"]["availableReplicas"] = 1
    assert [daemon["restarted"] for daemon in kept(*both, **image)["daemons"]] == [False, True]


@pytest.fixture(params=[MON, OSD, MDS, GATEWAYS], ids=lambda one: one["type"])
def adopted(request, kept, server):
    """Adopt a daemon from Rook, and return its description and its Deployment's name."""
    kept(request.param)
    (name,) = templates(server)
    live = server.find("Deployment", name)
    live["metadata"]["annotations"] = {}
    live["spec"]["template"]["metadata"]["annotations"] = {"cephx-key-identifier": "941"}
    assert kept(request.param)["actions"] == [f"adopt Deployment {name}"]
    return request.param, name


def test_a_repair_keeps_rooks_pod(kept, server, adopted):
    daemon, name = adopted
    before = templates(server)
    server.find("Deployment", name)["spec"]["replicas"] = 0

    assert kept(daemon)["daemons"][0]["restarted"] is False
    assert server.find("Deployment", name)["spec"]["replicas"] > 0
    assert kept(daemon)["actions"] == []
    assert templates(server) == before


def test_an_edit_of_rooks_pod_is_undone_with_rooks_template(kept, server, adopted):
    daemon, name = adopted
    before = templates(server)
    server.find("Deployment", name)["spec"]["template"]["spec"]["serviceAccountName"] = "other"

    assert kept(daemon)["daemons"][0]["restarted"] is True
    assert templates(server) == before


def test_a_new_image_replaces_rooks_pod_for_good(kept, server, adopted):
    daemon, name = adopted
    for image in ("quay.io/ceph/ceph:v20.3.0", "quay.io/ceph/ceph:v20.2.4"):
        assert kept(daemon, cephVersion={"image": image})["daemons"][0]["restarted"] is True
        assert templates(server)[name]["spec"]["containers"][0]["image"] == image
        assert "cephx-key-identifier" not in str(templates(server))
