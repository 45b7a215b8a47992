"""Predicts the daemons that a plan will create, so that the plan can show work that needs them."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.derived import grouped
from orchestrator.model.facts import DaemonType, HeldPort
from orchestrator.model.plan import Action, Change, PlacedMon
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.options import module_options


def daemon_creations(changes: Iterable[Change]) -> Iterator[Change]:
    """Yield the changes that create a daemon on a host."""
    return (change for change in changes if _created_daemon_type(change) and change.host)


def with_own_ports(
    changes: Iterable[Change], spec: CephClusterSpec, mons: Sequence[PlacedMon]
) -> list[Change]:
    """Return the changes, each with the ports of the daemon that it creates."""
    return [replace(change, ports=tuple(_ports(change, spec, mons))) for change in changes]


def _created_daemon_type(change: Change) -> DaemonType | None:
    if change.action is Action.PREPARE:  # preparing a disk creates an OSD
        return DaemonType.OSD
    noun = change.subject.noun
    return noun if change.action is Action.CREATE and isinstance(noun, DaemonType) else None


def _ports(change: Change, spec: CephClusterSpec, mons: Sequence[PlacedMon]) -> Iterator[HeldPort]:
    """Yield the ports that the change lists, and those of the mon or mgr that it creates."""
    yield from change.ports
    if _created_daemon_type(change) is DaemonType.MGR:
        yield from (HeldPort(port=port) for _, port in module_options.ports(spec).values())
    if _created_daemon_type(change) is DaemonType.MON:
        for mon in mons:
            if mon.name != change.subject.name:
                continue
            numbers = [number for number in (mon.ports.v2, mon.ports.v1) if number]
            yield from (HeldPort(port=number, address=mon.address) for number in numbers)


def with_ports(view: View, changes: Iterable[Change]) -> View:
    """Return a view in which the ports of the daemons that `changes` create are reserved."""
    by_host = grouped((change for change in changes if change.ports), lambda change: change.host)
    hosts = {
        name: replace(host, held_ports=(*host.held_ports, *_reserved_ports(by_host[name])))
        for name, host in view.hosts.items()
        if name in by_host and not host.platform.places_daemons  # not in Kubernetes
    }
    return view.with_predicted_hosts(hosts)  # these hosts replace those of the same names


def _reserved_ports(changes: Iterable[Change]) -> Iterator[HeldPort]:
    for change in changes:
        yield from (replace(port, daemon=change.subject, listens=False) for port in change.ports)


def with_daemons(view: View, changes: Sequence[Change]) -> View:
    """Return the view in which the daemons that these changes create exist."""
    hosts = dict(with_ports(view, changes).hosts)
    for change in changes:
        if change.host in hosts and (kind := _created_daemon_type(change)):
            host = hosts[change.host]
            daemon = supervisor.new_daemon(host, kind, change.subject.name)
            hosts[host.name] = replace(host, daemons=(*host.daemons, daemon))
    return view.with_hosts(hosts)
