"""Test the status fields that match Rook's: conditions, phases and messages.

`build_status(facts, condition, previous, now)` builds a CephCluster's status, by default with the
condition `READY_CONDITION` at the time `NOW`, which is `NOW_AS_TEXT` as text.
"""

import json
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import pytest

from orchestrator import __version__, status
from orchestrator.model.outcome import Failure, Outcome
from orchestrator.model.phases import Phase
from orchestrator.model.plan import AbsentStep, ConfigStep, MgrStep, OsdHost, OsdStep, Plan, Reason
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.selecting import USE_ALL_DEVICES, decide_disks
from tests.fakes.statuses import (
    HOST_UNREACHABLE,
    MON_STEP,
    NOW,
    NOW_AS_TEXT,
    READY_CONDITION,
    STEP_FIELDS,
    TENTACLE_VERSION,
    build_status,
    condition_of_type,
    running_cluster_facts,
)


def test_a_converged_cluster_has_rooks_whole_status():
    reported = build_status(
        running_cluster_facts(), cephVersion={"image": "quay.io/ceph/ceph:v20.2.4"}
    )

    assert reported == {
        "phase": "Ready",
        "state": "Created",
        "message": "Cluster created successfully",
        "conditions": [
            {
                "type": "Healthy",
                "status": "True",
                "reason": "HealthOk",
                "message": "HEALTH_OK",
                "lastHeartbeatTime": NOW_AS_TEXT,
                "lastTransitionTime": NOW_AS_TEXT,
            },
            {
                "type": "UpToDate",
                "status": "True",
                "reason": "AsDescribed",
                "message": "the hosts are as the manifest says",
                "lastHeartbeatTime": NOW_AS_TEXT,
                "lastTransitionTime": NOW_AS_TEXT,
            },
            {
                "type": "Ready",
                "status": "True",
                "reason": "ClusterCreated",
                "message": "Cluster created successfully",
                "lastHeartbeatTime": NOW_AS_TEXT,
                "lastTransitionTime": NOW_AS_TEXT,
            },
        ],
        "orchestratorVersion": __version__,
        "observedGeneration": 1,
        "ceph": {
            "health": "HEALTH_OK",
            "lastChecked": NOW_AS_TEXT,
            "details": {},
            "capacity": {
                "bytesTotal": 300,
                "bytesUsed": 10,
                "bytesAvailable": 290,
                "lastUpdated": NOW_AS_TEXT,
            },
            "versions": {"mon": {TENTACLE_VERSION: 3}, "overall": {TENTACLE_VERSION: 8}},
            "fsid": facts.OUR_FSID,
        },
        "mgr": {"active": "a", "available": True, "host": "store-a", "standbys": ["b"]},
        "storage": {"deviceClasses": [], "osd": {"storeType": {"bluestore": 3}}},
        "version": {"image": "quay.io/ceph/ceph:v20.2.4", "version": "20.2.4-0"},
    }
    json.dumps(reported)


def restart_target(host, *osds):
    """Return the part of an OSD step that restarts these OSDs on the host."""
    return OsdHost(host=host, crush_location="", config_hash="", restarts=osds)


def test_asking_an_image_has_rooks_message():
    """While the Ceph version of an image is detected, the status has Rook's message."""
    reported = build_status(None, status.detecting_version_condition())
    assert (reported["phase"], reported["state"]) == ("Progressing", "Creating")
    progressing = condition_of_type(reported, "Progressing")
    assert (progressing["status"], progressing["reason"]) == ("True", "ClusterProgressing")
    assert progressing["message"] == "Detecting Ceph version"


def test_a_thousand_osds_make_no_long_message():
    step = OsdStep(phase=Phase.OSDS, hosts=(restart_target("node-1", *range(1000)),), **STEP_FIELDS)
    assert len(build_status(None, status.running_step_condition(step))["message"]) <= 2000


def test_interrupted_restarts_are_not_called_progress():
    left = build_status(
        None,
        status.running_step_condition(
            OsdStep(phase=Phase.OSDS, hosts=(restart_target("node-1", 0),), **STEP_FIELDS)
        ),
    )
    assert status.mark_no_active_run(left, NOW)["message"].startswith("no run is active; ")


