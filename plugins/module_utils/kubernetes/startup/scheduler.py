"""Predicts whether the scheduler finds a node for a pod, and whether the kubelet admits it there.

Kubernetes has no dry run for this, so the filters of its default scheduler are applied here.
This file does no I/O.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

from ...shared import pending_pods, wording
from . import node_rules, pod_spec
from .node_rules import Blocker
from .pod_rules import PodRules

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping, Sequence

    Object = Mapping[str, Any]

_SHOWN_NODES = 3


@dataclass(frozen=True)
class Scheduler:
    """Schedules `pod`. `others` are the pods of the cluster, without those that leave.

    `volumes` are the PersistentVolumes of its claims.
    """

    pod: Object
    others: Sequence[Object]
    nodes: Mapping[str, Object]
    volumes: Sequence[Object]
    namespace_labels: Callable[[str], Mapping[str, str]]

    def blocker(self) -> Blocker | None:
        """Return why no node takes the pod, or None if one does."""
        if gates := self.pod["spec"].get("schedulingGates"):
            text = f"it gets the scheduling gate {gates[0]['name']}; exempt Ceph's pods from it"
            return Blocker(text)
        selected = [node for node in self.nodes.values() if node_rules.is_selected(self.pod, node)]
        if not selected:
            return node_rules.no_node_selected(self.pod)
        with_volumes = [
            node for node in selected if not node_rules.unreachable_volume(node, self.volumes)
        ]
        refusals = []
        for node in with_volumes or selected:
            refusal = next(self._blockers_on(node), None)
            if refusal is None:
                return None
            refusals.append(refusal)
        messages = [refusal.message for refusal in refusals]
        text = wording.join_limited(messages, _SHOWN_NODES, separator=". Also, ")
        codes = {refusal.code for refusal in refusals}
        return Blocker(text, codes.pop()) if len(codes) == 1 else Blocker(text)

    def _blockers_on(self, node: Object) -> Iterator[Blocker]:
        name = node["metadata"]["name"]
        if volume := node_rules.unreachable_volume(node, self.volumes):
            yield Blocker(
                f"{name} does not match the nodeAffinity of PersistentVolume {volume}; "
                "restore the node's labels, or correct the placement"
            )
        yield from node_rules.blockers(self.pod, node)
        remaining_pods = [
            other
            for other in self._pods_by_node.get(name, ())
            if not pod_spec.can_preempt(self.pod, other)
        ]
        yield from _lack_of_room(self.pod, node, remaining_pods)
        yield from self._pod_rules.blockers(node)
        for rival in self._pending_rivals:
            if _takes_the_room(rival, self.pod, node, remaining_pods):
                yield Blocker(
                    f"the Pending pod {pod_spec.name(rival)} would take its room on {name}; "
                    "make room for that pod, or give the daemon a higher priorityClassName"
                )

    @cached_property
    def _placed(self) -> list[Object]:
        return [other for other in self.others if other["spec"].get("nodeName") in self.nodes]

    @cached_property
    def _pods_by_node(self) -> dict[str, list[Object]]:
        pods: dict[str, list[Object]] = {}
        for other in self._placed:
            pods.setdefault(other["spec"]["nodeName"], []).append(other)
        return pods

    @cached_property
    def _pod_rules(self) -> PodRules:
        return PodRules(self.pod, self._placed, self.nodes, self.namespace_labels)

    @cached_property
    def _pending_rivals(self) -> list[Object]:
        """The pods that wait for a node, and that the pod could not evict again."""
        return [
            other
            for other in self.others
            if pending_pods.why_unscheduled(other)
            and not pod_spec.can_preempt(self.pod, other)
            and not other["spec"].get("schedulingGates")
        ]


def _takes_the_room(
    rival: Object, pod: Object, node: Object, remaining_pods: Sequence[Object]
) -> bool:
    """Return whether a Pending pod waits for exactly the room that the old `pod` frees."""
    return (
        node_rules.is_selected(rival, node)
        and not any(node_rules.blockers(rival, node))
        and not any(_lack_of_room(rival, node, remaining_pods))
        and any(_lack_of_room(pod, node, [*remaining_pods, rival]))
    )


def _lack_of_room(pod: Object, node: Object, remaining_pods: Sequence[Object]) -> Iterator[Blocker]:
    """Yield the resources and the ports that the node lacks for the pod."""
    name = node["metadata"]["name"]
    allocatable = pod_spec.amounts((node.get("status") or {}).get("allocatable"))
    used: Counter[str] = sum(map(pod_spec.resources, remaining_pods), Counter())
    for resource, requested in pod_spec.resources(pod).items():
        free = max(0, allocatable[resource] - used[resource])
        if requested > free and resource == "pods":
            yield Blocker(f"{name} has too many pods; move some away, or raise its maxPods")
        elif requested > free:
            yield Blocker(
                f"{name} has insufficient {resource}: {pod_spec.format_amount(resource, free)} is "
                f"free, and it requests {pod_spec.format_amount(resource, requested)}; "
                "move other pods away, or lower its resources"
            )
    for other in remaining_pods:
        if port := pod_spec.shared_host_port(pod, other):
            yield Blocker(
                f"pod {pod_spec.name(other)} uses port {port} of {name}; "
                "move that pod, or choose another port"
            )
