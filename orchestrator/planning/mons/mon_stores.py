"""Reports mons that cannot open their data, and creates them again if that is safe.

The cause is damaged data or a full disk. A mon is created again only if its data is
damaged and the other mons have a quorum. The damaged data is moved aside, never deleted.
The new mon then copies all data from the other mons.

One broken mon does not stop the rest of the plan, because the other mons still work.

In the facts, `mon.store` is empty for a healthy store, and otherwise says why it is unusable.
"""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model.facts import Daemon, DaemonType, Facts, Store
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import AbsentStep, DataPolicy, Reason
from orchestrator.model.view import View
from orchestrator.planning.daemons import daemon_removal
from orchestrator.planning.mons.mon_places import Mons

STARTING_SECONDS = 30.0


def is_starting(mon: Daemon) -> bool:
    """Return whether the mon's process has just started and does not answer yet.

    The mon might be in a crash loop, because systemd keeps restarting a mon with damaged data.
    We cannot tell yet, because the data cannot be checked while the mon starts.
    """
    return bool(mon.problem) and 0 <= mon.running_seconds < STARTING_SECONDS


def without_damaged_mons(view: View) -> View:
    """Return the view as it will be after damaged mon data is moved aside.

    The other planning rules then see that these mons have no data, and create them again.
    """
    if not any(_needs_recreation(view, mon) for _, mon in view.daemons(DaemonType.MON)):
        return view
    hosts = {}
    for name, host in view.hosts.items():
        undamaged = tuple(daemon for daemon in host.daemons if not _needs_recreation(view, daemon))
        hosts[name] = replace(host, daemons=undamaged)
    cluster = replace(view.cluster, quorum_names=_real_quorum(view)) if view.cluster else None
    return replace(view.with_hosts(hosts), cluster=cluster)


def _needs_recreation(facts: Facts, mon: Daemon) -> bool:
    """Return whether the mon must be created again, because its data is damaged.

    This is done only if the mon is in the monmap and the other mons have a quorum.
    """
    if facts.cluster is None or mon.store is not Store.BROKEN:
        return False
    members = {member.name for member in facts.cluster.mons}
    quorum = set(_real_quorum(facts))
    return mon.id in members - quorum and 2 * len(quorum) > len(members)


def _real_quorum(facts: Facts) -> tuple[str, ...]:
    """Return the names of the mons that are really in quorum.

    After a mon has stopped, Ceph still lists it in the quorum for some seconds. So we drop mons
    that are still starting, and mons that fail to open their data.
    """
    mons = [mon for _, mon in facts.daemons(DaemonType.MON)]
    stopped = {mon.id for mon in mons if mon.store or is_starting(mon)}
    working = {mon.id for mon in mons if not (mon.store or is_starting(mon))}
    # A mon can be in both sets, because another host may have a leftover mon of the same name.
    listed = facts.cluster.quorum_names if facts.cluster else ()
    return tuple(name for name in listed if name not in stopped - working)


def steps(
    facts: Facts, fsid: Fsid | None, mons: Mons, admin_host: HostName
) -> Iterator[AbsentStep]:
    """Yield one step that moves damaged data of mons aside.

    Later steps create these mons again.
    """
    damaged = [
        (host, mon) for host, mon in facts.daemons(DaemonType.MON) if _needs_recreation(facts, mon)
    ]
    if damaged:
        removals = [(host, mon, f"its data is put aside: {mon.problem}") for host, mon in damaged]
        yield daemon_removal.step(
            Phase.MONS, removals, DataPolicy.ASIDE, fsid, mons.wanted, admin_host
        )


def store_problem_reasons(facts: Facts) -> Iterator[Reason]:
    """Report mons that cannot start or do not answer, each with the cause."""
    quorum = _real_quorum(facts)
    for host, mon in facts.daemons(DaemonType.MON):
        if not mon.problem or mon.id in quorum or _needs_recreation(facts, mon):
            continue
        if mon.store:
            text = f"{mon.name} cannot start: {mon.problem}"
            if quorum:
                text += ". All other work continues"
            yield Reason(code="MonStoreUnusable", host=host.name, message=text)
        else:
            text = f"{mon.name} does not answer yet: {mon.problem}"
            yield Reason(code="MonSilent", host=host.name, message=text, transient=True)
