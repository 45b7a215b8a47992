"""Keeps each cluster's alert rules, probes and metrics of operations current, in its own thread.

No reconcile pass does this: alerts matter most while a pass takes long or fails.
"""

import threading
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

import yaml

from orchestrator.addons import alerts
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.object_changes import cluster_view
from orchestrator.controller.process.logs import log
from orchestrator.controller.process.metrics import Metrics
from orchestrator.model.formats.raw import Raw, text_at
from orchestrator.model.manifest import SpecError, parse_object
from orchestrator.model.spec import CephCluster
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.alerting import Alerting
from orchestrator.stores.kubernetes.clusters import is_being_deleted, uid_of
from orchestrator.stores.kubernetes.connection import Connection
from orchestrator.stores.kubernetes.identities import is_surplus

PAUSE_SECONDS = 20.0
"""The time between updates.

It is short, because a deleted object store must be removed from Prometheus' probe targets before
its alert has been pending for a minute.
"""
CEPH_RULES = Path("/etc/prometheus/ceph")
"""The folder of the package ceph-prometheus-alerts, in the operator's image."""


@cache
def read_ceph_groups(folder: Path) -> list[Raw]:
    """Return the groups of Ceph's own alert rules."""
    files = sorted(folder.glob("*.yml"))
    if not files:
        log.warning("Ceph's own alerts are missing in the operator's image", folder=str(folder))
    return [group for file in files for group in yaml.safe_load(file.read_bytes())["groups"]]


@dataclass(frozen=True, slots=True, kw_only=True)
class AlertingLoop:
    """Updates the alert rules, probes and operation metrics of all clusters periodically.

    `_cleared` has the uids of the clusters whose monitoring is off, and whose monitoring objects
    (such as the PrometheusRule) we have already deleted.
    """

    connection: Connection
    operator_namespace: str
    metrics: Metrics
    _cleared: set[str] = field(default_factory=set)

    def run(self, clusters: Callable[[], Iterable[ManagedCluster]], end: threading.Event) -> None:
        while not end.wait(PAUSE_SECONDS):
            for managed in clusters():
                try:
                    # A reconcile pass reports an invalid spec. The monitoring objects stay.
                    with suppress(SpecError):
                        self._update(managed)
                except StoreError as error:
                    log.warning("alerts are outdated", cluster=str(managed.key), why=str(error))
                except Exception:  # noqa: BLE001 - logged; the loop must go on
                    log.exception("the update of alerts broke", cluster=str(managed.key))

    def _update(self, managed: ManagedCluster) -> None:
        # `raw` is the CephCluster as the API server last sent it.
        raw = managed.source.latest
        if not raw or is_being_deleted(raw) or cluster_view(raw).do_not_reconcile:
            return
        if is_surplus(self.connection, managed.key.namespace, managed.uid):
            return
        cluster = parse_object(raw, source=f"CephCluster {managed.key}").cluster
        facts = managed.dependencies.cache.facts.get(managed.key)
        # Operations are unfinished work, such as a host's maintenance. None means unknown.
        now = managed.dependencies.now()
        if facts and (operations := alerts.open_operations(cluster, facts, now)) is not None:
            self.metrics.set_operations(managed.key, operations)
        # `raw` is from before the last status was written, so it may lack a new cluster's fsid.
        exists = bool(facts and facts.cluster) or bool(text_at(raw, "status", "ceph", "fsid"))
        if exists and not cluster.spec.external.enable:
            self._update_objects(cluster, raw)

    def _update_objects(self, cluster: CephCluster, raw: Raw) -> None:
        """Write the cluster's monitoring objects, or delete them once if monitoring is off."""
        alerting = Alerting(self.connection, raw)
        monitoring = cluster.spec.monitoring
        if monitoring.enabled and not monitoring.metrics_disabled:
            self._cleared.discard(uid_of(raw))
            if alerting.is_served():  # the CRDs of the Prometheus operator are installed
                operator_namespace = self.operator_namespace or cluster.key.namespace
                alerting.ensure(cluster, operator_namespace, read_ceph_groups(CEPH_RULES))
        elif uid_of(raw) not in self._cleared:
            if alerting.is_served():
                alerting.delete_all()
            self._cleared.add(uid_of(raw))
