"""Compares existing OSDs with what the manifest would create today. Only a rebuild changes that."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

from orchestrator.model.disks import claim_templates
from orchestrator.model.disks.volume_claims import DATA, VolumeClaim
from orchestrator.model.facts import Daemon, Device, Host, LvmOsd, Osd
from orchestrator.model.spec.storage import StorageClassDeviceSet
from orchestrator.planning.disks import after_wipe, retired_disks, selection
from orchestrator.planning.disks.disk_inventory import DiskInventory
from orchestrator.planning.disks.osd_settings import OsdSettings
from orchestrator.planning.disks.selectors import device_names, find_device

BLUESTORE = "bluestore"
_MIB = 1 << 20


@dataclass(frozen=True, kw_only=True)
class DeployedOsd:
    """An OSD with its host and its unit or Deployment. `claim` is its data PVC, if it has one."""

    osd: Osd
    host: Host
    daemon: Daemon
    claim: VolumeClaim | None
    disk_inventory: DiskInventory

    def migrations(self) -> Iterator[str]:
        """Yield the differences for which Rook's `storage.migration` rebuilds an OSD."""
        wants_encryption = self._wants_encryption
        if wants_encryption is not None and wants_encryption != self._is_encrypted:
            yield "it gets encrypted" if wants_encryption else "it LOSES its encryption"
        if self.daemon.objectstore and self.disk_inventory.spec.storage.store.type == BLUESTORE:
            yield f"its store changes from {self.daemon.objectstore} to {BLUESTORE}"

    def differences(self) -> Iterator[str]:
        """Yield all that a rebuild would change."""
        yield from self.migrations()
        if self.claim:
            yield from self._pvc_differences()
        else:
            yield from self._device_differences()

    @cached_property
    def _volumes(self) -> LvmOsd | None:
        return next((osd for osd in self.host.osds_lvm if osd.uuid == self.osd.uuid), None)

    @cached_property
    def _data_devices(self) -> list[Device]:
        return retired_disks.data_devices(self.host, self.osd.uuid)

    @cached_property
    def _settings(self) -> OsdSettings | None:
        """The manifest's settings for the OSD's disk. None if it does not select that disk."""
        selector = self.disk_inventory.assignment.selectors.get(self.host.name)
        if selector is None or self.host.volumes_error:
            return None
        persistent_disks = (
            disk for disk in self._data_devices if not after_wipe.is_generated(disk)
        )
        requests = (selector.request(disk) for disk in persistent_disks if disk.type != "crypt")
        return next((request.settings for request in requests if request), None)

    @property
    def _device_set(self) -> StorageClassDeviceSet | None:
        device_sets = self.disk_inventory.spec.storage.storage_class_device_sets
        name = self.claim.device_set if self.claim else ""
        return next((device_set for device_set in device_sets if device_set.name == name), None)

    @property
    def _wants_encryption(self) -> bool | None:
        """None if the manifest says nothing about this OSD, or if its state is unknown."""
        if self.claim:
            is_known = self.claim.osd is not None and self.claim.osd.plain
            return self._device_set.encrypted if self._device_set and is_known else None
        return self._settings.encrypted if self._settings else None

    @property
    def _is_encrypted(self) -> bool:
        if self.claim:
            return bool(self.claim.osd and self.claim.osd.key_store)
        return bool(self._volumes and self._volumes.encrypted)

    def _pvc_differences(self) -> Iterator[str]:
        if self.claim and self.claim.osd and self._device_set:
            wanted = set(claim_templates.by_role(self._device_set))
            present = set(self.claim.osd.volumes)
            yield from (f"it gets a {role} PVC" for role in sorted(wanted - present - {DATA}))
            yield from (f"it loses its {role} PVC" for role in sorted(present - wanted))

    def _device_differences(self) -> Iterator[str]:
        settings = self._settings
        selector = self.disk_inventory.selector(self.host)
        if settings is None or selector is None:
            return
        volumes = self._volumes or LvmOsd(id=self.osd.id, uuid="", fsid=self.daemon.fsid)
        parts = (
            ("database", "metadata", settings.metadata_device, (volumes.db, *volumes.db_devices)),
            ("WAL", "wal", settings.wal_device, (volumes.wal, *volumes.wal_devices)),
        )
        for part, use, wanted_name, present_paths in parts:
            if wanted_name:
                wanted_disk = find_device(wanted_name, self.host.devices)
                wanted_paths = device_names(wanted_disk) if wanted_disk else ()
                if not any(path and path in wanted_paths for path in present_paths):
                    yield f"its {part} goes to {wanted_name}"
            elif use in selector.filters and not any(present_paths):
                yield f"its {part} goes to a disk that the {use} filters select"
            elif use not in selector.filters and any(present_paths):
                yield f"its {part} goes to its data device"

    def disk_blocker(self) -> str:
        """Return why the OSD's disk would get no new OSD after the wipe, or "" if it would."""
        if why := self.disk_inventory.exclusion_reason(self.host):
            return f"{self.host.name} gets no new OSDs: {why}"
        if self._settings is None:
            return self.host.volumes_error or "the manifest does not select its disk"
        wiped_host = after_wipe.host_without_osds(self.host, {self.osd.uuid})
        selector = self.disk_inventory.selector(self.host)
        fsid = self.disk_inventory.fsid
        names = {disk.name for disk in self._data_devices}
        decisions = selection.decide(wiped_host, selector, fsid)
        osd_disk_decisions = [decision for decision in decisions if decision.disk.name in names]
        if any(decision.wanted for decision in osd_disk_decisions):
            return ""
        reasons = (
            f"{decision.disk.stable_path} {decision.reason}" for decision in osd_disk_decisions
        )
        return f"its disk would not be used again: {'; '.join(reasons)}"

    def database_share_mb(self) -> int:
        """Return the OSD's equal share of the manifest's `metadataDevice`, or 0 if it has none.

        OSDs are rebuilt one at a time. Without this limit, the first would take the whole device.
        """
        settings = self._settings
        selector = self.disk_inventory.selector(self.host)
        name = settings.metadata_device if settings else ""
        device = find_device(name, self.host.devices) if name else None
        if device is None or selector is None or device.type in {"part", "lvm"}:
            return 0
        decisions = self.disk_inventory.decisions[self.host.name]
        used = (decision.disk for decision in decisions if decision.osds or decision.wanted)
        requests = (selector.request(disk) for disk in used if not after_wipe.is_generated(disk))
        osd_count = sum(
            request.settings.osds_per_device
            for request in requests
            if request and request.settings.metadata_device in device_names(device)
        )
        return device.size // max(1, osd_count) // _MIB
