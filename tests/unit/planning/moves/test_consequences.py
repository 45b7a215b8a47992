"""A plan lists its edits, obeys the forecast, and hands them to a gentle move.

An edit is a change that moves data. The forecast is the answer about its consequences: `harms`
says, by the key of the edits, why they should not be made. A gentle move is a throttled backfill;
the annotations `GENTLE` ask for it, and "the hold" is the step that sets the throttle. `Move` is
its progress: `unborn` are new OSDs that have not started or are out, and `due` means that there is
work to do.

The cluster has three hosts with one OSD each. osd.2 is on the host store-c.
"""

from dataclasses import replace

import pytest

from orchestrator.console import documents, forecasts
from orchestrator.model.disks import edits, pace
from orchestrator.model.disks.forecast import Forecast, Move, OsdFill, PoolForecast
from orchestrator.model.facts import Setting
from orchestrator.model.objects import Objects
from orchestrator.model.plan import MoveStep
from orchestrator.planning.decommissioning import osd_requests
from orchestrator.planning.moves import consequences
from orchestrator.reconcile import planner
from orchestrator.reconcile.forecast_answers import with_forecast
from orchestrator.shared.stored import MOVE_REQUEST, MOVE_STATE_KEY
from tests.fakes import clusters, facts
from tests.fakes.retirement import (
    BASE_SPEC,
    three_host_facts,
    with_ceph_state,
    with_osd2,
    with_osd2_request,
    with_store_c,
)
from tests.unit.kinds.pools import test_pool_planning as pools

GENTLE = {pace.SHARE: "2%"}
PREPARE = "prepare osd on /dev/disk/by-id/wwn-sdx"
OUT = "set osd.2 out"


def facts_with_data():
    """Return the facts of a cluster whose pool holds 1 GiB."""
    return with_ceph_state(
        three_host_facts(), pools=(replace(three_host_facts().cluster.pools[0], stored=1 << 30),)
    )


def with_disk(cluster_facts):
    """Return the facts with the blank disk sdx added to store-c."""
    return with_store_c(
        cluster_facts, devices=(*cluster_facts.hosts["store-c"].devices, facts.disk("sdx"))
    )


def plan_with_forecast(cluster_facts, annotations=None, memory=None, **answer):
    """Plan once to get the edits, then return the plan for the forecast `answer` to them."""
    objects = Objects(
        cluster=replace(clusters.make_ceph_cluster(**BASE_SPEC), annotations=annotations or {})
    )
    memory = memory or planner.Memory()
    questions = planner.plan(objects, cluster_facts, memory).map_edits
    answer_of_ceph = facts.ceph_state(forecast=Forecast(**answer))
    return planner.plan(objects, with_forecast(cluster_facts, questions, answer_of_ceph), memory)


def move_change_lines(planned):
    """Return the planned changes that are PREPARE or OUT, or belong to the gentle move."""
    lines = [f"{change.action} {change.subject}" for change in planned.changes]
    move_steps = [step for step in planned.steps if isinstance(step, MoveStep)]
    move_subjects = {change.subject for step in move_steps for change in step.changes}
    return [
        line for line in lines if line in {PREPARE, OUT} or line.partition(" ")[2] in move_subjects
    ]


def is_transient_by_code(reasons):
    """Return for the code of each reason whether it is expected to pass by itself."""
    return {reason.code: reason.transient for reason in reasons}


def facts_during_move(cluster_facts, wish="", **progress):
    """Return the facts during a gentle move. `wish` is the user's request, such as "pause"."""
    stored = {MOVE_STATE_KEY: {"share": 0.02, "hours": ""}, MOVE_REQUEST: {"wish": wish}}
    return with_ceph_state(
        cluster_facts, move=Move(**progress), intents=cluster_facts.cluster.intents | stored
    )


def test_ceph_is_not_asked_if_nothing_moves_or_the_pools_are_empty():
    assert (
        plan_with_forecast(facts_with_data()).map_edits
        == plan_with_forecast(with_disk(three_host_facts())).map_edits
        == ()
    )


def test_a_new_disk_comes_first_with_the_weight_that_it_will_get():
    new, out = plan_with_forecast(
        with_osd2_request("remove", with_disk(facts_with_data()))
    ).map_edits
    assert (new["weight"], new["location"]) == (0.0098, {"root": "default", "host": "store-c"})
    assert out == {"key": edits.OUT, "osd": 2, "weight": 0, "reweight": 0}


