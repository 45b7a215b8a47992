"""Describes how a new or moved OSD changes the CRUSH map, for the forecast of data movement.

Each such change is an `Edit`: a dict with the OSD's id, weight, device class or location.
"""

from collections.abc import Iterator, Mapping

from orchestrator.model.disks import edits, pace
from orchestrator.model.disks.decisions import WantedDevice
from orchestrator.model.disks.forecast import Edit
from orchestrator.model.facts import Cluster, Host
from orchestrator.model.plan import Action, Change, OsdHost
from orchestrator.planning.crush import topology

_TIB = 1 << 40


def location(work: OsdHost, host: Host) -> dict[str, str]:
    line = work.crush_location or host.conf.crush_location or work.first_place
    default = {"root": topology.ROOT, "host": host.hostname.partition(".")[0]}
    return topology.parse_location(line) or default


def of_activation(change: Change, place: Mapping[str, str]) -> Iterator[Edit]:
    """Yield the edit of an OSD whose disk was moved here from another host."""
    if change.action is Action.ACTIVATE and change.differs:
        new_place = {**place, "host": change.differs[0].wanted}
        yield {**edits.FORCED, "osd": int(change.subject.name), "location": new_place}


def of_device(
    device: WantedDevice, host: Host, place: Mapping[str, str], cluster: Cluster
) -> Iterator[Edit]:
    disk = next(
        (disk for disk in host.devices if device.path in {disk.path, disk.by_id, *disk.links}), None
    )
    device_class = device.device_class or ("hdd" if disk and disk.rotational else "ssd")
    size = (disk.size if disk else device.size) // device.osds_per_device + (
        device.database_size_mb << 20
    )
    configured_weights = (device.initial_weight, *_initial_weights(cluster))
    weight = next(
        (float(text) for text in configured_weights if text and float(text) >= 0),
        round(size / _TIB, 4),
    )
    new = {"key": edits.NEW, "size": size}
    yield from ({**new, "osd": osd} for osd in device.osd_ids)
    for _ in range(device.osds_per_device - len(device.osd_ids)):
        yield {**new, "weight": weight, "device_class": device_class, "location": place}


def _initial_weights(cluster: Cluster) -> list[str]:
    if "osd/osd_crush_initial_weight" in pace.record(cluster).options:
        return []
    return [
        option.value
        for option in cluster.config
        if option.name == "osd_crush_initial_weight" and not option.mask
    ]
