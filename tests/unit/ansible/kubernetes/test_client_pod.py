"""The pod in which a workstation talks to Ceph."""

from unittest.mock import Mock

import pytest

from orchestrator.ansible.kubernetes import client_pod
from orchestrator.shared import pending_pods
from orchestrator.stores import StoreError

CLUSTER = {
    "metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u-1"},
    "spec": {"cephVersion": {"image": "next"}},
}


def running_pods(name):
    """Return a list with one running pod of this name."""
    state = {"running": {"startedAt": "then"}}
    return [{"metadata": {"name": name}, "status": {"containerStatuses": [{"state": state}]}}]


def test_it_has_no_access_to_its_node_or_the_api_server():
    pod = client_pod.job(CLUSTER, "present")["spec"]["template"]["spec"]

    assert not {"hostPath", "privileged", "nodeSelector"} & set(str(pod).split("'"))
    assert pod["automountServiceAccountToken"] is False
    assert pod["containers"][0]["image"] == "present"


def api_with_pods(*answers):
    """Return an API server that lists these pods, one list at a time. The new Job owns all."""
    for pod in (pod for pods in answers for pod in pods):
        pod["metadata"]["ownerReferences"] = [{"uid": "job"}]
    job = {"metadata": {"name": "client", "uid": "job"}}
    return Mock(pods=Mock(side_effect=answers), create_job=Mock(return_value=job))


def test_it_is_used_again_until_it_ends(monkeypatch):
    monkeypatch.setattr(client_pod, "PAUSE_SECONDS", 0)
    api = api_with_pods([], running_pods("a"), running_pods("a"), [], running_pods("b"))
    pod = client_pod.ClientPod(api, lambda: False)

    assert [pod.name(CLUSTER, "present") for _ in range(3)] == ["a", "a", "b"]
    assert api.create_job.call_count == 2


def test_one_that_does_not_start_is_named_and_removed(monkeypatch):
    monkeypatch.setattr(client_pod, "START_SECONDS", 0)
    api = Mock(pods=Mock(return_value=[]), namespace="rook-ceph")
    pod = client_pod.ClientPod(api, lambda: False)

    with pytest.raises(StoreError, match="no pod with the image present"):
        pod.name(CLUSTER, "present")

    assert [call[0] for call in api.method_calls][-2:] == ["create_job", "delete_job"]


def test_one_that_is_evicted_before_it_starts_is_made_again(monkeypatch):
    monkeypatch.setattr(client_pod, "PAUSE_SECONDS", 0)
    pending, evicted = [{"metadata": {}}], [{"metadata": {"deletionTimestamp": "then"}}]
    api = api_with_pods([], pending, evicted, evicted, evicted + running_pods("b"))

    assert client_pod.ClientPod(api, lambda: False).name(CLUSTER, "present") == "b"
    assert api.create_job.call_count == 2


def unscheduled_pods():
    condition = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable"}
    return [{"metadata": {}, "status": {"phase": "Pending", "conditions": [condition]}}]


def test_a_cordoned_node_is_used_only_if_no_other_takes_it(monkeypatch):
    monkeypatch.setattr(client_pod, "PAUSE_SECONDS", 0)
    monkeypatch.setattr(pending_pods, "GRACE_SECONDS", 0)
    api = api_with_pods([], unscheduled_pods(), running_pods("b"))

    assert client_pod.ClientPod(api, lambda: False).name(CLUSTER, "present") == "b"
    pods = [call.args[0]["spec"]["template"]["spec"] for call in api.create_job.call_args_list]
    assert [[toleration["key"] for toleration in pod["tolerations"]] for pod in pods] == [
        [],
        ["node.kubernetes.io/unschedulable"],
    ]


def test_one_that_no_node_takes_ends_with_the_reason_of_the_scheduler(monkeypatch):
    monkeypatch.setattr(client_pod, "PAUSE_SECONDS", 0)
    monkeypatch.setattr(pending_pods, "GRACE_SECONDS", 0)
    api = api_with_pods([], unscheduled_pods(), unscheduled_pods())

    with pytest.raises(StoreError, match="does not start: Unschedulable"):
        client_pod.ClientPod(api, lambda: False).name(CLUSTER, "present")
