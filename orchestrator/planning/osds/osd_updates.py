"""Updates the device class and the CRUSH weight of existing OSDs, if the manifest allows it.

Such an update makes Ceph move data. So, as in Rook, the user must turn it on:
- `storage.allowDeviceClassUpdate` allows a new device class.
- `storage.allowOsdCrushWeightUpdate` allows a higher weight after a device has grown.

New OSDs need neither field. `initialWeight` applies only to new OSDs.

The `moves` of a change are its edits of the CRUSH map, from which the forecast works out where data
would go. Their key `edits.OF_OSDS` labels them as changes to the weights and classes of OSDs.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property

from orchestrator.model.disks import claim_templates, decommissioning, edits
from orchestrator.model.disks.decisions import Decision
from orchestrator.model.facts import DaemonType, GrownOsd, Host, Osd
from orchestrator.model.names import HostName, OsdId
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.stored_requests.retirements import OsdGoal
from orchestrator.model.subjects import Subject
from orchestrator.planning.context import Context
from orchestrator.planning.osds import pvc_groups
from orchestrator.shared.wording import join_limited

CODES_WITH_RELIABLE_IDS = frozenset({"ExistingOsd", "PartlyPrepared"})
"""The disk check results which mean that the OSD ids on the disk are reliable.

With other results, an id may be stale. For example, the disk says `osd.3`, but Ceph has since
given that id to another OSD.
"""


WEIGHT_DIGITS = 6  # the decimal places of a CRUSH weight


@dataclass(frozen=True, slots=True, kw_only=True)
class DeviceClasses:
    """The device class that an OSD has (`current`), and the one in the manifest (`wanted`).

    `current` is empty if the OSD has no class.
    """

    host: HostName
    osd: OsdId
    current: str
    wanted: str


@dataclass(frozen=True, kw_only=True)
class Updates:
    """Finds the OSDs whose device class or CRUSH weight should change.

    The manifest must allow such changes.
    """

    context: Context

    @cached_property
    def classes(self) -> dict[OsdId, str]:
        """The classes to set, by the id of the OSD."""
        allowed = self.context.spec.storage.allow_device_class_update
        return {change.osd: change.wanted for change in self._differing_classes} if allowed else {}

    @cached_property
    def weights(self) -> dict[OsdId, float]:
        """The CRUSH weights to set, by the id of the OSD.

        The weight of an OSD follows from its size. Weights only become larger.
        """
        return {osd.id: round(osd.size, WEIGHT_DIGITS) for osd in self._grown_osds}

    @property
    def _grown_osds(self) -> tuple[GrownOsd, ...]:
        """The OSDs whose weight should grow. An OSD that is being removed keeps its low weight."""
        facts = self.context.view
        allowed = self.context.spec.storage.allow_osd_crush_weight_update
        if not facts.cluster or not allowed or decommissioning.are_requests_unknown(facts):
            return ()
        # A request is a stored wish to remove or replace an OSD. The goal KEEP cancels it.
        requests = (request for request in decommissioning.osd_requests(facts) if not request.done)
        leaving = {request.id for request in requests if request.goal is not OsdGoal.KEEP}
        return tuple(osd for osd in facts.cluster.grown_osds if osd.id not in leaving)

    @property
    def changes(self) -> Iterator[Change]:
        yield from self._class_changes
        for osd in self._grown_osds:
            reason = (
                f"{self.weights[osd.id]:g} instead of {osd.weight:g}, by its size, as "
                "storage.allowOsdCrushWeightUpdate allows"
            )
            subject = Subject(DaemonType.OSD, osd.id).part("CRUSH weight")
            edit = {"key": edits.OF_OSDS, "osd": osd.id, "weight": self.weights[osd.id]}
            yield Change(action=Action.SET, subject=subject, reason=reason, moves=(edit,))

    @property
    def _class_changes(self) -> Iterator[Change]:
        if not self.classes:
            return
        for change in self._differing_classes:
            was = f"instead of {change.current}" if change.current else "and it has none"
            reason = f"{change.wanted} {was}, as storage.allowDeviceClassUpdate allows"
            yield Change(
                action=Action.SET,
                subject=Subject(DaemonType.OSD, change.osd).part("device class"),
                host=change.host,
                reason=reason,
                moves=({"key": edits.OF_OSDS, "osd": change.osd, "device_class": change.wanted},),
            )

    @property
    def notices(self) -> Iterator[Reason]:
        """Report OSDs that need a different device class, but that we are not allowed to update.

        OSDs that need the same change, such as `hdd` to `ssd`, share one message.
        """
        if self.classes:
            return
        osds_by_change: dict[tuple[str, str], list[str]] = {}
        for change in self._differing_classes:
            osds_by_change.setdefault((change.wanted, change.current), []).append(
                f"osd.{change.osd}"
            )
        for (wanted, current), osds in sorted(osds_by_change.items()):
            text = (
                f"the manifest gives {join_limited(osds)} the device class {wanted}, and Ceph has "
                f"{current or 'none'}; it is not changed, because that may move data. Set "
                "spec.storage.allowDeviceClassUpdate to true to change it"
            )
            yield Reason(code="DeviceClassDiffers", message=text)

    @cached_property
    def _differing_classes(self) -> tuple[DeviceClasses, ...]:
        by_osd = {classes.osd: classes for classes in self._current_and_wanted_classes()}
        return tuple(
            classes for _, classes in sorted(by_osd.items()) if classes.current != classes.wanted
        )

    def _current_and_wanted_classes(self) -> Iterator[DeviceClasses]:
        """Yield the current and the desired device class of each OSD.

        OSDs for which the manifest sets no class are skipped.
        """
        for host_name, decisions in self.context.disk_inventory.decisions.items():
            uuids = _osd_uuids_on_host(self.context.view.hosts[host_name])
            yield from _classes_on_host(decisions, self._osds_in_crush_map, uuids)
        for group in pvc_groups.find(self.context):
            yield from _class_on_claim(group, self._osds_in_crush_map)

    @cached_property
    def _osds_in_crush_map(self) -> dict[OsdId, Osd]:
        """The OSDs in the CRUSH map by id. Empty while Ceph does not answer."""
        osds_in_ceph = self.context.known_osds or {}
        return {number: osd for number, osd in osds_in_ceph.items() if osd.host}


def _classes_on_host(
    decisions: Iterable[Decision], osds_by_id: dict[OsdId, Osd], uuids: set[str]
) -> Iterator[DeviceClasses]:
    """Yield the classes of the OSDs on a host's disks. `uuids` are those of the host's OSDs.

    A `Decision` is the check result for one disk, with the class that the manifest gives that disk.
    """
    for decision in decisions:
        if decision.code not in CODES_WITH_RELIABLE_IDS or not decision.device_class:
            continue
        for osd_id in decision.osds:
            osd = osds_by_id.get(osd_id)
            if osd and osd.uuid in uuids:
                yield DeviceClasses(
                    host=decision.host,
                    osd=osd.id,
                    current=osd.device_class,
                    wanted=decision.device_class,
                )


def _class_on_claim(
    group: pvc_groups.Group, osds_by_id: dict[OsdId, Osd]
) -> Iterator[DeviceClasses]:
    """Yield the classes of the OSD on these PVCs, if its device set has one."""
    if group.osd and group.device_set_spec and (osd := osds_by_id.get(group.osd.id)):
        wanted = claim_templates.annotation(group.device_set_spec, claim_templates.DEVICE_CLASS)
        if wanted and osd.uuid == group.osd.uuid:
            yield DeviceClasses(
                host=group.osd.node, osd=osd.id, current=osd.device_class, wanted=wanted
            )


def _osd_uuids_on_host(host: Host) -> set[str]:
    """Return the uuids of the OSDs on the host's devices.

    OSDs are compared by uuid, because Ceph may give the id of a removed OSD to a new one.
    """
    on_disks = {disk.osd.uuid for disk in host.devices if disk.osd}
    return on_disks | {osd.uuid for osd in host.osds_lvm}
