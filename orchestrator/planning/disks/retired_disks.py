"""Decides how disks are used after an OSD is removed or replaced.

The disk of a removed OSD stays unused. When an OSD is replaced, the OSD on the new disk
gets the old id.

A `Decision` says what happens to one device. Its field `wanted` is set if the device gets a new
OSD. An `OsdRequest` is a stored request about one OSD, such as to remove or replace it. Its `disks`
maps the path of each old data device to its serial number.

`Tree.labels` returns the BlueStore labels on a device and on the devices below it. A label with a
negative `id` is that of a database or WAL. `DESTROYED` is the all-zero uuid that Ceph gives an OSD
after `ceph osd destroy`.
"""

from collections.abc import Sequence
from dataclasses import replace
from shlex import quote

from orchestrator.model.disks import logical_volumes
from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.disks.decommissioning import DESTROYED
from orchestrator.model.facts import Cluster, Device, Host
from orchestrator.model.stored_requests.retirements import OsdGoal, OsdRequest
from orchestrator.planning.disks.selection import mark_skipped
from orchestrator.planning.disks.selectors import device_names
from orchestrator.planning.disks.unusable_devices import Tree

REMOVALS_UNKNOWN = (
    "RemovalsUnknown",
    "it is unknown which disks were removed or are being replaced",
)
"""The code and the reason of a disk that `skip_blank_disks` skips."""


def apply_requests(
    cluster: Cluster | None,
    requests: Sequence[OsdRequest],
    host: Host,
    decisions: tuple[Decision, ...],
) -> tuple[Decision, ...]:
    """Return a host's disk decisions, adjusted for requests to remove or replace OSDs.

    Disks of removed OSDs are skipped, and new disks get the ids of replaced OSDs.
    """
    if cluster is None or not requests:
        return decisions
    if "osds" in cluster.failed_queries:
        return skip_blank_disks(decisions)
    existing_uuids = {osd.uuid for osd in cluster.osds} - {DESTROYED}
    tree = Tree(host=host)
    destroyed = {
        request.uuid: request
        for request in requests
        if request.destroys and request.uuid not in existing_uuids
    }
    adjusted = [
        _skip_if_removed(_skip_if_destroyed_osd(decision, tree, destroyed), requests)
        for decision in decisions
    ]
    waiting = [request for request in requests if _awaits_disk(request, cluster, host)]
    selected_paths = {decision.disk.stable_path for decision in adjusted if decision.wanted}
    # Serve first the requests whose old disk can be used again.
    for request in sorted(waiting, key=lambda request: selected_paths.isdisjoint(request.disks)):
        adjusted = _assign_new_disk(
            request, adjusted, ready=request.uuid in destroyed and not request.needs_wipe
        )
    return tuple(_with_old_database_size(decision, adjusted, waiting) for decision in adjusted)


def skip_blank_disks(decisions: Sequence[Decision]) -> tuple[Decision, ...]:
    """Mark every disk that would get a new OSD as skipped, and return all disk decisions.

    Use this while the list of removed OSDs is unknown. Any blank disk might come from a
    removed OSD, and those disks must stay unused.
    """
    return tuple(
        mark_skipped(decision, REMOVALS_UNKNOWN) if decision.wanted else decision
        for decision in decisions
    )


def data_devices(host: Host, uuid: str) -> list[Device]:
    """Return the devices that hold the data of the OSD with this uuid.

    The OSD's database device is left out: its label has the same uuid, but no OSD id.
    """
    tree = Tree(host=host)
    return [
        disk
        for disk in host.devices
        if any(label.id >= 0 and label.uuid == uuid for label in tree.labels(disk))
    ]


def database_devices(host: Host, uuid: str) -> list[Device]:
    """Return the volumes, partitions and disks that hold only this OSD's database or WAL.

    They are found by their BlueStore labels even if the data disk, with the LVM tags, is gone.
    """
    tree = Tree(host=host)
    paths_in_lvm_tags = {
        path for osd in host.osds_lvm if osd.uuid == uuid for path in (osd.db, osd.wal)
    }

    def is_labelled(disk: Device) -> bool:
        opened = (child for child in tree.children(disk) if child.type == "crypt")
        labels = (device.osd for device in (disk, *opened) if device.osd)
        return any(label.uuid == uuid and label.id < 0 for label in labels)

    return [
        disk
        for disk in host.devices
        if disk.type != "crypt"
        and (is_labelled(disk) or paths_in_lvm_tags & set(device_names(disk)))
    ]


def partition_warnings(host: Host, uuid: str) -> list[str]:
    """Return a warning for each DB or WAL partition that a wipe may skip.

    A partition is wiped only if we can prove that it still belongs to this OSD.
    """
    tree = Tree(host=host)
    warnings = []
    for disk in database_devices(host, uuid):
        owners = {device.osd.uuid for device in (disk, *tree.children(disk)) if device.osd}
        if disk.type != "part" or not disk.filesystem or uuid in owners:
            continue
        if disk.filesystem == "crypto_LUKS" and not disk.children:
            warnings.append(
                f"{disk.path} is encrypted and closed, so it is left alone unless its LUKS header "
                "names the old OSD. If it stays and holds nothing else, clear it with "
                f"`ceph-volume lvm zap {quote(disk.path)}`"
            )
        else:
            warnings.append(f"{disk.path} holds something else now, so it is left alone")
    return warnings


def identities(devices: Sequence[Device]) -> dict[str, str]:
    """Map each device's stable path to its WWN or serial number, for `OsdRequest.disks`.

    Two types of device are left out, because they are deleted together with their OSD:
    dm-crypt devices, and the logical volumes that ceph-volume creates for OSD data.
    """
    persistent = (
        disk for disk in devices if disk.type != "crypt" and "osd--block--" not in disk.path
    )
    return {_path_after_wipe(disk): serial(disk) for disk in persistent}


