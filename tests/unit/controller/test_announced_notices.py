"""Test which notices of a plan become Events of the CephCluster."""

from unittest.mock import Mock

import pytest

from orchestrator.controller.passes import Passes
from orchestrator.controller.verdict import Ending, Verdict
from orchestrator.model.names import HostName
from orchestrator.model.plan import Plan, Reason


def events(code):
    tell = Mock()
    notice = Reason(code=code, host=HostName("node-1"), message="sdb is not used")
    found = Verdict(ending=Ending.BLOCKED, result=Mock(plan=Plan(notices=(notice,))))
    Passes(connection=Mock(), tell=tell, profiles=Mock())._write_result_events(Mock(), {}, found)
    return [call.args[1:] for call in tell.call_args_list]


@pytest.mark.parametrize("code", ["DevicesSkipped", "NoDevices", "DeviceNotFound"])
def test_an_unused_disk_gets_a_warning_that_names_its_node(code):
    assert events(code) == [("Warning", code, "node-1: sdb is not used")]


def test_other_notices_get_no_event():
    assert events("TopologyDiffers") == []
