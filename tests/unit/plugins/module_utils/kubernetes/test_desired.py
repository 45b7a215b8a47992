"""A daemon of an unknown type is refused, instead of being built as another type."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    desired as kubernetes_desired,
)


def test_an_unknown_type_is_refused():
    cluster = kubernetes_cluster.Cluster(name="rook-ceph", namespace="rook-ceph")
    known = kubernetes_desired.Daemons(cluster=cluster, fsid="f", node="node-1")
    with pytest.raises(HostError, match=r"smb\.share-a: no Deployment is made of this type yet"):
        known.deployment({"type": "smb", "id": "share-a"})
