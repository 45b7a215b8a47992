"""Test when mirroring of pools and namespaces is enabled, changed, kept or disabled.

A record is what we store in the mons about the mirroring that we set up (RECORD). Its `id` is the
pool's, and `taken` means that the mirroring was on before us. To release something is to forget it
and leave it in Ceph. A peer that is `kept` is released instead of removed.

HEALTHY_MIRRORING and MIRRORING_WITH_IMAGES are Ceph's mirroring state without and with mirrored
images. WEST is a Secret with a peer's token.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

import json
from dataclasses import replace

import pytest
from pydantic import ValidationError

from orchestrator.kinds import all_resources as every_kind
from orchestrator.kinds.mirror_daemons.spec import RbdMirrorSpec
from orchestrator.kinds.mirroring import peers
from orchestrator.kinds.pools import mirroring, namespaces, planning, removal
from orchestrator.kinds.pools.namespace_spec import NamespaceSpec
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.model.applications.mirroring import Mirrored
from orchestrator.model.facts import AuthEntity, Pool, UserSecret
from orchestrator.model.names import HostName, ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Layout
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.pools.test_pool_planning import pool_facts

IMAGES = Pool(
    id=7, name="images", rule="images", applications=("rbd",), owner="CephBlockPool=images"
)
IMAGE_MIRRORING = {"enabled": True, "mode": "image"}
WITH_PEER = {**IMAGE_MIRRORING, "peers": {"secretNames": ["west"]}}
HOURLY = {"path": "", "interval": "1h", "start": ""}
RECORD = {"id": 7, "taken": False, "mode": "image", "remote_namespace": "", "schedules": []}
DIGEST = "sha256:t"
HEALTHY_MIRRORING = Mirrored(checked="2026-01-01T00:00:00Z", token=DIGEST)
MIRRORING_WITH_IMAGES = replace(HEALTHY_MIRRORING, summary={"states": {"replaying": 2}})
WEST = {"west": {"token": "sha256:a"}}
USER = AuthEntity(entity="client.rbd-mirror-peer", caps={})


def make_resource(kind, model, name, spec):
    """Return a resource whose spec is parsed with the pydantic `model`."""
    parsed_spec = model.model_validate_json(json.dumps(spec))
    return Child(key=ObjectKey(kind, "rook-ceph", name), spec=parsed_spec, uid=f"uid-{name}")


def make_pool(section=None):
    """Return the CephBlockPool `images`, with `section` as its spec.mirroring."""
    mirroring_field = {} if section is None else {"mirroring": section}
    return make_resource(
        "CephBlockPool", BlockPoolSpec, "images", {"replicated": {"size": 3}, **mirroring_field}
    )


def make_namespace(section, called="team", **spec):
    """Return a RADOS namespace of that pool, with `section` as its spec.mirroring."""
    spec = {"blockPoolName": "images", "mirroring": section, **spec}
    return make_resource(namespaces.KIND, NamespaceSpec, called, spec)


def mirroring_facts(record=None, state=HEALTHY_MIRRORING, **host):
    """Return facts with RECORD changed by `record`, or without one. `host` changes every host."""
    intents = {"mirroring/pool/images": {**RECORD, **record}} if record is not None else {}
    ceph_state = {
        "intents": intents,
        "mirroring": {"pool/images": state},
        "made": {},
        "auth": (USER,),
    }
    cluster_facts = pool_facts(IMAGES, **ceph_state, versions={"rbd-mirror": {"20": 1}})
    return replace(
        cluster_facts,
        hosts={
            name: replace(host_facts, **host) for name, host_facts in cluster_facts.hosts.items()
        },
    )


def imported_peer_field(**more):
    """Return the record's field for a peer that was imported from the Secret `west`."""
    (entry,) = peers.entries(["west"], mirroring_facts(secrets=WEST))
    return {"peers": [{**entry, "site": "fsid", "uuid": "u", **more}]}


def cluster_with_resources(*children):
    """Return a CephCluster with these resources."""
    return Objects(cluster=make_ceph_cluster(), children=children)


