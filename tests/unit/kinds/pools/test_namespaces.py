"""Test when RADOS namespaces are created, when they must wait, and when they are removed.

`pool_facts(*pools)` returns the facts of a cluster with these pools. `made` has our markers in the
mons of what we created; None means unknown. A namespace's marker is the id of its pool. A
`transient` reason ends by itself.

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
MADE = {"CephBlockPoolRadosNamespace/images/team-a": "7"}
PLACE = {"pool": "images", "name": "team-a"}


def pool(**spec):
    """Return the CephBlockPool `images`, by default with three replicas."""
    pool_spec = BlockPoolSpec.model_validate(spec or {"replicated": {"size": 3}})
    return Child(key=ObjectKey("CephBlockPool", "rook-ceph", "images"), spec=pool_spec)


def namespace(called="team-a", **spec):
    """Return a namespace of that pool. `called` is its metadata.name; `name=` is that in Ceph."""
    namespace_spec = NamespaceSpec.model_validate({"blockPoolName": "images", **spec})
    return Child(key=ObjectKey(namespaces.KIND, "rook-ceph", called), spec=namespace_spec)


def known(*pools, made=None):
    """Return the facts of a cluster with these pools and the markers `made`."""
    cluster_facts = pool_facts(*pools)
    return replace(cluster_facts, cluster=replace(cluster_facts.cluster, made=made or {}))


def planned(found, *children):
    """Plan these resources, by default a pool and its namespace, against the facts `found`."""
    wanted = Objects(cluster=make_ceph_cluster(), children=children or (pool(), namespace()))
    return namespaces.plan(wanted, found)


def codes(plan):
    """Return the codes of the reasons that block the plan."""
    return [reason.code for reason in plan.blocked]


def test_a_namespace_is_made_in_the_run_that_makes_its_pool():
    for cluster_facts in (known(), known(IMAGES)):
        plan = planned(cluster_facts)
        assert plan.roles == {"rados_namespaces": {"rados_namespaces_wanted": [PLACE]}}
        assert [change.subject for change in plan.changes] == ["namespace team-a of pool images"]


def test_one_that_was_made_needs_nothing_until_its_pool_is_another_one():
    """A namespace is created again if its pool has a new id."""
    assert planned(known(IMAGES, made=MADE)).changes == ()
    assert planned(known(replace(IMAGES, id=8), made=MADE)).changes


def test_two_objects_for_the_same_namespace_make_it_once():
    plan = planned(known(IMAGES), pool(), namespace(), namespace("twin", name="team-a"))
    assert len(plan.changes) == 1


def test_the_unnamed_part_of_a_pool_is_always_there():
    implicit = namespace(name="<implicit>")
    assert planned(known(IMAGES), pool(), implicit).changes == ()
    assert namespaces.plan_removal(implicit, known(IMAGES)).changes == ()


@pytest.mark.parametrize(
    ("parents", "code", "transient"),
    [
        ([], "RadosNamespaceWaits", False),
        ([pool(replicated={"size": 9})], "RadosNamespaceWaits", True),
        (
            [pool(erasureCoded={"dataChunks": 2, "codingChunks": 1})],
            "RadosNamespaceImpossible",
            False,
        ),
        ([pool(name=".mgr", replicated={"size": 3})], "RadosNamespaceImpossible", False),
    ],
    ids=["no pool", "impossible pool", "erasure coded", "of Ceph itself"],
)
def test_one_without_a_usable_pool_is_not_made(parents, code, transient):
    plan = planned(known(), *parents, namespace())
    assert plan.changes == ()
    assert [(reason.code, reason.transient) for reason in plan.blocked] == [(code, transient)]


def test_a_deleted_namespace_goes_unless_the_records_are_unknown():
    plan = namespaces.plan_removal(namespace(), known(IMAGES, made=MADE))
    assert plan.roles == {"rados_namespaces": {"rados_namespaces_removed": [PLACE]}}
    assert namespaces.plan_removal(namespace(), known(made=MADE)).changes == ()

    unknown = known(IMAGES)
    unknown = replace(unknown, cluster=replace(unknown.cluster, made=None))
    assert codes(namespaces.plan_removal(namespace(), unknown)) == ["RadosNamespacesUnknown"]
    assert codes(planned(unknown)) == ["RadosNamespacesUnknown"]


def test_one_that_somebody_else_made_is_taken_over_and_not_created():
    facts = known(IMAGES)
    facts = replace(facts, cluster=replace(facts.cluster, rados_namespaces={"images": ("team-a",)}))

    (change,) = planned(facts).changes

    assert (change.action, change.takes_over) == ("update", True)
