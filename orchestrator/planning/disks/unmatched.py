"""Reports names in `spec.storage` that match no host or device.

The list of disk decisions cannot show these names, because it has only existing devices.
"""

from collections.abc import Iterator

from orchestrator.model.plan import Reason
from orchestrator.planning.disks import unused_disks
from orchestrator.planning.disks.disk_inventory import DiskInventory


def unmatched(survey: DiskInventory) -> Iterator[Reason]:
    """Report names of hosts and devices that are unknown or ambiguous.

    Hosts that have no devices are reported too.
    """
    yield from survey.assignment.refused
    yield from survey.assignment.unknown
    for host in survey.hosts:
        selector = survey.selector(host)
        if selector and host.reachable:
            yield from unused_disks.missing_device_notices(host, selector)
