"""Test the count of the PGs that serve no client."""

from unittest import mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.pool import stopped_pgs

TABLE = b"""\
PG    OBJECTS  DEGRADED  STATE                       UP     ACTING
 2.0        3         6  undersized+degraded+peered  [0]p0   [0]p0
 2.a        0         0           undersized+peered  [1]p1   [1]p1
11.1f       0         0                        down  [1]p1   [1]p1

* NOTE: Omap statistics are gathered during deep scrub and may be inaccurate soon afterwards.
"""


@pytest.mark.parametrize(
    ("state", "has_mgr", "expected"),
    [
        ("active+clean", True, {}),
        ("active+undersized+degraded", True, {}),
        ("peering", True, {}),
        ("undersized+peered", True, {"2": 2, "11": 1}),
        ("stale+active+clean", True, {"2": 2, "11": 1}),
        ("active+clean", False, None),
    ],
)
def test_the_mgr_is_asked_only_if_the_status_shows_stopped_pgs(state, has_mgr, expected):
    client = mock.Mock(**{"read_bytes.return_value": TABLE})
    status = {"pgmap": {"pgs_by_state": [{"state_name": state, "count": 3}]}}
    assert stopped_pgs.query(client, status, {"available": has_mgr}) == expected
    assert client.read_bytes.called == bool(expected)
