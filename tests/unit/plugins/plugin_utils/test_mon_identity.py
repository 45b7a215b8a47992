"""Test how the filter `mon_identity` chooses a cluster's fsid and keys, and what it refuses.

In a host's report, `formed` says that a mon there has been in a quorum, and `offer` has newly
generated values. `despite` lists the other clusters that may exist on the hosts; it is None if the
orchestrator has already asked the user.
"""

from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.plugin_utils.mon_identity import (
    mon_identity,
)

OUR_FSID = "0a1b2c3d-1111-4222-8333-444455556666"
FOREIGN_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
REPORT: dict[str, Any] = {
    "fsid": "",
    "mons": [],
    "formed": False,
    "osd_fsids": [],
    "mon_key": "",
    "admin_key": "",
    "offer": {"fsid": OUR_FSID, "mon_key": "k", "admin_key": "k"},
}
REFUSED = (
    f"another Ceph cluster is on these hosts: {FOREIGN_FSID}. To make a new one anyway, list it in "
    "mon_new_cluster_despite"
)
FORMED = {"fsid": FOREIGN_FSID, "formed": True, "mon_key": "mon", "admin_key": "admin"}


def run_identity_filter(report, user_values=None, hosts="ab", **options):
    """Run the filter for mons on `hosts`. Host a is blank, b has the report, c is unreachable."""
    answers = [("a", REPORT), ("b", REPORT | report), ("c", {"unreachable": True})]
    return mon_identity(answers, [{"host": host} for host in hosts], user_values or {}, **options)


@pytest.mark.parametrize(
    ("report", "despite", "problems"),
    [
        ({}, [], []),
        ({"other_clusters": [FOREIGN_FSID]}, [], [REFUSED]),
        ({"osd_fsids": [FOREIGN_FSID]}, [], [REFUSED]),
        ({"osd_fsids": [FOREIGN_FSID]}, [FOREIGN_FSID], []),
        ({"osd_fsids": [FOREIGN_FSID]}, None, []),
        ({"other_clusters": [FOREIGN_FSID], "fsid": FOREIGN_FSID}, [], [REFUSED]),
        ({"osd_fsids": [FOREIGN_FSID], "fsid": OUR_FSID}, [], []),
    ],
)
def test_a_playbook_run_by_hand_makes_no_second_cluster(report, despite, problems):
    assert run_identity_filter(report, despite=despite)["problems"] == problems


@pytest.mark.parametrize(
    ("report", "options", "expected_text"),
    [
        ({}, {"hosts": ""}, "no mons are named"),
        ({}, {"hosts": "abc"}, "these gave none: c"),
        (FORMED, {"new": True}, "refused to make a new cluster"),
        (
            {"osd_fsids": [FOREIGN_FSID]},
            {"user_values": {"fsid": FOREIGN_FSID.upper()}},
            "refused to make new keys",
        ),
        (FORMED, {"user_values": {"fsid": OUR_FSID}}, "no reachable mon host has the keys"),
    ],
)
def test_refusals(report, options, expected_text):
    (problem,) = run_identity_filter(report, **options)["problems"]
    assert expected_text in problem


def test_keys_come_from_the_hosts_then_from_the_user_then_from_the_offer():
    user_values = {"mon_key": "given"}
    chosen = [
        run_identity_filter(FORMED, user_values),
        run_identity_filter({}, user_values),
        run_identity_filter({}),
    ]
    assert [choice["mon_key"] for choice in chosen] == ["mon", "given", "k"]


def test_what_nobody_knows_is_left_out():
    assert set(mon_identity([], [], {"fsid": "", "mon_key": ""})) == {"new", "seed", "problems"}
