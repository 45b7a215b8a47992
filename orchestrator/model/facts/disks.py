"""The facts that a host reports about its devices and logical volumes."""

from dataclasses import dataclass

from orchestrator.model.names import NO_FSID, Fsid, OsdId


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdLabel:
    """The BlueStore label on a device. It says which OSD and which cluster own the device."""

    id: OsdId
    uuid: str
    fsid: Fsid


@dataclass(frozen=True, slots=True, kw_only=True)
class Device:
    """One block device of a host.

    The information comes from lsblk, from udev, and from the first bytes on the device.

    - `size`: in bytes
    - `signatures`: all types of content that were found on the device
    - `udev_partition_scheme`: for a partition, the type of its partition table
    - `unfinished`: we began to prepare the device for OSDs, but were interrupted
    """

    name: str
    path: str
    by_id: str
    type: str
    size: int
    links: tuple[str, ...] = ()
    rotational: bool = False
    read_only: bool = False
    removable: bool = False
    model: str = ""
    serial: str = ""
    vendor: str = ""
    filesystem: str = ""
    partition_table: str = ""
    mountpoints: tuple[str, ...] = ()
    holders: tuple[str, ...] = ()
    children: tuple[str, ...] = ()
    parent: str = ""
    osd: OsdLabel | None = None
    error: str = ""
    wwn: str = ""
    signatures: tuple[str, ...] = ()
    udev_partition_scheme: str = ""
    multipath_member: bool = False
    unfinished: bool = False

    @property
    def stable_path(self) -> str:
        """The device's persistent link in /dev/disk/by-id, or its path if there is no such link."""
        return self.by_id or self.path

    @property
    def is_removable_medium(self) -> bool:
        """Whether this is a removable medium, such as a USB stick.

        Some servers mark the SATA and SAS disks in their hot-plug bays as removable too. These do
        not count.
        """
        if not self.removable:
            return False
        names = [link.rpartition("/")[2] for link in self.links]
        is_in_bay = any(name.startswith(("ata-", "scsi-")) for name in names)
        is_usb = any("usb-" in name for name in names)
        return is_usb or not is_in_bay


@dataclass(frozen=True, slots=True, kw_only=True)
class LvmOsd:
    """An OSD on logical volumes, as described by their LVM tags.

    - `devices`: the disks with the OSD's data
    - `db_devices`, `wal_devices`: the disks with the OSD's database and write-ahead log
    - `db`, `wal`: the volumes with the database and the write-ahead log
    """

    id: OsdId
    uuid: str
    fsid: Fsid
    path: str = ""
    devices: tuple[str, ...] = ()
    db: str = ""
    db_devices: tuple[str, ...] = ()
    wal: str = ""
    wal_devices: tuple[str, ...] = ()
    encrypted: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Unfinished:
    """A device that we began to prepare for OSDs, but did not finish.

    We know this from a marker on the host.
    """

    by_id: str
    device: str = ""
    fsid: Fsid = NO_FSID
