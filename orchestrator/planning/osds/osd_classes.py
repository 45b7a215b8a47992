"""The resources of a host's OSDs, by device class.

Most manifests have the same resources for all OSDs. But a device class may have its own, under a
key such as `osd-ssd`. Ceph knows the class of an existing OSD. The class of a new OSD comes from
the manifest or from its device.
"""

from orchestrator.model.facts import Host
from orchestrator.model.resources import UNLIMITED, DaemonResources
from orchestrator.planning.context import Context
from orchestrator.planning.options import resources

REST = ""
"""Stands for all classes without their own resources."""


def limits(context: Context, host: Host, device_class: str) -> DaemonResources:
    node = context.survey.assignment.nodes.get(host.name)
    return resources.of_osd(context.spec, node, device_class)


def of_host(context: Context, host: Host) -> dict[str, DaemonResources]:
    """The resources of the host's OSDs, by device class. Empty if the manifest sets none.

    An empty name stands for all classes that do not have their own resources.
    """
    names = (REST, *resources.osd_classes(context.spec))
    found = {name: limits(context, host, name) for name in names}
    return found if any(one != UNLIMITED for one in found.values()) else {}


def unknown(context: Context) -> bool:
    """Whether the resources of OSDs are unknown, because Ceph did not tell their device classes."""
    return context.known_osds is None and bool(resources.osd_classes(context.spec))
