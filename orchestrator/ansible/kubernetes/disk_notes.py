"""Decides which nodes need a new disk scan.

A `CachedScan` caches the result of a node's last scan. It includes a `NodeState`: the node's state
before that scan. The cached result is outdated when this state changes.

In the functions, `cluster` is the CephCluster as a dict, and `outcome` has the gathered facts.
`node.member` is a node as a host of Ansible's inventory. This module does no I/O.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field

from orchestrator import planning
from orchestrator.ansible.kubernetes import disk_selection, jobs, nodes
from orchestrator.ansible.kubernetes.discovery import Discovered
from orchestrator.ansible.results import facts as fact_results
from orchestrator.model.facts import DaemonType, Host
from orchestrator.model.formats.raw import Raw
from orchestrator.model.manifest import parse_object
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.kube import Toleration
from orchestrator.model.spec.lifecycle import DESTROY
from orchestrator.planning.placement import tolerations


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeState:
    """The state of a node before a disk scan, used to detect that the scan is outdated.

    - `signature`: a hash of the node's properties and of the manifest fields that select its
      disks
    - `discovered`: the discovery daemon's report for the node

    Both are read before the scan. So if a disk is added during the scan, another scan
    follows.
    """

    signature: str = ""
    discovered: Discovered = field(default_factory=Discovered)

    def requires_rescan(self, now: "NodeState") -> bool:
        """Return whether the node has changed in a way that requires a new disk scan.

        `has_new_devices` is true if the discovery daemon reports a device that was added or wiped
        since.
        """
        return self.signature != now.signature or now.discovered.has_new_devices(self.discovered)


@dataclass(frozen=True, slots=True, kw_only=True)
class CachedScan:
    """A cached disk scan of one node: its result (`report`) and the node's state (`node_state`)."""

    node_state: NodeState
    report: Raw


NO_SCAN = CachedScan(node_state=NodeState(), report={})


def node_states(
    all_nodes: Sequence[nodes.Node], spec: Raw, discovery_reports: Mapping[str, Discovered]
) -> dict[HostName, NodeState]:
    """Return the current state of each node, to check whether its cached disk scan is outdated.

    The keys of `discovery_reports` are the names of Kubernetes Node objects.
    """
    return {
        node.member.name: NodeState(
            signature=nodes.disk_scan_hash(
                node, disk_selection.fields_for_node(spec, node.member.name)
            ),
            discovered=discovery_reports.get(node.object_name, Discovered()),
        )
        for node in all_nodes
    }


def possible_osd_nodes(
    cluster: Raw,
    all_nodes: Sequence[nodes.Node],
    outcome: Outcome,
    *,
    ceph_has_answered: bool,
    scanned: Callable[[], Collection[HostName]] = tuple,
) -> list[Host]:
    """Return the nodes that may have OSDs on their disks, now or later.

    Normally these are the nodes that the manifest selects for OSDs. But OSDs need a mon quorum,
    so the result is empty until Ceph has answered (`ceph_has_answered`).

    During the cluster's deletion, the cleanup policy decides instead. If it wipes the disks,
    return every node that the cluster may have used. Otherwise return no nodes.

    `scanned()` returns the nodes that have a cached disk scan.
    """
    deleting = "deletionTimestamp" in cluster["metadata"]
    spec = _spec(cluster)
    if deleting and spec.cleanup_policy.confirmation != DESTROY:
        return []
    if not deleting and not ceph_has_answered:
        return []
    facts = fact_results.build_facts(tuple(node.member for node in all_nodes), outcome)
    if deleting:
        scanned_nodes = scanned()
        return [
            host
            for host in facts.hosts.values()
            if host.name in scanned_nodes or _may_be_used(host, cluster)
        ]
    # `survey` applies the manifest to the disks. A host that gets no new OSDs has no selector.
    disk_inventory, _ = planning.survey(spec, facts)
    return [host for host in disk_inventory.hosts if disk_inventory.selector(host) is not None]


def _may_be_used(node: Host, cluster: Raw) -> bool:
    """Return whether the Ceph cluster may have used this node.

    A node counts if it has a mon or an OSD. It also counts if the cluster's pods tolerate its
    taints. For example, the taint of a control plane node usually excludes that node.
    """
    # `LAST_SCAN` is the Job that scans a node's disks before the cleanup Job wipes them.
    scan_tolerations = jobs.tolerations(cluster["spec"], jobs.LAST_SCAN)
    allowed = [Toleration.model_validate(toleration) for toleration in scan_tolerations]
    has_data = node.daemons_of(DaemonType.MON) or node.daemons_of(DaemonType.OSD)
    return bool(has_data) or not tolerations.blocking_taints(node.taints, allowed)


def first_mons(
    cluster: Raw, all_nodes: Sequence[nodes.Node], outcome: Outcome
) -> tuple[HostName, ...]:
    """Return the nodes that get the first mons of a new cluster.

    Returns no nodes if the cluster has mons already or is being deleted.
    """
    if "deletionTimestamp" in cluster["metadata"]:
        return ()
    facts = fact_results.build_facts(tuple(node.member for node in all_nodes), outcome)
    if facts.cluster or any(mon.data for _, mon in facts.daemons(DaemonType.MON)):
        return ()  # each later mon checks its own data directory
    return planning.first_mons(_spec(cluster), facts)


def _spec(raw: Raw) -> CephClusterSpec:
    """Parse the CephCluster's spec. The extra key `operator` has the operator's own settings."""
    manifest = {name: value for name, value in raw.items() if name != "operator"}
    return parse_object(manifest, source="the CephCluster").cluster.spec


def hosts_to_rescan(
    hosts: Sequence[Host],
    current_states: Mapping[HostName, NodeState],
    cached_scans: Mapping[HostName, CachedScan],
) -> list[HostName]:
    """Return the reachable hosts whose cached disk scan is missing or outdated."""
    names = []
    for host in hosts:
        scanned_state = cached_scans.get(host.name, NO_SCAN).node_state
        current_state = current_states.get(host.name, NodeState())
        if host.reachable and scanned_state.requires_rescan(current_state):
            names.append(host.name)
    return names
