"""Decides for all disks whether they become OSDs. The plan and the status use the result."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property

from orchestrator.model.daemons import inventory_groups
from orchestrator.model.daemons.inventory_groups import GROUPS
from orchestrator.model.disks import decommissioning, volume_claims
from orchestrator.model.disks.decisions import Decision
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.stored_requests.retirements import HostGoal, OsdRequest
from orchestrator.planning.crush import topology
from orchestrator.planning.crush.crush_names import Buckets
from orchestrator.planning.disks import (
    osd_places,
    retired_disks,
    selection,
    shared_disks,
    storage_nodes,
)
from orchestrator.planning.disks.selectors import Selector, device_names
from orchestrator.planning.network import osd_networks
from orchestrator.planning.placement import host_choice, host_rules

NOT_IN_OSD_GROUP = f"it is not in the inventory's group {GROUPS[DaemonType.OSD]}"


@dataclass(frozen=True, kw_only=True)
class DiskInventory:
    """Decides for all disks of all hosts which of them become OSDs, and why.

    Properties are computed on first use, and cached.
    """

    spec: CephClusterSpec
    facts: Facts
    fsid: Fsid | None

    @cached_property
    def hosts(self) -> tuple[Host, ...]:
        """The hosts that may have OSDs, including unreachable ones."""
        return host_choice.eligible_hosts(self.facts, DaemonType.OSD)

    @cached_property
    def assignment(self) -> storage_nodes.Assignment:
        """Which entry of `storage.nodes` belongs to which host."""
        requests = decommissioning.host_requests(self.facts)
        drained = [request.host for request in requests if request.goal is HostGoal.DRAIN]
        return storage_nodes.assign(self.spec, self.hosts, drained)

    @cached_property
    def place_by_uuid(self) -> osd_places.Places:
        """The host and device of each OSD, by uuid. OSDs on PVCs are left out."""
        places = osd_places.locate_osds(self.facts, self.fsid)
        return {uuid: where for uuid, where in places.items() if uuid not in self.pvc_osd_uuids}

    @cached_property
    def pvc_osd_uuids(self) -> frozenset[str]:
        """The uuids of the OSDs on PVCs."""
        return volume_claims.osd_uuids(self.facts.claims)

    @cached_property
    def duplicate_uuids(self) -> frozenset[str]:
        """The uuids of the OSDs that were found on more than one device."""
        return osd_places.duplicate_uuids(self.place_by_uuid)

    @cached_property
    def moved_osds(self) -> tuple[osd_places.Moved, ...]:
        """The OSDs whose disks were moved to another host."""
        return tuple(osd_places.find_moved_osds(self.facts, self.place_by_uuid))

    @cached_property
    def decisions(self) -> Mapping[HostName, tuple[Decision, ...]]:
        """The disk decisions of each reachable host. Each says whether a device becomes an OSD."""
        per_host = {
            host.name: self._decide_disks(host)
            for host in self.facts.hosts.values()
            if host.reachable
        }
        without_shared_disks = shared_disks.skip_shared_disks(self.facts, per_host)
        if decommissioning.are_requests_unknown(self.facts):
            # A blank disk may be one whose OSD was removed on request, so none is used for now.
            return {
                name: retired_disks.skip_blank_disks(decisions)
                for name, decisions in without_shared_disks.items()
            }
        # Skip the disks of removed OSDs, and give new disks the ids of replaced OSDs.
        cluster, hosts = self.facts.cluster, self.facts.hosts
        return {
            name: retired_disks.apply_requests(cluster, self.requests, hosts[name], decisions)
            for name, decisions in without_shared_disks.items()
        }

    @cached_property
    def requests(self) -> tuple[OsdRequest, ...]:
        """The stored requests to drain, remove or replace OSDs."""
        return decommissioning.osd_requests(self.facts)

    @property
    def devices(self) -> tuple[Decision, ...]:
        """The decisions of all hosts in one list."""
        return tuple(decision for decisions in self.decisions.values() for decision in decisions)

    def _decide_disks(self, host: Host) -> tuple[Decision, ...]:
        why = self.exclusion_reason(host)
        return selection.decide(host, self.selector(host), self.fsid, self.duplicate_uuids, why)

    @cached_property
    def excluded_hosts(self) -> Mapping[HostName, str]:
        """Hosts that may not get a new OSD, each with the reason.

        The reason may be the host's groups, its labels, the placement, or its bucket in the CRUSH
        map.
        """
        osd_host_names = {host.name for host in self.hosts}
        reasons = {}
        for host in self.facts.hosts.values():
            why = self._rule_violation(host) if host.name in osd_host_names else NOT_IN_OSD_GROUP
            if why:
                reasons[host.name] = why
        return reasons

    def _rule_violation(self, host: Host) -> str:
        return (
            inventory_groups.exclusion_message(host, self.similar_groups)
            or decommissioning.out_of_service_reason(self.facts, host.name)
            or host_rules.osd_exclusion_reason(self.spec, host)
            or self.topology_conflicts.get(host.name, "")
            or self.buckets.hosts_sharing_a_bucket.get(host.name, "")
            or osd_networks.missing_address(self.spec, self.facts, host)
        )

    @cached_property
    def similar_groups(self) -> tuple[str, ...]:
        """Inventory groups with a name similar to `osds`, such as `ceph_osd`.

        Empty unless `useAllNodes` is set, because otherwise the manifest lists the hosts itself.
        """
        groups = inventory_groups.group_names(self.facts.hosts.values())
        uses_all_nodes = self.spec.storage.use_all_nodes
        return inventory_groups.similar_groups(DaemonType.OSD, groups) if uses_all_nodes else ()

    @cached_property
    def topology_conflicts(self) -> Mapping[HostName, str]:
        """The hosts whose topology labels contradict those of other hosts, with the reason."""
        return topology.conflicts(self.spec, self.buckets)

    @cached_property
    def buckets(self) -> Buckets:
        """The bucket of each host in the CRUSH map."""
        return Buckets(facts=self.facts)

    @cached_property
    def bucket_conflicts(self) -> Mapping[HostName, str]:
        """Hosts that get no OSD only because of a name conflict in the CRUSH map.

        Another host already uses the same bucket name. Each value is a message about the conflict.
        """
        shared = self.buckets.hosts_sharing_a_bucket
        return {name: why for name, why in shared.items() if self._would_get_osd(name, why)}

    @cached_property
    def lacking_address(self) -> Mapping[HostName, str]:
        """Hosts that get no OSD only because they lack an IP address in a required network.

        Each value is a message that says which address is missing.
        """
        spec, facts = self.spec, self.facts
        reasons = {
            host.name: osd_networks.missing_address(spec, facts, host) for host in self.hosts
        }
        return {
            name: why for name, why in reasons.items() if why and self._would_get_osd(name, why)
        }

    def _would_get_osd(self, name: HostName, why: str) -> bool:
        """Return whether `why` is the reason that excludes the host, and it has a disk to use."""
        host = self.facts.hosts[name]
        selector = self.assignment.selectors.get(name)
        if not host.reachable or selector is None or self.excluded_hosts.get(name) != why:
            return False
        return any(
            decision.wanted
            for decision in selection.decide(host, selector, self.fsid, self.duplicate_uuids)
        )

    @cached_property
    def disks_of_few_hosts(self) -> frozenset[str]:
        """The disks in `storage.devices` that only a few hosts have: half of the hosts or fewer.

        For example, a disk that is listed by its WWN exists on only one host. It would be
        pointless to warn that the other hosts lack this disk.

        A disk must be found on at least one host, or some host must be unreachable. In the second
        case, we assume that the unreachable host has the disk.
        """
        listed = {device.fullpath or device.name for device in self.spec.storage.devices}
        hosts = [host for host in self.hosts if self.selector(host)] if listed else []
        host_count_by_disk: Counter[str] = Counter()
        for host in hosts:
            names_on_host = {name for disk in host.devices for name in device_names(disk)}
            host_count_by_disk.update(listed & names_on_host)
        min_host_count = 1 if all(host.reachable for host in hosts) else 0
        return frozenset(
            name for name in listed if min_host_count <= host_count_by_disk[name] <= len(hosts) / 2
        )

    def selector(self, host: Host) -> Selector | None:
        """Return the storage section as it applies to this host.

        Return None if the host may not get new OSDs.
        """
        return (
            None if host.name in self.excluded_hosts else self.assignment.selectors.get(host.name)
        )

    def exclusion_reason(self, host: Host) -> str:
        """Return the reason why this host may not get new OSDs.

        The result is empty if it may.
        """
        if host.name in self.assignment.selectors or host.name in self.excluded_hosts:
            return self.excluded_hosts.get(host.name, "")
        return "this host is not in storage.nodes"
