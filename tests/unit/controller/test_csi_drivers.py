"""Test how the operator watches the CSI drivers, creates them, and reports on them."""

from datetime import UTC, datetime
from unittest.mock import Mock

import pytest

from orchestrator.controller.background.csi_drivers import DriverWatch
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.drivers import CEPH_CONNECTION, CLIENT_PROFILE, Drivers

BOTH_KINDS = (CEPH_CONNECTION, CLIENT_PROFILE)
READY = {"status": {"availableReplicas": 1, "numberAvailable": 1}}
OWN_DRIVERS = [{"metadata": {"name": "own.rbd.csi.ceph.com"}}]


def make_driver_watch(*clusters, creates=False, listed=OWN_DRIVERS, lacking=""):
    """Return a DriverWatch on a fake API server that serves both CRDs of ceph-csi-operator.

    `listed` are the existing Drivers. Objects of the kind `lacking` do not exist, and all others
    are ready. With `creates`, the watch creates missing Drivers.
    """
    connection = Mock(
        served=Mock(return_value=BOTH_KINDS),
        list=lambda *_: listed,
        get=lambda kind, *_: None if kind.name == lacking else READY,
    )
    drivers = Drivers(connection, "storage")
    return DriverWatch(
        drivers=drivers,
        creates_missing_drivers=creates,
        clusters=lambda: clusters,
        on_installed=Mock(),
    )


@pytest.mark.parametrize(
    ("answers", "calls"),
    [
        ([BOTH_KINDS, StoreError("no answer"), BOTH_KINDS], 0),
        ([(), BOTH_KINDS[:1]], 0),
        ([(), StoreError("no answer"), BOTH_KINDS, BOTH_KINDS], 1),
        ([(), BOTH_KINDS, (), BOTH_KINDS], 2),
    ],
)
def test_each_installation_is_told_once(answers, calls):
    """`answers` are the served CRDs at each check. `on_installed` is called when both appear."""
    driver_watch = make_driver_watch()
    driver_watch.drivers.connection.served.side_effect = answers
    driver_watch.run(Mock(is_set=Mock(side_effect=[False] * len(answers) + [True])))
    assert driver_watch.on_installed.call_count == calls


@pytest.mark.parametrize(
    ("creates", "made"), [(False, []), (True, ["storage.cephfs.csi.ceph.com"])]
)
def test_only_missing_drivers_are_made_and_only_on_request(creates, made):
    driver_watch = make_driver_watch(creates=creates)
    driver_watch.check_drivers()
    calls = driver_watch.drivers.connection.create.call_args_list
    assert [call.args[1]["metadata"]["name"] for call in calls] == made


@pytest.mark.parametrize(
    ("state", "status", "words"),
    [
        ({}, "True", "by own.rbd.csi.ceph.com"),
        ({"listed": []}, "False", "storage has no Driver"),
        ({"lacking": "DaemonSet"}, "False", "own.rbd.csi.ceph.com-nodeplugin is missing"),
        ({"lacking": "CephConnection"}, "False", "no CephConnection"),
    ],
)
def test_the_condition_says_what_volumes_lack(state, status, words):
    managed = Mock(source=Mock(latest={}), dependencies=Mock(now=lambda: datetime.now(UTC)))
    make_driver_watch(managed, **state).check_drivers()
    change = managed.statuses.change.call_args.args[1]
    after = change({"phase": "Ready"})
    (condition,) = after["conditions"]
    assert (condition["status"], words in condition["message"]) == (status, True)
    assert change(after) is after


@pytest.mark.parametrize("phase", ["Connecting", "Deleting"])
def test_a_condition_that_was_written_stays_true_in_other_phases(phase):
    managed = Mock(source=Mock(latest={}), dependencies=Mock(now=lambda: datetime.now(UTC)))
    make_driver_watch(managed, lacking="DaemonSet").check_drivers()
    change = managed.statuses.change.call_args.args[1]
    served = {"type": "VolumesServed", "status": "True"}

    assert change({"phase": phase}) == {"phase": phase}
    assert change({"phase": phase, "conditions": [served]})["conditions"][0]["status"] == "False"