@pytest.mark.parametrize(
    ("step", "message"),
    [
        (MON_STEP, "Configuring Ceph Mons"),
        (
            ConfigStep(phase=Phase.SETTINGS, settings=(), **STEP_FIELDS),
            "Configuring the Ceph cluster",
        ),
        (
            MgrStep(phase=Phase.MGRS, targets=(), modules=(), **STEP_FIELDS),
            "Configuring Ceph Mgr(s)",
        ),
        (AbsentStep(phase=Phase.MONS, **STEP_FIELDS), "Removing Ceph daemons"),
        (OsdStep(phase=Phase.OSDS, hosts=(), **STEP_FIELDS), "Configuring Ceph OSDs"),
        (
            OsdStep(
                phase=Phase.OSDS,
                hosts=(restart_target("node-1", 0), restart_target("node-2", 3, 4)),
                **STEP_FIELDS,
            ),
            (
                'Processing OSD 0 on node "node-1", Processing OSD 3 on node "node-2", '
                'Processing OSD 4 on node "node-2"'
            ),
        ),
    ],
)
def test_each_step_has_rooks_message(step, message):
    reported = build_status(None, status.running_step_condition(step))

    assert (reported["phase"], reported["state"], reported["message"]) == (
        "Progressing",
        "Creating",
        message,
    )
    progressing = condition_of_type(reported, "Progressing")
    assert (progressing["status"], progressing["reason"]) == ("True", "ClusterProgressing")
    assert "observedGeneration" not in reported
    assert "ceph" not in reported


@pytest.mark.parametrize(
    ("plan", "outcome", "message"),
    [
        (
            Plan(),
            Outcome(
                ok=False,
                run="1",
                playbook="mon.yml",
                failures=(
                    Failure(host="store-a", task="Make it", message="EACCES"),
                    Failure(host="store-b", task="", message="gone", unreachable=True),
                ),
            ),
            "store-a: EACCES; store-b: gone",
        ),
        (Plan(), Outcome(ok=False, run="1", playbook="mon.yml", canceled=True), "canceled"),
        (Plan(blocked=(HOST_UNREACHABLE,)), None, "store-c: nothing is done: timed out"),
        (
            Plan(blocked=(HOST_UNREACHABLE, Reason(code="MonPlacement", message="too few"))),
            None,
            "store-c: nothing is done: timed out; too few",
        ),
    ],
    ids=["failed", "canceled", "blocked", "blocked twice"],
)
def test_an_error_is_progressing_false_with_the_text(plan, outcome, message):
    reported = build_status(running_cluster_facts(), status.end_of_pass_condition(plan, outcome))

    assert (reported["phase"], reported["state"], reported["message"]) == (
        "Progressing",
        "Error",
        message,
    )
    assert condition_of_type(reported, "Progressing")["status"] == "False"


def test_a_transient_block_is_progress_and_no_error():
    electing = Reason(code="NoQuorum", message="the mons elect a leader", transient=True)

    passing = build_status(None, status.end_of_pass_condition(Plan(blocked=(electing,)), None))
    mixed = build_status(
        None, status.end_of_pass_condition(Plan(blocked=(electing, HOST_UNREACHABLE)), None)
    )

    assert (passing["state"], passing["message"]) == ("Creating", "the mons elect a leader")
    assert condition_of_type(passing, "Progressing")["status"] == "True"
    assert mixed["state"] == "Error"


def test_a_pass_with_steps_left_is_at_the_next_of_them():
    """The status has the message of the next step, although something else is blocked."""
    reported = build_status(
        running_cluster_facts(),
        status.end_of_pass_condition(Plan(steps=(MON_STEP,), blocked=(HOST_UNREACHABLE,)), None),
    )

    assert reported["message"] == "Configuring Ceph Mons"


def test_a_long_text_is_cut():
    text = Reason(code="x", message="y" * 5000)

    assert (
        len(
            build_status(None, status.end_of_pass_condition(Plan(blocked=(text,)), None))["message"]
        )
        == 2000
    )


def test_ready_stays_true_while_work_goes_on_and_progressing_goes_when_it_ends():
    ready = build_status(running_cluster_facts())
    working = build_status(
        None, status.running_step_condition(MON_STEP), ready, NOW + timedelta(seconds=1)
    )
    done = build_status(
        running_cluster_facts(), READY_CONDITION, working, NOW + timedelta(seconds=2)
    )

    kinds = ["Healthy", "Ready", "UpToDate", "Progressing"]
    assert [entry["type"] for entry in working["conditions"]] == kinds
    assert condition_of_type(working, "Ready")["status"] == "True"
    assert working["phase"] == "Progressing"
    assert working["ceph"] == ready["ceph"]
    assert [entry["type"] for entry in done["conditions"]] == ["Healthy", "UpToDate", "Ready"]
    assert condition_of_type(done, "Ready")["lastTransitionTime"] == NOW_AS_TEXT
    assert condition_of_type(done, "Ready")["lastHeartbeatTime"] == "2030-01-02T03:04:07Z"