@pytest.mark.parametrize(
    ("answer", "expected_changes", "blocked"),
    [
        ({}, [OUT, PREPARE], {}),
        ({"harms": {edits.OUT: "full"}}, [PREPARE], {"OsdDataCannotMove": False}),
        ({"harms": {edits.NEW: "full"}}, [OUT], {"DataHasNoRoom": False}),
        ({"error": "no mgr", "transient": True}, [PREPARE], {"ConsequencesUnknown": True}),
        ({"error": "a weight set"}, [OUT, PREPARE], {}),
    ],
)
def test_only_what_may_do_harm_is_held_back(answer, expected_changes, blocked):
    planned = plan_with_forecast(with_osd2_request("drain", with_disk(facts_with_data())), **answer)
    assert (move_change_lines(planned), is_transient_by_code(planned.blocked)) == (
        expected_changes,
        blocked,
    )
    proposal = osd_requests.decommission(facts_with_data(), [2], osd_requests.OsdGoal.DRAIN)
    assert bool(proposal.blocker(planned)) == (OUT not in expected_changes)


def test_force_only_warns():
    planned = plan_with_forecast(
        with_osd2_request("replace", facts_with_data(), force=True),
        harms={"what is forced": "full"},
    )
    assert move_change_lines(planned) == [OUT]
    assert "DataHasNoRoom" in is_transient_by_code(planned.notices)


def test_a_pool_keeps_its_size_if_the_copies_have_no_room():
    cluster_facts = pools.pool_facts(pools.IMAGES_POOL)
    spec = {"replicated": {"size": 4}}
    (edit,) = [
        edit for change in pools.plan_pool(spec, cluster_facts).changes for edit in change.moves
    ]
    assert edit == {"key": "pool images", "pool": "images", "copies": 4}
    planned = pools.plan_pool(
        spec, with_ceph_state(cluster_facts, forecast=Forecast(harms={edit["key"]: "few"}))
    )
    assert (planned.changes, is_transient_by_code(planned.blocked)) == (
        (),
        {"DataHasNoRoom": False},
    )


def test_the_time_follows_the_pace_and_the_hours():
    """3600 bytes at 1 byte/s take one hour. With 6 hours allowed a day, that makes four."""
    figures = {
        "pools": (PoolForecast(name="data", pgs=8, moved_pgs=2, recovered_bytes=3600),),
        "osds": (OsdFill(id=1, place=("host b",), now=0.2, after=0.3),),
    }
    cluster_facts = with_osd2_request("drain", facts_with_data())
    assert "not known yet" in str(
        [*forecasts.lines(plan_with_forecast(cluster_facts, **figures).forecast)]
    )
    planned = plan_with_forecast(
        replace(cluster_facts, pace=1), {pace.HOURS: "22:00-04:00"}, **figures
    )
    assert documents.plan_document(planned)["data"]["seconds"] == 4 * 3600


def test_the_forecast_names_the_flags_that_hold_data_back():
    pool_forecasts = (PoolForecast(name="data", pgs=8, moved_pgs=2, recovered_bytes=3600),)
    flags = {"": ("noscrub", "nobackfill", "norebalance")}
    with_flags = plan_with_forecast(
        with_ceph_state(with_osd2_request("drain", facts_with_data()), osd_flags=flags),
        pools=pool_forecasts,
    ).forecast
    without_flags = plan_with_forecast(
        with_osd2_request("drain", facts_with_data()), pools=pool_forecasts
    ).forecast

    assert dict(forecasts.summary(with_flags))["flags"].startswith("nobackfill, norebalance: ")
    assert forecasts.document(with_flags)["flags"] == ["nobackfill", "norebalance"]
    assert "flags" not in dict(forecasts.summary(without_flags))


@pytest.mark.parametrize(
    ("osds", "message_start"),
    [((2,), "for osd.2: 75% done"), ((), "PGs return to the OSDs that CRUSH chooses: 75% done")],
)
def test_the_progress_says_where_the_pgs_go(osds, message_start):
    cluster_facts = facts_during_move(
        facts_with_data(), osds=osds, moving_pgs=1, bytes_left=1, most_bytes=4
    )
    assert plan_with_forecast(cluster_facts, GENTLE).blocked[0].message.startswith(message_start)


def test_data_is_held_before_a_disk_comes_and_a_drain_stays_in():
    planned = plan_with_forecast(with_osd2_request("drain", with_disk(facts_with_data())), GENTLE)
    assert move_change_lines(planned) == ["set backfill throttle", PREPARE, "start throttled drain"]


