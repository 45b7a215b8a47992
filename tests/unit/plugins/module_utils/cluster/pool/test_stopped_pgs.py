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
    assert stopped_pgs.query(client, status, {"available": has_mgr}, None) == expected
    assert client.read_bytes.called == bool(expected)


@pytest.mark.parametrize(
    ("state", "acting", "is_stopped"),
    [
        ("stale+active+clean", "0,1,2", False),
        ("stale+active+undersized", "0,NONE,1", False),
        ("stale+active+clean", "0", True),
        ("stale+active+undersized", "0,3", True),
        ("stale+undersized+peered", "0,1", True),
    ],
)
def test_a_stale_pg_has_stopped_unless_another_of_its_osds_takes_over(state, acting, is_stopped):
    row = f"2.1f  3  0  {state}  5m  [1,2]p1  [{acting}]p0  2027-01-08T06:59:13"
    client = mock.Mock(**{"read_bytes.return_value": row.encode()})
    status = {"pgmap": {"pgs_by_state": [{"state_name": state, "count": 1}]}}
    osd_map = {"osds": [{"osd": osd, "up": int(osd in {1, 2})} for osd in range(4)]}

    counts = stopped_pgs.query(client, status, {"available": True}, osd_map)

    assert counts == ({"2": 1} if is_stopped else {})
