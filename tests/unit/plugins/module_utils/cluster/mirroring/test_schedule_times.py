"""A schedule's start is given as the release of Ceph wants it.

BARE is a start time without a date.
"""

import errno
from unittest import mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.mirroring import (
    mirror_pools,
)

BARE = "14:00:00-05:00"


@pytest.mark.parametrize("accepted", [BARE, f"1970-01-01T{BARE}"], ids=["Ceph 20", "Ceph 21"])
def test_a_time_gets_a_date_if_ceph_needs_one(accepted):
    added = []

    def change_via_mgr(_prefix, *, start_time, **_others):
        if start_time != accepted:
            raise CephError(errno.EINVAL, "Invalid start time")
        added.append(start_time)

    session = mock.Mock(change_via_mgr=change_via_mgr, ask_mgr=lambda *_words, **_named: {})
    mirroring = mirror_pools.Mirroring(session, "images", mock.Mock())
    mirroring._add_schedules([{"interval": "24h", "start": BARE}], ())
    assert added == [accepted]
