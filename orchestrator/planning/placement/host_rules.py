"""Decides whether a host may run a type of daemon, and gives the reason if it may not.

A new daemon must meet all scheduling rules of Kubernetes. As in Rook, a running daemon
must leave its host only for a few reasons:
- The host is being drained.
- The host is not in the inventory group for the daemon's type, such as `mons`.
- The host does not meet the required nodeAffinity.
- The host has a NoExecute taint that the daemon does not tolerate.

A group with a non-standard name, such as `ceph_osd`, restricts only new daemons.
"""

import math
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property

from orchestrator.model.daemons import inventory_groups
from orchestrator.model.daemons.inventory_groups import GROUPS
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.mons import mon_zones
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.kube import Placement
from orchestrator.planning.placement import node_affinity, placing, pods, tolerations
from orchestrator.planning.placement.pod_affinity import Neighbours
from orchestrator.planning.placement.pods import Placed, Pod
from orchestrator.planning.placement.spreading import Spread

MAX_SCORE = 100  # the highest score that one plugin of the scheduler gives
# The default weights of these plugins in Kubernetes' scheduler.
TAINT_TOLERATION_WEIGHT = 3
NODE_AFFINITY_WEIGHT = 2
TOPOLOGY_SPREAD_WEIGHT = 2
POD_AFFINITY_WEIGHT = 2


