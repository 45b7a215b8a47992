"""Test the status of an object after a reconcile pass.

`pool_facts(*pools)` returns the facts of a healthy cluster with these pools. A `Cause` is the
failure of one item in a run: its subject, a code and a message. `State.deletion_conditions` has the
conditions about a deletion, each as (type, is blocked, reason, message).
"""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from orchestrator.kinds import all_resources, states, used_pools
from orchestrator.kinds.pools import BLOCK_POOL
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.kinds.states import Phase, State
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.applications import mds_outages
from orchestrator.model.applications.client_profiles import ClientProfile
from orchestrator.model.facts import CrushRule, DaemonType, Filesystem, Osd, Pool
from orchestrator.model.names import HostName, ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.outcome import Cause, Failure
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.subjects import Noun, Subject
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.facts import daemon, with_extra_daemons
from tests.unit.kinds.pools.test_pool_planning import pool_facts

NOON = datetime(2026, 1, 1, 12, tzinfo=UTC)
LATER = datetime(2026, 1, 1, 13, tzinfo=UTC)


def make_pool(name):
    """Return a CephBlockPool with this name and three replicas."""
    spec = BlockPoolSpec.model_validate({"replicated": {"size": 3}})
    return Child(key=ObjectKey("CephBlockPool", "rook-ceph", name), spec=spec)


def task_failures(*causes, message="the text of the whole run"):
    """Return the failures of a run in which one task failed for these causes."""
    return (Failure(host=HostName("n1"), task="Keep the pools", message=message, causes=causes),)


def pool_state_after_run(name, cluster_facts, failures=()):
    """Return the state of pool `name` after a run that ended with these facts."""
    wanted = Objects(
        cluster=make_ceph_cluster(), children=(make_pool("images"), make_pool("other"))
    )
    remaining_plans = all_resources.by_object(
        all_resources.plan_each_kind(wanted, cluster_facts), wanted
    )
    public_failures = states.without_private_messages(failures, remaining_plans.values())
    return states.compute_after_run(
        BLOCK_POOL,
        make_pool(name),
        remaining_plans[make_pool(name).key],
        cluster_facts,
        public_failures,
    )


def test_an_object_is_ready_although_another_one_failed():
    pool = Pool(
        id=7, name="images", rule="images", applications=("rbd",), owner="CephBlockPool=images"
    )
    failures = task_failures(Cause("pool other", "Failed", "no such rule"))
    ready = pool_state_after_run("images", pool_facts(pool), failures)
    assert (ready.phase, ready.fields["poolID"]) == (Phase.READY, 7)

    other = pool_state_after_run("other", pool_facts(pool), failures)
    assert (other.phase, other.message) == (Phase.FAILURE, "pool other: no such rule")


@pytest.mark.parametrize(
    ("failed", "awaits_upgrade", "phase", "message"),
    [
        ("pool images", True, Phase.FAILURE, "it waits; pool images: refused"),
        ("pool images", False, Phase.PROGRESSING, "it waits; pool images: refused"),
        ("pool other", True, Phase.PROGRESSING, "it waits"),
    ],
)
def test_a_wait_does_not_hide_the_failure_of_an_edit(failed, awaits_upgrade, phase, message):
    edit = Change(action=Action.SET, subject=Subject(Noun.POOL, "images"), reason="edited")
    wait = Reason(code="Waits", message="it waits", transient=True, awaits_upgrade=awaits_upgrade)
    remaining = ObjectPlan(changes=(edit,), blocked=(wait,))
    failures = task_failures(Cause(failed, "Failed", "refused"))

    state = states.compute_after_run(
        BLOCK_POOL, make_pool("images"), remaining, pool_facts(), failures
    )

    assert (state.phase, state.message) == (phase, message)
    (for_others,) = states.without_private_messages(failures, [remaining])
    assert ("another resource" in for_others.message) == (failed == "pool images")


