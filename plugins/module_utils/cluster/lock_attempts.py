"""Implements the lock that lets only one run at a time work on a cluster.

A claim (class `LockAttempt`) asks for the lock, and is either pending or granted. Ceph's config-key
store has no compare-and-swap, so each run first writes its own claim and then reads all claims. If
two runs compete, at least one sees the other's claim and withdraws. So two runs never hold the lock
together.

Each claim has an expiry time, so the hosts' clocks must be synchronized. The mons need
synchronized clocks anyway.
"""

from __future__ import annotations

import json
import random
from dataclasses import asdict, dataclass, replace
from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping

# How far the clocks of two hosts may differ.
SKEW_SECONDS = 2.0
_PENDING_CLAIM_SECONDS = 10.0
_TRIES = 5
_PAUSE_SECONDS = 0.4


@dataclass(frozen=True)
class LockAttempt:
    """A pending or granted claim on the cluster lock.

    - `owner`: a description of the run that wants the lock, for messages
    - `id`: the id of that owner
    - `seconds`: how long the claim is valid
    - `expires`: when the claim expires
    - `held`: whether the lock was granted
    """

    owner: str
    id: str
    seconds: float
    expires: float
    held: bool = True

    def text(self) -> str:
        return json.dumps(asdict(self))


class Store(Protocol):
    """Storage for claims, indexed by their id.

    A read must show all claims that were written before. Otherwise two owners could get the lock.
    """

    def claims(self) -> Mapping[str, LockAttempt]: ...

    def put(self, claim: LockAttempt) -> None: ...

    def remove(self, claim_id: str) -> None: ...


def parse_attempt(text: str) -> LockAttempt | None:
    """Parse a claim from JSON. Return None if the text is not a valid claim."""
    try:
        fields = json.loads(text)
        return LockAttempt(
            owner=str(fields["owner"]),
            id=str(fields["id"]),
            seconds=float(fields["seconds"]),
            expires=float(fields["expires"]),
            held=bool(fields["held"]),
        )
    except (ArithmeticError, ValueError, TypeError, KeyError):
        return None


def seconds_left(claim: LockAttempt, now: float) -> float:
    """Return how many more seconds other runs must wait because of a claim.

    Return 0 if the claim has expired. Also return 0 if it ends too far in the future, which
    means that the clock was set back.
    """
    left = claim.expires + SKEW_SECONDS - now
    return left if 0.0 < left <= claim.seconds + 2 * SKEW_SECONDS else 0.0


def find_competing_claim(
    claims: Iterable[LockAttempt], own_id: str, now: float
) -> LockAttempt | None:
    """Return another owner's unexpired claim, or None if there is none.

    If there are several, prefer a granted claim, and then the claim that expires last.
    """
    others = [claim for claim in claims if claim.id != own_id and seconds_left(claim, now)]
    return max(others, key=lambda claim: (claim.held, claim.expires), default=None)


def describe_claim(claim: LockAttempt, now: float) -> dict[str, object]:
    return {
        "owner": claim.owner,
        "id": claim.id,
        "seconds_left": round(seconds_left(claim, now), 1),
    }


def acquire_lock(
    store: Store, own_claim: LockAttempt, clock: Callable[[], float], sleep: Callable[[float], None]
) -> LockAttempt | None:
    """Try to acquire the cluster lock for the requested duration.

    Return None on success. Otherwise return the claim that blocks us. If two owners claim the lock
    at the same time, both wait for a short random time and try again.
    """
    for try_number in range(1, _TRIES + 1):
        rival = _try_acquire(store, own_claim, clock)
        if rival is None or rival.held:
            return rival
        sleep(random.uniform(0.1, 1.0) * try_number * _PAUSE_SECONDS)  # noqa: S311 - no secret
    return rival


def _try_acquire(
    store: Store, own_claim: LockAttempt, clock: Callable[[], float]
) -> LockAttempt | None:
    """Try once to acquire or renew the lock. Return the blocking claim, or None.

    Write our claim, read all claims again, and withdraw ours if there is a rival. On success, mark
    our claim as granted and delete the expired claims of others.
    """
    claims = store.claims()
    previous_claim = claims.get(own_claim.id)
    granted_claim = previous_claim if previous_claim and previous_claim.held else None
    rival = _blocking_claim(claims, own_claim.id, clock(), granted_claim)
    if rival:
        return rival
    store.put(
        _claim_with_expiry(own_claim, clock(), granted=_is_lock_valid(granted_claim, clock()))
    )
    claims = store.claims()
    rival = _blocking_claim(claims, own_claim.id, clock(), granted_claim)
    if rival:
        store.remove(own_claim.id)
        return rival
    if own_claim.id not in claims:
        return _try_acquire(store, own_claim, clock)  # a rival has removed our claim as expired
    if not claims[own_claim.id].held:
        store.put(_claim_with_expiry(own_claim, clock(), granted=True))
    for other in claims.values():
        if other.id != own_claim.id and not seconds_left(other, clock()):
            store.remove(other.id)
    return None


def _blocking_claim(
    claims: Mapping[str, LockAttempt], own_id: str, now: float, granted_claim: LockAttempt | None
) -> LockAttempt | None:
    """Return another run's claim that we must wait for, or None if there is none.

    If we already hold the lock (`granted_claim`), ignore the claims that are still pending.
    """
    candidates = list(claims.values())
    if _is_lock_valid(granted_claim, now):
        candidates = [claim for claim in candidates if claim.held]
    return find_competing_claim(candidates, own_id, now)


def _is_lock_valid(granted_claim: LockAttempt | None, now: float) -> bool:
    """Return whether we hold the cluster lock and it has not expired.

    After it expires, other runs still wait a little before they take the lock, because the
    hosts' clocks may differ.
    """
    return (
        granted_claim is not None
        and 0.0 < granted_claim.expires - now <= granted_claim.seconds + SKEW_SECONDS
    )


def _claim_with_expiry(own_claim: LockAttempt, now: float, *, granted: bool) -> LockAttempt:
    seconds = own_claim.seconds if granted else min(own_claim.seconds, _PENDING_CLAIM_SECONDS)
    return replace(own_claim, seconds=seconds, expires=now + seconds, held=granted)
