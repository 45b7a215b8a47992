"""An OSD's node must fit both `placement.all` and `placement.osd`."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    scheduling,
)


def required_labels(*terms):
    """Each letter of a term is a label that the node must have."""
    listed = [
        {"matchExpressions": [{"key": label, "operator": "Exists"} for label in term]}
        for term in terms
    ]
    required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": listed}}
    return {"nodeAffinity": required} if terms else {}


@pytest.mark.parametrize(
    ("every", "own", "only_own", "expected"),
    [
        (required_labels("a", "b"), required_labels("c"), False, required_labels("ac", "bc")),
        (required_labels("a"), required_labels(), False, required_labels("a")),
        (required_labels("a"), required_labels("c"), True, required_labels("c")),
        (required_labels("a"), required_labels(), True, None),
    ],
)
def test_the_node_affinities_are_joined(every, own, only_own, expected):
    """`every` is placement.all, `own` is placement.osd, `only_own` is onlyApplyOSDPlacement."""
    spec = {"placement": {"all": every, "osd": own}, "storage": {"onlyApplyOSDPlacement": only_own}}
    parsed_cluster = cluster.parse({"metadata": {"name": "c", "namespace": "n"}, "spec": spec})
    assert scheduling.osd_placement(parsed_cluster).get("affinity") == expected
