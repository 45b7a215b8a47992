"""Test which keys are rotated, in which order, and when the rotation waits."""

from dataclasses import replace

import pytest

from orchestrator.model.daemons import key_generations
from orchestrator.model.facts import AuthEntity, DaemonType
from orchestrator.model.plan import Plan
from orchestrator.planning import skipped_steps
from orchestrator.planning.keys import members, rotation
from tests.fakes import facts

USERS = ("client.admin", "mgr.a", "mgr.b", "osd.0", "osd.1", "osd.2", "client.app")
DONE = {"keyGeneration": 2}
BEGUN = {**DONE, "oldKey": "sha256:1"}


def seen(*versions, users=USERS, **view):
    usual = {
        "auth": tuple(AuthEntity(entity=one, caps={}, key_type="aes") for one in users),
        "versions": {"overall": {f"ceph version {one} (a)": 1 for one in versions or ["20.2.4"]}},
        "ciphers": ("aes", "aes256k"),
        "intents": {},
    }
    return replace(facts.healthy(), cluster=facts.view(**{**usual, **view}))


def planned(found, steps=(), **policy):
    daemon = {"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2, **policy}
    context = facts.context(found, security={"cephx": {"daemon": daemon}})
    return rotation.add_to_plan(Plan(steps=steps), context)


def subjects(plan):
    return [one.subject.removeprefix("key of ") for one in plan.changes]


def done_except(*groups):
    return {f"keys/{one}": DONE for one in members.GROUPS if one not in groups}


def test_daemons_restart_one_at_a_time_and_the_active_mgr_last():
    steps = [one.roles["keys"] for one in planned(seen()).steps]

    assert [(one["keys_users"], one["keys_restarts"]) for one in steps] == [
        (["client.admin"], []),
        (["mon."], []),
        ([], ["mon.a"]),
        ([], ["mon.b"]),
        ([], ["mon.c"]),
        (["mgr.b"], ["mgr.b"]),
        (["mgr.a"], ["mgr.a"]),
        (["osd.0"], []),
        (["osd.1"], []),
        (["osd.2"], []),
    ]


@pytest.mark.parametrize("policy", [{"keyRotationPolicy": "Disabled"}, {"keyGeneration": 1}])
def test_nothing_is_rotated_unless_asked(policy):
    assert planned(seen("16.2.15"), **policy) == Plan()


def test_a_generation_is_reached_once():
    assert planned(seen(intents=done_except())) == Plan()
    partly = {**done_except("osd"), "keys/osd/osd.1": DONE}
    assert subjects(planned(seen(intents=partly))) == ["osd.0", "osd.2"]
    assert subjects(planned(seen(intents=done_except("mds")))) == ["generation of keys"]


def test_keys_that_rook_rotated_are_not_rotated_again():
    status = dict.fromkeys(key_generations.STATUS_FIELDS.values(), DONE)
    assert planned(replace(seen(), cephx_status=status)) == Plan()


@pytest.mark.parametrize(
    ("found", "text"),
    [
        (seen("16.2.15"), "upgrade to Ceph 18 or later"),
        (seen("18.2.7", "20.2.4"), "different versions"),
        (
            seen(intents={"host/store-c": {"host": "store-c", "goal": "maintenance"}}),
            "store-c is in maintenance",
        ),
        (seen(intents=None), "does not answer all questions"),
        (seen(quorum_names=("a", "b")), "mon.c is out of quorum"),
        (facts.changed(seen(), facts.silent("store-d")), "until store-d can get the new keys"),
    ],
)
def test_no_rotation_begins_if_somebody_could_miss_it(found, text):
    plan = planned(found)
    assert plan.steps == ()
    assert text in plan.blocked[0].message


def test_mons_of_older_releases_keep_their_key():
    plan = planned(seen("18.2.7", ciphers=()))
    assert subjects(plan)[:2] == ["client.admin", "mgr.b"]
    assert [one.code for one in plan.notices] == ["MonKeyStays"]


def test_a_key_type_needs_the_consent_of_the_mons_and_a_rotation():
    refused = planned(seen(ciphers=("aes",)), keyType="aes256k")
    assert "auth_allowed_ciphers aes,aes256k" in refused.blocked[0].message
    assert planned(seen(), keyType="aes256k", keyGeneration=1).notices[0].code == "KeyTypeDiffers"
    assert planned(seen(), keyType="aes256k").steps[0].roles["keys"]["keys_type"] == "aes256k"


def test_a_stopped_mgr_holds_up_the_other_mgr_and_a_stopped_osd_only_itself():
    found = seen(intents=done_except("mgr", "osd"))
    for kind in (DaemonType.MGR, DaemonType.OSD):
        found = facts.with_daemon(found, "store-b", kind, active="failed")
    plan = planned(found)
    assert subjects(plan) == ["osd.0", "osd.2"]
    assert [one.message for one in plan.blocked] == [
        f"the rotation of keys waits for {name}: it does not run" for name in ("mgr.b", "osd.1")
    ]


def test_an_osd_that_is_down_with_its_new_key_holds_up_the_others():
    found = seen(intents={**done_except("osd"), "keys/osd/osd.0": DONE})
    plan = planned(facts.with_daemon(found, "store-a", DaemonType.OSD, active="failed"))
    assert plan.steps == ()
    assert "waits for osd.0" in plan.blocked[0].message
    assert key_generations.is_rotating(found, "osd")
    assert not key_generations.is_rotating(found, "mds", "rgw")


def test_a_rotation_that_was_cut_off_is_finished_first_even_if_no_longer_asked():
    found = seen(intents={"keys/osd/osd.1": BEGUN})
    first, other = planned(found, ("other work",), keyRotationPolicy="Disabled").steps
    assert (first.roles["keys"]["keys_generation"], other) == (2, "other work")


def test_a_shared_key_stays_open_for_a_host_that_is_off():
    name, off, hosts = "keys/admin/client.admin", facts.silent("store-c"), ["store-a", "store-b"]
    (step,) = planned(facts.changed(seen(intents={name: BEGUN}), off)).steps
    assert step.roles["keys"]["keys_only_hosts"] == hosts
    served = seen(intents={name: {**BEGUN, "hosts": hosts}})
    assert planned(facts.changed(served, off)).steps == ()
    assert list(planned(served).steps[0].hosts) == [*hosts, "store-c"]


def test_a_mon_that_missed_the_new_key_restarts_once():
    records, quorum = {"keys/mon/mon.": DONE}, ("a", "b")
    assert subjects(planned(seen(intents=records, quorum_names=quorum))) == ["mon.c"]
    restarted = {**records, "keys/mon/mon.c": DONE}
    assert planned(seen(intents=restarted, quorum_names=quorum)).steps == ()


def test_keys_of_daemons_that_others_manage_are_named():
    (notice,) = planned(seen(users=(*USERS, "mds.other"))).notices
    assert notice.message.endswith("that others manage: mds.other")


def test_after_a_failed_step_no_other_key_is_rotated():
    plan = planned(seen())
    failed = dict.fromkeys(skipped_steps.change_keys(plan.steps[0]), "no answer")
    assert skipped_steps.drop_failed_steps(plan, failed).steps == ()


def test_the_pod_of_an_osd_is_replaced_after_its_key_is_committed():
    found = seen(intents=done_except("osd"))
    found = facts.changed(found, *(replace(one, pods=True) for one in found.hosts.values()))
    found = facts.with_daemon(found, "store-a", DaemonType.OSD, running_seconds=9.0)
    given = planned(found).steps[0].roles["keys"]
    assert (given["keys_awaited"], given["keys_commit_first"]) == ("osd.0", True)


def test_the_status_has_the_fields_of_rook():
    users = ("client.csi-rbd-node", "client.csi-rbd-node.3")
    found = seen(users=users, intents={"keys/crash": DONE, "keys/mds": DONE})
    status = key_generations.cluster_status(found)["cephx"]
    assert (status["crashCollector"], status["osd"]) == (DONE, {"keyGeneration": 1})
    assert status["csi"] == {"keyGeneration": 3, "keyType": "aes", "priorKeyCount": 1}
    assert key_generations.daemon_status(found, "mds") == {"cephx": {"daemon": DONE}}
