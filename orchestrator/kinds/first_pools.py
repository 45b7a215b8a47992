"""Checks the pools of a new cluster against the OSDs that it is going to have.

So the very first plan can report a pool that will not fit, before any OSD exists.
"""

from collections.abc import Iterable, Iterator, Sequence

from orchestrator.kinds import sites
from orchestrator.kinds.filesystems import planning as filesystems
from orchestrator.kinds.object_stores import planning as stores
from orchestrator.kinds.object_stores import zone_pools
from orchestrator.kinds.pools import crush_roots, feasible
from orchestrator.kinds.pools import planning as pools
from orchestrator.kinds.pools.planning import WantedPool
from orchestrator.model.disks.decisions import Decision
from orchestrator.model.facts import NO_FSID, Cluster, Facts, Host, Osd
from orchestrator.model.names import ObjectKey, OsdId
from orchestrator.model.objects import Objects
from orchestrator.model.plan import ObjectPlan, Reason, assign_to
from orchestrator.planning.crush import topology


def pools_in_manifests(wanted: Objects) -> Iterator[tuple[ObjectKey, WantedPool]]:
    """Yield each pool of the manifests, with the resource that describes it.

    `resolve` fills in defaults such as the CRUSH root. The arguments that are None stand for the
    existing pool and the cluster: neither exists yet.
    """
    root = crush_roots.root_for_cluster(wanted)
    for child in wanted.children:
        if child.deleting:
            continue
        kind, name = child.key.kind, child.key.name
        child_pools: Iterable[WantedPool] = ()
        if kind == pools.KIND:
            child_pools = [pools.wanted_pool(child, None)]
        elif kind == filesystems.KIND:
            child_pools = filesystems.wanted_pools(name, child.spec)
        elif kind == sites.ZONE or (kind == stores.KIND and not child.spec.zone.name):
            child_pools = zone_pools.wanted_pools(kind, name, child.spec)
        yield from ((child.key, pools.resolve(pool, None, None, root)) for pool in child_pools)


def planned_osds(devices: Sequence[Decision]) -> list[Osd]:
    """Return the OSDs that the selected disks will hold.

    `device.wanted` has the OSD settings of a disk that the manifest selects.

    Ceph decides whether a disk without a class is `ssd` or `nvme`, so its OSD is listed as both.
    """
    disks = []  # one entry for each OSD
    for device in devices:
        if settings := device.wanted:
            disk = (device.host, settings.device_class, device.disk.rotational)
            disks += [disk] * settings.osds_per_device
    osds = []
    for number, (host, manifest_class, rotational) in enumerate(disks):
        default_classes = ["hdd"] if rotational else ["ssd", "nvme"]
        classes = [manifest_class] if manifest_class else default_classes
        osds += [
            Osd(id=OsdId(number), uuid="", up=True, in_=True, host=host, device_class=device_class)
            for device_class in classes
        ]
    return osds


def crush_map(wanted: Objects, facts: Facts, osds: Sequence[Osd]) -> Cluster:
    """Return a hypothetical cluster with only these OSDs. Host labels give the CRUSH locations."""
    root = crush_roots.root_for_cluster(wanted)
    osd_hosts = {osd.host for osd in osds}
    crush_locations = {
        str(name): {feasible.ROOT: root, **_location(host)}
        for name, host in facts.hosts.items()
        if name in osd_hosts
    }
    return Cluster(
        fsid=NO_FSID, quorum_names=(), mons=(), osds=tuple(osds), crush_hosts=crush_locations
    )


def _location(host: Host) -> dict[str, str]:
    """Return a host's CRUSH location: from its labels, or else from its ceph.conf."""
    location_in_conf = host.conf.crush_location or ""
    return topology.location_from_labels(host) or topology.parse_location(location_in_conf)


def check(described_pools: Iterable[tuple[ObjectKey, WantedPool]], cluster: Cluster) -> ObjectPlan:
    """Return the blockers and notices that these pools will get once the OSDs exist."""
    blocked: list[Reason] = []
    notices: list[Reason] = []
    for key, pool in described_pools:
        impossible, undersized = feasible.check_pool(pool.name, pool.spec, cluster)
        blocked += assign_to(key, impossible)
        notices += assign_to(key, undersized)
    return ObjectPlan(blocked=tuple(blocked), notices=tuple(notices))
