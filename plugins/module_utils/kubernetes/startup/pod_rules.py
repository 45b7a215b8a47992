"""Decides where a pod may run among the other pods: affinity, anti-affinity and spread.

A "domain" is one value of a rule's topologyKey, such as one zone or one hostname.

Each rule reads the pods once, and then answers for any node. This file does no I/O.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

from ...shared import kube_matching
from ...shared.well_known import REQUIRED_AFFINITY
from . import node_rules, pod_spec
from .node_rules import Blocker

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping, Sequence

    Object = Mapping[str, Any]


@dataclass(frozen=True)
class PodRules:
    """The rules between `pod` and `placed`, the pods that are already assigned to `nodes`."""

    pod: Object
    placed: Sequence[Object]
    nodes: Mapping[str, Object]
    namespace_labels: Callable[[str], Mapping[str, str]]

    def blockers(self, node: Object) -> Iterator[Blocker]:
        """Yield each reason why these rules keep the pod off `node`."""
        name = node["metadata"]["name"]
        labels = pod_spec.labels(node)
        for label in labels.items():
            if rival := self._forbidden_domains.get(label):
                yield Blocker(
                    f"pod anti-affinity keeps it from {name}, because of pod {rival}; "
                    "move that pod, add a node, or relax podAntiAffinity"
                )
        for key, domains in self._required_domains:
            if key not in labels or (domains and labels[key] not in domains):
                yield Blocker(
                    f"the {key} of {name} has no pod that its podAffinity requires; "
                    "start such a pod there, or relax podAffinity"
                )
        for key, allowed in self._domains_within_skew:
            if labels.get(key) not in allowed:
                yield Blocker(
                    f"on {name} it would violate its topologySpreadConstraints for {key}; "
                    "label or add nodes, raise maxSkew, or use ScheduleAnyway"
                )

    @cached_property
    def _forbidden_domains(self) -> dict[tuple[str, str], str]:
        """The node labels that anti-affinity forbids, each with the pod that is the cause.

        The anti-affinity of both pods counts. A pod that ours may preempt forbids nothing.
        """
        forbidden = {}
        for other in self.placed:
            can_preempt = pod_spec.can_preempt(self.pod, other)
            for owner, target in ((self.pod, other), (other, self.pod)):
                for term in _required_terms(owner, "podAntiAffinity"):
                    key = term["topologyKey"]
                    domain = self._domain(other, key)
                    if (
                        domain is not None
                        and not can_preempt
                        and self._selects(term, owner, target)
                    ):
                        forbidden[key, domain] = pod_spec.name(other)
        return forbidden

    @cached_property
    def _required_domains(self) -> list[tuple[str, set[str | None]]]:
        """For each term of the affinity, its topology key and the domains that satisfy it.

        An empty set allows every domain. That is the case if no placed pod matches the terms but
        the pod itself does: the first pod of such a group may go anywhere. Otherwise the set
        contains None, so that it is not empty even if no domain satisfies the term.
        """
        terms = _required_terms(self.pod, "podAffinity")
        partners = [other for other in self.placed if terms and self._selects_all(terms, other)]
        is_first = not partners and self._selects_all(terms, self.pod)
        required = []
        for term in terms:
            key = term["topologyKey"]
            domains = {self._domain(partner, key) for partner in partners}
            if not is_first:
                domains.add(None)
            required.append((key, domains))
        return required

    @cached_property
    def _domains_within_skew(self) -> list[tuple[str, set[str]]]:
        """For each hard spread constraint, its topology key and the domains that it allows."""
        constraints = [
            constraint
            for constraint in self.pod["spec"].get("topologySpreadConstraints") or ()
            if constraint.get("whenUnsatisfiable") == "DoNotSchedule"
        ]
        keys = {constraint["topologyKey"] for constraint in constraints}
        labelled = [node for node in self.nodes.values() if keys <= pod_spec.labels(node).keys()]
        return [
            (constraint["topologyKey"], self._allowed_by_spread(constraint, labelled))
            for constraint in constraints
        ]

    def _allowed_by_spread(self, constraint: Object, nodes: Sequence[Object]) -> set[str]:
        """Return the domains that can take the pod without exceeding the constraint's maxSkew."""
        domain_of_node = {
            node["metadata"]["name"]: pod_spec.labels(node)[constraint["topologyKey"]]
            for node in nodes
            if self._counts_for_spread(constraint, node)
        }
        counts = Counter(
            domain_of_node.get(other["spec"]["nodeName"])
            for other in self.placed
            if self._selects(constraint, self.pod, other)
        )
        domains = set(domain_of_node.values())
        has_enough_domains = len(domains) >= (constraint.get("minDomains") or 1)
        fewest = min(counts[domain] for domain in domains) if has_enough_domains else 0
        added_by_this_pod = int(self._selects(constraint, self.pod, self.pod))
        max_existing_pods = fewest + constraint["maxSkew"] - added_by_this_pod
        return {domain for domain in domains if counts[domain] <= max_existing_pods}

    def _counts_for_spread(self, constraint: Object, node: Object) -> bool:
        honors_affinity = constraint.get("nodeAffinityPolicy") != "Ignore"
        if honors_affinity and not node_rules.is_selected(self.pod, node):
            return False
        honors_taints = constraint.get("nodeTaintsPolicy") == "Honor"
        return not (honors_taints and node_rules.untolerated_taints(self.pod, node))

    def _domain(self, pod: Object, key: str) -> str | None:
        return pod_spec.labels(self.nodes[pod["spec"]["nodeName"]]).get(key)

    def _selects_all(self, terms: Sequence[Object], target: Object) -> bool:
        return all(self._selects(term, self.pod, target) for term in terms)

    def _selects(self, term: Object, owner: Object, target: Object) -> bool:
        """Return whether a term or a spread constraint of the pod `owner` counts `target`."""
        owner_labels = pod_spec.labels(owner)
        labels = pod_spec.labels(target)
        equal_keys = owner_labels.keys() & (term.get("matchLabelKeys") or ())
        unequal_keys = owner_labels.keys() & (term.get("mismatchLabelKeys") or ())
        return (
            kube_matching.selects(term.get("labelSelector"), labels)
            and all(labels.get(key) == owner_labels[key] for key in equal_keys)
            and all(labels.get(key) != owner_labels[key] for key in unequal_keys)
            and self._covers_namespace(term, owner, target["metadata"]["namespace"])
        )

    def _covers_namespace(self, term: Object, owner: Object, namespace: str) -> bool:
        listed = term.get("namespaces") or ()
        selector = term.get("namespaceSelector")
        if selector is None:
            return namespace in (listed or [owner["metadata"]["namespace"]])
        if namespace in listed or not selector:
            return True
        return kube_matching.selects(selector, self.namespace_labels(namespace))


def _required_terms(pod: Object, affinity_name: str) -> list[Object]:
    affinity = (pod["spec"].get("affinity") or {}).get(affinity_name) or {}
    return list(affinity.get(REQUIRED_AFFINITY) or ())
