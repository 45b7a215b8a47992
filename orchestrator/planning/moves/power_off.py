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
    # Simulate the loss of the host's failure domain, from the pools' CRUSH rules alone.
    own_domains = [domain for domain in evaluator.representatives("host") if host in domain.hosts]
    outcome = evaluator.estimate_from_rules(own_domains)
    if not outcome.has_quorum:
        yield "the quorum needs it"
    if pools := join_limited(outcome.damage.may_stop):
        yield f"without it, these pools can stop: {pools}"
    # Skip this in Kubernetes (`places_daemons`), which starts such daemons on another node.
    if not view.platform.places_daemons:
        yield from _services_without_spare(view, cluster, host)


def _services_without_spare(facts: Facts, cluster: Cluster, host: HostName) -> Iterator[str]:
    """Yield the filesystems, object stores and NFS services that other hosts could not serve."""
    hosts_in_maintenance = {request.host for request in decommissioning.maintenances(facts)}
    serving = [row for row in roster.rows(facts) if row.serves]  # a row describes one daemon
    local = [row for row in serving if row.host == host]
    remaining = [row for row in serving if row.host not in {host, *hosts_in_maintenance}]

    # A standby MDS takes over a rank of any filesystem.
    filesystems = cluster.filesystems or ()
    ranks = sum(max(filesystem.ranks, len(filesystem.active)) for filesystem in filesystems)
    local_mds = [row.name for row in local if row.type is DaemonType.MDS]
    if local_mds and sum(row.type is DaemonType.MDS for row in remaining) < ranks:
        yield f"CephFS needs {join_limited(local_mds)}, as no other MDS could take over"

    # A set is a group of redundant daemons, such as the gateways of one object store.
    remaining_sets = {row.set_name for row in remaining}
    for row in local:
        if row.type in {DaemonType.RGW, DaemonType.NFS} and row.set_name not in remaining_sets:
            yield f"no other host serves the clients of {row.name}"
