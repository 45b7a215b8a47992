"""Finds the IP addresses of a host that are permanent and that other hosts can reach."""

import ipaddress
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import lru_cache

from orchestrator.model.facts import Host

Address = ipaddress.IPv4Address | ipaddress.IPv6Address
Interface = ipaddress.IPv4Interface | ipaddress.IPv6Interface
Network = ipaddress.IPv4Network | ipaddress.IPv6Network
FAMILIES = {"IPv4": 4, "IPv6": 6}


def mon_address(
    host: Host,
    public_ranges: Sequence[str],
    family: str | None = None,
    shared: Collection[str] = (),
) -> str | None:
    """Return the first IP of the host that a mon can use.

    Return None if there is none. If public ranges are given, the IP must be in one of them.
    Shared addresses, which several hosts have, are left out. For example, container bridges
    have the same address on every host.
    """
    candidates = (
        str(interface.ip)
        for interface in permanent_addresses(host)
        if str(interface.ip) not in shared
    )
    return next((text for text in candidates if is_allowed_ip(text, public_ranges, family)), None)


def permanent_addresses(host: Host) -> tuple[Interface, ...]:
    """Return the host's own permanent addresses. The address that Ansible uses comes first.

    The list comes from the host itself, because the address in the inventory may belong to
    a NAT gateway. The inventory's address is added in only two cases: the host is a
    Kubernetes node, or it reports no addresses.
    """
    texts = (
        (host.address, *host.addresses)
        if host.platform.assigns_addresses or not host.addresses
        else host.addresses
    )
    usable = [
        interface
        for interface in map(_parse_interface, texts)
        if interface and is_usable(interface.ip)
    ]
    if host.platform.assigns_addresses:
        return tuple(usable)
    temporary_ips = {
        interface.ip for interface in map(_parse_interface, host.moving_addresses) if interface
    }
    permanent = [
        interface
        for interface in usable
        if interface.ip not in temporary_ips and not _is_virtual_ip(interface, usable)
    ]
    return tuple(sorted(permanent, key=lambda interface: _rank(host, interface)))


def is_reached_on(host: Host, network: Network) -> bool:
    """Return whether Ansible reaches the host through this network.

    Normally, we check the host's address in the inventory. But behind a NAT gateway, the
    host does not have that address. Then we check the IP at which Ansible's connection
    arrived (`host.reached_at`).
    """
    reported = {
        str(interface.ip) for interface in map(_parse_interface, host.addresses) if interface
    }
    reached = _parse_ip(host.address if host.address in reported else host.reached_at)
    return reached is not None and is_in_network(reached, network)


def _rank(host: Host, interface: Interface) -> int:
    """Return a sort key: first the inventory's address, then the one that Ansible arrived at."""
    known = (host.address, host.reached_at)
    return known.index(str(interface.ip)) if str(interface.ip) in known else len(known)


def _is_virtual_ip(interface: Interface, others: Iterable[Interface]) -> bool:
    """Return whether the address looks like a virtual IP of a service.

    For example, 10.0.0.9/32 is a virtual IP if the host also has 10.0.0.2/24. The prefix must
    be /32 or /128, and the IP must be inside one of the host's larger networks.
    """
    return interface.network.num_addresses == 1 and any(
        other.network.num_addresses > 1 and is_in_network(interface.ip, other.network)
        for other in others
    )


def shared_ips(hosts: Iterable[Host]) -> frozenset[str]:
    """Return the IPs that more than one host has."""
    counts = Counter(text for host in hosts for text in set(host_ips(host)))
    return frozenset(text for text, count in counts.items() if count > 1)


def host_ips(host: Host, *, own: bool = False) -> Iterator[str]:
    """Yield the IPs at which other hosts may reach the host.

    Loopback and link-local addresses are left out. If `own=True`, the address in the inventory is
    included only if the host itself reports it.
    """
    texts = host.addresses if own else (host.address, *host.addresses)
    for text in texts:
        address = _parse_ip(text)
        if address and is_usable(address):
            yield str(address)


def is_allowed_ip(text: str, ranges: Sequence[str], family: str | None) -> bool:
    """Return whether the IP address has the given family and is in one of the given ranges.

    If the family or the list of ranges is empty, that check is skipped.
    """
    address = _parse_ip(text)
    if address is None or (family and address.version != FAMILIES[family]):
        return False
    networks = [ipaddress.ip_network(cidr, strict=False) for cidr in ranges]
    return not networks or any(is_in_network(address, network) for network in networks)


def is_usable(address: Address) -> bool:
    """Return whether a mon can use this address.

    Loopback addresses, for example, are not usable.
    """
    return not (
        address.is_loopback
        or address.is_link_local
        or address.is_unspecified
        or address.is_multicast
    )


def is_reachable(text: str) -> bool:
    address = _parse_ip(text)
    return address is not None and is_usable(address)


def family_of(text: str) -> str:
    """Return the family of the address: IPv4 or IPv6.

    The result is empty if the text is not an address.
    """
    address = _parse_ip(text)
    return f"IPv{address.version}" if address else ""


def _parse_ip(text: str) -> Address | None:
    interface = _parse_interface(text)
    return interface.ip if interface else None


@lru_cache(maxsize=4096)  # each plan parses the same addresses for each daemon
def _parse_interface(text: str) -> Interface | None:
    try:
        return ipaddress.ip_interface(text)
    except ValueError:
        return None


def is_in_network(address: Address, network: Network) -> bool:
    return address.version == network.version and address in network
