"""Finds what would stop if a host in maintenance were switched off now."""

from collections.abc import Iterator

from orchestrator.model.daemons import roster
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.names import HostName
from orchestrator.model.view import View
from orchestrator.planning.moves.what_if import LossEvaluator
from orchestrator.shared.wording import join_limited


def dependents(view: View, cluster: Cluster, host: HostName) -> Iterator[str]:
    """Yield a text for each thing that would stop without the host.

    The cluster may have changed since the maintenance began, so this is checked again.
    """
    evaluator = LossEvaluator(view, cluster)
    # Other hosts in maintenance may go off at any moment too.
    gone = {host, *(request.host for request in decommissioning.maintenances(view))}
    # Simulate the loss of the hosts' CRUSH buckets, from the pools' CRUSH rules alone.
    buckets = [domain for domain in evaluator.representatives("host") if gone & {*domain.hosts}]
    outcome = evaluator.estimate_from_rules(buckets)
    if not outcome.has_quorum:
        yield "the quorum needs it"
    if pools := join_limited(outcome.damage.may_stop):
        yield f"without it, these pools can stop: {pools}"
    if not view.platform.places_daemons:  # Kubernetes starts such daemons on another node
        yield from _services_without_spare(view, cluster, host)


def _services_without_spare(facts: Facts, cluster: Cluster, host: HostName) -> Iterator[str]:
    """Yield the filesystems, object stores and NFS services that other hosts could not serve."""
    hosts_in_maintenance = {request.host for request in decommissioning.maintenances(facts)}
    proxies = (addon for addon in roster.addons(facts) if addon.type == "haproxy")
    serving = [
        daemon for daemon in (*roster.rows(facts), *proxies) if roster.serves_clients(daemon, facts)
    ]
    on_this_host = [daemon for daemon in serving if daemon.host == host]
    on_other_hosts = [
        daemon for daemon in serving if daemon.host not in {host, *hosts_in_maintenance}
    ]

    # A standby MDS takes over a rank of any filesystem.
    filesystems = cluster.filesystems or ()
    ranks = sum(max(filesystem.ranks, len(filesystem.active)) for filesystem in filesystems)
    local_mds = [daemon.name for daemon in on_this_host if daemon.type is DaemonType.MDS]
    if local_mds and sum(daemon.type is DaemonType.MDS for daemon in on_other_hosts) < ranks:
        yield f"CephFS needs {join_limited(local_mds)}, as no other MDS could take over"

    if DaemonType.MGR in {daemon.type for daemon in on_this_host} and not any(
        daemon.type is DaemonType.MGR for daemon in on_other_hosts
    ):
        yield "it has the only mgr that runs, without which there are no metrics"

    for daemon in on_this_host:
        has_clients = daemon.type in {DaemonType.RGW, DaemonType.NFS, "haproxy"}
        if has_clients and not roster.spares(daemon, on_other_hosts, facts):
            yield f"no other host serves the clients of {daemon.name}"