def test_a_transition_is_another_status_or_another_message():
    """`lastTransitionTime` moves only if the condition's status or message changes."""
    first = build_status(None, status.running_step_condition(MON_STEP))
    same = build_status(
        None, status.running_step_condition(MON_STEP), first, NOW + timedelta(minutes=1)
    )
    other = build_status(
        None,
        status.running_step_condition(OsdStep(phase=Phase.OSDS, hosts=(), **STEP_FIELDS)),
        same,
        NOW + timedelta(minutes=2),
    )

    assert condition_of_type(same, "Progressing")["lastTransitionTime"] == NOW_AS_TEXT
    assert condition_of_type(other, "Progressing")["lastTransitionTime"] == "2030-01-02T03:06:05Z"
    assert condition_of_type(other, "UpToDate")["lastTransitionTime"] == NOW_AS_TEXT


def test_reading_a_stored_status_does_not_renew_its_times():
    stored = build_status(None, status.running_step_condition(MON_STEP))

    shown = status.mark_no_active_run(stored, NOW + timedelta(minutes=5))

    assert {entry["lastTransitionTime"] for entry in shown["conditions"]} == {NOW_AS_TEXT}


@pytest.mark.parametrize("kind", ["Deleting", "DeletionIsBlocked", "Connected"])
def test_conditions_that_rook_keeps_are_kept(kind):
    reason = "ClusterConnected" if kind == "Connected" else "ClusterDeleting"
    old = {"conditions": [{"type": kind, "status": "True", "reason": reason, "message": "m"}]}

    assert (
        condition_of_type(build_status(None, status.running_step_condition(MON_STEP), old), kind)
        == old["conditions"][0]
    )


def test_the_generation_is_that_of_the_manifest_that_was_reached():
    """`observedGeneration` follows the manifest only when the cluster is ready."""
    edited_cluster = replace(make_ceph_cluster(), generation=7)

    working = status.build_status(
        edited_cluster,
        None,
        status.running_step_condition(MON_STEP),
        {"observedGeneration": 6},
        NOW,
    )
    ready = status.build_status(
        edited_cluster, running_cluster_facts(), READY_CONDITION, working, NOW
    )

    assert (working["observedGeneration"], ready["observedGeneration"]) == (6, 7)


def test_the_verdicts_on_devices_are_in_the_status_and_stay_while_there_are_no_new_ones():
    first = status.with_devices(
        build_status(running_cluster_facts()), decide_disks(USE_ALL_DEVICES, facts.disk("sdb"))
    )
    later = status.with_devices(build_status(running_cluster_facts(), previous=first), ())

    assert first["storage"]["deviceCounts"] == {"osd": 0, "selected": 1, "skipped": 0}
    assert first["storage"]["osd"] == {"storeType": {"bluestore": 3}}
    assert later["storage"] == first["storage"]


def test_a_killed_run_is_known_whatever_its_message_was():
    dead = {**build_status(None, status.running_step_condition(MON_STEP)), "message": "other words"}

    assert status.mark_no_active_run(dead, NOW)["message"].endswith("with this: other words")


def test_a_killed_run_is_not_called_progress():
    dead = status.build_status(
        make_ceph_cluster(), None, status.running_step_condition(MON_STEP), {}, NOW
    )

    marked = status.mark_no_active_run(dead, NOW)

    progressing = condition_of_type(marked, "Progressing")
    assert progressing["status"] == "False"
    assert marked["message"] == (
        "no run is active; `orchestrator run` continues with this: Configuring Ceph Mons"
    )


@pytest.mark.parametrize(
    "found",
    [{}, {"phase": "Ready", "message": "x"}, {"phase": "Progressing", "message": "no quorum"}],
)
def test_other_statuses_of_a_killed_run_stay(found):
    assert status.mark_no_active_run(found, NOW) == found


DELETING = replace(make_ceph_cluster(), deleting=True)
# The condition at the end of a deletion that nothing blocks.
DELETED_CONDITION = status.end_of_pass_condition(Plan(), None, deleting=True)


