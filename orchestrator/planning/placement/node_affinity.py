"""Applies nodeAffinity: which hosts are excluded, and which hosts are preferred."""

from collections.abc import Sequence

from orchestrator.model.facts import Host
from orchestrator.model.spec.kube import NodeAffinity, NodeSelectorTerm, Requirement
from orchestrator.planning.placement import label_selectors
from orchestrator.planning.placement.pods import node_labels
from orchestrator.shared.well_known import HOSTNAME_LABEL


def refusal(host: Host, affinity: NodeAffinity | None) -> str:
    """Return the reason why the required nodeAffinity excludes the host.

    Return "" if the host is allowed. One matching term is enough to allow the host.
    """
    required = affinity.required_during_scheduling_ignored_during_execution if affinity else None
    if required is None:
        return ""
    terms = required.node_selector_terms
    labels = node_labels(host)
    if any(label_selectors.matches_term(term, labels, str(host.name)) for term in terms):
        return ""
    descriptions = [_describe_unmet_term(term, host) for term in terms]
    texts = [text for text in descriptions if text]
    return f"nodeAffinity asks for {', or for '.join(texts)}" if texts else "nodeAffinity is empty"


def _describe_unmet_term(term: NodeSelectorTerm, host: Host) -> str:
    labels = node_labels(host)
    unmet = label_selectors.unmet_requirements(term, labels, str(host.name)) or ()
    return " and ".join(
        f"{label_selectors.format_requirement(requirement)} "
        f"({_describe_host_value(requirement, host)})"
        for requirement in unmet
    )


def _describe_host_value(requirement: Requirement, host: Host) -> str:
    key = requirement.key
    if key == label_selectors.NAME_FIELD:
        return f"it is {host.name}"
    labels = node_labels(host)
    return f"it has {labels[key]}" if key in labels else "it has none"


def score(host: Host, affinity: NodeAffinity | None) -> int:
    """Return the sum of the weights of all preferred terms that match the host.

    Terms without requirements do not count.
    """
    if affinity is None:
        return 0
    labels = node_labels(host)
    return sum(
        term.weight
        for term in affinity.preferred_during_scheduling_ignored_during_execution
        if label_selectors.matches_term(term.preference, labels, str(host.name))
    )


def missing_labels_text(hosts: Sequence[Host], affinity: NodeAffinity | None) -> str:
    """Return a text that lists the labels that nodeAffinity requires but all hosts lack.

    A nodeAffinity needs only one of its terms to match. So return "" if all labels of any
    one term exist.
    """
    required = affinity.required_during_scheduling_ignored_during_execution if affinity else None
    terms = required.node_selector_terms if required else ()
    lacking = [_missing_labels(term, hosts) for term in terms]
    return " or ".join(dict.fromkeys(lacking)) if all(lacking) else ""


def _missing_labels(term: NodeSelectorTerm, hosts: Sequence[Host]) -> str:
    labels = [node_labels(host) for host in hosts]
    texts = []
    for requirement in term.match_expressions:
        if requirement.operator not in {"In", "Exists"} or requirement.key == HOSTNAME_LABEL:
            continue
        if any(label_selectors.matches(requirement, host_labels) for host_labels in labels):
            continue
        values = " or ".join(requirement.values)
        texts.append(f"{requirement.key}={values}" if requirement.values else requirement.key)
    return " and ".join(texts)
