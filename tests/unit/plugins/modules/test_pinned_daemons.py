"""Test the repair of a daemon that must keep its version, from the facts to the module and back.

The daemon is deployed with the image `OLD`, and the CephCluster then asks for `NEW`. A daemon's
`record` is its config hash.
"""

import copy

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
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_kubernetes_daemon

from tests.fakes import api_server
from tests.fakes.deployments import FSID
from tests.unit.plugins.modules.test_ceph_kubernetes_daemon import GATEWAYS, MDS, MON, RAW, STORE

OLD, NEW = "quay.io/ceph/ceph:v19.2.3", "quay.io/ceph/ceph:v20.2.4"
SPEC = {"disruptionManagement": {"managePodBudgets": True}, "dashboard": {"enabled": True}}
MGR = {"type": "mgr", "id": "a", "record": "r1"}
NFS_SERVER = {"cluster": "shares", "port": 2049, "log_level": "NIV_INFO", "principal": ""}
NFS = {
    "type": "nfs",
    "id": "shares.a",
    "record": "r1",
    "object": {"kind": "CephNFS", "name": "shares", "uid": "u-9", "server": NFS_SERVER},
}
MIRROR = {
    "type": "rbd-mirror",
    "id": "a",
    "record": "r1",
    "object": {"kind": "CephRBDMirror", "name": "mirror", "uid": "u-6"},
}
ON_PORT_81 = {
    **GATEWAYS,
    "record": "r2",
    "object": {**GATEWAYS["object"], "gateway": {"instances": 3, "port": 81, "secure_port": 0}},
}


class Upgrade:
    """A namespace with one daemon, whose turn in the upgrade has not come."""

    def __init__(self, server, run_module, daemon):
        self.server, self._run_module, self._daemon = server, run_module, daemon
        self.spec = {**SPEC, "cephVersion": {"image": OLD}}
        self._run(daemon)
        self.spec["cephVersion"] = {"image": NEW}

    def _run(self, daemon, **more):
        given = {"cluster": {**RAW, "spec": self.spec}, "node": "node-1", "fsid": FSID, "wait": 0}
        return self._run_module(ceph_kubernetes_daemon, daemons=[daemon], **given, **more)

    def update(self):
        return self._run(self._daemon)["actions"]

    def repair(self, edited=None, **more):
        name = f"{self._daemon['type']}.{self._daemon['id']}"
        return self._run(edited or self._daemon, pinned=[name], **more)["actions"]

    def _all(self, kind):
        return {name: body for (of, name), body in self.server.objects.items() if of == kind}

    @property
    def deployment(self):
        (deployment,) = self._all("Deployment").values()
        return deployment

    def facts(self):
        """Return the daemon's `restorable` and `scaled_down`."""
        report = self.report()
        return report.get("restorable", []), report.get("scaled_down", False)

    def report(self):
        snapshot = kubernetes_daemons.Snapshot(
            cluster=kubernetes_cluster.parse({**RAW, "spec": self.spec}),
            identity=kubernetes_identity.Identity(fsid=FSID),
            mons=kubernetes_identity.MonMap(),
            deployments=[self.deployment],
            services=self._all("Service"),
            budgets=self._all("PodDisruptionBudget"),
            maps=frozenset(self._all("ConfigMap")) | kubernetes_daemons.Snapshot.maps,
        )
        (report,) = kubernetes_daemons.list_on_node(snapshot, "node-1", first=True)
        return report


@pytest.fixture
def upgrade_of(monkeypatch, run_module):
    return lambda daemon: Upgrade(api_server.connect(monkeypatch), run_module, daemon)


@pytest.mark.parametrize(
    ("daemon", "kind", "name"),
    [
        (GATEWAYS, "Service", STORE),
        (GATEWAYS, "ConfigMap", f"{STORE}-mime-types"),
        (NFS, "Service", "rook-ceph-nfs-shares-a"),
        (NFS, "ConfigMap", "rook-ceph-nfs-shares-a"),
        (MDS, "PodDisruptionBudget", "rook-ceph-mds-files"),
        (MGR, "Service", "rook-ceph-mgr-dashboard"),
        (MON, "PodDisruptionBudget", "rook-ceph-mon-pdb"),
    ],
)
def test_a_deleted_object_comes_back_and_the_deployment_stays(upgrade_of, daemon, kind, name):
    upgrade = upgrade_of(daemon)
    before = copy.deepcopy(upgrade.deployment)
    del upgrade.server.objects[kind, name]
    assert upgrade.facts() == ([f"{kind} {name}: missing"], False)

    assert upgrade.repair() == [f"create {kind} {name}"]

    assert (upgrade.deployment, upgrade.facts()) == (before, ([], False))


