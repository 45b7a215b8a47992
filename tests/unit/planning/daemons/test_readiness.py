"""Test running daemons that have not reported to the mons yet.

The run waits for these daemons, but other work continues.

`left_alone` means that a daemon has the label `do-not-reconcile`.
"""

from dataclasses import replace
from unittest.mock import Mock

import pytest

from orchestrator.model.daemons.directive import Directive
from orchestrator.model.names import ClusterKey
from orchestrator.model.view import View
from orchestrator.planning.daemons import readiness
from orchestrator.reconcile.converge import WaitLimit, converge
from orchestrator.reconcile.one_round import Dependencies, reconcile
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.gate_cases import set_daemon_fields
from tests.fakes.machines import Machines
from tests.fakes.plans import plan_for
from tests.fakes.stores import make_dependencies


def test_a_mgr_that_ceph_does_not_list_yet_is_awaited() -> None:
    machines = simulated_hosts(hosts=3, disks=0)
    dependencies = make_dependencies(make_ceph_cluster(mgr={"count": 2}), machines)
    machines.unlisted_mgrs = {"b"}
    # Reconcile several times, so that the cluster is created and only the wait remains.
    for _ in range(3):
        result = reconcile(dependencies.specs.cluster.key, dependencies)  # type: ignore[attr-defined]
    assert [(reason.code, reason.transient) for reason in result.plan.blocked] == [
        ("MgrStarting", True)
    ]
    assert "mgr.b on store-2" in result.plan.blocked[0].message
    machines.unlisted_mgrs = set()
    dependencies.cache.facts.clear()
    result = reconcile(dependencies.specs.cluster.key, dependencies)  # type: ignore[attr-defined]
    assert plan_for(make_ceph_cluster(mgr={"count": 2}).spec, result.facts).converged  # type: ignore[arg-type]


def with_an_osd_that_boots() -> tuple[Machines, Dependencies, ClusterKey]:
    """Build a converged cluster in which osd.1 is starting again."""
    machines = simulated_hosts(hosts=2, disks=1)
    dependencies = make_dependencies(make_ceph_cluster(mon={"count": 1}), machines)
    key = dependencies.specs.cluster.key  # type: ignore[attr-defined]
    converge(key, dependencies, WaitLimit(seconds=0, sleep=lambda _seconds: None))
    machines.osds[1]["up"] = False
    dependencies.cache.facts.clear()
    return machines, dependencies, key


def test_an_osd_that_is_starting_is_awaited() -> None:
    _, dependencies, key = with_an_osd_that_boots()
    result = reconcile(key, dependencies)
    assert not result.plan.steps
    assert [(reason.code, reason.transient) for reason in result.plan.blocked] == [
        ("OsdStarting", True)
    ]
    assert result.plan.blocked[0].message == (
        "running, but Ceph does not list them as up yet: osd.1 on store-2"
    )


def test_an_osd_that_has_run_for_long_is_not_called_starting() -> None:
    _, dependencies, key = with_an_osd_that_boots()
    facts = set_daemon_fields("osd.1", uptime=3600.0)(reconcile(key, dependencies).facts)
    (reason,) = plan_for(make_ceph_cluster(mon={"count": 1}).spec, facts).blocked
    assert reason.message.startswith("started long ago, but Ceph does not list them as up; ")


def test_the_start_of_a_masked_unit_says_so() -> None:
    _, dependencies, key = with_an_osd_that_boots()
    masked = set_daemon_fields("osd.1", active="inactive", cannot_start="it is masked")
    facts = masked(reconcile(key, dependencies).facts)
    (change,) = plan_for(make_ceph_cluster(mon={"count": 1}).spec, facts).changes
    assert (change.action, change.reason) == ("start", "it is masked")


def test_a_run_ends_when_the_osd_is_up() -> None:
    machines, dependencies, key = with_an_osd_that_boots()

    def boot(_seconds: float) -> None:
        machines.osds[1]["up"] = True

    result = converge(key, dependencies, WaitLimit(seconds=10, sleep=boot))
    assert result.plan.converged


def test_an_osd_in_maintenance_is_not_said_to_start() -> None:
    _, dependencies, key = with_an_osd_that_boots()
    facts = reconcile(key, dependencies).facts
    hosts = {}
    for name, host in facts.hosts.items():
        daemons = tuple(replace(daemon, left_alone=True) for daemon in host.daemons)
        hosts[name] = replace(host, daemons=daemons)
    plan = plan_for(make_ceph_cluster(mon={"count": 1}).spec, replace(facts, hosts=hosts))
    (reason,) = [reason for reason in plan.blocked if reason.code == "OsdStarting"]
    assert reason.message.startswith("left alone, because it has the label")


@pytest.mark.parametrize("name", ["mgr.a", "osd.1"])
def test_a_deployment_that_is_scaled_to_0_has_no_pod_to_describe(name: str) -> None:
    _, dependencies, key = with_an_osd_that_boots()
    facts = reconcile(key, dependencies).facts
    facts = set_daemon_fields(name, running_seconds=-1.0, without_replicas=True)(facts)
    hosts = {host.name: replace(host, pods=True) for host in facts.hosts.values()}
    cluster = replace(facts.cluster, mgr=replace(facts.cluster.mgr, active="", standbys=()))
    view = View.of(replace(facts, hosts=hosts, cluster=cluster))

    reasons = readiness.starting_daemon_reasons(Mock(view=view))

    assert any(f"Deployments are scaled to 0: {name} on" in reason.message for reason in reasons)
    pinned = view.with_directives({(host, name): Directive(is_pinned=True) for host in hosts})
    messages = [reason.message for reason in readiness.starting_daemon_reasons(Mock(view=pinned))]
    assert any("kubectl scale" in message for message in messages) == name.startswith("osd.")
