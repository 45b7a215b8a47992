"""The memory and CPU that daemons may use, from `spec.resources` and from `storage.nodes`.

These values are merged as in Rook and Kubernetes.

An OSD gets its memory values in the environment variables POD_MEMORY_REQUEST and
POD_MEMORY_LIMIT. It then sets its own `osd_memory_target` to
`min(request, limit * osd_memory_target_cgroup_limit_ratio)`. As in Rook, mons and mgrs
get no memory target.
"""

from collections.abc import Iterator, Mapping
from dataclasses import asdict

from orchestrator.model.daemons import daemon_types
from orchestrator.model.daemons.resources import UNLIMITED, DaemonResources
from orchestrator.model.facts import DaemonType
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec, Node
from orchestrator.model.spec.kube import Resources
from orchestrator.shared import quantities

Amounts = Mapping[str, int | str]

MIB = 1024**2


def for_daemon_type(spec: CephClusterSpec, kind: DaemonType | str) -> DaemonResources:
    """Return the CPU and memory resources of one kind of daemon, such as `mon` or `mgr`."""
    configured = spec.resources.get(str(kind))
    return read(configured.limits, configured.requests) if configured else UNLIMITED


def for_osd(spec: CephClusterSpec, node: Node | None, device_class: str) -> DaemonResources:
    """Return the CPU and memory resources of an OSD.

    Start with the entry for the OSD's device class in `spec.resources`, such as `osd-ssd`. If
    it is missing, start with the entry `osd`. Values set for the node override these values.
    """
    for_all_osds = spec.resources.get("osd", Resources())
    common = (
        spec.resources.get(f"osd-{device_class}", for_all_osds) if device_class else for_all_osds
    )
    of_node = node.resources if node else Resources()
    return read({**common.limits, **of_node.limits}, {**common.requests, **of_node.requests})


def osd_classes(spec: CephClusterSpec) -> tuple[str, ...]:
    """Return the device classes that have an entry in `spec.resources`, such as `osd-ssd`."""
    return tuple(name.removeprefix("osd-") for name in spec.resources if name.startswith("osd-"))


def read(limits: Amounts, requests: Amounts) -> DaemonResources:
    """Return the limits and requests as numbers.

    As in Kubernetes, a missing request equals the limit.
    """
    memory = quantities.whole(limits.get("memory", 0))
    return DaemonResources(
        memory_limit=memory,
        memory_request=quantities.whole(requests.get("memory", memory)),
        cpu_limit=quantities.thousandths(limits.get("cpu", 0)),
    )


def config_hash_fields(resources: DaemonResources) -> dict[str, dict[str, int]]:
    """Return the CPU and memory values to include in a daemon's config hash.

    The result is empty if none are set.
    """
    amounts = {name: amount for name, amount in asdict(resources).items() if amount}
    return {"resources": amounts} if amounts else {}


def environment(resources: DaemonResources) -> dict[str, str]:
    """Return the environment variables with an OSD's memory limit and request, as in Rook."""
    variables = {
        "POD_MEMORY_LIMIT": resources.memory_limit,
        "POD_MEMORY_REQUEST": resources.memory_request,
    }
    return {name: str(amount) for name, amount in variables.items() if amount}


def notices(spec: CephClusterSpec) -> Iterator[Reason]:
    """Report memory limits that are too low for a daemon."""
    for name in spec.resources:
        daemon = daemon_types.find_by_resources_key(name)
        limit = for_daemon_type(spec, name).memory_limit
        if daemon and 0 < limit < daemon.warning_memory_mib * MIB:
            text = f"spec.resources.{name} allows {limit // MIB} MiB of memory, and one needs "
            text += f"{daemon.warning_memory_mib} MiB; raise limits.memory"
            yield Reason(code="MemoryLimitLow", message=text)
