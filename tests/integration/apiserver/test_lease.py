"""Only the operator that holds the Lease does any work, even after its machine was suspended.

`confirm()` takes or renews the Lease, and returns whether this operator holds it. `LeaseTiming` are
in seconds after the last renewal: the holder stops at `deadline`, and another may take over after
`duration`. `SHORT_LEASE_TIMES` has a duration of 6 seconds. `site` is the test's namespace.
"""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest

from orchestrator.controller.process.lease import NAME, Lease, LeaseTiming, is_abandoned
from orchestrator.stores.kubernetes.connection import LEASE
from tests.integration.apiserver.site import SHORT_LEASE_TIMES, Site
from tests.waiting import eventually

LONG = LeaseTiming(duration=600, deadline=500, retry=2)


@dataclass
class Clock:
    """A clock that only the test advances."""

    now: float = 1000.0

    def __call__(self) -> float:
        return self.now


def lease(
    site: Site, identity: str, clock: Clock | None = None, times: LeaseTiming = LONG
) -> Lease:
    return Lease(site.connection, site.namespace, identity, times=times, clock=clock or Clock())


def test_the_first_takes_it_and_the_second_waits(site: Site) -> None:
    first, second = lease(site, "a"), lease(site, "b")

    assert first.confirm()
    assert not second.confirm()
    assert (first.is_held, second.is_held) == (True, False)
    assert second.holder() == "a"


def test_a_released_lease_is_taken_at_once(site: Site) -> None:
    first, second = lease(site, "a"), lease(site, "b")
    first.confirm()
    second.confirm()
    first.release()

    assert not first.is_held
    assert first.holder() == ""
    assert second.confirm()
    assert second.holder() == "b"


def test_a_released_or_old_lease_shows_that_no_operator_works(site: Site) -> None:
    held, now = lease(site, "a"), datetime.now(UTC)
    abandoned = partial(is_abandoned, held.connection, held.namespace)
    assert not abandoned(now)  # there is no Lease, perhaps because the namespace is wrong
    assert held.confirm()
    assert (abandoned(now), abandoned(now + timedelta(hours=1))) == (False, True)
    held.release()
    assert abandoned(now)


def test_only_the_holder_can_release_it(site: Site) -> None:
    first, second = lease(site, "a"), lease(site, "b")
    first.confirm()
    second.release()

    assert first.holder() == "a"


def test_a_holder_that_slept_too_long_has_lost_it(site: Site) -> None:
    clock = Clock()
    sleeper = lease(site, "a", clock, SHORT_LEASE_TIMES)
    assert sleeper.confirm()
    other = lease(site, "b", times=SHORT_LEASE_TIMES)
    eventually(other.confirm)
    clock.now += 40

    assert not sleeper.is_held
    assert not sleeper.confirm()
    assert other.holder() == "b"
    sleeper.release()
    assert other.confirm()


def test_a_holder_that_cannot_renew_it_keeps_it_until_the_deadline(site: Site) -> None:
    clock = Clock()
    holder = lease(site, "a", clock, LeaseTiming(duration=30, deadline=20, retry=2))
    holder.confirm()
    holder._election.election_config.lock.api_instance = Away()
    clock.now += 19
    assert holder.confirm()
    clock.now += 2
    assert not holder.confirm()
    assert not holder.is_held


class Away:
    """An API server that does not answer."""

    def __getattr__(self, name: str) -> object:
        raise OSError("connection refused")


def test_a_holder_that_is_renewed_goes_on_holding_it(site: Site) -> None:
    clock = Clock()
    holder = lease(site, "a", clock)
    holder.confirm()
    clock.now += 400
    assert holder.confirm()
    clock.now += 400

    assert holder.is_held


@pytest.mark.parametrize("identity", ["pod-1", "host_3f2"])
def test_the_lease_is_one_that_kubectl_understands(site: Site, identity: str) -> None:
    lease(site, identity).confirm()
    stored_lease = site.connection.get(LEASE, site.namespace, NAME)

    assert stored_lease is not None
    assert stored_lease["spec"]["holderIdentity"] == identity
    assert stored_lease["spec"]["leaseDurationSeconds"] == 600
    assert stored_lease["spec"]["renewTime"]
