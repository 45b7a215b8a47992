"""Plans a virtual IP address for an object store or a CephNFS. keepalived moves it among hosts.

RGWs get haproxy in front of them. NFS servers do not, because exports admit clients by their source
address. The NFS server on the host with the virtual address is active, and the others stand by.

An add-on is one program beside Ceph on one host, named like `haproxy.rgw.mystore`. Here these are
keepalived, haproxy, and `drain`, which takes an RGW out of haproxy before the RGW stops. An
add-on's `shown_settings` are stored on its host, and come back in the facts as
`hashed_settings`. `wanted.render` fills the template of the given name.
"""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from ipaddress import ip_address, ip_interface
from typing import Any, NamedTuple

from orchestrator.addons import wanted
from orchestrator.addons.wanted import Addon, Group
from orchestrator.kinds.daemon_sets.ports import stored_port
from orchestrator.kinds.nfs import servers
from orchestrator.kinds.object_stores.rgw import gateways, options, served
from orchestrator.model import addon_requests, adoption, certificates, confirmations
from orchestrator.model.daemons import supervisor
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Reason

_DAEMON_TYPE_BY_KIND = {"CephObjectStore": DaemonType.RGW, "CephNFS": DaemonType.NFS}
_PROGRAMS = ("keepalived", "drain", "haproxy")
_NFS_TIMEOUT = 8
"""How many seconds the address waits for a restarting NFS server. A crashed one takes longer."""
_SELINUX_HTTP_PORTS = frozenset({80, 81, 443, 488, 8008, 8009, 8080, 8118, 8123, 8443, 9000})
"""The ports that Red Hat's SELinux policy lets haproxy listen on and connect to."""
# Entries for `shown_settings`, by which a later run recognizes how an installed add-on was set up.
_CONFINED_SETTING = {"selinux": "confined"}
_UNICAST_SETTING = {"VRRP from": "peers"}
_SCRIPTS = "/usr/libexec/keepalived/ceph-orchestrator"
"""Under Red Hat's SELinux policy, only a script in keepalived's folder may restart a server."""


def groups(objects: Objects, facts: Facts) -> Iterator[Group]:
    """Yield the add-ons of each resource whose annotations ask for a virtual address."""
    children = [
        child for kind in _DAEMON_TYPE_BY_KIND for child in objects.of(kind) if not child.deleting
    ]
    requested_addresses = [
        _Address(child, facts) for child in children if addon_requests.address(child.annotations)
    ]
    for address in requested_addresses:
        errors = tuple(
            address.refusals([other for other in requested_addresses if other is not address])
        )
        addons = () if errors else tuple(address.addons())
        yield Group(
            names=_addon_names(address.service),
            addons=addons,
            later_addons=() if errors else tuple(address.addons_after_port_edit()),
            validation_errors=errors,
            outages=tuple(address.outages()),
        )


def addons_of_unlisted_resources(objects: Objects, facts: Facts) -> set[str]:
    """Return the add-on names of resources that were dropped from the manifest but not deleted.

    Such a resource keeps its daemons, so it must keep its address too. A daemon's id, up to its
    last dot, is the name of its resource.
    """
    names: set[str] = set()
    for kind, daemon_type in _DAEMON_TYPE_BY_KIND.items():
        for _, daemon in facts.daemons(daemon_type):
            resource_name = daemon.id.rpartition(".")[0]
            if not objects.named(kind, resource_name):
                service = daemon.name.rpartition(".")[0]
                names.update(_addon_names(service))
    return names


def _addon_names(service: str) -> list[str]:
    return [f"{program}.{service}" for program in _PROGRAMS]


def _is_confined(host: Host, name: str) -> bool:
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


def _uses_multicast(host: Host, name: str) -> bool:
    """Return whether an earlier release configured keepalived for multicast, without a peer.

    We leave that as it is while there is only one host: the change to unicast would drop the
    address for some seconds, and restart the NFS server.
    """
    return any(
        addon.name == name
        and len(addon.peers) == 1
        and _UNICAST_SETTING.keys() - addon.hashed_settings.keys()
        for addon in host.addons
    )


