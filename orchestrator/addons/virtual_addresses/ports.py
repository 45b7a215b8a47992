"""Chooses the ports on which haproxy listens, and those to which it sends requests."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from orchestrator.addons.virtual_addresses.address import Address
from orchestrator.kinds.daemon_sets.ports import stored_port
from orchestrator.kinds.object_stores.rgw import options, served
from orchestrator.model import addon_requests
from orchestrator.model.facts import Daemon, Host


class GatewayPorts(NamedTuple):
    """The ports of one RGW, under the names that haproxy's settings have for them. 0 means none."""

    gateway_port: int
    gateway_secure_port: int


@dataclass(frozen=True)
class Ports:
    """The ports of an object store's virtual IP.

    With `assumes_wanted_ports`, it describes the time when all RGWs have the manifest's ports.
    """

    address: Address
    assumes_wanted_ports: bool = False

    @property
    def wanted(self) -> dict[str, int]:
        """The two ports of haproxy, and the two of the RGWs (`gateway_...`). 0 means unused."""
        spec = self.address.child.spec
        plain, secure = addon_requests.ports(self.address.child.annotations)
        has_https = options.has_https_on_hosts(spec) or self._keeps_https
        return {
            "port": plain,
            "secure_port": secure if has_https else 0,
            "gateway_port": options.http_port(spec),
            "gateway_secure_port": spec.gateway.secure_port if has_https else 0,
        }

    @cached_property
    def _keeps_https(self) -> bool:
        """Whether haproxy has HTTPS, and an RGW still serves it on the manifest's securePort.

        A new `rgw_frontends` replaces that field, but its edit may wait, or have failed.
        """
        gateway = self.address.child.spec.gateway
        proxies = (
            addon
            for host in self.address.facts.hosts.values()
            for addon in host.addons
            if addon.name == f"haproxy.{self.address.service}"
        )
        return (
            bool(gateway.secure_port and gateway.ssl_certificate_ref)
            and any(stored_port(proxy.hashed_settings, "secure_port") for proxy in proxies)
            and any(
                served.ports_on_host(host, daemon, self.address.child)["https"]
                == gateway.secure_port
                for host, daemon in self.address.daemons_with_hosts
            )
        )

    @property
    def _wanted_gateway_ports(self) -> GatewayPorts:
        return GatewayPorts(*(self.wanted[name] for name in GatewayPorts._fields))

    @cached_property
    def by_host(self) -> Mapping[str, GatewayPorts]:
        """The ports to which haproxy sends requests, by the name of the RGW's host.

        These are the ports that each RGW has now. An edit of them may wait or be refused, and
        another program may listen on the manifest's port.
        """
        present: dict[str, GatewayPorts] = {
            host.name: self._present_ports(host, daemon)
            for host, daemon in self.address.daemons_with_hosts
        }
        return {
            name: present.get(name) or self._earlier_ports(name)
            for name in self.address.rgw_addresses
        }

    def _present_ports(self, host: Host, gateway: Daemon) -> GatewayPorts:
        if self.assumes_wanted_ports:
            return self._wanted_gateway_ports
        wanted_http, wanted_https = self._wanted_gateway_ports
        ports = served.ports_on_host(host, gateway, self.address.child)
        is_https_port_taken = any(
            port.port == wanted_https and port.daemon != gateway.name for port in host.held_ports
        )
        # Only a gateway that does not run is sure to get the manifest's port at its next start.
        lacks_https = is_https_port_taken or served.listens(host, gateway)
        https = ports["https"] or (0 if lacks_https else wanted_https)
        return GatewayPorts(ports.get("http", wanted_http), https if wanted_https else 0)

    def _earlier_ports(self, host_name: str) -> GatewayPorts:
        """Return the ports that haproxy has for an RGW on an unreachable host."""
        installed = (addon for host in self.address.facts.hosts.values() for addon in host.addons)
        settings = next(
            (
                addon.hashed_settings
                for addon in installed
                if addon.name == f"haproxy.{self.address.service}"
            ),
            {},
        )
        http, https = (
            stored_port(settings, f"{name} of {host_name}") or stored_port(settings, name) or port
            for name, port in self._wanted_gateway_ports._asdict().items()
        )
        return GatewayPorts(http, https if self.wanted["secure_port"] else 0)

    @property
    def have_pending_edit(self) -> bool:
        """Whether an RGW on a reachable host has other ports than the manifest."""
        return any(
            self.by_host[host.name] != self._wanted_gateway_ports
            for host, _ in self.address.daemons_with_hosts
        )

    @property
    def shown(self) -> dict[str, int]:
        """The ports of the first RGW, and those of each other RGW that differ from them."""
        first = next(iter(self.by_host.values()), self._wanted_gateway_ports)._asdict()
        others = {
            f"{name} of {host_name}": port
            for host_name, ports in self.by_host.items()
            for name, port in ports._asdict().items()
            if port != first[name]
        }
        return {**first, **others}
