"""The budgets follow the cluster by themselves, and a quiet cluster costs no look.

The budgets are PodDisruptionBudgets, and a look is one gathering of facts. The facts have osd.0 to
osd.2 on store-a to store-c. The PGs are `CLEAN_PGS`, `DEGRADED_PGS` (degraded) or `BACKFILLING_PGS`
(backfilling). `with_budgets(..., **ACTIVE_SERVICE)` adds budgets that exist; `record` identifies
what was last written.
"""

from types import SimpleNamespace

import pytest

from orchestrator.controller.background import budget_loop
from orchestrator.controller.background.budget_loop import BudgetLoop
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.tokens import Cancellation
from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Failure, Outcome
from orchestrator.planning import budgets
from orchestrator.reconcile.planner import Memory
from orchestrator.stores import StoreError
from tests.fakes import facts as fake
from tests.unit.planning.osds.test_drains import (
    ACTIVE_SERVICE,
    BACKFILLING_PGS,
    CLEAN_PGS,
    DEGRADED_PGS,
    three_osd_facts,
    with_budgets,
)


class Scene:
    """A budget loop with fakes of the API server, Ceph and the runner.

    `looks` counts the gatherings of facts. `written` has, for each write of the budgets, the host
    that drains ("" for none), and "step" for each step that began. `deleted` overrides top-level
    fields of the CephCluster.
    """

    def __init__(self):
        self.spec = {"disruptionManagement": {"managePodBudgets": True}, "mon": {"count": "many"}}
        self.labels, self.record, self.failures = {}, "", ()
        self.now, self.looks, self.written, self.events = 0.0, 0, [], []
        self.deleted = {}
        self.show(three_osd_facts())
        self.dependencies = SimpleNamespace(
            memory=Memory(), on_step=lambda *_: self.written.append("step")
        )
        managed = SimpleNamespace(
            key=ClusterKey("ns", "c"),
            uid="1",
            dependencies=self.dependencies,
            cancellation=Cancellation(),
            stopped=SimpleNamespace(is_set=lambda: True),
            source=SimpleNamespace(connection=self, latest={}),
            child_runner=SimpleNamespace(inner=self, facts=self.facts, apply=self.apply),
        )
        self.loop = BudgetLoop(
            managed=managed,
            write_event=lambda *event: self.events.append(event),
            clock=lambda: self.now,
        )

    def show(self, facts):
        """Make these the facts of the cluster from now on."""
        self.seen = facts

    def get(self, kind, _namespace, _name):
        cluster = {"metadata": {"labels": self.labels}, "spec": self.spec, **self.deleted}
        return {"CephCluster": cluster, "Secret": {"metadata": {}}}.get(kind.name)

    def pulse(self):
        """Return the short summary that the loop asks the mons for."""
        up = sum(osd.up for osd in self.seen.cluster.osds)
        return {"osds": {"num_up_osds": up}, "hosts": {}, **self.seen.cluster.status}

    def facts(self, _question):
        self.looks += 1
        return with_budgets(self.seen, **ACTIVE_SERVICE, record=self.record)

    def apply(self, variables):
        if not self.failures:
            host_vars = variables.hosts["store-a"]
            self.record = host_vars["budgets_record"]
            self.written.append(host_vars["budgets_draining"])
        return Outcome(ok=not self.failures, run="", playbook="", failures=self.failures)


@pytest.fixture
def scene():
    """Return the scene after the loop has looked once and written the first budgets."""
    new_scene = Scene()
    new_scene.loop.update_budgets()
    assert new_scene.written == [""], "an error in another field does not hold the budgets up"
    return new_scene


def test_only_a_change_that_matters_costs_a_look(scene):
    scrubbing = {"state_name": "active+clean+scrubbing", "count": 9}
    scene.show(three_osd_facts(pgs={**CLEAN_PGS, "pgs_by_state": [scrubbing]}))
    scene.loop.update_budgets()
    assert scene.looks == 1

    scene.show(three_osd_facts(1, pgs=DEGRADED_PGS))
    scene.loop.update_budgets()
    scene.show(three_osd_facts(pgs=BACKFILLING_PGS))
    scene.loop.update_budgets()
    assert (scene.looks, scene.written) == (3, ["", "store-b", ""])


