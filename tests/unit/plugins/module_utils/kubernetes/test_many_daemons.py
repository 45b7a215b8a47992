"""The facts of ten times as many nodes take at most twelve times as many function calls."""

import cProfile
import pstats

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views import kubernetes_view

from tests.unit.plugins.module_utils.kubernetes.test_daemons import make_snapshot, osd_deployment

OSDS_PER_NODE = 4


def pod_of(deployment, node):
    labels = deployment["spec"]["template"]["metadata"]["labels"]
    return {"metadata": {"labels": labels}, "spec": {"nodeName": node}, "status": {}}


def calls_for(node_count, deleted_nodes):
    """Return how many Python function calls it takes to build the facts of so many nodes."""
    nodes = [f"node-{number}" for number in range(node_count)]
    placed = list(enumerate(nodes * OSDS_PER_NODE))
    deployments = [osd_deployment(number, node) for number, node in placed]
    snapshot = make_snapshot(
        deployments=deployments,
        pods=[pod_of(deployments[number], node) for number, node in placed],
        nodes=frozenset(nodes),
        deleted_nodes=deleted_nodes,
    )
    with cProfile.Profile() as profile:
        reports = [
            kubernetes_view.node_facts(snapshot, node, {"first": node == nodes[0]}, {})
            for node in nodes
        ]
        kubernetes_view.cluster_wide_facts(snapshot, snapshot.nodes, first=True)
    daemons = [daemon for report in reports for daemon in report["daemons"]]
    assert sum(daemon["type"] == "osd" for daemon in daemons) == len(deployments)
    return pstats.Stats(profile).total_calls


@pytest.mark.parametrize("deleted_nodes", [(), ("gone",)], ids=["whole", "a node was deleted"])
def test_the_cost_grows_no_faster_than_the_cluster(deleted_nodes):
    assert calls_for(50, deleted_nodes) <= 12 * calls_for(5, deleted_nodes)
