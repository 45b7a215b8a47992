"""Builds `spec.storage` for an adopted cluster.

Only devices that already have OSDs are listed, so that no blank disk becomes an OSD.
"""

from collections import Counter
from collections.abc import Iterator, Sequence

from orchestrator.adoption.documents import Fields, without_empty
from orchestrator.model.disks import logical_volumes
from orchestrator.model.facts import Cluster, Facts, Host
from orchestrator.shared import lvm_layout


def build_storage(facts: Facts, cluster: Cluster) -> Fields:
    nodes = [
        {"name": str(host.name), "devices": devices}
        for host in facts.hosts.values()
        if (devices := _devices(host, cluster))
    ]
    roots = {cluster.crush_hosts.get(osd.host, {}).get("root", "default") for osd in cluster.osds}
    root = roots.pop() if len(roots) == 1 and "default" not in roots else ""
    config = without_empty(crushRoot=root)
    return {
        "useAllNodes": False,
        "useAllDevices": False,
        **without_empty(config=config, nodes=nodes),
    }


def _devices(host: Host, cluster: Cluster) -> list[Fields]:
    osds = list(_osds(host, cluster))
    counts = Counter(path for path, _ in osds)
    return [
        without_empty(
            name=path,
            config=config | without_empty(osdsPerDevice=counts[path] > 1 and str(counts[path])),
        )
        for path, config in sorted(dict(osds).items())
    ]


def _osds(host: Host, cluster: Cluster) -> Iterator[tuple[str, Fields]]:
    """Yield the device and the settings of each OSD on a host."""
    classes = {osd.uuid: osd.device_class for osd in cluster.osds}
    for osd in host.osds_lvm:
        if osd.uuid in classes:
            database = _device_for_manifest(host, osd.db, osd.db_devices)
            wal = _device_for_manifest(host, osd.wal, osd.wal_devices)
            config = without_empty(
                deviceClass=classes.pop(osd.uuid),
                metadataDevice=database,
                walDevice=wal != database and wal,
                encryptedDevice=osd.encrypted and "true",
            )
            yield (
                _device_for_manifest(host, osd.path, osd.devices if len(osd.devices) == 1 else ()),
                config,
            )
    for disk in host.devices:
        if disk.osd and disk.osd.id >= 0 and disk.osd.uuid in classes and not disk.multipath_member:
            yield disk.stable_path, without_empty(deviceClass=classes.pop(disk.osd.uuid))


def _device_for_manifest(host: Host, volume: str, disks: Sequence[str]) -> str:
    """Return the device that the manifest must name for an OSD's logical volume or partition.

    If ceph-volume created the volume, that is the underlying disk. If an admin created it, that is
    the volume itself, because the disk may also hold other data.
    """
    if not disks or not lvm_layout.is_generated(volume):
        return volume
    below = (disk for disk in host.devices if disk.path == disks[0])
    return next(map(logical_volumes.name_after_wipe, below), disks[0])