def test_a_wake_and_the_time_of_a_drain_bring_a_look(scene):
    """Facts are gathered after a wake, and again after a minute while a host drains."""
    scene.show(three_osd_facts(1, pgs=DEGRADED_PGS))
    scene.loop.update_budgets()
    scene.loop.wake()
    scene.loop.update_budgets()
    scene.now += 60
    scene.loop.update_budgets()
    assert scene.looks == 4


def test_a_failed_write_is_told_and_tried_again(scene):
    scene.show(three_osd_facts(1, pgs=DEGRADED_PGS))
    scene.failures = (Failure(host="n", task="", message="forbidden"),)
    with pytest.raises(StoreError, match="forbidden"):
        scene.loop.update_budgets()
    assert scene.events[0][3] == "the disruption budgets are outdated: forbidden"

    scene.failures = ()
    scene.loop.update_budgets()
    assert scene.written == ["", "store-b"]


def test_the_budgets_are_true_before_an_osd_restarts(scene):
    scene.loop.start()
    scene.show(three_osd_facts(1, pgs=DEGRADED_PGS))
    scene.dependencies.on_step(None, SimpleNamespace(stops=("osd.1",), changes=()))
    assert scene.written == ["", "store-b", "step"]
    assert scene.dependencies.memory.has_budget_loop


def test_a_cluster_with_the_label_is_left_alone(scene):
    scene.labels = {"ceph.rook.io/do-not-reconcile": ""}
    scene.show(three_osd_facts(1, pgs=DEGRADED_PGS))
    scene.loop.wake()
    scene.loop.update_budgets()
    assert scene.looks == 1


def test_a_cordon_cancels_only_the_restart_of_a_daemon_on_that_node(scene):
    managed = scene.loop.managed
    scene.loop.start()
    change = SimpleNamespace(stops="mon.c", host="store-c")
    scene.dependencies.on_step(None, SimpleNamespace(stops=("mon.c",), changes=(change,)))
    ManagedCluster.cancel_restart_on_node(managed, "store-a")
    assert not managed.cancellation.canceled()
    ManagedCluster.cancel_restart_on_node(managed, "store-c")
    assert managed.cancellation.token.reason == "the node store-c was cordoned"


@pytest.mark.parametrize(
    ("flags", "reasons"), [({"store-a": ("noout",)}, []), ({}, ["noout of store-a was unset"])]
)
def test_the_noout_of_a_drained_node_comes_back(scene, flags, reasons):
    scene.show(three_osd_facts(0, pgs=DEGRADED_PGS, cordoned=["store-a"], osd_flags=flags))
    scene.loop.update_budgets()
    notes = {"draining": "store-a", "noout": "true"}
    drained_facts = with_budgets(scene.seen, **ACTIVE_SERVICE, record=scene.record, notes=notes)
    spec = fake.make_spec(disruptionManagement={"managePodBudgets": True})
    steps = budgets.plan(spec, drained_facts).steps
    assert [change.reason for step in steps for change in step.changes] == reasons


def test_the_budgets_follow_while_a_deletion_is_blocked_and_not_otherwise(scene):
    scene.deleted = {"metadata": {"deletionTimestamp": "2030-01-02T03:04:05Z"}}
    scene.show(three_osd_facts(1, pgs=DEGRADED_PGS))
    scene.loop.wake()
    scene.loop.update_budgets()
    assert scene.written == [""]

    scene.deleted["status"] = {"conditions": [{"type": "DeletionIsBlocked", "status": "True"}]}
    scene.now += 10
    scene.loop.update_budgets()
    assert scene.written == ["", "store-b"]


def test_a_new_cluster_gets_its_budgets_without_being_woken(monkeypatch):
    scene = Scene()
    owns = iter([False, True])
    monkeypatch.setattr(budget_loop, "owns_ceph_cluster", lambda *_: next(owns))
    scene.loop.update_budgets()
    assert scene.written == []
    scene.now += budget_loop.FAILURE_SECONDS
    scene.loop.update_budgets()
    assert scene.written == [""]