@dataclass(frozen=True, kw_only=True)
class Rules:
    """The rules that decide which hosts may get new daemons of one type.

    - `leaving`: existing daemons to ignore, such as `mon.a`
    - `joining`: hosts that were already chosen for new daemons of this type
    - `labels`: additional labels of the new daemons

    Some methods also take `added`: hosts that the caller has just chosen, in addition to `joining`.
    """

    spec: CephClusterSpec
    facts: Facts
    kind: DaemonType
    leaving: frozenset[str] = frozenset()
    joining: tuple[Host, ...] = ()
    labels: Mapping[str, str] = field(default_factory=dict)

    @property
    def namespace(self) -> str:
        return self.facts.namespace

    @cached_property
    def pod(self) -> Pod:
        """The new daemon, described as the pod that Rook would create."""
        default_pod = pods.pod(self.spec, self.kind, daemon_id="", namespace=self.namespace)
        return replace(default_pod, labels={**default_pod.labels, **self.labels})

    @cached_property
    def existing_pods(self) -> tuple[Placed, ...]:
        """The existing daemons as pods. Without any placement rules, they do not matter."""
        if not self.spec.placement:
            return ()
        return tuple(pods.existing_pods(self.spec, self.facts, self.namespace, self.leaving))

    @property
    def placement(self) -> Placement:
        return self.pod.placement

    @cached_property
    def group(self) -> tuple[str, ...]:
        """The inventory's group for this type of daemon. Empty if there is no such group."""
        name = GROUPS[self.kind]
        return (name,) if name in self._groups else ()

    @cached_property
    def similar_groups(self) -> tuple[str, ...]:
        """Inventory groups for this daemon type that have a non-standard name, such as `ceph_osd`.

        New daemons only go to hosts in these groups.
        """
        return inventory_groups.similar_groups(self.kind, self._groups)

    def is_unusual(self, host: Host) -> bool:
        """Return whether this host is only a second choice for a new mgr.

        If the inventory has no group for mgrs, we prefer the hosts in the mon group, as
        ceph-ansible does. All other hosts are then a second choice.
        """
        if self.kind is not DaemonType.MGR or self.group or self.similar_groups:
            return False
        return bool(inventory_groups.exclusion_message(host, self._mon_groups))

    def daemons_in_site(self, host: Host, added: Sequence[Host]) -> float:
        """Count the daemons of this type in the host's site of a stretch cluster.

        New daemons go to the site with the lowest count. Special results:

        - 0 if this is not a stretch cluster
        - 0 for mons, because they have their own zone rules
        - infinity for a site without data, such as the tiebreaker's, so that it is chosen last
        """
        zones = mon_zones.stretch_zones(self.spec)
        if zones is None or self.kind is DaemonType.MON:
            return 0
        site = zones.zone_of(host.labels)
        daemon_hosts = (daemon_host for daemon_host, _ in self.facts.daemons(self.kind))
        count = sum(zones.zone_of(other.labels) == site for other in (*daemon_hosts, *added))
        return count if site in zones.data_zones else math.inf

    @cached_property
    def _mon_groups(self) -> tuple[str, ...]:
        return inventory_groups.allowed_groups(DaemonType.MON, self._groups)

    @cached_property
    def _groups(self) -> frozenset[str]:
        return inventory_groups.group_names(self.facts.hosts.values())

    def eviction_reason(self, host: Host) -> str:
        """Return the reason why a running daemon must leave this host.

        The result is empty if it may stay.
        """
        is_moved_by_kubernetes = host.platform.places_daemons and self.kind is not DaemonType.MON
        if not is_moved_by_kubernetes and decommissioning.is_drained(self.facts, host.name):
            return "the host is drained"
        return (
            inventory_groups.exclusion_message(host, self.group)
            or node_affinity.refusal(host, self.placement.node_affinity)
            or _taint_reason(tolerations.evicting_taints(host.taints, self.placement.tolerations))
        )

    def refusal_reason(self, host: Host, added: Sequence[Host] = ()) -> str:
        """Return the reason why this host may not get a new daemon.

        The result is empty if it may. The list `added` has the hosts that were just chosen for
        other new daemons.
        """
        return self.exclusion_reason(host) or self._inter_pod_reason(host, added)

    def exclusion_reason(self, host: Host) -> str:
        """Return the reason why this host may not get a new daemon.

        The result is empty if it may. Pod affinities and topology spread constraints are not
        checked here.
        """
        return (
            self.eviction_reason(host)
            or decommissioning.out_of_service_reason(self.facts, host.name)
            or self._unknown_requests_reason
            or inventory_groups.exclusion_message(host, self.similar_groups)
            or _taint_reason(tolerations.blocking_taints(host.taints, self.placement.tolerations))
        )

    @cached_property
    def _unknown_requests_reason(self) -> str:
        unknown = decommissioning.are_requests_unknown(self.facts)
        return "it is unknown whether the host is drained or in maintenance" if unknown else ""

    def _inter_pod_reason(self, host: Host, added: Sequence[Host]) -> str:
        if not self._has_inter_pod_rules:
            return ""
        return self._neighbours(added).refusal(host) or self._spread(added).refusal(host)

    @cached_property
    def _has_inter_pod_rules(self) -> bool:
        """Whether the manifest has pod affinity, pod anti-affinity or spread constraints."""
        return any(
            placement.pod_affinity
            or placement.pod_anti_affinity
            or placement.topology_spread_constraints
            for placement in self.spec.placement.values()
        )

    def _neighbours(self, added: Sequence[Host]) -> Neighbours:
        """Return the object that applies pod affinity and anti-affinity to the new daemon."""
        return Neighbours(
            pod=self.pod, existing_pods=self._all_pods(added), namespace=self.namespace
        )

    def _spread(self, added: Sequence[Host]) -> Spread:
        hosts = tuple(self.facts.hosts.values())
        return Spread(pod=self.pod, existing_pods=self._all_pods(added), hosts=hosts)

    def _all_pods(self, added: Sequence[Host]) -> tuple[Placed, ...]:
        return (
            *self.existing_pods,
            *(Placed(pod=self.pod, host=host) for host in (*self.joining, *added)),
        )

    def scores(self, hosts: Sequence[Host], added: Sequence[Host] = ()) -> list[int]:
        """Return a score for each host, computed as in Kubernetes.

        A higher score is better.
        """
        placement = self.placement
        if not self.spec.placement or not hosts:
            return [0] * len(hosts)
        taints = [
            tolerations.count_soft_taints(host.taints, placement.tolerations) for host in hosts
        ]
        nodes = [node_affinity.score(host, placement.node_affinity) for host in hosts]
        weighted_scores = [
            (TAINT_TOLERATION_WEIGHT, [MAX_SCORE - score for score in _scale_to_max(taints)]),
            (NODE_AFFINITY_WEIGHT, _scale_to_max(nodes)),
        ]
        if self._has_inter_pod_rules:
            neighbours = self._neighbours(added)
            weighted_scores += [
                (TOPOLOGY_SPREAD_WEIGHT, self._spread(added).scores(hosts)),
                (POD_AFFINITY_WEIGHT, _scale_min_max([neighbours.score(host) for host in hosts])),
            ]
        return [
            sum(weight * host_scores[index] for weight, host_scores in weighted_scores)
            for index in range(len(hosts))
        ]


