"""Hosts of another cluster are left out if the identity of this cluster is certain.

Otherwise the whole plan is refused.

`exclude` returns the facts with such hosts marked unreachable, and a reason for each.
`UNFINISHED_IDENTITY` is the stored identity of a cluster whose mons never had a quorum.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Conf, DaemonType, StoredIdentity
from orchestrator.planning.identity.foreign_hosts import exclude
from tests.fakes import facts
from tests.fakes.plans import plan_for

UNFINISHED_IDENTITY = StoredIdentity(fsid=facts.OUR_FSID, established=False)
CONF = Conf(present=True, fsid=facts.FOREIGN_FSID)
OLD_MON = {"fsid": facts.FOREIGN_FSID, "active": "inactive"}
SPEC = facts.make_spec(mgr={"count": 2})


def old_host(name, **mon):
    """Return a host with the ceph.conf and a mon of another cluster, by default stopped."""
    return facts.host(name, conf=CONF, daemons=(facts.mon("a", **{**OLD_MON, **mon}),))


def blockers(plan):
    """Return (code, host) for each blocker of the plan."""
    return [(reason.code, reason.host) for reason in plan.blocked]


def test_facts_of_one_cluster_are_not_changed():
    cluster_facts = facts.healthy_cluster()

    assert exclude(cluster_facts) == (cluster_facts, ())
    assert exclude(cluster_facts)[0] is cluster_facts


def test_an_existing_cluster_continues_without_the_host_of_another_one():
    cluster_facts = facts.with_changes(facts.healthy_cluster(), old_host("store-d"))
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-b", DaemonType.OSD, active="failed"
    )

    plan = plan_for(SPEC, cluster_facts)

    assert blockers(plan) == [("FsidMismatch", "store-d")]
    assert [change.subject for change in plan.changes] == ["osd.1"]
    assert plan.blocked[0].message == (
        f"holds the Ceph cluster {facts.FOREIGN_FSID} (store-d:/etc/ceph/ceph.conf, "
        f"store-d:/var/lib/ceph/mon/ceph-a) and this cluster is {facts.OUR_FSID}; nothing was "
        "changed on this host. Remove those remains if nobody "
        "needs them, or leave the host out of the "
        "inventory"
    )


def test_the_stored_cluster_is_created_on_the_good_hosts_if_they_are_enough():
    names = ("store-a", "store-b", "store-c", "store-d", "store-e")
    begun = replace(facts.empty_hosts(*names), identity=UNFINISHED_IDENTITY)
    cluster_facts = facts.with_changes(begun, old_host("store-a"), facts.host("store-b", conf=CONF))

    plan = plan_for(SPEC, cluster_facts)

    assert blockers(plan) == [("FsidMismatch", "store-a"), ("FsidMismatch", "store-b")]
    mons = plan.first.parts[0]
    assert [target.host for target in mons.targets] == ["store-c", "store-d", "store-e"]
    assert plan.first.fsid == facts.OUR_FSID


def test_nothing_is_created_on_too_few_good_hosts():
    begun = replace(
        facts.empty_hosts("store-a", "store-b", "store-c"), identity=UNFINISHED_IDENTITY
    )

    plan = plan_for(SPEC, facts.with_changes(begun, old_host("store-a")))

    assert blockers(plan) == [("FsidMismatch", "store-a"), ("MonPlacement", None)]
    assert plan.steps == ()


def test_a_silent_host_still_prevents_a_creation_beside_a_foreign_host():
    names = ("store-a", "store-b", "store-c", "store-d", "store-e")
    begun = replace(facts.empty_hosts(*names), identity=UNFINISHED_IDENTITY)
    cluster_facts = facts.with_changes(
        begun, old_host("store-a"), facts.unreachable_host("store-b")
    )

    assert blockers(plan_for(SPEC, cluster_facts)) == [
        ("FsidMismatch", "store-a"),
        ("ClusterStateUnknown", "store-b"),
    ]


@pytest.mark.parametrize(
    "seen",
    [
        facts.with_changes(facts.empty_hosts("store-b"), old_host("store-a"), identity=None),
        facts.with_changes(
            facts.empty_hosts("store-b"),
            old_host("store-a", active="active"),
            identity=UNFINISHED_IDENTITY,
        ),
        replace(
            facts.healthy_cluster(), identity=replace(UNFINISHED_IDENTITY, fsid=facts.FOREIGN_FSID)
        ),
    ],
    ids=["no identity", "the other cluster runs", "another identity is stored"],
)
def test_no_host_is_left_out_while_our_cluster_is_uncertain(seen):
    assert exclude(seen) == (seen, ())


def test_two_clusters_without_a_stored_identity_are_both_refused():
    cluster_facts = facts.with_changes(
        facts.empty_hosts("store-a", "store-b", "store-c"),
        old_host("store-a"),
        facts.host("store-b", conf=replace(CONF, fsid=facts.OUR_FSID)),
    )

    assert blockers(plan_for(SPEC, cluster_facts)) == [("FsidMismatch", None)]


def test_our_mon_on_a_host_with_foreign_data_is_not_forgotten():
    host = replace(facts.healthy_cluster().hosts["store-c"], conf=CONF)

    plan = plan_for(SPEC, facts.with_changes(facts.healthy_cluster(), host))

    assert blockers(plan) == [("FsidMismatch", "store-c")]
    assert plan.steps == ()
