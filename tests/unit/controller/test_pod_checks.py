"""Pending pods are reported, the label mgr_role is corrected, and failing pods are noticed."""

from datetime import UTC, datetime
from unittest.mock import Mock

import pytest

from orchestrator.controller.background.pod_checks import PodChecks
from orchestrator.model.names import ClusterKey

READY = {"type": "Ready", "status": "True"}
TAINTED = {"type": "PodScheduled", "status": "False", "message": "0/3 nodes: untolerated taint"}


def checks_of(pods, active="a"):
    """Return PodChecks for these pods, and the status that it writes to. `active` is a mgr."""
    status = {"conditions": [READY]}
    managed = Mock(key=ClusterKey(namespace="rook-ceph", name="ceph"))
    managed.source.latest = {"metadata": {"name": "ceph", "uid": "u", "generation": 1}, "spec": {}}
    managed.statuses.change = lambda _key, change: status.update(change(status))
    managed.statuses.get = lambda _key: status
    managed.dependencies.now = lambda: datetime(2026, 1, 1, tzinfo=UTC)
    managed.health.return_value = {"mgr": {"active": active}}
    connection = Mock(list=Mock(return_value=pods))
    callbacks = {"write_event": Mock(), "wake_resources": Mock()}
    return PodChecks(managed=managed, connection=connection, **callbacks), status


def waiting_pod_status(reason):
    """Return the status of a pod whose container waits for this reason."""
    return {"containerStatuses": [{"state": {"waiting": {"reason": reason}}}]}


@pytest.mark.parametrize(
    ("pod_status", "expected"),
    [
        ({"conditions": [TAINTED]}, ["job-1: 0/3 nodes: untolerated taint"]),
        (waiting_pod_status("ImagePullBackOff"), ["job-1: ImagePullBackOff"]),
        (waiting_pod_status("ContainerCreating"), []),
    ],
)
def test_the_reason_is_in_the_status_while_the_pod_stays_pending(pod_status, expected):
    pods = [{"metadata": {"name": "job-1"}, "status": pod_status}]
    checks, status = checks_of(pods)
    checks.report_pending_pods()
    assert status["conditions"] == [READY]
    checks.report_pending_pods()
    checks.report_pending_pods()
    assert [entry["message"] for entry in status["conditions"][:-1]] == expected
    assert checks.write_event.call_count == len(expected)
    pods.clear()
    checks.report_pending_pods()
    assert status["conditions"] == [READY]


def mgr_pods(**roles):
    """Return a pod for each named mgr, with the given value of the label `mgr_role`."""
    app = {"app": "rook-ceph-mgr"}
    return [
        {"metadata": {"name": mgr, "uid": mgr, "labels": {**app, "mgr": mgr, "mgr_role": role}}}
        for mgr, role in roles.items()
    ]


@pytest.mark.parametrize(
    ("pods", "active", "expected"),
    [
        (mgr_pods(a="active", b="active"), "a", {"b": "standby"}),
        (mgr_pods(a="standby", b="active"), "a", {"a": "active", "b": "standby"}),
        (mgr_pods(a=""), "a", {"a": "active"}),
        (mgr_pods(a="active", b="standby"), "", {}),
    ],
)
def test_a_wrong_role_is_corrected_if_ceph_names_the_active_mgr(pods, active, expected):
    checks, _ = checks_of(pods, active)
    checks.check_running_pods()
    patches = (call.args[2:] for call in checks.connection.patch.call_args_list)
    assert {name: body["metadata"]["labels"]["mgr_role"] for name, body in patches} == expected


def test_ceph_is_not_asked_again_while_the_labels_stay():
    checks, _ = checks_of(mgr_pods(a="active", b="standby"))
    checks.check_running_pods()
    checks.check_running_pods()
    assert checks.managed.health.call_count == 1


@pytest.mark.parametrize("kind", ["rgw", "mds", "nfs", "rbd-mirror", "fs-mirror"])
def test_resources_are_checked_again_when_a_pod_ceases_or_begins_to_serve(kind):
    pod = {"metadata": {"name": "a", "uid": "u", "labels": {"app": f"rook-ceph-{kind}"}}}
    checks, _ = checks_of([pod])
    wakes = []

    for is_ready in ("True", "True", "False", "False", "True"):
        pod["status"] = {"conditions": [{"type": "Ready", "status": is_ready}]}
        checks.check_running_pods()
        wakes.append(checks.wake_resources.call_count)

    assert wakes == [0, 0, 1, 1, 2]
    assert f"rook-ceph-{kind}" in checks.connection.list.call_args.kwargs["labels"]


def test_silent_mons_are_not_asked_for_the_active_mgr():
    checks, status = checks_of(mgr_pods(a="active", b="active"))
    status["ceph"] = {"details": {"error": {}}}
    checks.check_running_pods()
    assert checks.managed.health.call_count == 0
