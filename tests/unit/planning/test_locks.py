"""A lock that somebody else holds blocks all changes, but nothing else."""

from dataclasses import replace

from orchestrator.model.facts import Lock
from orchestrator.model.plan import Plan
from orchestrator.planning import locks
from tests.fakes import facts
from tests.fakes.plans import plan_for

FOREIGN_LOCK = Lock(owner="root@there", id="theirs", seconds_left=287.4)
OUR_LOCK = Lock(owner="root@here", id="ours", seconds_left=12.0)


def facts_with_locks(*held, owner="ours"):
    """Return facts in which store-a, store-b and so on have these locks; None is no lock.

    `owner` is the ID with which this workstation locks.
    """
    hosts = [facts.host(f"store-{'abc'[number]}", lock=lock) for number, lock in enumerate(held)]
    return replace(facts.with_changes(facts.empty_hosts(), *hosts), owner=owner)


def test_a_lock_of_somebody_else_blocks_all_steps_and_names_its_owner():
    cluster_facts = facts_with_locks(FOREIGN_LOCK, None)
    plan = plan_for(facts.make_spec(mon={"count": 1}), cluster_facts)
    assert plan.steps

    locked_plan = locks.block_if_locked(replace(plan, postponed=plan.changes), cluster_facts)

    assert locked_plan.steps == locked_plan.postponed == ()
    (reason,) = locked_plan.blocked
    assert (reason.code, reason.transient) == ("Locked", True)
    assert reason.message == (
        "root@there is working on this cluster; its lock ends in 287 s unless it is renewed"
    )


def test_unfinished_work_of_somebody_else_is_not_reported_as_faulty():
    begun = facts.host(
        "store-a", lock=FOREIGN_LOCK, conf=facts.Conf(present=True, fsid=facts.OUR_FSID)
    )
    cluster_facts = replace(facts.with_changes(facts.empty_hosts(), begun), owner="ours")
    plan = plan_for(facts.make_spec(mon={"count": 1}), cluster_facts)
    assert [reason.code for reason in plan.blocked] == ["MonsLost"]

    assert [reason.code for reason in locks.block_if_locked(plan, cluster_facts).blocked] == [
        "Locked"
    ]
    as_lock_owner = replace(cluster_facts, owner=FOREIGN_LOCK.id)
    assert locks.block_if_locked(plan, as_lock_owner) == plan


def test_our_own_lock_and_an_expired_one_block_nothing():
    cluster_facts = facts_with_locks(OUR_LOCK, replace(FOREIGN_LOCK, seconds_left=0.0))

    assert locks.foreign_lock_reasons(cluster_facts) == ()


def test_if_there_is_nothing_to_do_there_is_nothing_to_wait_for():
    assert locks.block_if_locked(Plan(), facts_with_locks(FOREIGN_LOCK)) == Plan()


def test_a_workstation_that_never_ran_owns_no_lock():
    assert len(locks.foreign_lock_reasons(facts_with_locks(OUR_LOCK, owner=""))) == 1


def test_an_owner_is_named_once_with_the_longest_lock():
    cluster_facts = facts_with_locks(replace(FOREIGN_LOCK, seconds_left=3.0), FOREIGN_LOCK)

    assert [reason.message for reason in locks.foreign_lock_reasons(cluster_facts)] == [
        locks.locked_reason(FOREIGN_LOCK).message
    ]


def test_the_lock_in_the_cluster_counts_too():
    cluster_facts = facts_with_locks(None)
    cluster_facts = replace(cluster_facts, cluster=facts.ceph_state(locks=(FOREIGN_LOCK,)))

    assert [reason.code for reason in locks.foreign_lock_reasons(cluster_facts)] == ["Locked"]


def test_our_lock_need_not_be_renewed_if_it_lasts_long_enough_on_every_host():
    long = replace(OUR_LOCK, seconds_left=200.0)
    names = ["store-a", "store-b"]

    assert locks.is_own_lock_valid(facts_with_locks(long, long), names, 150.0)
    assert not locks.is_own_lock_valid(facts_with_locks(long, OUR_LOCK), names, 150.0)
    assert not locks.is_own_lock_valid(facts_with_locks(long, None), names, 150.0)
    assert not locks.is_own_lock_valid(
        facts_with_locks(long, replace(FOREIGN_LOCK, seconds_left=299.0)), names, 150.0
    )
