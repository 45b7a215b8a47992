"""Decides which nodes need a new look at their disks (pure).

For each node a note is stored. It has the disks that the last look found. It also has the `Basis`:
what was known about the node before that look. If something else is known now, the note is
outdated.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from orchestrator import planning
from orchestrator.ansible import facts as answers
from orchestrator.ansible.kubernetes import disk_selection, nodes
from orchestrator.ansible.kubernetes.discovery import Discovered
from orchestrator.model.facts import DaemonType, Host
from orchestrator.model.manifest import parse_object
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.lifecycle import DESTROY

Raw = Mapping[str, Any]


@dataclass(frozen=True, slots=True, kw_only=True)
class Basis:
    """What was known about a node before its disks were looked at.

    `signature` is a hash of the node and of the manifest's fields about its disks. `discovered` is
    the discovery daemon's report. Both are read before the look. So a disk that is added during the
    look causes another look.
    """

    signature: str = ""
    discovered: Discovered = field(default_factory=Discovered)

    def stale(self, now: "Basis") -> bool:
        """Whether the disks need a new look, because something else is known `now`."""
        return self.signature != now.signature or now.discovered.news(self.discovered)


@dataclass(frozen=True, slots=True, kw_only=True)
class Note:
    """The disks that the last look at a node found, and what was known about the node before it."""

    basis: Basis
    report: Raw


NO_NOTE = Note(basis=Basis(), report={})


def bases(
    found: Sequence[nodes.Node], spec: Raw, discovered: Mapping[str, Discovered]
) -> dict[HostName, Basis]:
    """Return for each node what is known about it now, without a look at its disks.

    The keys of `discovered` are names of Node objects.
    """
    return {
        node.member.name: Basis(
            signature=nodes.signature(node, disk_selection.of_node(spec, node.member.name)),
            discovered=discovered.get(node.object_name, Discovered()),
        )
        for node in found
    }


def possible_osd_nodes(
    raw: Raw, found: Sequence[nodes.Node], outcome: Outcome, *, asked: bool
) -> list[Host]:
    """Return the nodes that may have OSDs on their disks, now or later.

    `asked` is true if Ceph has answered. Without an answer there is no quorum, so no node can get
    OSDs yet, and the result is empty.

    If the cluster is being deleted, the result is all nodes if their disks must be wiped, and
    otherwise none.
    """
    deleting = "deletionTimestamp" in raw["metadata"]
    spec = _spec(raw)
    wanted = spec.cleanup_policy.confirmation == DESTROY if deleting else asked
    if not wanted:
        return []
    seen = answers.gathered(tuple(node.member for node in found), outcome)
    if deleting:
        return list(seen.hosts.values())
    survey, _ = planning.survey(spec, seen)
    return [host for host in survey.hosts if survey.selector(host) is not None]


def first_mons(raw: Raw, found: Sequence[nodes.Node], outcome: Outcome) -> tuple[HostName, ...]:
    """Return the nodes that get the first mons of a new cluster.

    Returns no nodes if the cluster has mons already or is being deleted.
    """
    if "deletionTimestamp" in raw["metadata"]:
        return ()
    seen = answers.gathered(tuple(node.member for node in found), outcome)
    if seen.cluster or any(mon.data for _, mon in seen.daemons(DaemonType.MON)):
        return ()  # each further mon looks at its own folder
    return planning.first_mons(_spec(raw), seen)


def _spec(raw: Raw) -> CephClusterSpec:
    manifest = {name: value for name, value in raw.items() if name != "operator"}
    return parse_object(manifest, source="the CephCluster").cluster.spec


def outdated(
    hosts: Sequence[Host], now: Mapping[HostName, Basis], notes: Mapping[HostName, Note]
) -> list[HostName]:
    """Return the hosts whose disks need a new look.

    Such a host has no note yet, or something has changed since its note was written.
    """
    return [
        host.name
        for host in hosts
        if host.reachable and notes.get(host.name, NO_NOTE).basis.stale(now.get(host.name, Basis()))
    ]
