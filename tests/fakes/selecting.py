"""Selects devices of one host, for tests of the manifest's section `storage`.

`storage` is the content of that section, and `**host` sets fields of the host's facts.
"""

from typing import Any

from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import Device, Host
from orchestrator.planning.disks import selection, storage_nodes
from orchestrator.planning.disks.selectors import Selector
from tests.fakes import facts

USE_ALL_DEVICES = {"useAllNodes": True, "useAllDevices": True}


def selector_for_host(storage: dict[str, Any], host: Host) -> Selector | None:
    """Return the rules by which `storage` selects devices on this host, if there are any."""
    return storage_nodes.assign(facts.make_spec(storage=storage), [host]).selectors.get(host.name)


def decide_disks(storage: dict[str, Any], *disks: Device, **host: Any) -> tuple[Decision, ...]:
    """Return for each disk of one host whether it is selected for an OSD, and why."""
    host_facts = facts.host("store-a", devices=disks, **host)
    return selection.decide(host_facts, selector_for_host(storage, host_facts), facts.OUR_FSID)


def selected_disk_names(storage: dict[str, Any], *disks: Device, **host: Any) -> str:
    """Return the names of the selected disks, separated by spaces."""
    disk_decisions = decide_disks(storage, *disks, **host)
    return " ".join(
        decision.disk.name for decision in disk_decisions if decision.state is State.SELECTED
    )


def reason_codes_by_disk(storage: dict[str, Any], *disks: Device, **host: Any) -> dict[str, str]:
    """Return the reason code of each disk's decision, by the name of the disk."""
    return {decision.disk.name: decision.code for decision in decide_disks(storage, *disks, **host)}


def decision_for_disk(
    device: Device, storage: dict[str, Any] = USE_ALL_DEVICES, **host: Any
) -> Decision:
    """Return the decision for a host's only device."""
    (decision,) = decide_disks(storage, device, **host)
    return decision