@pytest.mark.parametrize(
    ("stopped_pgs", "is_pool_full", "osd", "expected"),
    [
        ({7: 3}, False, {"up": False}, "cannot use some PGs of images; these OSDs are down: osd.4"),
        ({7: 3}, False, {"up": True}, "cannot use some PGs of images; `ceph health detail`"),
        ({}, True, {"up": True, "full": True}, "no capacity is left in osd.4"),
        ({8: 3}, False, {"up": False}, ""),  # another pool
        (None, False, {"up": False}, ""),
        ({}, True, {"up": True}, ""),  # its quota works as it should
        ({}, False, {"up": True, "full": True}, ""),  # an OSD of other pools
    ],
)
def test_a_resource_is_not_ready_if_its_pool_is_unusable(stopped_pgs, is_pool_full, osd, expected):
    facts = pool_facts(Pool(id=7, name="images", owner="CephBlockPool=images", full=is_pool_full))
    osds = (Osd(id=4, uuid="u", in_=True, **osd),)
    facts = replace(facts, cluster=replace(facts.cluster, osds=osds, stopped_pgs=stopped_pgs))
    state = states.compute_after_run(BLOCK_POOL, make_pool("images"), ObjectPlan(), facts, ())
    assert state.phase is (Phase.PROGRESSING if expected else Phase.READY)
    assert expected in state.message


FILES = {"filesystemName": "files"}
PLACEMENT = {"name": "fast", "metadataPoolName": "index", "dataPoolName": "data"}


@pytest.mark.parametrize(
    ("kind_name", "spec"),
    [
        ("CephBlockPoolRadosNamespace", {"blockPoolName": "data"}),
        ("CephFilesystemSubVolumeGroup", FILES),
        ("CephNFS", {"server": {"active": 1}, "exports": ({"pseudoPath": "/a", **FILES},)}),
        ("CephObjectStore", {"sharedPools": {"dataPoolName": "data"}}),
        ("CephObjectStore", {"sharedPools": {"poolPlacements": (PLACEMENT,)}}),
        ("CephObjectStore", {"zone": {"name": "east"}}),
    ],
)
def test_a_resource_needs_the_pools_of_others_too(kind_name, spec):
    kind = next(kind for kind in CHILDREN if kind.name == kind_name)
    child = Child(key=ObjectKey(kind_name, "rook-ceph", "x"), spec=kind.spec.model_validate(spec))
    pools = (Pool(id=1, name="data", owner="CephObjectZone=east"), Pool(id=2, name="other"))
    filesystems = (Filesystem(name="files", data_pools=("data",)),)
    cluster = replace(pool_facts(*pools).cluster, filesystems=filesystems)
    assert [pool.name for pool in used_pools.of_resource(kind_name, child, cluster)] == ["data"]


def test_a_block_pool_needs_the_pool_of_ceph_that_it_configures():
    child = replace(make_pool("builtin"), spec=BlockPoolSpec.model_validate({"name": ".nfs"}))
    cluster = pool_facts(Pool(id=1, name=".nfs")).cluster
    assert [pool.name for pool in used_pools.of_resource("CephBlockPool", child, cluster)] == [
        ".nfs"
    ]


def test_a_paused_pool_is_not_ready():
    facts = pool_facts(Pool(id=7, name="images", owner="CephBlockPool=images"))
    facts = replace(facts, cluster=replace(facts.cluster, osd_flags={"": ("noout", "pausewr")}))
    state = states.compute_after_run(BLOCK_POOL, make_pool("images"), ObjectPlan(), facts, ())
    assert state.message.startswith("clients are paused (pausewr); ")


@pytest.mark.parametrize(
    ("full", "message"),
    [(True, "the quota of images is reached, so writes wait or fail"), (False, "")],
)
def test_a_pool_at_its_quota_is_ready_and_says_so(full, message):
    facts = pool_facts(
        Pool(id=7, name="images", owner="CephBlockPool=images", max_objects=2, full=full)
    )
    state = states.compute_after_run(BLOCK_POOL, make_pool("images"), ObjectPlan(), facts, ())
    assert (state.phase, state.message) == (Phase.READY, message)


