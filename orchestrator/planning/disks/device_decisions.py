"""Decides whether a single device becomes an OSD. selection.py then compares the devices.

The content of the device has priority over the manifest. So an existing OSD stays an
OSD. A device with other data is never used, even if the manifest asks for it.

A `Finding` is a pair of a code and a text. `selected_by` is the manifest field that selects a
device, such as `deviceFilter`. `disk.unfinished` means that we were interrupted while we prepared
it.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace

from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import Device as Disk
from orchestrator.model.facts import OsdLabel
from orchestrator.model.names import Fsid, OsdId
from orchestrator.planning.disks.metadata import Metadata
from orchestrator.planning.disks.selectors import EVERY, Request, Selector
from orchestrator.planning.disks.unusable_devices import (
    LEVELS,
    MINIMUM_BYTES,
    Finding,
    Tree,
    request_mismatches,
    unusable_findings,
)

HARMLESS_WITH_FILTER = frozenset(
    {
        "AnotherPath",
        "HasChildren",
        "LimitReached",
        "MetadataDevice",
        "MultipathMember",
        "NotExplicit",
        "NotMatched",
        "OsdDatabase",
        "PartOfOsd",
        "PhantomPartition",
    }
)
"""Harmless reasons to skip a device that matches a filter, such as `deviceFilter`.

The user gets no notice for these reasons. Filters often match extra devices, for
example the partitions of a disk that is already an OSD.
"""

HARMLESS_WITH_ALL_DEVICES = HARMLESS_WITH_FILTER | {
    "LoopNotAllowed",
    "Mounted",
    "NoSize",
    "ReadOnly",
    "Removable",
    "TypeNotSupported",
    "Volatile",
}
"""Harmless reasons to skip a device when `useAllDevices` is set.

The user gets no notice for these reasons. `useAllDevices` selects every device, so it
is normal that some of them are mounted or read-only, for example.
"""

IMPOSSIBLE_CODES = frozenset(
    {
        "NoSize",
        "ReadOnly",
        "Removable",
        "SeveralNotPossible",
        "TypeNotSupported",
        "Volatile",
    }
)
"""Reasons why a device can never become the requested OSD, such as `ReadOnly`.

If such a device is listed in `devices`, the manifest has an error.
"""

MIN_FREE_FRACTION = 0.9
"""The free space that one more OSD needs on a disk, as a fraction of the normal OSD size.