def test_the_hold_stays_until_the_disk_has_come():
    option = Setting(section="osd", name="osd_crush_initial_weight", value="0")
    cluster_facts = with_ceph_state(
        facts_during_move(with_disk(facts_with_data()), due=True), config=(option,)
    )
    assert move_change_lines(plan_with_forecast(cluster_facts, GENTLE)) == [PREPARE]


def test_no_disk_comes_if_the_hold_has_failed():
    memory = planner.Memory(failed_changes={(MoveStep, "backfill throttle", None): "no mgr"})
    assert move_change_lines(plan_with_forecast(with_disk(facts_with_data()), GENTLE, memory)) == []


def test_a_drained_osd_returns_gently():
    cluster_facts = with_osd2(with_osd2_request("drain", facts_with_data()), in_=False)
    planned = plan_with_forecast(
        osd_requests.cancel(cluster_facts, [2]).predict_facts(cluster_facts), GENTLE
    )
    assert planned.first.roles["move"]["move_replaced"] == [2]
    assert "osd.2 as before" not in {change.subject for change in planned.changes}


def test_the_question_has_the_ratios_of_the_plan():
    cluster_facts = with_ceph_state(
        facts_with_data(), full_ratios={"nearfull": 0.85, "backfillfull": 0.9, "full": 0.95}
    )
    objects = Objects(cluster=clusters.make_ceph_cluster(storage={"backfillFullRatio": 0.92}))
    question = consequences.forecast_request(planner.plan(objects, cluster_facts, planner.Memory()))
    assert question["ratios"]["backfillfull_ratio"] == 0.92


def test_a_dead_osd_goes_out_at_once():
    assert move_change_lines(
        plan_with_forecast(
            with_osd2_request("replace", with_osd2(facts_with_data(), up=False)), GENTLE
        )
    ) == [OUT]


def test_old_clients_block_only_a_gentle_move():
    cluster_facts = with_osd2_request("drain", with_disk(facts_with_data()))
    planned = plan_with_forecast(cluster_facts, GENTLE, no_upmaps="jewel")
    assert (move_change_lines(planned), is_transient_by_code(planned.blocked)) == (
        [],
        {"ClientsTooOld": False},
    )
    assert move_change_lines(plan_with_forecast(cluster_facts, no_upmaps="jewel")) == [OUT, PREPARE]


def test_a_run_waits_while_data_moves_and_ends_while_it_rests():
    assert is_transient_by_code(
        plan_with_forecast(facts_during_move(facts_with_data(), moving_pgs=1), GENTLE).blocked
    ) == {"DataMoving": True}
    assert is_transient_by_code(
        plan_with_forecast(facts_during_move(facts_with_data(), unborn=(2,)), GENTLE).blocked
    ) == {"DataMoving": True}
    paused = plan_with_forecast(
        facts_during_move(facts_with_data(), "pause", waiting_pgs=1), GENTLE
    )
    assert paused.blocked == ()
    assert move_change_lines(paused) == []
    assert "DataHeld" in is_transient_by_code(paused.notices)


def test_without_the_annotations_the_rest_is_sent():
    """If the manifest no longer asks for a throttle, all waiting PGs may move at once."""
    planned = plan_with_forecast(
        facts_during_move(facts_with_data(), osds=(2,), waiting_pgs=5, is_time=False)
    )
    assert planned.steps[-1].roles["move"]["move_share"] == 1
    assert "DataHeld" not in is_transient_by_code(planned.notices)


def test_a_cluster_is_not_released_during_a_move():
    planned = plan_with_forecast(
        facts_during_move(facts_with_data()), memory=planner.Memory(mode=planner.Release())
    )
    assert is_transient_by_code(planned.blocked) == {"DataHeld": False}


@pytest.mark.parametrize(
    "wrong_annotation",
    [
        *({pace.SHARE: text} for text in ("0%", "101%", "5", "0.05", "")),
        *({pace.HOURS: text} for text in ("22-6", "25:00-06:00", "22:00-06:00 Mars")),
        {"ceph-orchestrator/move_share": "5%"},
    ],
)
def test_a_wrong_pace_is_named(wrong_annotation):
    assert [name for name, _, _ in pace.mistakes({**GENTLE, **wrong_annotation})] == list(
        wrong_annotation
    )