@pytest.mark.parametrize(
    ("kind_name", "spec"),
    [
        (
            "CephNFS",
            {
                "server": {"active": 1},
                "exports": ({"pseudoPath": "/a", "filesystemName": "files"},),
            },
        ),
        ("CephFilesystemSubVolumeGroup", {"filesystemName": "files"}),
    ],
)
@pytest.mark.parametrize(
    ("state", "phase"),
    [
        ((1, ("files-a",), "active"), Phase.READY),
        ((1, ("of-another-tool",), "inactive"), Phase.READY),
        ((1, ("files-a",), "inactive"), Phase.PROGRESSING),
        ((1, (), "active"), Phase.PROGRESSING),
        ((2, ("files-a",), "active"), Phase.PROGRESSING),
        ((0, (), "active"), Phase.PROGRESSING),  # after `ceph fs set files down true`
    ],
)
def test_a_resource_is_ready_only_while_its_filesystem_serves(kind_name, spec, state, phase):
    ranks, active, unit = state
    kind = next(kind for kind in CHILDREN if kind.name == kind_name)
    child = Child(key=ObjectKey(kind_name, "rook-ceph", "x"), spec=kind.spec.model_validate(spec))
    facts = with_extra_daemons(
        pool_facts(), daemon(DaemonType.MDS, "files-a", active=unit, running_seconds=9)
    )
    filesystems = (Filesystem(name="files", ranks=ranks, active=active),)
    facts = replace(facts, cluster=replace(facts.cluster, filesystems=filesystems))
    assert states.compute_after_run(kind, child, ObjectPlan(), facts, ()).phase is phase


def test_the_cluster_id_for_storage_classes_is_beside_the_other_information():
    profile = ClientProfile(cluster_id="team-a", section="rbd", fields={})
    kind = replace(BLOCK_POOL, csi_profile=lambda _child: profile)
    cluster_facts = pool_facts(Pool(id=1, name="images", rule="by-osd"))
    rules = (CrushRule(name="by-osd", failure_domain="osd"),)
    cluster_facts = replace(
        cluster_facts, cluster=replace(cluster_facts.cluster, crush_rules=rules)
    )
    state = states.compute_after_run(kind, make_pool("images"), ObjectPlan(), cluster_facts, ())
    assert state.fields["info"] == {
        "type": "Replicated",
        "failureDomain": "osd",  # as in Ceph, although the manifest says host
        "clusterID": "team-a",
    }


def test_each_object_gets_its_own_failure_or_else_that_of_the_whole_run():
    both = task_failures(
        Cause("pool images", "Failed", "no"), Cause("pool other", "Failed", "a; b")
    )
    assert pool_state_after_run("other", pool_facts(), both).message == "pool other: a; b"
    assert (
        pool_state_after_run("other", pool_facts(), task_failures(message="no mon answers")).message
        == "no mon answers"
    )
    assert (
        "create pool other is still needed" in pool_state_after_run("other", pool_facts()).message
    )


def test_nobody_reads_the_error_of_another_object_and_no_error_is_lost():
    """An error is hidden if another resource owns the failed pool, and shown if none does."""
    failure_of_other = task_failures(Cause("pool images", "Failed", "no"))
    assert (
        "failed at another resource"
        in pool_state_after_run("other", pool_facts(), failure_of_other).message
    )
    unowned_failure = task_failures(Cause("pool .mgr", "Failed", "no"))
    assert (
        pool_state_after_run("other", pool_facts(), unowned_failure).message
        == "the text of the whole run"
    )


def test_a_status_is_only_changed_by_another_state():
    ready = State(phase=Phase.READY, fields={"poolID": 7})
    first = states.build_status(ready, {"mirroringInfo": {"mode": "image"}}, 2, NOON)
    assert first["observedGeneration"] == 2
    assert first["mirroringInfo"] == {"mode": "image"}
    assert states.build_status(ready, first, 2, LATER) == first

    second = states.build_status(State(phase=Phase.FAILURE, message="refused"), first, 3, LATER)
    (condition,) = second["conditions"]
    assert (second["phase"], second["observedGeneration"]) == ("Failure", 2)
    assert (condition["status"], condition["reason"]) == ("False", "ReconcileFailed")
    assert condition["lastTransitionTime"] == "2026-01-01T13:00:00Z"


