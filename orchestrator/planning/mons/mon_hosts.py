"""Decides which hosts may get a mon, and which address and ports the mon gets there."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.containers import Runtime
from orchestrator.model.disks import claim_templates
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.mons import endpoints, mon_zones
from orchestrator.model.mons.endpoints import MSGR1_PORT, MSGR2_PORT, Ports
from orchestrator.model.plan import PlacedMon, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.mons import mon_spreading
from orchestrator.planning.mons.mon_networks import MonNetworks
from orchestrator.planning.network import addresses
from orchestrator.planning.placement import host_choice, host_rules
from orchestrator.planning.placement.host_rules import Rules

MOST_MONS = 9
"""Rook's limit for spec.mon.count."""


@dataclass(frozen=True, kw_only=True)
class Places:
    """Finds hosts for new mons, and the address and ports that each mon gets there."""

    spec: CephClusterSpec
    facts: Facts

    @property
    def members(self) -> frozenset[str]:
        """The names of the mons in the monmap, which is Ceph's own list of mons."""
        cluster = self.facts.cluster
        return frozenset(mon.name for mon in cluster.mons) if cluster else frozenset()

    @property
    def candidates(self) -> tuple[Host, ...]:
        return host_choice.eligible_hosts(self.facts, DaemonType.MON)

    @cached_property
    def zones(self) -> mon_zones.Zones | None:
        return mon_zones.from_spec(self.spec)

    def _rules_for(self, host: Host, rules: Rules) -> Rules:
        """Return the rules for this host: the arbiter's zone may have its own placement."""
        spec = mon_spreading.spec_for_host(self.spec, host)
        return rules if spec is self.spec else replace(rules, spec=spec)

    def rules(self, placed_mons: Sequence[PlacedMon] = (), existing: Collection[str] = ()) -> Rules:
        """Return the rules that decide which hosts may get a new mon.

        - `placed_mons`: the mons that are already assigned to a host
        - `existing`: the names of the existing mons that we keep

        A host may also have a mon that is missing from `existing`. That mon will be removed or
        created again, so the rules ignore it.
        """
        mons = (mon for _, mon in self.facts.daemons(DaemonType.MON) if mon.id not in existing)
        hosts = [mon.host for mon in placed_mons if mon.host and mon.name not in existing]
        return Rules(
            spec=self.spec,
            facts=self.facts,
            kind=DaemonType.MON,
            leaving=frozenset(str(mon.name) for mon in mons),
            joining=tuple(self.facts.hosts[name] for name in hosts),
        )

    def eviction_reason(self, host: Host) -> str:
        """Return the reason why a mon must leave this host.

        The result is empty if it may stay.
        """
        why = self._rules_for(host, self.rules()).eviction_reason(host)
        return f"its host {host.name} may not keep it: {why}" if why else ""

    def exclusion_reasons(
        self, placed_mons: Sequence[PlacedMon], existing: Collection[str]
    ) -> tuple[Reason, ...]:
        """Report why the remaining hosts cannot get a mon."""
        free = [
            host for host in self.candidates if host.name not in {mon.host for mon in placed_mons}
        ]
        return (
            *self.unfit_host_reasons(),
            *host_rules.excluded_host_reasons(self.rules(placed_mons, existing), free),
        )

    def missing_label_reasons(self) -> tuple[Reason, ...]:
        """Report each label that the mons' placement asks for and that no host has."""
        hosts = tuple(self.facts.hosts.values())
        return tuple(host_rules.missing_label_reasons(self.rules().placement, hosts))

    def unfit_host_reasons(self) -> tuple[Reason, ...]:
        """Report the hosts that cannot run a mon, because they lack the package or an address."""
        reasons = tuple(reason for host in self.candidates if (reason := self._unfit_reason(host)))
        return (
            (self.ambiguous_network_reason, *reasons) if self.ambiguous_network_reason else reasons
        )

    def address(self, host: Host) -> str | None:
        """Return the IP that a mon on this host gets.

        Return None if the host has no suitable IP. The result is an empty string if the mon
        gets its IP later, from a Kubernetes Service.
        """
        # In Kubernetes, `mon_services` means that each mon gets a Service with its own IP.
        if host.mon_services:
            return ""
        if host.platform.assigns_addresses:  # as in Rook, use what Kubernetes reports for the node
            networks = self.networks
            return addresses.mon_address(
                host, networks.ranges, networks.family, networks.shared_ips
            )
        return self.networks.address(host)

    @cached_property
    def addresses_on_disk(self) -> Mapping[str, str]:
        """The address of each mon whose data is already on a host, by the mon's name.

        An interrupted run may have created these mons. Until they have a quorum, they look for each
        other at these addresses.
        """
        if self.facts.platform.assigns_addresses:
            return {}
        mons = (mon for _, mon in self.facts.daemons(DaemonType.MON))
        members = [member for mon in mons if mon.data for member in mon.monmap]
        return {member.name: member.addr for member in members if member.addr}

    def may_keep(self, host: Host, address: str) -> bool:
        """Return whether `address` is still valid for a mon on this host.

        The mon got this address in an earlier run.
        """
        # `own=True` accepts only the addresses that the host itself reports.
        return address in addresses.host_ips(host, own=True) and self.networks.accepts(address)

    @cached_property
    def networks(self) -> MonNetworks:
        """The network of the mons. It is chosen so that it suits all hosts that may get a mon."""
        rules = self.rules()
        hosts = []
        if not self.facts.platform.assigns_addresses:
            installed_hosts = filter(_has_programs, self.candidates)
            # `Rules.exclusion_reason` gives the reason why a host may not get a new mon, such as a
            # taint.
            hosts = [
                host
                for host in installed_hosts
                if not self._rules_for(host, rules).exclusion_reason(host)
            ]
        members = self.facts.cluster.mons if self.facts.cluster else ()
        return MonNetworks(
            hosts=hosts,
            needed=min(self.spec.mon.count, len(hosts)),
            ranges=self.spec.public_ranges,
            family=self.spec.network.ip_family,
            mons=[endpoints.parse_ip_and_ports(mon.addrs)[0] for mon in members],
            addresses_on_disk=tuple(self.addresses_on_disk.values()),
            shared_ips=addresses.shared_ips(self.facts.hosts.values()),
        )

    def place(
        self,
        name: str,
        placed_mons: Sequence[PlacedMon],
        existing: Collection[str] = (),
        only: Host | None = None,
        leaving: Collection[str] = (),
    ) -> PlacedMon | None:
        """Return the host, address and ports for one more mon, or None if no host is suitable.

        - `placed_mons`: the mons that are already assigned to a host
        - `existing`: the names of the mons that are already created
        - `only`: if set, no other host may be chosen
        - `leaving`: mons that will be removed; their zones can take a new mon
        """
        fit_hosts = [host for host in self.candidates if self._unfit_reason(host) is None]
        fit_hosts.sort(key=self.networks.is_on_other_network)
        if only is not None:
            fit_hosts = [host for host in fit_hosts if host.name == only.name]
        staying = [mon for mon in placed_mons if mon.name not in leaving]
        rules = self.rules(placed_mons, existing)
        host = self._choose_host(self._by_open_zone(fit_hosts, staying), placed_mons, rules)
        if host is None:
            return None
        address = self.address(host)
        if address is None:
            return None
        has_service_ip = host.mon_services
        ports_in_use = (
            [] if has_service_ip else [mon.ports for mon in placed_mons if mon.address == address]
        )
        supports_pvcs = host.platform.has_volume_claims
        template = claim_templates.for_mon(self.spec, host.labels) if supports_pvcs else None
        mon = PlacedMon(
            name=name,
            host=host.name,
            address=address,
            ports=self.ports(ports_in_use),
            has_service_ip=has_service_ip,
            claim=claim_templates.describe(template) if template else "",
        )
        return mon_spreading.with_zone(self.zones, self.facts, mon)

    def _choose_host(
        self, hosts_by_zone: Sequence[list[Host]], placed_mons: Sequence[PlacedMon], rules: Rules
    ) -> Host | None:
        """Try zone after zone. In each, try first the hosts that have a free volume for the PVC."""
        hosts_of_placed_mons = [mon.host for mon in placed_mons]
        for zone_hosts in hosts_by_zone:
            with_free_volume = [host for host in zone_hosts if self._has_free_volume(host)]
            for candidates in (with_free_volume, zone_hosts):
                if not candidates:
                    continue
                chosen = host_choice.choose(
                    1,
                    candidates,
                    load=lambda host: hosts_of_placed_mons.count(host.name),
                    per_host=None if self.spec.mon.allow_multiple_per_node else 1,
                    rules=self._rules_for(candidates[0], rules),
                )
                if chosen:
                    return chosen[0]
        return None

    def _has_free_volume(self, host: Host) -> bool:
        """Return whether the node has a free local volume for a mon's PersistentVolumeClaim.

        Such nodes are preferred for new mons.
        """
        template = claim_templates.for_mon(self.spec, host.labels) if host.free_volumes else None
        return template is not None and template.spec.storage_class_name in host.free_volumes

    def _by_open_zone(self, hosts: Sequence[Host], mons: Sequence[PlacedMon]) -> list[list[Host]]:
        """Group the hosts by zone, and return the groups whose zone can take a new mon.

        If the mons use no zones, all hosts form one group.
        """
        if (zones := self.zones) is None:
            return [list(hosts)]
        return [
            [host for host in hosts if zones.zone_of(host.labels) == zone]
            for zone in mon_spreading.open_zones(zones, mons)
        ]

    def ports(self, used: Collection[Ports]) -> Ports:
        """Choose ports for a new mon.

        Ports of other mons at the same address are avoided. The first mon at an address gets
        Ceph's usual ports.
        """
        used_offsets = {ports.v2 - MSGR2_PORT for ports in used}
        used_offsets |= {ports.v1 - MSGR1_PORT for ports in used}
        offset = next(offset for offset in range(2 * MOST_MONS + 1) if offset not in used_offsets)
        v1 = 0 if self.spec.network.connections.only_msgr2 else MSGR1_PORT + offset
        return Ports(v2=MSGR2_PORT + offset, v1=v1)

    def _unfit_reason(self, host: Host) -> Reason | None:
        if not host.reachable:
            return None  # unreachable hosts are reported elsewhere in the plan
        if not _has_programs(host):
            text = supervisor.missing_program_text(host, "ceph-mon", "the package ceph-mon")
            has_inventory_decided = host.package_policy or host.runtime is Runtime.PODMAN
            if host.packages.manager and not has_inventory_decided:
                text += ", or set ceph_packages: managed in the inventory"
            return Reason(code="MissingPackage", host=host.name, message=text)
        if self.address(host) is None and not self.networks.is_ambiguous:
            text = self.networks.missing_address_message(host)
            return Reason(code="NoAddress", host=host.name, message=text)
        return None

    @property
    def ambiguous_network_reason(self) -> Reason | None:
        """An error if several networks are possible for the mons, or else None.

        The error asks the user to choose one network. New mons get an address only after that.
        """
        if not self.networks.is_ambiguous:
            return None
        return Reason(code="NoAddress", message=self.networks.ambiguity_message)


def _has_programs(host: Host) -> bool:
    return host.reachable and supervisor.can_run(host, "ceph-mon")
