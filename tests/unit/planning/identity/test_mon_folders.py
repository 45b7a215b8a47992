"""No new cluster is created in node folders that hold the mons of another cluster."""

from dataclasses import replace

import pytest

from orchestrator import planning
from orchestrator.model.facts import OtherMon
from tests.fakes import facts
from tests.fakes.plans import plan_for

SPEC = facts.spec(mgr={"count": 2})
NAMES = ("store-a", "store-b", "store-c", "store-d")
WORDS = f"ceph-orchestrator/new-cluster-despite: {facts.OTHER}"


def seen(**mons):
    """Return the facts of four empty nodes. Some of them hold a mon of another cluster."""
    hosts = []
    for name in NAMES:
        mon = mons.get(name[-1])
        path = f"/var/lib/rook/mon-{mon}"
        found = (OtherMon(id=mon, path=path, fsid=facts.OTHER),) if mon else ()
        hosts.append(facts.host(name, pods=True, other_mons=found))
    return facts.changed(facts.empty(), *hosts)


def blocked(found, despite=()):
    plan = plan_for(SPEC, found, despite=despite)
    assert bool(plan.steps) is not bool(plan.blocked)
    return [(one.code, one.message) for one in plan.blocked]


def test_the_first_mons_are_where_the_plan_puts_them():
    (first, *_) = plan_for(SPEC, seen()).steps
    assert planning.first_mons(SPEC, seen()) == tuple(mon.host for mon in first.mons)
    assert planning.first_mons(facts.spec(external={"enable": True}), seen()) == ()


def test_a_store_in_the_place_of_a_new_mon_has_to_go_whatever_the_manifest_allows():
    ((code, text),) = blocked(seen(a="a", b="b"))
    assert code == "OtherCluster"
    assert text == (
        f"nodes hold mons of another Ceph cluster: {facts.OTHER} (store-a:/var/lib/rook/mon-a, "
        "store-b:/var/lib/rook/mon-b); nothing of it is touched. To go on with that cluster, "
        "run `orchestrator recover`. If it is "
        "gone, move these folders away. If a new cluster is meant beside it, make the CephCluster "
        "anew with another spec.dataDirHostPath"
    )
    assert blocked(seen(a="a", b="b"), despite=[facts.OTHER]) == [(code, text)]


def test_a_cluster_beside_which_there_is_room_is_accepted_in_words():
    ((_, text),) = blocked(seen(b="x"))
    assert text.endswith(f"metadata.annotations {WORDS}")
    assert blocked(seen(b="x"), despite=[facts.OTHER]) == []


@pytest.mark.parametrize("name", ["a", "d"])
def test_a_store_whose_fsid_cannot_be_read_is_in_the_way_too(name):
    found = seen(a="a")
    (host,) = (one for one in found.hosts.values() if one.other_mons)
    unread = tuple(replace(one, fsid="", id=name) for one in host.other_mons)
    ((_, text),) = blocked(facts.changed(found, replace(host, other_mons=unread)))
    assert "its fsid cannot be read (store-a:" in text
    assert text.endswith("another spec.dataDirHostPath")


def test_a_node_without_a_new_mon_may_hold_what_it_likes():
    assert blocked(seen(d="a")) == []
