"""Decides in which order mons are added and removed, so that there is always a majority.

- Only one mon is added or removed at a time.
- To replace a mon, we first add the new mon, and then remove the old mon.
- A mon is removed only if the remaining mons still have a quorum.
- We never go from 2 mons to 1. That removal needs the votes of both mons, so Ceph would hang
  if the leaving mon failed to vote.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from orchestrator.model.names import HostName
from orchestrator.model.plan import PlacedMon, Reason

PAIR = 2
"""A monmap with this many mons never loses one."""

MAX_NAMED_MONS = 3
"""The maximum number of faulty mons that a message names."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Monmap:
    """The members of the monmap, and which of them are in quorum.

    `faults` says why a member must be replaced. The `external` mons are not among `members`. They
    are never added or removed, but each has a vote.

    `maintenance_hosts` has the host of each mon that is in maintenance. `stopped_for_maintenance`
    has the daemons, such as `mon.a`, that stay stopped until a person ends their maintenance.
    """

    members: tuple[PlacedMon, ...]
    quorum: frozenset[str]
    faults: Mapping[str, str]
    external: tuple[PlacedMon, ...] = ()
    maintenance_hosts: Mapping[str, HostName] = field(default_factory=dict)
    stopped_for_maintenance: Collection[str] = ()

    @property
    def voters(self) -> tuple[PlacedMon, ...]:
        return (*self.members, *self.external)

    @property
    def healthy_members(self) -> tuple[PlacedMon, ...]:
        """The members that need no replacement."""
        return tuple(mon for mon in self.members if mon.name not in self.faults)

    @property
    def out_of_quorum(self) -> tuple[str, ...]:
        """Names of mons that should stay in the monmap, but are not in quorum."""
        return tuple(mon.name for mon in self.healthy_members if mon.name not in self.quorum)

    def has_majority(self) -> bool:
        mons_in_quorum = sum(mon.name in self.quorum for mon in self.voters)
        return 2 * mons_in_quorum > len(self.voters)

    def with_member(self, mon: PlacedMon) -> "Monmap":
        return replace(self, members=(*self.members, mon), quorum=self.quorum | {mon.name})

    def without(self, mon: PlacedMon) -> "Monmap":
        members = tuple(member for member in self.members if member.name != mon.name)
        return replace(self, members=members, quorum=self.quorum - {mon.name})


@dataclass(frozen=True, slots=True, kw_only=True)
class Add:
    """A monmap change that adds a mon.

    `monmap` is the monmap before this change.
    """

    mon: PlacedMon
    monmap: Monmap


@dataclass(frozen=True, slots=True, kw_only=True)
class Remove:
    """A monmap change that removes a mon. After that, the mon's daemon is stopped.

    `monmap` is the monmap before this change.
    """

    mon: PlacedMon
    reason: str
    monmap: Monmap


Transition = Add | Remove
PlaceNextMon = Callable[[Monmap], PlacedMon | None]
"""A function that chooses the host of the next mon. It returns None if no host is left."""


def transitions(
    current_monmap: Monmap, count: int, place: PlaceNextMon
) -> Iterator[Transition | Reason]:
    """Yield the monmap changes, in order, that lead to the desired number of healthy mons.

    If that is impossible, the last item is the reason.
    """
    monmap = current_monmap
    while True:
        transition = _next_transition(monmap, count, place)
        if transition is None:
            return
        yield transition
        match transition:
            case Reason():
                return
            case Add():
                monmap = monmap.with_member(transition.mon)
            case Remove():
                monmap = monmap.without(transition.mon)


def _next_transition(monmap: Monmap, count: int, place: PlaceNextMon) -> Transition | Reason | None:
    if len(monmap.members) > count:
        return _removal(monmap, count)
    if len(monmap.healthy_members) < count:
        return _addition(monmap, count, place)
    return None


def _addition(monmap: Monmap, count: int, place: PlaceNextMon) -> Transition | Reason | None:
    if len(monmap.voters) == 1 and count == 1:
        return _single_mon_reason(monmap)
    if monmap.out_of_quorum:
        return out_of_quorum_reason(monmap, "no mon is added")
    mon = place(monmap)
    if mon is not None:
        return Add(mon=mon, monmap=monmap)
    # No host is left. That is reported here only if a faulty mon needs a replacement.
    return _no_replacement_reason(monmap) if len(monmap.members) >= count else None


