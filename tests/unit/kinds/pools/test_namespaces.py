"""Test when RADOS namespaces are created, when they must wait, and when they are removed.

`made` has our markers in the mons of what we created; None means unknown. A namespace's marker is
the id of its pool. A `transient` reason ends by itself.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds.pools import namespaces
from orchestrator.kinds.pools.namespace_spec import NamespaceSpec
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.model.facts import Pool
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.pools.test_pool_planning import pool_facts

IMAGES = Pool(id=7, name="images", rule="images", applications=("rbd",))
NAMESPACE_MARKERS = {"CephBlockPoolRadosNamespace/images/team-a": "7"}
NAMESPACE_ENTRY = {"pool": "images", "name": "team-a"}


def make_pool(**spec):
    """Return the CephBlockPool `images`, by default with three replicas."""
    pool_spec = BlockPoolSpec.model_validate(spec or {"replicated": {"size": 3}})
    return Child(key=ObjectKey("CephBlockPool", "rook-ceph", "images"), spec=pool_spec)


def make_namespace(called="team-a", **spec):
    """Return a namespace of that pool. `called` is its metadata.name; `name=` is that in Ceph."""
    namespace_spec = NamespaceSpec.model_validate({"blockPoolName": "images", **spec})
    return Child(key=ObjectKey(namespaces.KIND, "rook-ceph", called), spec=namespace_spec)


def facts_with_markers(*pools, made=None):
    """Return the facts of a cluster with these pools and the markers `made`."""
    cluster_facts = pool_facts(*pools)
    return replace(cluster_facts, cluster=replace(cluster_facts.cluster, made=made or {}))


def plan_resources(cluster_facts, *children):
    """Plan these resources, by default a pool and its namespace, against these facts."""
    wanted = Objects(
        cluster=make_ceph_cluster(), children=children or (make_pool(), make_namespace())
    )
    return namespaces.plan(wanted, cluster_facts)


def blocker_codes(plan):
    """Return the codes of the reasons that block the plan."""
    return [reason.code for reason in plan.blocked]


def test_a_namespace_is_made_in_the_run_that_makes_its_pool():
    for cluster_facts in (facts_with_markers(), facts_with_markers(IMAGES)):
        plan = plan_resources(cluster_facts)
        assert plan.roles == {"rados_namespaces": {"rados_namespaces_wanted": [NAMESPACE_ENTRY]}}
        assert [change.subject for change in plan.changes] == ["namespace team-a of pool images"]


def test_one_that_was_made_needs_nothing_until_its_pool_is_another_one():
    """A namespace is created again if its pool has a new id."""
    assert plan_resources(facts_with_markers(IMAGES, made=NAMESPACE_MARKERS)).changes == ()
    assert plan_resources(facts_with_markers(replace(IMAGES, id=8), made=NAMESPACE_MARKERS)).changes


def test_two_objects_for_the_same_namespace_make_it_once():
    plan = plan_resources(
        facts_with_markers(IMAGES),
        make_pool(),
        make_namespace(),
        make_namespace("twin", name="team-a"),
    )
    assert len(plan.changes) == 1


def test_the_unnamed_part_of_a_pool_is_always_there():
    implicit = make_namespace(name="<implicit>")
    assert plan_resources(facts_with_markers(IMAGES), make_pool(), implicit).changes == ()
    assert namespaces.plan_removal(implicit, facts_with_markers(IMAGES)).changes == ()


@pytest.mark.parametrize(
    ("parents", "code", "transient"),
    [
        ([], "RadosNamespaceWaits", False),
        ([make_pool(replicated={"size": 9})], "RadosNamespaceWaits", True),
        (
            [make_pool(erasureCoded={"dataChunks": 2, "codingChunks": 1})],
            "RadosNamespaceImpossible",
            False,
        ),
        ([make_pool(name=".mgr", replicated={"size": 3})], "RadosNamespaceImpossible", False),
    ],
    ids=["no pool", "impossible pool", "erasure coded", "of Ceph itself"],
)
def test_one_without_a_usable_pool_is_not_made(parents, code, transient):
    plan = plan_resources(facts_with_markers(), *parents, make_namespace())
    assert plan.changes == ()
    assert [(reason.code, reason.transient) for reason in plan.blocked] == [(code, transient)]


def test_a_deleted_namespace_goes_unless_the_records_are_unknown():
    plan = namespaces.plan_removal(
        make_namespace(), facts_with_markers(IMAGES, made=NAMESPACE_MARKERS)
    )
    assert plan.roles == {"rados_namespaces": {"rados_namespaces_removed": [NAMESPACE_ENTRY]}}
    assert (
        namespaces.plan_removal(
            make_namespace(), facts_with_markers(made=NAMESPACE_MARKERS)
        ).changes
        == ()
    )

    unknown = facts_with_markers(IMAGES)
    unknown = replace(unknown, cluster=replace(unknown.cluster, made=None))
    assert blocker_codes(namespaces.plan_removal(make_namespace(), unknown)) == [
        "RadosNamespacesUnknown"
    ]
    assert blocker_codes(plan_resources(unknown)) == ["RadosNamespacesUnknown"]


def test_one_that_somebody_else_made_is_taken_over_and_not_created():
    facts = facts_with_markers(IMAGES)
    facts = replace(facts, cluster=replace(facts.cluster, rados_namespaces={"images": ("team-a",)}))

    (change,) = plan_resources(facts).changes

    assert (change.action, change.takes_over) == ("update", True)


@pytest.mark.parametrize(
    ("made", "codes"), [({}, ["RadosNamespaceWaits"]), (NAMESPACE_MARKERS, [])]
)
def test_a_full_pool_blocks_only_a_new_namespace(made, codes):
    plan = plan_resources(facts_with_markers(replace(IMAGES, full=True), made=made))
    assert (blocker_codes(plan), plan.changes) == (codes, ())


@pytest.mark.parametrize(
    ("pools", "is_refused"),
    [((IMAGES,), False), ((), True), ((replace(IMAGES, erasure_coded=True),), True)],
)
def test_the_pool_in_ceph_decides_whether_it_can_hold_images(pools, is_refused):
    edited = make_pool(erasureCoded={"dataChunks": 2, "codingChunks": 1})
    plan = plan_resources(facts_with_markers(*pools), edited, make_namespace())
    assert blocker_codes(plan) == ["RadosNamespaceImpossible"] * is_refused
