"""An OSD's node must fit both `placement.all` and `placement.osd`."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    scheduling,
)


def required_labels(*terms):
    """Return a placement with these terms. Each letter is a label that the node must have."""
    node_terms = []
    for term in terms:
        expressions = [{"key": label, "operator": "Exists"} for label in term]
        node_terms.append({"matchExpressions": expressions})
    required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": node_terms}}
    return {"nodeAffinity": required} if terms else {}


@pytest.mark.parametrize(
    ("for_all", "for_osd", "only_osd_placement", "expected"),
    [
        (required_labels("a", "b"), required_labels("c"), False, required_labels("ac", "bc")),
        (required_labels("a"), required_labels(), False, required_labels("a")),
        (required_labels("a"), required_labels("c"), True, required_labels("c")),
        (required_labels("a"), required_labels(), True, None),
    ],
)
def test_the_node_affinities_are_joined(for_all, for_osd, only_osd_placement, expected):
    spec = {
        "placement": {"all": for_all, "osd": for_osd},
        "storage": {"onlyApplyOSDPlacement": only_osd_placement},
    }
    parsed_cluster = cluster.parse({"metadata": {"name": "c", "namespace": "n"}, "spec": spec})
    assert scheduling.osd_placement(parsed_cluster).get("affinity") == expected
