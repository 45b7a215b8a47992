"""The play for services on nodes, with real Ansible and a real API server.

There is no Ceph here. So services that need a Ceph user are only removed.
"""

import json
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)

from lab.kubernetes.plane import ControlPlane
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome
from tests.kubernetes import plays

pytestmark = pytest.mark.kubernetes

NODES = (HostName("node-a"), HostName("node-b"))


@pytest.fixture
def ceph_cluster(
    control_plane: ControlPlane, monkeypatch: pytest.MonkeyPatch
) -> Iterator[dict[str, Any]]:
    """Yield a CephCluster for a new namespace, as a dict that is not stored in the API server."""
    monkeypatch.setenv("K8S_AUTH_KUBECONFIG", str(control_plane.kubeconfig))
    namespace = f"play-{uuid.uuid4().hex[:8]}"
    client = kubernetes_api.Api(namespace)
    client.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    yield {
        "metadata": {"name": "demo", "namespace": namespace, "uid": ""},
        "spec": {"cephVersion": {"image": "quay.io/ceph/ceph:v20.2.5"}},
    }
    client.delete("Namespace", namespace)


def run_play_on_nodes(
    ceph_cluster: dict[str, Any], folder: Path, plane: ControlPlane, **own: Any
) -> Outcome:
    """Run the play for the nodes, as the operator does.

    `own` has the variables of each node. The first word of a variable's name selects a service:
    `budgets_most` belongs to `budgets`.
    """
    variables = {"host_services": sorted({name.partition("_")[0] for name in own}), **own}
    return plays.run_services_play(ceph_cluster, folder, plane, dict.fromkeys(NODES, variables))


def test_the_plays_of_the_namespace_are_made_and_taken_away(
    ceph_cluster: dict[str, Any], control_plane: ControlPlane, tmp_path: Path
) -> None:
    """The play creates the OSDs' disruption budget and the CSI config, then removes the budget."""
    api = kubernetes_api.Api(ceph_cluster["metadata"]["namespace"])
    budgets = {"budgets_draining": "", "budgets_most": 1, "budgets_record": "r"}
    drivers = {"csi_users": False, "csi_record": "r"}
    absent_services = {"crash_state": "absent", "exporter_state": "absent"}
    outcome = run_play_on_nodes(
        ceph_cluster, tmp_path, control_plane, **budgets, **drivers, **absent_services
    )
    assert outcome.failures == ()
    assert outcome.ok
    (budget,) = api.list("PodDisruptionBudget")
    assert (budget["metadata"]["name"], budget["spec"]["maxUnavailable"]) == ("rook-ceph-osd", 1)
    stored = api.get("ConfigMap", "rook-ceph-csi-config") or {}
    (entry,) = json.loads(stored["data"]["csi-cluster-config-json"])
    assert entry["clusterID"] == ceph_cluster["metadata"]["namespace"]
    again = run_play_on_nodes(
        ceph_cluster, tmp_path, control_plane, budgets_state="absent", **absent_services
    )
    assert again.failures == ()
    assert api.list("PodDisruptionBudget") == []


def test_a_play_that_needs_a_user_of_ceph_says_that_there_is_none(
    ceph_cluster: dict[str, Any], control_plane: ControlPlane, tmp_path: Path
) -> None:
    outcome = run_play_on_nodes(ceph_cluster, tmp_path, control_plane, crash_state="present")
    assert not outcome.ok
    assert {failure.task for failure in outcome.failures} == {"Say why there is no key"}
    api = kubernetes_api.Api(ceph_cluster["metadata"]["namespace"])
    assert api.list("Deployment") == []
