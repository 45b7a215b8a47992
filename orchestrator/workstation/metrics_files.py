"""Reports on the orchestrator's own work to the probe exporters on the hosts with Prometheus.

The files stay there when the orchestrator stops, so that Prometheus sees them grow old.
"""

from orchestrator.addons import alerts, monitoring, probe
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephCluster
from orchestrator.reconcile.one_round import Dependencies


def store(name: str, text: str, facts: Facts, dependencies: Dependencies) -> tuple[Reason, ...]:
    """Write NAME.prom on each reachable host with a probe exporter. Return a notice per failure."""
    hosts = tuple(
        host.name
        for host in facts.hosts.values()
        if host.reachable and any(addon.name == monitoring.PROBE for addon in host.addons)
    )
    if not hosts:
        return ()
    variables = Variables(
        playbook="metrics.yml",
        targets=hosts,
        hosts={host: {} for host in hosts},
        extra={"metrics_file": f"{probe.REPORTS}/{name}.prom", "metrics_text": text},
    )
    return tuple(
        Reason(code="MetricsOutdated", message=f"Prometheus was not told of this run: {failure}")
        for failure in dependencies.ansible.apply(variables, check=False).failures
    )


def store_operations(
    cluster: CephCluster, facts: Facts, dependencies: Dependencies
) -> tuple[Reason, ...]:
    """Report the open operations. If they are unknown, the earlier report stays."""
    operations = alerts.open_operations(cluster, facts, dependencies.now())
    if operations is None:
        return ()
    samples = (({**labels_of(cluster), **operation}, 1) for operation in operations)
    return store(
        "operations", alerts.gauge_text(alerts.OPERATION_OPEN, samples), facts, dependencies
    )


def labels_of(cluster: CephCluster) -> dict[str, str]:
    """Return the labels that name the cluster, as in the operator's metrics."""
    return {"namespace": cluster.key.namespace, "name": cluster.key.name}
