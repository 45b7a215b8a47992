"""A port of a store's Service counts as served only if every ready pod listens on its target."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    served_gateways,
)

DEPLOYMENT = {"spec": {"selector": {"matchLabels": {"rook_object_store": "s3"}}}}
PORTS = [
    {"name": "http", "port": 80, "targetPort": 8080},
    {"name": "https", "port": 443, "targetPort": 443},
]
SERVICES = {"rook-ceph-rgw-s3": {"spec": {"ports": PORTS}}}
HTTP_FRONTEND, SECURE = "beast port=8080", "beast port=8080 ssl_port=443"


def make_pod(frontends, ready="True", **metadata):
    return {
        "metadata": metadata,
        "spec": {"containers": [{"args": ["--foreground", f"--rgw-frontends={frontends}"]}]},
        "status": {"conditions": [{"type": "Ready", "status": ready}]},
    }


@pytest.mark.parametrize(
    ("pods", "services", "ports"),
    [
        ([make_pod(SECURE), make_pod(SECURE)], SERVICES, {"http": 80, "https": 443}),
        ([make_pod(HTTP_FRONTEND), make_pod(SECURE)], SERVICES, {"http": 80}),
        ([make_pod(HTTP_FRONTEND), make_pod(SECURE, ready="False")], SERVICES, {"http": 80}),
        (
            [make_pod(HTTP_FRONTEND, deletionTimestamp="now"), make_pod(SECURE)],
            SERVICES,
            {"http": 80, "https": 443},
        ),
        ([make_pod("beast port=81")], SERVICES, {}),
        ([make_pod(SECURE, ready="False")], SERVICES, {}),
        ([make_pod(SECURE)], {}, {}),
    ],
)
def test_which_ports_are_served(pods, services, ports):
    assert served_gateways.report(DEPLOYMENT, pods, services).get("served_ports", {}) == ports


def test_a_node_serves_if_its_pod_is_ready_and_takes_tls():
    pods = {
        "node-1": make_pod(SECURE, name="serves"),
        "node-2": make_pod(SECURE, name="refuses"),
        "node-3": make_pod(SECURE, ready="False", name="starts"),
        "node-4": make_pod(SECURE, name="ends", deletionTimestamp="now"),
    }
    for node, pod in pods.items():
        pod["spec"]["nodeName"] = node

    assert served_gateways.serving_nodes(list(pods.values()), ["refuses"]) == ["node-1"]
