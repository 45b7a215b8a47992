"""Finds out whether a lost mon is replaced now, once an upgrade has passed the mons.

Its replacement needs the new packages, which the other hosts may lack. So we plan the mons as if
every host had its packages, and see what that plan would do.
"""

from collections.abc import Mapping, Sequence
from enum import Enum, auto

from orchestrator.model.daemons import supervisor
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import DaemonType
from orchestrator.model.names import HostName
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.hosts import host_names
from orchestrator.planning.mons import mon_members, mon_places


class Failover(Enum):
    """The state of the failover of a mon that is out of quorum."""

    NOT_YET = auto()  # the mons stay as they are for now
    DUE = auto()  # a new mon takes its place


def mons_are_upgraded(view: View) -> bool:
    """Return whether an upgrade is in progress, and no mon is left at the old version."""
    parts = view.upgrade.parts if view.upgrade else ()
    return any(part.type is DaemonType.MON and not part.left for part in parts)


def failover(
    spec: CephClusterSpec, view: View, programs: Mapping[HostName, Sequence[str]]
) -> Failover | None:
    """Return the state of the failover. `programs` has what we may install on each host.

    Return None if no upgraded mon is out of quorum, or if the plan for the mons is blocked or adds
    a mon for another reason.
    """
    cluster = view.cluster
    if not (cluster and mons_are_upgraded(view)) or len(cluster.quorum_names) >= len(cluster.mons):
        return None
    with_packages = view.with_hosts(
        {
            name: supervisor.with_programs(host, *programs.get(name, ()))
            for name, host in view.hosts.items()
            # The planner of the mons does not wait for a drained host either.
            if host.reachable or not decommissioning.is_drained(view, name)
        }
    )
    spec = host_names.resolve_in_spec(spec, view)
    mons = mon_places.locate_in_existing_cluster(spec, with_packages)
    # With too few hosts for `spec.mon.count`, a lost mon stays in the monmap beside the new one.
    kept = (mon for mon in mons.existing if not mon_members.can_be_repaired(view, mon))
    if mons.missing and any(mon.name not in cluster.quorum_names for mon in (*mons.removed, *kept)):
        return Failover.DUE
    return None if mons.missing or mons.blocked else Failover.NOT_YET