def plan_mirroring(cluster_facts, *children):
    """Plan the mirroring of these resources against these facts."""
    return planning.plan(cluster_with_resources(*children), cluster_facts)


def change_lines(plan):
    """Return the action and subject of each change."""
    return [f"{change.action} {change.subject}" for change in plan.changes]


def blocker_codes(plan):
    """Return the codes of the reasons that block the plan."""
    return [reason.code for reason in plan.blocked]


def role_entries(plan):
    """Return the input of the role `mirroring`: one entry for each pool or namespace."""
    return plan.roles["mirroring"]["mirroring_wanted"]


def test_a_new_pool_its_namespace_and_their_mirroring_are_one_run_in_this_order():
    cluster_facts = pool_facts(intents={}, made={})
    plans = every_kind.plan_each_kind(
        cluster_with_resources(make_pool(IMAGE_MIRRORING), make_namespace({})), cluster_facts
    )
    step = every_kind.merge_into_step(plans, Layout(admin_host=HostName("store-a")))

    assert list(step.roles) == ["pools", "rados_namespaces", "mirroring"]
    assert [entry["name"] for entry in role_entries(step)] == ["pool/images", "pool/images/team"]


def test_what_is_set_up_needs_nothing():
    plan = plan_mirroring(
        mirroring_facts(imported_peer_field(), secrets=WEST), make_pool(WITH_PEER)
    )
    assert (plan.changes, plan.roles, plan.blocked, plan.notices) == ((), {}, (), ())


@pytest.mark.parametrize("section", [None, {"enabled": False}])
@pytest.mark.parametrize("record", [None, {"id": 6}])
def test_mirroring_without_our_record_is_left_alone(section, record):
    """A record with the id 6 belongs to an earlier pool of the same name."""
    assert (
        plan_mirroring(mirroring_facts(record, MIRRORING_WITH_IMAGES), make_pool(section)).roles
        == {}
    )


@pytest.mark.parametrize(
    ("is_taken_over", "section", "state"),
    [(False, None, "absent"), (True, None, "released"), (True, {"enabled": False}, "absent")],
)
def test_a_silent_manifest_ends_only_what_we_have_turned_on(is_taken_over, section, state):
    """Without spec.mirroring, mirroring that we took over is released and stays enabled."""
    plan = plan_mirroring(mirroring_facts({"taken": is_taken_over}), make_pool(section))
    assert role_entries(plan) == [{"name": "pool/images", "state": state}]


@pytest.mark.parametrize("section", [None, {**IMAGE_MIRRORING, "mode": "init-only"}])
def test_mirroring_stays_while_images_are_mirrored(section):
    plan = plan_mirroring(mirroring_facts({}, MIRRORING_WITH_IMAGES), make_pool(section))
    assert (plan.changes, blocker_codes(plan)) == ((), ["ImagesStillMirrored"])


def test_nothing_changes_while_the_records_are_unknown():
    cluster_facts = mirroring_facts()
    plan = plan_mirroring(
        replace(cluster_facts, cluster=replace(cluster_facts.cluster, intents=None)),
        make_pool(IMAGE_MIRRORING),
    )
    assert (plan.changes, blocker_codes(plan)) == ((), ["MirroringUnknown"])


def test_a_pool_of_somebody_else_that_is_refused_is_not_mirrored():
    plan = plan_mirroring(
        pool_facts(replace(IMAGES, owner="", size=2), intents={}), make_pool(IMAGE_MIRRORING)
    )
    assert (plan.roles, blocker_codes(plan)) == ({}, ["TakeoverRefused"])


def test_a_schedule_that_leaves_is_removed():
    section = {**IMAGE_MIRRORING, "snapshotSchedules": [{"interval": "2h"}]}
    assert change_lines(
        plan_mirroring(mirroring_facts({"schedules": [HOURLY]}), make_pool(section))
    ) == [
        "remove schedule 1h in the mirroring of pool images",
        "create schedule 2h in the mirroring of pool images",
    ]


