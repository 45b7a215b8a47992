"""Finds the Ceph ports that are closed in a host's firewall.

With `ceph_firewall: managed`, the Ansible roles open the ports of each daemon that they
set up. The plan reports the ports that stay closed. A new cluster does not begin behind
closed ports, because its mons would never find each other.

With `ceph_firewall: unmanaged`, the admin declares that their own rules allow Ceph's traffic. If
the variable is not set, a host is neither `firewall_managed` nor `firewall_unmanaged`.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from orchestrator.model.facts import DaemonType, Host
from orchestrator.model.formats.numbers import is_whole
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.config import config
from orchestrator.planning.context import Context
from orchestrator.planning.earlier_steps import EarlierSteps
from orchestrator.planning.inputs import Inputs, needs_admin_host
from orchestrator.planning.options import module_options
from orchestrator.planning.proposals import Proposal

_TYPES_WITH_PORT_RANGE = (DaemonType.MGR, DaemonType.OSD, DaemonType.MDS)
"""The daemon types that choose their ports from Ceph's port range."""


def blocked_ports(host: Host, ports: Iterable[str]) -> tuple[str, ...]:
    """Return the given ports that the host's firewall blocks.

    A port range counts as blocked if any port in it is blocked.
    """
    closed_ranges = [_parse_port_range(port) for port in host.closed_ports]
    blocked = []
    for port in sorted(set(ports), key=lambda port: (_parse_port_range(port), port)):
        first, last = _parse_port_range(port)
        if any(low <= last and first <= high for low, high in closed_ranges):
            blocked.append(port)
    return tuple(blocked)


def _parse_port_range(port: str) -> tuple[int, int]:
    first, _, last = port.removesuffix("/tcp").partition("-")
    return int(first), int(last or first)


def blocked_mgr_ports(context: Context, mgr: str, host_name: HostName) -> tuple[str, ...]:
    """Return the mgr's dashboard and metrics ports that are blocked by the host's firewall."""
    host = context.view.hosts[host_name]
    return blocked_ports(host, _web_ports(context, mgr)) if host.closed_ports else ()


def _web_ports(context: Context, mgr: str) -> Iterator[str]:
    """Yield the ports of the mgr's dashboard and metrics, such as `8443/tcp`."""
    wanted = config.settings_from_spec(context.spec, context.mons, context.mgrs)
    options = {
        setting.name: setting.value
        for setting in wanted
        if setting.section == module_options.SECTION
    }
    for module, (option, default) in module_options.ports(context.spec).items():
        port_for_all_mgrs = options.get(f"mgr/{module}/{option}", str(default))
        port = options.get(f"mgr/{module}/{mgr}/{option}", port_for_all_mgrs)
        if is_whole(port):
            yield f"{int(port)}/tcp"


def open_ports_change(host: Host, daemon: str, ports: Sequence[str]) -> Change | None:
    """Return the plan entry that opens firewall ports for an existing daemon.

    The daemon does not restart, because its configuration stays the same.

    Return None if `ports` is empty or the host is unreachable. Also return None if we do
    not manage the host's firewall.
    """
    if not (ports and host.firewall_managed and host.reachable):
        return None
    reason = f"open {', '.join(ports)} for {daemon}"
    subject = Subject(Noun.SERVICE, _firewall_names(host)[0])
    return Change(action=Action.UPDATE, subject=subject, host=host.name, reason=reason)


def _firewall_names(host: Host) -> Sequence[str]:
    """Return the names of the host's active firewalls. Assume firewalld if none is known."""
    return host.firewalls or ("firewalld",)


