"""Test that the earlier manifest brings back what a failed edit wrote beside a Deployment.

Each test deploys a daemon, and then applies an edit whose Deployment is refused or must wait. After
that the module runs with the earlier manifest only if the facts ask for it, as in a real run.
"""

import copy
from dataclasses import dataclass, field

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
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.startup import (
    next_pod,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views import kubernetes_view
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import (
    ceph_kubernetes_daemon,
    ceph_kubernetes_service,
)

from tests.fakes import api_server
from tests.fakes.deployments import FSID
from tests.unit.plugins.modules.test_ceph_kubernetes_daemon import (
    GATEWAYS,
    MDS,
    MON,
    RAW,
    nfs_server,
)

SPEC = {
    **RAW["spec"],
    "disruptionManagement": {"managePodBudgets": True},
    "dashboard": {"enabled": True},
}
MGR = {"type": "mgr", "id": "a", "record": "r1"}
ROLLED_OUT = {"observedGeneration": 99, "updatedReplicas": 1, "replicas": 1, "availableReplicas": 1}
BUDGETS = {"name": "budgets", "record": "b1", "settings": {"most": 1}}
NEW_POD = {"priorityClassName": "high"}


def owned(daemon, record, staying, **fields):
    return {
        **daemon,
        "record": record,
        "object": {**daemon["object"], "staying": staying, **fields},
    }


def gateways(record, staying=1, **fields):
    gateway = {**GATEWAYS["object"]["gateway"], **fields}
    settings = {} if record == "r1" else NEW_POD
    return owned(GATEWAYS, record, staying, gateway=gateway, settings=settings)


@dataclass
class Edit:
    """A daemon before and after the edit, and the fields that it changes in the CephCluster."""

    before: dict
    after: dict
    spec: dict = field(default_factory=dict)


EDITS = {
    "dashboard port": Edit(MGR, MGR, {"dashboard": {"enabled": True, "port": 9000}}),
    "dashboard TLS": Edit(MGR, MGR, {"dashboard": {"enabled": True, "ssl": True}}),
    "dashboard off": Edit(MGR, MGR, {"dashboard": {"enabled": False}}),
    "RGW port": Edit(gateways("r1"), gateways("r2", port=81)),
    "RGW Service annotation": Edit(
        gateways("r1", service={"annotations": {"dns": "s3.example.com"}}), gateways("r2")
    ),
    "RGW Service label": Edit(gateways("r1"), gateways("r2", service={"labels": {"a": "b"}})),
    "first RGW budget": Edit(gateways("r1", 0, instances=1), gateways("r2", 1)),
    "other RGW budget": Edit(gateways("r1", 1), gateways("r2", 2, instances=3)),
    "no RGW budget": Edit(gateways("r1", 1), gateways("r2", 0, instances=1)),
    "first MDS budget": Edit(owned(MDS, "r1", 0), owned(MDS, "r2", 1, settings=NEW_POD)),
    "other MDS budget": Edit(owned(MDS, "r1", 1), owned(MDS, "r2", 2, settings=NEW_POD)),
    "NFS port": Edit(nfs_server(2049), nfs_server(2050)),
    "five mons": Edit(MON, MON, {"mon": {"count": 5}, "priorityClassNames": {"mon": "high"}}),
}


class Namespace:
    """A fake API server with one daemon."""

    def __init__(self, monkeypatch, run_module, daemon):
        self.server, self._run_module = api_server.connect(monkeypatch), run_module
        self._daemon = daemon
        self.apply(daemon)
        self._apply_budgets()
        self.deployment["status"] = ROLLED_OUT

    def apply(self, daemon, **spec):
        staying = daemon.get("object", {}).get("staying")
        return self._run_module(
            ceph_kubernetes_daemon,
            cluster={**RAW, "spec": SPEC | spec},
            node="node-1",
            fsid=FSID,
            wait=0,
            daemons=[daemon],
            descriptions={daemon["record"]: {"staying": str(staying)}} if staying else {},
        )

    def _apply_budgets(self):
        given = {"cluster": {**RAW, "spec": SPEC}, "node": "node-1", "services": [BUDGETS]}
        assert not self._run_module(ceph_kubernetes_service, **given).get("failed")

    @property
    def deployment(self):
        (body,) = (body for key, body in self.server.objects.items() if key[0] == "Deployment")
        return body

    def contents(self):
        """Return what each object means to its users."""
        contents = {}
        for key, body in copy.deepcopy(self.server.objects).items():
            annotations = body["metadata"].get("annotations") or {}
            annotations.pop(kubernetes_cluster.APPLIED, None)
            labels = body["metadata"].get("labels") or {}
            contents[key] = (labels, annotations, body.get("spec"), body.get("data"))
        return contents

    def drift(self):
        """Return what the facts say about the daemon, and about the budgets of the cluster."""
        cluster = kubernetes_cluster.parse({**RAW, "spec": SPEC})
        objects = kubernetes_view.Objects(cluster, kubernetes_api.Api(cluster.namespace))
        snapshot = kubernetes_daemons.Snapshot(
            cluster=cluster,
            identity=kubernetes_identity.Identity(fsid=FSID),
            mons=kubernetes_identity.MonMap(),
            deployments=objects.deployments,
            services=objects.services,
            budgets=objects.budgets,
            drains=objects.drains,
            maps=objects.maps | kubernetes_daemons.Snapshot.maps,
            nfs_ports=objects.nfs_ports,
        )
        (daemon,) = kubernetes_daemons.list_on_node(snapshot, "node-1", first=True)
        services = kubernetes_view.service_facts(snapshot, "node-1", first=True)
        (budgets,) = (service for service in services if service["name"] == "budgets")
        return daemon["drifted"], budgets["drifted"]

    def undo(self):
        of_daemon, of_budgets = self.drift()
        if of_daemon:
            self.apply(self._daemon)
        if of_budgets:
            self._apply_budgets()


def refuse(*_arguments, **_options):
    raise kubernetes_api.KubernetesError("refused")


@pytest.mark.parametrize("obstacle", ["turn", "next pod", "API server"])
@pytest.mark.parametrize("edit", EDITS.values(), ids=EDITS)
def test_the_earlier_manifest_brings_back_each_object(monkeypatch, run_module, edit, obstacle):
    def ensure(api, body, **options):
        return refuse() if body["kind"] == "Deployment" else real_ensure(api, body, **options)

    real_ensure = kubernetes_api.Api.ensure
    namespace = Namespace(monkeypatch, run_module, edit.before)
    before = namespace.contents()
    assert namespace.drift() == ([], [])
    with monkeypatch.context() as patch:
        require_start = refuse if obstacle == "next pod" else lambda *_: None
        patch.setattr(next_pod.NextPods, "require_start", require_start)
        if obstacle == "API server":
            patch.setattr(kubernetes_api.Api, "ensure", ensure)
        # The spec of a mgr's pod must differ too, or else nothing could be refused.
        spec = {"priorityClassNames": {"mgr": "high"}, **edit.spec}
        result = namespace.apply({**edit.after, "restart": obstacle != "turn"}, **spec)
    assert result.get("waiting") or "refused" in result["msg"]

    namespace.undo()

    assert namespace.contents() == before
    assert namespace.drift() == ([], [])


def test_an_edit_of_a_service_that_succeeds_leaves_nothing_to_do(monkeypatch, run_module):
    monkeypatch.setattr(next_pod.NextPods, "require_start", lambda *_: None)
    monkeypatch.setattr(ceph_kubernetes_daemon.kubernetes_desired, "is_rolled_out", lambda _: True)
    edit = EDITS["RGW Service label"]
    namespace = Namespace(monkeypatch, run_module, edit.before)

    namespace.apply(edit.after)

    assert namespace.drift() == ([], [])
    assert namespace.apply(edit.after)["actions"] == []


@pytest.mark.parametrize(
    ("line", "is_repaired"),
    [("NFS_Port = 2050;", True), ("NFS_Port = 2049; # ", False), ("", False)],
)
def test_an_nfs_config_that_is_ahead_is_repaired_without_a_new_pod(
    monkeypatch, run_module, line, is_repaired
):
    namespace = Namespace(monkeypatch, run_module, nfs_server(2049))
    before = namespace.contents()
    data = namespace.server.find("ConfigMap", "rook-ceph-nfs-shares-a")["data"]
    data["config"] = data["config"].replace("NFS_Port = 2049;", line)

    namespace.undo()

    assert (namespace.contents() == before) is is_repaired
    assert namespace.drift() == ([], [])