@pytest.mark.parametrize("daemon", [MON, MGR, GATEWAYS, NFS, MDS, MIRROR], ids=lambda d: d["type"])
def test_a_deployment_gets_back_its_replicas_and_nothing_else(upgrade_of, daemon):
    upgrade = upgrade_of(daemon)
    before = copy.deepcopy(upgrade.deployment)
    upgrade.deployment["spec"]["replicas"] = 0
    assert upgrade.facts() == ([], True)

    upgrade.repair()

    assert (upgrade.deployment["spec"], upgrade.facts()) == (before["spec"], ([], False))
    assert upgrade.deployment["metadata"]["labels"] == before["metadata"]["labels"]


def test_an_edit_of_the_store_reaches_neither_the_service_nor_the_replicas(upgrade_of):
    upgrade = upgrade_of(GATEWAYS)
    upgrade.deployment["spec"]["replicas"] = 0
    del upgrade.server.objects["Service", STORE]
    assert upgrade.repair(ON_PORT_81) == [f"change Deployment {STORE}-a"]
    assert upgrade.deployment["spec"]["replicas"] == 2


def edit_the_dashboard(upgrade):
    upgrade.spec["dashboard"] = {"enabled": True, "port": 9000}
    del upgrade.server.objects["Service", "rook-ceph-mgr-dashboard"]


def leave_older_pods(upgrade):
    upgrade.deployment["status"] = {"replicas": 3, "updatedReplicas": 1}
    del upgrade.server.objects["Service", STORE]


def edit_the_image_and_scale_down(upgrade):
    upgrade.deployment["spec"]["template"]["spec"]["containers"][0]["image"] = NEW
    upgrade.deployment["spec"]["replicas"] = 0


@pytest.mark.parametrize(
    ("daemon", "damage"),
    [
        (MGR, edit_the_dashboard),
        (GATEWAYS, leave_older_pods),
        (GATEWAYS, edit_the_image_and_scale_down),
    ],
)
def test_what_is_not_safe_is_neither_offered_nor_done(upgrade_of, daemon, damage):
    upgrade = upgrade_of(daemon)
    damage(upgrade)
    assert (upgrade.facts(), upgrade.repair()) == (([], False), [])


@pytest.mark.parametrize("edit", [{}, {"priorityClassNames": {"mgr": "high"}}])
def test_the_service_of_the_metrics_gets_another_target_and_the_pod_stays(upgrade_of, edit):
    upgrade = upgrade_of(MGR)
    before = copy.deepcopy(upgrade.deployment)
    upgrade.spec |= {"monitoring": {"port": 9284}, **edit}
    assert upgrade.report()["metrics_target"] == 9283

    assert upgrade.repair(metrics_port=9284) == ["change Service rook-ceph-mgr"]

    (port,) = upgrade.server.objects["Service", "rook-ceph-mgr"]["spec"]["ports"]
    assert (port["port"], port["targetPort"], upgrade.deployment) == (9283, 9284, before)
    assert (upgrade.report()["metrics_target"], upgrade.report()["drifted"]) == (9284, [])


def test_other_work_on_a_mgr_keeps_the_target_of_the_metrics(upgrade_of):
    upgrade = upgrade_of(MGR)
    upgrade.repair(metrics_port=9284)
    upgrade.spec |= {"cephVersion": {"image": OLD}, "monitoring": {"port": 6800}}
    assert upgrade.update() == []

    (port,) = upgrade.server.objects["Service", "rook-ceph-mgr"]["spec"]["ports"]
    port["targetPort"] = 1
    upgrade.update()

    (port,) = upgrade.server.objects["Service", "rook-ceph-mgr"]["spec"]["ports"]
    assert port["targetPort"] == 9284
