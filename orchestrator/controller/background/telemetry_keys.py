"""Computes the `rook/…` keys of the mons' store, which describe an installation as Rook does.

Ceph's telemetry module reports them if an admin has turned it on. We never do that.
"""

from collections.abc import Iterator

from orchestrator import __version__
from orchestrator.model.formats.raw import Raw, mapping_at, text_at
from orchestrator.model.spec import CephCluster, CephClusterSpec
from orchestrator.shared.well_known import MON_ENDPOINTS
from orchestrator.stores.kubernetes.connection import CONFIG_MAP, NODE, POD, Connection
from orchestrator.stores.kubernetes.drivers import DAEMON_SET, Drivers

_CSI_DRIVERS = ("rbd", "cephfs", "nfs")
_UNKNOWN = -1


def read(connection: Connection, cluster: CephCluster, operator_namespace: str) -> dict[str, str]:
    """Return the value of each key. Raises StoreError."""
    namespace = cluster.key.namespace
    endpoints = connection.get(CONFIG_MAP, namespace, MON_ENDPOINTS)
    # As Rook does, count the nodes with Ceph's daemons by their crash collectors.
    collectors = connection.list(POD, namespace, labels="app=rook-ceph-crashcollector")
    values = {
        "version": f"ceph-orchestrator-{__version__}",
        "kubernetes/version": connection.server_version(),
        "cluster/mon/max-id": text_at(endpoints, "data", "maxMonId") or _UNKNOWN,
        **_spec_values(cluster.spec),
        "node/count/kubernetes-total": len(connection.list(NODE)),
        "node/count/with-ceph-daemons": (
            _UNKNOWN if cluster.spec.crash_collector.disable else len(collectors)
        ),
        **dict(_driver_values(Drivers(connection, operator_namespace or namespace))),
    }
    return {
        f"rook/{key}": str(value).lower() if isinstance(value, bool) else str(value)
        for key, value in values.items()
    }


def _spec_values(spec: CephClusterSpec) -> dict[str, object]:
    device_sets = spec.storage.storage_class_device_sets
    portable = sum(device_set.portable for device_set in device_sets)
    stretch = spec.mon.stretch_cluster
    return {
        "cluster/mon/count": spec.mon.count,
        "cluster/mon/allow-multiple-per-node": spec.mon.allow_multiple_per_node,
        "cluster/mon/pvc/enabled": spec.mon.volume_claim_template is not None,
        "cluster/mon/stretch/enabled": bool(stretch and stretch.zones),
        "cluster/storage/device-set/count/total": len(device_sets),
        "cluster/storage/device-set/count/portable": portable,
        "cluster/storage/device-set/count/non-portable": len(device_sets) - portable,
        "cluster/network/provider": spec.network.provider,
        "cluster/external-mode": spec.external.enable,
    }


def _driver_values(drivers: Drivers) -> Iterator[tuple[str, object]]:
    names = drivers.names() if drivers.are_kinds_served() else []
    for kind in _CSI_DRIVERS:
        plugins = [
            drivers.connection.get(DAEMON_SET, drivers.operator_namespace, f"{name}-nodeplugin")
            for name in names
            if name.endswith(f"{kind}.csi.ceph.com")
        ]
        counts = (
            mapping_at(plugin, "status").get("currentNumberScheduled", 0) for plugin in plugins
        )
        yield f"node/count/with-csi-{kind}-plugin", sum(counts)
        yield from (("csi/version", tag) for plugin in plugins for tag in _image_tags(plugin, kind))


def _image_tags(plugin: Raw | None, kind: str) -> Iterator[str]:
    for container in mapping_at(plugin, "spec", "template", "spec").get("containers") or ():
        without_digest = container["image"].partition("@")[0]
        name_and_tag = without_digest.rpartition("/")[2]
        tag = name_and_tag.partition(":")[2]
        if tag and container["name"] == f"csi-{kind}plugin":
            yield tag
