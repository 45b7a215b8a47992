"""Delays the restart of a mon if a host in maintenance puts the quorum at risk."""

from collections.abc import Iterable, Iterator

from orchestrator.model.disks import retirement
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason


def holds_restart(facts: Facts, name: str) -> bool:
    """Return whether host maintenance must delay the restart of the mon `name`.

    Only a mon in the quorum is delayed, in any of these cases:

    - Its own host is in maintenance.
    - The quorum would be lost if the hosts in maintenance shut down during the restart.
    - We do not know which hosts are in maintenance.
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
