"""Knows which names of devices outlast the wipe of an OSD."""

from orchestrator.model.facts import Device

PV_LINK = "/dev/disk/by-id/lvm-pv-uuid-"
"""A device has such a link only while it belongs to LVM."""


def lasting_name(disk: Device) -> str:
    """Return a name for the manifest that the device keeps when its last volume is deleted."""
    if not disk.stable_path.startswith(PV_LINK):
        return disk.stable_path
    folders = ("/dev/disk/by-partuuid/", "/dev/disk/by-path/")
    return min((link for link in disk.links if link.startswith(folders)), default=disk.path)
