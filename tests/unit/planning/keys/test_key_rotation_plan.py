"""Test which keys are rotated, in which order, and when the rotation waits.

`intents` are records in the mons' store. `keys/GROUP` and `keys/GROUP/NAME` hold the progress of a
group of keys or of one member: `ROTATION_DONE` if generation 2 is reached, `ROTATION_UNFINISHED` if
the rotation is unfinished. `roles["keys"]` has the variables that a step gives to the role `keys`.
`ciphers` are the key types that the mons accept. A daemon's `record` is the hash of the
configuration that we last applied.
"""

from dataclasses import replace

import pytest

from orchestrator.model.daemons import key_generations
from orchestrator.model.facts import AuthEntity, DaemonType
from orchestrator.planning import skipped_steps
from orchestrator.planning.keys import members
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.fakes.osds import ok_to_stop_answer
from tests.fakes.plans import plan_for

USERS = ("client.admin", "mgr.a", "mgr.b", "osd.0", "osd.1", "osd.2", "client.app")
ROTATION_DONE = {"keyGeneration": 2}
ROTATION_UNFINISHED = {**ROTATION_DONE, "oldKey": "sha256:1"}


def caps_of(user):
    """Return the usual caps of the admin, a mgr or an OSD, and none for other users."""
    if user == "client.admin":
        return dict.fromkeys(("mds", "mgr", "mon", "osd"), "allow *")
    return {
        "mgr": {"mon": "allow profile mgr", "mds": "allow *", "osd": "allow *"},
        "osd": {"mon": "allow profile osd", "mgr": "allow profile osd", "osd": "allow *"},
    }.get(user.partition(".")[0], {})


def facts_with_users(*versions, users=USERS, **ceph_fields):
    """Return the facts of a healthy cluster that runs these Ceph versions and has these users."""
    defaults = {
        "auth": tuple(
            AuthEntity(entity=user, caps=caps_of(user), key_type="aes") for user in users
        ),
        "versions": {
            "overall": {f"ceph version {version} (a)": 1 for version in versions or ["20.2.4"]}
        },
        "ciphers": ("aes", "aes256k"),
        "intents": {},
    }
    return replace(facts.healthy_cluster(), cluster=facts.ceph_state(**{**defaults, **ceph_fields}))


