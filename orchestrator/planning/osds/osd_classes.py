"""The CPU and memory resources of a host's OSDs, by device class.

Most manifests have the same resources for all OSDs. But a device class may have its own, under a
key such as `osd-ssd`. Ceph knows the class of an existing OSD. The class of a new OSD comes from
the manifest or from its device.
"""

from orchestrator.model.daemons.resources import UNLIMITED, DaemonResources
from orchestrator.model.facts import Host
from orchestrator.planning.context import Context
from orchestrator.planning.options import resources

OTHER_CLASSES = ""
"""The key for all device classes that have no entry in `spec.resources`."""


def limits(context: Context, host: Host, device_class: str) -> DaemonResources:
    node = context.disk_inventory.assignment.nodes.get(host.name)
    return resources.for_osd(context.spec, node, device_class)


def resources_by_class(context: Context, host: Host) -> dict[str, DaemonResources]:
    """Return the CPU and memory of the host's OSDs, by device class.

    The key `""` stands for all classes without their own entry in `spec.resources`. The result is
    empty if the manifest sets no CPU or memory for OSDs.
    """
    names = (OTHER_CLASSES, *resources.osd_classes(context.spec))
    by_class = {name: limits(context, host, name) for name in names}
    return by_class if any(class_limits != UNLIMITED for class_limits in by_class.values()) else {}


def are_classes_unknown(context: Context) -> bool:
    """Return whether we need the device classes of the OSDs, but Ceph did not report them.

    We need them if the manifest sets CPU or memory for a specific class, as in `osd-ssd`.
    """
    return context.known_osds is None and bool(resources.osd_classes(context.spec))
