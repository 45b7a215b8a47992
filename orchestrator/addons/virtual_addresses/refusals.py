"""Says why the add-ons of a virtual IP must not be set up or changed."""

from collections.abc import Iterator, Sequence
from ipaddress import ip_address, ip_interface

from orchestrator.addons.virtual_addresses.address import Address, is_confined
from orchestrator.addons.virtual_addresses.ports import Ports
from orchestrator.model import addon_requests, adoption, certificates
from orchestrator.model.daemons import roster
from orchestrator.model.disks import decommissioning
from orchestrator.model.plan import Reason
from orchestrator.shared.wording import join_limited

_SELINUX_HTTP_PORTS = frozenset({80, 81, 443, 488, 8008, 8009, 8080, 8118, 8123, 8443, 9000})
"""The ports that Red Hat's SELinux policy lets haproxy listen on and connect to."""


def find(address: Address, others: Sequence[Address]) -> Iterator[Reason]:
    """Yield why the add-ons must not be set up or changed.

    One reason is a new certificate that lacks a DNS name of the one that is served now.
    """
    where = (
        f"{address.child.key.kind} {address.child.key.name}: {addon_requests.ADDRESS} {address.ip}"
    )
    for text in _validation_errors(address, others):
        yield Reason(code="VirtualAddressRefused", message=f"{where}: {text}")
    if not address.is_store:
        return
    ports = Ports(address)
    secret_name = ports.secret
    if ports.wanted["secure_port"]:
        user = f"object store {address.child.key.name}"
        if refused := list(certificates.refusals(secret_name, user, address.facts)):
            yield from refused
        elif secret_name not in certificates.by_secret(address.facts):
            yield Reason(
                code="SecretMissing", message=f"{where}: HTTPS needs the Secret {secret_name}"
            )
        yield from certificates.lost_names_of_store(
            address.child.key.name, secret_name, address.child.annotations, address.facts
        )


def _validation_errors(address: Address, others: Sequence[Address]) -> Iterator[str]:
    for other in others:
        if other.router_id == address.router_id:
            yield f"{other.service} has {other.ip}; each needs one with another last byte"
    for host in address.hosts_with_address:
        if not address.is_set_up(host):
            yield f"{host.name} has it already; choose a free address"
    for name in decommissioning.unknown_hosts(address.requested_host_names, address.facts):
        yield f"{addon_requests.HOSTS} has {name}, which the inventory lacks"
    yield from _network_errors(address)
    yield from _missing_host_errors(address)
    if address.child.annotations.get(adoption.DAEMONS):
        yield "adopted RGWs keep their own settings; remove it, and keep your proxy"
    yield from _port_errors(address)


def _missing_host_errors(address: Address) -> Iterator[str]:
    """A host that misses a new address returns with the old one, as a second active NFS server.

    Both have the same name, so the MDS would shut out the one that clients use.
    """
    hosts = address.facts.hosts
    is_moved = address.service in roster.installed_virtual_ips(address.facts)
    if address.is_store or not is_moved or any(map(address.is_set_up, hosts.values())):
        return
    in_maintenance = {request.host for request in decommissioning.maintenances(address.facts)}
    if missing := [
        name
        for name, host in hosts.items()
        if (name in in_maintenance or not host.reachable) and name in address.keepalived_addresses
    ]:
        yield (
            f"{join_limited(missing)} is unreachable or in maintenance, and would be a second "
            "active server at the old address; bring it back, or keep the old address"
        )


def _network_errors(address: Address) -> Iterator[str]:
    candidates = address.hosts or list(address.facts.hosts.values())
    outside = [host for host in candidates if not address.host_cidr(host)]
    if outside and (address.daemons_with_hosts or outside == candidates):
        host_addresses = ", ".join(outside[0].addresses)
        yield f"it is in no network of {outside[0].name} ({host_addresses}); choose one that is"
    networks = {ip_interface(cidr).network for cidr in map(address.host_cidr, candidates) if cidr}
    if any(ip_address(address.ip) in {network[0], network[-1]} for network in networks):
        yield "that is the first or last address of its network; choose another"


def _port_errors(address: Address) -> Iterator[str]:
    used_ports = (
        [port for port in Ports(address).wanted.values() if port] if address.is_store else []
    )
    if duplicates := [port for port in used_ports if used_ports.count(port) > 1]:
        yield (
            f"haproxy and RGWs share hosts, and both want port {duplicates[0]}; change it in "
            f"spec.gateway, or set {addon_requests.PORT} and {addon_requests.SECURE_PORT}"
        )
    yield from _selinux_errors(
        address, [port for port in used_ports if port not in _SELINUX_HTTP_PORTS]
    )


def _selinux_errors(address: Address, ports: Sequence[int]) -> Iterator[str]:
    if not ports:
        return
    for host in address.hosts:
        if host.system.limits_haproxy and is_confined(host, f"haproxy.{address.service}"):
            yield (
                f"SELinux keeps haproxy on {host.name} from port {ports[0]}; run `setsebool "
                "-P haproxy_connect_any on` there, or use only 80, 443, 8080 and 8443"
            )
