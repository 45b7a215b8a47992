"""Reports ports that Ceph needs and that the firewall of a host closes.

Without this message, mons would wait for each other and nobody would know why.
"""

from collections.abc import Collection, Iterator

from orchestrator.model.facts import DaemonType, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Reason
from orchestrator.planning.context import Context


def notices(context: Context) -> Iterator[Reason]:
    mons = {mon.host for mon in context.mons}
    for host in context.facts.hosts.values():
        closed = [port for port in host.closed_ports if _concerns(port, host, context, mons)]
        if closed:
            add = " ".join(f"--add-port={port}" for port in closed)
            text = (
                f"firewalld keeps {', '.join(closed)} closed, where Ceph's daemons listen; set "
                "ceph_firewall: managed in the inventory, and the roles open what they need, or "
                f"run `firewall-cmd {add}`, and the same with --permanent"
            )
            yield Reason(code="PortsClosed", host=host.name, message=text)


def _concerns(port: str, host: Host, context: Context, mons: Collection[HostName | None]) -> bool:
    """Whether a daemon that the host has or will get listens on this port."""
    if port in DaemonType.MON.about.ports:
        return host.name in mons
    here = any(port in daemon.type.about.ports for daemon in host.daemons)
    return here or any(one.wanted for one in context.survey.decisions.get(host.name, ()))
