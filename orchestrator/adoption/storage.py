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
    has_single_custom_root = len(roots) == 1 and "default" not in roots
    config = without_empty(crushRoot=roots.pop() if has_single_custom_root else "")
    return {
        "useAllNodes": False,
        "useAllDevices": False,
        **without_empty(config=config, nodes=nodes),
    }


def _devices(host: Host, cluster: Cluster) -> list[Fields]:
    """Return one entry for each device of a host that has OSDs."""
    osds = list(_osds(host, cluster))
    osd_counts = Counter(path for path, _ in osds)
    devices = []
    for path, config in sorted(dict(osds).items()):
        count_field = {"osdsPerDevice": str(osd_counts[path])} if osd_counts[path] > 1 else {}
        devices.append(without_empty(name=path, config=config | count_field))
    return devices


def _osds(host: Host, cluster: Cluster) -> Iterator[tuple[str, Fields]]:
    """Yield the device and the settings of each OSD on a host."""
    # Each OSD is popped from this when it is yielded, so that none is listed twice.
    device_class_by_uuid = {osd.uuid: osd.device_class for osd in cluster.osds}
    for osd in host.osds_lvm:
        if osd.uuid in device_class_by_uuid:
            database = _device_for_manifest(host, osd.db, osd.db_devices)
            wal = _device_for_manifest(host, osd.wal, osd.wal_devices)
            config = without_empty(
                deviceClass=device_class_by_uuid.pop(osd.uuid),
                metadataDevice=database,
                walDevice="" if wal == database else wal,
                encryptedDevice="true" if osd.encrypted else "",
            )
            # A volume that spans several disks must be named itself.
            disks = osd.devices if len(osd.devices) == 1 else ()
            yield _device_for_manifest(host, osd.path, disks), config
    for disk in host.devices:
        if not disk.osd or disk.multipath_member:
            continue
        if disk.osd.id >= 0 and disk.osd.uuid in device_class_by_uuid:
            yield (
                disk.stable_path,
                without_empty(deviceClass=device_class_by_uuid.pop(disk.osd.uuid)),
            )


def _device_for_manifest(host: Host, volume: str, disks: Sequence[str]) -> str:
    """Return the device that the manifest must name for an OSD's logical volume or partition.

    If ceph-volume created the volume, that is the underlying disk. If an admin created it, that is
    the volume itself, because the disk may also hold other data.
    """
    if not disks or not lvm_layout.is_generated(volume):
        return volume
    for disk in host.devices:
        if disk.path == disks[0]:
            return logical_volumes.name_after_wipe(disk)  # a name that outlives the OSD's volumes
    return disks[0]
