"""Test how the module waits until mons are in quorum and OSDs are up.

A list of `Answer` objects gives successive answers to a command; `timeout_answer()` is a timeout.
`booted_after` is the epoch after which a restarted OSD must have come up.
"""

import errno
from contextlib import nullcontext
from unittest.mock import Mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import mon_store
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_ready_info

from tests.unit.plugins.modules.conftest import FSID, Answer, timeout_answer

MON = {"public_addrs": {"addrvec": [{"type": "v2", "addr": "192.0.2.1:3300", "nonce": 0}]}}
MONS = {
    "quorum": [0, 1],
    "mons": [{"name": name, "rank": rank, **MON} for rank, name in enumerate("abc")],
}
UP_OSD = {"osd": 0, "uuid": "u0", "up": 1, "in": 1}


@pytest.fixture(autouse=True)
def no_mon_here(ceph, monkeypatch: pytest.MonkeyPatch) -> None:
    """Simulate a host without a mon, in a cluster whose mon.c is out of quorum."""
    monkeypatch.setattr(mon_store, "local_ids", list)
    ceph.answers["mon dump"] = MONS


def test_without_daemons_only_the_quorum_is_checked(run_module, ceph) -> None:
    result = run_module(ceph_ready_info)
    assert (result["fsid"], result["missing"]) == (FSID, [])
    assert result["mons"][0] == {"name": "a", "addrs": ["v2:192.0.2.1:3300"], "in_quorum": True}
    assert [prefix for prefix, _ in ceph.sent] == ["mon dump", "fsid"]


def test_a_mon_outside_the_quorum_is_named(run_module) -> None:
    result = run_module(ceph_ready_info, mons=["a", "c"], wait=0)
    assert result["msg"] == "not ready after 0 s: mon.c"


def test_osds_are_returned_with_their_class(run_module, ceph) -> None:
    down = {"osds": [{**UP_OSD, "up": 0}], "flags": "sortbitwise"}
    ceph.answers["osd dump"] = [Answer(down), Answer(down), Answer({"osds": [UP_OSD], "flags": ""})]
    ceph.answers["osd tree"] = {"nodes": [{"id": 0, "type": "osd", "device_class": "hdd"}]}
    result = run_module(ceph_ready_info, osds=[{"id": 0, "uuid": "u0"}])
    assert result["osds"] == [
        {"id": 0, "uuid": "u0", "up": True, "in": True, "device_class": "hdd"}
    ]


@pytest.mark.parametrize("command", ["mon dump", "osd dump", "fsid", "osd tree"])
def test_a_lost_answer_does_not_end_the_wait(run_module, ceph, command) -> None:
    ceph.answers |= {"osd dump": {"osds": [UP_OSD], "flags": ""}, "osd tree": {"nodes": []}}
    ceph.answers[command] = [timeout_answer(), Answer(ceph.answers[command])]
    assert run_module(ceph_ready_info, osds=[{"id": 0}])["missing"] == []
    assert ceph.connections == 2


def test_a_late_connection_does_not_end_the_wait(run_module, ceph, monkeypatch) -> None:
    ceph.answers |= {"osd dump": {"osds": [UP_OSD], "flags": ""}, "osd tree": {"nodes": []}}
    monkeypatch.setattr(
        cluster, "connect", Mock(side_effect=[timeout_answer().value, nullcontext(ceph)])
    )
    assert run_module(ceph_ready_info, osds=[{"id": 0}])["missing"] == []


@pytest.mark.parametrize(("number", "wait"), [(errno.EACCES, 600), (errno.ETIMEDOUT, 0.01)])
def test_a_refusal_or_the_time_limit_ends_the_wait(run_module, ceph, number, wait) -> None:
    ceph.answers["mon dump"] = CephError(number, "why")
    assert run_module(ceph_ready_info, osds=[{"id": 0}], wait=wait)["msg"] == "why"


def test_a_purged_osd_is_not_waited_for(run_module, ceph) -> None:
    ceph.answers["osd dump"] = {"osds": [UP_OSD], "flags": ""}
    result = run_module(ceph_ready_info, osds=[{"id": 0, "uuid": "old"}, {"id": 7}])
    assert result["unknown_osds"] == [{"id": 0, "uuid": "old"}, {"id": 7, "uuid": ""}]


def test_without_fail_missing_daemons_are_only_listed(run_module, ceph) -> None:
    ceph.answers["osd dump"] = {"osds": [{**UP_OSD, "up": 0}], "flags": "noup"}
    ceph.answers["osd tree"] = {"nodes": []}
    result = run_module(ceph_ready_info, osds=[{"id": 0}], wait=0, fail=False)
    assert "failed" not in result
    assert result["missing"] == ["osd.0", "flags that are set: noup"]


def test_check_mode_does_not_wait_or_fail(run_module, ceph) -> None:
    ceph.answers["osd dump"] = {"osds": [{**UP_OSD, "up": 0}], "flags": ""}
    ceph.answers["osd tree"] = {"nodes": []}
    assert run_module(ceph_ready_info, check=True, osds=[{"id": 0}])["changed"] is False


def test_check_mode_without_a_cluster(run_module, ceph, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cluster, "lacks_connection_files", lambda: True)
    assert run_module(ceph_ready_info, check=True, mons=["a"])["fsid"] == ""
    assert ceph.sent == []


def test_the_error_for_an_unreachable_cluster_is_cephs(run_module, ceph) -> None:
    ceph.answers["mon dump"] = CephError(errno.ETIMEDOUT, "the cluster did not answer")
    assert run_module(ceph_ready_info)["msg"] == "the cluster did not answer"


def test_a_restarted_osd_is_awaited_until_its_placement_groups_are_active(run_module, ceph) -> None:
    def report(state, epoch):
        pg = {"pgid": "1.0", "state": state, "reported_epoch": epoch, "acting_primary": 0}
        return Answer({"pg_ready": True, "pg_stats": [pg]})

    ceph.answers["osd dump"] = {"osds": [{**UP_OSD, "up_from": 9}], "flags": ""}
    ceph.answers["osd tree"] = {"nodes": []}
    ceph.answers["flush_pg_stats"] = ""
    old = report("active+clean", 7)
    ceph.answers["pg ls-by-osd"] = [old, old, report("peering", 9), report("active+degraded", 10)]
    assert run_module(ceph_ready_info, osds=[{"id": 0, "booted_after": 5}])["missing"] == []
    assert [prefix for prefix, _ in ceph.sent].count("pg ls-by-osd") == 4
