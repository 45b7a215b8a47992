"""Predicts the daemons that a plan creates, so that it can also show what depends on them."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.derived import grouped
from orchestrator.model.facts import DaemonType, Facts, HeldPort
from orchestrator.model.plan import Action, Change, Plan
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.options import module_options


def of_plan(spec: CephClusterSpec, plan: Plan) -> list[Change]:
    """Return the changes that create a daemon on a host, each with the ports of that daemon."""
    changes = (change for change in (*plan.changes, *plan.later) if _type(change) and change.host)
    return [replace(change, ports=tuple(_ports(change, spec, plan))) for change in changes]


def _type(change: Change) -> DaemonType | None:
    if change.action is Action.PREPARE:
        return DaemonType.OSD
    noun = change.subject.noun
    return noun if change.action is Action.CREATE and isinstance(noun, DaemonType) else None


def _ports(change: Change, spec: CephClusterSpec, plan: Plan) -> Iterator[HeldPort]:
    yield from change.ports
    if _type(change) is DaemonType.MGR:
        yield from (HeldPort(port=port) for _, port in module_options.ports(spec).values())
    if _type(change) is DaemonType.MON:
        for mon in (mon for mon in plan.mons if mon.name == change.subject.name):
            numbers = filter(None, (mon.ports.v2, mon.ports.v1))
            yield from (HeldPort(port=number, address=mon.address) for number in numbers)


def with_ports(facts: Facts, changes: Iterable[Change]) -> Facts:
    """Return the facts in which the daemons that these changes create have their ports."""
    by_host = grouped((change for change in changes if change.ports), lambda change: change.host)
    hosts = {
        name: replace(host, held_ports=(*host.held_ports, *_promised(by_host[name])))
        for name, host in facts.hosts.items()
        if name in by_host and not host.platform.places_daemons
    }
    return facts.merged(hosts, facts.cluster) if hosts else facts


def _promised(changes: Iterable[Change]) -> Iterator[HeldPort]:
    for change in changes:
        yield from (replace(held, daemon=change.subject, listens=False) for held in change.ports)


def with_daemons(facts: Facts, changes: Sequence[Change]) -> Facts:
    """Return the facts in which the daemons that these changes create exist."""
    hosts = dict(with_ports(facts, changes).hosts)
    for change in changes:
        if change.host in hosts and (kind := _type(change)):
            host = hosts[change.host]
            daemon = supervisor.new_daemon(host, kind, change.subject.name)
            hosts[host.name] = replace(host, daemons=(*host.daemons, daemon))
    return facts.merged(hosts, facts.cluster)
