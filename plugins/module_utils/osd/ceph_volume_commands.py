"""Builds ceph-volume's command lines, and checks ceph-volume's plan before it writes.

As in Rook, the default mode is raw. LVM is used if an OSD is encrypted, shares its device, has a
metadata device or uses a logical volume. Each command names exactly one data device, so ceph-volume
cannot choose a different device.

Pure: nothing is read or written here.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import answer

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence

_MIB = 1 << 20


class ReportError(Exception):
    """ceph-volume's dry-run report is unreadable or differs from our request.

    The device must not be prepared in this case.
    """


@dataclass(frozen=True)
class Order:
    """The settings with which ceph-volume creates OSDs on one data device.

    - `device`: the path of the data device
    - `total`: how many OSDs the data device should have
    - `count`: how many of these OSDs are missing
    - `metadata`: the path of the metadata device
    - `slots`: how many OSDs will share the metadata device in the end
    - `volume`: the name of the data device as `vg/lv`, if it is a logical volume
    - `osd_ids`: the ids of destroyed OSDs, for the new OSDs to reuse
    """

    device: str
    device_class: str = ""
    encrypted: bool = False
    total: int = 1
    count: int = 1
    metadata: str = ""
    metadata_is_partition: bool = False
    slots: int = 0
    database_bytes: int = 0
    volume: str = ""
    osd_ids: tuple[int, ...] = ()


def choose_mode(entry: Mapping[str, Any], device_type: str) -> str:
    """Return how to prepare a device: `raw`, `batch` (lvm batch) or `volume` (an existing LV)."""
    if device_type == "lvm":
        return "volume"
    special = (
        entry.get("encrypted"),
        entry.get("metadata_device"),
        (entry.get("osds_per_device") or 1) > 1,
    )
    return "batch" if entry.get("mode") == "lvm" or any(special) else "raw"


def refusal_reason(entry: Mapping[str, Any], device_type: str, size: int) -> str:
    """Return why a device cannot be prepared with the requested settings, or "" if it can.

    Rook has the same restrictions.
    """
    if entry.get("size") and entry["size"] != size:
        return f"it has {size} bytes and not {entry['size']}: another device has its name now"
    if entry.get("mode") == "raw" and choose_mode(entry, device_type) != "raw":
        return "mode raw does not go with encryption, a metadata device, several OSDs or a volume"
    if device_type in {"part", "lvm"} and entry.get("encrypted"):
        return "encryption of a partition or of a logical volume is not supported"
    if device_type == "lvm" and (entry.get("osds_per_device") or 1) > 1:
        return "a logical volume holds one OSD only"
    return ""


def raw(order: Order) -> list[str]:
    command = ["raw", "prepare", "--bluestore", "--data", order.device]
    return command + _device_class_arguments(order) + _id_arguments("--osd-id", order)


def volume(order: Order) -> list[str]:
    """Return the `ceph-volume lvm prepare` arguments that create one OSD.

    Use this if the data device is a logical volume, or if the metadata device is a partition
    or already has DB volumes of other OSDs. The command names every device, so no dry run is
    needed.
    """
    command = ["lvm", "prepare", "--bluestore", "--data", order.volume or order.device]
    command += _device_class_arguments(order) + (["--dmcrypt"] if order.encrypted else [])
    command += _id_arguments("--osd-id", order)
    if order.metadata:
        command += ["--block.db", order.metadata]
        if order.database_bytes and not order.metadata_is_partition:
            command += ["--block.db-size", str(order.database_bytes)]
        elif not order.metadata_is_partition:
            command += ["--block.db-slots", str(order.slots)]
    return command


def batch(order: Order, *, report: bool) -> list[str]:
    """Return the `ceph-volume lvm batch` arguments that prepare one data device.

    If `report` is true, the command is a dry run.
    """
    command = ["lvm", "batch", "--prepare", "--bluestore", "--no-auto"]
    command += ["--report", "--format", "json"] if report else ["--yes"]
    command += _id_arguments("--osd-ids", order)
    command += ["--osds-per-device", str(order.total), *_device_class_arguments(order)]
    command += ["--dmcrypt"] if order.encrypted else []
    if order.database_bytes:
        command += ["--block-db-size", str(order.database_bytes)]
    elif order.metadata:
        command += ["--block-db-slots", str(order.slots)]
    command += [order.device]
    return command + (["--db-devices", order.metadata] if order.metadata else [])


def _id_arguments(option: str, order: Order) -> list[str]:
    return [option, *map(str, order.osd_ids[: order.count])] if order.osd_ids else []


def _device_class_arguments(order: Order) -> list[str]:
    return ["--crush-device-class", order.device_class] if order.device_class else []


def database_bytes(megabytes: int) -> int:
    return megabytes * _MIB


def check_report(text: str, order: Order, resolve: Callable[[str], str]) -> None:
    """Raise ReportError if ceph-volume's dry-run report does not match our request."""
    rows = _rows(text)
    if len(rows) != order.count:
        raise ReportError(
            f"ceph-volume would make {len(rows)} OSDs on {order.device} where {order.count} are "
            "wanted: nothing was written"
        )
    for row in rows:
        _check_device(row, "data", order.device, resolve)
        _check_device(row, "block_db", order.metadata, resolve)
        if ("dmcrypt" in str(row.get("encryption"))) != order.encrypted:
            raise ReportError(f"ceph-volume's encryption is {row.get('encryption')}: not as wanted")


def _rows(text: str) -> list[Mapping[str, Any]]:
    try:
        rows = answer.find_json(text, list)
    except answer.AnswerError as error:
        raise ReportError(f"ceph-volume gave no report: {error}") from None
    if not all(isinstance(row, dict) for row in rows):
        raise ReportError("ceph-volume's report is not a list of OSDs: is it older than Ceph 16?")
    return rows  # type: ignore[no-any-return]


def _check_device(
    row: Mapping[str, Any], key: str, wanted: str, resolve: Callable[[str], str]
) -> None:
    found = str(row.get(key) or "")
    same = resolve(found) == resolve(wanted) if found and wanted else found == wanted
    if not same:
        raise ReportError(
            f"ceph-volume would take {found or 'nothing'} as {key} where {wanted or 'nothing'} is "
            "wanted: nothing was written"
        )


def metadata_conflicts(entries: Iterable[tuple[Mapping[str, Any], str, str]]) -> dict[str, str]:
    """Find the data devices that cannot use their metadata device. Map each one to the reason.

    Each item of `entries` is (device settings, real data path, real metadata path).
    """
    every = list(entries)
    return {
        data: reason
        for _entry, data, metadata in every
        if metadata and (reason := _conflict(metadata, every))
    }


def _conflict(metadata: str, entries: Sequence[tuple[Mapping[str, Any], str, str]]) -> str:
    if metadata in {data for _entry, data, _other in entries}:
        return f"its metadata device {metadata} is wanted for data too"
    sharing = [(entry, data) for entry, data, other in entries if other == metadata]
    for key in ("osds_per_device", "database_size_mb"):
        if len({entry.get(key) or 0 for entry, _data in sharing}) > 1:
            shown = ", ".join(f"{data}: {entry.get(key) or 'unset'}" for entry, data in sharing)
            return f"conflicting {key} for one metadata device {metadata} ({shown})"
    return ""
