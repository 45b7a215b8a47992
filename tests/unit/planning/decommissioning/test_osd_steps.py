"""Test the next step in the removal of an OSD, for every state that a run can find.

`cluster()` gives the facts of three hosts with one OSD each. `with_osd` changes osd.2, `with_host`
its host store-c, and `in_ceph` Ceph's state. `asked(goal)` gives the facts after a request for
osd.2 was stored. `out` marks osd.2 out. `changes` lists the planned changes as texts. `reasons` has
the plan's messages by their codes. `noted` adds fields to the stored request, whose key is `KEY`.
`destroyed` and `purged` give the facts after `ceph osd destroy`, and after osd.2 left the OSD map.
The second argument of `out` is why the OSD must not be destroyed yet. `facts.silent` is an
unreachable host.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import DaemonType
from orchestrator.planning.decommissioning import osd_requests
from tests.fakes import facts
from tests.fakes.retirement import (
    KEY,
    asked,
    changes,
    cluster,
    destroyed,
    in_ceph,
    noted,
    out,
    plan,
    purged,
    reasons,
    with_host,
    with_osd,
)


def orders(found):
    """Return the tasks that the plan's first step gives to the role `retirement`."""
    return plan(found).first.roles["retirement"]["retirement_orders"]


@pytest.mark.parametrize(("goal", "more"), [("remove", {"weight": 0}), ("replace", {})])
def test_it_goes_out_first(goal, more):
    assert changes(asked(goal)) == ["set osd.2 out"]
    assert orders(asked(goal)) == [{"key": KEY, "action": "out", **more}]


def test_it_waits_with_an_estimate():
    pgmap = {"misplaced_objects": 5000, "degraded_objects": 1000, "recovering_objects_per_sec": 10}
    cluster_facts = in_ceph(
        out(asked("remove"), "7 placement groups left"), status={"pgmap": pgmap}
    )
    assert changes(cluster_facts) == []
    assert reasons(cluster_facts)["OsdDraining"] == (
        "osd.2: 7 placement groups left; 6000 objects to move, about 10 min left"
    )


def test_the_estimate_names_a_flag_that_holds_the_data_back():
    cluster_facts = in_ceph(
        out(asked("remove"), "7 placement groups left"),
        status={"pgmap": {"misplaced_objects": 20}},
        osd_flags={"": ("noscrub", "nobackfill")},
    )
    assert reasons(cluster_facts)["OsdDraining"].endswith(
        "none moves at the moment; nobackfill is set"
    )


def test_only_a_clear_yes_destroys():
    """An OSD is destroyed only if Ceph was asked and has no objection. A drain never does it."""
    cluster_facts = out(asked("remove", zap=True))
    assert changes(cluster_facts) == ["destroy osd.2"]
    assert changes(in_ceph(cluster_facts, request_states={})) == []
    assert changes(in_ceph(cluster_facts, osds=(), unanswered=("osds",))) == []
    assert changes(out(asked("drain"))) == []


def test_a_failing_disk_is_not_started_while_it_drains():
    cluster_facts = with_osd(out(asked("replace"), "not yet"), up=False)
    assert (
        changes(facts.with_daemon(cluster_facts, "store-c", DaemonType.OSD, active="failed")) == []
    )


def stopped(found):
    """Return the facts with osd.2 down and its daemon stopped."""
    return facts.with_daemon(
        with_osd(found, up=False), "store-c", DaemonType.OSD, active="inactive"
    )


def test_an_osd_that_stops_while_it_drains_is_started_until_it_is_empty():
    assert changes(stopped(out(asked("remove"), "not yet"))) == ["start osd.2"]
    assert changes(stopped(out(asked("remove")))) == ["destroy osd.2"]
    assert changes(stopped(out(asked("drain")))) == []


@pytest.mark.parametrize(
    "found", [asked("remove", stopped(cluster())), asked("remove", force=True)]
)
@pytest.mark.parametrize(
    ("state", "expected"),
    [
        ("active+degraded", []),
        ("down", ["start osd.2"]),
        ("active+recovery_unfound", ["start osd.2"]),
    ],
)
def test_an_osd_that_was_given_up_is_started_only_for_unavailable_data(found, state, expected):
    """Given up here means that its removal was forced, or requested when it was down already."""
    status = {"pgmap": {"pgs_by_state": [{"state_name": state, "count": 1}]}}
    assert changes(in_ceph(stopped(out(found, "not yet")), status=status)) == expected


def test_an_osd_on_a_silent_host_is_destroyed_only_when_it_is_down():
    cluster_facts = facts.changed(out(asked("remove")), facts.silent("store-c"))
    assert (changes(cluster_facts), "OsdNotStopped" in reasons(cluster_facts)) == ([], True)
    assert changes(with_osd(cluster_facts, up=False)) == ["destroy osd.2"]


def test_a_pod_that_is_ending_is_waited_for():
    cluster_facts = out(asked("remove"))
    cluster_facts = facts.changed(
        cluster_facts, *(replace(host, pods=True) for host in cluster_facts.hosts.values())
    )
    cluster_facts = facts.changed(
        cluster_facts, replace(cluster_facts.hosts["store-c"], daemons=())
    )
    (reason,) = (reason for reason in plan(cluster_facts).blocked if reason.code == "OsdNotStopped")
    assert (reason.message, reason.transient) == (
        "osd.2 is empty, and its pod has not ended yet",
        True,
    )


def test_only_zap_wipes_the_data():
    assert changes(purged(noted(asked("remove"), database=True))) == []
    assert changes(purged(asked("remove", zap=True))) == ["destroy devices of osd.2"]
    step = plan(destroyed(noted(asked("replace"), database=True))).first
    assert [wipe["data"] for wipe in step.hosts["store-c"]["retirement_wiped"]] == [False]


def test_a_later_osd_with_the_same_id_is_left_alone():
    cluster_facts = noted(asked("remove"), uuid=facts.uuid(9), done=True)
    cluster_facts = in_ceph(
        cluster_facts, intents={f"osd/2/{facts.uuid(9)}": cluster_facts.cluster.intents[KEY]}
    )
    assert changes(cluster_facts) == []
    assert changes(destroyed(cluster_facts)) == []


def test_a_cancelled_removal_restores_the_weight():
    cluster_facts = out(asked("remove"))
    cluster_facts = osd_requests.cancel(cluster_facts, [2]).predict_facts(cluster_facts)
    assert orders(cluster_facts) == [{"key": KEY, "action": "restore", "weight": 0.01}]


def test_the_unit_of_a_dead_disk_goes_only_after_the_purge():
    cluster_facts = with_host(with_osd(cluster(), up=False), devices=())
    cluster_facts = facts.with_daemon(cluster_facts, "store-c", DaemonType.OSD, active="activating")
    assert changes(cluster_facts) == []
    assert changes(in_ceph(cluster_facts, osds=cluster_facts.cluster.osds[:2])) == [
        "remove old osd.2"
    ]


def test_a_request_that_is_not_understood_is_not_carried_out():
    cluster_facts = noted(asked("remove"), goal="shred")
    assert (changes(cluster_facts), "RequestUnreadable" in reasons(cluster_facts)) == ([], True)


def test_a_disk_that_was_away_is_noted_before_its_wipe():
    """If the request lists no disk, the OSD's disk is added to it before it is wiped."""
    cluster_facts = purged(noted(asked("remove", zap=True), disks={}))
    assert changes(cluster_facts) == ["set disk of old osd.2"]
    assert orders(cluster_facts)[0]["request"]["disks"] == {"/dev/disk/by-id/wwn-sdb": ""}
