"""Reports names in `spec.storage` that match no host or device.

The list of disk decisions cannot show these names, because it has only existing devices.
"""

from collections.abc import Iterator

from orchestrator.model.plan import Reason
from orchestrator.planning.disks import unused_disks
from orchestrator.planning.disks.disk_inventory import DiskInventory


def unmatched(disk_inventory: DiskInventory) -> Iterator[Reason]:
    """Report names of hosts and devices that are unknown or ambiguous.

    Hosts that have no devices are reported too.
    """
    yield from disk_inventory.assignment.ambiguous_entries
    yield from disk_inventory.assignment.unmatched_entries
    for host in disk_inventory.hosts:
        selector = disk_inventory.selector(host)
        if selector and host.reachable:
            yield from unused_disks.missing_device_notices(host, selector)
