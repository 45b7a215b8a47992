"""Removes mons from the cluster.

First a mon is removed from the monmap. Then its daemon is stopped, and its data folder
is renamed.

We keep the data, because it has the maps and keys of the whole cluster. These allow a
recovery if all other mons are lost. A new mon never gets the old folder or the old id.
"""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import AbsentStep, Action, Change, DataPolicy
from orchestrator.model.subjects import Subject
from orchestrator.planning.daemons import daemon_removal
from orchestrator.planning.mons.mon_places import Mons
from orchestrator.planning.mons.monmap_order import Remove


def step(
    facts: Facts, fsid: Fsid | None, mons: Mons, move: Remove, admin_host: HostName
) -> AbsentStep:
    """Return the step that removes one mon from the monmap, and then stops its daemon.

    The daemon is stopped only if its host answers.
    """
    mon = move.mon
    subject = Subject(DaemonType.MON, mon.name)
    removals = [
        (host, daemon, move.reason)
        for host, daemon in facts.daemons(DaemonType.MON)
        if host.name == mon.host and daemon.id == mon.name and host.reachable
    ]
    # `DataPolicy.ASIDE` renames the data folder.
    removal = daemon_removal.step(
        Phase.MONS, removals, DataPolicy.ASIDE, fsid, mons.wanted, admin_host
    )
    # `ends` normally names the daemon that stops for good, so that gate.py checks that stop. Here
    # it is empty: a mon that has left the monmap has no clients, and gate.py checks the new monmap.
    change = Change(
        action=Action.REMOVE, subject=subject, host=mon.host, reason=move.reason, ends=""
    )
    return replace(removal, changes=(change,), removed_from_monmap=(mon.name,))


def leftover_removal_steps(
    facts: Facts, fsid: Fsid | None, mons: Mons, admin_host: HostName
) -> Iterator[AbsentStep]:
    """Yield one step that removes leftover mons: they are on a host, but not in the monmap.

    A mon is left over after an interrupted removal, or if its host comes back after a failover. The
    step also removes the mon from the monmap, in case the mon has rejoined meanwhile.
    """
    if facts.cluster is None:
        return
    members = {member.name for member in facts.cluster.mons}
    leftovers = [
        (host, mon)
        for host, mon in facts.daemons(DaemonType.MON)
        if host.reachable and _is_leftover(mons, host, mon, fsid)
    ]
    if leftovers:
        removals = [(host, mon, "the monmap has no such mon here") for host, mon in leftovers]
        removal = daemon_removal.step(
            Phase.MONS, removals, DataPolicy.ASIDE, fsid, mons.wanted, admin_host
        )
        yield replace(
            removal,
            removed_from_monmap=tuple(mon.id for _, mon in leftovers if mon.id not in members),
        )


def is_leftover_in_the_way(facts: Facts, fsid: Fsid | None, mons: Mons) -> bool:
    """Return whether a leftover mon runs on a host where a new mon needs its ports."""
    needed = {mon.host for mon in (*mons.missing, *mons.recreated)}
    return any(
        host.name in needed and mon.running and _is_leftover(mons, host, mon, fsid)
        for host, mon in facts.daemons(DaemonType.MON)
    )


def _is_leftover(mons: Mons, host: Host, mon: Daemon, fsid: Fsid | None) -> bool:
    """Return whether `mon` on `host` is left over from the past and must be removed.

    Return False if we cannot be sure. For example, the monmap lists mon.a, but its host is
    unknown. Then a mon.a on any host could be the real one.
    """
    known = (*mons.wanted, *mons.removed)
    if any(other.name == mon.id and other.host in (host.name, None) for other in known):
        return False
    # A mon of another cluster is not ours to remove.
    return not mon.fsid or mon.fsid == fsid
