"""Builds `spec.storage` for an adopted cluster.

Only devices that already have OSDs are listed, so that no blank disk becomes an OSD.
"""

from collections import Counter
from collections.abc import Iterator

from orchestrator.adoption.documents import Fields, without_empty
from orchestrator.model.facts import Cluster, Facts, Host, LvmOsd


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
    found = list(_osds(host, cluster))
    counts = Counter(path for path, _ in found)
    return [
        without_empty(
            name=path,
            config=config | without_empty(osdsPerDevice=counts[path] > 1 and str(counts[path])),
        )
        for path, config in sorted(dict(found).items())
    ]


def _osds(host: Host, cluster: Cluster) -> Iterator[tuple[str, Fields]]:
    """Yield the device and the settings of each OSD on a host."""
    classes = {osd.uuid: osd.device_class for osd in cluster.osds}
    lasting = {disk.path: disk.stable_path for disk in host.devices}
    for osd in host.osds_lvm:
        if osd.uuid in classes:
            device = osd.devices[0] if _is_made_from_disk(osd) else osd.path
            database = next(iter(osd.db_devices), "")
            log = next((one for one in osd.wal_devices if one != database), "")
            config = without_empty(
                deviceClass=classes.pop(osd.uuid),
                metadataDevice=lasting.get(database, database),
                walDevice=lasting.get(log, log),
                encryptedDevice=osd.encrypted and "true",
            )
            yield lasting.get(device, device), config
    for disk in host.devices:
        if disk.osd and disk.osd.id >= 0 and disk.osd.uuid in classes and not disk.multipath_member:
            yield disk.stable_path, without_empty(deviceClass=classes.pop(disk.osd.uuid))


def _is_made_from_disk(osd: LvmOsd) -> bool:
    """Return whether ceph-volume itself created the OSD's logical volume on a single disk.

    A logical volume that an admin created may share its disk with other volumes.
    """
    return len(osd.devices) == 1 and osd.path.rpartition("/")[2].startswith(
        ("osd-block-", "osd-data-")
    )
