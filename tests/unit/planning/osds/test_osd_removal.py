"""Test the removal of the Deployments of OSDs that the cluster no longer needs.

A spare OSD is down, out and safe to destroy. Its Deployment is removed once it is an hour old.
`left_alone` means that the Deployment has Rook's label `do-not-reconcile`.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Osd
from orchestrator.model.plan import RemovedDaemon
from orchestrator.planning.osds import osd_removal, osds
from tests.fakes import facts
from tests.fakes.plans import plan_for

HOUR = 3600.0
SPARE = Osd(id=0, uuid=facts.osd_uuid(0), up=False, in_=False)
AUTO_REMOVAL_SPEC = {"removeOSDsIfOutAndSafeToRemove": True}
REMOVED_OSD0 = RemovedDaemon(type="osd", id="0", host="store-a")


def facts_with_osd0(*, osd=SPARE, safe=(0,), pods=True, age_seconds=HOUR, **daemon):
    """Return a healthy cluster where osd.0 is in the given state.

    The Deployment of osd.0 is `age_seconds` old. `safe` has the OSDs that are safe to destroy, or
    is None if Ceph did not say.
    """
    cluster_facts = facts.healthy_cluster()
    store_a = cluster_facts.hosts["store-a"]
    daemon_fields = {"active": "inactive", "made_seconds": age_seconds, **daemon}
    daemons = tuple(
        replace(member, **daemon_fields) if member.type == "osd" else member
        for member in store_a.daemons
    )
    others = facts.ceph_state().osds[1:]
    ceph_state = facts.ceph_state(osds=(osd, *others), safe_to_destroy=safe)
    hosts = [replace(host, pods=pods) for host in cluster_facts.hosts.values()]
    cluster_facts = facts.with_changes(
        cluster_facts, *hosts, replace(store_a, daemons=daemons, pods=pods)
    )
    return replace(cluster_facts, cluster=ceph_state)


def without_deployment(cluster_facts):
    """Return the facts after the Deployment of the OSD on store-a was removed."""
    store_a = cluster_facts.hosts["store-a"]
    daemons = tuple(daemon for daemon in store_a.daemons if daemon.type != "osd")
    return facts.with_changes(cluster_facts, replace(store_a, daemons=daemons))


def removed_daemons(cluster_facts, **spec):
    """Return the daemons that the plan removes."""
    context = facts.planner_context(cluster_facts, **{**AUTO_REMOVAL_SPEC, **spec})
    return [daemon for step in osd_removal.steps(context) for daemon in step.daemons]


def started_osds(cluster_facts, **spec):
    """Return the names of the OSDs that the plan starts or repairs."""
    context = facts.planner_context(cluster_facts, **{**AUTO_REMOVAL_SPEC, **spec})
    return [change.subject for step in osds.plan_osds(context).steps for change in step.changes]


def test_the_deployment_of_an_osd_that_is_down_out_and_safe_to_destroy_is_removed():
    assert removed_daemons(facts_with_osd0()) == [REMOVED_OSD0]
    (step,) = osd_removal.steps(facts.planner_context(facts_with_osd0(), **AUTO_REMOVAL_SPEC))
    (change,) = step.changes
    assert (change.action, change.subject, change.host) == ("remove", "osd.0", "store-a")
    assert change.reason == (
        "it is down, out and safe to destroy; Ceph keeps its number and its key"
    )


@pytest.mark.parametrize(
    "cluster_facts",
    [
        facts_with_osd0(safe=()),
        facts_with_osd0(safe=None),
        facts_with_osd0(osd=replace(SPARE, in_=True)),
        facts_with_osd0(osd=replace(SPARE, up=True)),
        facts_with_osd0(age_seconds=HOUR - 1),
        facts_with_osd0(age_seconds=-1.0),
        facts_with_osd0(left_alone=True),
        facts_with_osd0(osd_uuid=facts.osd_uuid(9)),
        facts_with_osd0(pods=False),
    ],
    ids=["not safe", "not told", "in", "up", "young", "unknown age", "left alone", "other", "host"],
)
def test_any_other_deployment_stays(cluster_facts):
    assert removed_daemons(cluster_facts) == []


def test_without_the_field_no_deployment_is_removed():
    assert removed_daemons(facts_with_osd0(), removeOSDsIfOutAndSafeToRemove=False) == []


def test_the_deployment_on_a_lost_node_is_removed_too():
    cluster_facts = facts_with_osd0()
    (daemon,) = [
        candidate for candidate in cluster_facts.hosts["store-a"].daemons if candidate.type == "osd"
    ]
    lost = replace(cluster_facts.hosts["store-a"], reachable=False, error="not ready", daemons=())
    other = replace(cluster_facts.hosts["store-b"], stranded=(daemon,))
    context = facts.planner_context(
        facts.with_changes(cluster_facts, lost, other), **AUTO_REMOVAL_SPEC
    )

    (step,) = osd_removal.steps(context)
    assert step.daemons == (RemovedDaemon(type="osd", id="0", host="store-b"),)
    assert step.changes[0].host is None
    assert "its node is unreachable" in step.changes[0].reason


def test_the_osd_is_not_started_again_while_ceph_does_not_need_it():
    cluster_facts = without_deployment(facts_with_osd0())
    assert started_osds(cluster_facts) == []
    assert started_osds(cluster_facts, removeOSDsIfOutAndSafeToRemove=False) == ["osd.0"]
    assert started_osds(without_deployment(facts_with_osd0(osd=replace(SPARE, in_=True)))) == [
        "osd.0"
    ]
    assert started_osds(without_deployment(facts_with_osd0(safe=()))) == ["osd.0"]


def test_a_new_disk_on_its_host_does_not_start_the_osd():
    cluster_facts = without_deployment(facts_with_osd0())
    store_a = cluster_facts.hosts["store-a"]
    cluster_facts = facts.with_changes(
        cluster_facts, replace(store_a, devices=(*store_a.devices, facts.disk("sdc")))
    )
    all_devices = {"storage": {"useAllNodes": True, "useAllDevices": True}}
    (step,) = osds.plan_osds(
        facts.planner_context(cluster_facts, **AUTO_REMOVAL_SPEC, **all_devices)
    ).steps

    (work,) = step.hosts
    assert work.ignored_uuids == (facts.osd_uuid(0),)


def test_the_osd_is_not_started_while_ceph_cannot_say_whether_it_is_needed():
    assert started_osds(without_deployment(facts_with_osd0(safe=None))) == []
    silent = without_deployment(facts_with_osd0())
    assert (
        started_osds(replace(silent, cluster=facts.ceph_state(osds=(), unanswered=("osds",)))) == []
    )


def test_an_osd_that_will_be_removed_is_not_repaired_before():
    assert started_osds(facts_with_osd0(drifted=("Deployment rook-ceph-osd-0 was edited",))) == []
    young = facts_with_osd0(
        age_seconds=5.0, active="active", drifted=("Deployment rook-ceph-osd-0 was edited",)
    )
    assert started_osds(young) == ["osd.0"]


def test_the_notice_says_how_to_purge_the_osd_or_bring_it_back():
    (notice,) = osd_removal.notices(
        facts.planner_context(without_deployment(facts_with_osd0()), **AUTO_REMOVAL_SPEC)
    )
    assert notice.code == "SpareOsd"
    assert (
        "`ceph osd purge 0` removes it for good, `ceph osd in 0` brings it back" in notice.message
    )
    assert (
        list(osd_removal.notices(facts.planner_context(facts_with_osd0(), **AUTO_REMOVAL_SPEC)))
        == []
    )


def test_the_whole_plan_removes_the_osd_and_is_then_empty():
    spec = facts.make_spec(mgr={"count": 2}, **AUTO_REMOVAL_SPEC)
    plan = plan_for(spec, facts_with_osd0())
    assert [change.subject for change in plan.changes] == ["osd.0"]
    after = plan_for(spec, without_deployment(facts_with_osd0()))
    assert after.converged
    assert [notice.code for notice in after.notices] == ["SpareOsd"]
