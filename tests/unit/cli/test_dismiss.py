"""`dismiss` removes notes and unreadable requests, and nothing else.

`intents` is what the mons store of requests and notes, by key; None means that it could not
be read. In `STORED_REQUESTS`, store-a has a valid request, store-b one with an unknown goal, and
`lost/a/b` is the note behind the code NewAndEmpty.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import stored_requests

from orchestrator.workstation.procedures import BlockedError, dismissal
from tests.fakes.retirement import three_host_facts, with_ceph_state

STORED_REQUESTS = {
    "host/store-a": {"goal": "maintenance", "host": "store-a"},
    "host/store-b": {"goal": "z"},
    "lost/a/b": {},
}


def dismissed_keys(name, **state):
    """Return the keys that `dismiss NAME` would remove. `state` replaces fields of Ceph's state."""
    facts = with_ceph_state(three_host_facts(), **state)
    return dismissal.store_keys(facts, facts.cluster, name)


def test_notes_and_unreadable_requests_go():
    assert dismissed_keys("NewAndEmpty", intents=STORED_REQUESTS) == ["lost/a/b"]
    assert dismissed_keys("host/store-b", intents=STORED_REQUESTS) == ["host/store-b"]


@pytest.mark.parametrize("stored", [STORED_REQUESTS, None])
def test_a_request_that_may_be_in_use_stays(stored):
    with pytest.raises(BlockedError):
        dismissed_keys("host/store-a", intents=stored)


def test_a_record_that_is_no_json_goes_by_the_name_in_its_error():
    with pytest.raises(ValueError, match="`orchestrator dismiss osd/3`") as error:
        stored_requests.parse({f"{stored_requests.PREFIX}osd/3": "{"})
    assert dismissed_keys("osd/3", intents=None, errors=(str(error.value),)) == ["osd/3"]
