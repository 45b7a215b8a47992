"""A preview combines the resources in a manifest with the resources in Kubernetes."""

from dataclasses import fields, replace
from unittest.mock import Mock

import pytest

from orchestrator.kinds.table import CHILDREN
from orchestrator.model.daemons.upgrade import Upgrade
from orchestrator.model.facts import DaemonType
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import ObjectStep, Plan, Reason
from orchestrator.model.spec.base import Section
from orchestrator.shared.well_known import DO_NOT_RECONCILE
from orchestrator.workstation import on_nodes
from orchestrator.workstation.on_hosts import Workstation
from orchestrator.workstation.on_nodes import KubernetesWorkstation
from tests.fakes.clusters import make_ceph_cluster


def test_a_resource_from_the_manifest_keeps_its_stored_key_generation():
    edited = Child(key=ObjectKey("CephClient", "rook-ceph", "app"), spec=Section(), source="file")
    stored = replace(edited, source="server", cephx_status={"keyGeneration": 2})

    (merged,) = on_nodes._merged_children_lister(lambda _: (stored,), (edited,))(
        make_ceph_cluster()
    )

    assert (merged.source, merged.cephx_status) == ("file", {"keyGeneration": 2})


def test_a_run_repeats_its_pass_until_the_daemons_of_a_resource_serve():
    run = Mock()
    run.interruption.event.is_set.return_value = False
    # Each pass returns the seconds until the next one is due.
    run.object_passes.run.side_effect = [1.0, 10.0, 600.0]  # a second daemon is due, starts, serves
    phases = ("Ready", "Progressing", "Ready")
    run.object_passes.objects.found.side_effect = [
        [Mock(phase=phase, ready=phase == "Ready")] for phase in phases
    ]

    assert KubernetesWorkstation._reconcile_children(run, 600) == ()
    assert run.object_passes.run.call_count == 3


LABELED = {"metadata": {"labels": {DO_NOT_RECONCILE: "true"}}}


def stored_resource(kind, name, raw):
    child = Child(key=ObjectKey(kind.name, "rook-ceph", name), spec=Section())
    return Mock(kind=kind, child=child, raw=raw, problems="", deleting=False)


def station_with(monkeypatch, cluster_object, resources, blocked=()):
    """Return a workstation whose planner has a change and a notice for each resource it gets."""

    def plan(workstation):
        names = [child.key.name for child in workstation.dependencies.children(None)]
        step = Mock(changes=[Mock(subject=name) for name in names])
        notices = tuple(Reason(code="MdsNoStandby", message=name) for name in names)
        return Plan(steps=(step,), notices=notices, blocked=blocked), None

    monkeypatch.setattr(Workstation, "plan", plan)
    monkeypatch.setattr(Workstation, "dry_run", lambda workstation: plan(workstation)[0].changes)
    parts = {part.name: Mock() for part in fields(KubernetesWorkstation) if part.init}
    station = KubernetesWorkstation(**parts)
    station.managed.source.read.return_value = cluster_object
    station.managed.statuses.get.return_value = {}
    station.object_passes.objects.found.return_value = resources
    station.dependencies.children = lambda _cluster: tuple(each.child for each in resources)
    return station


@pytest.mark.parametrize("kind", CHILDREN, ids=lambda kind: kind.name)
def test_a_plan_has_nothing_of_a_paused_resource_but_its_name(monkeypatch, kind):
    resources = [stored_resource(kind, "paused", LABELED), stored_resource(kind, "other", {})]
    reference = Reason(code="ObjectNotReady", message="missing", missing=((kind.name, "paused"),))
    station = station_with(monkeypatch, {}, resources, (reference,))

    plan, _ = station.plan()

    assert [change.subject for change in (*plan.changes, *station.dry_run())] == ["other"] * 2
    assert [notice.code for notice in plan.notices] == ["MdsNoStandby", "NotReconciled"]
    assert "paused is not in this plan: it has the label" in plan.notices[1].message
    assert "paused, which has the label" in plan.blocked[0].message
    assert len(station.dependencies.children(None)) == len(resources)


def test_the_plan_of_a_paused_cluster_has_no_steps(monkeypatch):
    station = station_with(monkeypatch, LABELED, [stored_resource(CHILDREN[0], "images", {})])

    plan, _ = station.plan()

    assert (plan.steps, plan.notices, station.dry_run()) == ((), (), ())
    assert [reason.code for reason in plan.blocked] == ["NotReconciled"]
    assert [change.subject for change in plan.postponed] == ["images"]


@pytest.mark.parametrize(("stage", "waits"), [(DaemonType.OSD, False), (DaemonType.RGW, True)])
def test_health_err_holds_the_stages_of_the_resources(monkeypatch, stage, waits):
    station = station_with(monkeypatch, {}, [])
    errors = {"OSD_SCRUB_ERRORS": {"severity": "HEALTH_ERR"}}
    station.managed.statuses.get.return_value = {"ceph": {"details": errors}}
    upgrade = Upgrade(sources=("18.2.7",), target="20.2.5", parts=(), current=stage)
    planned = Plan(steps=(Mock(spec=ObjectStep),), upgrade=upgrade)
    monkeypatch.setattr(Workstation, "plan", lambda _: (planned, None))

    plan, _ = station.plan()

    assert bool(plan.upgrade.blockers) is waits
    (reason,) = plan.blocked if waits else plan.notices
    assert "OSD_SCRUB_ERRORS" in reason.message
