"""Knows which logical volumes, and which names of devices, outlast the wipe of an OSD."""

from orchestrator.model.facts import Device
from orchestrator.shared import lvm_layout

PV_LINK = "/dev/disk/by-id/lvm-pv-uuid-"
"""A device has such a link only while it belongs to LVM."""


def is_generated(volume: str) -> bool:
    """Return whether ceph-volume or we created the volume with the path `/dev/GROUP/NAME`.

    A wipe deletes such a volume. It only empties an admin's volume, which a new OSD can then use.
    """
    return bool(lvm_layout.GENERATED_PATH.fullmatch(volume))


def lasting_name(disk: Device) -> str:
    """Return a name for the manifest that the device keeps when its last volume is deleted."""
    if not disk.stable_path.startswith(PV_LINK):
        return disk.stable_path
    folders = ("/dev/disk/by-partuuid/", "/dev/disk/by-path/")
    return min((link for link in disk.links if link.startswith(folders)), default=disk.path)
