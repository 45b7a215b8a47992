"""Pending pods are reported, the label mgr_role is corrected, and failing pods are noticed."""

from datetime import UTC, datetime
from unittest.mock import Mock

import pytest

from orchestrator.controller.background.pod_checks import PodChecks
from orchestrator.model.names import ClusterKey
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import POD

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
    connection = Mock(list=Mock(side_effect=lambda kind, *_, **__: pods if kind is POD else []))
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
    pods = [{"metadata": {"name": "job-1", "uid": "new"}, "status": pod_status}]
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


def event(reason, second, *, uid="new", kind="Warning"):
    """Return an Event about the pod osd-0 with this uid."""
    return {
        "involvedObject": {"name": "osd-0", "uid": uid},
        "type": kind,
        "reason": reason,
        "message": "why",
        "lastTimestamp": f"2026-01-01T00:00:{second:02}Z",
    }


@pytest.mark.parametrize(
    ("events", "expected"),
    [
        ([event("FailedMount", 2), event("Scheduled", 1, kind="Normal")], ["FailedMount why"]),
        ([event("FailedMount", 1), event("FailedAttachVolume", 2)], ["FailedAttachVolume why"]),
        ([event("FailedCreatePodSandBox", 1)], ["FailedCreatePodSandBox why"]),
        (
            [event("FailedMapVolume", 1), event("Scheduled", 1, kind="Normal")],
            ["FailedMapVolume why"],
        ),
        ([event("FailedMount", 1), event("Pulling", 2, kind="Normal")], []),
        ([event("FailedMount", 1), event("Pulling", 1, kind="Normal")], []),
        ([event("FailedMount", 1, uid="former")], []),
        ([event("FailedScheduling", 1)], []),
        (StoreError("forbidden"), []),
    ],
)
def test_a_cause_that_only_an_event_has_is_in_the_status(events, expected):
    metadata = {"name": "osd-0", "uid": "new"}
    pods = [{"metadata": metadata, "status": waiting_pod_status("ContainerCreating")}]
    checks, status = checks_of(pods)
    # A pod that is Pending for the first time costs no request for Events.
    checks.connection.list.side_effect = [pods, pods, events, pods, events]
    for _ in range(3):
        checks.report_pending_pods()
    messages = [entry["message"] for entry in status["conditions"][:-1]]
    assert messages == [f"osd-0: {why}" for why in expected]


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