The normal size is the disk size divided by `osdsPerDevice`. The fraction is below 1,
because LVM rounds the sizes of volumes.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class DeviceEvaluator:
    """Decides for each device of one host whether it becomes an OSD.

    - `tree`: the host's block devices
    - `selector`: the manifest's choice of devices; None if the host gets no new OSDs
    - `requests`: what the manifest asks of each selected device, by kernel name
    - `metadata`: the devices that the manifest names as `metadataDevice` or `walDevice`
    - `duplicate_uuids`: the uuids of OSDs that were found on more than one device
    - `exclusion_text`: why the host gets no new OSDs
    """

    tree: Tree
    selector: Selector | None
    requests: Mapping[str, Request]
    metadata: Metadata
    fsid: Fsid | None
    duplicate_uuids: Collection[str]
    exclusion_text: str = ""

    def verdict(self, disk: Disk) -> Decision:
        """Return the decision about one device: it has an OSD, gets one, or is skipped."""
        request = self.requests.get(disk.name)
        osds = self.tree.our_osd_ids(disk, self.fsid)
        if osds and not disk.unfinished and not disk.multipath_member:
            return self._existing_osd_decision(disk, osds, request)
        why_not = self._unusable_reason(disk)
        if request is None or self.selector is None:
            return self._skipped(disk, why_not or self._not_selected_reason(disk))
        mismatch = self.selector.data_filters.mismatch(disk)
        if why_not is None and mismatch:
            why_not = "NotMatched", mismatch
        if why_not is None:
            why_not = next(request_mismatches(disk, self.tree.host, request), None)
        if why_not is None:
            return self._selected_decision(disk, request)
        return self._refused_decision(disk, request, why_not, passes_filters=not mismatch)

    def _unusable_reason(self, disk: Disk) -> Finding | None:
        if self.metadata.disks and self.metadata.is_metadata_device(disk):
            return "MetadataDevice", "is the metadataDevice or walDevice of other disks"
        return next(unusable_findings(disk, self.tree, self.fsid), None)

    def _not_selected_reason(self, disk: Disk) -> Finding:
        if self.selector is None:
            return "HostNotSelected", self.exclusion_text or "this host is not in storage.nodes"
        # If nothing is selected, `deviceFilter` may have been written for a link to the device.
        link = "" if self.requests else self.selector.filtered_link(disk)
        if link:
            text = f"deviceFilter {self.selector.device_filter} matches no kernel name, but the "
            return "NotSelected", f"{text}link {link}: use devicePathFilter"
        return "NotSelected", "the manifest's storage section does not ask for it"

    def _skipped(self, disk: Disk, finding: Finding) -> Decision:
        """Return the decision to skip a device. The other decisions are changed copies of it."""
        code, reason = finding
        return Decision(
            host=self.tree.host.name, disk=disk, state=State.SKIPPED, code=code, reason=reason
        )

    def _selected_decision(self, disk: Disk, request: Request) -> Decision:
        prefix = "its preparation was interrupted; " if disk.unfinished else ""
        code = "Unfinished" if disk.unfinished else "Selected"
        decision = self._skipped(disk, (code, f"{prefix}matched by {request.selected_by}"))
        return replace(decision, state=State.SELECTED, selected_by=request.selected_by)

    def _refused_decision(
        self, disk: Disk, request: Request, finding: Finding, *, passes_filters: bool
    ) -> Decision:
        """Return the decision for a device that the manifest selects, but that cannot be used.

        `is_skipped_despite_selection` causes a notice for the user. `is_impossible` makes it an
        error in the manifest.
        """
        is_listed_by_name = bool(request.name)
        code, _ = finding
        uses_all_devices = request.selected_by == EVERY
        harmless_codes = HARMLESS_WITH_ALL_DEVICES if uses_all_devices else HARMLESS_WITH_FILTER
        is_unexpected = passes_filters and code not in harmless_codes
        return replace(
            self._skipped(disk, finding),
            selected_by=request.selected_by,
            is_skipped_despite_selection=is_listed_by_name or is_unexpected,
            is_impossible=is_listed_by_name and code in IMPOSSIBLE_CODES,
        )

    def _existing_osd_decision(
        self, disk: Disk, osds: tuple[OsdId, ...], request: Request | None
    ) -> Decision:
        """Return the decision for a device that already has OSDs of this cluster.

        If the manifest asks for more OSDs on the device, the missing ones may be created.
        """
        labels = [label for label in self.tree.labels(disk) if label.id in osds]
        effective_request = request or self._parent_request(disk)
        code, reason = self._identity(labels)
        decision = replace(
            self._skipped(disk, (code, reason)),
            state=State.OSD,
            osds=osds,
            selected_by=effective_request.selected_by if effective_request else "",
            device_class=effective_request.settings.device_class if effective_request else "",
        )
        wanted = request.settings.osds_per_device if request else 1
        if code == "ExistingOsd" and _has_space_for_missing_osds(
            disk, self.tree, len(osds), wanted
        ):
            text = f"holds {len(osds)} of {wanted} OSDs; {decision.selected_by}"
            return replace(decision, state=State.SELECTED, code="PartlyPrepared", reason=text)
        return decision

    def _identity(self, labels: list[OsdLabel]) -> Finding:
        """Return the code and the text that name the OSDs with these labels."""
        text = ", ".join(f"osd.{label.id}, uuid {label.uuid}" for label in labels)
        if any(label.uuid in self.duplicate_uuids for label in labels):
            return "DuplicateOsd", f"{text}: another device shows the same, so neither is started"
        return "ExistingOsd", text

    def _parent_request(self, disk: Disk) -> Request | None:
        """Return the OSD request that a volume inherits from a parent device.

        Return None if the manifest selects none of the volume's parent devices.
        """
        for _ in range(LEVELS):  # the maximum depth of stacked devices
            parent = self.tree.parent(disk)
            if parent is None or disk.type == "part":
                return None
            if parent.name in self.requests:
                return self.requests[parent.name]
            disk = parent
        return None


def _has_space_for_missing_osds(disk: Disk, tree: Tree, present: int, wanted: int) -> bool:
    """Return whether a disk that already has some OSDs has space for the missing ones.

    Every volume on the disk must hold an OSD, and there must be enough free space for each missing
    OSD.
    """
    if present >= wanted or disk.osd or disk.filesystem not in {"LVM2_member", ""}:
        return False
    if disk.read_only or disk.is_removable_medium or disk.error or disk.mountpoints:
        return False
    volumes = tree.children(disk)
    if len(volumes) != present or not all(volume.type == "lvm" for volume in volumes):
        return False
    free = disk.size - sum(volume.size for volume in volumes)
    bytes_per_osd = disk.size / wanted
    return (
        free >= MIN_FREE_FRACTION * bytes_per_osd * (wanted - present)
        and bytes_per_osd >= MINIMUM_BYTES
    )
