"""Refuses memory limits that are too low for a daemon to start.

An OSD aborts if its `osd_memory_target` is below 896 MiB. Ceph sets this target to 0.8 of the
memory limit (`osd_memory_target_cgroup_limit_ratio`).

For mons and mgrs, Ceph has no such minimum. We refuse a limit that is too low even for the
smallest cluster, and suggest Rook's minimum.
"""

from collections.abc import Iterator, Mapping

from orchestrator.model.daemons import daemon_types
from orchestrator.model.daemons.daemon_types import DaemonType, Description
from orchestrator.model.manifest.mistakes.problems import Finding, Path
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.kube import Resources
from orchestrator.shared import quantities

Amounts = Mapping[str, int | str]

MIB = 1024**2


def check_cluster_resources(spec: CephClusterSpec) -> Iterator[Finding]:
    for resources_key, resources in spec.resources.items():
        path = ("resources", resources_key)
        yield from _check_minimum_memory(
            path, daemon_types.find_by_resources_key(resources_key), resources.limits
        )
        yield from _check_limits_vs_requests(path, resources, cluster_wide=Resources())
    cluster_wide_osd = spec.resources.get("osd", Resources())
    for index, node in enumerate(spec.storage.nodes):
        node_path: Path = ("storage", "nodes", index, "resources")
        yield from _check_minimum_memory(node_path, DaemonType.OSD.traits, node.resources.limits)
        yield from _check_limits_vs_requests(node_path, node.resources, cluster_wide_osd)


def check_daemon_resources(
    path: Path, daemon: DaemonType, resources: Resources
) -> Iterator[Finding]:
    """Check the CPU and memory limits and requests of a daemon such as a filesystem's MDS."""
    yield from _check_minimum_memory(path, daemon.traits, resources.limits)
    yield from _check_limits_vs_requests(path, resources, cluster_wide=Resources())


def check_limits(path: Path, resources: Resources) -> Iterator[Finding]:
    """Check the limits and requests of a program that is not a daemon of Ceph."""
    return _check_limits_vs_requests(path, resources, cluster_wide=Resources())


def _check_minimum_memory(
    path: Path, daemon: Description | None, limits: Amounts
) -> Iterator[Finding]:
    """Refuse a memory limit below the minimum of this daemon type.

    `daemon` (`DaemonType.traits`) has the type's constants.
    """
    limit = limits.get("memory", 0)
    if daemon and 0 < quantities.whole(limit) < daemon.min_memory_mib * MIB:
        unit_hint = ", because m means a thousandth of a byte" if str(limit).endswith("m") else ""
        yield Finding(
            (*path, "limits", "memory"),
            f"is less than {daemon.singular} needs{unit_hint}",
            f"use {daemon.suggested_memory_mib}Mi or more, or remove the limit",
            limit,
        )


def _check_limits_vs_requests(
    path: Path, resources: Resources, cluster_wide: Resources
) -> Iterator[Finding]:
    """Find limits that are lower than the request. Kubernetes refuses pods with such limits.

    If a node does not set a limit or request, the cluster-wide value is used.
    """
    limits = {**cluster_wide.limits, **resources.limits}
    requests = {**cluster_wide.requests, **resources.requests}
    remedy = "raise the limit, or lower the request"
    for name in {**resources.limits, **resources.requests}:
        limit, request = limits.get(name, 0), requests.get(name, 0)
        if not 0 < quantities.exact(limit) < quantities.exact(request):
            continue
        if name in resources.limits:
            message = f"is below the request, which is {request}"
            yield Finding((*path, "limits", name), message, remedy, limit)
        else:
            message = f"is above the limit, which is {limit}"
            yield Finding((*path, "requests", name), message, remedy, request)
