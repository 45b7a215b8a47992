"""Removes mons from the cluster.

First a mon is removed from the monmap. Then its daemon is stopped, and its data folder
is renamed.

We keep the data, because it has the maps and keys of the whole cluster. These allow a
recovery if all other mons are lost. A new mon never gets the old folder or the old id.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.plan import (
    AbsentStep,
    Action,
    Change,
    PlacedMon,
    Remains,
    RemovedDaemon,
)
from orchestrator.model.subjects import Subject
from orchestrator.planning.mons.mon_places import Mons
from orchestrator.planning.mons.monmap_order import Remove


def step(
    facts: Facts, fsid: Fsid | None, mons: Mons, move: Remove, admin_host: HostName
) -> AbsentStep:
    """Return the step that removes one mon from the monmap, and then stops its daemon.

    The daemon is stopped only if its host answers.
    """
    mon = move.mon
    host = facts.hosts.get(mon.host) if mon.host else None
    here = host is not None and host.reachable and _has_mon(host, mon)
    return AbsentStep(
        changes=(_change(mon.name, mon.host, move.reason),),
        fsid=fsid,
        mons=mons.wanted,
        admin_host=admin_host,
        daemons=(_removal_keeping_data(mon.name, host.name),) if host and here else (),
        unmapped=(mon.name,),
    )


def _has_mon(host: Host, mon: PlacedMon) -> bool:
    return any(one.id == mon.name for one in host.daemons_of(DaemonType.MON))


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
    found = [
        (host, mon)
        for host, mon in facts.daemons(DaemonType.MON)
        if host.reachable and _is_leftover(mons, host, mon, fsid)
    ]
    if found:
        yield AbsentStep(
            changes=tuple(
                _change(mon.id, host.name, "the monmap has no such mon here") for host, mon in found
            ),
            fsid=fsid,
            mons=mons.wanted,
            admin_host=admin_host,
            daemons=tuple(_removal_keeping_data(mon.id, host.name) for host, mon in found),
            unmapped=tuple(mon.id for _, mon in found if mon.id not in members),
        )


def _is_leftover(mons: Mons, host: Host, mon: Daemon, fsid: Fsid | None) -> bool:
    """Return whether `mon` on `host` is left over from the past and must be removed.

    Return False if we cannot be sure. For example, the monmap lists mon.a, but its host is
    unknown. Then a mon.a on any host could be the real one.
    """
    known = (*mons.wanted, *mons.removed)
    if any(one.name == mon.id and one.host in (host.name, None) for one in known):
        return False
    return not mon.fsid or mon.fsid == fsid


def _removal_keeping_data(name: str, host: HostName) -> RemovedDaemon:
    return RemovedDaemon(type=DaemonType.MON, id=name, host=host, data=Remains.ASIDE)


def _change(name: str, host: HostName | None, reason: str) -> Change:
    subject = Subject(DaemonType.MON, name)
    return Change(action=Action.REMOVE, subject=subject, host=host, reason=reason)
