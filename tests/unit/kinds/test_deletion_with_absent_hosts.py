"""Test what `orchestrator delete KIND/NAME` does about a host that is off or in maintenance.

In each case store-c has a daemon of the resource.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import leaving
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import AuthEntity, DaemonType
from orchestrator.model.names import HostName
from orchestrator.model.stored_requests.retirements import HostGoal, HostRequest
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.fakes.plans import plan_for
from tests.unit.kinds.filesystems.test_filesystem_planning import facts_with_filesystem
from tests.unit.kinds.object_stores.test_host_removal import OUR_POOLS
from tests.unit.kinds.object_stores.test_object_store_planning import store_facts
from tests.unit.kinds.test_leaving import OUR_POOL

HOST = HostName("store-c")
KINDS = {kind.name: kind for kind in CHILDREN}
DAEMONS = {
    "CephObjectStore": (DaemonType.RGW, "objects.a"),
    "CephFilesystem": (DaemonType.MDS, "files-a"),
    "CephNFS": (DaemonType.NFS, "shares.a"),
    "CephRBDMirror": (DaemonType.RBD_MIRROR, "a"),
    "CephFilesystemMirror": (DaemonType.FS_MIRROR, "fs-mirror"),
}
each_kind = pytest.mark.parametrize("kind", DAEMONS)


def with_ceph(cluster_facts, **values):
    return replace(cluster_facts, cluster=replace(cluster_facts.cluster, **values))


def serving(kind):
    """Return the facts of a cluster with a resource of this kind, whose daemon is on store-c."""
    daemon_type, daemon_id = DAEMONS[kind]
    cluster_facts = {
        "CephObjectStore": store_facts(*OUR_POOLS),
        "CephNFS": facts_with_filesystem(made={"CephNFS/shares": "5e-0"}),
    }.get(kind, facts_with_filesystem())
    host = cluster_facts.hosts[HOST]
    daemons = (*host.daemons, facts.daemon(daemon_type, daemon_id, record="5e"))
    user = AuthEntity(entity=daemon_type.traits.entity(daemon_id), caps={})
    cluster_facts = facts.with_changes(cluster_facts, replace(host, daemons=daemons))
    return with_ceph(
        cluster_facts, auth=(user,), pools=(*cluster_facts.cluster.pools, replace(OUR_POOL, id=99))
    )


def off(cluster_facts, name=HOST):
    return facts.with_changes(cluster_facts, facts.unreachable_host(name))


def failed_in_run(cluster_facts):
    """Such a host keeps its daemons in the facts."""
    return facts.with_changes(cluster_facts, replace(cluster_facts.hosts[HOST], reachable=False))


def requested(goal, cluster_facts):
    return decommissioning.with_requests(cluster_facts, [HostRequest(host=HOST, goal=goal)])


def created(cluster_facts, *kinds):
    children = tuple(
        child for child in leaving.created_resources(cluster_facts) if child.key.kind in kinds
    )
    assert len(children) == len(kinds)
    return children


def delete(children, cluster_facts):
    memory = planner.Memory(mode=planner.ObjectDeletion(children))
    return plan_for(facts.make_spec(), cluster_facts, memory=memory)


@each_kind
@pytest.mark.parametrize("lose", [off, failed_in_run])
def test_nothing_is_deleted_while_a_daemon_is_out_of_reach(kind, lose):
    plan = delete(created(serving(kind), kind, "CephBlockPool"), lose(serving(kind)))
    assert plan.steps == ()
    (reason,) = plan.blocked
    assert reason.code == ("NfsUnknown" if kind == "CephNFS" else "ObjectNotDeleted")
    assert "{}.{} may be on".format(*DAEMONS[kind]) in reason.message
    assert "Bring it back" in reason.message
    assert "`orchestrator host drain store-c`" in reason.message


@each_kind
def test_it_can_still_be_named_after_it_has_left_the_manifest(kind):
    assert created(off(serving(kind)), kind)


@each_kind
def test_a_host_in_maintenance_loses_its_daemon_unless_it_is_off(kind):
    cluster_facts = requested(HostGoal.MAINTENANCE, serving(kind))
    plan = delete(created(cluster_facts, kind), cluster_facts)
    assert (plan.blocked, [HOST in step.hosts for step in plan.steps]) == ((), [True])

    plan = delete(created(cluster_facts, kind), off(cluster_facts))
    assert plan.steps == ()
    assert "store-c (in maintenance)" in plan.blocked[0].message


@each_kind
def test_a_drain_lets_the_deletion_go_on(kind):
    cluster_facts = serving(kind)
    plan = delete(created(cluster_facts, kind), off(requested(HostGoal.DRAIN, cluster_facts)))
    assert plan.blocked == ()
    assert plan.steps or "Mirror" in kind  # that has nothing but its daemon


@each_kind
def test_a_host_without_its_daemons_delays_nothing(kind):
    plan = delete(created(serving(kind), kind), off(serving(kind), "store-b"))
    assert (plan.blocked, len(plan.steps)) == ((), 1)


@each_kind
def test_in_kubernetes_a_lost_node_delays_nothing(kind):
    cluster_facts = off(serving(kind))
    in_pods = facts.with_changes(
        cluster_facts, *(replace(host, pods=True) for host in cluster_facts.hosts.values())
    )
    (child,) = created(serving(kind), kind)
    assert KINDS[kind].remove(child, in_pods).blocked == ()


@pytest.mark.parametrize("user", ["rbd-mirror.store-9", "rbd-mirror-peer", "fs-mirror-remote"])
def test_the_key_of_somebody_else_is_no_mirror_daemon_of_ours(user):
    cluster_facts = with_ceph(
        facts.healthy_cluster(), auth=(AuthEntity(entity=f"client.{user}", caps={}),)
    )
    assert leaving.created_resources(off(cluster_facts)) == ()
