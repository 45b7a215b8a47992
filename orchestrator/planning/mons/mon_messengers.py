"""Handles mons that do not use messenger v2 yet, as in clusters created before Ceph 14.

If ceph.conf has a v2 address, clients try that address first. If the mon does not listen
there, the clients wait without success. So ceph.conf gets the v2 addresses only after
all mons use them.
"""

from collections.abc import Sequence
from dataclasses import replace

from orchestrator.model.facts import Facts
from orchestrator.model.mons import endpoints
from orchestrator.model.plan import Action, Change, PlacedMon
from orchestrator.planning.daemons.daemon_repair import CONF


def with_present_ports(facts: Facts, mons: Sequence[PlacedMon]) -> tuple[PlacedMon, ...]:
    """Return the mons, each with the ports that clients can use now.

    This matters for a mon that will get a msgr2 port, but does not listen on it yet. The
    field `PlacedMon.current_ports` then holds the mon's current ports.
    """
    members = facts.cluster.mons if facts.cluster else ()
    v1_only = {}
    for member in members:
        _, ports = endpoints.parse_ip_and_ports(member.addrs)
        if member.addrs and not ports.v2:
            v1_only[member.name] = ports
    return tuple(
        replace(mon, current_ports=v1_only[mon.name])
        if mon.name in v1_only and mon.ports.v2
        else mon
        for mon in mons
    )


def deferred_ceph_conf_changes(mons: Sequence[PlacedMon]) -> list[tuple[Change, PlacedMon]]:
    """Return the changes that will add v2 addresses to ceph.conf, once all mons use v2.

    There is one change for each mon host. The result is empty if all mons use v2 already.
    """
    names = ", ".join(f"mon.{mon.name}" for mon in mons if mon.current_ports)
    if not names:
        return []
    first_mon_by_host = {mon.host: mon for mon in reversed(mons) if mon.host}
    return [
        (Change(action=Action.REPAIR, subject=CONF, host=host, reason=f"v2 of {names}"), mon)
        for host, mon in reversed(first_mon_by_host.items())
    ]
