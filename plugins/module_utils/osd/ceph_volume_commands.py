"""Builds ceph-volume's command lines, and refuses settings that conflict.

As in Rook, the default mode is raw. An OSD uses LVM in any of these cases:

- It is encrypted.
- It shares its device with other OSDs.
- It has a metadata or WAL device.
- Its device is a logical volume.

Each command creates one OSD and lists all of its devices, so ceph-volume cannot choose a different
device.

An `entry` has the settings that the plan gives for one data device. This file does no I/O.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ..shared import arguments, lvm_layout

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

_MIB = 1 << 20


@dataclass(frozen=True)
class PrepareSettings:
    """The settings with which ceph-volume creates OSDs on one data device.

    - `device`: the path of the data device
    - `osd_ids`: the ids of destroyed OSDs, for the new OSDs to reuse
    """

    device: str
    device_class: str = ""
    encrypted: bool = False
    osd_ids: tuple[int, ...] = ()


def choose_mode(entry: Mapping[str, Any], device_type: str) -> str:
    """Return how to prepare a device: `raw`, or `volume` for logical volumes."""
    reasons_for_lvm = (
        device_type == "lvm",
        entry.get("encrypted"),
        entry.get("metadata_device"),
        entry.get("wal_device"),
        (entry.get("osds_per_device") or 1) > 1,
    )
    return "volume" if entry.get("mode") == "lvm" or any(reasons_for_lvm) else "raw"


def refusal_reason(entry: Mapping[str, Any], device_type: str, size: int) -> str:
    """Return why a device cannot be prepared with the requested settings, or "" if it can."""
    # `size` in the settings is the size that the device had when the plan was made.
    if entry.get("size") and entry["size"] != size:
        return f"it has {size} bytes and not {entry['size']}: another device has its name now"
    if entry.get("mode") == "raw" and choose_mode(entry, device_type) != "raw":
        return "mode raw does not go with encryption, a metadata device, several OSDs or a volume"
    if device_type == "lvm" and (entry.get("osds_per_device") or 1) > 1:
        return "a logical volume holds one OSD only"
    return ""


def raw_prepare_arguments(settings: PrepareSettings) -> list[str]:
    """Return the `ceph-volume raw prepare` arguments for the one OSD on a device."""
    command = ["raw", "prepare", "--bluestore", "--data", settings.device]
    return command + _device_class_arguments(settings) + _id_arguments(settings, number=0)


def lvm_prepare_arguments(
    settings: PrepareSettings, number: int, uuid: str, volumes: Mapping[str, str]
) -> list[str]:
    """Return the `ceph-volume lvm prepare` arguments for one new OSD on a device.

    `number` is the index of this OSD among the device's new OSDs, starting at 0. `volumes`
    maps `block`, `db` and `wal` to the OSD's logical volumes, in the form `vg/lv`.
    """
    command = ["lvm", "prepare", "--bluestore", "--osd-fsid", uuid]
    for kind, name in volumes.items():
        command += ["--data" if kind == "block" else f"--block.{kind}", name]
    command += _device_class_arguments(settings) + (["--dmcrypt"] if settings.encrypted else [])
    return command + _id_arguments(settings, number)


def _id_arguments(settings: PrepareSettings, number: int) -> list[str]:
    return ["--osd-id", str(settings.osd_ids[number])] if number < len(settings.osd_ids) else []


def _device_class_arguments(settings: PrepareSettings) -> list[str]:
    name = settings.device_class
    return [*arguments.option("--crush-device-class", name)] if name else []


def database_bytes(megabytes: int) -> int:
    return megabytes * _MIB


def wal_bytes(megabytes: int) -> int:
    return (megabytes or lvm_layout.WAL_MEGABYTES) * _MIB


def metadata_conflicts(entries: Iterable[tuple[Mapping[str, Any], str, str]]) -> dict[str, str]:
    """Find the data devices that cannot use their metadata device. Map each one to the reason.

    Each item of `entries` is (device settings, real data path, real metadata path).
    """
    all_entries = list(entries)
    conflicts = {}
    for _entry, data, metadata in all_entries:
        reason = _conflict(metadata, all_entries) if metadata else ""
        if reason:
            conflicts[data] = reason
    return conflicts


def _conflict(metadata: str, entries: Sequence[tuple[Mapping[str, Any], str, str]]) -> str:
    """Return why the device `metadata` cannot be used as a metadata device, or "" if it can."""
    if metadata in {data for _entry, data, _other in entries}:
        return f"its metadata device {metadata} is wanted for data too"
    sharing = [(entry, data) for entry, data, other in entries if other == metadata]
    for key in ("osds_per_device", "database_size_mb"):
        if len({entry.get(key) or 0 for entry, _data in sharing}) > 1:
            values = ", ".join(f"{data}: {entry.get(key) or 'unset'}" for entry, data in sharing)
            return f"conflicting {key} for one metadata device {metadata} ({values})"
    return ""
