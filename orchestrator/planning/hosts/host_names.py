"""Matches the host names in `spec.placement` with hosts of the inventory.

As in `storage.nodes`, a name may be short or full, in upper or lower case. But if the
hosts have the label `kubernetes.io/hostname`, a name must equal the label's value.
"""

from collections.abc import Collection, Iterator, Sequence

from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.kube import (
    NodeAffinity,
    NodeSelector,
    NodeSelectorTerm,
    Placement,
    Requirement,
)
from orchestrator.planning.disks import storage_nodes
from orchestrator.planning.placement.label_selectors import NAME_FIELD
from orchestrator.shared.well_known import HOSTNAME_LABEL

IN = "In"
NOT_IN = "NotIn"


def resolve_in_spec(spec: CephClusterSpec, facts: Facts) -> CephClusterSpec:
    """Return `spec`, with the host names in node affinities replaced by inventory names."""
    hosts = tuple(facts.hosts.values())
    labelled = any(HOSTNAME_LABEL in host.labels for host in hosts)
    if not spec.placement or labelled or not facts.platform.has_inventory:
        return spec
    placement = {
        kind: _resolve_placement(rules, hosts, frozenset(_hosts_with_daemon(kind, hosts)))
        for kind, rules in spec.placement.items()
    }
    return spec.model_copy(update={"placement": placement})


def _hosts_with_daemon(kind: str, hosts: Sequence[Host]) -> Iterator[HostName]:
    """Yield the hosts that already have a daemon of the type `kind`. OSDs never count.

    `kind` may be `all`, which means any type. The caller uses the result to protect these
    daemons: a short host name in a `NotIn` rule must not evict them.
    """
    for host in hosts:
        for daemon in host.daemons:
            if daemon.type is not DaemonType.OSD and kind in {"all", str(daemon.type)}:
                yield host.name


def _resolve_placement(
    placement: Placement, hosts: Sequence[Host], hosts_with_daemon: Collection[HostName]
) -> Placement:
    affinity = placement.node_affinity
    if affinity is None:
        return placement

    def resolve_term(term: NodeSelectorTerm) -> NodeSelectorTerm:
        return NodeSelectorTerm(
            match_expressions=tuple(
                _resolve_requirement(requirement, HOSTNAME_LABEL, hosts, hosts_with_daemon)
                for requirement in term.match_expressions
            ),
            match_fields=tuple(
                _resolve_requirement(requirement, NAME_FIELD, hosts, hosts_with_daemon)
                for requirement in term.match_fields
            ),
        )

    required = affinity.required_during_scheduling_ignored_during_execution
    preferred = affinity.preferred_during_scheduling_ignored_during_execution
    resolved_required = None
    if required:
        terms = tuple(map(resolve_term, required.node_selector_terms))
        resolved_required = NodeSelector(node_selector_terms=terms)
    resolved = NodeAffinity(
        required_during_scheduling_ignored_during_execution=resolved_required,
        preferred_during_scheduling_ignored_during_execution=tuple(
            weighted.model_copy(update={"preference": resolve_term(weighted.preference)})
            for weighted in preferred
        ),
    )
    return placement.model_copy(update={"node_affinity": resolved})


def _resolve_requirement(
    requirement: Requirement,
    key: str,
    hosts: Sequence[Host],
    hosts_with_daemon: Collection[HostName],
) -> Requirement:
    """Replace the host names in a node selector requirement with inventory names.

    A short name may be ambiguous. For example, `a` matches `a.east` and `a.west`. Then:
    - `In` selects neither of the two hosts.
    - `NotIn` excludes each of the two hosts that is not in `hosts_with_daemon`. This lets
      existing daemons stay where they are.
    """
    if requirement.key != key or requirement.operator not in {IN, NOT_IN}:
        return requirement
    values: list[str] = []
    for name, matches in zip(
        requirement.values, storage_nodes.matching_hosts(requirement.values, hosts), strict=True
    ):
        if requirement.operator == IN:
            values += matches if len(matches) == 1 else [name]
        else:
            values += [name, *(match for match in matches if match not in hosts_with_daemon)]
    return requirement.model_copy(update={"values": tuple(dict.fromkeys(map(str, values)))})
