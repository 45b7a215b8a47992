"""A lock for work on a cluster. Several owners may claim the lock, but only one can hold it.

Ceph's store cannot compare and write in one step. An owner therefore writes its claim first and
then reads all claims, so that it sees every rival that wrote earlier. Two rivals may both give up
and try again, but they can never both hold the lock. The hosts' clocks decide when a claim ends.
These clocks must agree anyway, because mons need that.
"""

from __future__ import annotations

import json
import random
from dataclasses import asdict, dataclass, replace
from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping

SKEW_SECONDS = 2.0
_ASKING_SECONDS = 10.0
_TRIES = 5
_PAUSE_SECONDS = 0.4


@dataclass(frozen=True)
class Claim:
    """An owner's claim to the lock.

    `id` identifies the owner, and `owner` describes the owner to people. The claim lasts for
    `seconds`, until the time `expires`. `held` is false while the owner only asks for the lock, and
    true when the owner holds the lock.
    """

    owner: str
    id: str
    seconds: float
    expires: float
    held: bool = True

    def text(self) -> str:
        return json.dumps(asdict(self))


class Store(Protocol):
    """A place that stores claims by their id.

    A read must show all claims that were written before. Otherwise two owners could get the lock.
    """

    def claims(self) -> Mapping[str, Claim]: ...

    def put(self, claim: Claim) -> None: ...

    def remove(self, claim_id: str) -> None: ...


def parsed(text: str) -> Claim | None:
    """Read a claim from its text. Give None if the text is not a claim."""
    try:
        found = json.loads(text)
        return Claim(
            owner=str(found["owner"]),
            id=str(found["id"]),
            seconds=float(found["seconds"]),
            expires=float(found["expires"]),
            held=bool(found["held"]),
        )
    except (ValueError, TypeError, KeyError):
        return None


def seconds_left(claim: Claim, now: float) -> float:
    """Say for how many seconds others must still respect a claim.

    Give 0 if the claim has ended, or if the clock was set back since the claim was written.
    """
    left = claim.expires + SKEW_SECONDS - now
    return left if 0.0 < left <= claim.seconds + 2 * SKEW_SECONDS else 0.0


def rival(claims: Iterable[Claim], own_id: str, now: float) -> Claim | None:
    """Find the claim of another owner that blocks us. Give None if no claim blocks us.

    If several claims block us, prefer a claim that holds the lock, and then the claim that ends
    last.
    """
    others = [one for one in claims if one.id != own_id and seconds_left(one, now)]
    return max(others, key=lambda one: (one.held, one.expires), default=None)


def shown(claim: Claim, now: float) -> dict[str, object]:
    return {
        "owner": claim.owner,
        "id": claim.id,
        "seconds_left": round(seconds_left(claim, now), 1),
    }


def take(
    store: Store, mine: Claim, clock: Callable[[], float], pause: Callable[[float], None]
) -> Claim | None:
    """Try to take the lock for `mine.seconds`.

    Give None after a success, or else the claim that blocks us. If a rival asks for the lock at the
    same time, both wait for a short random time and try again.
    """
    for attempt in range(1, _TRIES + 1):
        found = _attempt(store, mine, clock)
        if found is None or found.held:
            return found
        pause(random.uniform(0.1, 1.0) * attempt * _PAUSE_SECONDS)  # noqa: S311 - no secret
    return found


def _attempt(store: Store, mine: Claim, clock: Callable[[], float]) -> Claim | None:
    seen = store.claims()
    before = seen.get(mine.id)
    held = before if before and before.held else None
    found = _in_the_way(seen, mine.id, clock(), held)
    if found:
        return found
    store.put(_lasting(mine, clock(), held=_lives(held, clock())))
    seen = store.claims()
    found = _in_the_way(seen, mine.id, clock(), held)
    if found:
        store.remove(mine.id)
        return found
    if mine.id not in seen:
        return _attempt(store, mine, clock)  # a rival has removed our claim as expired
    if not seen[mine.id].held:
        store.put(_lasting(mine, clock(), held=True))
    for other in seen.values():
        if other.id != mine.id and not seconds_left(other, clock()):
            store.remove(other.id)
    return None


def _in_the_way(
    seen: Mapping[str, Claim], own_id: str, now: float, held: Claim | None
) -> Claim | None:
    """Find the claim that blocks ours.

    While we hold the lock, claims that only ask for the lock don't count, because their owners see
    our claim and wait.
    """
    others = [one for one in seen.values() if one.held or not _lives(held, now)]
    return rival(others, own_id, now)


def _lives(held: Claim | None, now: float) -> bool:
    """Say whether we still hold the lock.

    Others respect our claim a little longer than we do, because the hosts' clocks may differ.
    """
    return held is not None and 0.0 < held.expires - now <= held.seconds + SKEW_SECONDS


def _lasting(mine: Claim, now: float, *, held: bool) -> Claim:
    seconds = mine.seconds if held else min(mine.seconds, _ASKING_SECONDS)
    return replace(mine, seconds=seconds, expires=now + seconds, held=held)