def _path_after_wipe(disk: Device) -> str:
    """Return the device's stable path, unless that is an LVM link that a wipe deletes."""
    return disk.path if disk.stable_path.startswith(logical_volumes.PV_LINK) else disk.stable_path


def serial(disk: Device) -> str:
    return disk.wwn or disk.serial


def _skip_if_destroyed_osd(
    decision: Decision, tree: Tree, destroyed: dict[str, OsdRequest]
) -> Decision:
    """Return `decision`, marked as skipped if all OSDs on its device were removed.

    `destroyed` maps the uuid of each removed OSD to the request that removed it.
    """
    uuids = [label.uuid for label in tree.labels(decision.disk) if label.id >= 0]
    if not uuids or not all(uuid in destroyed for uuid in uuids):
        return decision
    request = destroyed[uuids[0]]
    text = f"holds the old data of {request.name}, which `orchestrator osd {request.goal}` took out"
    return replace(
        mark_skipped(decision, ("RemovedOsd", f"{text}; the disk can be pulled")), osds=()
    )


def _skip_if_removed(decision: Decision, requests: Sequence[OsdRequest]) -> Decision:
    """Return `decision`, marked as skipped if an OSD was removed from its device.

    The manifest still selects this device. Without this rule, the blank device would get a
    new OSD at once.
    """
    if not decision.wanted:
        return decision
    for request in requests:
        if request.goal is OsdGoal.REMOVE and _is_disk_of(request, decision):
            text = (
                f"{request.name} was removed from it; "
                f"`orchestrator osd forget {request.id}` lets it be used again"
            )
            skipped = mark_skipped(decision, ("RemovedOsd", text))
            # A device that still has other OSDs is shown as in use, not as skipped.
            return replace(skipped, state=State.OSD) if skipped.osds else skipped
    return decision


def _is_disk_of(request: OsdRequest, decision: Decision) -> bool:
    """Return whether the device in `decision` was a disk of the OSD in `request`.

    The host and the path must match. If the serial number is known, it must match too. The
    serial number alone is not enough, because all partitions of a disk have the same one.
    """
    # None means that the path is not listed, and "" that its serial number is unknown.
    serial_at_stable_path = request.disks.get(decision.disk.stable_path)
    stored_serial = request.disks.get(_path_after_wipe(decision.disk), serial_at_stable_path)
    return request.host == decision.host and stored_serial in {"", serial(decision.disk)}


def _awaits_disk(request: OsdRequest, cluster: Cluster, host: Host) -> bool:
    """Return whether `request` replaces an OSD on this host, and still needs a new disk.

    A disk is needed until the new OSD has been created with the old id. An interrupted
    creation does not count, because it will be undone and repeated.
    """
    if request.goal is not OsdGoal.REPLACE or request.done or request.host != host.name:
        return False
    if request.claim:
        return False
    osd = next((osd for osd in cluster.osds if osd.id == request.id), None)
    if osd is None or osd.uuid in {request.uuid, DESTROYED}:
        return True
    return not osd.up and bool(host.unfinished)  # the host's interrupted OSD preparations


def _assign_new_disk(
    request: OsdRequest, decisions: list[Decision], *, ready: bool
) -> list[Decision]:
    """Choose the new disk for an OSD replacement, and return the updated decisions.

    The choice is the free disk that is most similar to the old disk.

    `ready` is true once the old OSD is destroyed and any required wipe is done. Then the new
    disk gets an OSD with the old id. Until then, the new disk is only reserved.
    """
    # A disk is free if its OSDs and the ids already assigned to it leave room for another OSD.
    free = [
        (decision, decision.wanted)
        for decision in decisions
        if decision.wanted
        and len(decision.osds) + len(decision.wanted.osd_ids) < decision.wanted.osds_per_device
    ]
    if not free:
        return decisions
    best, wanted = min(free, key=lambda pair: _distance_from_old_disk(request, pair[0].disk))
    if ready:
        wanted = replace(wanted, osd_ids=(*wanted.osd_ids, request.id))
        chosen = replace(best, wanted=wanted, reason=f"{best.reason}; it becomes {request.name}")
    else:
        text = f"it becomes {request.name} when the old {request.name} is destroyed"
        chosen = mark_skipped(best, ("ReservedForReplacement", text))
    return [chosen if decision is best else decision for decision in decisions]


def _with_old_database_size(
    decision: Decision, decisions: Sequence[Decision], waiting: Sequence[OsdRequest]
) -> Decision:
    """Give a replacement OSD the database size of the old OSD. Return the updated decision.

    If the manifest sets a database size, that size is used instead.

    Without a size limit, the first replacements would fill the shared metadata device.
    Later replacements would then find no space there.
    """
    wanted = decision.wanted
    if wanted is None or wanted.database_size_mb or not wanted.metadata_device:
        return decision
    others = (other.wanted for other in decisions if other.wanted)
    sharing = (device for device in others if device.metadata_device == wanted.metadata_device)
    ids = {osd for device in sharing for osd in device.osd_ids}
    sizes = (
        request.database_mb for request in waiting if request.id in ids and request.database_mb
    )
    return replace(decision, wanted=replace(wanted, database_size_mb=min(sizes, default=0)))


def _distance_from_old_disk(request: OsdRequest, disk: Device) -> tuple[bool, float]:
    """Return a sort key: the old disk itself first, and then the disks closest to its size."""
    size = request.size or request.weight * 1024**4  # a CRUSH weight is a size in TiB
    return disk.stable_path not in request.disks, abs(disk.size - size)
