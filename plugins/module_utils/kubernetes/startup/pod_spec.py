"""Reads what a pod needs of its node. The functions in this file do no I/O."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any

from ...shared import quantities, wording

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    Pod = Mapping[str, Any]

_ANY_ADDRESS = ("", "0.0.0.0")  # noqa: S104 - only compared


def labels(body: Mapping[str, Any]) -> dict[str, str]:
    return dict(body["metadata"].get("labels") or {})


def name(pod: Pod) -> str:
    return f"{pod['metadata'].get('namespace')}/{pod['metadata'].get('name')}"


def priority(pod: Pod) -> int:
    return int(pod["spec"].get("priority") or 0)


def containers(pod: Pod) -> list[dict[str, Any]]:
    return [*(pod["spec"].get("initContainers") or ()), *pod["spec"]["containers"]]


def amounts(quantities_by_resource: Mapping[str, Any] | None) -> Counter[str]:
    """Convert quantities such as `{"cpu": "500m"}` to thousandths."""
    by_resource = quantities_by_resource or {}
    return Counter(
        {resource: quantities.thousandths(by_resource[resource]) for resource in by_resource}
    )


def resources(pod: Pod, section: str = "requests") -> Counter[str]:
    """Return the pod's effective `requests` or `limits` in thousandths.

    The result also counts one of the resource `pods`, because a node has a limit on its pods.
    Init containers run one after the other. Sidecars are init containers that keep running.
    For counters, `|` takes the maximum of each resource.
    """
    running: Counter[str] = Counter()
    init_peak: Counter[str] = Counter()
    for container in pod["spec"].get("initContainers") or ():
        if container.get("restartPolicy") == "Always":
            running += _of_container(container, section)
        else:
            init_peak |= running + _of_container(container, section)
    for container in pod["spec"]["containers"]:
        running += _of_container(container, section)
    pod_level = amounts((pod["spec"].get("resources") or {}).get(section))
    return (running | init_peak | pod_level) + amounts({"pods": 1, **_overhead(pod)})


def _overhead(pod: Pod) -> dict[str, str]:
    return dict(pod["spec"].get("overhead") or {})


def _of_container(container: Mapping[str, Any], section: str) -> Counter[str]:
    container_resources = container.get("resources") or {}
    # Kubernetes uses a container's limit as the default for its request.
    return amounts(
        {**(container_resources.get("limits") or {}), **(container_resources.get(section) or {})}
    )


def is_best_effort(pod: Pod) -> bool:
    return not resources(pod).keys() & {"cpu", "memory"}


def shared_host_port(pod: Pod, other: Pod) -> int:
    """Return a port of the node that both pods need, or 0."""
    for port, protocol, address in _host_ports(pod):
        for other_port, other_protocol, other_address in _host_ports(other):
            overlaps = address in (other_address, *_ANY_ADDRESS) or other_address in _ANY_ADDRESS
            if (port, protocol) == (other_port, other_protocol) and overlaps:
                return port
    return 0


def _host_ports(pod: Pod) -> Iterator[tuple[int, str, str]]:
    field = "containerPort" if pod["spec"].get("hostNetwork") else "hostPort"
    for container in pod["spec"]["containers"]:
        for port in container.get("ports") or ():
            if port.get(field):
                yield int(port[field]), port.get("protocol") or "TCP", port.get("hostIP") or ""


def can_preempt(pod: Pod, other: Pod) -> bool:
    """Return whether the scheduler may evict `other` to make room for `pod`."""
    return pod["spec"].get("preemptionPolicy") != "Never" and priority(other) < priority(pod)


def format_amount(resource: str, thousandths: int) -> str:
    if resource.endswith("cpu"):
        return f"{thousandths}m"
    is_bytes = resource.endswith(("memory", "storage")) or "hugepages-" in resource
    return wording.format_bytes(thousandths // 1000) if is_bytes else str(thousandths // 1000)
