"""Test the Lease when the API server doesn't answer, or the answer is not a Lease.

`confirm()` tries to acquire or renew the Lease, and returns whether it is held.
"""

from types import SimpleNamespace

import pytest
from kubernetes import client
from kubernetes.client.exceptions import ApiException

from orchestrator.controller.process.lease import Lease, LeaseTiming


@pytest.fixture
def lease():
    return Lease(SimpleNamespace(api=None), "ns", "me", clock=lambda: 100.0)


def raising(error):
    """Return a function that raises the error."""

    def tried(*_arguments):
        raise error

    return tried


ERRORS = [
    AttributeError("'str' object has no attribute 'spec'"),
    ValueError("Failed to parse time string"),
    ApiException(status=503),
    OSError("refused"),
]


@pytest.mark.parametrize("error", ERRORS)
def test_an_answer_that_is_no_lease_is_a_failed_attempt(lease, error):
    lease._election.try_acquire_or_renew = raising(error)
    assert lease.confirm() is False

    lease._election.try_acquire_or_renew = lambda: True
    assert lease.confirm() is True


@pytest.mark.parametrize("error", ERRORS)
def test_after_a_failed_release_it_is_not_held_any_more(lease, error):
    lease._election.try_acquire_or_renew = lambda: True
    assert lease.confirm() is True
    lease._election.election_config.lock.get = raising(error)
    lease.release()

    assert lease.is_held is False


@pytest.mark.parametrize(("deadline", "seconds"), [(20, 10), (4, 5.0)])
def test_it_is_asked_for_twice_before_a_deadline(monkeypatch, deadline, seconds):
    """A request times out after half of the deadline, but not in less than five seconds."""
    requests = []

    def read(_self, name, namespace, **more):
        requests.append((name, namespace, more))
        raise ApiException(status=503)

    monkeypatch.setattr(client.CoordinationV1Api, "read_namespaced_lease", read)
    times = LeaseTiming(duration=30, deadline=deadline, retry=3)
    timed_lease = Lease(SimpleNamespace(api=None), "ns", "me", times=times)

    assert timed_lease.confirm() is False
    assert requests == [("ceph-orchestrator", "ns", {"_request_timeout": seconds})]
