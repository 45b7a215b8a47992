"""The causes of health checks that are known, and that pass without a repair.

An edit is a function from facts to facts. An empty cause means that none is known.
"""

import pytest

from orchestrator.model.facts import Filesystem
from orchestrator.planning.upgrades import passing_causes
from tests.fakes import gate_cases as cases


def eviction_edits(name):
    """Return the edits that cordon the node store-b and take away the pod of this daemon."""
    return [
        cases.run_as_pods,
        cases.cordon("b"),
        cases.set_daemon_fields(name, running_seconds=-1.0),
    ]


def mds_in(state):
    """Return the edits that give the cluster a filesystem whose MDS is in this state."""
    return [
        cases.set_ceph_state(filesystems=(Filesystem(name="files", mds_states={"files-a": state}),))
    ]


@pytest.mark.parametrize(
    ("check", "edits", "cause"),
    [
        ("MON_DOWN (1/3 mons down)", eviction_edits("mon.b"), "store-b is drained"),
        ("MON_DOWN", [cases.start_maintenance("c")], "store-c is in maintenance"),
        ("MON_DOWN", eviction_edits("osd.1"), ""),
        ("PG_AVAILABILITY", eviction_edits("osd.1"), "store-b is drained"),
        (
            "PG_AVAILABILITY",
            [cases.set_pg_states("remapped+peering")],
            "placement groups peer or recover",
        ),
        ("PG_AVAILABILITY", [cases.set_pg_states("incomplete")], ""),
        ("FS_DEGRADED", mds_in("up:reconnect"), "mds.files-a takes over (up:reconnect)"),
        ("FS_DEGRADED", mds_in("up:standby-replay"), ""),
        ("OSD_FULL", eviction_edits("osd.1"), ""),
    ],
)
def test_a_check_has_only_a_cause_that_explains_it(check, edits, cause):
    facts = cases.make_facts()
    for edit in edits:
        facts = edit(facts)
    assert passing_causes.health_check_cause(check, facts) == cause
