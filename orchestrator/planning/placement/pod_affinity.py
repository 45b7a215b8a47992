"""Applies podAffinity and podAntiAffinity as the scheduler of Kubernetes does.

A domain consists of all hosts with the same value for a topology key. For `kubernetes.io/hostname`,
each host is its own domain. Anti-affinity works in both directions: the rule of an existing daemon
also keeps matching new daemons out of its domain.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from orchestrator.model.facts import Host
from orchestrator.model.spec.kube import Placement, PodAffinityTerm, PreferredPod
from orchestrator.planning.placement.label_selectors import Labels
from orchestrator.planning.placement.pods import Placed, Pod, node_labels, term_selects

Domain = tuple[str, str]
"""A topology key and its value."""

REQUIRED_AFFINITY_WEIGHT = 1
"""A host's bonus score when the new pod matches a nearby pod's required podAffinity."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Neighbours:
    """Checks pod affinity and anti-affinity between a new pod and the existing pods."""

    pod: Pod
    existing_pods: Sequence[Placed]
    namespace: str

    def refusal(self, host: Host) -> str:
        """Return the reason why the new pod may not be on this host.

        The result is empty if it may.
        """
        labels = node_labels(host)
        return (
            self._affinity_violation(labels)
            or next(self._new_pod_conflicts(labels), "")
            or next(self._existing_pod_conflicts(labels), "")
        )

    def _affinity_violation(self, labels: Labels) -> str:
        """Check a host against the new pod's required podAffinity. Return the problem, or "".

        The host must be near a daemon that matches all affinity terms, for example in the same
        zone.

        One exception: suppose that mgrs must run near other mgrs. The first mgr has no neighbour
        yet, so it may run on any host that has the topology labels.
        """
        terms = required_affinity_terms(self.pod.placement)
        if not terms:
            return ""
        missing_label = next(
            (term.topology_key for term in terms if term.topology_key not in labels), ""
        )
        if missing_label:
            return f"podAffinity uses the label {missing_label}, which it does not have"
        matching = [other for other in self.existing_pods if self._match_all(terms, other.pod)]
        unmet_terms = [
            term
            for term in terms
            if not _shares_domain_with_any(term.topology_key, labels, matching)
        ]
        if not unmet_terms:
            return ""
        is_first_of_its_kind = not matching and self._match_all(terms, self.pod)
        if is_first_of_its_kind:
            return ""
        key = unmet_terms[0].topology_key
        return f"no daemon that podAffinity asks for is in its {key} ({labels[key]})"

    def _match_all(self, terms: Sequence[PodAffinityTerm], other: Pod) -> bool:
        return all(term_selects(term, self.pod, other, self.namespace) for term in terms)

    def _new_pod_conflicts(self, labels: Labels) -> Iterator[str]:
        for term in required_anti_affinity_terms(self.pod.placement):
            for other in self.existing_pods:
                if _same_domain(term.topology_key, labels, other.host) and term_selects(
                    term, self.pod, other.pod, self.namespace
                ):
                    yield _anti_affinity_message(other, term, labels, "podAntiAffinity")

    def _existing_pod_conflicts(self, labels: Labels) -> Iterator[str]:
        for other in self.existing_pods:
            for term in required_anti_affinity_terms(other.pod.placement):
                if _same_domain(term.topology_key, labels, other.host) and term_selects(
                    term, other.pod, self.pod, self.namespace
                ):
                    yield _anti_affinity_message(other, term, labels, "its podAntiAffinity")

    def score(self, host: Host) -> int:
        """Return how well the host fits the preferences of the new pod and of existing pods.

        Higher is better. The score may be negative.
        """
        labels = node_labels(host)
        return sum(
            weight for (key, value), weight in self.weights().items() if labels.get(key) == value
        )

    def weights(self) -> Counter[Domain]:
        weights: Counter[Domain] = Counter()
        for other in self.existing_pods:
            for term, weight in self._weighted_terms(other.pod):
                value = node_labels(other.host).get(term.topology_key)
                if value is not None:
                    weights[term.topology_key, value] += weight
        return weights

    def _weighted_terms(self, other: Pod) -> Iterator[tuple[PodAffinityTerm, int]]:
        """Yield the weighted affinity terms that apply between the new pod and an existing pod.

        The terms of both pods count. Anti-affinity terms have negative weights.
        """
        for declaring, selected in ((self.pod, other), (other, self.pod)):
            for preferred, sign in _preferred_terms(declaring.placement):
                term = preferred.pod_affinity_term
                if term_selects(term, declaring, selected, self.namespace):
                    yield term, sign * preferred.weight
        for term in required_affinity_terms(other.placement):
            if term_selects(term, other, self.pod, self.namespace):
                yield term, REQUIRED_AFFINITY_WEIGHT


def required_affinity_terms(placement: Placement) -> tuple[PodAffinityTerm, ...]:
    affinity = placement.pod_affinity
    return affinity.required_during_scheduling_ignored_during_execution if affinity else ()


def required_anti_affinity_terms(placement: Placement) -> tuple[PodAffinityTerm, ...]:
    anti_affinity = placement.pod_anti_affinity
    return (
        anti_affinity.required_during_scheduling_ignored_during_execution if anti_affinity else ()
    )


def _preferred_terms(placement: Placement) -> Iterator[tuple[PreferredPod, int]]:
    for affinity, sign in ((placement.pod_affinity, 1), (placement.pod_anti_affinity, -1)):
        if affinity:
            for term in affinity.preferred_during_scheduling_ignored_during_execution:
                yield term, sign


def _same_domain(key: str, labels: Labels, other: Host) -> bool:
    return key in labels and node_labels(other).get(key) == labels[key]


def _shares_domain_with_any(key: str, labels: Labels, matching_pods: Sequence[Placed]) -> bool:
    return any(_same_domain(key, labels, placed.host) for placed in matching_pods)


def _anti_affinity_message(
    other: Placed, term: PodAffinityTerm, labels: Labels, rule_name: str
) -> str:
    key = term.topology_key
    return (
        f"{other.pod.name} is in the same {key} ({labels[key]}), and {rule_name} keeps them apart"
    )
