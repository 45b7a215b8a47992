"""Delays the restart of a mon if a host in maintenance puts the quorum at risk."""

from collections.abc import Iterable, Iterator

from orchestrator.model import retirement
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason


def holds_restart(facts: Facts, name: str) -> bool:
    """Return whether the restart of the mon `name` must wait because of a host in maintenance.

    A mon that is out of quorum never waits. Any other mon waits in these cases:
    - Its own host is in maintenance.
    - During the restart, the quorum would depend on a mon on a host in maintenance.
      That mon may stop at any moment.
    - It is unknown which hosts are in maintenance.
    """
    cluster = facts.cluster
    if cluster is None or name not in cluster.quorum_names:
        return False
    if retirement.are_requests_unknown(facts):
        return True
    away = {mon for one in retirement.maintenances(facts) for mon in one.mons}
    others = set(cluster.quorum_names) - {name}
    return name in away or (bool(others & away) and 2 * len(others - away) <= len(cluster.mons))


def held_restart_reasons(facts: Facts, waiting: Iterable[str]) -> Iterator[Reason]:
    held = ", ".join(f"mon.{name}" for name in waiting if holds_restart(facts, name))
    text = f"the restart of {held} waits, because the mon of this host may stop at any moment"
    for request in retirement.maintenances(facts):
        if held and request.mons:
            yield Reason(code="HostInMaintenance", host=request.host, message=text, transient=True)
