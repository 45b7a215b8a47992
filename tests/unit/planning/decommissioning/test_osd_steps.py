"""Test the next step in the removal of an OSD, for every state that a run can find.

The cluster has three hosts with one OSD each. osd.2 is on the host store-c. The second argument of
`with_osd2_out` is why the OSD must not be destroyed yet.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import DaemonType
from orchestrator.planning.decommissioning import osd_requests
from tests.fakes import facts
from tests.fakes.retirement import (
    OSD2_REQUEST_KEY,
    make_plan,
    messages_by_code,
    planned_changes,
    three_host_facts,
    with_ceph_state,
    with_osd2,
    with_osd2_destroyed,
    with_osd2_out,
    with_osd2_purged,
    with_osd2_request,
    with_request_fields,
    with_store_c,
)


def first_step_tasks(cluster_facts):
    """Return the tasks that the plan's first step gives to the role `retirement`."""
    return make_plan(cluster_facts).first.roles["retirement"]["retirement_orders"]


@pytest.mark.parametrize(
    ("goal", "extra_task_fields"), [("remove", {"weight": 0}), ("replace", {})]
)
def test_it_goes_out_first(goal, extra_task_fields):
    assert planned_changes(with_osd2_request(goal)) == ["set osd.2 out"]
    assert first_step_tasks(with_osd2_request(goal)) == [
        {"key": OSD2_REQUEST_KEY, "action": "out", **extra_task_fields}
    ]


def test_it_waits_with_an_estimate():
    pgmap = {"misplaced_objects": 5000, "degraded_objects": 1000, "recovering_objects_per_sec": 10}
    cluster_facts = with_ceph_state(
        with_osd2_out(with_osd2_request("remove"), "7 placement groups left"),
        status={"pgmap": pgmap},
    )
    assert planned_changes(cluster_facts) == []
    assert messages_by_code(cluster_facts)["OsdDraining"] == (
        "osd.2: 7 placement groups left; 6000 objects to move, about 10 min left"
    )


def test_the_estimate_names_a_flag_that_holds_the_data_back():
    cluster_facts = with_ceph_state(
        with_osd2_out(with_osd2_request("remove"), "7 placement groups left"),
        status={"pgmap": {"misplaced_objects": 20}},
        osd_flags={"": ("noscrub", "nobackfill")},
    )
    assert messages_by_code(cluster_facts)["OsdDraining"].endswith(
        "none moves at the moment; nobackfill is set"
    )


def test_only_a_clear_yes_destroys():
    """An OSD is destroyed only if Ceph was asked and has no objection. A drain never does it."""
    cluster_facts = with_osd2_out(with_osd2_request("remove", zap=True))
    assert planned_changes(cluster_facts) == ["destroy osd.2"]
    assert planned_changes(with_ceph_state(cluster_facts, request_states={})) == []
    assert planned_changes(with_ceph_state(cluster_facts, osds=(), unanswered=("osds",))) == []
    assert planned_changes(with_osd2_out(with_osd2_request("drain"))) == []


def test_a_failing_disk_is_not_started_while_it_drains():
    cluster_facts = with_osd2(with_osd2_out(with_osd2_request("replace"), "not yet"), up=False)
    assert (
        planned_changes(
            facts.with_daemon_fields(cluster_facts, "store-c", DaemonType.OSD, active="failed")
        )
        == []
    )


def with_osd2_stopped(cluster_facts):
    """Return the facts with osd.2 down and its daemon stopped."""
    return facts.with_daemon_fields(
        with_osd2(cluster_facts, up=False), "store-c", DaemonType.OSD, active="inactive"
    )


def test_an_osd_that_stops_while_it_drains_is_started_until_it_is_empty():
    assert planned_changes(
        with_osd2_stopped(with_osd2_out(with_osd2_request("remove"), "not yet"))
    ) == ["start osd.2"]
    assert planned_changes(with_osd2_stopped(with_osd2_out(with_osd2_request("remove")))) == [
        "destroy osd.2"
    ]
    assert planned_changes(with_osd2_stopped(with_osd2_out(with_osd2_request("drain")))) == []


