"""Parses the `config` maps of `spec.storage`: how OSDs are created, and on which devices.

The manifest has been checked before, so every number is valid. An empty string means "not set".
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import chain

from orchestrator.model.disks.decisions import Mode, WantedDevice
from orchestrator.model.facts import Device as Disk
from orchestrator.model.spec import sizes
from orchestrator.model.spec.storage import FILTERS, filter_key

WHOLE = frozenset({"disk", "mpath", "ssd"})
"""The device types that count as a whole disk for the filter `wholeDisks`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdSettings:
    """How the OSDs of one device are prepared.

    - `metadata_device`, `wal_device`: device names, as written in the manifest
    - `shared_metadata`: true if `metadataDevice` is set for all devices, and false if it is
      set only for this device
    - `shared_wal`: the same for `walDevice`
    """

    device_class: str = ""
    osds_per_device: int = 1
    encrypted: bool = False
    metadata_device: str = ""
    shared_metadata: bool = True
    database_size_mb: int = 0
    wal_device: str = ""
    shared_wal: bool = True
    wal_size_mb: int = 0
    initial_weight: str = ""
    primary_affinity: str = ""

    @property
    def other_devices(self) -> dict[str, str]:
        """The names of the metadata device and the WAL device, by their key in the manifest."""
        names_by_key = {"metadataDevice": self.metadata_device, "walDevice": self.wal_device}
        return {key: name for key, name in names_by_key.items() if name}

    def mode(self, disk: Disk) -> Mode:
        """Return the mode of the OSD: raw (directly on the device) or LVM.

        As in Rook, the mode is raw unless a feature such as encryption needs logical volumes.
        """
        needs_lvm = self.encrypted or self.other_devices or self.osds_per_device > 1
        return Mode.LVM if needs_lvm or disk.type == "lvm" else Mode.RAW

    def wanted_device(self, disk: Disk, metadata_path: str, wal_path: str = "") -> WantedDevice:
        """Return the request to create OSDs with these settings on `disk`."""
        return WantedDevice(
            path=disk.stable_path,
            # Without a /dev/disk/by-id path, the name may later belong to another disk. The
            # size lets the module detect that; 0 turns the check off.
            size=0 if disk.by_id else disk.size,
            device_class=self.device_class,
            mode=self.mode(disk),
            osds_per_device=self.osds_per_device,
            encrypted=self.encrypted,
            metadata_device=metadata_path,
            database_size_mb=self.database_size_mb,
            wal_device=wal_path,
            wal_size_mb=self.wal_size_mb if wal_path else 0,
            initial_weight=self.initial_weight,
            primary_affinity=self.primary_affinity,
        )


def parse_osd_settings(
    config: Mapping[str, str], device_config: Mapping[str, str] | None = None
) -> OsdSettings:
    """Return the OSD settings for one device.

    The device's `config` map overrides the host's.
    """
    overrides = {key: value for key, value in (device_config or {}).items() if value}
    merged = {**config, **overrides}
    return OsdSettings(
        device_class=merged.get("deviceClass", ""),
        osds_per_device=_number(merged, "osdsPerDevice") or 1,
        encrypted=merged.get("encryptedDevice") == "true",
        metadata_device=merged.get("metadataDevice", ""),
        shared_metadata="metadataDevice" not in overrides,
        database_size_mb=_number(merged, "databaseSizeMB"),
        wal_device=merged.get("walDevice", ""),
        shared_wal="walDevice" not in overrides,
        wal_size_mb=_number(merged, "walSizeMB"),
        initial_weight=merged.get("initialWeight", ""),
        primary_affinity=merged.get("primaryAffinity", ""),
    )


def _number(config: Mapping[str, str], key: str) -> int:
    return int(config.get(key) or 0)


@dataclass(frozen=True, slots=True, kw_only=True)
class DeviceFilters:
    """Filters that exclude selected devices, for example by size or model.

    Rook does not have these fields. They have the same names as in cephadm.
    """

    size: str = ""
    model: str = ""
    vendor: str = ""
    rotational: str = ""
    limit: int = 0
    whole_disks: bool = False

    def mismatch(self, disk: Disk) -> str:
        """Return the reason why a filter, such as `size`, excludes `disk`.

        The result is empty if `disk` passes.
        """
        return next(
            chain(
                self._size_mismatch(disk),
                self._model_vendor_mismatch(disk),
                self._rotational_mismatch(disk),
                self._type_mismatch(disk),
            ),
            "",
        )

    def _size_mismatch(self, disk: Disk) -> Iterator[str]:
        if self.size and not sizes.parse(self.size).holds(disk.size):
            yield f"its size of {disk.size / 10**9:.1f} GB is not within {self.size}"

    def _model_vendor_mismatch(self, disk: Disk) -> Iterator[str]:
        if self.model not in disk.model:
            yield f"its model {disk.model or '(unknown)'} does not contain {self.model}"
        if self.vendor not in disk.vendor:
            yield f"its vendor {disk.vendor or '(unknown)'} does not contain {self.vendor}"

    def _rotational_mismatch(self, disk: Disk) -> Iterator[str]:
        if self.rotational and disk.rotational != (self.rotational == "1"):
            yield "it rotates" if disk.rotational else "it does not rotate"

    def _type_mismatch(self, disk: Disk) -> Iterator[str]:
        if self.whole_disks and disk.type not in WHOLE:
            yield "it is not a whole disk"


def parse_device_filters(config: Mapping[str, str], use: str = "") -> DeviceFilters:
    """Return the filters for data devices.

    If `use` is "metadata" or "wal", return the filters for those devices instead.
    """
    values = {name: config.get(filter_key(use, name), "") for name in FILTERS}
    return DeviceFilters(
        size=values["size"],
        model=values["model"],
        vendor=values["vendor"],
        rotational=values["rotational"],
        limit=_number(values, "limit"),
        whole_disks=not use and config.get("wholeDisks") == "true",
    )
