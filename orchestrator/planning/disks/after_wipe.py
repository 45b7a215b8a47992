"""Predicts a host's devices after some OSDs are wiped, so that a plan can decide on them before."""

from collections.abc import Collection
from dataclasses import replace

from orchestrator.model.facts import Device, Host
from orchestrator.planning.disks.selectors import device_names
from orchestrator.planning.disks.unusable_devices import Tree
from orchestrator.shared import lvm_layout


def host_without_osds(host: Host, uuids: Collection[str]) -> Host:
    """Return the host as it will be once the data, DB and WAL of these OSDs are wiped."""
    tree = Tree(host=host)
    encrypted = {osd.uuid for osd in host.osds_lvm if osd.encrypted}

    def is_wiped(disk: Device) -> bool:
        owners = owner_uuids(disk, tree)
        # Only the dm-crypt devices that ceph-volume has made are closed by a wipe.
        child_types = {child.type for child in tree.children(disk)}
        is_opened = owners <= encrypted and child_types == {"crypt"}
        return bool(owners) and owners <= set(uuids) and (not disk.children or is_opened)

    wiped = [disk for disk in host.devices if is_wiped(disk)]
    remaining = tuple(osd for osd in host.osds_lvm if osd.uuid not in uuids)
    return replace(host_without_content(host, wiped), osds_lvm=remaining)


def host_without_content(host: Host, wiped: Collection[Device]) -> Host:
    """Return the host with these devices blank. Volumes that were made for an OSD are gone."""
    names = {disk.name for disk in wiped}
    deleted = {disk.name for disk in wiped if is_generated(disk)}
    deleted |= {disk.name for disk in host.devices if disk.type == "crypt" and disk.parent in names}
    devices = (
        _blank(disk) if disk.name in names else _without_volumes(disk, deleted)
        for disk in host.devices
        if disk.name not in deleted
    )
    return replace(host, devices=tuple(devices))


def owner_uuids(disk: Device, tree: Tree) -> set[str]:
    """Return the uuids of the OSDs that have their data, DB or WAL on the device."""
    data_owners = {label.uuid for label in tree.labels(disk)}
    return data_owners | {osd.uuid for osd in tree.db_or_wal_osds(disk)}


def is_generated(disk: Device) -> bool:
    """Return whether the device is a logical volume that was created for an OSD, not by a user."""
    return any(map(lvm_layout.is_generated, device_names(disk)))


def _blank(disk: Device) -> Device:
    return replace(disk, osd=None, filesystem="", signatures=(), children=(), holders=())


def _without_volumes(disk: Device, deleted: set[str]) -> Device:
    """Return the device without the `deleted` volumes. It is blank if they were its only ones."""
    remaining_children = tuple(name for name in disk.children if name not in deleted)
    return (
        _blank(disk)
        if disk.children and not remaining_children
        else replace(disk, children=remaining_children)
    )
