"""Keeps the ports of daemons apart from all others on their host."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import DaemonType, HeldPort, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Reason
from orchestrator.model.view import View


def of_daemon(host: Host, name: str) -> list[int]:
    """Return the ports that a daemon has now."""
    return sorted({held.port for held in host.held_ports if held.daemon == name})


def rivals(host: Host, name: str, wanted: Sequence[HeldPort]) -> Iterator[HeldPort]:
    """Yield what else has one of the ports that the daemon `name` wants, now or after a start."""
    for held in host.held_ports:
        if held.daemon != name and any(_overlap(held, port) for port in wanted):
            yield held


def obstacle(host: Host, name: str, wanted: Sequence[HeldPort]) -> HeldPort | None:
    """Return what keeps the daemon `name` from the ports that it wants.

    A daemon gets no port that is promised to another one. But if both have it in their
    configuration already, the one that listens keeps it.
    """
    for port in wanted:
        own = [held for held in host.held_ports if held.daemon == name and held.port == port.port]
        if any(held.listens and held.address == port.address for held in own):
            continue
        for rival in rivals(host, name, [port]):
            # A listener whose program is unknown may be the daemon itself.
            if not own or (rival.listens and rival.program):
                return rival
    return None


def _overlap(first: HeldPort, second: HeldPort) -> bool:
    return first.port == second.port and len({first.address, second.address} - {""}) <= 1


def in_use(host: Host, subject: str, rival: HeldPort, field: str) -> Reason:
    program = f" ({rival.program})" if rival.program and not rival.daemon else ""
    text = f"{subject}: {rival.daemon or 'another program'} uses port {rival.port}{program}; "
    text += f"choose another port in {field}, or free this one"
    if program and rival.program == DaemonType.NFS.about.program:
        text += f". {supervisor.STOP_PACKAGED_NFS}"
    return Reason(code="PortInUse", host=host.name, message=text)


def contested(host: Host, name: str, rival: HeldPort) -> Reason:
    text = f"{name} and {rival.daemon} both have port {rival.port}, and after a reboot either may "
    text += "get it; give one of them another port, or delete its resource"
    return Reason(code="PortInUse", host=host.name, message=text)


def promised(
    view: View, daemons: Iterable[tuple[HostName, str]], wanted: Sequence[HeldPort]
) -> View:
    """Return the view in which these daemons have their ports, for the next set's plan."""
    changed = {}
    for place, name in daemons:
        host = view.hosts[place]
        new = (port for port in wanted if port.port not in of_daemon(host, name))
        if more := [replace(port, daemon=name, listens=False) for port in new]:
            changed[place] = replace(host, held_ports=(*host.held_ports, *more))
    return view.expecting(changed)
