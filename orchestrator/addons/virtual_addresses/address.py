"""Finds the hosts of a virtual IP, and their own addresses in its network."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from ipaddress import ip_address, ip_interface
from typing import Any

from orchestrator.addons import wanted
from orchestrator.kinds.daemon_sets import ports
from orchestrator.kinds.nfs import servers
from orchestrator.kinds.object_stores.rgw import gateways
from orchestrator.model import addon_requests
from orchestrator.model.facts import Daemon, DaemonType, Facts, HeldPort, Host
from orchestrator.model.objects import Child

DAEMON_TYPE_BY_KIND = {"CephObjectStore": DaemonType.RGW, "CephNFS": DaemonType.NFS}
CONFINED_SETTING = {"selinux": "confined"}
"""The entry for `shown_settings` by which a later run recognizes a confined add-on."""


def is_confined(host: Host, name: str) -> bool:
    """Whether the unit must let SELinux move the program into its own domain.

    NoNewPrivileges forbids that transition, and in systemd's domain the program can neither connect
    nor send VRRP. An existing unit is left as it is, because changing it would restart the NFS
    server.
    """
    # `hashed_settings` has the settings with which the installed add-on was set up.
    installed_settings = next(
        (addon.hashed_settings for addon in host.addons if addon.name == name), None
    )
    return "selinux" in installed_settings if installed_settings else host.system.selinux


@dataclass(frozen=True)
class Address:
    """The virtual address of one resource (`child`), which is a CephObjectStore or a CephNFS."""

    child: Child[Any]
    facts: Facts

    @property
    def is_store(self) -> bool:
        return DAEMON_TYPE_BY_KIND[self.child.key.kind] is DaemonType.RGW

    @property
    def service(self) -> str:
        return f"{DAEMON_TYPE_BY_KIND[self.child.key.kind]}.{self.child.key.name}"

    @property
    def ip(self) -> str:
        return addon_requests.address(self.child.annotations)

    @property
    def router_id(self) -> int:
        """The VRRP router id: the last byte of the address, or 255 if that is 0."""
        return int(ip_address(self.ip)) % 256 or 255

    @cached_property
    def daemons_with_hosts(self) -> Sequence[tuple[Host, Daemon]]:
        name = self.child.key.name
        if self.is_store:
            return list(gateways.existing_gateways(name, self.facts))
        return list(servers.existing(name, self.facts).values())

    @property
    def has_serving_daemon(self) -> bool:
        return any(daemon.serves for _, daemon in self.daemons_with_hosts)

    @property
    def has_port_conflict(self) -> bool:
        """Whether a daemon cannot get the manifest's ports. Then all keep those that they have."""
        child = self.child
        if self.is_store:
            wanted_ports = gateways.wanted_ports(child.key.name, child.spec)
        else:
            wanted_ports = [HeldPort(port=child.spec.server.port)]
        return any(
            ports.blocking_port(host, daemon.name, wanted_ports)
            for host, daemon in self.daemons_with_hosts
        )

    @cached_property
    def requested_host_names(self) -> list[str]:
        return addon_requests.hosts_in(self.child.annotations, addon_requests.HOSTS)

    @cached_property
    def keepalived_hosts(self) -> list[Host]:
        """The reachable hosts that may take the address. There are none until a daemon exists."""
        named = [
            host
            for host in self.facts.hosts.values()
            if host.name in self.requested_host_names and host.reachable
        ]
        if self.requested_host_names and self.daemons_with_hosts:
            return named
        return [host for host, _ in self.daemons_with_hosts]

    @cached_property
    def hosts(self) -> list[Host]:
        """All hosts that get an add-on.

        An RGW's host always runs haproxy, which tells the other proxies when to avoid that RGW.
        """
        daemon_hosts = [host for host, _ in self.daemons_with_hosts]
        hosts_by_name = {host.name: host for host in (*self.keepalived_hosts, *daemon_hosts)}
        return list(hosts_by_name.values())

    def host_cidr(self, host: Host) -> str:
        """Return the host's own address in the network of the virtual one, with its prefix."""
        fixed = (text for text in host.addresses if text not in host.moving_addresses)
        return next(
            (cidr for cidr in fixed if ip_address(self.ip) in ip_interface(cidr).network), ""
        )

    def _addresses(self, hosts: Iterable[Host], program: str) -> Mapping[str, str]:
        """Map each host's name to its own IP. Unreachable hosts that `program` knows are kept."""
        host_addresses = ((host.name, self.host_cidr(host).partition("/")[0]) for host in hosts)
        return wanted.with_unreachable_peers(
            host_addresses, f"{program}.{self.service}", self.facts
        )

    @cached_property
    def keepalived_addresses(self) -> Mapping[str, str]:
        return self._addresses(self.keepalived_hosts, "keepalived")

    @cached_property
    def rgw_addresses(self) -> Mapping[str, str]:
        return self._addresses((host for host, _ in self.daemons_with_hosts), "drain")

    @cached_property
    def haproxy_addresses(self) -> Mapping[str, str]:
        return {**self.rgw_addresses, **self.keepalived_addresses}

    @property
    def hosts_with_address(self) -> list[Host]:
        cidr_prefix = f"{self.ip}/"
        return [
            host
            for host in self.facts.hosts.values()
            if any(a.startswith(cidr_prefix) for a in host.addresses)
        ]

    def is_set_up(self, host: Host) -> bool:
        """Return whether keepalived is installed on the host for this virtual address."""
        installed = (addon for addon in host.addons if addon.name == f"keepalived.{self.service}")
        return any(addon.hashed_settings.get("address", self.ip) == self.ip for addon in installed)
