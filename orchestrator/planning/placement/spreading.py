"""Applies topologySpreadConstraints as the scheduler of Kubernetes does."""

import math
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from orchestrator.model.facts import Host
from orchestrator.model.spec.kube import TopologySpreadConstraint
from orchestrator.planning.placement import node_affinity, tolerations
from orchestrator.planning.placement.label_selectors import selects
from orchestrator.planning.placement.pods import Placed, Pod, extend_selector, node_labels
from orchestrator.shared.well_known import HOSTNAME_LABEL

MAX_SCORE = 100


@dataclass(frozen=True, slots=True, kw_only=True)
class Spread:
    """Decides where a new pod may go, so that pods are spread evenly over the hosts."""

    pod: Pod
    existing_pods: Sequence[Placed]
    hosts: Sequence[Host]

    def refusal(self, host: Host) -> str:
        """Return the reason why the pod may not go to this host.

        The result is empty if it may.
        """
        return next(self._violations(host), "")

    def _violations(self, host: Host) -> Iterator[str]:
        labels = node_labels(host)
        for constraint in self._constraints_with_policy("DoNotSchedule"):
            key = constraint.topology_key
            if key not in labels:
                yield f"topologySpreadConstraints use the label {key}, which it does not have"
                continue
            counts = self._counts(constraint, "DoNotSchedule")
            counts_itself = int(self._selects_pod(constraint, self.pod))
            skew = (
                counts.get(labels[key], 0) + counts_itself - _min_domain_count(constraint, counts)
            )
            if skew > constraint.max_skew:
                text = f"{key} {labels[key]} would have {skew} more than another"
                yield f"{text}, and maxSkew is {constraint.max_skew}"

    def _constraints_with_policy(self, policy: str) -> list[TopologySpreadConstraint]:
        constraints = self.pod.placement.topology_spread_constraints
        return [constraint for constraint in constraints if constraint.when_unsatisfiable == policy]

    def _selects_pod(self, constraint: TopologySpreadConstraint, other: Pod) -> bool:
        selector = constraint.label_selector
        if selector is not None:
            selector = extend_selector(selector, self.pod.labels, constraint.match_label_keys)
        return selects(selector, other.labels)

    def _counts(self, constraint: TopologySpreadConstraint, policy: str) -> Counter[str]:
        """Return the number of matching daemons in each domain, for example in each zone.

        A domain without such daemons has the number 0.
        """
        key = constraint.topology_key
        counts: Counter[str] = Counter()
        eligible_hosts = list(self._eligible_hosts(constraint, policy))
        for host in eligible_hosts:
            counts[node_labels(host)[key]] = 0
        names = {host.name for host in eligible_hosts}
        for other in self.existing_pods:
            if other.host.name in names and self._selects_pod(constraint, other.pod):
                counts[node_labels(other.host)[key]] += 1
        return counts

    def _eligible_hosts(self, constraint: TopologySpreadConstraint, policy: str) -> Iterable[Host]:
        """Yield the hosts that count for the topology spread constraint.

        A host must have a label for every topology key. The constraint's
        `nodeAffinityPolicy` and `nodeTaintsPolicy` may exclude more hosts.
        """
        keys = {other.topology_key for other in self._constraints_with_policy(policy)}
        placement = self.pod.placement
        for host in self.hosts:
            passes_affinity = (
                constraint.node_affinity_policy == "Ignore"
                or not node_affinity.refusal(host, placement.node_affinity)
            )
            passes_taints = (
                constraint.node_taints_policy != "Honor"
                or not tolerations.blocking_taints(host.taints, placement.tolerations)
            )
            if passes_affinity and passes_taints and keys <= set(node_labels(host)):
                yield host

    def scores(self, feasible: Sequence[Host]) -> list[int]:
        """Return a score from 0 to 100 for each host.

        A higher score means that pods are spread better.
        """
        soft_constraints = self._constraints_with_policy("ScheduleAnyway")
        if not soft_constraints:
            return [0] * len(feasible)
        keys = {constraint.topology_key for constraint in soft_constraints}
        labeled_hosts = [host for host in feasible if keys <= set(node_labels(host))]
        raw_scores = dict.fromkeys((host.name for host in labeled_hosts), 0.0)
        for constraint in soft_constraints:
            counts = self._counts(constraint, "ScheduleAnyway")
            weight = _weight(constraint, labeled_hosts)
            for host in labeled_hosts:
                count = counts.get(node_labels(host)[constraint.topology_key], 0)
                raw_scores[host.name] += count * weight + (constraint.max_skew - 1)
        rounded = {name: math.floor(value + 0.5) for name, value in raw_scores.items()}
        low = min(rounded.values(), default=0)
        high = max(rounded.values(), default=0)

        def score(host: Host) -> int:
            if host.name not in rounded:
                return 0  # it lacks a topology label
            if high == 0:
                return MAX_SCORE
            return MAX_SCORE * (high + low - rounded[host.name]) // high  # fewer pods score higher

        return [score(host) for host in feasible]


def _min_domain_count(constraint: TopologySpreadConstraint, counts: Counter[str]) -> int:
    if len(counts) < (constraint.min_domains or 1):
        return 0
    return min(counts.values(), default=0)


def _weight(constraint: TopologySpreadConstraint, hosts: Sequence[Host]) -> float:
    """Return how strongly this topology spread constraint affects the scores of hosts.

    More domains give a higher weight. For example, daemon counts are small when daemons are spread
    over 20 racks, and large with only 2 zones. The higher weight makes up for the small counts.
    """
    key = constraint.topology_key
    size = len(hosts) if key == HOSTNAME_LABEL else len({node_labels(host)[key] for host in hosts})
    return math.log(size + 2)