@pytest.mark.parametrize(
    ("record", "state"),
    [
        ({"unfinished": True}, HEALTHY_MIRRORING),
        ({}, replace(HEALTHY_MIRRORING, drifted=("its mode is disabled",))),
    ],
)
def test_what_was_cut_off_or_undone_is_repaired(record, state):
    """The last run was interrupted, or somebody disabled the mirroring by hand."""
    assert change_lines(
        plan_mirroring(mirroring_facts(record, state), make_pool(IMAGE_MIRRORING))
    ) == ["repair mirroring of pool images"]


def test_a_missing_token_does_not_hold_up_the_rest():
    plan = plan_mirroring(mirroring_facts(), make_pool(WITH_PEER))
    assert (change_lines(plan), blocker_codes(plan)) == (
        ["enable mirroring of pool images"],
        ["PeerTokenMissing"],
    )


def test_a_peer_stays_if_its_secret_is_lost_or_the_next_one_is_missing():
    assert plan_mirroring(
        mirroring_facts(imported_peer_field()), make_pool(WITH_PEER)
    ) == plan_mirroring(mirroring_facts({}), make_pool(IMAGE_MIRRORING))
    renamed = {**IMAGE_MIRRORING, "peers": {"secretNames": ["north"]}}
    assert not plan_mirroring(mirroring_facts(imported_peer_field()), make_pool(renamed)).changes


@pytest.mark.parametrize(
    ("record", "section", "action"),
    [
        ({"digest": "old"}, WITH_PEER, "update"),
        ({}, IMAGE_MIRRORING, "remove"),
        ({"kept": True}, IMAGE_MIRRORING, "release"),
    ],
)
def test_a_peer_follows_the_manifest(record, section, action):
    plan = plan_mirroring(
        mirroring_facts(imported_peer_field(**record), secrets=WEST), make_pool(section)
    )
    assert change_lines(plan) == [f"{action} peer west in the mirroring of pool images"]


def test_the_secret_of_a_mirror_daemon_goes_to_the_pool_that_it_names():
    spec = {"count": 1, "peers": {"secretNames": ["west", "north"]}}
    daemon = make_resource("CephRBDMirror", RbdMirrorSpec, "mirror", spec)
    secrets = {"west": {"token": "a", "pool": "images"}, "north": {"token": "b", "pool": "other"}}
    cluster_facts = mirroring_facts({}, secrets=secrets)

    (entry,) = role_entries(plan_mirroring(cluster_facts, make_pool(IMAGE_MIRRORING), daemon))
    (reason,) = peers.daemon_reasons(
        daemon, cluster_with_resources(make_pool(IMAGE_MIRRORING), daemon), cluster_facts
    )

    assert [(peer["secret"], peer["kept"]) for peer in entry["peers"]] == [("west", True)]
    assert (reason.code, "north" in reason.message) == ("PeerWithoutPool", True)


def test_a_namespace_and_its_pool_must_agree():
    children = (make_pool(), make_namespace({"mode": "image"}))
    assert blocker_codes(namespaces.plan(cluster_with_resources(*children), mirroring_facts())) == [
        "MirroringImpossible"
    ]
    assert blocker_codes(plan_mirroring(mirroring_facts({}), *children)) == ["MirroringImpossible"]


@pytest.mark.parametrize("enabled", [True, False])
def test_an_edit_to_erasure_coding_does_not_end_the_mirroring(enabled):
    spec = {
        "erasureCoded": {"dataChunks": 2, "codingChunks": 1},
        "mirroring": {**IMAGE_MIRRORING, "enabled": enabled},
    }
    pool = make_resource("CephBlockPool", BlockPoolSpec, "images", spec)

    lines = change_lines(plan_mirroring(mirroring_facts({}), pool))

    assert any("mirroring" in line for line in lines) is not enabled


