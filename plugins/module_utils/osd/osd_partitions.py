"""Decides whether a partition still holds the database or WAL of an OSD.

The LVM tags of the OSD's data volume refer to the partition by its PARTUUID. That is no proof,
because the PARTUUID remains when an admin reuses the partition. So we check its content.
"""

from __future__ import annotations

from shlex import quote
from typing import TYPE_CHECKING

from ..disk import probe

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from ..disk.lsblk import Device

LUKS = "crypto_LUKS"


def open_crypt_devices(partition: Device, devices: Sequence[Device]) -> list[Device]:
    """Return the dm-crypt devices of an encrypted partition."""
    return [device for device in devices if device.parent == partition.name]


def has_database_label(partition: Device, devices: Sequence[Device], uuid: str) -> bool:
    """Return whether the partition, or its open dm-crypt device, has this OSD's DB or WAL label."""
    # The label of a DB or WAL has the OSD's uuid but no id, which is reported as -1.
    return all(
        device.osd and device.osd["uuid"] == uuid and device.osd["id"] < 0 and not device.holders
        for device in open_crypt_devices(partition, devices) or [partition]
    )


def still_belongs_to_osd(partition: Device, devices: Sequence[Device], uuid: str) -> bool:
    """Return whether a partition provably still belongs to the OSD with this uuid.

    A closed LUKS partition cannot be opened to check, because Ceph deleted the passphrase with the
    OSD. But newer releases of ceph-volume write the OSD's uuid into the LUKS header, and
    `luksFormat` would have cleared it.
    """
    if partition.error:
        return False
    if partition.filesystem == LUKS and not open_crypt_devices(partition, devices):
        return probe.read_luks_subsystem(partition.path) == f"ceph_fsid={uuid}"
    return has_database_label(partition, devices, uuid)


def unproven_partitions(
    links: Collection[str], devices: Sequence[Device], uuid: str
) -> dict[str, str]:
    """Map each partition in `links` that may contain foreign data to a message for the user."""
    messages = {}
    for device in devices:
        content = device.error or device.filesystem or device.partition_table
        for link in set(links) & set(device.links):
            if content and not still_belongs_to_osd(device, devices, uuid):
                messages[link] = (
                    f"nothing proves that its content ({content}) still belongs to the OSD {uuid}. "
                    f"If it does, clear it with `ceph-volume lvm zap {quote(device.path)}`"
                )
    return messages
