"""Leaves out hosts that belong to another cluster, so that work on our cluster can continue.

We do this only when we are sure which cluster is ours. Either of these is enough:

- Our mons have a quorum.
- Our fsid is stored, and all daemons of the other cluster are stopped.

If we are not sure, identity.py refuses all changes.
"""

from collections.abc import Mapping, Sequence

from orchestrator.model.facts import Facts, Host
from orchestrator.model.names import NO_FSID, Fsid, HostName
from orchestrator.model.plan import Reason
from orchestrator.model.view import View
from orchestrator.planning.identity import other_clusters
from orchestrator.planning.identity.identity import FsidSighting, format_locations, fsids_on_host

SightingsByHost = Mapping[HostName, Sequence[FsidSighting]]
"""For each host, the fsids of other clusters, each with the place where it was found."""


def exclude(view: View) -> tuple[View, tuple[Reason, ...]]:
    """Return the view in which hosts of other clusters are unreachable, and a reason for each."""
    our_fsid = _our_fsid(view)
    foreign = _foreign_fsids_by_host(view, our_fsid) if our_fsid else {}
    # `view.cluster` is None if our mons have no quorum.
    if view.cluster is None and _has_running_daemon(foreign):
        return view, ()
    reasons = {name: _reason(name, our_fsid, sightings) for name, sightings in foreign.items()}
    if view.cluster is not None:
        reasons |= _hosts_of_other_tools(view, our_fsid)
    if not reasons:
        return view, ()
    hosts = {
        name: _mark_unreachable(host) if name in reasons else host
        for name, host in view.hosts.items()
    }
    return view.with_hosts(hosts), tuple(reasons.values())


def _hosts_of_other_tools(facts: Facts, our_fsid: Fsid) -> dict[HostName, Reason]:
    """Return the hosts on which another tool runs daemons of our cluster, each with a reason.

    We place no new mon on these hosts, because it would be in conflict with these daemons.
    """
    reasons = {}
    for host in facts.hosts.values():
        if other := other_clusters.find_other_manager(host, our_fsid):
            reasons[host.name] = other_clusters.other_manager_reason(host, other)
    return reasons


def _our_fsid(facts: Facts) -> Fsid:
    """Return the fsid of our cluster if it is certain, else empty."""
    reported = facts.cluster.fsid if facts.cluster else NO_FSID
    stored = facts.identity.fsid if facts.identity else NO_FSID
    if reported and stored and reported != stored:
        return NO_FSID
    return reported or stored


def _foreign_fsids_by_host(facts: Facts, our_fsid: Fsid) -> SightingsByHost:
    sightings_by_host = {
        host.name: tuple(sighting for sighting in fsids_on_host(host) if sighting.fsid != our_fsid)
        for host in facts.hosts.values()
    }
    return {name: sightings for name, sightings in sightings_by_host.items() if sightings}


def _has_running_daemon(sightings_by_host: SightingsByHost) -> bool:
    return any(sighting.alive for sightings in sightings_by_host.values() for sighting in sightings)


def _mark_unreachable(host: Host) -> Host:
    return Host(
        name=host.name, groups=host.groups, reachable=False, error="holds another Ceph cluster"
    )


def _reason(name: HostName, our_fsid: Fsid, sightings: Sequence[FsidSighting]) -> Reason:
    other_fsids = ", ".join(dict.fromkeys(sighting.fsid for sighting in sightings))
    places = format_locations([sighting.where for sighting in sightings])
    return Reason(
        code="FsidMismatch",
        host=name,
        message=f"holds the Ceph cluster {other_fsids} ({places}) "
        f"and this cluster is {our_fsid}; nothing "
        "was changed on this host. Remove those remains if nobody needs them, or leave the host "
        "out of the inventory",
    )
