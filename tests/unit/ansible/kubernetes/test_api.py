"""Creating a Job waits until an old Job of the same name is gone.

`Server.asked` counts the tries.
"""

import pytest
from kubernetes.client.exceptions import ApiException

from orchestrator.ansible.kubernetes import api
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import translate_errors

JOB = {"metadata": {"name": "prepare"}}


class Server:
    """A fake API server that answers the first requests with "the Job already exists"."""

    def __init__(self, conflicts: int, status: int = 409) -> None:
        self.conflicts, self.status, self.asked = conflicts, status, 0

    def create(self, kind, body):
        assert (kind.name, body["metadata"]["namespace"]) == ("Job", "rook-ceph")
        self.asked += 1
        if self.asked <= self.conflicts:
            with translate_errors("cannot create Job"):
                raise ApiException(status=self.status, reason="AlreadyExists")
        return {"metadata": {"uid": "u1"}}


@pytest.fixture(autouse=True)
def _impatient(monkeypatch):
    """Remove the pause between tries."""
    monkeypatch.setattr(api, "PAUSE_SECONDS", 0.0)


def test_a_job_waits_for_one_of_its_name_to_go():
    server = Server(conflicts=2)

    assert api.Api(server, "rook-ceph").create_job(JOB, 5.0) == {"metadata": {"uid": "u1"}}
    assert server.asked == 3


def test_a_cancel_ends_the_wait_for_an_old_job():
    server = Server(conflicts=9)

    with pytest.raises(StoreError, match="409 AlreadyExists"):
        api.Api(server, "rook-ceph").create_job(JOB, 900.0, lambda: server.asked == 2)

    assert server.asked == 2


@pytest.mark.parametrize(("status", "seconds", "asked"), [(409, -1.0, 1), (403, 5.0, 1)])
def test_a_job_that_stays_and_other_errors_are_reported(status, seconds, asked):
    server = Server(conflicts=9, status=status)

    with pytest.raises(StoreError, match=f"{status} AlreadyExists"):
        api.Api(server, "rook-ceph").create_job(JOB, seconds)

    assert server.asked == asked
