"""Reports on the orchestrator's own work to the probe exporters on the hosts with Prometheus.

The files stay there when the orchestrator stops, so that Prometheus sees them grow old.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta

from orchestrator.addons import alerts, monitoring, probe
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.model.facts import Facts
from orchestrator.model.names import HostName
from orchestrator.model.plan import Plan, Reason, Step
from orchestrator.model.spec import CephCluster
from orchestrator.reconcile.one_round import Dependencies

_PROGRESS_INTERVAL = timedelta(minutes=10)


def probe_hosts(facts: Facts) -> tuple[HostName, ...]:
    """Return the reachable hosts with a probe exporter."""
    return tuple(
        host.name
        for host in facts.hosts.values()
        if host.reachable and any(addon.name == monitoring.PROBE for addon in host.addons)
    )


def store(name: str, text: str, facts: Facts, dependencies: Dependencies) -> tuple[Reason, ...]:
    """Write NAME.prom on each reachable host with a probe exporter. Return a notice per failure."""
    hosts = probe_hosts(facts)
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


@contextmanager
def reporting_before_steps(cluster: CephCluster, dependencies: Dependencies) -> Iterator[None]:
    """Report operations while a run is under way, because one that fails or is killed cannot.

    A report costs a playbook, so mere progress is reported only now and then. A failure is
    ignored: the report at the end of the run gives the notice.
    """
    on_step = dependencies.on_step
    reported_kinds: set[str] = set()
    reported_at: datetime | None = None

    def report_and_go_on(plan: Plan, step: Step) -> None:
        nonlocal reported_kinds, reported_at
        facts, now = dependencies.cache.facts.get(cluster.key), dependencies.now()
        if facts and probe_hosts(facts):
            kinds = {labels["kind"] for labels in alerts.open_operations(cluster, facts, now) or ()}
            is_due = kinds and reported_at and now - reported_at >= _PROGRESS_INTERVAL
            if is_due or kinds != reported_kinds:
                store_operations(cluster, facts, dependencies)
                reported_kinds, reported_at = kinds, now
        on_step(plan, step)

    dependencies.on_step = report_and_go_on
    try:
        yield
    finally:
        dependencies.on_step = on_step


def labels_of(cluster: CephCluster) -> dict[str, str]:
    """Return the labels that name the cluster, as in the operator's metrics."""
    return {"namespace": cluster.key.namespace, "name": cluster.key.name}
