"""Test how the module waits for upgraded daemons, and until the next OSDs may stop.

The result has `waited` only if the module succeeded.
"""

import errno

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import upgrade_checks
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_upgrade_info

from tests.fakes.pg_maps import maps_with_pgs


def ceph_answers(version="20.2.4", *, joined=True):
    """Return Ceph's answers if mon.a, mgr.a and osd.0 have this version and are up (`joined`)."""
    metadata = {"name": "a", "ceph_version_short": version}
    other = {"name": "b", "ceph_version_short": "20.2.4"}
    return {
        "mon metadata": [metadata, other],
        "mgr metadata": [metadata, other],
        "osd metadata": metadata,
        "quorum_status": {"election_epoch": 8, "quorum_names": ["a"] * joined},
        "mgr dump": {"active_name": "a", "active_gid": 4, "standbys": [], "available": joined},
        "osd dump": {"osds": [{"osd": 0, "up": joined, "up_from": 30}]},
    }


@pytest.mark.parametrize("daemon", ["mon.a", "mgr.a", "osd.0"])
@pytest.mark.parametrize(
    ("version", "joined", "back"),
    [("20.2.4-1.el9", True, True), ("20.2.4", False, False), ("18.2.7", True, False)],
)
def test_only_a_working_new_process_counts(run_module, ceph, daemon, *, version, joined, back):
    ceph.answers.update(ceph_answers(version, joined=joined))
    result = run_module(ceph_upgrade_info, daemons=[daemon], version="20.2.4", wait=0)
    assert ("waited" in result) is back
    assert back or f"{daemon} has not joined" in result["msg"]


def test_each_round_of_a_wait_reads_the_osd_map_once(ceph):
    ceph.answers |= ceph_answers() | maps_with_pgs(osds_per_host=12).answers
    restarted = [f"osd.{osd}" for osd in range(12)]
    assert upgrade_checks.why_not_rejoined(ceph, restarted, "20.2.4") == ""
    assert upgrade_checks.why_next_osds_wait(ceph, restarted, [12]) == ""
    assert [prefix for prefix, _ in ceph.sent].count("osd dump") == 2


def test_no_answer_is_a_failure(run_module, ceph):
    ceph.answers["mon metadata"] = CephError(errno.ETIMEDOUT, "no answer")
    assert (
        "no answer" in run_module(ceph_upgrade_info, daemons=["mon.a"], version="20", wait=0)["msg"]
    )


@pytest.mark.parametrize(
    ("epoch", "ok", "expected"),
    [
        (29, True, "the placement groups of osd.0 have not reported since its restart"),
        (30, False, "Ceph says that it is not ok to stop"),
        (30, True, ""),
    ],
)
def test_the_next_osd_waits_for_consent_from_fresh_reports(run_module, ceph, epoch, ok, expected):
    """osd.0 came up in epoch 30. `ok-to-stop` counts only after its PGs have reported since."""
    maps = maps_with_pgs([4, 0, 1])
    maps.osds[0]["up_from"], maps.pgs[0]["reported_epoch"] = 30, epoch
    ceph.answers |= ceph_answers() | maps.answers
    ceph.answers["osd ok-to-stop"] = {"ok_to_stop": ok, "osds": [1]}
    assert upgrade_checks.why_next_osds_wait(ceph, ["osd.0"], [1]) == expected
    result = run_module(
        ceph_upgrade_info, daemons=["osd.0"], version="20.2.4", next_osds=[1], settle=0
    )
    assert "waited" in result
    flushed_osds = [given["target"] for prefix, given in ceph.sent if prefix == "flush_pg_stats"]
    assert flushed_osds == (["osd.0", "osd.4"] if expected else [])