def creation_blockers(context: Context) -> Iterator[Reason]:
    """Report the hosts whose firewall would prevent the creation of a new cluster.

    Daemons take the lowest free ports of their range, so only the first port must be open.
    """
    hosts = context.view.hosts.values()
    if len(hosts) <= 1:
        return
    for host in hosts:
        if not host.closed_ports or host.firewall_managed or host.firewall_unmanaged:
            continue
        needed = set(_needed_ports(context, host))
        essential_ports = [f"{mon.ports.v2}/tcp" for mon in context.mons if mon.host == host.name]
        essential_ports += [
            port.partition("-")[0] for port in DaemonType.OSD.traits.ports if port in needed
        ]
        if blocked_ports(host, essential_ports):
            why = closed_ports_notice(host, blocked_ports(host, needed), "Ceph's daemons listen")
            advice = "If your rules let the other hosts in already, set ceph_firewall: unmanaged"
            yield replace(why, message=f"{why.message}. {advice}")


@needs_admin_host
def propose(inputs: Inputs, context: Context) -> Proposal:
    """Report the required ports that will still be closed after the planned steps."""
    return Proposal(notices=tuple(_notices(context, inputs.earlier_steps)))


def _notices(context: Context, earlier_steps: EarlierSteps) -> Iterator[Reason]:
    for host in context.view.hosts.values():
        if not host.closed_ports:
            continue
        opened = (
            set(_opened_ports(context, host, earlier_steps)) if host.firewall_managed else set()
        )
        if ports := blocked_ports(host, set(_needed_ports(context, host)) - opened):
            yield closed_ports_notice(host, ports, "Ceph's daemons listen")


def closed_ports_notice(host: Host, ports: Sequence[str], purpose: str) -> Reason:
    """Return a notice that tells the user how to open these ports.

    `purpose` says what the ports are for. For example, "Ceph's daemons listen" gives the
    message "firewalld keeps PORTS closed, where Ceph's daemons listen".
    """
    add_port_flags = " ".join(f"--add-port={port}" for port in ports)
    rules = "; ".join(f"ufw allow {port.replace('-', ':')}" for port in ports)
    commands = {
        "firewalld": f"`firewall-cmd {add_port_flags}`, and the same with --permanent",
        "ufw": f"`{rules}`",
    }
    managed_advice = (
        "set ceph_firewall: managed in the inventory, and the roles open what they need, or "
    )
    text = (
        f"{' or '.join(_firewall_names(host))} keeps {', '.join(ports)} closed, where {purpose}; "
        f"{'' if host.firewall_managed else managed_advice}"
        f"run {', and '.join(commands[name] for name in _firewall_names(host))}"
    )
    return Reason(code="PortsClosed", host=host.name, message=text)


def _needed_ports(context: Context, host: Host) -> Iterator[str]:
    """Yield the ports of the host's existing and planned daemons. Gateways are left out."""
    yield from _mon_ports(context, host)
    for daemon in host.daemons:
        if daemon.type in _TYPES_WITH_PORT_RANGE:
            yield from daemon.type.traits.ports
    for mgr, mgr_host in context.mgrs.items():
        if mgr_host == host.name:
            yield from DaemonType.MGR.traits.ports
            yield from _web_ports(context, mgr)
    # The host gets OSDs if the manifest asks for one of its disks.
    if any(decision.wanted for decision in context.disk_inventory.decisions.get(host.name, ())):
        yield from DaemonType.OSD.traits.ports


def _mon_ports(context: Context, host: Host) -> Iterator[str]:
    for mon in context.mons:
        if mon.host == host.name:
            yield from (f"{port}/tcp" for port in (mon.ports.v2, mon.ports.v1) if port)


def _opened_ports(context: Context, host: Host, earlier_steps: EarlierSteps) -> Iterator[str]:
    """Yield the ports that the planned steps will open on a host with a managed firewall.

    `earlier_steps.setups` are the daemons that these steps set up.
    """
    for setup in earlier_steps.setups:
        if setup.host != host.name:
            continue
        if setup.type is DaemonType.MON:
            yield from _mon_ports(context, host)
        else:
            yield from (*setup.type.traits.ports, *setup.web_ports)