class _GatewayPorts(NamedTuple):
    """The ports of one RGW, under the names that haproxy's settings have for them. 0 means none."""

    gateway_port: int
    gateway_secure_port: int


@dataclass(frozen=True)
class _Address:
    """The virtual address of one resource (`child`), which is a CephObjectStore or a CephNFS.

    With `assumes_wanted_ports`, it describes the time when all RGWs have the manifest's ports.
    """

    child: Child[Any]
    facts: Facts
    assumes_wanted_ports: bool = False

    @property
    def is_store(self) -> bool:
        return _DAEMON_TYPE_BY_KIND[self.child.key.kind] is DaemonType.RGW

    @property
    def service(self) -> str:
        return f"{_DAEMON_TYPE_BY_KIND[self.child.key.kind]}.{self.child.key.name}"

    @property
    def address(self) -> str:
        return addon_requests.address(self.child.annotations)

    @property
    def router_id(self) -> int:
        """The VRRP router id: the last byte of the address, or 255 if that is 0."""
        return int(ip_address(self.address)) % 256 or 255

    @cached_property
    def _daemons_with_hosts(self) -> Sequence[tuple[Host, Daemon]]:
        name = self.child.key.name
        if self.is_store:
            return list(gateways.existing_gateways(name, self.facts))
        return list(servers.existing(name, self.facts).values())

    @cached_property
    def _requested_host_names(self) -> list[str]:
        return addon_requests.hosts_in(self.child.annotations, addon_requests.HOSTS)

    @cached_property
    def _keepalived_hosts(self) -> list[Host]:
        """The hosts that may take the address. There are none until a daemon exists."""
        named = [
            host
            for host in self.facts.hosts.values()
            if host.name in self._requested_host_names and host.reachable
        ]
        if self._requested_host_names and self._daemons_with_hosts:
            return named
        return [host for host, _ in self._daemons_with_hosts]

    @cached_property
    def _hosts(self) -> list[Host]:
        """All hosts that get an add-on.

        An RGW's host always runs haproxy, which tells the other proxies when to avoid that RGW.
        """
        daemon_hosts = [host for host, _ in self._daemons_with_hosts]
        hosts_by_name = {host.name: host for host in (*self._keepalived_hosts, *daemon_hosts)}
        return list(hosts_by_name.values())

    def _host_cidr(self, host: Host) -> str:
        """Return the host's own address in the network of the virtual one, with its prefix."""
        fixed = (text for text in host.addresses if text not in host.moving_addresses)
        return next(
            (cidr for cidr in fixed if ip_address(self.address) in ip_interface(cidr).network), ""
        )

    def _addresses(self, hosts: Iterable[Host], program: str) -> Mapping[str, str]:
        """Map each host's name to its own IP. Unreachable hosts that `program` knows are kept."""
        host_addresses = ((host.name, self._host_cidr(host).partition("/")[0]) for host in hosts)
        return wanted.with_unreachable_peers(
            host_addresses, f"{program}.{self.service}", self.facts
        )

    @cached_property
    def _keepalived_addresses(self) -> Mapping[str, str]:
        return self._addresses(self._keepalived_hosts, "keepalived")

    @cached_property
    def _rgw_addresses(self) -> Mapping[str, str]:
        return self._addresses((host for host, _ in self._daemons_with_hosts), "drain")

    @cached_property
    def _haproxy_addresses(self) -> Mapping[str, str]:
        return {**self._rgw_addresses, **self._keepalived_addresses}

    @property
    def _hosts_with_address(self) -> list[Host]:
        cidr_prefix = f"{self.address}/"
        return [
            host
            for host in self.facts.hosts.values()
            if any(a.startswith(cidr_prefix) for a in host.addresses)
        ]

    def _is_set_up(self, host: Host) -> bool:
        """Return whether keepalived is installed on the host for this virtual address."""
        installed = (addon for addon in host.addons if addon.name == f"keepalived.{self.service}")
        return any(
            addon.hashed_settings.get("address", self.address) == self.address
            for addon in installed
        )

    @property
    def _ports(self) -> dict[str, int]:
        """The two ports of haproxy, and the two of the RGWs (`gateway_...`). 0 means unused."""
        spec = self.child.spec
        plain, secure = addon_requests.ports(self.child.annotations)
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
        gateway = self.child.spec.gateway
        proxies = (
            addon
            for host in self.facts.hosts.values()
            for addon in host.addons
            if addon.name == f"haproxy.{self.service}"
        )
        return (
            bool(gateway.secure_port and gateway.ssl_certificate_ref)
            and any(stored_port(proxy.hashed_settings, "secure_port") for proxy in proxies)
            and any(
                served.ports_on_host(host, daemon, self.child)["https"] == gateway.secure_port
                for host, daemon in self._daemons_with_hosts
            )
        )

    @property
    def _wanted_gateway_ports(self) -> _GatewayPorts:
        return _GatewayPorts(*(self._ports[name] for name in _GatewayPorts._fields))

    @cached_property
    def _gateway_ports(self) -> Mapping[str, _GatewayPorts]:
        """The ports to which haproxy sends requests, by the name of the RGW's host.

        These are the ports that each RGW has now. An edit of them may wait or be refused, and
        another program may listen on the manifest's port.
        """
        present: dict[str, _GatewayPorts] = {
            host.name: self._present_ports(host, daemon)
            for host, daemon in self._daemons_with_hosts
        }
        return {
            name: present.get(name) or self._earlier_ports(name) for name in self._rgw_addresses
        }

    def _present_ports(self, host: Host, gateway: Daemon) -> _GatewayPorts:
        if self.assumes_wanted_ports:
            return self._wanted_gateway_ports
        wanted_http, wanted_https = self._wanted_gateway_ports
        ports = served.ports_on_host(host, gateway, self.child)
        is_https_port_taken = any(
            port.port == wanted_https and port.daemon != gateway.name for port in host.held_ports
        )
        # Only a gateway that does not run is sure to get the manifest's port at its next start.
        lacks_https = is_https_port_taken or served.listens(host, gateway)
        https = ports["https"] or (0 if lacks_https else wanted_https)
        return _GatewayPorts(ports.get("http", wanted_http), https if wanted_https else 0)

    def _earlier_ports(self, host_name: str) -> _GatewayPorts:
        """Return the ports that haproxy has for an RGW on an unreachable host."""
        installed = (addon for host in self.facts.hosts.values() for addon in host.addons)
        settings = next(
            (
                addon.hashed_settings
                for addon in installed
                if addon.name == f"haproxy.{self.service}"
            ),
            {},
        )
        http, https = (
            stored_port(settings, f"{name} of {host_name}") or stored_port(settings, name) or port
            for name, port in self._wanted_gateway_ports._asdict().items()
        )
        return _GatewayPorts(http, https if self._ports["secure_port"] else 0)

    def addons_after_port_edit(self) -> Iterator[Addon]:
        """Yield the add-ons for the manifest's ports, if an RGW on a reachable host has others."""
        if self.is_store and any(
            self._gateway_ports[host.name] != self._wanted_gateway_ports
            for host, _ in self._daemons_with_hosts
        ):
            yield from replace(self, assumes_wanted_ports=True).addons()

    @property
    def _shown_gateway_ports(self) -> dict[str, int]:
        """The ports of the first RGW, and those of each other RGW that differ from them."""
        first = next(iter(self._gateway_ports.values()), self._wanted_gateway_ports)._asdict()
        others = {
            f"{name} of {host_name}": port
            for host_name, ports in self._gateway_ports.items()
            for name, port in ports._asdict().items()
            if port != first[name]
        }
        return {**first, **others}

    def refusals(self, others: Sequence["_Address"]) -> Iterator[Reason]:
        """Yield why the add-ons must not be set up or changed.

        One reason is a new certificate that lacks a DNS name of the one that is served now.
        """
        where = (
            f"{self.child.key.kind} {self.child.key.name}: {addon_requests.ADDRESS} {self.address}"
        )
        for text in self._validation_errors(others):
            yield Reason(code="VirtualAddressRefused", message=f"{where}: {text}")
        if self.is_store and self._ports["secure_port"]:
            secret_name = self.child.spec.gateway.ssl_certificate_ref
            user = f"object store {self.child.key.name}"
            if refused := list(certificates.refusals(secret_name, user, self.facts)):
                yield from refused
            elif secret_name not in certificates.by_secret(self.facts):
                yield Reason(
                    code="SecretMissing", message=f"{where}: HTTPS needs the Secret {secret_name}"
                )
            served_dns_names = certificates.names_of_store(self.child.key.name, self.facts)
            names_allowed_to_lose = confirmations.droppable_certificate_names(
                self.child.annotations
            )
            yield from certificates.lost_names(
                secret_name, user, served_dns_names, names_allowed_to_lose, self.facts
            )

    def _validation_errors(self, others: Sequence["_Address"]) -> Iterator[str]:
        for other in others:
            if other.router_id == self.router_id:
                yield f"{other.service} has {other.address}; each needs one with another last byte"
        for host in self._hosts_with_address:
            if not self._is_set_up(host):
                yield f"{host.name} has it already; choose a free address"
        for name in decommissioning.unknown_hosts(self._requested_host_names, self.facts):
            yield f"{addon_requests.HOSTS} has {name}, which the inventory lacks"
        yield from self._network_errors()
        if self.child.annotations.get(adoption.DAEMONS):
            yield "adopted RGWs keep their own settings; remove it, and keep your proxy"
        yield from self._port_errors()

    def _network_errors(self) -> Iterator[str]:
        candidates = self._hosts or list(self.facts.hosts.values())
        outside = [host for host in candidates if not self._host_cidr(host)]
        if outside and (self._daemons_with_hosts or outside == candidates):
            host_addresses = ", ".join(outside[0].addresses)
            yield f"it is in no network of {outside[0].name} ({host_addresses}); choose one that is"
        networks = {ip_interface(cidr).network for cidr in map(self._host_cidr, candidates) if cidr}
        if any(ip_address(self.address) in {network[0], network[-1]} for network in networks):
            yield "that is the first or last address of its network; choose another"

    def _port_errors(self) -> Iterator[str]:
        used_ports = [port for port in self._ports.values() if port] if self.is_store else []
        if duplicates := [port for port in used_ports if used_ports.count(port) > 1]:
            yield (
                f"haproxy and RGWs share hosts, and both want port {duplicates[0]}; change it in "
                f"spec.gateway, or set {addon_requests.PORT} and {addon_requests.SECURE_PORT}"
            )
        yield from self._selinux_errors(
            [port for port in used_ports if port not in _SELINUX_HTTP_PORTS]
        )

    def _selinux_errors(self, ports: Sequence[int]) -> Iterator[str]:
        if not ports:
            return
        for host in self._hosts:
            if host.system.limits_haproxy and _is_confined(host, f"haproxy.{self.service}"):
                yield (
                    f"SELinux keeps haproxy on {host.name} from port {ports[0]}; run `setsebool "
                    "-P haproxy_connect_any on` there, or use only 80, 443, 8080 and 8443"
                )

    def outages(self) -> Iterator[Reason]:
        """Yield a reason if no host or several have the address, or its haproxy does not serve."""
        holders = [host.name for host in self._hosts_with_address]
        if len(holders) != 1 and any(map(self._is_set_up, self.facts.hosts.values())):
            text = f"no reachable host has the address {self.address} of {self.service}"
            if holders:
                text = f"{', '.join(holders)} all have {self.address}; let VRRP pass between them"
                text += ", or restart a keepalived that hangs"
            yield Reason(code="NotServing", message=text, transient=True)
        proxy = f"haproxy.{self.service}"
        for host in self._hosts_with_address:
            if any(addon.name == proxy and addon.not_serving for addon in host.addons):
                text = (
                    f"clients of {self.address} are not served: it stays on this host while "
                    f"{supervisor.addon_unit(proxy)} runs; if that hangs, restart or kill it"
                )
                yield Reason(code="NotServing", host=host.name, message=text, transient=True)

    def addons(self) -> Iterator[Addon]:
        """Yield the add-ons of all hosts, and mark those that must wait as `changes_last`.

        A new address is first tried on one host, while the others keep the old address. A host that
        joins later waits until the others send VRRP to it. Otherwise it would take over the
        address.
        """
        is_new = not any(map(self._is_set_up, self.facts.hosts.values()))
        must_be_unused = self.address if is_new else ""
        daemons = {host.name: daemon for host, daemon in self._daemons_with_hosts}
        for index, host in enumerate(self._hosts):
            if is_new:
                changes_last = index > 0
            else:
                changes_last = host.name in self._keepalived_addresses and not self._is_set_up(host)
            for addon in self._addons_on_host(host, daemons.get(host.name)):
                yield replace(addon, changes_last=changes_last, free_address=must_be_unused)

    def _addons_on_host(self, host: Host, daemon: Daemon | None) -> Iterator[Addon]:
        """Yield the add-ons of one host. `daemon` is its RGW or NFS server, if it has one.

        keepalived watches the NFS server, or for an object store haproxy. It does so by testing for
        the unit's `runtime_dir`, which exists only while the unit runs.
        """
        watched_unit = f"{supervisor.unit_name(daemon)}.service" if daemon else ""
        runtime_dir = f"/run/ceph-nfs-{daemon.id}" if daemon else ""
        if self.is_store:
            yield self._haproxy(host)
            if daemon:
                yield self._drain(host, watched_unit)
            watched_unit = supervisor.addon_unit(f"haproxy.{self.service}")
            runtime_dir = self._socket.rpartition("/")[0]
        if host.name in self._keepalived_addresses:
            yield self._keepalived(host, watched_unit, runtime_dir)

    @property
    def _socket(self) -> str:
        return f"/run/ceph-haproxy-{self.child.key.name}/socket"

    def _haproxy(self, host: Host) -> Addon:
        name = f"haproxy.{self.service}"
        ports = self._ports
        if not any(gateway.gateway_secure_port for gateway in self._gateway_ports.values()):
            ports["secure_port"] = 0  # haproxy could only answer 503 there
        spec = self.child.spec
        conf = f"{wanted.folder(name)}/haproxy.cfg"
        pem = f"{wanted.folder(name)}/certificate.pem"
        secret_keys = dict.fromkeys(
            certificates.secret_keys(spec.gateway.ssl_certificate_ref, self.facts)
        )
        tls_pairs = (setting.partition("=") for setting in options.tls_settings(spec).split())
        tls = {key: value for key, _, value in tls_pairs}
        text = wanted.render(
            "haproxy.cfg",
            port=ports["port"],
            secure_port=ports["secure_port"],
            address=self.address,
            own=self._haproxy_addresses[host.name],
            peers={ip: self._gateway_ports[peer] for peer, ip in self._rgw_addresses.items()},
            socket=self._socket,
            certificate=pem,
            lowest_tls="TLSv1.3" if "no_tlsv1_2" in tls.get("ssl_options", "") else "TLSv1.2",
            ciphers=tls.get("ssl_ciphers"),
            suites=tls.get("ssl_ciphersuites"),
        )
        service = (
            "Type=notify",
            "KillMode=mixed",
            "SuccessExitStatus=143",
            f"RuntimeDirectory={self._socket.split('/')[2]}",
            "ExecReload=/bin/kill -USR2 $MAINPID",
        )
        command = ("/usr/sbin/haproxy", "-Ws", "-f", conf)
        confined = _is_confined(host, name)
        return Addon(
            name=name,
            host=host,
            reason=f"it spreads the requests to {self.address} over the RGWs",
            shown_settings={
                "address": self.address,
                **ports,
                **self._shown_gateway_ports,
                **(_CONFINED_SETTING if confined else {}),
            },
            packages=("haproxy",),
            unit=wanted.render(
                "unit",
                about=f"haproxy for {self.service}",
                command=command,
                service=service,
                confined=confined,
            ),
            files={conf: text},
            # The plan describes the certificate if it differs from the one that haproxy serves.
            secret_changes_text=certificates.describe_if_new(
                spec.gateway.ssl_certificate_ref if ports["secure_port"] else "",
                host.served_certificates.get(name, ""),
                self.facts,
            ),
            # The host builds this file from the values of these keys of the Secret.
            given_files={pem: tuple(secret_keys)} if ports["secure_port"] else {},
            check=("/usr/sbin/haproxy", "-c", "-f", conf),
            probe=f"http://{wanted.endpoint(self._haproxy_addresses[host.name], ports['port'])}/",
            ports=[port for port in (ports["port"], ports["secure_port"]) if port],
            peers=self._rgw_addresses,
        )

    def _drain(self, host: Host, gateway_unit: str) -> Addon:
        """Return the add-on that takes the host's RGW out of haproxy before each stop.

        systemd's ordering of units triggers it, so it also covers a restart by hand.
        """
        name = f"drain.{self.service}"
        folder = wanted.folder(name)
        drain_settings = {
            "socket": self._socket,
            "own": self._rgw_addresses[host.name],
            "peers": list(self._haproxy_addresses.values()),
            "ports": [port for port in self._gateway_ports[host.name] if port],
        }
        proxy = supervisor.addon_unit(f"haproxy.{self.service}")
        return Addon(
            name=name,
            host=host,
            reason="it takes the RGW out of haproxy before each stop",
            unit=wanted.render("drain", gateway=gateway_unit, proxy=proxy, folder=folder),
            files={
                f"{folder}/drain.py": wanted.source("drain.py"),
                f"{folder}/drain.json": json.dumps(drain_settings),
            },
            peers=self._rgw_addresses,
        )

    def _keepalived(self, host: Host, watched_unit: str, runtime_dir: str) -> Addon:
        name = f"keepalived.{self.service}"
        cidr = self._host_cidr(host)
        conf = f"{wanted.folder(name)}/keepalived.conf"
        runtime_name = f"ceph-{name}"
        reason = f"one host of {self.service} has the address {self.address}"
        files: dict[str, str] = {}
        confined = _is_confined(host, name)
        # Only for NFS: keepalived runs `follow` to make the server active, or let it stand by.
        follow = probe = ""
        multicast = len(self._keepalived_addresses) == 1 and _uses_multicast(host, name)
        if not self.is_store:
            reason += "; the servers then restart, and all but one stand by"
            text = wanted.render(
                "follow.sh", unit=watched_unit, run=runtime_name, cluster=self.child.key.name
            )
            script = f"{_SCRIPTS}/{name}" if confined else f"{wanted.folder(name)}/follow.sh"
            files[script] = f"#!/usr/bin/bash\n{text}" if confined else text
            follow = script if confined else f"/usr/bin/bash {script}"
            probe = f"nfs://{wanted.endpoint(self.address, self.child.spec.server.port)}"
        files[conf] = wanted.render(
            "keepalived.conf",
            follow=follow,
            address=self.address,
            prefix=cidr.partition("/")[2],
            interface=host.interfaces[cidr],
            router=self.router_id,
            own=self._keepalived_addresses[host.name],
            peers=self._keepalived_addresses,
            multicast=multicast,
            # keepalived gives up the address after this many checks have not found this folder.
            sign=runtime_dir,
            failed_checks=3 if self.is_store else _NFS_TIMEOUT,
        )
        unit = wanted.render(
            "unit",
            about=f"the address of {self.service}",
            order=(f"After={watched_unit}",),
            confined=confined,
            command=(
                "/usr/sbin/keepalived",
                "--dont-fork",
                "--vrrp",
                f"--use-file={conf}",
                f"--pid=/run/{runtime_name}/main",
                f"--vrrp_pid=/run/{runtime_name}/vrrp",
            ),
            service=(
                f"RuntimeDirectory={runtime_name}",
                "KillMode=mixed",
                "ExecReload=/bin/kill -HUP $MAINPID",
                *([f"ExecStopPost=-/usr/bin/bash {script} standby"] if follow else ()),
            ),
        )
        return Addon(
            name=name,
            host=host,
            reason=reason,
            shown_settings={
                "address": self.address,
                **({} if multicast else _UNICAST_SETTING),
                **(_CONFINED_SETTING if confined else {}),
            },
            packages=("keepalived",),
            unit=unit,
            files=files,
            probe=probe,
            protocol="vrrp",
            peers=self._keepalived_addresses,
        )
