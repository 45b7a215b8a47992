"""Selects devices of one host, for tests of the manifest's section `storage`.

`storage` is the content of that section, and `**host` sets fields of the host's facts. `facts.OURS`
is the fsid of the cluster.
"""

from typing import Any

from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import Device, Host
from orchestrator.planning.disks import selection, storage_nodes
from orchestrator.planning.disks.selectors import Selector
from tests.fakes import facts

ALL = {"useAllNodes": True, "useAllDevices": True}


def selector_of(storage: dict[str, Any], host: Host) -> Selector | None:
    """Return the rules by which `storage` selects devices on this host, if there are any."""
    return storage_nodes.assign(facts.spec(storage=storage), [host]).selectors.get(host.name)


def decisions(storage: dict[str, Any], *disks: Device, **host: Any) -> tuple[Decision, ...]:
    """Return for each disk of one host whether it is selected for an OSD, and why."""
    host_facts = facts.host("store-a", devices=disks, **host)
    return selection.decide(host_facts, selector_of(storage, host_facts), facts.OURS)


def selected(storage: dict[str, Any], *disks: Device, **host: Any) -> str:
    """Return the names of the selected disks, separated by spaces."""
    disk_decisions = decisions(storage, *disks, **host)
    return " ".join(
        decision.disk.name for decision in disk_decisions if decision.state is State.SELECTED
    )


def codes(storage: dict[str, Any], *disks: Device, **host: Any) -> dict[str, str]:
    """Return the reason code of each disk's decision, by the name of the disk."""
    return {decision.disk.name: decision.code for decision in decisions(storage, *disks, **host)}


def verdict(device: Device, storage: dict[str, Any] = ALL, **host: Any) -> Decision:
    """Return the decision for a host's only device."""
    (decision,) = decisions(storage, device, **host)
    return decision
