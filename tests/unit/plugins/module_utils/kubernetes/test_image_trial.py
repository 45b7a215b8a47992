"""A running pod stays if its node cannot pull an image of the next one."""

from unittest import mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.startup import (
    image_trial,
)

OLD_POD = {
    "metadata": {"name": "old", "namespace": "rook-ceph", "uid": "1"},
    "spec": {"nodeName": "n1", "containers": [{"name": "nfs", "image": "old:1"}]},
}


def try_image(image, state):
    status = {"containerStatuses": [{"image": image, "state": state}]}
    api = mock.Mock()
    api.create.return_value = {"metadata": {"name": "trial"}}
    api.get.return_value = {"spec": OLD_POD["spec"], "status": status}
    template = {"spec": {"containers": [{"name": "nfs", "image": image}]}}
    with mock.patch.object(image_trial, "SECONDS", 0):
        blocker = image_trial.blocker(api, template, OLD_POD, "ceph:20")
    return blocker and blocker.message, api


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        ({"terminated": {"exitCode": 0}}, None),
        ({"terminated": {"reason": "StartError"}}, None),  # the image has no `true`
        ({"waiting": {"reason": "ContainerCreating"}}, "new:1 is still being pulled; wait"),
        (
            {"waiting": {"reason": "ErrImagePull", "message": "not found"}},
            "n1 cannot pull new:1 (not found); correct the image",
        ),
    ],
)
def test_the_kubelet_decides_and_the_trial_pod_goes(state, expected):
    message, api = try_image("new:1", state)
    assert message == expected
    api.delete.assert_called_once_with("Pod", "trial")


@pytest.mark.parametrize("image", ["old:1", "ceph:20"])
def test_a_known_image_needs_no_trial(image):
    message, api = try_image(image, {})
    assert (message, api.create.called) == (None, False)
