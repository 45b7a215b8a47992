"""Finds the daemons and virtual IPs on hosts that the probe exporter watches.

The addresses come from the facts, because an edit of the manifest may wait or fail. A daemon that
is stopped or on an unreachable host keeps its earlier address, so that a run never ends its alert.

A "service" is the set of daemons of one resource, named `TYPE.RESOURCE`: the daemon `rgw.objects.a`
belongs to the service `rgw.objects`. A `roster.Row` describes one daemon. Its `host` is None if
Ceph lists the daemon but no reachable host has it.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any
from urllib.parse import urlsplit

from orchestrator.addons.probe import Mon, Target
from orchestrator.addons.virtual_addresses.address import DAEMON_TYPE_BY_KIND, Address
from orchestrator.addons.virtual_addresses.ports import Ports
from orchestrator.kinds.nfs import servers
from orchestrator.kinds.object_stores.rgw import addresses, options, served
from orchestrator.model import addon_requests
from orchestrator.model.daemons import overview, roster
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.mons import endpoints
from orchestrator.model.objects import Child, Objects
from orchestrator.model.view import View

PROBED_TYPES = (DaemonType.MDS, DaemonType.RGW, DaemonType.NFS)
_USUAL_NFS_PORT = 2049
_USUAL_TLS_PORTS = (443, 8443)


def to_text(targets: Iterable[Target]) -> str:
    """Return the targets as a plan shows them, and as the hosts store them with the add-on.

    Each target is one word, such as `rgw.objects.a=http://192.0.2.1:80`. A virtual IP has only the
    URL, and an MDS only the name.
    """
    return " ".join("=".join(filter(None, (target.daemon, target.url))) for target in targets)


def find(
    objects: Objects, facts: Facts, stored_texts: Sequence[str], *, is_forecast: bool = False
) -> list[Target]:
    """Return all targets. `stored_texts` has what `to_text` returned for the running exporters.

    Only a forecast has the virtual IPs that are not set up yet, and lacks those to be removed.
    """
    entries = (entry.partition("=") for text in stored_texts for entry in text.split())
    earlier_urls = {daemon: url for daemon, _, url in entries}
    installed = {addon.name for host in facts.hosts.values() for addon in host.addons}
    # A running exporter knows the virtual IPs of unreachable hosts. A new one must assume them.
    unseen = set() if stored_texts else _services_with_unseen_address(objects, facts)
    existing = list(_existing_daemons(objects, facts, earlier_urls))
    virtual_ips = [
        target
        for target in _virtual_ips(objects, facts, existing, earlier_urls, is_forecast=is_forecast)
        if f"keepalived.{target.service}" in installed
        or target.url in earlier_urls
        or is_forecast
        or target.service in unseen
    ]
    # Behind a virtual IP, the NFS servers take turns, and a standby listens only on loopback.
    # So one target, `SERVICE.active`, replaces all servers of that service.
    active_servers = {
        target.service: replace(target, daemon=f"{target.service}.active")
        for target in virtual_ips
        if target.daemon_type == DaemonType.NFS
    }
    daemons = {
        active_servers.get(target.service, target)
        for target in (*existing, *_vanished_daemons(objects, facts, existing, earlier_urls))
    }
    # Only its own host can reach a daemon on loopback, as behind a local proxy.
    reachable = (
        target
        for target in daemons
        if not addresses.is_loopback(urlsplit(target.url).hostname or "")
    )
    return [*sorted(reachable, key=lambda target: (target.daemon, target.url)), *virtual_ips]


def mons(facts: Facts) -> Iterator[Mon]:
    """Yield all mons of the monmap, because each has a vote, whatever has become of its host."""
    for member in facts.cluster.mons if facts.cluster else ():
        address, ports = endpoints.parse_ip_and_ports(member.addrs)
        yield Mon(name=member.name, address=address, port=ports.v2 or ports.v1)


def _services_with_unseen_address(objects: Objects, facts: Facts) -> set[str]:
    """Return the services whose virtual IP may be set up on unreachable hosts alone."""
    if all(host.reachable for host in facts.hosts.values()):
        return set()
    resources = (child for kind in DAEMON_TYPE_BY_KIND for child in objects.of(kind))
    virtual_ips = (Address(child, facts) for child in resources)
    return {address.service for address in virtual_ips if not address.keepalived_hosts}


def _existing_daemons(
    objects: Objects, facts: Facts, earlier_urls: Mapping[str, str]
) -> Iterator[Target]:
    for row in roster.rows(facts):
        if row.type not in PROBED_TYPES:
            continue
        url = earlier_urls.get(row.name, "")
        if row.host and row.type is not DaemonType.MDS:
            url = _daemon_url(row, facts.hosts[row.host], objects, url)
        # Ceph may still have the user of a daemon that was removed long ago.
        if row.host or row.name in earlier_urls or _manifest_has(row.service, objects):
            yield Target(service=row.service, daemon=row.name, url=url)


def _vanished_daemons(
    objects: Objects, facts: Facts, existing: Sequence[Target], earlier_urls: Mapping[str, str]
) -> Iterator[Target]:
    """Yield the earlier daemons that the facts lack, but that must still be watched.

    There are two cases. A resource may have no daemons left, such as after a drain. Or a daemon
    may be on an unreachable host: Ceph's list of users normally reveals it, but may be missing.
    """
    names = {target.daemon for target in existing}
    services = {target.service for target in existing}
    has_unreachable_host = not all(host.reachable for host in facts.hosts.values())
    users = [user.entity for user in facts.cluster.auth] if facts.cluster else []
    adopted_by = View.of(facts).adopted_by
    for daemon, url in earlier_urls.items():
        type_name, _, daemon_id = daemon.partition(".")
        if daemon in names or type_name not in PROBED_TYPES:
            continue
        row = roster.Row(
            type=DaemonType(type_name), id=daemon_id, adopted_by=adopted_by.get(daemon, "")
        )
        # `entity("")` is the prefix of all Ceph users of this daemon type, such as `client.rgw.`.
        ceph_lists_users_of_type = any(
            user.startswith(row.type.traits.entity("")) for user in users
        )
        service_has_no_daemons = row.service not in services and _manifest_has(row.service, objects)
        may_be_on_unreachable_host = (
            has_unreachable_host and not ceph_lists_users_of_type and row.service in services
        )
        if service_has_no_daemons or may_be_on_unreachable_host:
            yield Target(service=row.service, daemon=daemon, url=url)


def _manifest_has(service: str, objects: Objects) -> bool:
    """Return whether the manifest asks for daemons of this service."""
    type_name, _, name = service.partition(".")
    kind, daemon_count = overview.SETS[DaemonType(type_name)]
    resources = objects.named(kind, name)
    return any(not resource.deleting and daemon_count(resource.spec) for resource in resources)


def _daemon_url(row: roster.Row, host: Host, objects: Objects, earlier_url: str) -> str:
    """Return the URL at which an RGW or NFS server listens, or will listen once it runs."""
    held_ports = [held_port for held_port in host.held_ports if held_port.daemon == row.name]
    listeners = {held_port.port: held_port.address for held_port in held_ports}
    if not listeners and earlier_url:
        return earlier_url
    listening = {held_port.port for held_port in held_ports if held_port.listens}
    earlier = urlsplit(earlier_url)
    earlier_ports = {earlier.port: earlier.scheme} if earlier.port else {}
    started = _started_ports(row, host)
    scheme_by_port = earlier_ports | _expected_ports(row, objects) | started
    is_nfs = row.type is DaemonType.NFS
    preferred_ports = sorted(scheme_by_port, key=lambda port: scheme_by_port[port] == "https")
    # A port that is only configured may come from an edit that waits or has failed.
    ports = listening | (listeners.keys() & started.keys())
    if not listening:
        ports = set(started or earlier_ports or listeners)
    elif is_nfs:  # Ganesha has more ports, such as one for its metrics
        ports = set(listeners)
        preferred_ports.append(_USUAL_NFS_PORT)
    # The best is a preferred port that it has, then any that it has, then one of the manifest.
    candidates = [port for port in preferred_ports if port in ports]
    candidates += [*sorted(ports), *preferred_ports]
    port = candidates[0] if candidates else None
    if not port:
        return ""
    http_scheme = "https" if port in _USUAL_TLS_PORTS else "http"
    guessed_scheme = "nfs" if is_nfs else http_scheme
    address = listeners.get(port, next(iter(listeners.values()), ""))
    # A virtual IP may move to another host, so the probe uses the host's own address instead.
    if not address or addon_requests.has_virtual_ip(host, address):
        address = addresses.host_address(host)
    return addresses.url(scheme_by_port.get(port, guessed_scheme), address, port)


def _started_ports(row: roster.Row, host: Host) -> dict[int, str]:
    """Return the ports of an RGW's last successful start, each with its scheme."""
    gateways = (each for each in host.daemons_of(DaemonType.RGW) if each.name == row.name)
    return next((served.started_ports(gateway) for gateway in gateways), {})


