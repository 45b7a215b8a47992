"""Prevents all changes while somebody else holds the cluster lock.

Every process that changes the cluster takes this lock. Other processes wait until the
lock is released or expires.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from orchestrator.model.facts import Facts, Lock
from orchestrator.model.names import HostName
from orchestrator.model.plan import Plan, Reason


def block_if_locked(plan: Plan, facts: Facts) -> Plan:
    """Return the plan without its steps if somebody else holds the cluster lock.

    `Plan.blocked` then reports only the lock. Other problems are hidden, because they may
    just be unfinished work of the lock's owner.

    If the cluster already matches the manifest, the plan is returned unchanged.
    """
    reasons = foreign_lock_reasons(facts)
    if plan.converged or not reasons:
        return plan
    return replace(plan, steps=(), postponed=(), blocked=reasons)


def foreign_lock_reasons(facts: Facts) -> tuple[Reason, ...]:
    """Report the locks that others hold on the cluster, with one message per owner."""
    longest_lock_by_owner: dict[str, Lock] = {}
    for lock in _locks(facts):
        if lock.id != facts.owner and lock.seconds_left > 0:
            longest = longest_lock_by_owner.get(lock.id)
            if longest is None or lock.seconds_left >= longest.seconds_left:
                longest_lock_by_owner[lock.id] = lock
    return tuple(locked_reason(lock) for lock in longest_lock_by_owner.values())


def is_own_lock_valid(facts: Facts, hosts: Iterable[HostName], seconds: float) -> bool:
    """Return whether our lock on each of these hosts stays valid for at least `seconds`.

    If so, the lock does not need to be renewed.
    """
    locks = (facts.hosts[name].lock for name in hosts)
    return all(
        lock is not None and lock.id == facts.owner and lock.seconds_left >= seconds
        for lock in locks
    )


def locked_reason(lock: Lock) -> Reason:
    """Report that the cluster is locked, by whom, and when the lock expires."""
    return Reason(
        code="Locked",
        message=f"{lock.owner} is working on this cluster; its lock ends in "
        f"{lock.seconds_left:.0f} s unless it is renewed",
        transient=True,
    )


def _locks(facts: Facts) -> Iterator[Lock]:
    yield from facts.cluster.locks if facts.cluster else ()
    for host in facts.hosts.values():
        if host.lock:
            yield host.lock