def test_the_unnamed_namespace_is_mirrored_as_a_part_of_its_pool():
    unnamed = make_namespace({"mode": "image", "remoteNamespace": "far"}, name="<implicit>")
    (entry,) = role_entries(
        plan_mirroring(
            mirroring_facts(), make_pool({**IMAGE_MIRRORING, "mode": "init-only"}), unnamed
        )
    )
    other = cluster_with_resources(make_pool({**IMAGE_MIRRORING, "mode": "pool"}), unnamed)

    assert (entry["mode"], entry["remote_namespace"]) == ("image", "far")
    assert blocker_codes(namespaces.plan(other, mirroring_facts())) == ["MirroringImpossible"]


def test_a_higher_generation_replaces_the_key_of_the_token_once():
    policy = {"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2}
    wanted = Objects(
        cluster=make_ceph_cluster(security={"cephx": {"rbdMirrorPeer": policy}}),
        children=(make_pool(IMAGE_MIRRORING),),
    )
    rotated_by_rook = replace(
        mirroring_facts({}), cephx_status={"rbdMirrorPeer": {"keyGeneration": 2}}
    )

    assert change_lines(planning.plan(wanted, mirroring_facts({}))) == [
        "rotate key of client.rbd-mirror-peer"
    ]
    assert change_lines(planning.plan(wanted, rotated_by_rook)) == []


def test_a_secret_with_an_old_token_is_written_again():
    values = {"pool": "images", "token": "sha256:old"}
    old = UserSecret(name="pool-peer-token-images", owner="uid-images", values=values, intact=True)
    plan = plan_mirroring(
        mirroring_facts({}, pods=True, user_secrets=(old,)), make_pool(IMAGE_MIRRORING)
    )
    assert change_lines(plan)[0] == "update Secret pool-peer-token-images"


def test_the_record_is_removed_after_its_pool():
    assert list(removal.plan(make_pool(IMAGE_MIRRORING), mirroring_facts({})).roles) == [
        "pools",
        "mirroring",
    ]
    assert list(removal.plan(make_pool(), mirroring_facts()).roles) == ["pools"]


def test_the_status_says_why_ceph_did_not_answer():
    status = mirroring.pool_status(
        make_pool(IMAGE_MIRRORING),
        mirroring_facts({}, replace(HEALTHY_MIRRORING, error="too slow")),
    )
    assert status["mirroringStatus"] == {
        "details": "too slow",
        "lastChecked": HEALTHY_MIRRORING.checked,
    }


@pytest.mark.parametrize(
    "section", [{"peers": {"secretNames": ["../x"]}}, {"snapshotSchedules": [{"interval": "0h"}]}]
)
def test_bad_values_are_refused(section):
    with pytest.raises(ValidationError):
        make_pool({**IMAGE_MIRRORING, **section})


def test_only_mirroring_with_schedules_needs_the_mgr_module_rbd_support():
    cluster_facts = mirroring_facts()
    modules = replace(cluster_facts.cluster.mgr_modules, failed={"rbd_support": "no yaml"})
    cluster_facts = replace(
        cluster_facts, cluster=replace(cluster_facts.cluster, mgr_modules=modules)
    )

    assert blocker_codes(plan_mirroring(cluster_facts, make_pool(IMAGE_MIRRORING))) == []
    hourly = make_pool({**IMAGE_MIRRORING, "snapshotSchedules": [{"interval": "1h"}]})
    assert blocker_codes(plan_mirroring(cluster_facts, hourly)) == ["MgrModuleFailed"]


@pytest.mark.parametrize(
    ("name", "key", "is_shown"),
    [
        ("team", "pool/images/team", True),
        ("team", "pool/images", False),
        ("<implicit>", "pool/images", False),
    ],
)
def test_a_namespace_shows_its_mirroring_until_that_has_ended(name, key, is_shown):
    cluster_facts = pool_facts(
        IMAGES, intents={f"mirroring/{key}": RECORD}, mirroring={key: MIRRORING_WITH_IMAGES}
    )
    fields = mirroring.namespace_status(make_namespace(None, name=name), cluster_facts)
    assert ("mirroringStatus" in fields) == is_shown
