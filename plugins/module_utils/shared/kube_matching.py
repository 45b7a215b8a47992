"""Matches labels with requirements, and taints with tolerations, by the rules of Kubernetes."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_INTEGER = re.compile(r"[+-]?[0-9]+")


def meets(labels: Mapping[str, str], key: str, operator: str, values: Sequence[str]) -> bool:
    """Return whether the labels meet one requirement. An invalid requirement is never met.

    For example, a missing label passes a `NotIn` requirement, but fails `Gt` and `Lt`.
    """
    if key not in labels:
        return operator in ("NotIn", "DoesNotExist")
    if operator == "In":
        return labels[key] in values
    if operator == "NotIn":
        return labels[key] not in values
    if operator in ("Gt", "Lt"):
        return len(values) == 1 and _compare(labels[key], operator, values[0])
    return operator == "Exists"


def _compare(value: str, operator: str, limit: str) -> bool:
    if not (_is_int64(value) and _is_int64(limit)):
        return False
    return int(value) > int(limit) if operator == "Gt" else int(value) < int(limit)


def _is_int64(text: str) -> bool:
    return bool(_INTEGER.fullmatch(text)) and -(2**63) <= int(text) < 2**63


def meets_all(labels: Mapping[str, str], requirements: Sequence[Mapping[str, Any]] | None) -> bool:
    return all(
        meets(labels, requirement["key"], requirement["operator"], requirement.get("values") or ())
        for requirement in requirements or ()
    )


def selects_node(node_selector: Mapping[str, Any], name: str, labels: Mapping[str, str]) -> bool:
    """Return whether a required node affinity allows this node. An empty one allows all nodes."""
    if not node_selector:
        return True
    for term in node_selector.get("nodeSelectorTerms") or ():
        if not any(term.values()):  # a term without requirements matches no node
            continue
        labels_match = meets_all(labels, term.get("matchExpressions"))
        if labels_match and meets_all({"metadata.name": name}, term.get("matchFields")):
            return True
    return False


def selects(selector: Mapping[str, Any] | None, labels: Mapping[str, str]) -> bool:
    """Return whether a label selector matches. None matches nothing, and {} everything."""
    if selector is None:
        return False
    has_labels = (selector.get("matchLabels") or {}).items() <= labels.items()
    return has_labels and meets_all(labels, selector.get("matchExpressions"))


def tolerates(toleration: Mapping[str, Any], taint: Mapping[str, Any]) -> bool:
    """Return whether the toleration matches the taint.

    An empty effect matches all effects, and an empty key matches all keys. An empty operator means
    `Equal`.
    """
    if any(toleration.get(name) not in (None, "", taint[name]) for name in ("effect", "key")):
        return False
    if toleration.get("operator") in (None, "", "Equal"):
        return bool((toleration.get("value") or "") == (taint.get("value") or ""))
    return bool(toleration["operator"] == "Exists")
