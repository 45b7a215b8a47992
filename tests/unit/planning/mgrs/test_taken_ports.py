"""A web module of the mgr stays as it is while another program has its new port."""

from dataclasses import replace

import pytest

from orchestrator.model.daemons import mgr_report
from orchestrator.model.facts import DaemonType, HeldPort, Setting
from orchestrator.planning.mgrs import mgrs
from tests.fakes import facts
from tests.fakes.plans import plan_for

EDITS = [{"monitoring": {"port": 9300}}, {"dashboard": {"enabled": True, "port": 9300}}]


def plan_with(edit, held, host_name="store-b"):
    healthy = facts.healthy_cluster()
    host = replace(healthy.hosts[host_name], held_ports=(held,))
    return plan_for(facts.make_spec(mgr={"count": 2}, **edit), facts.with_changes(healthy, host))


@pytest.mark.parametrize("edit", EDITS)
@pytest.mark.parametrize("user", [{"program": "nginx"}, {"daemon": "rgw.s3.a"}])
def test_a_taken_port_changes_nothing(edit, user):
    plan = plan_with(edit, HeldPort(port=9300, **user))
    assert [(why.code, why.host) for why in plan.blocked] == [("PortInUse", "store-b")]
    assert not plan.changes


@pytest.mark.parametrize("edit", EDITS)
@pytest.mark.parametrize(
    ("user", "host"),
    [
        ({"program": "nginx"}, "store-c"),  # it has no mgr
        ({"daemon": "mgr.b"}, "store-b"),
        ({"program": "ceph-mgr"}, "store-b"),
        ({}, "store-b"),
    ],
)
def test_other_listeners_hold_nothing_up(edit, user, host):
    plan = plan_with(edit, HeldPort(port=9300, **user), host)
    assert (plan.blocked, bool(plan.changes)) == ((), True)


def test_the_port_of_the_metrics_is_refused_for_the_dashboard():
    plan = plan_with({"dashboard": {"enabled": True, "port": 9283}}, HeldPort(port=1))
    assert ([why.code for why in plan.blocked], plan.changes) == (["MgrPortsClash"], ())


@pytest.mark.parametrize(
    ("module", "codes"), [("prometheus", ["MgrModuleFailed"]), ("balancer", [])]
)
def test_a_cluster_whose_metrics_have_failed_is_not_converged(module, codes):
    healthy = facts.healthy_cluster()
    check = {"summary": {"message": f"Module '{module}' has failed: no socket"}}
    status = {**healthy.cluster.status, "health": {"checks": {"MGR_MODULE_ERROR": check}}}
    failed = facts.with_changes(healthy, cluster=replace(healthy.cluster, status=status))
    assert [
        why.code for why in plan_for(facts.make_spec(mgr={"count": 2}), failed).blocked
    ] == codes


@pytest.mark.parametrize(
    ("programs", "urls", "is_served"),
    [
        (["nginx"], {}, False),
        (["nginx"], {"prometheus": "http://store-a:9283/"}, False),
        (["nginx", "ceph-mgr"], {"prometheus": "http://store-a:9283/"}, True),  # on two addresses
    ],
)
def test_a_port_that_was_taken_later_is_named_and_not_published(programs, urls, is_served):
    healthy = facts.healthy_cluster()
    held = tuple(HeldPort(port=9283, program=program) for program in programs)
    cluster = replace(healthy.cluster, mgr=replace(healthy.cluster.mgr, services=urls))
    seen = facts.with_changes(
        healthy, replace(healthy.hosts["store-a"], held_ports=held), cluster=cluster
    )

    codes = [why.code for why in plan_for(facts.make_spec(mgr={"count": 2}), seen).blocked]

    assert codes == ([] if is_served else ["PortInUse"])
    assert ("services" in mgr_report.report(seen, {})) == is_served


def with_messenger(port, *config):
    """Return a healthy cluster whose hosts list no ports, as in Kubernetes."""
    healthy = facts.healthy_cluster()
    mgr = replace(healthy.cluster.mgr, ports=(port, port + 1))
    return facts.with_changes(healthy, cluster=replace(healthy.cluster, mgr=mgr, config=config))


@pytest.mark.parametrize("edit", EDITS)
@pytest.mark.parametrize("messenger", [9299, 9300])
def test_a_port_of_the_mgrs_own_messenger_changes_nothing(edit, messenger):
    plan = plan_for(facts.make_spec(mgr={"count": 2}, **edit), with_messenger(messenger))
    assert [(why.code, why.host) for why in plan.blocked] == [("PortInUse", "store-a")]
    assert not plan.changes


@pytest.mark.parametrize(("port", "code"), [(6800, "PortInUse"), (80, "MgrModuleStarting")])
def test_metrics_that_have_moved_and_are_not_served_are_no_success(port, code):
    option = Setting(section="mgr", name="mgr/prometheus/server_port", value=str(port))
    spec = facts.make_spec(mgr={"count": 2}, monitoring={"port": port})
    assert [why.code for why in plan_for(spec, with_messenger(6800, option)).blocked] == [code]


@pytest.mark.parametrize(("port", "stopped"), [(6800, []), (9283, []), (7001, ["mgr.a"])])
def test_pods_do_not_get_a_refused_port_of_the_dashboard(port, stopped):
    stale = {"stale": "other settings", "record": f"{mgrs.mgr_config_hash('a')}.stale"}
    view = facts.with_daemon_fields(with_messenger(6800), "store-a", DaemonType.MGR, **stale)
    spec = facts.make_spec(mgr={"count": 2}, dashboard={"enabled": True, "port": port})
    assert [name for step in plan_for(spec, view).steps for name in step.stops] == stopped
