"""An OSD that Ceph doesn't need any more: what is reported about it, and what is removed.

The modules talk to a real API server, but no pod runs. The reports never include `node-gone`, so an
OSD there has lost its node.
"""

import time
import uuid
from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    daemons as kubernetes_daemons,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    identity as kubernetes_identity,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views import kubernetes_view
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_kubernetes_daemon

from lab.kubernetes.plane import ControlPlane
from orchestrator.ansible.results.facts import Member, build_facts
from orchestrator.model.facts import Facts, Osd
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.outcome import Outcome
from orchestrator.planning.osds import osd_removal
from tests.fakes import facts

pytestmark = pytest.mark.kubernetes

HOUR = 3600.0


@pytest.fixture
def ceph_cluster(
    control_plane: ControlPlane, monkeypatch: pytest.MonkeyPatch
) -> Iterator[dict[str, Any]]:
    """Yield the manifest of a CephCluster, in a new namespace."""
    monkeypatch.setenv("K8S_AUTH_KUBECONFIG", str(control_plane.kubeconfig))
    namespace = f"spare-{uuid.uuid4().hex[:8]}"
    client = kubernetes_api.Api(namespace)
    client.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    spec = {"cephVersion": {"image": "quay.io/ceph/ceph:v20.2.5"}}
    yield {"metadata": {"name": "demo", "namespace": namespace}, "spec": spec}
    client.delete("Namespace", namespace)


def run_daemon_module(ceph_cluster: dict[str, Any], node: str, **more: Any) -> dict[str, Any]:
    """Run the daemon module for osd.0 on `node`. `more` adds to the OSD's description."""
    osd_description = {
        "type": "osd",
        "id": 0,
        "before_start": [],
        "about": {"uuid": facts.osd_uuid(0)},
        **more,
    }
    parameters = {
        "cluster": ceph_cluster,
        "node": node,
        "fsid": str(facts.OUR_FSID),
        "conf": {},
        "daemons": [osd_description],
        "files": [],
        "wait": 0.0,
    }
    return ceph_kubernetes_daemon._reconcile(parameters, check=False)


def node_reports(ceph_cluster: dict[str, Any], *nodes: str, later: float = 0.0) -> dict[str, Any]:
    """Return the fact reports of all ready nodes, as if collected `later` seconds from now."""
    cluster = kubernetes_cluster.parse(ceph_cluster)
    objects = kubernetes_view.Objects(cluster, kubernetes_api.Api(cluster.namespace))
    snapshot = kubernetes_daemons.Snapshot(
        cluster=cluster,
        identity=kubernetes_identity.Identity(fsid=str(facts.OUR_FSID)),
        mons=kubernetes_identity.MonMap(),
        deployments=objects.deployments,
        now=time.time() + later,
    )
    return {
        name: {
            "host": {
                **kubernetes_view.node_facts(snapshot, name, {"first": not index}, {}),
                **kubernetes_view.cluster_wide_facts(snapshot, nodes, first=not index),
            },
            "cluster": None,
        }
        for index, name in enumerate(nodes)
    }


def planned_removals(
    ceph_cluster: dict[str, Any], *nodes: str, later: float = 0.0
) -> list[tuple[str, str]]:
    """Return the id and host of each OSD that the plan removes, `later` seconds from now.

    Ceph reports osd.0 as down, out and safe to destroy.
    """
    outcome = Outcome(
        ok=True, run="", playbook="", reports=node_reports(ceph_cluster, *nodes, later=later)
    )
    hosts = build_facts([Member(name=HostName(name), pods=True) for name in nodes], outcome).hosts
    osd = Osd(id=OsdId(0), uuid=facts.osd_uuid(0), up=False)
    cluster_facts = Facts(
        hosts=hosts, cluster=facts.ceph_state(osds=(osd,), safe_to_destroy=(osd.id,))
    )
    context = facts.planner_context(cluster_facts, removeOSDsIfOutAndSafeToRemove=True)
    steps = osd_removal.steps(context)
    return [(osd_daemon.id, str(osd_daemon.host)) for step in steps for osd_daemon in step.daemons]


@pytest.mark.parametrize("node", ["node-a", "node-gone"])
def test_only_its_deployment_is_removed_and_only_after_an_hour(
    ceph_cluster: dict[str, Any], node: str
) -> None:
    api = kubernetes_api.Api(ceph_cluster["metadata"]["namespace"])
    run_daemon_module(ceph_cluster, node)
    assert [body["metadata"]["name"] for body in api.list("Deployment")] == ["rook-ceph-osd-0"]
    before = {body["metadata"]["name"] for body in (*api.list("Secret"), *api.list("ConfigMap"))}

    assert planned_removals(ceph_cluster, "node-a", "node-b") == []
    assert planned_removals(ceph_cluster, "node-a", "node-b", later=HOUR) == [("0", "node-a")]

    assert run_daemon_module(ceph_cluster, "node-a", state="absent", data="keep")["changed"]
    assert api.list("Deployment") == []
    after = {body["metadata"]["name"] for body in (*api.list("Secret"), *api.list("ConfigMap"))}
    assert after == before