def test_a_removed_pool_is_gone_and_one_with_images_is_named():
    pool = Pool(id=7, name="images", rule="images")
    assert (
        states.state_after_removal(BLOCK_POOL, make_pool("images"), pool_facts(crush_rules=()), ())
        is None
    )

    for cause in (
        Cause("pool other", "NotEmpty", ""),
        Cause("pool images", "Failed", "is not empty"),
    ):
        assert not states.state_after_removal(
            BLOCK_POOL, make_pool("images"), pool_facts(pool), task_failures(cause)
        ).deletion_conditions

    cause = Cause("pool images", "NotEmpty", "any words")
    text = "pool images: any words"
    state = states.state_after_removal(
        BLOCK_POOL, make_pool("images"), pool_facts(pool), task_failures(cause)
    )
    assert state
    assert state.deletion_conditions == (("PoolDeletionIsBlocked", True, "PoolNotEmpty", text),)

    blocked_status = states.build_status(state, {}, 1, NOON)
    unblocked_status = states.build_status(
        replace(state, deletion_conditions=()), blocked_status, 1, LATER
    )
    conditions = {
        condition["type"]: (condition["status"], condition["reason"])
        for condition in unblocked_status["conditions"]
    }
    assert conditions["PoolDeletionIsBlocked"] == ("False", "PoolEmpty")


def test_a_forced_deletion_deletes_the_images_too():
    cluster_facts = pool_facts(
        Pool(id=7, name="images", rule="images", owner="CephBlockPool=images")
    )
    nodes = {name: replace(host, pods=True) for name, host in cluster_facts.hosts.items()}
    forced = replace(make_pool("images"), annotations={"rook.io/force-deletion": "true"})
    for resource, emptied in ((forced, ["images"]), (make_pool("images"), [])):
        plan = BLOCK_POOL.remove(resource, replace(cluster_facts, hosts=nodes))
        assert plan.roles["pools"].get("pools_emptied", []) == emptied


def test_a_pool_of_ceph_itself_stays_when_its_object_goes():
    mgr_resource = make_pool("builtin-mgr")
    mgr_resource = replace(mgr_resource, spec=mgr_resource.spec.model_copy(update={"name": ".mgr"}))
    mgr = Pool(id=1, name=".mgr", rule="replicated_rule")
    assert states.state_after_removal(BLOCK_POOL, mgr_resource, pool_facts(mgr), ()) is None


def test_dependents_are_named_by_kind():
    state = states.blocked_by_dependents_state(
        BLOCK_POOL, make_pool("images"), {"CephBlockPoolRadosNamespaces": ("a", "b")}
    )
    assert state.message == (
        'CephBlockPool "rook-ceph/images" will not be deleted until all dependents are removed: '
        "CephBlockPoolRadosNamespaces: [a b]. Meanwhile it is neither changed nor repaired"
    )


@pytest.mark.parametrize(("stopping", "serves"), [(0, False), (1, True)])
def test_only_an_mds_of_the_same_filesystem_serves_a_rank_that_it_hands_over(stopping, serves):
    states_of_cluster = {"x-a": "up:active", "x-b": "up:stopping"}
    filesystem = Filesystem(
        name="files", ranks=2, active=("x-a",), stopping=stopping, mds_states=states_of_cluster
    )
    facts = pool_facts()
    facts = replace(facts, cluster=replace(facts.cluster, filesystems=(filesystem,)))
    assert bool(mds_outages.describe("files", facts)) is not serves


@pytest.mark.parametrize("part", ["changes", "postponed", "blocked"])
def test_a_pool_stays_known_as_unsafe_while_an_edit_waits_or_has_failed(part):
    pool = Pool(id=7, name="images", size=1, min_size=1, stored=1, owner="CephBlockPool=images")
    change = Change(action=Action.SET, subject=Subject(Noun.POOL, "images"), reason="an edit")
    remaining = ObjectPlan(**{part: (states.UNDER_WAY if part == "blocked" else change,)})
    state = states.compute_after_run(
        BLOCK_POOL, make_pool("images"), remaining, pool_facts(pool), ()
    )
    assert state.phase is not Phase.READY
    assert state.risks[:2] == ("Redundant", False)