def _removal(monmap: Monmap, count: int) -> Transition | Reason:
    if len(monmap.voters) == PAIR:
        text = (
            f"2 mons exist and spec.mon.count is {count}; 2 mons are never reduced to 1: a removal "
            "that fails halfway leaves no majority"
        )
        return Reason(code="MonSurplus", message=text)
    to_remove = _mon_to_remove(monmap)
    remaining = monmap.without(to_remove)
    others = {mon.name for mon in remaining.voters}
    # A mon in quorum is removed only if all others are in quorum too. The faults are cleared for
    # the messages, so that they also name faulty mons that are out of quorum.
    if to_remove.name in monmap.quorum and not others <= monmap.quorum:
        return out_of_quorum_reason(replace(monmap, faults={}), "no mon is removed")
    if not remaining.has_majority():
        return out_of_quorum_reason(replace(monmap, faults={}), "no mon is removed")
    surplus_reason = f"{len(monmap.members)} mons exist, {count} wanted"
    return Remove(
        mon=to_remove, reason=monmap.faults.get(to_remove.name, surplus_reason), monmap=monmap
    )


def _mon_to_remove(monmap: Monmap) -> PlacedMon:
    """Return the mon to remove first.

    The order of preference is:
    1. a faulty mon whose zone has just got a new mon
    2. any other faulty mon
    3. a mon that is out of quorum
    4. a mon in maintenance, because it may be switched off at any moment
    5. a mon that shares its host with another mon
    6. the newest mon
    """
    faulty = [mon for mon in monmap.members if mon.name in monmap.faults]
    # Mons are named a, b … z, aa, so the newest has the longest and last name.
    newest = max(monmap.members, key=lambda mon: (len(mon.name), mon.name))
    faulty_in_newest_zone = [mon for mon in faulty if mon.zone and mon.zone == newest.zone]
    candidates = faulty_in_newest_zone or faulty or list(monmap.members)
    hosts = [mon.host for mon in monmap.members]

    def removal_priority(mon: PlacedMon) -> tuple[bool, bool, bool, tuple[int, str]]:
        is_in_maintenance = mon.name in monmap.maintenance_hosts
        shares_host = mon.host is not None and hosts.count(mon.host) > 1
        newness = (len(mon.name), mon.name)
        return mon.name not in monmap.quorum, is_in_maintenance, shares_host, newness

    return max(candidates, key=removal_priority)


def _single_mon_reason(monmap: Monmap) -> Reason | None:
    mon = monmap.members[0]
    text = (
        f"mon.{mon.name} should be replaced ({monmap.faults[mon.name]}), but a single mon "
        "cannot be: raise spec.mon.count to 3 first"
    )
    return Reason(code="MonNotReplaced", message=text, host=mon.host)


def _no_replacement_reason(monmap: Monmap) -> Reason:
    faulty = [f"mon.{name} ({why})" for name, why in list(monmap.faults.items())[:MAX_NAMED_MONS]]
    text = f"no other host may hold a mon in place of {', '.join(faulty)}; add a host"
    return Reason(code="MonNotReplaced", message=text)


def out_of_quorum_reason(monmap: Monmap, consequence: str) -> Reason:
    external = (mon.name for mon in monmap.external if mon.name not in monmap.quorum)
    names = (*monmap.out_of_quorum, *external)
    text = f"{consequence} while {out_of_quorum_text(names, monmap.maintenance_hosts)}"
    return Reason(
        code="MonOutOfQuorum",
        message=text,
        transient=True,
        awaits_maintenance=any(f"mon.{name}" in monmap.stopped_for_maintenance for name in names),
    )


def out_of_quorum_text(names: Sequence[str], maintenance_hosts: Mapping[str, HostName]) -> str:
    """Say that these mons are out of quorum, and what helps.

    While one of them is in maintenance, the failover timeout replaces none of them.
    """
    text = f"{', '.join(f'mon.{name}' for name in names)} is out of quorum"
    hosts = dict.fromkeys(maintenance_hosts[name] for name in names if name in maintenance_hosts)
    if hosts:
        return f"{text}, and {', '.join(hosts)} is in maintenance"
    return f"{text}: bring it back, or let it be replaced"
