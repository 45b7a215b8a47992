import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    rollout,
)

FINISHED_ROLLOUT = {
    "observedGeneration": 2,
    "replicas": 2,
    "updatedReplicas": 2,
    "availableReplicas": 2,
}
CRASHING = {"status": {"containerStatuses": [{"state": {"waiting": {"reason": "BackOff"}}}]}}


@pytest.mark.parametrize(
    ("status", "why"),
    [
        ({}, ""),
        ({"observedGeneration": 1}, "Kubernetes has not begun to replace its pods"),
        ({"availableReplicas": 1}, "1 of 2 pods are ready (BackOff)"),
        ({"replicas": 3}, "its former pods are not replaced yet (BackOff)"),
    ],
)
def test_a_deployment_serves_when_all_its_pods_are_new_and_ready(status, why):
    deployment = {
        "metadata": {"generation": 2},
        "spec": {"replicas": 2},
        "status": FINISHED_ROLLOUT | status,
    }
    assert rollout.why_not_serving(deployment, [CRASHING]) == why


def pod_with(**container):
    return {"status": {"containerStatuses": [{"name": "rgw", **container}]}}


KILLED = {"terminated": {"reason": "OOMKilled", "exitCode": 137}}


@pytest.mark.parametrize(
    ("pod", "causes"),
    [
        (pod_with(state={"running": {}}), " (container rgw runs, but has not passed its probe)"),
        (
            pod_with(state={"waiting": {"reason": "BackOff"}}, lastState=KILLED),
            " (BackOff, container rgw has restarted after OOMKilled, exit code 137)",
        ),
        (pod_with(state={"running": {}}, ready=True, lastState=KILLED), ""),
        ({"metadata": {"name": "a", "deletionTimestamp": "now"}}, " (pod a is still terminating)"),
    ],
)
def test_a_pod_that_is_not_ready_is_named_with_its_cause(pod, causes):
    status = FINISHED_ROLLOUT | {"availableReplicas": 1}
    deployment = {"metadata": {"generation": 2}, "spec": {"replicas": 2}, "status": status}
    assert rollout.why_not_serving(deployment, [pod]) == f"1 of 2 pods are ready{causes}"


@pytest.mark.parametrize(
    ("status", "expected"),
    [
        ({}, False),
        ({"availableReplicas": 1}, False),
        ({"updatedReplicas": 1}, True),
        ({"replicas": 3}, True),
    ],
)
def test_former_pods_are_told_from_new_ones_that_are_not_ready(status, expected):
    assert rollout.has_former_pods({"status": FINISHED_ROLLOUT | status}) is expected
