"""Leaves out hosts that belong to another cluster, so that work on our cluster can continue.

We do this only when we are sure which cluster is ours. Either of these is enough:

- Our mons have a quorum.
- Our fsid is stored, and all daemons of the other cluster are stopped.

If we are not sure, identity.py refuses all changes.
"""

from collections.abc import Mapping, Sequence

from orchestrator.model.facts import Facts, Host
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.plan import Reason
from orchestrator.model.view import View
from orchestrator.planning.identity import other_clusters
from orchestrator.planning.identity.identity import Claim, format_locations, fsids_on_host

Foreign = Mapping[HostName, Sequence[Claim]]


def exclude(view: View) -> tuple[View, tuple[Reason, ...]]:
    """Return the view in which hosts of other clusters are unreachable, and a reason for each."""
    ours = _our_fsid(view)
    found = _foreign_fsids_by_host(view, ours) if ours else {}
    if view.cluster is None and _has_running_daemon(found):
        return view, ()
    reasons = {name: _reason(name, ours, claims) for name, claims in found.items()}
    if view.cluster is not None:
        reasons |= _hosts_of_other_tools(view, ours)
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
    return {
        host.name: other_clusters.other_manager_reason(host, other)
        for host in facts.hosts.values()
        if (other := other_clusters.find_other_manager(host, our_fsid))
    }


def _our_fsid(facts: Facts) -> Fsid:
    """Return the fsid of our cluster if it is certain, else empty."""
    seen = facts.cluster.fsid if facts.cluster else Fsid("")
    stored = facts.identity.fsid if facts.identity else Fsid("")
    return Fsid("") if seen and stored and seen != stored else seen or stored


def _foreign_fsids_by_host(facts: Facts, our_fsid: Fsid) -> Foreign:
    claims = {
        host.name: tuple(claim for claim in fsids_on_host(host) if claim.fsid != our_fsid)
        for host in facts.hosts.values()
    }
    return {name: found for name, found in claims.items() if found}


def _has_running_daemon(claims_by_host: Foreign) -> bool:
    return any(claim.alive for claims in claims_by_host.values() for claim in claims)


def _mark_unreachable(host: Host) -> Host:
    return Host(
        name=host.name, groups=host.groups, reachable=False, error="holds another Ceph cluster"
    )


def _reason(name: HostName, our_fsid: Fsid, claims: Sequence[Claim]) -> Reason:
    theirs = ", ".join(dict.fromkeys(claim.fsid for claim in claims))
    places = format_locations([claim.where for claim in claims])
    return Reason(
        code="FsidMismatch",
        host=name,
        message=f"holds the Ceph cluster {theirs} ({places}) "
        f"and this cluster is {our_fsid}; nothing "
        "was changed on this host. Remove those remains if nobody needs them, or leave the host "
        "out of the inventory",
    )
