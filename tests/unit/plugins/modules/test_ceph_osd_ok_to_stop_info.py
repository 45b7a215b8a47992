"""Test how the module asks whether OSDs may stop.

`maps_with_pgs` returns fake maps with one placement group for each given acting set, and a
`min_size` of 2. In the result, `booted` has the epoch in which each OSD came up.
"""

import errno

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_osd_ok_to_stop_info

from tests.fakes.pg_maps import maps_with_pgs
from tests.unit.plugins.modules.conftest import Answer, timeout_answer


def test_the_result_has_the_answer_and_the_last_boots(run_module, ceph) -> None:
    ceph.answers |= maps_with_pgs([0, 1, 2]).answers
    result = run_module(ceph_osd_ok_to_stop_info, osds=[0, 3])
    assert (result["changed"], result["ok"], result["reason"]) == (False, True, "")
    assert result["booted"] == {"0": 10, "3": 10}


def test_the_module_does_not_fail_for_a_no(run_module, ceph) -> None:
    ceph.answers |= maps_with_pgs([0, 1, 2]).answers
    result = run_module(ceph_osd_ok_to_stop_info, check=True, osds=[0, 1])
    assert (result["ok"], result["reason"]) == (False, "pg 1.0 would become inactive")


def test_after_a_timeout_the_mgr_is_asked_once_more(run_module, ceph) -> None:
    yes = Answer({"ok_to_stop": True, "osds": [0]})
    ceph.answers |= maps_with_pgs().answers
    ceph.answers["osd ok-to-stop"] = [timeout_answer(), timeout_answer(), timeout_answer(), yes]
    result = run_module(ceph_osd_ok_to_stop_info, osds=[0])
    assert (result["ok"], result["answered"]) == (False, False)
    assert run_module(ceph_osd_ok_to_stop_info, osds=[0])["ok"]


def test_a_cluster_that_does_not_answer_fails(run_module, ceph) -> None:
    ceph.answers["osd dump"] = CephError(errno.ETIMEDOUT, "osd dump: no answer")
    assert run_module(ceph_osd_ok_to_stop_info, osds=[26])["msg"] == "osd dump: no answer"
