"""Compares labels with the requirements in a manifest, by the rules of Kubernetes.

An invalid requirement, such as an unknown operator or a bad number, matches nothing here. The
manifest validation rejects it earlier, as Kubernetes would.
"""

import re
from collections.abc import Mapping

from orchestrator.model.spec.kube import LabelSelector, NodeSelectorTerm, Requirement

Labels = Mapping[str, str]

NAME_FIELD = "metadata.name"

_INTEGER = re.compile(r"[+-]?[0-9]+")


def matches(requirement: Requirement, labels: Labels) -> bool:
    """Return whether the labels meet one requirement.

    For example, a missing label passes a `NotIn` requirement, but fails `Gt` and `Lt`.
    """
    present = requirement.key in labels
    value = labels.get(requirement.key, "")
    match requirement.operator:
        case "In":
            return present and value in requirement.values
        case "NotIn":
            return not present or value not in requirement.values
        case "Exists":
            return present
        case "DoesNotExist":
            return not present
        case "Gt" | "Lt":
            return present and _matches_gt_or_lt(requirement, value)
        case _:
            return False


def _matches_gt_or_lt(requirement: Requirement, value: str) -> bool:
    if len(requirement.values) != 1:
        return False
    number, limit = _integer(value), _integer(requirement.values[0])
    if number is None or limit is None:
        return False
    return number > limit if requirement.operator == "Gt" else number < limit


def _integer(text: str) -> int | None:
    """Return the text as a number.

    Return None if it is not an integer of at most 64 bits.
    """
    number = int(text) if _INTEGER.fullmatch(text) else None
    return number if number is not None and -(2**63) <= number < 2**63 else None


def unmet_requirements(
    term: NodeSelectorTerm, labels: Labels, name: str
) -> tuple[Requirement, ...] | None:
    """Return the requirements of `term` that the node does not meet.

    Return None if the term is empty. In Kubernetes, an empty term rejects every node.
    """
    if not term.match_expressions and not term.match_fields:
        return None
    fields = {NAME_FIELD: name}
    return tuple(
        requirement
        for requirements, values in ((term.match_fields, fields), (term.match_expressions, labels))
        for requirement in requirements
        if not matches(requirement, values)
    )


def matches_term(term: NodeSelectorTerm, labels: Labels, name: str) -> bool:
    return unmet_requirements(term, labels, name) == ()


def selects(selector: LabelSelector | None, labels: Labels) -> bool:
    """Return whether the selector matches the labels.

    If `selector` is None, it matches nothing. If it is empty, it matches everything.
    """
    if selector is None:
        return False
    equal = all(labels.get(key) == value for key, value in selector.match_labels.items())
    return equal and all(matches(requirement, labels) for requirement in selector.match_expressions)


def format_requirement(requirement: Requirement) -> str:
    """Return a requirement as text, such as `zone In [a, b]`."""
    values = f" [{', '.join(requirement.values)}]" if requirement.values else ""
    return f"{requirement.key} {requirement.operator}{values}"
