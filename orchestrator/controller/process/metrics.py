"""The operator's metrics for Prometheus."""

from collections.abc import Iterable, Mapping
from datetime import datetime
from functools import partial

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, generate_latest

from orchestrator import audit
from orchestrator.addons import alerts
from orchestrator.model import certificates
from orchestrator.model.applications.replication import Health
from orchestrator.model.names import ClusterKey

HEALTH = {"HEALTH_OK": 0, "HEALTH_WARN": 1, "HEALTH_ERR": 2}
"""Maps each health state to a number, as Ceph's own metric ceph_health_status does."""

PASS_BUCKETS = (0.5, 1, 2, 5, 10, 30, 60, 120, 300, 600, 1200, 3600)
CLUSTER_LABELS = ("namespace", "name")
REPLICATION_LABELS = (*CLUSTER_LABELS, "kind", "object", "subject")


class Metrics:
    """All metrics of the operator. They keep their values when the Manager is re-created."""

    def __init__(self) -> None:
        self.registry = CollectorRegistry()
        counter = partial(Counter, registry=self.registry)
        histogram = partial(Histogram, buckets=PASS_BUCKETS, registry=self.registry)
        gauge = partial(Gauge, registry=self.registry)
        self.passes = counter(
            "ceph_orchestrator_passes",
            "Reconcile passes that ended, by result",
            (*CLUSTER_LABELS, "result"),
        )
        self.pass_seconds = histogram(
            "ceph_orchestrator_pass_duration_seconds",
            "How long reconcile passes took",
            CLUSTER_LABELS,
        )
        self.phase_seconds = histogram(
            "ceph_orchestrator_phase_duration_seconds",
            "How long playbook runs took, by phase",
            (*CLUSTER_LABELS, "phase"),
        )
        self.failures = counter(
            "ceph_orchestrator_failures",
            "Playbook runs that failed, by phase",
            (*CLUSTER_LABELS, "phase"),
        )
        self.queue_depth = gauge(
            "ceph_orchestrator_queue_depth", "Clusters that are due and not yet at work"
        )
        self.at_work = gauge("ceph_orchestrator_passes_at_work", "Reconcile passes at work now")
        self.leader = gauge("ceph_orchestrator_leader", "Whether this process holds the Lease")
        self.health = gauge(
            "ceph_orchestrator_cluster_health_status",
            "Ceph's health: 0 HEALTH_OK, 1 HEALTH_WARN, 2 HEALTH_ERR",
            CLUSTER_LABELS,
        )
        self.ready = gauge(
            "ceph_orchestrator_cluster_up_to_date",
            "Whether the last pass found nothing left to do",
            CLUSTER_LABELS,
        )
        self.replication_health = gauge(
            "ceph_orchestrator_replication_health_status",
            "The health of a replicated pool, directory or zone: "
            "0 OK, 1 Syncing, 2 Unknown, 3 Stuck",
            REPLICATION_LABELS,
        )
        self.expiry = gauge(
            certificates.METRIC,
            "When the certificate of a Secret ends",
            (*CLUSTER_LABELS, "secret"),
        )
        self.findings = gauge(audit.METRIC, audit.METRIC_HELP, (*CLUSTER_LABELS, "code"))
        self.last_copy = gauge(
            "ceph_orchestrator_replication_last_copy_timestamp_seconds",
            "The copy has all that was written before this time",
            REPLICATION_LABELS,
        )
        self.last_good_pass = gauge(
            alerts.LAST_GOOD_PASS, alerts.HELP[alerts.LAST_GOOD_PASS], CLUSTER_LABELS
        )
        self.pass_interval = gauge(
            alerts.PASS_INTERVAL, alerts.HELP[alerts.PASS_INTERVAL], CLUSTER_LABELS
        )
        self.backup_succeeded = gauge(
            alerts.BACKUP_SUCCEEDED, alerts.HELP[alerts.BACKUP_SUCCEEDED], CLUSTER_LABELS
        )
        self.operations = gauge(
            alerts.OPERATION_OPEN,
            alerts.HELP[alerts.OPERATION_OPEN],
            (*CLUSTER_LABELS, "kind", "subject", "progress"),
        )

    def text(self) -> bytes:
        """Return all metrics in the text format of Prometheus."""
        return generate_latest(self.registry)

    def set_health(self, key: ClusterKey, health: str) -> None:
        """Set the cluster's health gauge from a value such as HEALTH_OK. Ignore unknown values."""
        if health in HEALTH:
            self.health.labels(key.namespace, key.name).set(HEALTH[health])

    def set_replication(self, key: ClusterKey, entries: Iterable[Mapping[str, str]]) -> None:
        """Replace the cluster's gauges of replication with the entries of `status.replication`."""
        for gauge in (self.replication_health, self.last_copy):
            gauge.remove_by_labels({"namespace": key.namespace, "name": key.name})
        for entry in entries:
            labels = (key.namespace, key.name, entry["kind"], entry["name"], entry["subject"])
            self.replication_health.labels(*labels).set(Health(entry["health"]).rank)
            if stamp := entry.get("lastCopy"):
                self.last_copy.labels(*labels).set(datetime.fromisoformat(stamp).timestamp())

    def set_certificate_expiries(
        self, key: ClusterKey, entries: Iterable[Mapping[str, str]]
    ) -> None:
        self.expiry.remove_by_labels({"namespace": key.namespace, "name": key.name})
        for entry in entries:
            end = datetime.fromisoformat(entry["expires"]).timestamp()
            self.expiry.labels(key.namespace, key.name, entry["secret"]).set(end)

    def set_audit_findings(self, key: ClusterKey, severities: Mapping[str, int]) -> None:
        self.findings.remove_by_labels({"namespace": key.namespace, "name": key.name})
        for code, severity in severities.items():
            self.findings.labels(key.namespace, key.name, code).set(severity)

    def set_operations(self, key: ClusterKey, operations: Iterable[Mapping[str, str]]) -> None:
        """Replace the cluster's gauges of unfinished operations. Each operation is a set of labels.

        The new series are set before the obsolete ones are removed. If a scrape missed a series
        that still applies, the `for` period of its alert would start again.
        """
        cluster = {"namespace": key.namespace, "name": key.name}
        wanted = [{**cluster, **operation} for operation in operations]
        for labels in wanted:
            self.operations.labels(**labels).set(1)
        for family in self.operations.collect():
            for sample in family.samples:
                is_of_cluster = cluster.items() <= sample.labels.items()
                if is_of_cluster and sample.labels not in wanted:
                    self.operations.remove_by_labels(sample.labels)

    def forget(self, key: ClusterKey) -> None:
        """Remove the gauges of a cluster that we no longer manage. Its counters stay."""
        for gauge in (
            self.health,
            self.ready,
            self.expiry,
            self.findings,
            self.replication_health,
            self.last_copy,
            self.last_good_pass,
            self.pass_interval,
            self.backup_succeeded,
            self.operations,
        ):
            gauge.remove_by_labels({"namespace": key.namespace, "name": key.name})
