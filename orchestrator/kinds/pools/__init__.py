"""Defines the resource kinds CephBlockPool and CephBlockPoolRadosNamespace.

The fields of `Kind` whose names need an explanation:

- `open_spec_paths`: the paths in the spec where the API server keeps unknown fields
- `access`: returns the connection details for `orchestrator credentials`
- `needed_by`: the kinds that depend on this one, each with the field that refers to it
- `data_condition_prefix`: the prefix of the condition that data blocks a deletion, as in
  `PoolDeletionIsBlocked`
- `peer_access`: returns what another cluster needs to mirror
"""

from orchestrator.kinds import field_effects
from orchestrator.kinds.clients import access
from orchestrator.kinds.mirroring import peers, reported
from orchestrator.kinds.pools import mirroring, namespace_spec, namespaces, planning, removal, rules
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.kinds.pools.status import BlockPoolStatus
from orchestrator.model.manifest.kind import AGE, PHASE, Column, Kind

BLOCK_POOL = Kind(
    name="CephBlockPool",
    short_names=("cephbp",),
    about="A pool of the cluster, for images of block devices: how its data is kept safe, and on "
    "which disks.",
    spec=BlockPoolSpec,
    status=BlockPoolStatus,
    columns=(
        PHASE,
        Column("Type", ".status.info.type"),
        Column("FailureDomain", ".status.info.failureDomain"),
        Column("Replication", ".spec.replicated.size", type="integer", wide=True),
        Column("EC-CodingChunks", ".spec.erasureCoded.codingChunks", type="integer", wide=True),
        Column("EC-DataChunks", ".spec.erasureCoded.dataChunks", type="integer", wide=True),
        AGE,
    ),
    open_spec_paths=frozenset({"parameters", "statusCheck"}),
    error_rules=rules.ERROR_RULES,
    warnings=rules.WARNINGS,
    check_against_cluster=rules.check_against_cluster,
    supported_fields=field_effects.BLOCK_POOL,
    plan=planning.plan,
    access=access.pool_access,
    remove=removal.plan,
    created_objects=removal.created_block_pools,
    name_in_ceph=planning.pool_name,
    needed_by={
        "CephBlockPoolRadosNamespace": "blockPoolName",
        "CephObjectStore": "sharedPools",
        "CephObjectZone": "sharedPools",
    },
    data_condition_prefix="Pool",
    status_fields=removal.status_fields,
    needed_secrets=peers.secret_names,
    peer_access=mirroring.peer_access,
    polled_fields=reported.FIELDS,
    poll_seconds=mirroring.pool_poll_seconds,
    replication_states=mirroring.pool_replication,
)

RADOS_NAMESPACE = Kind(
    name="CephBlockPoolRadosNamespace",
    short_names=("cephbprns", "cephrns"),
    about="A part of a pool that separates the images of one tenant from those of others.",
    spec=namespace_spec.NamespaceSpec,
    status=namespace_spec.NamespaceStatus,
    columns=(
        PHASE,
        Column("BlockPool", ".spec.blockPoolName", "The name of the CephBlockPool"),
        AGE,
    ),
    error_rules=namespace_spec.ERROR_RULES,
    warnings=namespace_spec.WARNINGS,
    supported_fields=field_effects.RADOS_NAMESPACE,
    immutable=("blockPoolName", "clusterID", "name"),
    plan=namespaces.plan,
    remove=namespaces.plan_removal,
    created_objects=namespaces.created_namespaces,
    name_in_ceph=namespaces.qualified_name,
    data_condition_prefix="RadosNamespace",
    csi_profile=namespaces.client_profile,
    status_fields=mirroring.namespace_status,
    polled_fields=reported.FIELDS,
    poll_seconds=mirroring.namespace_poll_seconds,
    replication_states=mirroring.namespace_replication,
)
