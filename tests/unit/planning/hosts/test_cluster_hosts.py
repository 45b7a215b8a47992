"""Test inventory hosts that are outside the cluster: workstations, switches, proxies.

`OF_STORES` and `OF_LOCALHOST` are results of `changes_by_host`: a cluster on the storage hosts, and
one on localhost. A plan is `converged` if nothing is left to do.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Facts, Host
from orchestrator.planning import explain
from orchestrator.planning.hosts import cluster_hosts
from tests.fakes import facts
from tests.fakes.plans import plan_for

USE_ALL_DEVICES = {"useAllNodes": True, "useAllDevices": True}
SPEC = facts.make_spec(mon={"count": 1}, storage=USE_ALL_DEVICES)


def host_with_disk(name, **values):
    """Return a host with one blank disk."""
    return facts.host(name, devices=(facts.disk("sdb", wwn=name),), **values)


def workstation_host(name="localhost", hostname="laptop", **values):
    """Return the machine that runs the orchestrator. It has a blank disk too."""
    return host_with_disk(name, hostname=hostname, addresses=("198.51.100.7/24",), **values)


def inventory(*hosts, **values):
    """Return the facts of these hosts."""
    return Facts(hosts=facts.hosts_by_name(*hosts), **values)


def changes_by_host(cluster_facts, spec=SPEC):
    """Return (first word of the subject, host) for each planned change on a host."""
    plan = plan_for(spec, cluster_facts)
    return {
        (change.subject.split(" ")[0], str(change.host)) for change in plan.changes if change.host
    }


OF_STORES = {("mon.a", "store-a"), ("mgr.a", "store-a"), ("osd", "store-a"), ("osd", "store-b")}
OF_LOCALHOST = {("mon.a", "localhost"), ("mgr.a", "localhost"), ("osd", "localhost")}


@pytest.mark.parametrize(
    "local",
    [
        workstation_host(),
        workstation_host(hostname="localhost"),
        workstation_host("localhost.localdomain"),
        workstation_host("127.0.0.1"),
        replace(
            workstation_host(), devices=(facts.osd_disk("sdb", osd_id=0, fsid=facts.FOREIGN_FSID),)
        ),
        Host(name="localhost", reachable=False, error="sudo: a password is required"),
        Host(name="localhost", reachable=False, refusal="HostnameMismatch"),
    ],
)
def test_localhost_beside_other_hosts_is_not_used_and_blocks_nothing(local):
    cluster_facts = inventory(local, host_with_disk("store-a"), host_with_disk("store-b"))

    assert changes_by_host(cluster_facts) == OF_STORES
    assert plan_for(SPEC, cluster_facts).blocked == ()


@pytest.mark.parametrize(
    ("binaries", "expected"), [(("ceph-osd",), ["localhost"]), (("ceph",), [])]
)
def test_a_workstation_that_looks_like_a_host_is_mentioned(binaries, expected):
    cluster_facts = inventory(workstation_host(binaries=binaries), host_with_disk("store-a"))

    notices = [
        reason for reason in plan_for(SPEC, cluster_facts).notices if reason.code == "HostExcluded"
    ]

    assert [reason.host for reason in notices] == expected


@pytest.mark.parametrize("hostname", ["localhost", "laptop"])
def test_localhost_alone_is_a_cluster_of_one_host(hostname):
    assert changes_by_host(inventory(workstation_host(hostname=hostname))) == OF_LOCALHOST


def test_localhost_is_the_cluster_if_the_groups_only_name_it():
    local = workstation_host(groups=("mons", "osds"))

    assert changes_by_host(
        inventory(local, facts.unreachable_host("switch-a"), host_with_disk("web-a"))
    ) >= {
        ("mon.a", "localhost"),
        ("osd", "localhost"),
    }
    assert ("osd", "web-a") not in changes_by_host(inventory(local, host_with_disk("web-a")))


def test_localhost_in_a_group_is_a_normal_host_if_the_machine_has_that_name():
    local = workstation_host(hostname="localhost", groups=("osds",))
    cluster_facts = inventory(local, host_with_disk("store-a", groups=("osds",)))

    assert {("osd", "localhost"), ("osd", "store-a")} <= changes_by_host(cluster_facts)


def test_localhost_among_others_is_refused_because_it_is_another_machine_elsewhere():
    cluster_facts = inventory(
        workstation_host(groups=("osds",)), host_with_disk("store-a", groups=("osds",))
    )

    plan = plan_for(SPEC, cluster_facts)

    (refused,) = plan.blocked
    assert (refused.code, refused.host) == ("ClusterStateUnknown", "localhost")
    assert "write `laptop ansible_connection=local` in its place" in refused.message


def test_localhost_with_daemons_of_the_cluster_stays_in_it():
    cluster_facts = facts.healthy_cluster()
    local = replace(cluster_facts.hosts["store-a"], name="localhost", hostname="localhost")
    rest = {name: host for name, host in cluster_facts.hosts.items() if name != "store-a"}
    changed_facts = replace(cluster_facts, hosts={"localhost": local, **rest})

    assert cluster_hosts.drop_unrelated_hosts(changed_facts).hosts.keys() == {
        "localhost",
        "store-b",
        "store-c",
    }
    assert plan_for(facts.make_spec(mgr={"count": 2}), changed_facts).blocked == ()


def test_localhost_with_a_mon_of_an_unknown_cluster_prevents_a_new_one():
    local = workstation_host(hostname="localhost", daemons=(facts.mon("a"),))

    plan = plan_for(SPEC, inventory(local, host_with_disk("store-a")))

    assert plan.steps == ()
    assert [reason.code for reason in plan.blocked] == ["NoQuorum"]


def test_a_deletion_looks_at_a_workstation_that_may_have_been_a_host():
    cluster_facts = inventory(workstation_host(hostname="localhost"), host_with_disk("store-a"))

    assert (
        cluster_hosts.drop_unrelated_hosts(cluster_facts, deleting=True).hosts
        == cluster_facts.hosts
    )
    assert list(cluster_hosts.drop_unrelated_hosts(cluster_facts).hosts) == ["store-a"]


GROUPED = ("mons", "osds")


def test_a_silent_host_outside_the_clusters_groups_blocks_nothing():
    cluster_facts = facts.healthy_cluster()
    members = [replace(host, groups=GROUPED) for host in cluster_facts.hosts.values()]
    changed_facts = facts.with_changes(cluster_facts, *members, facts.unreachable_host("switch-a"))

    assert plan_for(facts.make_spec(mgr={"count": 2}), changed_facts).converged


def test_a_silent_host_that_may_have_a_daemon_is_reported():
    cluster_facts = facts.healthy_cluster()
    members = [replace(host, groups=GROUPED) for host in cluster_facts.hosts.values()]
    changed_facts = facts.with_changes(
        cluster_facts, *members, replace(facts.unreachable_host("store-b"), groups=())
    )

    blocked = plan_for(facts.make_spec(mgr={"count": 2}), changed_facts).blocked

    assert ("HostUnreachable", "store-b") in [(reason.code, reason.host) for reason in blocked]


def test_without_groups_a_silent_host_prevents_a_new_cluster():
    plan = plan_for(SPEC, inventory(host_with_disk("store-a"), facts.unreachable_host("switch-a")))

    assert [(reason.code, reason.host) for reason in plan.blocked] == [
        ("ClusterStateUnknown", "switch-a")
    ]
    assert plan.blocked[0].message.endswith("put the cluster's hosts into groups mons, mgrs, osds")


def test_advice_about_groups_is_left_out_if_the_error_has_a_remedy():
    silent = replace(facts.unreachable_host("switch-a"), error="no sudo", error_has_remedy=True)

    (reason,) = plan_for(SPEC, inventory(host_with_disk("store-a"), silent)).blocked

    assert reason.message.endswith("before every mon host has answered")


def test_the_explanation_says_why_the_workstation_is_left_out():
    cluster_facts = inventory(workstation_host(), host_with_disk("store-a"))

    verdicts = [
        verdict
        for verdict in explain(SPEC, cluster_facts, plan_for(SPEC, cluster_facts))
        if verdict.host != "store-a"
    ]

    assert [(str(verdict.daemon), str(verdict.result)) for verdict in verdicts] == [
        ("mon", "excluded"),
        ("mgr", "excluded"),
        ("osd", "excluded"),
    ]
    assert verdicts[0].reason.startswith("it is the machine on which the orchestrator runs; to")
