"""Compares labels with the requirements in a manifest, by the rules of Kubernetes.

An invalid requirement, such as an unknown operator or a bad number, matches nothing here. The
manifest validation rejects it earlier, as Kubernetes would.
"""

from collections.abc import Mapping

from orchestrator.model.spec.kube import LabelSelector, NodeSelectorTerm, Requirement
from orchestrator.shared import kube_matching

Labels = Mapping[str, str]

NAME_FIELD = "metadata.name"


def matches(requirement: Requirement, labels: Labels) -> bool:
    """Return whether the labels meet one requirement."""
    return kube_matching.meets(labels, requirement.key, requirement.operator, requirement.values)


def unmet_requirements(
    term: NodeSelectorTerm, labels: Labels, node_name: str
) -> tuple[Requirement, ...] | None:
    """Return the requirements of `term` that the node does not meet.

    Return None if the term is empty. In Kubernetes, an empty term rejects every node.
    """
    if not term.match_expressions and not term.match_fields:
        return None
    fields = {NAME_FIELD: node_name}
    unmet = [field for field in term.match_fields if not matches(field, fields)]
    unmet += [
        expression for expression in term.match_expressions if not matches(expression, labels)
    ]
    return tuple(unmet)


def matches_term(term: NodeSelectorTerm, labels: Labels, node_name: str) -> bool:
    unmet = unmet_requirements(term, labels, node_name)
    return unmet is not None and not unmet


def selects(selector: LabelSelector | None, labels: Labels) -> bool:
    """Return whether the selector matches the labels.

    If `selector` is None, it matches nothing. If it is empty, it matches everything.
    """
    if selector is None:
        return False
    has_all_labels = all(labels.get(key) == value for key, value in selector.match_labels.items())
    return has_all_labels and all(
        matches(requirement, labels) for requirement in selector.match_expressions
    )


def format_requirement(requirement: Requirement) -> str:
    """Return a requirement as text, such as `zone In [a, b]`."""
    values = f" [{', '.join(requirement.values)}]" if requirement.values else ""
    return f"{requirement.key} {requirement.operator}{values}"