def test_deleting_is_final():
    begun = status.build_status(
        DELETING,
        running_cluster_facts(),
        status.running_step_condition(MON_STEP, deleting=True),
        {},
        NOW,
    )
    ready = status.build_status(DELETING, running_cluster_facts(), READY_CONDITION, begun, NOW)
    stale = status.build_status(
        make_ceph_cluster(), running_cluster_facts("HEALTH_WARN"), READY_CONDITION, ready, NOW
    )
    failed = status.build_status(
        make_ceph_cluster(), None, status.running_step_condition(MON_STEP), stale, NOW
    )

    for reported in (begun, ready, stale, failed):
        assert (reported["phase"], reported["state"], reported["message"]) == (
            "Deleting",
            "Deleting",
            "Deleting the CephCluster",
        )
        assert condition_of_type(reported, "Deleting")["reason"] == "ClusterDeleting"
        assert not {"Ready", "Progressing"} & {entry["type"] for entry in reported["conditions"]}
        assert "observedGeneration" not in reported
    assert stale["ceph"]["health"] == "HEALTH_WARN"


def test_a_blocked_deletion_says_why():
    failure = Failure(host="store-a", task="Clear", message="EIO")
    outcome = Outcome(ok=False, run="1", playbook="cleanup.yml", failures=(failure,))
    blocked = status.end_of_pass_condition(Plan(blocked=(HOST_UNREACHABLE,)), None, deleting=True)
    failed = status.end_of_pass_condition(Plan(steps=(MON_STEP,)), outcome, deleting=True)

    assert blocked.message == "Deleting the CephCluster: store-c: nothing is done: timed out"
    assert failed.message == "Deleting the CephCluster: store-a: EIO"
    assert DELETED_CONDITION.message == "Deleting the CephCluster"


@pytest.mark.parametrize(
    ("plan", "outcome", "expected"),
    [
        (Plan(), None, ("True", "AsDescribed")),
        (Plan(steps=(MON_STEP,)), None, ("False", "ChangesPending")),
        (Plan(blocked=(HOST_UNREACHABLE,)), None, ("False", "Blocked")),
        (
            Plan(blocked=(Reason(code="NoQuorum", message="m", transient=True),)),
            None,
            ("False", "Waiting"),
        ),
        (Plan(), Outcome(ok=False, run="1", playbook="mon.yml"), ("False", "RunFailed")),
    ],
    ids=["converged", "steps left", "blocked", "waiting", "failed"],
)
def test_up_to_date_says_whether_the_hosts_are_as_the_manifest_says(plan, outcome, expected):
    reported = build_status(
        running_cluster_facts("HEALTH_WARN"),
        status.end_of_pass_condition(plan, outcome),
        build_status(running_cluster_facts()),
    )

    up_to_date = condition_of_type(reported, "UpToDate")
    assert (up_to_date["status"], up_to_date["reason"]) == expected


def test_a_host_with_only_refused_disks_is_not_up_to_date():
    disks = [facts.disk(name, filesystem="xfs") for name in ("sdb", "sdc")]
    refused = decide_disks(
        {"useAllNodes": True, "devices": [{"name": "sdb"}, {"name": "sdc"}]}, *disks
    )
    reported = build_status(
        running_cluster_facts(),
        status.end_of_pass_condition(Plan(devices=refused), None),
        build_status(running_cluster_facts()),
    )

    up_to_date = condition_of_type(reported, "UpToDate")
    assert (up_to_date["status"], up_to_date["reason"]) == ("False", "DisksRefused")
    assert up_to_date["message"].startswith(
        "store-a: no disk that the manifest asks for is used: /dev/disk/by-id/wwn-sdb: "
    )
    assert up_to_date["message"].endswith(", and 1 more")
    assert condition_of_type(reported, "Ready")["message"] == "Cluster created successfully"


@pytest.mark.parametrize(
    "storage",
    [USE_ALL_DEVICES, {"useAllNodes": True, "deviceFilter": "^sd"}],
    ids=["all", "filter"],
)
def test_a_refused_disk_does_not_matter_if_others_are_used(storage):
    disk_decisions = decide_disks(storage, facts.disk("sda", filesystem="xfs"), facts.disk("sdb"))
    ended = status.end_of_pass_condition(Plan(devices=disk_decisions), None)
    assert ended.cause == "AsDescribed"


def test_a_manifest_that_is_not_understood_is_not_up_to_date():
    reported = status.for_invalid_manifest(
        "spec.mon.count: -1", build_status(running_cluster_facts()), NOW
    )

    up_to_date = condition_of_type(reported, "UpToDate")
    assert (up_to_date["status"], up_to_date["reason"], up_to_date["message"]) == (
        "False",
        "ManifestInvalid",
        "spec.mon.count: -1",
    )


