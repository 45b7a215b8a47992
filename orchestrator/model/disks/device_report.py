"""Formats the decisions about devices for `orchestrator devices` and for the status.

The status must stay small: Kubernetes stores at most 1.5 MB for an object, and a large cluster has
tens of thousands of devices. So the most important devices are listed, and the others are only
counted.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.disks.smart import Smart
from orchestrator.model.names import HostName
from orchestrator.model.plan import Reason

MOST = 500
"""The status lists at most this many devices in total, and `MOST_OF_A_HOST` for each host."""
MOST_OF_A_HOST = 32
VOLUME_TYPES = frozenset({"lvm", "crypt"})
DATABASE_CODES = frozenset({"OsdDatabase", "MetadataDevice"})
"""The values of `Decision.code` for a device that is used for the databases of OSDs."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Listing:
    """Everything that `orchestrator devices` shows.

    - `devices`: for each device, whether it has an OSD, is selected or is skipped, and why
    - `skipped_host_messages`: a message for each host whose facts are missing
    - `unmatched`: a message for each name in the manifest that matches no host or device
    """

    devices: tuple[Decision, ...]
    skipped_host_messages: tuple[Reason, ...] = ()
    unmatched: tuple[Reason, ...] = ()
    smart: Mapping[tuple[HostName, str], Smart] = field(default_factory=dict)

    def on_hosts(self, hosts: Collection[str]) -> "Listing":
        """Return the devices and messages of these hosts, and the messages that name no host."""
        shown = {None, *hosts}
        return replace(
            self,
            devices=tuple(device for device in self.devices if device.host in shown),
            skipped_host_messages=tuple(
                reason for reason in self.skipped_host_messages if reason.host in shown
            ),
            unmatched=tuple(reason for reason in self.unmatched if reason.host in shown),
        )

    def in_states(self, states: Collection[str]) -> "Listing":
        """Return the devices that are in one of these states. "failing" is what SMART says."""
        failing = {place for place, health in self.smart.items() if not health.passed}
        chosen = (
            device
            for device in self.devices
            if device.state in states
            or ("failing" in states and (device.host, device.disk.path) in failing)
        )
        return replace(self, devices=tuple(chosen))


def drop_redundant_volumes(decisions: Sequence[Decision]) -> tuple[Decision, ...]:
    """Return the device list without the LVM and dm-crypt volumes that only repeat an OSD.

    For example, the entry for /dev/sdb already shows osd.3. Then the list leaves out the
    LVM volume of osd.3 on that disk.
    """
    decision_by_device = {(decision.host, decision.disk.name): decision for decision in decisions}
    return tuple(
        decision
        for decision in decisions
        if not _is_shown_by_parent(
            decision, decision_by_device.get((decision.host, decision.disk.parent))
        )
    )


def _is_shown_by_parent(volume: Decision, parent: Decision | None) -> bool:
    """Return whether the parent device's entry already says everything about this volume."""
    if parent is None or volume.disk.type not in VOLUME_TYPES:
        return False
    # `selected_by` is the field of the manifest that asks for the device, if any.
    if volume.selected_by and not parent.selected_by:  # the manifest names the volume itself
        return False
    if volume.osds:
        return set(volume.osds) <= set(parent.osds)
    return volume.code == "OsdDatabase" and parent.code in DATABASE_CODES


def device_entry(decision: Decision) -> dict[str, Any]:
    """Convert the decision about a device to a dict. The key `device` has the persistent path."""
    return {
        "host": str(decision.host),
        "device": decision.disk.stable_path,
        "path": decision.disk.path,
        "size": decision.disk.size,
        "model": decision.disk.model,
        "state": decision.state_text,  # such as "osd.3", "selected" or "skipped"
        "code": decision.code,
        "reason": decision.reason,
    }


def status_fields(decisions: Sequence[Decision]) -> dict[str, Any]:
    """Return the status fields about devices: a count per state, and a list of limited length."""
    decisions = drop_redundant_volumes(decisions)
    shown = _devices_to_list(decisions)
    omitted = len(decisions) - len(shown)
    return {
        "deviceCounts": {
            str(state): sum(decision.state is state for decision in decisions) for state in State
        },
        "devices": [device_entry(decision) for decision in shown],
        **({"devicesOmitted": omitted} if omitted else {}),
    }


def _devices_to_list(decisions: Sequence[Decision]) -> list[Decision]:
    """Select the most important devices for the status. They keep their original order."""
    ranked = sorted(range(len(decisions)), key=lambda index: (_rank(decisions[index]), index))
    count_by_host: dict[str, int] = {}
    listed_indexes = []
    for index in ranked:
        host = decisions[index].host
        count_by_host[host] = count_by_host.get(host, 0) + 1
        if count_by_host[host] <= MOST_OF_A_HOST:
            listed_indexes.append(index)
    return [decisions[index] for index in sorted(listed_indexes[:MOST])]


def _rank(decision: Decision) -> int:
    """Return a device's priority for the list in the status. Lower numbers come first.

    - 0: the device is selected for new OSDs
    - 1: the device was skipped unexpectedly
    - 2: the device already has OSDs
    - 3: any other device
    """
    if decision.state is State.SELECTED:
        return 0
    if decision.is_skipped_despite_selection or decision.is_impossible:
        return 1
    return 2 if decision.state is State.OSD else 3
