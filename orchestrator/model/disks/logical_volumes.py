"""Finds a device name that is still valid after the device's OSD has been wiped."""

from orchestrator.model.facts import Device

PV_LINK = "/dev/disk/by-id/lvm-pv-uuid-"
"""A device has such a link only while it belongs to LVM."""


def name_after_wipe(disk: Device) -> str:
    """Return a path for the manifest that still exists after the disk's LVM data is removed."""
    if not disk.stable_path.startswith(PV_LINK):
        return disk.stable_path
    folders = ("/dev/disk/by-partuuid/", "/dev/disk/by-path/")
    return min((link for link in disk.links if link.startswith(folders)), default=disk.path)
