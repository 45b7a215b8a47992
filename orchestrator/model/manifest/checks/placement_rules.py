"""Refuses invalid rules in `spec.placement`, such as a misspelt `operator` or `effect`.

Rook's schema accepts any text in these two fields. In Kubernetes, the mistake would appear only
when the pods are created, and they would stay pending. On bare hosts, the invalid rule would match
every host or no host.
"""

import re
from collections.abc import Collection, Iterator, Sequence

from orchestrator.model.manifest.mistakes.problems import ABSENT, Finding, Path
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.kube import (
    LabelSelector,
    NodeAffinity,
    NodeSelectorTerm,
    Placement,
    PodAffinity,
    PodAffinityTerm,
    Requirement,
    Toleration,
    TopologySpreadConstraint,
)
from orchestrator.shared.well_known import PREFERRED_AFFINITY, REQUIRED_AFFINITY

_LABEL_OPERATORS = ("In", "NotIn", "Exists", "DoesNotExist")
_NODE_OPERATORS = (*_LABEL_OPERATORS, "Gt", "Lt")
_FIELD_OPERATORS = ("In", "NotIn")
_EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")
_POLICIES = ("", "Honor", "Ignore")
_HIGHEST_WEIGHT = 100
_INTEGER = re.compile(r"[+-]?[0-9]{1,18}")


def check_placements(spec: CephClusterSpec) -> Iterator[Finding]:
    """Check every entry of `spec.placement`, even for daemon types that we do not deploy."""
    for kind, placement in spec.placement.items():
        yield from check_placement(("placement", kind), placement)


def check_placement(path: Path, placement: Placement) -> Iterator[Finding]:
    if placement.node_affinity:
        yield from _check_node_affinity((*path, "nodeAffinity"), placement.node_affinity)
    for name, affinity in (
        ("podAffinity", placement.pod_affinity),
        ("podAntiAffinity", placement.pod_anti_affinity),
    ):
        if affinity:
            yield from _check_pod_affinity((*path, name), affinity)
    for index, toleration in enumerate(placement.tolerations):
        yield from _check_toleration((*path, "tolerations", index), toleration)
    for index, constraint in enumerate(placement.topology_spread_constraints):
        yield from _check_topology_spread((*path, "topologySpreadConstraints", index), constraint)


def _check_node_affinity(path: Path, affinity: NodeAffinity) -> Iterator[Finding]:
    required = affinity.required_during_scheduling_ignored_during_execution
    for index, term in enumerate(required.node_selector_terms if required else ()):
        yield from _check_node_term((*path, REQUIRED_AFFINITY, "nodeSelectorTerms", index), term)
    for index, preferred in enumerate(
        affinity.preferred_during_scheduling_ignored_during_execution
    ):
        yield from _check_weight((*path, PREFERRED_AFFINITY, index), preferred.weight)
        yield from _check_node_term(
            (*path, PREFERRED_AFFINITY, index, "preference"), preferred.preference
        )


def _check_node_term(path: Path, term: NodeSelectorTerm) -> Iterator[Finding]:
    for index, requirement in enumerate(term.match_expressions):
        yield from _check_requirement(
            (*path, "matchExpressions", index), requirement, _NODE_OPERATORS
        )
    for index, requirement in enumerate(term.match_fields):
        here = (*path, "matchFields", index)
        yield from _check_one_of((*here, "key"), requirement.key, ("metadata.name",))
        yield from _check_requirement(here, requirement, _FIELD_OPERATORS)


def _check_requirement(
    path: Path, requirement: Requirement, operators: Sequence[str]
) -> Iterator[Finding]:
    yield from _check_one_of((*path, "operator"), requirement.operator, operators)
    values_path = (*path, "values")
    operator = requirement.operator
    if operator in {"In", "NotIn"} and not requirement.values:
        yield Finding(values_path, f"must hold a value for the operator {operator}", "add values")
    if operator in {"Exists", "DoesNotExist"} and requirement.values:
        yield Finding(
            values_path, f"must be empty for the operator {operator}", "remove the values"
        )
    is_single_integer = len(requirement.values) == 1 and _INTEGER.fullmatch(requirement.values[0])
    if operator in {"Gt", "Lt"} and not is_single_integer:
        message = f"must be one whole number for the operator {operator}"
        yield Finding(values_path, message, 'write it as a text, such as ["5"]')


