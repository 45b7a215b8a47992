"""Test whether a mon keeps its data on a PVC or in a folder of the node.

A daemon has the field `claim` if it uses a PVC. Its `pinned` says whether the pod gets a node
selector. `ENDPOINTS` says that mons a to c have been in quorum, and `PEER` is a running mon.b.
`deployments.mon_deployment()` is the Deployment of a mon.a that uses a folder.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import managed_file
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    mon as kubernetes_mon,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.volumes import (
    mon_claims as kubernetes_mon_claims,
)

from tests.fakes import api_server, deployments

MON = {"type": "mon", "id": "a"}
GENERAL = {"volumeClaimTemplate": {"spec": {"storageClassName": "general"}}}
CLAIM = {"kind": "PersistentVolumeClaim", "metadata": {"name": "rook-ceph-mon-a"}}
ENDPOINTS = {
    "kind": "ConfigMap",
    "metadata": {"name": "rook-ceph-mon-endpoints"},
    "data": {"maxMonId": "2"},
}
PEER = {
    "kind": "Deployment",
    "metadata": {"name": "rook-ceph-mon-b", "labels": {"app": "rook-ceph-mon"}},
    "status": {"availableReplicas": 1},
}


def description_and_pvc(monkeypatch, section, *objects):
    """Return mon.a's description and the PVC to create (or None).

    `section` is the CephCluster's `spec.mon`, and `objects` are in the fake API server.
    """
    api_server.connect(monkeypatch, *objects)
    api, cluster = kubernetes_api.Api("rook-ceph"), deployments.parsed_cluster(mon=section)
    return kubernetes_mon_claims.with_store(api, cluster, MON, "node-1")


def test_a_new_mon_gets_a_claim_without_an_owner_from_the_template_of_its_zone(monkeypatch):
    labels = {"kubernetes.io/hostname": "node-1", "topology.kubernetes.io/zone": "z"}
    node = {"kind": "Node", "metadata": {"name": "n1", "labels": labels}}
    zones = [{"name": "z", "volumeClaimTemplate": {"spec": {"storageClassName": "own"}}}]

    daemon, claim = description_and_pvc(monkeypatch, {**GENERAL, "zones": zones}, node)

    assert daemon["claim"] == {"name": "rook-ceph-mon-a", "pinned": True}
    assert "ownerReferences" not in claim["metadata"]
    assert claim["spec"] == {
        "storageClassName": "own",
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "10Gi"}},
    }


def test_a_mon_in_a_folder_stays_there(monkeypatch):
    assert description_and_pvc(monkeypatch, GENERAL, deployments.mon_deployment()) == (MON, None)
    assert description_and_pvc(monkeypatch, {}, ENDPOINTS) == (MON, None)


def test_a_mon_without_deployment_and_claim_comes_back_on_a_claim(monkeypatch):
    daemon, claim = description_and_pvc(monkeypatch, GENERAL, ENDPOINTS, PEER)
    assert daemon["claim"]["name"] == claim["metadata"]["name"] == "rook-ceph-mon-a"


def test_a_mon_gets_no_empty_store_while_no_other_mon_runs(monkeypatch):
    with pytest.raises(managed_file.HostError, match="has no PVC rook-ceph-mon-a"):
        description_and_pvc(monkeypatch, GENERAL, ENDPOINTS, {**PEER, "status": {}})


def test_a_mon_keeps_its_claim_without_a_template(monkeypatch):
    daemon, claim = description_and_pvc(monkeypatch, {}, CLAIM)
    assert (daemon["claim"]["name"], claim) == ("rook-ceph-mon-a", None)


def test_a_mon_from_rook_stays_without_a_node(monkeypatch):
    unpinned = {**MON, "claim": {"name": "rook-ceph-mon-a", "pinned": False}}
    live = kubernetes_mon.deployment(
        deployments.parsed_cluster(), unpinned, deployments.FSID, "10.0.0.1", ""
    )

    assert "nodeSelector" not in deployments.pod_spec(live)
    assert description_and_pvc(monkeypatch, GENERAL, live, CLAIM) == (unpinned, None)
