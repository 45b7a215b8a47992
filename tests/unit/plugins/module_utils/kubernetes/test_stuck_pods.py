"""A wait for a new pod ends with Kubernetes' reason, if waiting does not start the pod."""

from unittest import mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.api import (
    KubernetesError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.startup import (
    stuck_pods,
)


def pod(reason, part="containerStatuses", *, owner="new", second=2):
    """Return a pod of this ReplicaSet, with a container that waits for this reason."""
    metadata = {
        "ownerReferences": [{"uid": owner}],
        "creationTimestamp": f"2026-01-01T00:00:{second:02}Z",
    }
    state = {"waiting": {"reason": reason, "message": "why"}}
    return {"metadata": metadata, "status": {part: [{"state": state}]}}


def wait_with(*pods):
    """Poll once for a Deployment with these pods."""
    api = mock.Mock()
    api.get.return_value = {"spec": {"selector": {"matchLabels": {"app": "mgr"}}}}
    api.list.return_value = list(pods)
    with mock.patch.object(stuck_pods.pending_pods, "GRACE_SECONDS", 0.0):
        stuck_pods.Watch(api).raise_if_stuck("mgr-a")


@pytest.mark.parametrize("part", ["initContainerStatuses", "containerStatuses"])
@pytest.mark.parametrize("reason", ["ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName"])
def test_a_pod_without_its_image_ends_the_wait(part, reason):
    with pytest.raises(KubernetesError, match=f"mgr-a does not start: {reason} why"):
        wait_with(pod(reason, part))


@pytest.mark.parametrize("reason", ["ContainerCreating", "ErrImagePull", "CrashLoopBackOff"])
def test_the_wait_goes_on_while_the_kubelet_works(reason):
    wait_with(pod(reason))


def test_a_pod_of_the_former_template_does_not_answer_for_the_corrected_one():
    unschedulable = {"conditions": [{"type": "PodScheduled", "status": "False"}]}
    former = pod("ImagePullBackOff", owner="former", second=1)
    wait_with(former, {**former, "status": unschedulable}, pod("ContainerCreating"))
    with pytest.raises(KubernetesError, match="ImagePullBackOff"):
        wait_with(pod("ImagePullBackOff", second=1), pod("ContainerCreating"))