def _check_pod_affinity(path: Path, affinity: PodAffinity) -> Iterator[Finding]:
    for index, term in enumerate(affinity.required_during_scheduling_ignored_during_execution):
        yield from _check_pod_term((*path, REQUIRED_AFFINITY, index), term)
    for index, preferred in enumerate(
        affinity.preferred_during_scheduling_ignored_during_execution
    ):
        yield from _check_weight((*path, PREFERRED_AFFINITY, index), preferred.weight)
        yield from _check_pod_term(
            (*path, PREFERRED_AFFINITY, index, "podAffinityTerm"), preferred.pod_affinity_term
        )


def _check_pod_term(path: Path, term: PodAffinityTerm) -> Iterator[Finding]:
    yield from _check_topology_key(path, term.topology_key)
    yield from _check_label_selector((*path, "labelSelector"), term.label_selector)
    yield from _check_label_selector((*path, "namespaceSelector"), term.namespace_selector)


def _check_label_selector(path: Path, selector: LabelSelector | None) -> Iterator[Finding]:
    for index, requirement in enumerate(selector.match_expressions if selector else ()):
        yield from _check_requirement(
            (*path, "matchExpressions", index), requirement, _LABEL_OPERATORS
        )


def _check_toleration(path: Path, toleration: Toleration) -> Iterator[Finding]:
    yield from _check_one_of((*path, "operator"), toleration.operator, ("", "Equal", "Exists"))
    yield from _check_one_of((*path, "effect"), toleration.effect, ("", *_EFFECTS))
    if not toleration.key and toleration.operator in {"", "Equal"}:
        message = "must be Exists when no key is given"
        yield Finding((*path, "operator"), message, "add a key, or write operator: Exists")
    if toleration.operator == "Exists" and toleration.value:
        message = "must be empty for the operator Exists"
        yield Finding((*path, "value"), message, "remove it, or use Equal", toleration.value)


def _check_topology_spread(path: Path, constraint: TopologySpreadConstraint) -> Iterator[Finding]:
    yield from _check_topology_key(path, constraint.topology_key)
    wanted = ("DoNotSchedule", "ScheduleAnyway")
    yield from _check_one_of((*path, "whenUnsatisfiable"), constraint.when_unsatisfiable, wanted)
    yield from _check_one_of(
        (*path, "nodeAffinityPolicy"), constraint.node_affinity_policy, _POLICIES
    )
    yield from _check_one_of((*path, "nodeTaintsPolicy"), constraint.node_taints_policy, _POLICIES)
    for name, number in (("maxSkew", constraint.max_skew), ("minDomains", constraint.min_domains)):
        if number is not None and number < 1:
            yield Finding((*path, name), "must be at least 1", "use 1 or more", number)
    yield from _check_label_selector((*path, "labelSelector"), constraint.label_selector)


def _check_topology_key(path: Path, key: str) -> Iterator[Finding]:
    if not key:
        yield Finding((*path, "topologyKey"), "is required", "name a label of hosts")


def _check_weight(path: Path, weight: int) -> Iterator[Finding]:
    if not 1 <= weight <= _HIGHEST_WEIGHT:
        message = f"must be from 1 to {_HIGHEST_WEIGHT}"
        yield Finding((*path, "weight"), message, "use a number from that range", weight)


def _check_one_of(path: Path, value: str, allowed: Collection[str]) -> Iterator[Finding]:
    if value not in allowed:
        names = ", ".join(name for name in allowed if name)
        yield Finding(path, f"must be one of {names}", "use one of them", value or ABSENT)
