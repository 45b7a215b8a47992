"""Finds all existing mons, the host of each, and whether its data is still there."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Daemon, DaemonType, Facts
from orchestrator.model.mons import endpoints, without_quorum
from orchestrator.model.names import HostName
from orchestrator.model.plan import PlacedMon, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.daemons import deleted_pvcs
from orchestrator.planning.network import addresses


def members(facts: Facts) -> tuple[PlacedMon, ...]:
    """Return the mons that clients are to use: ours, and the external ones in quorum."""
    return (*own(facts), *published_external(facts))


def maintenance_hosts(facts: Facts) -> dict[str, HostName]:
    """Return the host of each mon that is in maintenance, by the mon's name."""
    requests = decommissioning.maintenances(facts)
    return {name: request.host for request in requests for name in request.mons}


def own(facts: Facts) -> tuple[PlacedMon, ...]:
    """Return the mons in the monmap that we manage."""
    return tuple(mon for mon in _in_monmap(facts) if mon.name not in external_ids(facts))


def external(facts: Facts) -> tuple[PlacedMon, ...]:
    """Return the mons in the monmap that `spec.mon.externalMonIDs` names."""
    ids = external_ids(facts)
    return tuple(mon for mon in _in_monmap(facts) if mon.name in ids) if ids else ()


def external_ids(facts: Facts) -> frozenset[str]:
    return facts.external_mons if isinstance(facts, View) else frozenset()


def published_external(facts: Facts) -> tuple[PlacedMon, ...]:
    """Return the external mons in quorum, as Rook does. They have no host, so no step has them."""
    return tuple(
        replace(mon, host=None, has_service_ip=False)
        for mon in external(facts)
        if facts.cluster is None or mon.name in facts.cluster.quorum_names
    )


def _in_monmap(facts: Facts) -> tuple[PlacedMon, ...]:
    """Return the mons in the monmap, each with its host.

    The host is None if it is unknown. With `host.mon_services`, new mons get the IP of a Service.
    """
    hosts_by_address = _hosts_by_address(facts)
    mons = _members_from_quorum(facts) if facts.cluster else _members_from_disks(facts)
    has_service_ips = any(host.mon_services for host in facts.hosts.values())
    return tuple(
        replace(
            mon,
            host=_find_host(facts, hosts_by_address, mon),
            has_service_ip=has_service_ips and mon.address not in hosts_by_address,
        )
        for mon in mons
    )


def _members_from_quorum(facts: Facts) -> Iterator[PlacedMon]:
    """Yield the mons in the monmap, as the mons in quorum report them."""
    for member in facts.cluster.mons if facts.cluster else ():
        address, ports = endpoints.parse_ip_and_ports(member.addrs)
        yield PlacedMon(name=member.name, host=None, address=address, ports=ports)


def _members_from_disks(facts: Facts) -> Iterator[PlacedMon]:
    """Yield the mons in the newest monmap that was found on a host's disk.

    This monmap is used if there is no quorum that could report the current monmap.
    """
    for member in without_quorum.newest_monmap(facts):
        _, ports = endpoints.parse_ip_and_ports(member.addrs)
        ports_or_default = ports if member.addrs else endpoints.BOTH
        yield PlacedMon(name=member.name, host=None, address=member.addr, ports=ports_or_default)


def _hosts_by_address(facts: Facts) -> Mapping[str, HostName]:
    """Map each IP address to its host.

    If several hosts have the same address, that address is left out.
    """
    ambiguous = addresses.shared_ips(facts.hosts.values())
    return {
        text: host.name
        for host in facts.hosts.values()
        for text in addresses.host_ips(host)
        if text not in ambiguous
    }


def _find_host(
    facts: Facts, hosts_by_address: Mapping[str, HostName], mon: PlacedMon
) -> HostName | None:
    """Return the host of the mon, or None if the host is unknown or does not answer.

    First search the hosts for the mon's IP address. If no host has the address, search for
    the mon's data directory instead. That directory must be on exactly one host.
    """
    host = (
        facts.hosts.get(hosts_by_address[mon.address]) if mon.address in hosts_by_address else None
    )
    if host is not None:
        return host.name if host.reachable else None
    hosts_with_data = [
        holder.name
        for holder, daemon in facts.daemons(DaemonType.MON)
        if _data_matches_member(daemon, mon)
    ]
    return hosts_with_data[0] if len(hosts_with_data) == 1 else None


def _data_matches_member(daemon: Daemon, mon: PlacedMon) -> bool:
    """Return whether the data directory of `daemon` belongs to `mon`.

    The same name is not enough, because an older mon may have used that name. The monmap in
    the data directory must also contain the address of `mon`.
    """
    has_same_address = any(
        member.name == mon.name and member.addr == mon.address for member in daemon.monmap
    )
    return is_data_of(daemon, mon) and has_same_address


def is_data_of(daemon: Daemon, mon: PlacedMon) -> bool:
    """Return whether `daemon` has data and the same name as `mon`.

    The address is not compared.
    """
    return daemon.data and daemon.id == mon.name


def has_data_on_host(facts: Facts, mon: PlacedMon) -> bool:
    """Return whether the mon's data is on its host."""
    host = facts.hosts.get(mon.host) if mon.host else None
    return host is not None and any(
        is_data_of(daemon, mon) for daemon in host.daemons_of(DaemonType.MON)
    )


def lacks_data(facts: Facts, mon: PlacedMon) -> bool:
    """Return whether the mon's data is missing on its host. The host must be reachable.

    This happens if the mon's creation was interrupted, or if somebody deleted its data
    directory. The mon is then created again on the same host.
    """
    host = facts.hosts.get(mon.host) if mon.host else None
    return host is not None and host.reachable and not has_data_on_host(facts, mon)


def can_be_repaired(facts: Facts, mon: PlacedMon) -> bool:
    """Return whether a stopped mon can be repaired on its host.

    To repair a mon, we start it or create it again. This is impossible if the host is
    unreachable, or if Ceph refuses to open the mon's data.
    """
    host = facts.hosts.get(mon.host) if mon.host else None
    if host is None or not host.reachable:
        return False
    daemons = [daemon for daemon in host.daemons_of(DaemonType.MON) if is_data_of(daemon, mon)]
    if not daemons or deleted_pvcs.missing_pvcs(facts, daemons[0]):
        return True  # its data is gone, so it is created again
    # `store` is truthy only if Ceph refuses to open the data, or if the data is damaged.
    return not (daemons[0].running or daemons[0].store)


def all_external_reasons(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Refuse a manifest that calls each mon external. One of ours must run Ceph's commands."""
    names = {mon.name for mon in facts.cluster.mons} if facts.cluster else set()
    if names and names <= spec.mon.external_ids and not spec.external.enable:
        text = (
            f"spec.mon.externalMonIDs names every mon ({', '.join(sorted(names))}); "
            "name only those that are managed elsewhere"
        )
        yield Reason(code="MonPlacement", message=text)


def unknown_external_notices(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Report the external mons that Ceph does not have. They may join later, or be typos."""
    if facts.cluster is None:
        return
    names = {mon.name for mon in facts.cluster.mons}
    if unknown := sorted(spec.mon.external_ids - names):
        text = (
            f"spec.mon.externalMonIDs names {', '.join(unknown)}, but Ceph has only the mons "
            f"{', '.join(sorted(names))}. Correct the id, unless that mon is still to join"
        )
        yield Reason(code="ExternalMonUnknown", message=text)
