"""Defines the resource kind CephCluster. Its planner is in `orchestrator.planning`."""

from orchestrator.model.crd.status import Status
from orchestrator.model.manifest.kind import AGE, PHASE, Column, Kind
from orchestrator.model.spec import KIND, CephClusterSpec

CEPH_CLUSTER = Kind(
    name=KIND,
    blocks_deletion=False,
    short_names=("ceph",),
    about="A Ceph cluster: which daemons run where, and which disks hold its data.",
    spec=CephClusterSpec,
    status=Status,
    # Show Rook's columns in Rook's order, because scripts parse the output of `kubectl get`.
    columns=(
        Column("DataDirHostPath", ".spec.dataDirHostPath", "Directory used on the nodes"),
        Column("MonCount", ".spec.mon.count", "Number of mons"),
        AGE,
        PHASE,
        Column("Message", ".status.message", "What happens, or what keeps it from happening"),
        Column("Health", ".status.ceph.health", "Ceph's health"),
        Column("External", ".spec.external.enable", type="boolean"),
        Column("FSID", ".status.ceph.fsid", "Ceph's id of the cluster"),
    ),
    # The paths at which the API server keeps unknown fields.
    open_spec_paths=frozenset(
        {
            "annotations",
            "external",
            "labels",
            "mon.stretchCluster.zones[].volumeClaimTemplate",
            "mon.volumeClaimTemplate",
            "mon.zones[].volumeClaimTemplate",
            "network",
            "placement",
            "priorityClassNames",
            "resources",
            "security.kms.connectionDetails",
            "storage.config",
            "storage.devices",
            "storage.devices[].config",
            "storage.nodes[].config",
            "storage.nodes[].devices",
            "storage.nodes[].devices[].config",
            "storage.nodes[].resources",
            "storage.storageClassDeviceSets[].config",
            "storage.storageClassDeviceSets[].placement",
            "storage.storageClassDeviceSets[].preparePlacement",
            "storage.storageClassDeviceSets[].resources",
            "storage.storageClassDeviceSets[].volumeClaimTemplates[].metadata.annotations",
        }
    ),
    open_status_paths=frozenset({"", "ceph", "storage"}),
)
