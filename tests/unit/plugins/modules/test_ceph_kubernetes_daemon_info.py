"""A pod's status is believed only while its node reports."""

from unittest import mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_kubernetes_daemon_info

CLUSTER = cluster.Cluster(name="c", namespace="rook-ceph", spec={})


@pytest.mark.parametrize(
    ("readiness", "state", "text"),
    [
        (["True"], {"running": {}}, "its pod runs"),
        (["True"], {"terminated": {"exitCode": 1}}, "container osd ended with 1"),
        (["Unknown"], {"running": {}}, "its node node-1 is not ready"),
        (["False"], {"waiting": {"reason": "PodInitializing"}}, "its node node-1 is not ready"),
        ([], {"running": {}}, "its node node-1 is not ready"),
    ],
)
def test_a_pod_on_a_dead_node_is_not_said_to_run(readiness, state, text):
    pod = {
        "metadata": {"name": "p"},
        "spec": {"nodeName": "node-1"},
        "status": {"containerStatuses": [{"name": "osd", "state": state}]},
    }
    nodes = [{"status": {"conditions": [{"type": "Ready", "status": one}]}} for one in readiness]
    api = mock.Mock(**{"log.return_value": ""})
    api.list = lambda kind, *_, **__: [pod] if kind == "Pod" else nodes

    explained = ceph_kubernetes_daemon_info._explain_daemon(api, CLUSTER, {"type": "osd", "id": 0})

    assert explained == f"rook-ceph-osd-0: {text}"
