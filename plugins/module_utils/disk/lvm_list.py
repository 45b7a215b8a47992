"""Finds OSDs on logical volumes by ceph-volume's LVM tags.

BlueStore labels are not enough. They cannot be read if a volume is encrypted or inactive.
We also need the tags to find out which OSD a DB volume belongs to.
"""

from __future__ import annotations

import re
from dataclasses import asdict, dataclass
from typing import TYPE_CHECKING, Any

from ..common import answer, child
from ..shared import redact

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from . import lsblk

_UNSET_TAG_VALUE = "None"
_PHYSICAL_VOLUME = "LVM2_member"
_ENCRYPTED = "crypto_LUKS"
_OSD_VOLUME_NAME_PARTS = ("osd--block--", "osd--db--", "osd--wal--")
_PARTUUID = re.compile(r"[0-9a-f]{8}-[0-9a-f-]{2,27}")  # of GPT or MBR; LVM's uuids look different


@dataclass(frozen=True)
class LvmOsd:
    """An OSD on logical volumes. `path` is its data volume, and `devices` are its disks."""

    id: int
    uuid: str
    fsid: str
    path: str
    devices: tuple[str, ...] = ()
    device_class: str = ""
    encrypted: bool = False
    db: str = ""
    db_devices: tuple[str, ...] = ()
    wal: str = ""
    wal_devices: tuple[str, ...] = ()

    def result(self) -> dict[str, Any]:
        return asdict(self)


def may_hold_osds(devices: Iterable[lsblk.Device]) -> bool:
    """Return whether any of the devices may hold an OSD on a logical volume.

    An LVM physical volume counts even if it shows no logical volumes, because they may be inactive.
    """
    for device in devices:
        looks_like_osd = (
            device.osd or device.filesystem == _ENCRYPTED or _has_osd_volume_name(device.path)
        )
        if device.type == "lvm" and looks_like_osd:
            return True
        if device.filesystem == _PHYSICAL_VOLUME and not device.children:
            return True
    return False


def _has_osd_volume_name(path: str) -> bool:
    return any(name in path for name in _OSD_VOLUME_NAME_PARTS)


def partition_link(uuid: str) -> str:
    """Return the by-partuuid link for a tag such as `ceph.db_uuid`, or "" if it is an LVM uuid.

    The tag `ceph.db_device` is not reliable: it has a kernel name, which may have changed.
    """
    return f"/dev/disk/by-partuuid/{uuid}" if _PARTUUID.fullmatch(uuid) else ""


def list_osds(seconds: float, errors: list[str]) -> list[LvmOsd]:
    """List the OSDs that ceph-volume finds. If ceph-volume fails, add its message to `errors`."""
    try:
        code, out, stderr = child.run_with_timeout(
            ["ceph-volume", "lvm", "list", "--format", "json"], seconds
        )
    except (OSError, TimeoutError, child.ChildGoneError) as error:
        errors.append(f"ceph-volume lvm list: {error}")
        return []
    if code:
        lines = stderr.strip().splitlines()
        last_line = lines[-1] if lines else f"rc {code}"
        errors.append(f"ceph-volume lvm list: {redact.redact(last_line)}")
        return []
    osds, messages = parse(out)
    errors.extend(messages)
    return osds


def parse(text: str) -> tuple[list[LvmOsd], list[str]]:
    """Parse the output of `ceph-volume lvm list`. Return the OSDs and any error messages.

    Volumes are grouped by OSD uuid, not by OSD id, because two clusters may both have an osd.0.
    """
    try:
        document = answer.find_json(text, dict)
    except answer.AnswerError as error:
        return [], [f"ceph-volume lvm list: {error}"]
    messages: list[str] = []
    by_uuid: dict[str, list[Mapping[str, Any]]] = {}
    for key, volumes in document.items():
        if not key.isdecimal() or not isinstance(volumes, list):
            messages.append(f"ceph-volume lvm list: '{key}' is no OSD and is skipped")
            continue
        for volume in volumes:
            uuid = _tag(volume, "osd_fsid") if isinstance(volume, dict) else ""
            if uuid:
                by_uuid.setdefault(uuid, []).append(volume)
            elif not _is_partition(volume):
                messages.append(f"ceph-volume lvm list: a volume of '{key}' names no OSD")
    osds = [_osd(uuid, volumes, messages) for uuid, volumes in sorted(by_uuid.items())]
    return sorted((osd for osd in osds if osd), key=lambda osd: (osd.id, osd.uuid)), messages


def filter_by_cluster(osds: Iterable[LvmOsd], fsid: str) -> list[LvmOsd]:
    """Return the OSDs that belong to the given cluster."""
    return [osd for osd in osds if fsid and osd.fsid == fsid]


def _osd(uuid: str, volumes: Sequence[Mapping[str, Any]], messages: list[str]) -> LvmOsd | None:
    blocks = [volume for volume in volumes if _kind(volume) == "block"]
    osd_ids = {_tag(volume, "osd_id") for volume in blocks}
    if len(blocks) != 1 or not all(osd_id.isdecimal() for osd_id in osd_ids):
        names = ", ".join(sorted(_path(volume) for volume in volumes))
        messages.append(f"ceph-volume lvm list: {uuid} must have exactly one data volume: {names}")
        return None
    (block,) = blocks
    by_kind = {_kind(volume): volume for volume in volumes}
    return LvmOsd(
        id=int(_tag(block, "osd_id")),
        uuid=uuid,
        fsid=_tag(block, "cluster_fsid"),
        path=_path(block),
        devices=_devices(block),
        device_class=_tag(block, "crush_device_class"),
        encrypted=_tag(block, "encrypted") == "1",
        db=_path(by_kind.get("db", {})) or _tagged_device(block, "db"),
        db_devices=_devices(by_kind.get("db", {})),
        wal=_path(by_kind.get("wal", {})) or _tagged_device(block, "wal"),
        wal_devices=_devices(by_kind.get("wal", {})),
    )


def _is_partition(entry: object) -> bool:
    """Return whether the entry is a DB or WAL on a partition.

    Such an entry can be skipped, because the tags of the OSD's data volume also name the partition.
    """
    tags = entry.get("tags") if isinstance(entry, dict) else None
    return isinstance(tags, dict) and "PARTUUID" in tags


def _tagged_device(block: Mapping[str, Any], kind: str) -> str:
    return partition_link(_tag(block, f"{kind}_uuid")) or _tag(block, f"{kind}_device")


def _kind(volume: Mapping[str, Any]) -> str:
    return str(volume.get("type") or _tag(volume, "type"))


def _path(volume: Mapping[str, Any]) -> str:
    return str(volume.get("lv_path") or volume.get("path") or "")


def _devices(volume: Mapping[str, Any]) -> tuple[str, ...]:
    return tuple(str(device) for device in volume.get("devices") or ())


def _tag(volume: Mapping[str, Any], name: str) -> str:
    tags = volume.get("tags")
    value = str((tags if isinstance(tags, dict) else {}).get(f"ceph.{name}") or "")
    return "" if value == _UNSET_TAG_VALUE else value
