"""Test when a mon that is out of quorum brings the new packages to other hosts during a pause."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from orchestrator.model.facts import Outage
from orchestrator.model.plan import Action
from orchestrator.planning.decommissioning import host_requests
from tests.fakes import facts as fake
from tests.fakes.gate_cases import start_maintenance
from tests.unit.planning.packages.test_package_plan import (
    ALL_HOSTS,
    NEW_VERSION,
    OLD_VERSION,
    installed_versions,
    messages_by_code,
    package_state,
    plan_for_tag,
    running_cluster_facts,
    with_host_fields,
)

OVERDUE = 601
NO_FAILOVER = {"healthCheck": {"daemonHealth": {"mon": {"timeout": "0s"}}}}


def paused_after_mons():
    """Return a cluster whose mons are upgraded. The spare host store-d has the old packages."""
    packages = package_state(NEW_VERSION, ours=True)
    facts = running_cluster_facts(packages, ceph_version=NEW_VERSION)
    for name in ALL_HOSTS:
        mon, *others = facts.hosts[name].daemons
        facts = with_host_fields(facts, name, daemons=(replace(mon, version=NEW_VERSION), *others))
    versions = {**facts.cluster.versions, "mon": {f"ceph version {NEW_VERSION}": 3}}
    cluster = replace(facts.cluster, versions=versions, intents={"upgrade/pause": {}})
    spare = fake.host("store-d", ceph_version=OLD_VERSION, packages=packages)
    return fake.with_changes(facts, spare, cluster=cluster)


def out_for(seconds, facts):
    outage = Outage(since=datetime(2030, 1, 2, tzinfo=UTC), seconds=seconds)
    cluster = replace(facts.cluster, quorum_names=("a", "b"))
    return replace(facts, cluster=cluster, outages={"c": outage})


def switched_off(facts):
    address = facts.hosts["store-c"].address
    return fake.with_changes(facts, replace(fake.unreachable_host("store-c"), address=address))


def in_maintenance(facts):
    return switched_off(start_maintenance("c")(facts))


def drained(facts):
    return switched_off(host_requests.drain(facts, "store-c", force=True).predict_facts(facts))


def stopped(facts):
    mon, *others = facts.hosts["store-c"].daemons
    return with_host_fields(facts, "store-c", daemons=(replace(mon, active="inactive"), *others))


def hosts_of_new_mons(plan):
    created = (change for change in plan.changes if change.action is Action.CREATE)
    return [change.host for change in created if change.subject.noun == "mon"]


@pytest.mark.parametrize(
    ("cause", "seconds", "spec"),
    [
        (switched_off, 30, {}),
        (switched_off, OVERDUE, NO_FAILOVER),
        (in_maintenance, 30, {}),
        (in_maintenance, OVERDUE, {}),
        (stopped, OVERDUE, {}),
        (switched_off, 30, {"mon": {"count": 5}}),
        (stopped, 30, {"mon": {"count": 5}}),
    ],
)
def test_the_pause_holds_while_no_mon_is_replaced(cause, seconds, spec):
    plan = plan_for_tag(out_for(seconds, cause(paused_after_mons())), "v20", **spec)

    assert (installed_versions(plan), hosts_of_new_mons(plan)) == ({}, [])


@pytest.mark.parametrize("programs", [{}, {"binaries": ("ceph", "ceph-osd")}])
@pytest.mark.parametrize(
    ("cause", "seconds", "spec"),
    [
        (switched_off, OVERDUE, {}),
        (switched_off, OVERDUE, {"mon": {"count": 5}}),
        (drained, 30, NO_FAILOVER),
    ],
)
def test_a_lost_mon_is_replaced_during_a_pause(cause, seconds, spec, programs):
    facts = out_for(seconds, cause(paused_after_mons()))

    before = plan_for_tag(with_host_fields(facts, "store-d", **programs), "v20", **spec)
    after = plan_for_tag(
        with_host_fields(facts, "store-d", ceph_version=NEW_VERSION), "v20", **spec
    )

    assert installed_versions(before) == {"store-d": NEW_VERSION}
    assert hosts_of_new_mons(after) == ["store-d"]


def test_the_failover_is_announced_for_the_host_that_will_get_the_packages():
    plan = plan_for_tag(out_for(30, switched_off(paused_after_mons())), "v20")

    assert "will create mon.d on store-d" in messages_by_code(plan)["MonFailoverPending"]