def test_a_full_osd_is_named_with_its_host_and_the_ways_out():
    cluster_facts = facts.healthy_cluster()
    check = {"severity": "HEALTH_ERR", "summary": {"message": "1 full osd(s)"}}
    health = {"status": "HEALTH_ERR", "checks": {"OSD_FULL": check}}
    osds = tuple(
        replace(osd, full=osd.id == 1, host="store-b") for osd in cluster_facts.cluster.osds
    )
    cluster_facts = replace(
        cluster_facts, cluster=replace(cluster_facts.cluster, osds=osds, status={"health": health})
    )

    assert build_status(cluster_facts)["ceph"]["details"]["OSD_FULL"]["message"] == (
        "1 full osd(s): no capacity is left in osd.1 on store-b, "
        "so the pools there take no writes. "
        "Add disks, delete data, or raise spec.storage.fullRatio a little to gain time"
    )


def test_a_lost_quorum_is_said_before_the_errors_of_hosts():
    plan = Plan(blocked=(HOST_UNREACHABLE, Reason(code="NoQuorum", message="no quorum")))

    assert status.end_of_pass_condition(plan, None).message.startswith("no quorum; store-c")


@pytest.mark.parametrize(
    ("of_mons", "image"),
    [(["20.2.3"], "old"), (["20.2.3", "20.2.4"], "new"), (["20.2.4"], "new")],
)
def test_the_new_image_is_reported_as_soon_as_one_mon_runs_it(of_mons, image):
    versions = {"mon": {f"ceph version {version} (0123) tentacle": 1 for version in of_mons}}
    host = facts.host("store-a", ceph_version="20.2.4")
    gathered = facts.with_changes(
        facts.empty_hosts(), host, cluster=facts.ceph_state(versions=versions)
    )
    wanted = SimpleNamespace(spec=facts.make_spec(cephVersion={"image": "new"}))
    assert status._version(wanted, gathered, {"image": "old"})["image"] == image


@pytest.mark.parametrize("code", ["NoQuorum", "ShutDown"])
def test_ready_is_false_only_while_the_cluster_serves_nobody(code):
    def after(previous, blocker_code):
        plan = Plan(blocked=(Reason(code=blocker_code, message="why", transient=True),))
        condition = status.end_of_pass_condition(plan, None)
        return build_status(running_cluster_facts(), condition, previous)

    down = after(build_status(running_cluster_facts()), code)
    back = after(down, "OsdStarting")

    readiness = [condition_of_type(reported, "Ready") for reported in (down, back)]
    assert [(ready["status"], ready["message"]) for ready in readiness] == [
        ("False", "why"),
        ("True", "Cluster created successfully"),
    ]


@pytest.mark.parametrize("serving", [READY_CONDITION, status.connected_condition()])
def test_a_cluster_is_not_ready_while_the_health_check_gets_no_answer(serving):
    running = running_cluster_facts()
    before = build_status(running, serving)

    silent = status.after_health_check(None, before, NOW, "timed out")
    in_a_step = build_status(None, status.running_step_condition(MON_STEP), silent)
    answered = status.after_health_check(running.cluster, in_a_step, NOW)

    states = [condition_of_type(each, serving.type) for each in (silent, in_a_step, answered)]
    assert [state["status"] for state in states] == ["False", "False", "True"]
    assert states[-1]["message"] == serving.message


def test_an_answer_of_the_mons_does_not_end_a_shutdown():
    running = running_cluster_facts()
    plan = Plan(blocked=(Reason(code="ShutDown", message="shut down"),))
    before = build_status(None, status.end_of_pass_condition(plan, None), build_status(running))

    checked = status.after_health_check(running.cluster, before, NOW)

    assert condition_of_type(checked, "Ready")["status"] == "False"


def test_a_message_that_is_cut_off_says_so():
    message = status.for_invalid_manifest("word " * 1000, {}, NOW)["message"]
    assert (len(message), message[-1]) == (2000, "…")


def test_a_run_that_may_still_be_at_work_is_not_said_to_have_failed() -> None:
    plan = Plan(steps=(MON_STEP,))
    failure = Failure(host="store-a", task="Start", message="no space")
    outcome = Outcome(ok=False, run="1", playbook="mons.yml", failures=(failure,))
    failed = build_status(None, status.end_of_pass_condition(plan, outcome))
    stored = build_status(None, status.refresh_condition(plan, failed, deleting=False), failed)

    at_work = status.mark_active_command(stored)

    assert at_work["message"].endswith(f"; an earlier try has failed: {failed['message']}")
    assert "the last run" not in str(at_work)
    assert "the last run has failed" in status.mark_no_active_run(stored, NOW)["message"]
