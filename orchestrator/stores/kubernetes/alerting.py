"""Writes and deletes the Kubernetes objects that give a cluster alerts."""

from collections.abc import Sequence
from dataclasses import dataclass

from orchestrator.addons import alerting_objects
from orchestrator.addons.alerting_objects import CEPH_RULES, OPERATOR, OUR_RULES, PROBE
from orchestrator.model import ownership
from orchestrator.model.formats.raw import Raw, mapping_at
from orchestrator.model.spec import CephCluster
from orchestrator.planning.options import config_hashes
from orchestrator.shared.well_known import DO_NOT_RECONCILE, MON_ENDPOINTS
from orchestrator.stores.kubernetes.clusters import key_of, metadata, running_image, uid_of
from orchestrator.stores.kubernetes.connection import (
    CONFIG_MAP,
    DEPLOYMENT,
    SERVICE,
    SERVICE_MONITOR,
    Connection,
    Kind,
    Object,
)
from orchestrator.stores.kubernetes.external_metrics import has_wanted_values, is_ours

PROMETHEUS_RULE = Kind(SERVICE_MONITOR.api_version, "PrometheusRule")
# Each entry is (kind, name). `PROBE` names the objects of our probe exporter.
OBJECTS = (
    (PROMETHEUS_RULE, OUR_RULES),
    (PROMETHEUS_RULE, CEPH_RULES),
    (SERVICE_MONITOR, OPERATOR),
    (SERVICE_MONITOR, PROBE),
    (SERVICE, PROBE),
    (DEPLOYMENT, PROBE),
    (CONFIG_MAP, PROBE),
)
"""All of the objects. The rules are deleted first, so that they do not alert on the others."""
_RULES_OF_ROOK = "prometheus-ceph-rules"
"""The PrometheusRule in which Rook's chart and examples have Ceph's alerts."""
_HASH_ANNOTATION = "ceph-orchestrator/hash"
"""The annotation with a hash of the object as we wrote it.

We compare only the fields that we want, so without it we would not notice that one was dropped.
"""


@dataclass(frozen=True, slots=True)
class Alerting:
    """Manages the objects of one CephCluster, which is given as `raw`."""

    connection: Connection
    raw: Raw

    def is_served(self) -> bool:
        """Return whether the API server has the kinds of the Prometheus operator."""
        served = self.connection.served(SERVICE_MONITOR.api_version)
        return PROMETHEUS_RULE in served and SERVICE_MONITOR in served

    def ensure(
        self, cluster: CephCluster, operator_namespace: str, ceph_groups: Sequence[Raw]
    ) -> None:
        """Create or update the objects. `ceph_groups` are the groups of Ceph's own rules."""
        namespace = cluster.key.namespace
        daemon_labels = alerting_objects.DAEMON_LABELS
        deployments = self.connection.list(DEPLOYMENT, namespace, labels=daemon_labels)
        services = self.connection.list(SERVICE, namespace, labels=daemon_labels)
        mon_endpoints = self.connection.get(CONFIG_MAP, namespace, MON_ENDPOINTS)
        if self.connection.get(PROMETHEUS_RULE, namespace, _RULES_OF_ROOK):
            ceph_groups = ()  # Rook's PrometheusRule has Ceph's alerts, so we do not add them again
            self._delete(PROMETHEUS_RULE, CEPH_RULES)
        image = running_image(self.raw) or cluster.spec.ceph_version.image
        # The rules come first: they then report a pod that Kubernetes refuses.
        for body in (
            *alerting_objects.prometheus_rules(cluster, ceph_groups),
            *alerting_objects.service_monitors(cluster, operator_namespace),
            *alerting_objects.probe_objects(cluster, image, deployments, services, mon_endpoints),
        ):
            self._write(body)

    def delete_all(self) -> None:
        for kind, name in OBJECTS:
            self._delete(kind, name)

    def _write(self, body: Object) -> None:
        kind = Kind(body["apiVersion"], body["kind"])
        namespace = key_of(self.raw).namespace
        body["metadata"] |= {
            "namespace": namespace,
            "annotations": {_HASH_ANNOTATION: config_hashes.config_hash(body=body)},
            "ownerReferences": [ownership.reference(metadata(self.raw))],
        }
        live = self.connection.get(kind, namespace, body["metadata"]["name"])
        if live is None:
            self.connection.create(kind, body)
        elif not (
            has_wanted_values(live, body)
            or DO_NOT_RECONCILE in mapping_at(live, "metadata", "labels")
        ):
            body["metadata"]["resourceVersion"] = metadata(live)["resourceVersion"]
            self.connection.replace(kind, body)

    def _delete(self, kind: Kind, name: str) -> None:
        namespace = key_of(self.raw).namespace
        live = self.connection.get(kind, namespace, name)
        if live and is_ours(live, uid_of(self.raw)):
            self.connection.delete(kind, namespace, name)
