"""Decides whether a node accepts a pod, whichever other pods run. It does no I/O."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any, NamedTuple

from ...shared import kube_matching
from ...shared.well_known import REQUIRED_AFFINITY
from . import pod_spec

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    Object = Mapping[str, Any]

_CORDON = "node.kubernetes.io/unschedulable"
_CRITICAL_PRIORITY = 2_000_000_000
_TAINTS_OF_CONDITIONS = {
    "DiskPressure": "node.kubernetes.io/disk-pressure",
    "MemoryPressure": "node.kubernetes.io/memory-pressure",
    "PIDPressure": "node.kubernetes.io/pid-pressure",
    "NetworkUnavailable": "node.kubernetes.io/network-unavailable",
}


class Blocker(NamedTuple):
    """Why a pod cannot start. `message` has the cause, and after a semicolon the remedy."""

    message: str
    code: str = "CannotStartAgain"


def is_selected(pod: Object, node: Object) -> bool:
    """Return whether the pod's nodeSelector and its required node affinity match the node."""
    has_labels = (pod["spec"].get("nodeSelector") or {}).items() <= pod_spec.labels(node).items()
    return has_labels and _matches(_required_affinity(pod), node)


def no_node_selected(pod: Object) -> Blocker:
    rules = {
        "nodeSelector": pod["spec"].get("nodeSelector"),
        "nodeAffinity": _required_affinity(pod).get("nodeSelectorTerms"),
    }
    text = " and ".join(f"{name} {json.dumps(rule)}" for name, rule in rules.items() if rule)
    return Blocker(f"no node matches its {text}; label a node, or correct the placement")


def _required_affinity(pod: Object) -> Object:
    affinity = (pod["spec"].get("affinity") or {}).get("nodeAffinity") or {}
    return affinity.get(REQUIRED_AFFINITY) or {}


def _matches(node_selector: Object, node: Object) -> bool:
    return kube_matching.selects_node(
        node_selector, node["metadata"]["name"], pod_spec.labels(node)
    )


def unreachable_volume(node: Object, volumes: Sequence[Object]) -> str:
    """Return the name of a PersistentVolume that the node cannot mount, or ""."""
    for volume in volumes:
        if not _matches((volume["spec"].get("nodeAffinity") or {}).get("required") or {}, node):
            return str(volume["metadata"]["name"])
    return ""


def blockers(pod: Object, node: Object) -> Iterator[Blocker]:
    """Yield why the scheduler or the kubelet refuses the pod because of the node's state."""
    name = node["metadata"]["name"]
    if not is_ready(node):
        yield Blocker(f"{name} is not ready; bring the node back")
    for condition in sorted(_true_conditions(node) & _TAINTS_OF_CONDITIONS.keys()):
        if _is_refused_under(condition, pod):
            yield Blocker(f"{name} has {condition}; see `kubectl describe node {name}`")
    for taint in untolerated_taints(pod, node):
        yield _taint_blocker(name, taint)


def is_ready(node: Object) -> bool:
    return "Ready" in _true_conditions(node)


def _true_conditions(node: Object) -> set[str]:
    conditions = (node.get("status") or {}).get("conditions") or ()
    return {condition["type"] for condition in conditions if condition["status"] == "True"}


def _is_refused_under(condition: str, pod: Object) -> bool:
    """Return whether the condition's taint, or else the kubelet, keeps the pod away.

    Under pressure on disks or process ids, the kubelet admits only critical pods.
    """
    if not _is_tolerated(pod, {"key": _TAINTS_OF_CONDITIONS[condition], "effect": "NoSchedule"}):
        return True
    is_critical = pod_spec.priority(pod) >= _CRITICAL_PRIORITY
    return condition in ("DiskPressure", "PIDPressure") and not is_critical


def untolerated_taints(pod: Object, node: Object) -> list[Object]:
    spec = node.get("spec") or {}
    cordon = [{"key": _CORDON, "effect": "NoSchedule"}] if spec.get("unschedulable") else []
    return [
        taint
        for taint in (*cordon, *(spec.get("taints") or ()))
        if taint["effect"] != "PreferNoSchedule" and not _is_tolerated(pod, taint)
    ]


def _is_tolerated(pod: Object, taint: Object) -> bool:
    tolerations = pod["spec"].get("tolerations") or ()
    return any(kube_matching.tolerates(toleration, taint) for toleration in tolerations)


def _taint_blocker(node: str, taint: Object) -> Blocker:
    if taint["key"] == _CORDON:
        text = f"{node} is cordoned; end that with `kubectl uncordon {node}`"
        return Blocker(text, "NodeCordoned")
    value = f"={taint['value']}" if taint.get("value") else ""
    text = f"{taint['key']}{value}:{taint['effect']}"
    return Blocker(
        f"{node} has the taint {text}; remove it with `kubectl taint node {node} {text}-`, "
        "or tolerate it in the placement"
    )
