"""Plans a virtual IP address for an object store or a CephNFS. keepalived moves it among hosts.

RGWs get haproxy in front of them. NFS servers do not, because exports admit clients by their source
address. The NFS server on the host with the virtual address is active, and the others stand by.

An add-on is one program beside Ceph on one host, named like `haproxy.rgw.mystore`. Here these are
keepalived, haproxy, and `drain`, which takes an RGW out of haproxy before the RGW stops. An
add-on's `shown_settings` are stored on its host, and come back in the facts as
`hashed_settings`. `wanted.render` fills the template of the given name.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from orchestrator.addons.virtual_addresses import haproxy, keepalived, refusals
from orchestrator.addons.virtual_addresses.address import DAEMON_TYPE_BY_KIND, Address
from orchestrator.addons.virtual_addresses.ports import Ports
from orchestrator.addons.wanted import Addon, Group
from orchestrator.model import addon_requests
from orchestrator.model.applications import mds_outages
from orchestrator.model.daemons import roster, supervisor
from orchestrator.model.facts import Daemon, Facts, Host
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Reason

_PROGRAMS = ("keepalived", "drain", "haproxy")


def groups(objects: Objects, facts: Facts) -> Iterator[Group]:
    """Yield the add-ons of each resource whose annotations ask for a virtual address."""
    children = [
        child for kind in DAEMON_TYPE_BY_KIND for child in objects.of(kind) if not child.deleting
    ]
    requested_addresses = [
        Address(child, facts) for child in children if addon_requests.address(child.annotations)
    ]
    for address in requested_addresses:
        errors = tuple(
            refusals.find(address, [other for other in requested_addresses if other is not address])
        )
        addons = () if errors else tuple(_addons(address, Ports(address)))
        yield Group(
            names=_addon_names(address.service),
            addons=addons,
            later_addons=() if errors else tuple(_addons_after_port_edit(address)),
            validation_errors=errors,
            # No wait ends an outage whose repair is refused.
            outages=tuple(replace(why, transient=not errors) for why in _outages(address)),
        )


def addons_of_unlisted_resources(objects: Objects, facts: Facts) -> set[str]:
    """Return the add-on names of resources that were dropped from the manifest but not deleted.

    Such a resource keeps its daemons, so it must keep its address too. A daemon's id, up to its
    last dot, is the name of its resource.
    """
    names: set[str] = set()
    for kind, daemon_type in DAEMON_TYPE_BY_KIND.items():
        for _, daemon in facts.daemons(daemon_type):
            resource_name = daemon.id.rpartition(".")[0]
            if not objects.named(kind, resource_name):
                service = daemon.name.rpartition(".")[0]
                names.update(_addon_names(service))
    return names


def notices_of_deletion(deleted: Sequence[Child[Any]], facts: Facts) -> Iterator[Reason]:
    """Name the hosts that keep the virtual IP of a resource, because `delete` leaves add-ons."""
    for child in deleted:
        if child.key.kind not in DAEMON_TYPE_BY_KIND:
            continue
        address = Address(child, facts)
        names = _addon_names(address.service)
        programs = "keepalived and haproxy" if address.is_store else "keepalived"
        text = (
            f"the virtual IP of {address.service} stays, with {programs}; `orchestrator run` "
            "removes it, once the manifest no longer has the resource"
        )
        for host in facts.hosts.values():
            if any(addon.name in names for addon in host.addons):
                yield Reason(code="VirtualAddressStays", host=host.name, message=text)


def _addon_names(service: str) -> list[str]:
    return [f"{program}.{service}" for program in _PROGRAMS]


def _addons_after_port_edit(address: Address) -> Iterator[Addon]:
    """Yield the add-ons for the manifest's ports, if the daemons will move to them."""
    if Ports(address).have_pending_edit and not address.has_port_conflict:
        yield from _addons(address, Ports(address, assumes_wanted_ports=True))


def _outages(address: Address) -> Iterator[Reason]:
    """Yield the outages of the address that is set up. An edit of it may wait, or be wrong."""
    if any(map(address.is_set_up, address.facts.hosts.values())):
        ips: Sequence[str] = [address.ip]
    else:
        ips = roster.installed_virtual_ips(address.facts).get(address.service, [])
    for ip in dict.fromkeys(ips):
        yield from _outages_at(ip, address)


