"""Checks that the new OSD can be created, before `osd replace` touches the old one.

The new disk is usually not inserted yet. But the manifest already says whether the host may get
OSDs, and which devices take the DB and WAL. We check those devices as they will be after the wipe.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from orchestrator.model.disks import decommissioning, logical_volumes
from orchestrator.model.disks.decisions import Mode
from orchestrator.model.facts import Device, Facts, Host
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.stored_requests.retirements import OsdGoal, OsdRequest
from orchestrator.planning.decommissioning.request_change import (
    RefusedError,
    RequestChange,
    require_cluster,
)
from orchestrator.planning.disks import after_wipe, metadata, retired_disks
from orchestrator.planning.disks.disk_inventory import DiskInventory
from orchestrator.planning.disks.osd_settings import OsdSettings
from orchestrator.planning.disks.selectors import Request, device_names, find_device
from orchestrator.planning.disks.unusable_devices import Tree, request_mismatches
from orchestrator.planning.hosts import host_names
from orchestrator.planning.upgrades import known_versions, releases
from orchestrator.shared import lvm_layout

MIB = 1 << 20
_PLAIN_DISK = Device(name="", path="", by_id="", type="disk", size=0)


def validate_replacement(
    spec: CephClusterSpec, facts: Facts, proposal: RequestChange
) -> RequestChange:
    """Return the proposal with notes on the new OSDs. Raise RefusedError if one is impossible."""
    requests = [request for request in proposal.to_store if isinstance(request, OsdRequest)]
    spec = host_names.resolve_in_spec(spec, facts)
    notes: list[str] = []
    for request in requests:
        if request.goal is OsdGoal.REPLACE and (why := pvc_blocker(spec, facts, request)):
            raise RefusedError(f"no new {request.name} could follow: {why}")
    for successor in successors(spec, facts, requests):
        name = successor.request.name
        if why := next(successor.blockers(), ""):
            raise RefusedError(f"no new {name} could follow: {why}")
        notes += (f"note on the new {name}: {text}" for text in successor.notes())
    return replace(proposal, lines=(*proposal.lines, *notes))


def pvc_blocker(spec: CephClusterSpec, facts: Facts, request: OsdRequest) -> str:
    """Return why an OSD on PVCs could get no successor, or "" if it can or is on a disk."""
    claim = next((pvc for pvc in facts.claims or () if pvc.name == request.claim), None)
    device_sets = {device_set.name for device_set in spec.storage.storage_class_device_sets}
    if request.claim and request.device_set not in device_sets:
        return (
            f"the manifest has no device set {request.device_set}. Add it, or use "
            f"`orchestrator osd remove {request.id}`"
        )
    if request.zap and claim and claim.osd and not claim.osd.plain:
        return (
            f"Rook has put LVM or encryption on the PVC {claim.name}, which cannot be wiped here. "
            f"`orchestrator osd replace {request.id}` gives it a new PVC"
        )
    return ""


def successors(
    spec: CephClusterSpec, facts: Facts, requests: Sequence[OsdRequest]
) -> Iterator["Successor"]:
    """Yield the new OSD for each of the `requests` that replaces an OSD that still exists."""
    cluster = require_cluster(facts)
    # DESTROYED is the all-zero uuid that the OSD map shows for a destroyed OSD.
    alive = {osd.uuid for osd in cluster.osds} - {decommissioning.DESTROYED}
    maintenance_keys = (request.key for request in decommissioning.maintenances(facts))
    # Judge the hosts as they will be after maintenance, by leaving those requests out.
    inventory = DiskInventory(
        spec=spec,
        facts=decommissioning.with_requests(facts, added=(), removed=maintenance_keys),
        fsid=cluster.fsid,
    )
    for request in requests:
        host = facts.hosts.get(request.host)
        is_replaced = request.goal is OsdGoal.REPLACE and request.uuid in alive
        if is_replaced and host and host.reachable and not request.claim:
            yield Successor(disk_inventory=inventory, host=host, request=request)


@dataclass(frozen=True, kw_only=True)
class Successor:
    """The OSD that will get the id of a replaced OSD."""

    disk_inventory: DiskInventory
    host: Host
    request: OsdRequest

    def blockers(self) -> Iterator[str]:
        """Yield the blockers that remain whichever disk is inserted, each with its remedy."""
        if why := self.disk_inventory.exclusion_reason(self.host):
            yield (
                f"{self.host.name} gets no new OSDs: {why}. Change that, or use "
                f"`orchestrator osd remove {self.request.id}`"
            )
        # These Ceph versions give a new raw-mode OSD another id than the one asked for.
        versions_with_bug = known_versions.RAW_OSD_ID
        is_raw = not self._databases and self._settings.mode(_PLAIN_DISK) is Mode.RAW
        if releases.parse_version(self.host.ceph_version) in versions_with_bug and is_raw:
            yield f"Ceph {self.host.ceph_version} {versions_with_bug.effect}. Upgrade it first"
        # The old OSD may have a separate database, but no such device is found on the host.
        if self.request.database and not self._databases:
            return  # it is unknown what the wipe will free
        for key, name in self._settings.other_devices.items():
            disk = find_device(name, self._devices_after_wipe.host.devices)
            if disk and not disk.error:
                yield from self._device_blockers(key, name, disk)

    def notes(self) -> Iterator[str]:
        """Yield notes on what the admin must still do, or may not expect."""
        yield from retired_disks.partition_warnings(self.host, self.request.uuid)
        # `other_devices` has the `metadataDevice` and `walDevice` that the manifest names.
        # `selector` is the host's part of `spec.storage`. Its `filters` select such devices too.
        db_and_wal_devices = self._settings.other_devices
        selector = self.disk_inventory.selector(self.host)
        if self._databases and not db_and_wal_devices and not (selector and selector.filters):
            yield (
                "the manifest names no metadataDevice for it, so its database will be on its data "
                f"device; the old OSD uses {', '.join(map(_path_text, self._databases))}"
            )
        for key, name in db_and_wal_devices.items():
            disk = find_device(name, self.host.devices)
            if disk is None or disk.error:
                yield f"it waits for its {key} {name}, which is missing or cannot be read"
        for disk, entry in self._selected_data:
            if self.request.zap:
                # A link /dev/disk/by-id/lvm-pv-uuid-* exists only while the disk belongs to LVM.
                if entry.name.startswith(logical_volumes.PV_LINK):
                    yield f"the wipe deletes the link {entry.name}; name {_path_text(disk)} instead"
                for _, why in request_mismatches(disk, self.host, entry):
                    yield f"it cannot use {_path_text(disk)} again: {why}"
            elif disk.type in metadata.PARTS and entry.name:  # a partition or logical volume
                yield f"create {entry.name} on the new disk, or use the old one again with --zap"

    def _device_blockers(self, key: str, name: str, disk: Device) -> Iterator[str]:
        """Yield why `disk` cannot serve the new OSD. The manifest has it as `key: name`.

        `key` is `metadataDevice` or `walDevice`.
        """
        settings = self._settings
        tree = self._devices_after_wipe
        old_volumes = (old for old in self._databases if old.name in disk.children)
        if volume_names := " or ".join(map(_path_text, old_volumes)):
            yield (
                f"{key} {name} is divided into volumes or partitions of your own. "
                f"Name {volume_names} as {key} in the entry of this OSD in `devices`"
            )
        if name.startswith(logical_volumes.PV_LINK) and not disk.children:
            yield f"the wipe deletes the link {name}. Name {_path_text(disk)} as {key}"
        for _, why in metadata.device_problems(key, disk, settings, tree, self.disk_inventory.fsid):
            yield f"{why}. Name another {key} in the manifest"
        if disk.type in metadata.PARTS and settings.osds_per_device > 1:
            yield f"{key} {name} can serve only one OSD. Name a whole disk, or unset osdsPerDevice"
        field, wanted = ("databaseSizeMB", settings.database_size_mb)
        if key == "walDevice":
            field, wanted = ("walSizeMB", settings.wal_size_mb)
        free = max(0, disk.size - sum(volume.size for volume in tree.children(disk))) // MIB
        if disk.type != "lvm" and free < wanted * lvm_layout.MIN_SIZE_FRACTION:
            yield f"{key} {name} will have {free} MiB free. Set a smaller {field} than {wanted}"

    @cached_property
    def _databases(self) -> list[Device]:
        """The devices with the old OSD's database and WAL."""
        return retired_disks.database_devices(self.host, self.request.uuid)

    @cached_property
    def _selected_data(self) -> list[tuple[Device, Request]]:
        """The old OSD's data devices that the manifest selects and that exist after a wipe.

        Each comes with a `Request`: the name and the settings that the manifest gives the device.
        """
        selector = self.disk_inventory.selector(self.host)
        disks = retired_disks.data_devices(self.host, self.request.uuid)
        persistent_disks = (
            disk for disk in disks if disk.type != "crypt" and not after_wipe.is_generated(disk)
        )
        if selector is None:
            return []
        requests = ((disk, selector.request(disk)) for disk in persistent_disks)
        return [(disk, request) for disk, request in requests if request]

    @cached_property
    def _settings(self) -> OsdSettings:
        """The manifest's settings for the old OSD.

        If its data disk is gone, they come from the entry that names its database device.
        """
        selector = self.disk_inventory.selector(self.host)
        if self._selected_data:
            _, request = self._selected_data[0]
            return request.settings
        if selector is None:
            return OsdSettings()
        tree = Tree(host=self.host)
        parents = [parent for parent in map(tree.parent, self._databases) if parent]
        for disk in (*self._databases, *parents):
            for entry in selector.entries.values():
                if set(device_names(disk)) & set(entry.settings.other_devices.values()):
                    return entry.settings
        return selector.settings

    @cached_property
    def _devices_after_wipe(self) -> Tree:
        """The host's devices after the old database and WAL are wiped."""
        return Tree(host=after_wipe.host_without_content(self.host, self._databases))


def _path_text(disk: Device) -> str:
    """Return the name that an admin knows. For a logical volume, that is /dev/GROUP/NAME."""
    if disk.type != "lvm":
        return logical_volumes.name_after_wipe(disk)
    for link in disk.links:
        folder_in_dev = link.split("/")[2]
        if folder_in_dev not in {"block", "disk", "mapper"}:
            return link
    return disk.stable_path
