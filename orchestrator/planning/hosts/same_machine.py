"""Finds machines that have two names in the inventory, for example one name per network.

Such a machine looks like two hosts with the same address and the same disks. We could not
place a mon on it, and we would use each disk twice. So we refuse to create a new cluster
there. An existing cluster uses only the machine's first name.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from orchestrator.model.facts import Facts, Host
from orchestrator.model.plan import Reason
from orchestrator.model.view import View

DuplicateHosts = Sequence[Sequence[Host]]
"""Groups of inventory hosts. All hosts of a group are the same machine."""


def find_duplicates(facts: Facts) -> DuplicateHosts:
    """Return the groups of inventory hosts that are the same machine.

    Such hosts have the same hostname, addresses and boot id.
    """
    hosts_by_machine: dict[object, list[Host]] = {}
    for host in facts.hosts.values():
        if host.reachable and host.hostname and host.addresses and host.platform.has_inventory:
            machine = (host.hostname, host.fqdn, frozenset(host.addresses), host.boot_id)
            hosts_by_machine.setdefault(machine, []).append(host)
    return tuple(hosts for hosts in hosts_by_machine.values() if len(hosts) > 1)


def reasons(duplicates: DuplicateHosts) -> Iterator[Reason]:
    for hosts in duplicates:
        names = " and ".join(str(host.name) for host in hosts)
        text = f"{names} are one machine; keep one of them in the inventory"
        yield Reason(code="SameMachine", message=text)


def merge_duplicates(view: View, duplicates: DuplicateHosts) -> View:
    """Return the view, with all inventory entries of the same machine merged into one host.

    The merged host has the name of the first entry, and the groups and labels of all entries.
    """
    if not duplicates:
        return view
    merged_hosts = {hosts[0].name: _merge_hosts(hosts) for hosts in duplicates}
    duplicate_names = {host.name for hosts in duplicates for host in hosts[1:]}
    remaining = {
        name: merged_hosts.get(name, host)
        for name, host in view.hosts.items()
        if name not in duplicate_names
    }
    return view.with_hosts(remaining)


def _merge_hosts(hosts: Sequence[Host]) -> Host:
    groups = dict.fromkeys(group for host in hosts for group in host.groups)
    labels = {key: value for host in reversed(hosts) for key, value in host.labels.items()}
    return replace(hosts[0], groups=tuple(groups), labels=labels)