def _outages_at(ip: str, address: Address) -> Iterator[Reason]:
    """Yield a reason if no host or several have the address, or its haproxy does not serve."""
    service, facts = address.service, address.facts
    holders = [
        host
        for host in facts.hosts.values()
        if any(cidr.startswith(f"{ip}/") for cidr in host.addresses)
    ]
    if len(holders) != 1:
        text = f"no reachable host has the address {ip} of {service}"
        if holders:
            text = f"{', '.join(host.name for host in holders)} all have {ip}; "
            text += "let VRRP pass between them, or restart a keepalived that hangs"
        yield Reason(code="NotServing", message=text, transient=True)
    proxy = f"haproxy.{service}"
    for host in holders:
        if any(addon.name == proxy and addon.not_serving for addon in host.addons):
            cause = f"no RGW of {service} is known to serve"
            if address.has_serving_daemon:
                cause = f"it stays on this host while {supervisor.addon_unit(proxy)} runs; "
                cause += "if that hangs, restart or kill it"
            text = f"clients of {ip} are not served: {cause}"
            yield Reason(code="NotServing", host=host.name, message=text, transient=True)


def _addons(address: Address, ports: Ports) -> Iterator[Addon]:
    """Yield the add-ons of all hosts, and mark those that must wait as `changes_last`.

    A new address is first tried on one host, while the others keep the old address. A host that
    joins later waits until the others send VRRP to it. Otherwise it would take over the
    address.
    """
    is_new = not any(map(address.is_set_up, address.facts.hosts.values()))
    must_be_unused = address.ip if is_new else ""
    daemons = {host.name: daemon for host, daemon in address.daemons_with_hosts}
    for index, host in enumerate(address.hosts):
        if is_new:
            changes_last = index > 0
        else:
            changes_last = host.name in address.keepalived_addresses and not address.is_set_up(host)
        daemon = daemons.get(host.name)
        for addon in _addons_on_host(address, ports, host, daemon):
            yield replace(
                addon,
                changes_last=changes_last,
                free_address=must_be_unused,
                starts_early=_can_serve_at_once(addon, address, daemon),
            )


def _can_serve_at_once(addon: Addon, address: Address, local_daemon: Daemon | None) -> bool:
    """Return whether the add-on needs no other repair first. Its start waits until it serves."""
    if addon.name.startswith("keepalived.") and _is_unknown_to_a_peer(addon, address.facts):
        return False
    if address.is_store and not addon.name.startswith("drain."):
        return address.has_serving_daemon
    cluster = address.facts.cluster
    if not (cluster and local_daemon and local_daemon.serves):
        return False
    # An NFS server that stands by has no exports. It mounts them when it gets the address.
    cannot_mount = cluster.stopped_pgs or any(map(mds_outages.lacks_mds, cluster.filesystems or ()))
    return address.is_store or not cannot_mount


def _is_unknown_to_a_peer(addon: Addon, facts: Facts) -> bool:
    """Return whether a running keepalived sends no VRRP to this one, so both would take the IP."""
    return any(
        peer.name == addon.name and peer.running and addon.host.name not in peer.peers
        for host in facts.hosts.values()
        for peer in host.addons
    )


def _addons_on_host(
    address: Address, ports: Ports, host: Host, daemon: Daemon | None
) -> Iterator[Addon]:
    """Yield the add-ons of one host. `daemon` is its RGW or NFS server, if it has one.

    keepalived watches the NFS server, or for an object store haproxy. It does so by testing for
    the unit's `runtime_dir`, which exists only while the unit runs.
    """
    watched_unit = f"{supervisor.unit_name(daemon)}.service" if daemon else ""
    runtime_dir = f"/run/ceph-nfs-{daemon.id}" if daemon else ""
    if address.is_store:
        yield haproxy.proxy(address, ports, host)
        if daemon:
            yield haproxy.drain(address, ports, host, watched_unit)
        watched_unit = supervisor.addon_unit(f"haproxy.{address.service}")
        runtime_dir = haproxy.runtime_dir(address)
    if host.name in address.keepalived_addresses:
        yield keepalived.addon(address, ports, host, watched_unit, runtime_dir)
