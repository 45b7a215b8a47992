"""Matches each entry of `storage.nodes` with a host of the inventory.

An entry may use the host's short or full name, in upper or lower case. After the match,
the planner uses only the name from the inventory.

A match is ambiguous if one entry fits two hosts, or two entries fit one host. Then no
disk of these hosts is used, because a guess could pick the wrong host's disks.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from orchestrator.model.facts import Host
from orchestrator.model.mons import endpoints
from orchestrator.model.names import HostName
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec, Node
from orchestrator.planning.disks.selectors import Selector, selector
from orchestrator.shared.wording import join_limited


@dataclass(frozen=True, slots=True, kw_only=True)
class Assignment:
    """The hosts that are used for storage.

    - `selectors`: for each host, the devices that the manifest asks for
    - `nodes`: each host's entry in `storage.nodes`
    - `ambiguous_entries`, `unmatched_entries`: a message about each such entry
    """

    selectors: Mapping[HostName, Selector]
    nodes: Mapping[HostName, Node] = field(default_factory=dict)
    ambiguous_entries: tuple[Reason, ...] = ()
    unmatched_entries: tuple[Reason, ...] = ()


def assign(
    spec: CephClusterSpec, hosts: Sequence[Host], drained: Collection[str] = ()
) -> Assignment:
    """Decide which hosts and which of their devices are used for storage."""
    if spec.storage.use_all_nodes:
        common = selector(spec, node=None)
        return Assignment(selectors={host.name: common for host in hosts})
    nodes = spec.storage.nodes
    matches = tuple(zip(nodes, matching_hosts([node.name for node in nodes], hosts), strict=True))
    ambiguous = tuple(_ambiguous_entries(matches))
    ambiguous_hosts = {name for _, names in ambiguous for name in names}
    node_by_host = {
        names[0]: node for node, names in matches if names and names[0] not in ambiguous_hosts
    }
    return Assignment(
        selectors={name: selector(spec, node) for name, node in node_by_host.items()},
        nodes=node_by_host,
        ambiguous_entries=tuple(reason for reason, _ in ambiguous),
        unmatched_entries=tuple(
            _unknown_node_reason(node, hosts, drained) for node, names in matches if not names
        ),
    )


def matching_hosts(names: Iterable[str], hosts: Sequence[Host]) -> Iterator[tuple[HostName, ...]]:
    """Yield the matching hosts for each name in `names`.

    An exact match wins. Otherwise a short name also matches a full name: for example, `node1`
    matches `node1.example.com`.
    """
    host_by_full_name = {str(host.name).lower(): host.name for host in hosts}
    hosts_by_short_name: dict[str, list[HostName]] = {}
    for name, host in host_by_full_name.items():
        if not endpoints.is_address(name):
            hosts_by_short_name.setdefault(_short_name(name), []).append(host)
    for raw_name in names:
        wanted = raw_name.lower()
        if wanted in host_by_full_name:
            yield (host_by_full_name[wanted],)
        elif "." in wanted:
            short_name = _short_name(wanted)
            yield (host_by_full_name[short_name],) if short_name in host_by_full_name else ()
        else:
            yield tuple(hosts_by_short_name.get(wanted, ()))


def _short_name(name: str) -> str:
    return name.split(".", 1)[0]


def _ambiguous_entries(
    matches: Sequence[tuple[Node, tuple[HostName, ...]]],
) -> Iterator[tuple[Reason, tuple[HostName, ...]]]:
    entry_by_host: dict[HostName, str] = {}
    for node, names in matches:
        if len(names) > 1:
            text = f"storage.nodes names {node.name}, and the inventory has {', '.join(names)}; "
            yield _ambiguity_error(f"{text}write the full name of the one that is meant"), names
        elif names and names[0] in entry_by_host:
            text = (
                f"storage.nodes names {names[0]} twice: {entry_by_host[names[0]]} and {node.name}; "
            )
            yield _ambiguity_error(f"{text}keep one of them"), names
        elif names:
            entry_by_host[names[0]] = node.name


def _ambiguity_error(message: str) -> Reason:
    return Reason(
        code="AmbiguousNode", message=f"{message}. No disk of such a host is used until then"
    )


def _unknown_node_reason(node: Node, hosts: Sequence[Host], drained: Collection[str]) -> Reason:
    if node.name in drained:
        text = f"storage.nodes names {node.name}, which is drained; take it out of the manifest"
        return Reason(code="NodeNotFound", message=text)
    known = join_limited([host.name for host in hosts])
    text = f"storage.nodes names {node.name}, and the inventory has no such host for OSDs"
    return Reason(code="NodeNotFound", message=f"{text}; it has {known}")
