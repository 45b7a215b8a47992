"""Adoption marks Rook's Deployments as managed by us, and their pods keep running.

In a daemon's report, `record` is the hash of the applied settings (here "r1"). It ends in ".stale"
if the daemon needs a new pod. `drifted` lists edits by hand. `APPLIED` is our last-applied
annotation.
"""

import copy
import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    daemons as kubernetes_daemons,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    identity as kubernetes_identity,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    mon as kubernetes_mon,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    adoption as kubernetes_adoption,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift as kubernetes_drift,
)

FSID = "0a1b2c3d-1111-4222-8333-444455556666"
ROOK_TOLERATION = {"key": "storage", "operator": "Exists"}


def cluster_manifest(**spec):
    """Return a CephCluster with these fields in its spec."""
    return {
        "metadata": {"name": "my-cluster", "namespace": "rook-ceph", "uid": "u-1"},
        "spec": {"cephVersion": {"image": "quay.io/ceph/ceph:v20.2.4"}, **spec},
    }


def our_deployment(**spec):
    """Return mon.a's Deployment as we would create it for this spec."""
    cluster = kubernetes_cluster.parse(cluster_manifest(**spec))
    daemon = {"type": "mon", "id": "a", "record": "r1"}
    return kubernetes_mon.deployment(cluster, daemon, FSID, "10.96.0.11", "node-1")


def rook_deployment(**spec):
    """Return the mon's Deployment as Rook would create it.

    It lacks the orchestrator's annotations and has some fields that Rook adds.
    """
    live = copy.deepcopy(our_deployment(**spec))
    live["metadata"]["annotations"] = {"banzaicloud.com/last-applied": "UEsDBA=="}
    live["metadata"]["labels"]["rook-version"] = "v1.20.1"
    live["metadata"] |= {"uid": "u-9", "resourceVersion": "7", "managedFields": [{}]}
    pod = live["spec"]["template"]["spec"]
    pod["tolerations"] = [*pod.get("tolerations", []), ROOK_TOLERATION]
    pod["initContainers"][1]["command"] = ["ceph-mon"]
    pod["initContainers"][1]["args"].append("--mkfs")
    live["status"] = {"replicas": 1}
    return live


def test_our_own_deployment_needs_no_adoption():
    assert kubernetes_adoption.is_unmanaged(rook_deployment())
    assert not kubernetes_adoption.is_unmanaged(our_deployment())


def test_pods_that_match_the_manifest_are_not_changed():
    live = rook_deployment()
    before = copy.deepcopy(live)
    adopted = kubernetes_adoption.build_adopted_deployment(live, our_deployment(), "mon")
    assert live == before
    assert adopted["spec"] == live["spec"]
    assert adopted["metadata"]["labels"] == live["metadata"]["labels"]
    assert adopted["metadata"]["resourceVersion"] == "7"
    assert "status" not in adopted
    annotations = adopted["metadata"]["annotations"]
    our_annotations = our_deployment()["metadata"]["annotations"]
    assert {name: annotations[name] for name in our_annotations} == our_annotations
    assert annotations["banzaicloud.com/last-applied"] == "UEsDBA=="
    assert not kubernetes_adoption.is_unmanaged(adopted)


def test_after_the_adoption_only_a_later_edit_is_reported():
    adopted = kubernetes_adoption.build_adopted_deployment(
        rook_deployment(), our_deployment(), "mon"
    )
    assert hash_and_drift(adopted) == {"record": "r1", "drifted": []}
    adopted["spec"]["replicas"] = 0
    assert hash_and_drift(adopted)["drifted"] == [
        "Deployment rook-ceph-mon-a was edited: spec.replicas"
    ]


def hash_and_drift(live, **spec):
    """Return `record` and `drifted` of the report on the live Deployment, given this spec."""
    snapshot = kubernetes_daemons.Snapshot(
        cluster=kubernetes_cluster.parse(cluster_manifest(**spec)),
        identity=kubernetes_identity.Identity(fsid=FSID),
        mons=kubernetes_identity.MonMap(),
        deployments=[live],
    )
    (report,) = kubernetes_daemons.list_on_node(snapshot, "node-1", first=False)
    return {name: report[name] for name in ("record", "drifted")}


@pytest.mark.parametrize(
    ("spec", "differences"),
    [
        ({"cephVersion": {"image": "quay.io/ceph/ceph:v20.2.5"}}, ["image"]),
        ({"network": {"provider": "host"}}, ["hostNetwork"]),
        ({"resources": {"mon": {"limits": {"memory": "2Gi"}}}}, ["resources"]),
        ({"priorityClassNames": {"mon": "high"}}, ["priorityClassName"]),
        ({"placement": {"mon": {"tolerations": [{"key": "x"}]}}}, ["tolerations"]),
        (
            {"placement": {"all": {"nodeAffinity": {"requiredDuring": {"nodeSelectorTerms": []}}}}},
            ["nodeAffinity"],
        ),
    ],
)
def test_a_difference_to_the_manifest_makes_new_pods_in_the_next_run(spec, differences):
    desired = our_deployment(**spec)
    assert kubernetes_adoption.differences(rook_deployment(), desired, "mon") == differences
    adopted = kubernetes_adoption.build_adopted_deployment(rook_deployment(), desired, "mon")
    assert adopted["spec"] == rook_deployment()["spec"]
    assert hash_and_drift(adopted, **spec)["record"] == f"r1.{kubernetes_daemons.STALE}"


def test_removed_resources_are_a_difference_and_other_spellings_are_not():
    limited = {"resources": {"mon": {"limits": {"cpu": "0.5"}}}}
    assert kubernetes_adoption.differences(rook_deployment(**limited), our_deployment(), "mon") == [
        "resources"
    ]
    same = {"resources": {"mon": {"limits": {"cpu": "500m"}}}}
    assert (
        kubernetes_adoption.differences(rook_deployment(**limited), our_deployment(**same), "mon")
        == []
    )


def test_the_annotation_has_the_live_object():
    adopted = kubernetes_adoption.build_adopted_deployment(
        rook_deployment(), our_deployment(), "mon"
    )
    text = adopted["metadata"]["annotations"][kubernetes_cluster.APPLIED]
    assert json.loads(text)["spec"] == rook_deployment()["spec"]
    assert kubernetes_drift.edited_paths(adopted) == []
