"""Describes how a new or moved OSD changes the CRUSH map, for the forecast of data movement.

Each such change is an `Edit`: a dict with the OSD's id, weight, device class or location. The
forecast evaluates edits with the same `key` together, and never refuses those marked `FORCED`.
"""

from collections.abc import Iterator, Mapping

from orchestrator.model.disks import edits, pace
from orchestrator.model.disks.decisions import WantedDevice
from orchestrator.model.disks.forecast import Edit
from orchestrator.model.facts import Cluster, Host
from orchestrator.model.plan import Action, Change, OsdHost
from orchestrator.planning.crush import topology

_MIB = 1 << 20
_TIB = 1 << 40


def location(osd_host: OsdHost, host: Host) -> dict[str, str]:
    """Return the CRUSH location of the host's new OSDs, as `{bucket type: bucket name}`.

    `osd_host` is the OSD step's input for this host. Its `initial_crush_location` is where OSDs
    with an initial weight are added before they start. Without any configured location, the result
    is Ceph's default.
    """
    location_text = (
        osd_host.crush_location or host.conf.crush_location or osd_host.initial_crush_location
    )
    default = {"root": topology.ROOT, "host": host.hostname.partition(".")[0]}
    return topology.parse_location(location_text) or default


def activation_edits(change: Change, crush_location: Mapping[str, str]) -> Iterator[Edit]:
    """Yield the edit of an OSD whose disk was moved here from another host.

    The activation of such an OSD has one entry in `differs`: its old and its new CRUSH host.
    """
    if change.action is Action.ACTIVATE and change.differs:
        new_location = {**crush_location, "host": change.differs[0].wanted}
        yield {**edits.FORCED, "osd": int(change.subject.name), "location": new_location}


def new_osd_edits(
    device: WantedDevice, host: Host, crush_location: Mapping[str, str], cluster: Cluster
) -> Iterator[Edit]:
    """Yield one edit for each OSD that will be created on the device.

    An OSD that reuses the id of a destroyed OSD (`device.osd_ids`) keeps that OSD's weight, class
    and location.
    """
    disk = next(
        (disk for disk in host.devices if device.path in {disk.path, disk.by_id, *disk.links}), None
    )
    default_class = "hdd" if disk and disk.rotational else "ssd"
    device_class = device.device_class or default_class
    device_bytes = disk.size if disk else device.size
    database_bytes = device.database_size_mb * _MIB
    size = device_bytes // device.osds_per_device + database_bytes
    configured_weights = (device.initial_weight, *_initial_weights(cluster))
    # For Ceph, a negative initial weight means that none is set.
    valid_weights = (float(text) for text in configured_weights if text and float(text) >= 0)
    weight_by_size = round(size / _TIB, 4)
    weight = next(valid_weights, weight_by_size)
    new_osd = {"key": edits.NEW, "size": size}
    for reused_id in device.osd_ids:
        yield {**new_osd, "osd": reused_id}
    for _ in range(device.osds_per_device - len(device.osd_ids)):
        yield {
            **new_osd,
            "weight": weight,
            "device_class": device_class,
            "location": crush_location,
        }


def _initial_weights(cluster: Cluster) -> list[str]:
    """Return the values of `osd_crush_initial_weight` in the mon config database.

    Return nothing if we have set that option ourselves, to fill new OSDs slowly. `pace.stored_move`
    lists the options that we have set for this purpose.
    """
    if "osd/osd_crush_initial_weight" in pace.stored_move(cluster).options:
        return []
    return [
        option.value
        for option in cluster.config
        if option.name == "osd_crush_initial_weight" and not option.mask
    ]
