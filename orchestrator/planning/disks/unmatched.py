"""Reports names in the storage section for which there is no host or device.

The verdicts on disks cannot show these names, because each verdict is about an existing device.
"""

from collections.abc import Iterator

from orchestrator.model.plan import Reason
from orchestrator.planning.disks import unused_disks
from orchestrator.planning.disks.survey import Survey


def unmatched(survey: Survey) -> Iterator[Reason]:
    """Reports names of hosts and devices that are unknown or ambiguous.

    Hosts that have no devices are reported too.
    """
    yield from survey.assignment.refused
    yield from survey.assignment.unknown
    for host in survey.hosts:
        selector = survey.selector(host)
        if selector and host.reachable:
            yield from unused_disks.absent(host, selector)
