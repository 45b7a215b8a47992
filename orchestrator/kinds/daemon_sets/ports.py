"""Detects port conflicts between a daemon and the other programs on its host.

`host.held_ports` has the ports that are in use (`listens`) or reserved for a daemon.
`daemon.hashed_settings` has the settings of a daemon's last successful start.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import Daemon, DaemonType, HeldPort, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Reason
from orchestrator.model.view import View

_UNKNOWN_PORT = 0


def current_ports(host: Host, name: str) -> list[int]:
    """Return the ports that a daemon has now."""
    return sorted({port.port for port in host.held_ports if port.daemon == name})


def stored_port(hashed_settings: Mapping[str, object], setting: str = "port") -> int:
    """Return a port from the settings of a process's last successful start, or 0 if unknown."""
    text = str(hashed_settings.get(setting, ""))
    return int(text) if re.fullmatch(r"[0-9]{1,5}", text) else _UNKNOWN_PORT


def served_port(host: Host, daemon: Daemon, wanted: int, ignored: Collection[int] = ()) -> int:
    """Return the port at which clients reach a daemon, whose manifest asks for the port `wanted`.

    An edit of the port may be waiting, or have failed. If the daemon is not seen to listen, the
    result is the port of its last successful start. Ports in `ignored` are never chosen.
    """
    own_ports = [port for port in host.held_ports if port.daemon == daemon.name]
    listening = [port.port for port in own_ports if port.listens]
    last_started = [stored_port(daemon.hashed_settings)]
    configured = [port.port for port in own_ports]
    for candidates in (listening, last_started, configured):
        if usable := sorted(set(candidates) - {_UNKNOWN_PORT, *ignored}):
            return wanted if wanted in usable else usable[0]
    return wanted


def conflicting_ports(host: Host, name: str, wanted: Sequence[HeldPort]) -> Iterator[HeldPort]:
    """Yield the ports of other programs that conflict with those that the daemon wants."""
    for other in host.held_ports:
        if other.daemon != name and any(_overlap(other, port) for port in wanted):
            yield other


def blocking_port(host: Host, name: str, wanted: Sequence[HeldPort]) -> HeldPort | None:
    """Return another program's port that blocks a wanted port of the daemon `name`, or None.

    A daemon never gets a port that is reserved for another daemon. But if both already have the
    port in their configuration, the daemon that listens on it wins.
    """
    for port in wanted:
        own_ports = [
            port_in_use
            for port_in_use in host.held_ports
            if port_in_use.daemon == name and port_in_use.port == port.port
        ]
        if any(
            port_in_use.listens and port_in_use.address == port.address for port_in_use in own_ports
        ):
            continue
        for rival in conflicting_ports(host, name, [port]):
            # A listener whose program is unknown may be the daemon itself.
            if not own_ports or (rival.listens and rival.program):
                return rival
    return None


def _overlap(first: HeldPort, second: HeldPort) -> bool:
    """Return whether two ports conflict. An empty address stands for all addresses."""
    addresses_overlap = "" in (first.address, second.address) or first.address == second.address
    return first.port == second.port and addresses_overlap


def port_in_use_reason(host: Host, subject: str, rival: HeldPort, field: str) -> Reason:
    """Report that `subject` cannot get the port that the manifest's `field` asks for."""
    program = f" ({rival.program})" if rival.program and not rival.daemon else ""
    text = f"{subject}: {rival.daemon or 'another program'} uses port {rival.port}{program}; "
    text += f"choose another port in {field}, or free this one"
    if program and rival.program == DaemonType.NFS.traits.program:  # an NFS server that is not ours
        text += f". {supervisor.STOP_PACKAGED_NFS}"
    return Reason(code="PortInUse", host=host.name, message=text)


def duplicate_port_notice(host: Host, name: str, rival: HeldPort) -> Reason:
    """Report that the daemon `name` and another daemon are configured with the same port."""
    text = f"{name} and {rival.daemon} both have port {rival.port}, and after a reboot either may "
    text += "get it; give one of them another port, or delete its resource"
    return Reason(code="PortInUse", host=host.name, message=text)


def with_reserved_ports(
    view: View, daemons: Iterable[tuple[HostName, str]], wanted: Sequence[HeldPort]
) -> View:
    """Return a view in which the `wanted` ports are reserved for these daemons.

    The daemons of the next resource are planned with this view, so they cannot get the same ports.
    """
    changed_hosts = {}
    for host_name, name in daemons:
        host = view.hosts[host_name]
        new_ports = (port for port in wanted if port.port not in current_ports(host, name))
        if reservations := [replace(port, daemon=name, listens=False) for port in new_ports]:
            changed_hosts[host_name] = replace(host, held_ports=(*host.held_ports, *reservations))
    return view.with_predicted_hosts(changed_hosts)