def _taint_reason(taints: Collection[object]) -> str:
    names = ", ".join(str(taint) for taint in taints)
    noun = "taints" if len(taints) > 1 else "taint"
    return f"nothing tolerates its {noun} {names}" if names else ""


def _scale_to_max(values: Sequence[int]) -> list[int]:
    highest = max(values)
    return [MAX_SCORE * value // highest if highest else value for value in values]


def _scale_min_max(values: Sequence[int]) -> list[int]:
    low, high = min(values), max(values)
    return [MAX_SCORE * (value - low) // (high - low) if high > low else 0 for value in values]


def osd_exclusion_reason(spec: CephClusterSpec, host: Host) -> str:
    """Return the reason why this host may not get a new OSD.

    The result is empty if it may. Both placements, `osd` and `prepareosd`, must allow the
    host. Pod affinities and spread constraints are ignored, because an OSD must be where
    its disk is.
    """
    zones = mon_zones.stretch_zones(spec)
    if zones and zones.zone_of(host.labels) not in zones.data_zones:
        sites = " or ".join(zones.data_zones)
        return f"a stretch cluster has OSDs only where {zones.label} is {sites}"
    # With `storage.scheduleAlways`, the taints of a cordoned node do not exclude it.
    ignores_cordon = spec.storage.schedule_always
    taints = [taint for taint in host.taints if not (ignores_cordon and taint in host.cordon)]
    placements = {
        "osd": placing.for_daemon_type(spec, DaemonType.OSD),
        "prepareosd": placing.for_osd_preparation(spec),
    }
    for name, placement in placements.items():
        blocking_taints = tolerations.blocking_taints(taints, placement.tolerations)
        why = node_affinity.refusal(host, placement.node_affinity) or _taint_reason(blocking_taints)
        if why:
            return f"placement of {name}: {why}"
    return ""


def excluded_host_reasons(
    rules: Rules, hosts: Sequence[Host], added: Sequence[Host] = ()
) -> Iterator[Reason]:
    """Yield messages that explain why some reachable hosts may not get a new daemon.

    Hosts that are excluded for the same reason share one message.
    """
    hosts_by_reason: dict[str, list[str]] = {}
    for host in hosts:
        why = rules.refusal_reason(host, added) if host.reachable else ""
        if why:
            hosts_by_reason.setdefault(why, []).append(str(host.name))
    for why, names in hosts_by_reason.items():
        text = f"no new {rules.kind} goes to {', '.join(names)}: {why}"
        yield Reason(code="HostExcluded", message=text)


def missing_label_reasons(placement: Placement, hosts: Sequence[Host]) -> Iterator[Reason]:
    """Yield a Reason if the placement requires a label that no host has."""
    if labels := node_affinity.missing_labels_text(hosts, placement.node_affinity):
        text = f"no host has the label {labels}; set it with ceph_labels in the inventory, or "
        if not all(host.platform.has_inventory for host in hosts):
            text = f"no node has the label {labels}; set it with `kubectl label node`, or "
        yield Reason(code="HostExcluded", message=f"{text}remove spec.placement")
