"""The table of all kinds of manifests, such as CephCluster and CephBlockPool.

These parts of the project get their list of kinds from this table:

- the CustomResourceDefinitions and the Helm chart
- the operator's RBAC rules and watches
- the manual and the command line
- the check for resources that prevent the deletion of a cluster
"""

from orchestrator.kinds import (
    buckets,
    clients,
    cosi,
    filesystems,
    mirror_daemons,
    nfs,
    notifications,
    nvmeof,
    object_stores,
    pools,
    zones,
)
from orchestrator.model.crd.cluster import CEPH_CLUSTER

KINDS = (
    CEPH_CLUSTER,
    pools.BLOCK_POOL,
    pools.RADOS_NAMESPACE,
    clients.CLIENT,
    filesystems.FILESYSTEM,
    filesystems.SUB_VOLUME_GROUP,
    cosi.COSI_DRIVER,
    mirror_daemons.FILESYSTEM_MIRROR,
    nfs.NFS,
    nvmeof.NVMEOF_GATEWAY,
    zones.REALM,
    zones.ZONE_GROUP,
    zones.ZONE,
    object_stores.OBJECT_STORE,
    object_stores.OBJECT_STORE_ACCOUNT,
    object_stores.OBJECT_STORE_USER,
    buckets.CLAIM,
    mirror_daemons.RBD_MIRROR,
    # Roles run in the order of this table. Topics and notifications need stores and claims.
    notifications.TOPIC,
    notifications.NOTIFICATION,
)

CHILDREN = tuple(kind for kind in KINDS if kind is not CEPH_CLUSTER)
"""All kinds except CephCluster. Their resources belong to a CephCluster."""
