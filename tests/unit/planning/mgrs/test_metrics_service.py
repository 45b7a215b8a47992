"""In Kubernetes, the Service of the metrics leads to the port on which the active mgr serves."""

from dataclasses import replace

import pytest

from orchestrator.ansible.arguments import variables
from orchestrator.model.facts import DaemonType
from orchestrator.model.plan import MgrStep
from tests.fakes import facts
from tests.fakes.plans import plan_for


def view_and_plan(manifest_port, served, target):
    view = facts.healthy_cluster()
    urls = {"prometheus": f"http://10.0.0.1:{served}/"} if served else {}
    cluster = replace(view.cluster, mgr=replace(view.cluster.mgr, services=urls))
    view = facts.with_changes(view, cluster=cluster)
    for host in ("store-a", "store-b"):
        view = facts.with_daemon_fields(view, host, DaemonType.MGR, metrics_target=target)
    spec = facts.make_spec(mgr={"count": 2}, monitoring={"port": manifest_port})
    return view, plan_for(spec, view)


@pytest.mark.parametrize(
    ("manifest_port", "served", "target", "new_targets"),
    [
        (9284, 9284, 9283, [9284]),
        (9283, 9283, 9284, [9283]),
        (9283, 9300, 9283, [9300]),  # an option that was set by hand
        (9284, 9284, 9284, []),
        (9284, 9283, 9283, []),  # the edit waits, or is refused
        (9284, 0, 9283, []),  # the module is starting
        (9284, 9284, 0, []),  # hosts have no Service
    ],
)
def test_the_service_follows_and_no_mgr_stops(manifest_port, served, target, new_targets):
    view, plan = view_and_plan(manifest_port, served, target)

    steps = [step for step in plan.steps if isinstance(step, MgrStep) and step.targets]
    extras = [variables.for_step(step, view, facts.OUR_FSID).extra for step in steps]

    assert [extra["ceph_metrics_port"] for extra in extras] == new_targets
    assert all(extra["ceph_pinned"] == ["mgr.a"] for extra in extras)
    assert not any(step.stops for step in steps)


def test_the_way_back_to_the_default_port_does_not_end_before_the_service_has_followed():
    _, plan = view_and_plan(9283, served=0, target=9284)
    assert [(why.code, why.transient) for why in plan.blocked] == [("MgrModuleStarting", True)]
