"""A cluster is not deleted while somebody has a volume in it."""

from types import SimpleNamespace

import pytest

from orchestrator.stores.kubernetes import dependents

RBD = "rook-ceph.rbd.csi.ceph.com"
# The clusterID of a part of a pool, such as a RADOS namespace, is a hash.
PART = "80fc4f4bacc064be641633e6ed25ba7e"


@pytest.mark.parametrize(
    ("driver", "cluster_id", "keys", "expected"),
    [
        (RBD, "rook-ceph", "rook-ceph", True),
        (RBD, "rook-ceph", "", True),
        (RBD, PART, "rook-ceph", True),  # in a part of a pool
        (RBD, PART, "elsewhere", False),
        ("ebs.csi.aws.com", "rook-ceph", "rook-ceph", False),
    ],
)
def test_a_volume_belongs_to_the_cluster_of_its_id_or_of_its_keys(
    driver, cluster_id, keys, expected
):
    """`keys` is the namespace of the volume's CSI Secret, or "" if it names no Secret."""
    csi = {"driver": driver, "volumeAttributes": {"clusterID": cluster_id}}
    secret = {"nodeStageSecretRef": {"name": "rook-csi-rbd-node", "namespace": keys}}
    volume = {"metadata": {"name": "pvc-1"}, "spec": {"csi": {**csi, **(secret if keys else {})}}}
    connection = SimpleNamespace(list=lambda _kind: [volume])
    assert bool(dependents.volumes(connection, "rook-ceph")) is expected
