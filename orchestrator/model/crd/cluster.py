"""Defines the resource kind CephCluster. Its planner is in `orchestrator.planning`."""

from orchestrator.model.crd.status import Status
from orchestrator.model.manifest.kind import Column, Kind
from orchestrator.model.spec import KIND, CephClusterSpec

CEPH_CLUSTER = Kind(
    name=KIND,
    blocks_deletion=False,
    short_names=("ceph",),
    about="A Ceph cluster: which daemons run where, and which disks hold its data.",
    spec=CephClusterSpec,
    status=Status,
    # `kubectl get` shows the same columns as with Rook, in the same order, because scripts read
    # them.
    columns=(
        Column(
            name="DataDirHostPath",
            type="string",
            path=".spec.dataDirHostPath",
            description="Directory used on the nodes",
        ),
        Column(
            name="MonCount", type="string", path=".spec.mon.count", description="Number of mons"
        ),
        Column(name="Age", type="date", path=".metadata.creationTimestamp"),
        Column(name="Phase", type="string", path=".status.phase"),
        Column(
            name="Message",
            type="string",
            path=".status.message",
            description="What happens, or what keeps it from happening",
        ),
        Column(
            name="Health", type="string", path=".status.ceph.health", description="Ceph's health"
        ),
        Column(name="External", type="boolean", path=".spec.external.enable"),
        Column(
            name="FSID",
            type="string",
            path=".status.ceph.fsid",
            description="Ceph's id of the cluster",
        ),
    ),
    opened=frozenset(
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
    opened_status=frozenset({"", "ceph", "storage"}),
)
