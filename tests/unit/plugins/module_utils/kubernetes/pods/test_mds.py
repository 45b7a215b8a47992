"""An MDS in Kubernetes is owned by its CephFilesystem and has that object's settings.

`staying` is the number of pods that must stay available. `supporting_objects` returns the objects
that a daemon needs besides its Deployment.
"""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    desired as kubernetes_desired,
)

OBJECT = {
    "kind": "CephFilesystem",
    "name": "files",
    "uid": "u-7",
    "staying": 1,
    "settings": {
        "labels": {"team": "blue"},
        "placement": {"tolerations": [{"key": "storage"}]},
        "priorityClassName": "high",
        "resources": {"limits": {"memory": "4Gi"}},
        "livenessProbe": {"disabled": True},
    },
}
DAEMON = {"type": "mds", "id": "files-a", "record": "r1", "object": OBJECT}


def daemon_builder(**spec):
    """Return the builder of the daemons' objects for a cluster with this spec."""
    cluster = kubernetes_cluster.Cluster(
        name="my-cluster",
        namespace="rook-ceph",
        uid="u-1",
        spec={"cephVersion": {"image": "ceph"}, **spec},
    )
    return kubernetes_desired.Daemons(cluster=cluster, fsid="f-1", node="node-1")


def test_the_filesystem_owns_its_mds_and_decides_about_the_pod():
    others = {"labels": {"all": {"team": "red"}}, "placement": {"all": {"tolerations": [{}]}}}
    deployment = daemon_builder(**others).deployment(DAEMON)
    (owner,) = deployment["metadata"]["ownerReferences"]
    assert (owner["kind"], owner["name"], owner["uid"]) == ("CephFilesystem", "files", "u-7")
    assert deployment["spec"]["selector"]["matchLabels"] == {
        "app": "rook-ceph-mds",
        "ceph_daemon_id": "files-a",
        "mds": "files-a",
        "rook_cluster": "rook-ceph",
        "rook_file_system": "files",
    }
    assert deployment["spec"]["template"]["metadata"]["labels"]["team"] == "blue"
    pod = deployment["spec"]["template"]["spec"]
    assert [toleration["key"] for toleration in pod["tolerations"]] == [
        "storage",
        "node.kubernetes.io/unreachable",
    ]
    assert pod["priorityClassName"] == "high"
    assert "nodeSelector" not in pod
    container = pod["containers"][0]
    assert container["resources"] == {"limits": {"memory": "4Gi"}}
    assert "livenessProbe" not in container
    assert "startupProbe" in container


def test_a_budget_is_made_if_the_cluster_wants_budgets():
    assert daemon_builder().supporting_objects(DAEMON) == []
    with_budgets = daemon_builder(disruptionManagement={"managePodBudgets": True})
    (budget,) = with_budgets.supporting_objects(DAEMON, "policy/v1")
    assert budget["metadata"]["name"] == "rook-ceph-mds-files"
    assert budget["spec"] == {
        "minAvailable": 1,
        "selector": {"matchLabels": {"rook_file_system": "files"}},
    }
    annotations = with_budgets.deployment(DAEMON)["metadata"]["annotations"]
    assert (
        annotations[kubernetes_cluster.SUPPORTING_OBJECTS]
        == "PodDisruptionBudget/rook-ceph-mds-files"
    )
    last = {**DAEMON, "object": {**OBJECT, "staying": 0}}
    assert with_budgets.supporting_objects(last) == []
