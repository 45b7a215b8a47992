"""No new cluster is created in node folders that hold the mons of another cluster.

`despite` sets the annotation that allows a new cluster despite the other one. The new mons a, b and
c would go to store-a, store-b and store-c.
"""

from dataclasses import replace

import pytest

from orchestrator import planning
from orchestrator.model.facts import OtherMon
from tests.fakes import facts
from tests.fakes.plans import plan_for

SPEC = facts.make_spec(mgr={"count": 2})
NODE_NAMES = ("store-a", "store-b", "store-c", "store-d")
ALLOWING_ANNOTATION = f"ceph-orchestrator/new-cluster-despite: {facts.FOREIGN_FSID}"


def empty_node_facts(**mons):
    """Return the facts of four empty nodes. `b="x"` puts another cluster's mon.x on store-b."""
    hosts = []
    for name in NODE_NAMES:
        mon = mons.get(name[-1])
        path = f"/var/lib/rook/mon-{mon}"
        other_mons = (OtherMon(id=mon, path=path, fsid=facts.FOREIGN_FSID),) if mon else ()
        hosts.append(facts.host(name, pods=True, other_mons=other_mons))
    return facts.with_changes(facts.empty_hosts(), *hosts)


def blockers(cluster_facts, despite=()):
    """Return (code, message) for each blocker. Assert that there are either steps or blockers."""
    plan = plan_for(SPEC, cluster_facts, despite=despite)
    assert bool(plan.steps) != bool(plan.blocked)
    return [(reason.code, reason.message) for reason in plan.blocked]


def test_the_first_mons_are_where_the_plan_puts_them():
    (first, *_) = plan_for(SPEC, empty_node_facts()).steps
    assert planning.first_mons(SPEC, empty_node_facts()) == tuple(mon.host for mon in first.mons)
    assert planning.first_mons(facts.make_spec(external={"enable": True}), empty_node_facts()) == ()


def test_a_store_in_the_place_of_a_new_mon_has_to_go_whatever_the_manifest_allows():
    ((code, text),) = blockers(empty_node_facts(a="a", b="b"))
    assert code == "OtherCluster"
    assert text == (
        f"nodes hold mons of another Ceph cluster: {facts.FOREIGN_FSID} "
        "(store-a:/var/lib/rook/mon-a, "
        "store-b:/var/lib/rook/mon-b); nothing of it is touched. To go on with that cluster, "
        "run `orchestrator recover`. If it is "
        "gone, move these folders away. If a new cluster is meant beside it, make the CephCluster "
        "anew with another spec.dataDirHostPath"
    )
    assert blockers(empty_node_facts(a="a", b="b"), despite=[facts.FOREIGN_FSID]) == [(code, text)]


def test_a_cluster_beside_which_there_is_room_is_accepted_in_words():
    """If no new mon needs the other mon's folder, the annotation allows the new cluster."""
    ((_, text),) = blockers(empty_node_facts(b="x"))
    assert text.endswith(f"metadata.annotations {ALLOWING_ANNOTATION}")
    assert blockers(empty_node_facts(b="x"), despite=[facts.FOREIGN_FSID]) == []


@pytest.mark.parametrize("name", ["a", "d"])
def test_a_store_whose_fsid_cannot_be_read_is_in_the_way_too(name):
    cluster_facts = empty_node_facts(a="a")
    (host,) = [host for host in cluster_facts.hosts.values() if host.other_mons]
    unread = tuple(replace(mon, fsid="", id=name) for mon in host.other_mons)
    ((_, text),) = blockers(facts.with_changes(cluster_facts, replace(host, other_mons=unread)))
    assert "its fsid cannot be read (store-a:" in text
    assert text.endswith("another spec.dataDirHostPath")


def test_a_node_without_a_new_mon_may_hold_what_it_likes():
    assert blockers(empty_node_facts(d="a")) == []
