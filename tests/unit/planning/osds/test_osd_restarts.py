"""Test which OSDs restart together, when, and whether Ceph must agree.

An OSD's description is its settings, and `record` is their hash; "old.net" is an outdated one.
Consent is a yes from `ceph osd ok-to-stop`, and `ok_to_stop_answer(0, 2)` is that answer for osd.0
together with osd.2.

In a plan, `needs_ok_to_stop` means that Ceph must still be asked. `restarts` (in a step:
`next_restarts`) is the progress: `waiting` must still restart, `begun` needed a restart at first,
and `at_once` is the largest batch. For each host of a step, `devices` get new OSDs, `osds` are set
up or started, `restarts` restart, and `ignored_uuids` has the UUIDs of the OSDs that the step
leaves alone.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import DaemonType, Osd, Pool, Restarts, StopAnswer
from orchestrator.planning.osds import osds
from tests.fakes import facts
from tests.fakes.osds import (
    SDC_BY_ID,
    ok_to_stop_answer,
    osd_blockers,
    osd_changes_by_step,
    with_extra_disks,
)


def with_outdated_osds(*names, **ceph_fields):
    """Return facts where the OSDs of the named hosts run with outdated settings."""
    cluster_facts = facts.healthy_cluster()
    for name in names:
        cluster_facts = facts.with_daemon_fields(
            cluster_facts, name, DaemonType.OSD, record="old.net"
        )
    return replace(cluster_facts, cluster=facts.ceph_state(**ceph_fields))


def test_ceph_is_asked_before_any_osd_restarts():
    osd_plan = osds.plan_osds(facts.planner_context(with_outdated_osds("store-a", "store-b")))

    assert osd_plan.needs_ok_to_stop
    assert osd_plan.steps == ()
    assert osd_plan.restarts == Restarts(waiting=(0, 1), begun=(0, 1), at_once=20)
    assert [(reason.code, reason.transient) for reason in osd_plan.blocked] == [
        ("NotOkToStop", True)
    ]


@pytest.mark.parametrize("spec", [{}, {"continueUpgradeAfterChecksEvenIfNotHealthy": True}])
def test_a_timeout_neither_advises_nor_causes_a_restart_without_consent(spec):
    timeout = StopAnswer(osd=0, ok=False, reason="no answer", answered=False)
    cluster_facts = with_outdated_osds("store-a", ok_to_stop=(timeout,))
    late = replace(cluster_facts, restarts=Restarts(refused_seconds=3600))

    osd_plan = osds.plan_osds(facts.planner_context(late, **spec))

    (reason,) = osd_plan.blocked
    assert (osd_plan.steps, osd_plan.restarts.refused) == ((), False)
    assert (reason.code, reason.transient) == ("StopCheckUnanswered", True)
    assert reason.message == (
        "OSDs still to restart: 1; Ceph did not say yet whether osd.0 may be stopped "
        "(no answer); check the active mgr with `ceph status`"
    )


def with_updated_osd3(cluster_facts, **changes):
    """Add a fourth OSD, on store-c, that already runs with the new settings."""
    host = cluster_facts.hosts["store-c"]
    osd3 = replace(facts.osd(3, host), **changes)
    return facts.with_changes(cluster_facts, replace(host, daemons=(*host.daemons, osd3)))


FOUR_OSDS = tuple(
    Osd(id=number, uuid=facts.osd_uuid(number), up=True, in_=True) for number in range(4)
)


def test_one_osd_tries_a_new_description_before_others_restart_with_it():
    cluster_facts = with_outdated_osds(
        "store-a", "store-b", "store-c", ok_to_stop=(ok_to_stop_answer(0, 2),)
    )

    (step,) = osds.plan_osds(facts.planner_context(cluster_facts)).steps

    assert [(host_work.host, host_work.restarts) for host_work in step.hosts] == [("store-a", (0,))]
    assert step.next_restarts == Restarts(waiting=(1, 2), begun=(0, 1, 2), at_once=20)


def test_osds_that_may_stop_together_restart_in_one_step_across_hosts():
    ceph_fields = {"ok_to_stop": (ok_to_stop_answer(0, 2),), "osds": FOUR_OSDS}
    cluster_facts = with_updated_osd3(
        with_outdated_osds("store-a", "store-b", "store-c", **ceph_fields)
    )

    (step,) = osds.plan_osds(facts.planner_context(cluster_facts)).steps

    assert [(host_work.host, host_work.restarts) for host_work in step.hosts] == [
        ("store-a", (0,)),
        ("store-c", (2,)),
    ]
    assert step.needs_ok_to_stop
    assert step.next_restarts == Restarts(waiting=(1,), begun=(0, 1, 2), at_once=20)
    assert [f"{change.action} {change.subject}: {change.reason}" for change in step.changes] == [
        "update osd.0: crush_location root=default host=store-a (earlier settings unknown)",
        "update osd.2: crush_location root=default host=store-c (earlier settings unknown)",
    ]


@pytest.mark.parametrize("host_failed", [False, True], ids=["by an earlier run", "in this run"])
@pytest.mark.parametrize("spec", [{}, {"skipUpgradeChecks": True}], ids=["checks", "no checks"])
@pytest.mark.parametrize(
    "osd3_fields",
    [{}, {"record": "old.net", "drifted": ("x.conf: changed",)}],
    ids=["up once", "never"],
)
def test_no_osd_restarts_while_another_did_not_come_back(host_failed, spec, osd3_fields):
    ceph_fields = {
        "ok_to_stop": (ok_to_stop_answer(0),),
        "osds": (*FOUR_OSDS[:3], replace(FOUR_OSDS[3], up=False)),
    }
    cluster_facts = with_updated_osd3(
        with_outdated_osds("store-a", "store-b", **ceph_fields), active="failed", **osd3_fields
    )
    if host_failed:
        lost = replace(
            cluster_facts.hosts["store-c"], reachable=False, refusal="HostFailed", devices=()
        )
        cluster_facts = facts.with_changes(cluster_facts, lost)

    osd_plan = osds.plan_osds(facts.planner_context(cluster_facts, **spec))

    assert not any(host.restarts for step in osd_plan.steps for host in step.hosts)
    text = (
        "osd.3 was started with its new description and is not up; 2 running OSDs are not "
        "restarted until it is"
    )
    assert [(reason.code, reason.host, reason.message) for reason in osd_plan.blocked] == [
        (
            "OsdNotBack",
            "store-c",
            f"{text}. `journalctl -u ceph-osd@3` on store-c says why",
        )
    ]


def test_an_osd_that_was_down_before_the_change_blocks_nothing():
    ceph_fields = {
        "ok_to_stop": (ok_to_stop_answer(0),),
        "osds": (*FOUR_OSDS[:3], replace(FOUR_OSDS[3], up=False)),
    }
    down = {"active": "failed", "record": "old.net"}
    cluster_facts = with_updated_osd3(
        with_outdated_osds("store-a", "store-b", **ceph_fields), **down
    )

    osd_plan = osds.plan_osds(facts.planner_context(cluster_facts))

    assert [host.restarts for step in osd_plan.steps for host in step.hosts] == [(0,)]


def test_an_osd_that_may_not_stop_is_reported_and_does_not_delay_others():
    refused = StopAnswer(osd=0, ok=False, reason="pg 11.3 would become inactive")
    cluster_facts = with_outdated_osds(
        "store-a", "store-b", ok_to_stop=(refused, ok_to_stop_answer(1))
    )
    mid_restart = replace(cluster_facts, restarts=Restarts(begun=(0, 1, 2)))

    osd_plan = osds.plan_osds(facts.planner_context(mid_restart))

    assert [host.restarts for step in osd_plan.steps for host in step.hosts] == [(1,)]
    assert osd_plan.blocked == ()
    (notice,) = [candidate for candidate in osd_plan.notices if candidate.code == "RestartsFollow"]
    assert notice.message == ("OSDs restarted so far: 1 of 3; osd.0: pg 11.3 would become inactive")


def test_if_no_osd_may_stop_other_work_continues_and_ceph_is_asked_again():
    refused = StopAnswer(osd=0, ok=False, reason="pg 11.3 would become inactive")
    cluster_facts = with_outdated_osds("store-a", ok_to_stop=(refused,))
    cluster_facts = with_extra_disks(cluster_facts, "store-a", facts.disk("sdc"))
    mid_restart = replace(cluster_facts, restarts=Restarts(begun=(0, 1, 2)))

    osd_plan = osds.plan_osds(facts.planner_context(mid_restart))

    assert [
        (len(host_work.devices), host_work.osds, host_work.ignored_uuids)
        for host_work in osd_plan.steps[0].hosts
    ] == [(1, (), (facts.osd_uuid(0),))]
    assert len(osd_plan.steps) == 1
    (reason,) = osd_plan.blocked
    assert (reason.code, reason.transient) == ("NotOkToStop", True)
    assert reason.message == (
        "OSDs restarted so far: 2 of 3; osd.0: pg 11.3 would become inactive; wait, or set "
        "spec.continueUpgradeAfterChecksEvenIfNotHealthy to restart them one at a time; meanwhile "
        "clients cannot use such placement groups"
    )


def test_after_the_waiting_time_no_consent_is_needed():
    refused = StopAnswer(osd=0, ok=False, reason="pg 11.3 would become inactive")
    cluster_facts = with_outdated_osds("store-a", "store-b", ok_to_stop=(refused,))
    long_enough = replace(cluster_facts, restarts=Restarts(refused=True, refused_seconds=600))
    context = facts.planner_context(long_enough, continueUpgradeAfterChecksEvenIfNotHealthy=True)

    (step,) = osds.plan_osds(context).steps

    assert step.needs_ok_to_stop is False
    assert [host_work.restarts for host_work in step.hosts] == [(0,)]


def test_a_restart_without_consent_waits_first_and_says_how_long():
    refused = StopAnswer(osd=0, ok=False, reason="pg 11.3 would become inactive")
    cluster_facts = with_outdated_osds("store-a", ok_to_stop=(refused,))
    waited = replace(cluster_facts, restarts=Restarts(refused=True, refused_seconds=130))
    spec = {
        "continueUpgradeAfterChecksEvenIfNotHealthy": True,
        "waitTimeoutForHealthyOSDInMinutes": 5,
    }

    osd_plan = osds.plan_osds(facts.planner_context(waited, **spec))

    assert (osd_plan.steps, osd_plan.restarts.refused) == ((), True)
    (reason,) = osd_plan.blocked
    assert (reason.code, reason.transient) == ("NotOkToStop", True)
    assert reason.message.endswith(
        "pg 11.3 would become inactive; one of them restarts anyway in 3 min, if Ceph does "
        "not allow it before (spec.waitTimeoutForHealthyOSDInMinutes)"
    )


def test_without_checks_osds_restart_one_at_a_time_and_ceph_is_not_asked():
    osd_plan = osds.plan_osds(
        facts.planner_context(with_outdated_osds("store-a", "store-b"), skipUpgradeChecks=True)
    )

    (step,) = osd_plan.steps
    assert step.needs_ok_to_stop is False
    assert [host_work.restarts for host_work in step.hosts] == [(0,)]
    assert (osd_plan.needs_ok_to_stop, step.next_restarts.waiting) == (False, ())


def test_a_step_for_new_osds_does_not_touch_waiting_ones():
    cluster_facts = with_outdated_osds("store-a", ok_to_stop=(ok_to_stop_answer(0),))
    cluster_facts = with_extra_disks(cluster_facts, "store-a", facts.disk("sdc"))

    creation_step, restart_step = osds.plan_osds(facts.planner_context(cluster_facts)).steps

    assert [
        (len(host_work.devices), host_work.osds, host_work.ignored_uuids)
        for host_work in creation_step.hosts
    ] == [(1, (), (facts.osd_uuid(0),))]
    assert [
        (len(host_work.devices), host_work.osds, host_work.ignored_uuids)
        for host_work in restart_step.hosts
    ] == [(0, (0,), ())]


def test_a_restart_does_not_touch_waiting_osds_of_the_same_host():
    host = with_outdated_osds("store-a").hosts["store-a"]
    other = facts.osd(7, host, record="old.net")
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(),
        replace(
            host,
            daemons=(*host.daemons, other),
            devices=(*host.devices, facts.osd_disk("sdx", osd_id=7)),
        ),
        cluster=facts.ceph_state(
            osds=(*facts.ceph_state().osds, Osd(id=7, uuid=facts.osd_uuid(7), up=True)),
            ok_to_stop=(ok_to_stop_answer(0),),
        ),
    )

    (step,) = osds.plan_osds(facts.planner_context(cluster_facts)).steps

    assert [(host_work.restarts, host_work.ignored_uuids) for host_work in step.hosts] == [
        ((0,), (facts.osd_uuid(7),))
    ]


def test_changes_without_a_restart_do_not_wait():
    drifted = {"drifted": ("/etc/x: missing",)}
    for values in (drifted, {"record": ""}, {"record": "old"}, {"enabled": False}):
        cluster_facts = facts.with_daemon_fields(
            facts.healthy_cluster(), "store-a", DaemonType.OSD, **values
        )
        osd_plan = osds.plan_osds(facts.planner_context(cluster_facts))

        assert [(host.osds, host.restarts) for host in osd_plan.steps[0].hosts] == [((0,), ())]
        assert not osd_plan.needs_ok_to_stop


def test_osds_of_hosts_that_left_the_manifest_are_not_restarted():
    storage = {"nodes": [{"name": "store-b", "useAllDevices": True}]}
    osd_plan = osds.plan_osds(facts.planner_context(with_outdated_osds("store-a"), storage=storage))

    assert (osd_plan.steps, osd_plan.blocked, osd_plan.needs_ok_to_stop) == ((), (), False)


UNCLEAN_PGS = {
    "pgmap": {"num_pgs": 2, "pgs_by_state": [{"state_name": "active+clean", "count": 1}]}
}


def test_restarts_wait_for_clean_placement_groups_if_wanted_and_new_osds_do_not():
    cluster_facts = with_outdated_osds(
        "store-a", status=UNCLEAN_PGS, ok_to_stop=(ok_to_stop_answer(0),)
    )
    cluster_facts = with_extra_disks(cluster_facts, "store-b", facts.disk("sdc"))
    spec_fields = {"upgradeOSDRequiresHealthyPGs": True}

    assert osd_changes_by_step(cluster_facts, **spec_fields) == [
        [f"prepare osd on {SDC_BY_ID} on store-b: 10.0 GiB disk, matched by useAllDevices"]
    ]
    assert osd_blockers(cluster_facts, **spec_fields) == [("PgsNotClean", None)]
    assert osd_blockers(cluster_facts) == []
    assert len(osd_changes_by_step(cluster_facts)) == 2
    assert len(osd_changes_by_step(cluster_facts, **spec_fields, skipUpgradeChecks=True)) == 2


def test_the_wait_for_clean_placement_groups_names_osds_and_states():
    cluster_facts = with_outdated_osds("store-a", "store-b", status={})

    (reason,) = osds.plan_osds(
        facts.planner_context(cluster_facts, upgradeOSDRequiresHealthyPGs=True)
    ).blocked

    assert reason.transient
    assert reason.message == (
        "the change of osd.0, osd.1 waits while placement groups are not clean "
        "(Ceph did not tell their states)"
    )


def test_stopped_osds_start_whatever_the_placement_groups_are():
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.OSD, active="failed"
    )
    cluster_facts = replace(cluster_facts, cluster=facts.ceph_state(status=UNCLEAN_PGS))

    assert osd_changes_by_step(cluster_facts) == [["start osd.0 on store-a: ceph-osd@0 is failed"]]
    assert osd_blockers(cluster_facts) == []


def test_the_plan_has_a_line_for_each_osd_that_waits():
    cluster_facts = with_outdated_osds(
        "store-a", "store-b", "store-c", ok_to_stop=(ok_to_stop_answer(0),)
    )

    postponed = osds.plan_osds(facts.planner_context(cluster_facts)).postponed

    assert [change.subject for change in postponed] == ["osd.1", "osd.2"]


def test_an_osd_on_a_dead_host_is_not_counted_and_must_come_back_first():
    osds_in_map = tuple(
        replace(osd, host=f"store-{name}", up=name != "c")
        for osd, name in zip(FOUR_OSDS, "abc", strict=False)
    )
    refusal = StopAnswer(osd=0, ok=False, reason="PGs would stop")
    cluster_facts = facts.with_changes(
        with_outdated_osds("store-a", osds=osds_in_map, ok_to_stop=(refusal,)),
        facts.unreachable_host("store-c"),
    )
    osd_plan = osds.plan_osds(
        facts.planner_context(replace(cluster_facts, restarts=Restarts(begun=(0, 2))))
    )
    assert [reason.message for reason in osd_plan.blocked if reason.code == "NotOkToStop"] == [
        "OSDs still to restart: 1; osd.0: PGs would stop; first bring back osd.2"
    ]


def test_a_pool_without_a_spare_replica_is_named_and_no_wait_is_advised():
    refused = StopAnswer(osd=0, ok=False, reason="pg 11.3 would become inactive")
    pool = Pool(id=11, name="images", size=3, min_size=3)
    state = with_outdated_osds("store-a", ok_to_stop=(refused,), pools=(pool,))

    (reason,) = osds.plan_osds(facts.planner_context(state)).blocked

    assert "their size: images. Lower it, or set spec." in reason.message
