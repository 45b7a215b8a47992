"""Chooses the network of the mons, and the address that each host has in it.

A mon can never change its address. So the address must be permanent, and must belong to
one host only.

All mons of a new cluster must be in one network. The networks of bridges and VPNs are
unsuitable, because they may exist on one host only. If several networks are possible,
we prefer the network that Ansible uses to reach the hosts.
"""

import ipaddress
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from orchestrator.model.facts import Host
from orchestrator.model.names import HostName
from orchestrator.planning.network import addresses
from orchestrator.planning.network.addresses import Interface, Network

IPV4 = 4

REMEDY = "name the mons' network in spec.network.addressRanges.public"


@dataclass(frozen=True, kw_only=True)
class MonNetworks:
    """Chooses the network that suits the mons.

    - `hosts`: all hosts that may get a mon; `needed` is how many of them will get one
    - `ranges`, `family`: what the manifest says about addresses
    - `mons`: the addresses of existing mons
    - `addresses_on_disk`: the addresses of mons that were created but never had a quorum
    - `shared_ips`: addresses that several hosts have

    The property `common_networks` has the chosen network, or several candidates if the user must
    choose.
    """

    hosts: Sequence[Host]
    needed: int
    ranges: Sequence[str] = ()
    family: str | None = None
    mons: Collection[str] = ()
    addresses_on_disk: Collection[str] = ()
    shared_ips: Collection[str] = ()

    def address(self, host: Host) -> str | None:
        """Return the IP address for a mon on this host.

        Return None if the host seems to have no address that is reachable for the other mons.
        """
        if self.is_ambiguous:
            return None
        usable = self._usable_addresses(host)
        chosen = next(
            (address for address in usable if _is_in_networks(address, self.common_networks)),
            self._fallback_address(host, usable),
        )
        return str(chosen.ip) if chosen else None

    def is_on_other_network(self, host: Host) -> bool:
        """Return whether all mons share one network and `host` is outside that network.

        A host outside that network is the last choice for a new mon. Only addresses that are
        usable for a mon count here.
        """
        if not self.common_networks:
            return False
        if self._count_mons_in(self.mons, self.common_networks[0]) != len(self.mons):
            return False
        return not any(
            _is_in_networks(address, self.common_networks)
            for address in self._usable_addresses(host)
        )

    def accepts(self, address: str) -> bool:
        """Return whether a mon with this address can find the other mons."""
        common_ranges = [str(network) for network in self.common_networks]
        is_in_spec = addresses.is_allowed_ip(address, self.ranges, self.family)
        return is_in_spec and addresses.is_allowed_ip(address, common_ranges, family=None)

    @property
    def is_ambiguous(self) -> bool:
        """Whether several networks are equally suitable for the mons."""
        return len(self.common_networks) > 1

    @cached_property
    def common_networks(self) -> tuple[Network, ...]:
        """The network of the mons.

        The result is empty if the hosts have no common network. If the result has several networks,
        the user must choose one of them.

        The network with the most existing mons wins. Otherwise a network needs enough hosts. Ties
        are broken by the mons of an interrupted creation, then by the hosts that Ansible reaches
        there, and then by the number of hosts.
        """
        networks = tuple(sorted(self._networks, key=_sort_key))
        best = _highest_rated(networks, lambda network: self._count_mons_in(self.mons, network))
        if best:
            return best[:1]
        # A network needs a host for each mon, and at least two hosts unless there is only one.
        min_hosts = max(self.needed, min(2, len(self.hosts)))
        best = tuple(network for network in networks if len(self._networks[network]) >= min_hosts)
        if not self._is_ipv6_considered:
            best = tuple(network for network in best if network.version == IPV4) or best
        for count in (
            lambda network: self._count_mons_in(self.addresses_on_disk, network),
            self._count_hosts_reached,
            lambda network: len(self._networks[network]),
        ):
            best = _highest_rated(best, count) or best
        return best if self._is_choice_ambiguous(best) else best[:1]

    def _is_choice_ambiguous(self, networks: Sequence[Network]) -> bool:
        """Return whether the user must choose one of these networks for the mons.

        The result is False if there is only one host, or if the manifest sets
        `addressRanges.public`. Otherwise the user must choose if any host is in two or more of
        the networks.
        """
        if self.ranges or len(self.hosts) == 1:
            return False
        hosts = [host for network in networks for host in self._networks[network]]
        return len(hosts) != len(set(hosts))

    def missing_address_message(self, host: Host) -> str:
        """Return a message that says why `host` has no address for a mon, and how to fix that."""
        if usable := self._usable_addresses(host):
            text = (
                "has several addresses "
                f"({_join_with_commas([address.ip for address in usable])}) and no network in "
            )
            return f"{text}common with the other hosts; {REMEDY}, or set ansible_host to an IP"
        kind = f"{self.family} address" if self.family else "address"
        where = f" inside {', '.join(self.ranges)}" if self.ranges else ""
        text = (
            f"has no {kind}{where} for a mon: it must be permanent, and no other host may have it"
        )
        return f"{text}; give it one, or {REMEDY}"

    @property
    def ambiguity_message(self) -> str:
        """A message that lists the possible mon networks and asks the user to choose one."""
        text = (
            "the hosts have several networks in common "
            f"({_join_with_commas(self.common_networks)}), and a mon keeps "
        )
        return f"{text}its address for life; {REMEDY}"

    @cached_property
    def _networks(self) -> Mapping[Network, Mapping[HostName, Interface]]:
        """Each network, with the hosts in it and their addresses there.

        Two networks that contain exactly the same host addresses count as one network.
        """
        interface_networks = {
            address.network for usable in self._addresses_by_host.values() for address in usable
        }
        versions_and_prefix_lengths = {
            (network.version, network.prefixlen) for network in interface_networks
        }
        hosts_by_network: dict[Network, dict[HostName, Interface]] = {
            network: {} for network in interface_networks
        }
        # Hosts may have different netmasks. So try each address with every prefix length, to find
        # all the networks that contain it.
        for host, usable in self._addresses_by_host.items():
            for address in usable:
                for version, length in versions_and_prefix_lengths:
                    network = (
                        _enclosing_network(address, length) if version == address.version else None
                    )
                    if network in hosts_by_network:
                        hosts_by_network[network].setdefault(host, address)
        # Networks with the same members get the same key, so only one of them remains.
        distinct = {
            tuple(addresses_by_host.items()): network
            for network, addresses_by_host in hosts_by_network.items()
        }
        return {network: hosts_by_network[network] for network in distinct.values()}

    @cached_property
    def _addresses_by_host(self) -> Mapping[HostName, tuple[Interface, ...]]:
        return {host.name: self._find_usable_addresses(host) for host in self.hosts}

    def _usable_addresses(self, host: Host) -> tuple[Interface, ...]:
        """Return the addresses that a mon on this host could use, best first."""
        return (
            self._addresses_by_host[host.name]
            if host.name in self._addresses_by_host
            else self._find_usable_addresses(host)
        )

    def _find_usable_addresses(self, host: Host) -> tuple[Interface, ...]:
        return tuple(
            address
            for address in addresses.permanent_addresses(host)
            if str(address.ip) not in self.shared_ips
            and addresses.is_allowed_ip(str(address.ip), self.ranges, self.family)
        )

    def _fallback_address(
        self, host: Host, host_addresses: tuple[Interface, ...]
    ) -> Interface | None:
        """Return the address for a mon on a host that is not in the common network.

        Return None if the host has several addresses and it is unclear which one to use.
        """
        if not self._is_ipv6_considered:
            host_addresses = (
                tuple(address for address in host_addresses if address.version == IPV4)
                or host_addresses
            )
        # `host.address` is from the inventory, and `reached_at` is where Ansible has connected.
        is_reached = any(
            str(address.ip) in {host.address, host.reached_at} for address in host_addresses
        )
        is_choice_clear = is_reached or len(host_addresses) == 1 or bool(self.ranges)
        return host_addresses[0] if host_addresses and is_choice_clear else None

    @cached_property
    def _is_ipv6_considered(self) -> bool:
        """Whether a mon may get an IPv6 address on a host that has both IPv4 and IPv6.

        Normally, such a host uses IPv4. IPv6 is considered in these cases:
        - The manifest sets an IP family.
        - The inventory address of a host is an IPv6 address.
        - A mon was already created with an IPv6 address.
        """
        known_addresses = (*self.addresses_on_disk, *(host.address for host in self.hosts))
        return self.family is not None or "IPv6" in map(addresses.family_of, known_addresses)

    def _count_hosts_reached(self, network: Network) -> int:
        """Return the number of hosts that Ansible reaches through this network."""
        return sum(1 for host in self.hosts if addresses.is_reached_on(host, network))

    def _count_mons_in(self, mons: Collection[str], network: Network) -> int:
        ranges = (str(network),)
        return sum(1 for ip in mons if addresses.is_allowed_ip(ip, ranges, family=None))


def _is_in_networks(interface: Interface, networks: Collection[Network]) -> bool:
    return any(addresses.is_in_network(interface.ip, network) for network in networks)


def _enclosing_network(interface: Interface, length: int) -> Network:
    """Return the network of this prefix length that contains the address."""
    return ipaddress.ip_network(f"{interface.ip}/{length}", strict=False)


def _sort_key(network: Network) -> tuple[int, int, int]:
    return network.version, int(network.network_address), network.prefixlen


def _highest_rated(
    networks: tuple[Network, ...], count: Callable[[Network], int]
) -> tuple[Network, ...]:
    """Return the networks that the function `count` rates highest.

    The result is empty if all ratings are 0.
    """
    counts = [count(network) for network in networks]
    best = max(counts, default=0)
    if not best:
        return ()
    return tuple(
        network for network, rating in zip(networks, counts, strict=True) if rating == best
    )


def _join_with_commas(items: Sequence[object]) -> str:
    return ", ".join(map(str, items))
