"""A host where a task has failed does not count as lost.

The rest of the run changes nothing on that host.

`FAILED` is what the run remembers of the failure. `drift` has the fields in which the daemons and
services of that host differ, and `wish` is a change of the manifest.
"""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from orchestrator.model.facts import Outage, Service
from orchestrator.model.names import ClusterKey, HostName
from orchestrator.model.outcome import Failure
from orchestrator.reconcile import one_round, planner
from orchestrator.reconcile.converge import WaitLimit, converge
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.plans import plan_for
from tests.fakes.stores import make_dependencies

KEY = ClusterKey("rook-ceph", "test")
SPEC = {"mon": {"count": 3}, "mgr": {"count": 2}}
ASIDE = HostName("store-2")
"""The host of mon.b, mgr.b and osd.1."""

SERVICES = tuple(
    Service(name=name, installed=True, active="active", enabled=True, record="before")
    for name in ("crash", "logrotate")
)
FAILED = planner.Memory(
    failed_hosts={ASIDE: Failure(host=ASIDE, task="Hold the lock", message="no")}
)


def failed_after(drift, **cluster_view):
    """Return the facts of a healthy cluster with four hosts, after a failed repair.

    One host differed from the manifest, and the repair of that host has failed.
    """
    dependencies = make_dependencies(make_ceph_cluster(**SPEC), simulated_hosts(hosts=4, disks=1))
    converge(KEY, dependencies, WaitLimit(seconds=1, sleep=lambda _: None))
    cluster_facts, _ = one_round.get_or_gather_facts(KEY, dependencies, make_ceph_cluster(**SPEC))
    host = cluster_facts.hosts[ASIDE]
    drifted = replace(
        host,
        daemons=tuple(replace(daemon, **drift) for daemon in host.daemons),
        services=tuple(replace(service, **drift) for service in SERVICES),
    )
    hosts = {**cluster_facts.hosts, ASIDE: drifted}
    view = replace(cluster_facts.cluster, **cluster_view)
    return replace(cluster_facts, hosts=hosts, cluster=view)


@pytest.mark.parametrize(
    "drift",
    [{}, {"record": "older"}, {"active": "failed"}, {"enabled": False}, {"drifted": ("x",)}],
    ids=str,
)
@pytest.mark.parametrize(
    "wish",
    [
        {},
        {"mgr": {"count": 1}},
        {"mgr": {"count": 3}},
        {"mon": {"count": 1}},
        {"crashCollector": {"disable": True}},
        {"logCollector": {"enabled": True, "periodicity": "1h", "maxLogSize": "10M"}},
    ],
    ids=str,
)
def test_nothing_is_planned_on_such_a_host(drift, wish):
    plan = plan_for(make_ceph_cluster(**{**SPEC, **wish}).spec, failed_after(drift), memory=FAILED)

    assert [str(change) for change in plan.changes if change.host == ASIDE] == []
    assert ("HostFailed", ASIDE) in [(reason.code, reason.host) for reason in plan.blocked]


def test_its_mon_is_not_replaced_because_it_could_not_be_started_in_this_run():
    cluster_facts = failed_after({"active": "inactive"}, quorum_names=("a", "c"))
    since = datetime(2030, 1, 1, tzinfo=UTC)
    cluster_facts = replace(cluster_facts, outages={"b": Outage(since=since, seconds=3600.0)})

    plan = plan_for(make_ceph_cluster(**SPEC).spec, cluster_facts, memory=FAILED)

    assert [f"{change.action} {change.subject}" for change in plan.changes] == []
