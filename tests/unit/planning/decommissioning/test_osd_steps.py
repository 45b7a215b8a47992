"""Test the next step in the removal of an OSD, for every state that a run can find."""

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
    return plan(found).first.roles["retirement"]["retirement_orders"]


@pytest.mark.parametrize(("goal", "more"), [("remove", {"weight": 0}), ("replace", {})])
def test_it_goes_out_first(goal, more):
    assert changes(asked(goal)) == ["set osd.2 out"]
    assert orders(asked(goal)) == [{"key": KEY, "action": "out", **more}]


def test_it_waits_with_an_estimate():
    pgmap = {"misplaced_objects": 5000, "degraded_objects": 1000, "recovering_objects_per_sec": 10}
    found = in_ceph(out(asked("remove"), "7 placement groups left"), status={"pgmap": pgmap})
    assert changes(found) == []
    assert reasons(found)["OsdDraining"] == (
        "osd.2: 7 placement groups left; 6000 objects to move, about 10 min left"
    )


def test_the_estimate_names_a_flag_that_holds_the_data_back():
    found = in_ceph(
        out(asked("remove"), "7 placement groups left"),
        status={"pgmap": {"misplaced_objects": 20}},
        osd_flags={"": ("noscrub", "nobackfill")},
    )
    assert reasons(found)["OsdDraining"].endswith("none moves at the moment; nobackfill is set")


def test_only_a_clear_yes_destroys():
    found = out(asked("remove", zap=True))
    assert changes(found) == ["destroy osd.2"]
    assert changes(in_ceph(found, request_states={})) == []
    assert changes(in_ceph(found, osds=(), unanswered=("osds",))) == []
    assert changes(out(asked("drain"))) == []


def test_a_failing_disk_is_not_started_while_it_drains():
    found = with_osd(out(asked("replace"), "not yet"), up=False)
    assert changes(facts.with_daemon(found, "store-c", DaemonType.OSD, active="failed")) == []


def stopped(found):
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
    status = {"pgmap": {"pgs_by_state": [{"state_name": state, "count": 1}]}}
    assert changes(in_ceph(stopped(out(found, "not yet")), status=status)) == expected


def test_an_osd_on_a_silent_host_is_destroyed_only_when_it_is_down():
    found = facts.changed(out(asked("remove")), facts.silent("store-c"))
    assert (changes(found), "OsdNotStopped" in reasons(found)) == ([], True)
    assert changes(with_osd(found, up=False)) == ["destroy osd.2"]


def test_a_pod_that_is_ending_is_waited_for():
    found = out(asked("remove"))
    found = facts.changed(found, *(replace(host, pods=True) for host in found.hosts.values()))
    found = facts.changed(found, replace(found.hosts["store-c"], daemons=()))
    (reason,) = (reason for reason in plan(found).blocked if reason.code == "OsdNotStopped")
    assert (reason.message, reason.transient) == (
        "osd.2 is empty, and its pod has not ended yet",
        True,
    )


def test_only_zap_wipes_the_data():
    assert changes(purged(noted(asked("remove"), database=True))) == []
    assert changes(purged(asked("remove", zap=True))) == ["destroy devices of osd.2"]
    step = plan(destroyed(noted(asked("replace"), database=True))).first
    assert [one["data"] for one in step.hosts["store-c"]["retirement_wiped"]] == [False]


def test_a_later_osd_with_the_same_id_is_left_alone():
    found = noted(asked("remove"), uuid=facts.uuid(9), done=True)
    found = in_ceph(found, intents={f"osd/2/{facts.uuid(9)}": found.cluster.intents[KEY]})
    assert changes(found) == []
    assert changes(destroyed(found)) == []


def test_a_cancelled_removal_restores_the_weight():
    found = out(asked("remove"))
    found = osd_requests.cancel(found, [2]).predict_facts(found)
    assert orders(found) == [{"key": KEY, "action": "restore", "weight": 0.01}]


def test_the_unit_of_a_dead_disk_goes_only_after_the_purge():
    found = with_host(with_osd(cluster(), up=False), devices=())
    found = facts.with_daemon(found, "store-c", DaemonType.OSD, active="activating")
    assert changes(found) == []
    assert changes(in_ceph(found, osds=found.cluster.osds[:2])) == ["remove old osd.2"]


def test_a_request_that_is_not_understood_is_not_carried_out():
    found = noted(asked("remove"), goal="shred")
    assert (changes(found), "RequestUnreadable" in reasons(found)) == ([], True)


def test_a_disk_that_was_away_is_noted_before_its_wipe():
    found = purged(noted(asked("remove", zap=True), disks={}))
    assert changes(found) == ["set disk of old osd.2"]
    assert orders(found)[0]["request"]["disks"] == {"/dev/disk/by-id/wwn-sdb": ""}
