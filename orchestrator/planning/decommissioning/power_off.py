"""Answers whether a host in maintenance may be switched off now."""

from collections.abc import Iterator

from orchestrator.model.daemons import roster
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.names import HostName
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.stored_requests.retirements import HostGoal
from orchestrator.model.view import View
from orchestrator.planning import budgets
from orchestrator.planning.moves.what_if import LossEvaluator
from orchestrator.shared.wording import join_limited


def missing_guard(spec: CephClusterSpec, facts: Facts, host: HostName) -> str:
    """Return which protection of the maintenance is not in force, or "" if all are."""
    cluster, request = facts.cluster, decommissioning.host_request(facts, host)
    if cluster is None or not facts.requests.are_known or "osd_flags" in cluster.unanswered:
        return "Ceph does not say whether its maintenance is in force"
    if request is None or request.goal is not HostGoal.MAINTENANCE:
        return "its maintenance has ended"
    if request.bucket and "noout" not in cluster.osd_flags.get(request.bucket, ()):
        return f"the CRUSH bucket {request.bucket} lacks noout, so Ceph would move its data"
    if not budgets.are_in_force(spec, facts):
        return "the PodDisruptionBudgets do not protect the other nodes yet"
    return ""


def dependents(view: View, cluster: Cluster, host: HostName) -> Iterator[str]:
    """Yield what would stop without the host, which may differ since its maintenance began."""
    evaluator = LossEvaluator(view, cluster)
    own_domains = [domain for domain in evaluator.representatives("host") if host in domain.hosts]
    outcome = evaluator.by_rules(own_domains)
    if not outcome.has_quorum:
        yield "the quorum needs it"
    if pools := join_limited(outcome.damage.may_stop):
        yield f"without it, these pools can stop: {pools}"
    if not view.platform.places_daemons:  # Kubernetes starts these daemons on another node
        yield from _services_without_spare(view, cluster, host)


def _services_without_spare(facts: Facts, cluster: Cluster, host: HostName) -> Iterator[str]:
    """Yield the filesystems, object stores and NFS services that other hosts could not serve."""
    in_maintenance = {request.host for request in decommissioning.maintenances(facts)}
    serving = [row for row in roster.rows(facts) if row.serves]
    local = [row for row in serving if row.host == host]
    remaining = [row for row in serving if row.host not in {host, *in_maintenance}]

    # A standby MDS takes over a rank of any filesystem.
    filesystems = cluster.filesystems or ()
    ranks = sum(max(filesystem.ranks, len(filesystem.active)) for filesystem in filesystems)
    local_mds = [row.name for row in local if row.type is DaemonType.MDS]
    if local_mds and sum(row.type is DaemonType.MDS for row in remaining) < ranks:
        yield f"CephFS needs {join_limited(local_mds)}, as no other MDS could take over"

    remaining_sets = {row.set_name for row in remaining}
    for row in local:
        if row.type in {DaemonType.RGW, DaemonType.NFS} and row.set_name not in remaining_sets:
            yield f"no other host serves the clients of {row.name}"