def _expected_ports(row: roster.Row, objects: Objects) -> dict[int, str]:
    """Return the ports that the manifest gives this daemon, each with its scheme."""
    resource_kind, _ = overview.SETS[row.type]  # such as CephNFS
    _, _, resource_name = row.service.partition(".")
    resources = objects.named(resource_kind, resource_name)
    if not resources:
        return {}
    resource = resources[0]
    if row.type is DaemonType.NFS:
        return {resource.spec.server.port: "nfs"}
    schemes = {options.http_port(resource.spec): "http", resource.spec.gateway.secure_port: "https"}
    return {port: scheme for port, scheme in schemes.items() if port}


def _virtual_ips(
    objects: Objects,
    facts: Facts,
    daemons: Sequence[Target],
    earlier_urls: Mapping[str, str],
    *,
    is_forecast: bool,
) -> Iterator[Target]:
    """Yield the virtual IPs as they are installed, or else as the manifest asks for them."""
    # The settings with which each add-on was installed, by a name such as `haproxy.rgw.objects`.
    installed = {
        addon.name: addon.hashed_settings for host in facts.hosts.values() for addon in host.addons
    }
    stores = {f"rgw.{store.key.name}": store for store in objects.of("CephObjectStore")}
    shares = {f"nfs.{nfs.key.name}": nfs for nfs in objects.of("CephNFS")}
    resources: Mapping[str, Child[Any]] = {**stores, **shares}
    for service, address in _watched_addresses(resources, facts, daemons, is_forecast=is_forecast):
        if service.startswith(f"{DaemonType.RGW}."):
            settings: Mapping[str, Any] = installed.get(f"haproxy.{service}", {})
            if not settings and (store := stores.get(service)):
                port, secure_port = addon_requests.ports(store.annotations)
                has_https = options.has_https_on_hosts(store.spec)
                settings = {"port": port, "secure_port": secure_port if has_https else 0}
            for scheme, key in (("http", "port"), ("https", "secure_port")):
                if number := int(settings.get(key, 0)):
                    url = addresses.url(scheme, settings.get("address", address), number)
                    yield Target(service=service, url=url)
        else:
            ports = {urlsplit(server.url).port for server in daemons if server.service == service}
            in_use = sorted(filter(None, ports))
            nfs = shares.get(service)
            if nfs and servers.existing(nfs.key.name, facts):
                port = Ports(Address(nfs, facts)).of_nfs
            else:  # without a manifest, `in_use` may be another of Ganesha's ports
                earlier_port = urlsplit(earlier_urls.get(f"{service}.active", "")).port
                usual_port = nfs.spec.server.port if nfs else _USUAL_NFS_PORT
                port = earlier_port or min(in_use, default=usual_port)
            yield Target(service=service, url=addresses.url("nfs", address, port))


def _watched_addresses(
    resources: Mapping[str, Child[Any]],
    facts: Facts,
    daemons: Sequence[Target],
    *,
    is_forecast: bool,
) -> Iterator[tuple[str, str]]:
    """Yield each service that has or asks for a virtual IP, with that address.

    An address serves on while its removal waits, and after its resource has left the manifest.
    """
    installed = roster.installed_virtual_ips(facts)
    with_daemons = {daemon.service for daemon in daemons}
    for service in dict.fromkeys((*resources, *sorted(installed))):
        resource = resources.get(service)
        requested = addon_requests.address(resource.annotations) if resource else ""
        is_gone = resource and (resource.deleting or (is_forecast and not requested))
        if not is_gone and (requested or (service in installed and service in with_daemons)):
            yield service, installed.get(service, [requested])[-1]