def plan_rotation(cluster_facts, memory=None, mgr_count=2, **policy):
    """Return the plan for a manifest that asks for daemon keys of generation 2."""
    daemon = {"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2, **policy}
    spec = facts.make_spec(mgr={"count": mgr_count}, security={"cephx": {"daemon": daemon}})
    return plan_for(spec, cluster_facts, memory=memory)


def change_subjects(plan):
    """Return the subjects of the planned changes, without "key of "."""
    return [change.subject.removeprefix("key of ") for change in plan.changes]


def says_nothing(plan):
    """Return whether the plan has no steps, postponed changes, blockers or notices."""
    return not (plan.steps or plan.postponed or plan.blocked or plan.notices)


def done_except(*groups):
    """Return the records that say that all groups of keys but these were rotated."""
    return {f"keys/{group}": ROTATION_DONE for group in members.GROUPS if group not in groups}


def test_daemons_restart_one_at_a_time_and_the_active_mgr_last():
    role_variables = [step.roles["keys"] for step in plan_rotation(facts_with_users()).steps]

    assert [(step["keys_users"], step["keys_restarts"]) for step in role_variables] == [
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
    assert says_nothing(plan_rotation(facts_with_users("16.2.15"), **policy))


def test_a_generation_is_reached_once():
    assert says_nothing(plan_rotation(facts_with_users(intents=done_except())))
    partly = {**done_except("osd"), "keys/osd/osd.1": ROTATION_DONE}
    assert change_subjects(plan_rotation(facts_with_users(intents=partly))) == ["osd.0", "osd.2"]
    assert change_subjects(plan_rotation(facts_with_users(intents=done_except("mds")))) == [
        "generation of keys"
    ]


def test_keys_that_rook_rotated_are_not_rotated_again():
    status = dict.fromkeys(key_generations.STATUS_FIELDS.values(), ROTATION_DONE)
    assert says_nothing(plan_rotation(replace(facts_with_users(), cephx_status=status)))


@pytest.mark.parametrize(
    ("cluster_facts", "text"),
    [
        (facts_with_users("16.2.15"), "upgrade to Ceph 18 or later"),
        (facts_with_users("18.2.7", "20.2.4"), "different versions"),
        (
            facts_with_users(intents={"host/store-c": {"host": "store-c", "goal": "maintenance"}}),
            "store-c is in maintenance",
        ),
        (facts_with_users(intents=None), "does not answer all questions"),
        (facts_with_users(quorum_names=("a", "b")), "mon.c is out of quorum"),
    ],
)
def test_no_rotation_begins_if_somebody_could_miss_it(cluster_facts, text):
    plan = plan_rotation(cluster_facts)
    assert plan.steps == ()
    assert text in plan.blocked[-1].message


def test_mons_of_older_releases_keep_their_key():
    plan = plan_rotation(facts_with_users("18.2.7", ciphers=()))
    assert change_subjects(plan)[:2] == ["client.admin", "mgr.b"]
    assert [reason.code for reason in plan.notices] == ["MonKeyStays"]


def test_a_key_type_needs_the_consent_of_the_mons_and_a_rotation():
    refused = plan_rotation(facts_with_users(ciphers=("aes",)), keyType="aes256k")
    assert "auth_allowed_ciphers aes,aes256k" in refused.blocked[0].message
    assert (
        plan_rotation(facts_with_users(), keyType="aes256k", keyGeneration=1).notices[0].code
        == "KeyTypeDiffers"
    )
    assert (
        plan_rotation(facts_with_users(), keyType="aes256k").steps[0].roles["keys"]["keys_type"]
        == "aes256k"
    )


def test_a_stopped_mgr_holds_up_the_other_mgr_and_a_stopped_osd_only_itself():
    cluster_facts = facts_with_users(intents=done_except("mgr", "osd"))
    for kind in (DaemonType.MGR, DaemonType.OSD):
        cluster_facts = facts.with_daemon_fields(cluster_facts, "store-b", kind, active="failed")
    plan = plan_rotation(cluster_facts)
    assert [f"{change.action} {change.subject}" for change in plan.changes] == [
        "start mgr.b",
        "start osd.1",
        "rotate key of osd.0",
        "rotate key of osd.2",
    ]
    assert [reason.message for reason in plan.blocked] == [
        f"the rotation of keys waits for {name}: it does not run" for name in ("mgr.b", "osd.1")
    ]


def test_an_osd_that_is_down_with_its_new_key_holds_up_the_others():
    cluster_facts = facts_with_users(
        intents={**done_except("osd"), "keys/osd/osd.0": ROTATION_DONE}
    )
    plan = plan_rotation(
        facts.with_daemon_fields(cluster_facts, "store-a", DaemonType.OSD, active="failed")
    )
    assert [f"{change.action} {change.subject}" for change in plan.changes] == ["start osd.0"]
    assert "waits for osd.0" in plan.blocked[0].message
    assert key_generations.is_rotating(cluster_facts, "osd")
    assert not key_generations.is_rotating(cluster_facts, "mds", "rgw")


def test_a_rotation_that_was_cut_off_is_finished_first_even_if_no_longer_asked():
    cluster_facts = facts_with_users(intents={"keys/osd/osd.1": ROTATION_UNFINISHED})
    cluster_facts = facts.with_daemon_fields(cluster_facts, "store-b", DaemonType.MGR, record="old")
    first, other = plan_rotation(cluster_facts, keyRotationPolicy="Disabled").steps
    assert (first.roles["keys"]["keys_generation"], other.changes[0].subject) == (2, "mgr.b")


def test_a_shared_key_stays_open_for_a_host_that_is_off():
    """The rotation of the admin key stays unfinished until store-c has the new key too."""
    record_key = "keys/admin/client.admin"
    unreachable = facts.unreachable_host("store-c")
    hosts = ["store-a", "store-b"]
    step = plan_rotation(
        facts.with_changes(facts_with_users(intents={record_key: ROTATION_UNFINISHED}), unreachable)
    ).first
    assert step.roles["keys"]["keys_only_hosts"] == hosts
    rotated_on_two_hosts = facts_with_users(
        intents={record_key: {**ROTATION_UNFINISHED, "hosts": hosts}}
    )
    assert "client.admin" not in change_subjects(
        plan_rotation(facts.with_changes(rotated_on_two_hosts, unreachable))
    )
    assert (
        change_subjects(
            plan_rotation(facts.with_changes(rotated_on_two_hosts, unreachable), keyGeneration=3)
        )[0]
        == "client.admin"
    )
    assert list(plan_rotation(rotated_on_two_hosts).steps[0].hosts) == [*hosts, "store-c"]


@pytest.mark.parametrize(
    ("unreachable_host", "quorum", "rotated"),
    [
        ("store-d", "abc", "client.admin mon. mon.a mon.b mon.c mgr.b mgr.a osd.0 osd.1 osd.2"),
        ("store-c", "ab", "client.admin mgr.b mgr.a osd.0 osd.1"),  # the mons need mon.c
        ("store-b", "ac", "client.admin osd.0 osd.2"),  # mgr.a is the last mgr
    ],
)
def test_a_host_that_is_off_holds_up_only_the_keys_that_need_it(unreachable_host, quorum, rotated):
    cluster_facts = facts_with_users(quorum_names=tuple(quorum))
    mgr_count = 2
    if unreachable_host == "store-b":
        mgr_count = 1
        alone = replace(cluster_facts.cluster.mgr, standbys=())
        cluster_facts = facts_with_users(quorum_names=tuple(quorum), mgr=alone)
    plan = plan_rotation(
        facts.with_changes(cluster_facts, facts.unreachable_host(unreachable_host)),
        mgr_count=mgr_count,
    )
    assert change_subjects(plan) == rotated.split()
    assert [reason.host for reason in plan.blocked if reason.is_isolated] == [
        unreachable_host,
        unreachable_host,
    ]


def test_the_last_mgr_waits_although_the_mons_still_list_its_dead_standby():
    cluster_facts = facts.with_changes(
        facts_with_users(quorum_names=("a", "c")), facts.unreachable_host("store-b")
    )
    assert cluster_facts.cluster.mgr.standbys == ("b",)
    assert "mgr.a" not in change_subjects(plan_rotation(cluster_facts, mgr_count=1))


@pytest.mark.parametrize("kind", [DaemonType.RGW, DaemonType.NFS, DaemonType.RBD_MIRROR])
def test_the_last_server_waits_while_the_host_of_its_peer_is_off(kind):
    ids = ("a", "b") if kind is DaemonType.RBD_MIRROR else ("own.a", "own.b")
    running_user = kind.traits.entity(ids[0])
    unreachable_user = kind.traits.entity(ids[1])
    cluster_facts = facts_with_users(users=(*USERS, running_user, unreachable_user))
    cluster_facts = facts.with_extra_daemons(
        cluster_facts, facts.daemon(kind, ids[0], running_seconds=9.0, record="r")
    )
    cluster_facts = facts.with_changes(cluster_facts, facts.unreachable_host("store-d"))

    groups = {
        key.name: key.group
        for key in members.in_rotation_order(cluster_facts, cluster_facts.cluster)
    }
    plan = plan_rotation(cluster_facts)

    assert (groups[running_user], groups[unreachable_user], groups.get("client.app")) == (
        kind,
        kind,
        None,
    )
    assert running_user not in change_subjects(plan)
    assert any(f"{running_user}: it must restart" in reason.message for reason in plan.blocked)


def test_the_keys_of_a_type_are_not_called_new_while_a_daemon_may_be_on_a_host_that_is_off():
    plan = plan_rotation(
        facts.with_changes(
            facts_with_users(users=(*USERS, "mds.files-a")), facts.unreachable_host("store-d")
        )
    )
    assert plan.steps[-1].roles["keys"]["keys_groups"]["mds"] == ["mds.files-a"]


def test_a_mon_that_missed_the_new_key_restarts_once():
    records = {"keys/mon/mon.": ROTATION_DONE}
    quorum = ("a", "b")
    assert change_subjects(
        plan_rotation(facts_with_users(intents=records, quorum_names=quorum))
    ) == ["mon.c"]
    restarted = {**records, "keys/mon/mon.c": ROTATION_DONE}
    assert plan_rotation(facts_with_users(intents=restarted, quorum_names=quorum)).steps == ()


def test_keys_of_daemons_that_others_manage_are_named():
    (notice,) = plan_rotation(facts_with_users(users=(*USERS, "mds.other"))).notices
    assert notice.message.endswith("that we do not run: mds.other")


def test_after_a_failed_step_no_other_key_is_rotated():
    plan = plan_rotation(facts_with_users())
    failed = dict.fromkeys(skipped_steps.change_keys(plan.steps[0]), "no answer")
    assert plan_rotation(facts_with_users(), planner.Memory(failed_changes=failed)).steps == ()


def test_the_pod_of_an_osd_is_replaced_after_its_key_is_committed():
    cluster_facts = facts_with_users(intents=done_except("osd"))
    cluster_facts = facts.with_changes(
        cluster_facts, *(replace(host, pods=True) for host in cluster_facts.hosts.values())
    )
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-a", DaemonType.OSD, running_seconds=9.0
    )
    role_variables = plan_rotation(cluster_facts).steps[0].roles["keys"]
    assert (role_variables["keys_awaited"], role_variables["keys_commit_first"]) == ("osd.0", True)


@pytest.mark.parametrize(
    ("answers", "batches"),
    [
        (None, []),
        ((ok_to_stop_answer(0, 3, 4),), [["osd.0", "osd.3", "osd.4"], ["osd.1"], ["osd.2"]]),
        ((ok_to_stop_answer(0, 4),), [["osd.0", "osd.4"], ["osd.3"], ["osd.1"], ["osd.2"]]),
    ],
)
def test_the_pods_of_a_nodes_osds_are_replaced_together_as_ceph_allows(answers, batches):
    cluster_facts = facts_with_users(
        users=(*USERS, "osd.3", "osd.4"), intents=done_except("osd"), ok_to_stop=answers
    )
    cluster_facts = facts.with_more_osds(cluster_facts, "store-a", 3, 4)
    cluster_facts = facts.with_changes(
        cluster_facts, *(replace(host, pods=True) for host in cluster_facts.hosts.values())
    )
    for name in cluster_facts.hosts:
        cluster_facts = facts.with_daemon_fields(
            cluster_facts, name, DaemonType.OSD, running_seconds=9.0
        )

    plan = plan_rotation(cluster_facts)

    variables = [step.roles["keys"] for step in plan.steps]
    assert [
        [step_variables["keys_awaited"], *step_variables["keys_other_osds"]]
        for step_variables in variables
    ] == batches
    assert [step_variables["keys_restarts"] for step_variables in variables] == batches
    assert plan.needs_ok_to_stop == (answers is None)


def test_the_status_has_the_fields_of_rook():
    users = ("client.csi-rbd-node", "client.csi-rbd-node.3")
    cluster_facts = facts_with_users(
        users=users, intents={"keys/crash": ROTATION_DONE, "keys/mds": ROTATION_DONE}
    )
    status = key_generations.cluster_status(cluster_facts)["cephx"]
    assert (status["crashCollector"], status["osd"]) == (ROTATION_DONE, {"keyGeneration": 1})
    assert status["csi"] == {"keyGeneration": 3, "keyType": "aes", "priorKeyCount": 1}
    assert key_generations.daemon_status(cluster_facts, "mds") == {
        "cephx": {"daemon": ROTATION_DONE}
    }
