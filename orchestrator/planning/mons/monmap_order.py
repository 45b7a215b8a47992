"""Decides in which order mons are added and removed, so that there is always a majority.

- Only one mon is added or removed at a time.
- To replace a mon, we first add the new mon, and then remove the old mon.
- A mon is removed only if the remaining mons still have a quorum.
- We never go from 2 mons to 1. That removal needs the votes of both mons, so Ceph would hang
  if the leaving mon failed to vote.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace

from orchestrator.model.plan import PlacedMon, Reason

PAIR = 2
SHOWN = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class Monmap:
    """The members of the monmap, and which of them are in quorum.

    `faults` says why a member must be replaced.
    """

    members: tuple[PlacedMon, ...]
    quorum: frozenset[str]
    faults: Mapping[str, str]

    @property
    def good(self) -> tuple[PlacedMon, ...]:
        return tuple(mon for mon in self.members if mon.name not in self.faults)

    @property
    def outside(self) -> tuple[str, ...]:
        """Names of mons that should stay in the monmap, but are not in quorum."""
        return tuple(mon.name for mon in self.good if mon.name not in self.quorum)

    def has_majority(self) -> bool:
        present = sum(mon.name in self.quorum for mon in self.members)
        return 2 * present > len(self.members)

    def with_(self, mon: PlacedMon) -> "Monmap":
        return replace(self, members=(*self.members, mon), quorum=self.quorum | {mon.name})

    def without(self, mon: PlacedMon) -> "Monmap":
        members = tuple(member for member in self.members if member.name != mon.name)
        return replace(self, members=members, quorum=self.quorum - {mon.name})


@dataclass(frozen=True, slots=True, kw_only=True)
class Add:
    """A monmap change that adds a mon.

    The field `seats` describes the monmap and its quorum, as they are before this change.
    """

    mon: PlacedMon
    seats: Monmap


@dataclass(frozen=True, slots=True, kw_only=True)
class Remove:
    """A monmap change that removes a mon. After that, the mon's daemon is stopped."""

    mon: PlacedMon
    reason: str
    seats: Monmap


Transition = Add | Remove
Place = Callable[[Monmap], PlacedMon | None]
"""A function that chooses the host of the next mon. It returns None if no host is left."""


def transitions(seats: Monmap, count: int, place: Place) -> Iterator[Transition | Reason]:
    """Yield the monmap changes, in order, that lead to the desired number of healthy mons.

    If that is impossible, the last item is the reason.
    """
    while True:
        transition = _next_transition(seats, count, place)
        if transition is None:
            return
        yield transition
        match transition:
            case Reason():
                return
            case Add():
                seats = seats.with_(transition.mon)
            case Remove():
                seats = seats.without(transition.mon)


def _next_transition(seats: Monmap, count: int, place: Place) -> Transition | Reason | None:
    if len(seats.members) > count:
        return _removal(seats, count)
    if len(seats.good) < count:
        return _addition(seats, count, place)
    return None


def _addition(seats: Monmap, count: int, place: Place) -> Transition | Reason | None:
    if len(seats.members) == 1 and count == 1:
        return _single_mon_reason(seats)
    if seats.outside:
        return out_of_quorum_reason(seats, "no mon is added")
    mon = place(seats)
    if mon is not None:
        return Add(mon=mon, seats=seats)
    return _no_replacement_reason(seats) if len(seats.members) >= count else None


def _removal(seats: Monmap, count: int) -> Transition | Reason:
    if len(seats.members) == PAIR:
        text = (
            f"2 mons exist and spec.mon.count is {count}; 2 mons are never reduced to 1: a removal "
            "that fails halfway leaves no majority"
        )
        return Reason(code="MonSurplus", message=text)
    victim = _mon_to_remove(seats)
    remaining = seats.without(victim)
    others = {mon.name for mon in remaining.members}
    if victim.name in seats.quorum and not others <= seats.quorum:
        return out_of_quorum_reason(replace(seats, faults={}), "no mon is removed")
    if not remaining.has_majority():
        return out_of_quorum_reason(replace(seats, faults={}), "no mon is removed")
    surplus = f"{len(seats.members)} mons exist, {count} wanted"
    return Remove(mon=victim, reason=seats.faults.get(victim.name, surplus), seats=seats)


def _mon_to_remove(seats: Monmap) -> PlacedMon:
    """Return the mon to remove first.

    The order of preference is:
    1. a faulty mon whose zone has just got a new mon
    2. any other faulty mon
    3. a mon that is out of quorum
    4. a mon that shares its host with another mon
    5. the newest mon
    """
    faulty = [mon for mon in seats.members if mon.name in seats.faults]
    newest = max(seats.members, key=lambda mon: (len(mon.name), mon.name))
    replaced = [mon for mon in faulty if mon.zone and mon.zone == newest.zone]
    candidates = replaced or faulty or list(seats.members)
    hosts = [mon.host for mon in seats.members]

    def order(mon: PlacedMon) -> tuple[bool, bool, tuple[int, str]]:
        shares = mon.host is not None and hosts.count(mon.host) > 1
        return mon.name not in seats.quorum, shares, (len(mon.name), mon.name)

    return max(candidates, key=order)


def _single_mon_reason(seats: Monmap) -> Reason | None:
    mon = seats.members[0]
    text = (
        f"mon.{mon.name} should be replaced ({seats.faults[mon.name]}), but a single mon "
        "cannot be: raise spec.mon.count to 3 first"
    )
    return Reason(code="MonNotReplaced", message=text, host=mon.host)


def _no_replacement_reason(seats: Monmap) -> Reason:
    faulty = [f"mon.{name} ({why})" for name, why in list(seats.faults.items())[:SHOWN]]
    text = f"no other host may hold a mon in place of {', '.join(faulty)}; add a host"
    return Reason(code="MonNotReplaced", message=text)


def out_of_quorum_reason(seats: Monmap, consequence: str) -> Reason:
    names = ", ".join(f"mon.{name}" for name in seats.outside)
    text = f"{consequence} while {names} is out of quorum: bring it back, or let it be replaced"
    return Reason(code="MonOutOfQuorum", message=text, transient=True)
