"""The budgets follow the cluster by themselves, and a quiet cluster costs no look."""

from types import SimpleNamespace

import pytest

from orchestrator.controller.background.budget_loop import BudgetLoop
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.tokens import Cancellation
from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Failure, Outcome
from orchestrator.planning import budgets
from orchestrator.reconcile.planner import Memory
from orchestrator.stores import StoreError
from tests.fakes import facts as fake
from tests.unit.planning.osds.test_drains import CLEAN, MADE, MOVING, WEAK, room, with_budgets


class Scene:
    def __init__(self):
        self.spec = {"disruptionManagement": {"managePodBudgets": True}, "mon": {"count": "many"}}
        self.labels, self.record, self.failures = {}, "", ()
        self.now, self.looks, self.written, self.events = 0.0, 0, [], []
        self.deleted = {}
        self.show(room())
        self.world = SimpleNamespace(
            memory=Memory(), on_step=lambda *_: self.written.append("step")
        )
        managed = SimpleNamespace(
            key=ClusterKey("ns", "c"),
            uid="1",
            world=self.world,
            cancellation=Cancellation(),
            stopped=SimpleNamespace(is_set=lambda: True),
            source=SimpleNamespace(connection=self, latest={}),
            child_runner=SimpleNamespace(inner=self, facts=self.facts, apply=self.apply),
        )
        self.loop = BudgetLoop(
            managed=managed, tell=lambda *told: self.events.append(told), clock=lambda: self.now
        )

    def show(self, facts):
        self.seen = facts

    def get(self, kind, _namespace, _name):
        cluster = {"metadata": {"labels": self.labels}, "spec": self.spec, **self.deleted}
        return {"CephCluster": cluster, "Secret": {"metadata": {}}}.get(kind.name)

    def pulse(self):
        up = sum(osd.up for osd in self.seen.cluster.osds)
        return {"osds": {"num_up_osds": up}, "hosts": {}, **self.seen.cluster.status}

    def facts(self, _question):
        self.looks += 1
        return with_budgets(self.seen, **MADE, record=self.record)

    def apply(self, variables):
        if not self.failures:
            given = variables.hosts["store-a"]
            self.record = given["budgets_record"]
            self.written.append(given["budgets_draining"])
        return Outcome(ok=not self.failures, run="", playbook="", failures=self.failures)


@pytest.fixture
def scene():
    made = Scene()
    made.loop.follow()
    assert made.written == [""], "an error in another field does not hold the budgets up"
    return made


def test_only_a_change_that_matters_costs_a_look(scene):
    scrubbing = {"state_name": "active+clean+scrubbing", "count": 9}
    scene.show(room(pgs={**CLEAN, "pgs_by_state": [scrubbing]}))
    scene.loop.follow()
    assert scene.looks == 1

    scene.show(room(1, pgs=WEAK))
    scene.loop.follow()
    scene.show(room(pgs=MOVING))
    scene.loop.follow()
    assert (scene.looks, scene.written) == (3, ["", "store-b", ""])


def test_a_wake_and_the_time_of_a_drain_bring_a_look(scene):
    scene.show(room(1, pgs=WEAK))
    scene.loop.follow()
    scene.loop.wake()
    scene.loop.follow()
    scene.now += 60
    scene.loop.follow()
    assert scene.looks == 4


def test_a_failed_write_is_told_and_tried_again(scene):
    scene.show(room(1, pgs=WEAK))
    scene.failures = (Failure(host="n", task="", message="forbidden"),)
    with pytest.raises(StoreError, match="forbidden"):
        scene.loop.follow()
    assert "budgets are outdated" in scene.events[0][3]

    scene.failures = ()
    scene.loop.follow()
    assert scene.written == ["", "store-b"]


def test_the_budgets_are_true_before_an_osd_restarts(scene):
    scene.loop.start()
    scene.show(room(1, pgs=WEAK))
    scene.world.on_step(None, SimpleNamespace(stops=("osd.1",), changes=()))
    assert scene.written == ["", "store-b", "step"]
    assert scene.world.memory.has_budget_loop


def test_a_cluster_with_the_label_is_left_alone(scene):
    scene.labels = {"ceph.rook.io/do-not-reconcile": ""}
    scene.show(room(1, pgs=WEAK))
    scene.loop.wake()
    scene.loop.follow()
    assert scene.looks == 1


def test_a_cordon_cancels_only_the_restart_of_a_daemon_on_that_node(scene):
    managed = scene.loop.managed
    scene.loop.start()
    change = SimpleNamespace(stops="mon.c", host="store-c")
    scene.world.on_step(None, SimpleNamespace(stops=("mon.c",), changes=(change,)))
    ManagedCluster.cordoned(managed, "store-a")
    assert not managed.cancellation.canceled()
    ManagedCluster.cordoned(managed, "store-c")
    assert managed.cancellation.token.reason == "the node store-c was cordoned"


@pytest.mark.parametrize(
    ("flags", "reasons"), [({"store-a": ("noout",)}, []), ({}, ["noout of store-a was unset"])]
)
def test_the_noout_of_a_drained_node_comes_back(scene, flags, reasons):
    scene.show(room(0, pgs=WEAK, cordoned=["store-a"], osd_flags=flags))
    scene.loop.follow()
    notes = {"draining": "store-a", "noout": "true"}
    seen = with_budgets(scene.seen, **MADE, record=scene.record, notes=notes)
    spec = fake.spec(disruptionManagement={"managePodBudgets": True})
    steps = budgets.plan(spec, seen).steps
    assert [change.reason for step in steps for change in step.changes] == reasons


def test_the_budgets_follow_while_a_deletion_is_blocked_and_not_otherwise(scene):
    scene.deleted = {"metadata": {"deletionTimestamp": "2030-01-02T03:04:05Z"}}
    scene.show(room(1, pgs=WEAK))
    scene.loop.wake()
    scene.loop.follow()
    assert scene.written == [""]

    scene.deleted["status"] = {"conditions": [{"type": "DeletionIsBlocked", "status": "True"}]}
    scene.now += 10
    scene.loop.follow()
    assert scene.written == ["", "store-b"]
