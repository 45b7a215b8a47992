"""Finds the ports of a virtual IP and those behind it, which may lag behind the manifest."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import starmap
from typing import NamedTuple

from orchestrator.addons.virtual_addresses.address import Address
from orchestrator.kinds.daemon_sets.ports import served_port, stored_port
from orchestrator.kinds.object_stores.rgw import frontends, options, served
from orchestrator.model import addon_requests, certificates
from orchestrator.model.daemons import roster
from orchestrator.model.facts import Daemon, Host


class GatewayPorts(NamedTuple):
    """The ports of one RGW, under the names that haproxy's settings have for them. 0 means none."""

    gateway_port: int
    gateway_secure_port: int


@dataclass(frozen=True)
class Ports:
    """The ports of a virtual IP. A CephNFS has only `of_nfs` and `have_pending_edit`.

    With `assumes_wanted_ports`, it describes the time when all daemons have the manifest's ports.
    """

    address: Address
    assumes_wanted_ports: bool = False

    @cached_property
    def of_nfs(self) -> int:
        """The port of the active NFS server. Without one, that of a server that may follow it."""
        address = self.address
        wanted = int(address.child.spec.server.port)
        if self.assumes_wanted_ports or not address.daemons_with_hosts:
            return wanted
        held = roster.virtual_ip_holders(address.service, address.ip, address.facts)
        holders = {host.name for host, _ in held}
        host, server = max(
            address.daemons_with_hosts, key=lambda pair: (pair[1].serves, pair[0].name in holders)
        )
        return served_port(host, server, stored_port(server.hashed_settings) or wanted)

    @cached_property
    def wanted(self) -> Mapping[str, int]:
        """The manifest's two ports of haproxy, and the two of the RGWs. 0 means unused."""
        plain, secure = addon_requests.ports(self.address.child.annotations)
        gateway = self._wanted_of_gateway
        return {
            "port": plain,
            "secure_port": secure if gateway.gateway_secure_port else 0,
            **gateway._asdict(),
        }

    @cached_property
    def _wanted_of_gateway(self) -> GatewayPorts:
        """With `rgw_frontends`, haproxy never begins HTTPS, but keeps it while it has a Secret."""
        spec = self.address.child.spec
        if options.has_https_on_hosts(spec):
            https = spec.gateway.secure_port
        else:
            keeps_https = self._had_https and spec.gateway.ssl_certificate_ref
            https = self._tls_port_of_frontends if keeps_https else 0
        return GatewayPorts(options.http_port(spec), https)

    @property
    def _tls_port_of_frontends(self) -> int:
        endpoints = frontends.endpoints(options.custom_frontends(self.address.child.spec))
        return min((each.port for each in endpoints if each.tls and each.port), default=0)

    @cached_property
    def _installed(self) -> Sequence[Mapping[str, str]]:
        """The settings with which haproxy was set up, for each reachable host."""
        name = f"haproxy.{self.address.service}"
        addons = (addon for host in self.address.facts.hosts.values() for addon in host.addons)
        return [addon.hashed_settings for addon in addons if addon.name == name]

    @property
    def _had_https(self) -> bool:
        return any(stored_port(settings, "secure_port") for settings in self._installed)

    @cached_property
    def _gateway_with_former_https(self) -> Daemon | None:
        """An RGW that still serves haproxy's HTTPS, although the manifest ends it.

        Its Secret must still be usable, because each repair of haproxy reads it.
        """
        plain, secure = addon_requests.ports(self.address.child.annotations)
        is_ending = self._had_https and not self.wanted["secure_port"]
        if self.assumes_wanted_ports or not is_ending or plain == secure:
            return None
        for host, gateway in self.address.daemons_with_hosts:
            port = served.ports_on_host(host, gateway, self.address.child)["https"]
            has_our_secret = certificates.OF_GATEWAY in gateway.hashed_settings
            certificate = certificates.by_secret(self.address.facts).get(self._secret_of(gateway))
            is_usable = certificate is not None and not certificate.problem
            if port and is_usable and (has_our_secret or port != self._tls_port_of_frontends):
                return gateway
        return None

    @property
    def secret(self) -> str:
        """The name of the Secret with haproxy's certificate."""
        return self._secret_of(self._gateway_with_former_https)

    def _secret_of(self, gateway: Daemon | None) -> str:
        former = gateway.hashed_settings.get(certificates.OF_GATEWAY) if gateway else ""
        return former or str(self.address.child.spec.gateway.ssl_certificate_ref)

    @cached_property
    def of_haproxy(self) -> Mapping[str, int]:
        """The ports on which haproxy listens. Without HTTPS behind it, it could only answer 503."""
        plain, secure = addon_requests.ports(self.address.child.annotations)
        with_https = {name for name, ports in self.by_host.items() if ports.gateway_secure_port}
        if not (self._had_https or self.assumes_wanted_ports):
            # An RGW that has failed to start has the port only in its ceph.conf.
            with_https -= {
                host.name
                for host, gateway in self.address.daemons_with_hosts
                if gateway.stuck or gateway.failed
            }
        return {"port": plain, "secure_port": secure if with_https else 0}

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
        has_https = self.wanted["secure_port"] or self._gateway_with_former_https
        by_host = {}
        for name in self.address.rgw_addresses:
            http, https = present.get(name) or self._earlier_ports(name)
            by_host[name] = GatewayPorts(http, https if has_https else 0)
        return by_host

    def _present_ports(self, host: Host, gateway: Daemon) -> GatewayPorts:
        if self.assumes_wanted_ports:
            return self._wanted_of_gateway
        wanted_http, wanted_https = self._wanted_of_gateway
        ports = served.ports_on_host(host, gateway, self.address.child)
        is_https_port_taken = any(
            port.port == wanted_https and port.daemon != gateway.name for port in host.held_ports
        )
        # Only a gateway that does not run is sure to get the manifest's port at its next start.
        lacks_https = is_https_port_taken or served.listens(host, gateway)
        https = ports["https"] or (0 if lacks_https else wanted_https)
        return GatewayPorts(ports.get("http", wanted_http), https)

    def _earlier_ports(self, host_name: str) -> GatewayPorts:
        """Return the ports that haproxy has for an RGW on an unreachable host."""
        settings = next(iter(self._installed), {})

        def stored(name: str, default: int) -> int:
            keys = [key for key in (f"{name} of {host_name}", name) if key in settings]
            return stored_port(settings, keys[0]) if keys else default

        return GatewayPorts(*starmap(stored, self._wanted_of_gateway._asdict().items()))

    @property
    def have_pending_edit(self) -> bool:
        """Whether a daemon on a reachable host does not have the manifest's ports yet."""
        if not self.address.is_store:
            return bool(self.of_nfs != self.address.child.spec.server.port)
        return self.of_haproxy["secure_port"] != self.wanted["secure_port"] or any(
            self.by_host[host.name] != self._wanted_of_gateway
            for host, _ in self.address.daemons_with_hosts
        )

    @property
    def shown(self) -> dict[str, int]:
        """The ports of the first RGW, and those of each other RGW that differ from them."""
        first = next(iter(self.by_host.values()), self._wanted_of_gateway)._asdict()
        others = {
            f"{name} of {host_name}": port
            for host_name, ports in self.by_host.items()
            for name, port in ports._asdict().items()
            if port != first[name]
        }
        return {**first, **others}