@pytest.mark.parametrize(
    "cluster_facts",
    [
        with_osd2_request("remove", with_osd2_stopped(three_host_facts())),
        with_osd2_request("remove", force=True),
    ],
)
@pytest.mark.parametrize(
    ("state", "expected"),
    [
        ("active+degraded", []),
        ("down", ["start osd.2"]),
        ("active+recovery_unfound", ["start osd.2"]),
    ],
)
def test_an_osd_that_was_given_up_is_started_only_for_unavailable_data(
    cluster_facts, state, expected
):
    """Given up here means that its removal was forced, or requested when it was down already."""
    status = {"pgmap": {"pgs_by_state": [{"state_name": state, "count": 1}]}}
    assert (
        planned_changes(
            with_ceph_state(
                with_osd2_stopped(with_osd2_out(cluster_facts, "not yet")), status=status
            )
        )
        == expected
    )


def test_an_osd_on_a_silent_host_is_destroyed_only_when_it_is_down():
    cluster_facts = facts.with_changes(
        with_osd2_out(with_osd2_request("remove")), facts.unreachable_host("store-c")
    )
    assert planned_changes(cluster_facts) == []
    assert "OsdNotStopped" in messages_by_code(cluster_facts)
    assert planned_changes(with_osd2(cluster_facts, up=False)) == ["destroy osd.2"]


def test_a_pod_that_is_ending_is_waited_for():
    cluster_facts = with_osd2_out(with_osd2_request("remove"))
    cluster_facts = facts.with_changes(
        cluster_facts, *(replace(host, pods=True) for host in cluster_facts.hosts.values())
    )
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-c"], daemons=())
    )
    (reason,) = [
        reason for reason in make_plan(cluster_facts).blocked if reason.code == "OsdNotStopped"
    ]
    assert (reason.message, reason.transient) == (
        "osd.2 is empty, and its pod has not ended yet",
        True,
    )


def test_only_zap_wipes_the_data():
    assert (
        planned_changes(
            with_osd2_purged(with_request_fields(with_osd2_request("remove"), database=True))
        )
        == []
    )
    assert planned_changes(with_osd2_purged(with_osd2_request("remove", zap=True))) == [
        "destroy devices of osd.2"
    ]
    step = make_plan(
        with_osd2_destroyed(with_request_fields(with_osd2_request("replace"), database=True))
    ).first
    assert [wipe["data"] for wipe in step.hosts["store-c"]["retirement_wiped"]] == [False]


def test_a_later_osd_with_the_same_id_is_left_alone():
    cluster_facts = with_request_fields(
        with_osd2_request("remove"), uuid=facts.osd_uuid(9), done=True
    )
    cluster_facts = with_ceph_state(
        cluster_facts,
        intents={f"osd/2/{facts.osd_uuid(9)}": cluster_facts.cluster.intents[OSD2_REQUEST_KEY]},
    )
    assert planned_changes(cluster_facts) == []
    assert planned_changes(with_osd2_destroyed(cluster_facts)) == []


def test_a_cancelled_removal_restores_the_weight():
    cluster_facts = with_osd2_out(with_osd2_request("remove"))
    cluster_facts = osd_requests.cancel(cluster_facts, [2]).predict_facts(cluster_facts)
    assert first_step_tasks(cluster_facts) == [
        {"key": OSD2_REQUEST_KEY, "action": "restore", "weight": 0.01}
    ]


def test_the_unit_of_a_dead_disk_goes_only_after_the_purge():
    cluster_facts = with_store_c(with_osd2(three_host_facts(), up=False), devices=())
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-c", DaemonType.OSD, active="activating"
    )
    assert planned_changes(cluster_facts) == []
    assert planned_changes(with_ceph_state(cluster_facts, osds=cluster_facts.cluster.osds[:2])) == [
        "remove old osd.2"
    ]


def test_a_request_that_is_not_understood_is_not_carried_out():
    cluster_facts = with_request_fields(with_osd2_request("remove"), goal="shred")
    assert planned_changes(cluster_facts) == []
    assert "RequestUnreadable" in messages_by_code(cluster_facts)


def test_a_disk_that_was_away_is_noted_before_its_wipe():
    """If the request lists no disk, the OSD's disk is added to it before it is wiped."""
    cluster_facts = with_osd2_purged(
        with_request_fields(with_osd2_request("remove", zap=True), disks={})
    )
    assert planned_changes(cluster_facts) == ["set disk of old osd.2"]
    assert first_step_tasks(cluster_facts)[0]["request"]["disks"] == {"/dev/disk/by-id/wwn-sdb": ""}
