"""If the store of one mon cannot be read, all other work continues.

The other mons still know the cluster.

`DAMAGED_STORE`, `FULL_DISK` and `STARTING` are the facts of a mon whose store is corrupt, whose
disk is full, or that does not answer yet. `WITHOUT_C` is Ceph's state with mon.c out of quorum;
`cluster=None` means no quorum at all. A step's `removed_from_monmap` are the mons that it takes out
of the monmap. A `transient` reason is expected to pass by itself.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Conf, DaemonType, Store
from orchestrator.model.plan import AbsentStep, DataPolicy, MonStep
from tests.fakes import facts
from tests.fakes.plans import plan_for

SPEC = facts.make_spec(mgr={"count": 2})
DAMAGED_STORE = {
    "fsid": "",
    "monmap": (),
    "monmap_epoch": -1,
    "active": "failed",
    "store": Store.BROKEN,
    "problem": "its store cannot be opened: Corruption: CURRENT file corrupted",
}
FULL_DISK = {
    **DAMAGED_STORE,
    "store": Store.REFUSED,
    "problem": "no space left on /var/lib/ceph/mon/ceph-c (0 of 400 MB are free)",
}
STARTING = {**DAMAGED_STORE, "active": "activating", "store": Store.USUAL, "problem": "refused"}
WITHOUT_C = facts.ceph_state(quorum_names=("a", "b"))


def facts_with_mon_c(mon, cluster=WITHOUT_C):
    """Return facts where mon.c has the given state and an OSD on another host has failed."""
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-c", DaemonType.MON, **mon
    )
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-b", DaemonType.OSD, active="failed"
    )
    return replace(cluster_facts, cluster=cluster)


def change_tuples(plan):
    """Return (action, subject, host) for each planned change."""
    return [(str(change.action), change.subject, change.host) for change in plan.changes]


def blockers(plan):
    """Return (code, host) for each blocker of the plan."""
    return [(reason.code, reason.host) for reason in plan.blocked]


def test_a_damaged_store_is_moved_aside_and_its_mon_created_again():
    plan = plan_for(SPEC, facts_with_mon_c(DAMAGED_STORE))

    assert blockers(plan) == []
    assert change_tuples(plan) == [
        ("remove", "mon.c", "store-c"),
        ("create", "mon.c", "store-c"),
        ("start", "osd.1", "store-b"),
    ]
    removal, creation, _ = plan.steps
    assert isinstance(removal, AbsentStep)
    assert removal.changes[0].reason == (
        "its data is put aside: its store cannot be opened: Corruption: CURRENT file corrupted"
    )
    assert [(daemon.id, daemon.data) for daemon in removal.daemons] == [("c", DataPolicy.ASIDE)]
    assert removal.removed_from_monmap == ()
    assert isinstance(creation, MonStep)
    assert not creation.new_cluster


def test_a_full_disk_is_named_and_other_work_continues():
    cluster_facts = facts_with_mon_c(FULL_DISK)
    emptied = replace(cluster_facts.hosts["store-c"], conf=Conf(present=True))

    plan = plan_for(SPEC, facts.with_changes(cluster_facts, emptied))

    assert blockers(plan) == [("MonStoreUnusable", "store-c")]
    assert plan.blocked[0].message == (
        "mon.c cannot start: no space left on /var/lib/ceph/mon/ceph-c (0 of 400 MB are free). "
        "All other work continues"
    )
    assert change_tuples(plan) == [
        ("start", "osd.1", "store-b"),
        ("repair", "/etc/ceph/ceph.conf", "store-c"),
    ]


def test_a_starting_mon_is_awaited_and_other_work_continues():
    plan = plan_for(SPEC, facts_with_mon_c(STARTING))

    assert blockers(plan) == [("MonSilent", "store-c")]
    assert plan.blocked[0].transient
    assert ("start", "osd.1", "store-b") in change_tuples(plan)


@pytest.mark.parametrize(
    "cluster", [WITHOUT_C, facts.ceph_state()], ids=["outside", "still listed"]
)
@pytest.mark.parametrize(("seconds", "repaired"), [(2.0, False), (300.0, True)])
def test_a_silent_mon_is_not_repaired_in_its_first_seconds(cluster, seconds, repaired):
    silent = {**STARTING, "active": "active", "running_seconds": seconds, "record": ""}

    plan = plan_for(SPEC, facts_with_mon_c(silent, cluster))

    assert (("update", "mon.c", "store-c") in change_tuples(plan)) is repaired
    if not repaired:
        assert blockers(plan) == [("MonSilent", "store-c")]


def test_a_busy_mon_in_quorum_is_not_reported():
    busy = {**STARTING, "active": "active", "problem": "no answer within 10 s"}

    plan = plan_for(SPEC, facts_with_mon_c(busy, facts.ceph_state()))

    assert blockers(plan) == []
    assert change_tuples(plan) == [("start", "osd.1", "store-b")]


@pytest.mark.parametrize("mon", [DAMAGED_STORE, FULL_DISK], ids=["damaged", "full"])
def test_without_a_quorum_other_mons_start_and_no_data_is_moved(mon):
    cluster_facts = facts_with_mon_c(mon, cluster=None)
    for name in ("store-a", "store-b"):
        cluster_facts = facts.with_daemon_fields(
            cluster_facts, name, DaemonType.MON, active="inactive"
        )

    plan = plan_for(SPEC, cluster_facts)

    assert change_tuples(plan) == [("start", "mon.a", "store-a"), ("start", "mon.b", "store-b")]
    assert blockers(plan) == [("MonStoreUnusable", "store-c")]


@pytest.mark.parametrize(("mon", "transient"), [(FULL_DISK, False), (STARTING, True)])
def test_if_no_other_mon_knows_the_cluster_the_cause_is_named(mon, transient):
    host = facts.host("store-c", daemons=(facts.mon("c", **mon),))

    (reason,) = plan_for(SPEC, facts.with_changes(facts.empty_hosts("store-a"), host)).blocked

    assert (reason.code, reason.transient) == ("ClusterStateUnknown", transient)
    cause = str(mon["problem"])
    assert reason.message == f"mon.c does not tell its cluster: {cause}"


@pytest.mark.parametrize("mon", [DAMAGED_STORE, FULL_DISK], ids=["damaged", "full"])
def test_the_plan_is_the_same_before_ceph_has_missed_the_mon(mon):
    early = plan_for(SPEC, facts_with_mon_c(mon, facts.ceph_state()))
    later = plan_for(SPEC, facts_with_mon_c(mon, WITHOUT_C))

    assert (change_tuples(early), blockers(early)) == (change_tuples(later), blockers(later))


def test_no_data_is_moved_if_the_others_are_no_majority():
    plan = plan_for(
        SPEC, facts_with_mon_c(DAMAGED_STORE, facts.ceph_state(quorum_names=("a", "c")))
    )

    assert ("remove", "mon.c", "store-c") not in change_tuples(plan)
    assert ("MonStoreUnusable", "store-c") in blockers(plan)


def test_without_a_quorum_no_other_work_is_promised():
    """The message does not end with "All other work continues"."""
    messages = {
        reason.code: reason.message
        for reason in plan_for(SPEC, facts_with_mon_c(FULL_DISK, cluster=None)).blocked
    }
    assert messages["MonStoreUnusable"].endswith("MB are free)")
