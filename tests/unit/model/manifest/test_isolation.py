"""An invalid manifest stops its own cluster and no other."""

import pytest

from orchestrator.model.manifest import SpecError, parse_manifest

INVALID_CLUSTER = """\
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: bad, namespace: rook-bad}
spec:
  dataDirHostPath: /var/lib/rook
  storage:
    useAllNodes: false
    config:
      nodes:
      - name: store-a
        devices: [{name: vdb}]
"""
VALID_CLUSTER = """\
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: good, namespace: rook-ceph}
spec:
  dataDirHostPath: /var/lib/rook
  storage: {useAllNodes: true}
"""


def test_nodes_below_config_are_refused_with_their_path_and_not_replaced():
    with pytest.raises(SpecError) as caught:
        parse_manifest(INVALID_CLUSTER, source="f.yaml")

    assert "spec.storage.config.nodes" in str(caught.value)
    assert "must be a string" in str(caught.value)


@pytest.mark.parametrize(
    "text",
    [f"{INVALID_CLUSTER}---\n{VALID_CLUSTER}", f"{VALID_CLUSTER}---\n{INVALID_CLUSTER}"],
    ids=["after", "before"],
)
def test_a_valid_cluster_is_read_beside_an_invalid_one(text):
    parsed = parse_manifest(text, source="f.yaml", name="good")

    assert parsed.cluster.key.name == "good"
    assert parsed.cluster.spec.storage.use_all_nodes
    with pytest.raises(SpecError):
        parse_manifest(text, source="f.yaml", name="bad")
