"""A list of the tenants' resources goes on between passes, and is never used when it is old.

`fetch(call, seconds)` waits that long for the list (None: without a limit). `is_stale` says that
the last `fetch` failed, or used a request that an earlier pass had started.
"""

import threading
from itertools import count

import pytest

from orchestrator.controller.resources import tenant_reads
from orchestrator.controller.resources.tenant_reads import ListTimeoutError, TenantReads
from orchestrator.stores import StoreError
from tests.waiting import eventually


def late_reads():
    """Return a TenantReads whose first request timed out twice and may now end, and its function.

    The function returns 1 for the first request, 2 for the second, and so on.
    """
    reads, answered, numbers = TenantReads(), threading.Event(), count(1)

    def listing():
        answered.wait()
        return next(numbers)

    for _ in range(2):
        with pytest.raises(ListTimeoutError):
            reads.fetch(listing, 0)
    answered.set()
    return reads, listing


def test_a_late_list_serves_one_later_pass():
    reads, listing = late_reads()

    assert (reads.fetch(listing, None), reads.is_stale) == (1, True)
    assert (reads.fetch(listing, None), reads.is_stale) == (2, False)


def test_a_list_that_has_waited_too_long_is_made_again(monkeypatch):
    monkeypatch.setattr(tenant_reads, "FRESH_SECONDS", 0)
    reads, listing = late_reads()
    eventually(lambda: reads._read.is_stale)

    assert reads.fetch(listing, None) == 2


def test_a_failed_list_is_not_kept():
    def failing():
        raise StoreError("500")

    reads = TenantReads()
    with pytest.raises(StoreError, match="500"):
        reads.fetch(failing, None)

    assert (reads.is_stale, reads.fetch(dict, None)) == (True, {})
