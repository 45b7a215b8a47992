"""Runs a node's services, such as the crash collector, as Deployments with Rook's names.

Also removes these services.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_service
short_description: Run services beside Ceph's daemons in Kubernetes
version_added: 0.1.0
extends_documentation_fragment: [ceph_orchestrator.ceph.kubernetes, ceph_orchestrator.ceph.changing]
description:
  - For a node, writes the Deployment of Ceph's crash collector or of its metrics exporter, and the
    Service of all exporters. Deletes such Deployments of nodes that no longer exist.
  - For the namespace, writes the mons' addresses for CSI drivers, the disruption budgets of OSDs
    and mons, the ServiceMonitors for Prometheus, or the CronJob that removes old crash reports.
  - The CephCluster has all settings for these objects, except for the disruption budgets.
  - A Deployment with the label or annotation C(ceph.rook.io/do-not-reconcile) is left alone.
options:
  node:
    description: The node, by the label C(kubernetes.io/hostname).
    type: str
    required: true
  services:
    description:
      - The services, as the module M(ceph_orchestrator.ceph.ceph_systemd_service) documents them.
        Only C(name), C(state) and C(record) are used here. The service C(budgets) also needs the
        wanted budgets in C(about).
    type: list
    elements: dict
    required: true
attributes:
  diff_mode:
    description: Names the fields that would change.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Collect crashes
  ceph_orchestrator.ceph.ceph_kubernetes_service:
    cluster: "{{ daemon_cluster }}"
    node: node-1
    services: [{name: crash}]
"""

RETURN = r"""
actions:
  description: What was done, in order.
  returned: always
  type: list
  elements: str
  sample: [create Deployment rook-ceph-crashcollector-node-1]
"""


from datetime import datetime, timezone
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import budgets as kubernetes_budgets
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes import desired as kubernetes_desired
from ..module_utils.kubernetes import identity as kubernetes_identity
from ..module_utils.kubernetes import monitors as kubernetes_monitors
from ..module_utils.kubernetes.clients import csi as kubernetes_csi
from ..module_utils.kubernetes.clients import csi_objects as kubernetes_csi_objects
from ..module_utils.kubernetes.clients import slices as kubernetes_slices
from ..module_utils.kubernetes.pods import pruner as kubernetes_pruner
from ..module_utils.kubernetes.pods import services as kubernetes_services
from ..module_utils.kubernetes.startup import next_pod
from ..module_utils.kubernetes.updates import adoption as kubernetes_adoption
from ..module_utils.kubernetes.updates import drift as kubernetes_drift
from ..module_utils.kubernetes.updates import privileges
from ..module_utils.shared.well_known import MON_ENDPOINTS, PDB_STATE

if TYPE_CHECKING:
    from collections.abc import Mapping


class ServiceReconciler:
    """Creates, updates and removes one node's helper services, such as the crash collector.

    Some services exist once per namespace: the mon addresses for CSI, the PodDisruptionBudgets,
    the ServiceMonitors (`monitors`), and the CronJob that prunes crash reports.

    A `record` is the hash of a service's settings, which is stored in an annotation.
    `changed_fields` maps each object that is written to a summary of the fields that change.
    `api.newest(kind)` is the newest API version that the server has for a kind.
    """

    def __init__(self, parameters: Mapping[str, Any], *, check: bool) -> None:
        self._check = check
        self._node = str(parameters["node"])
        self._cluster = kubernetes_cluster.parse(parameters["cluster"])
        self._api = kubernetes_api.Api(self._cluster.namespace)
        self.actions: list[str] = []
        self.changed_fields: dict[str, str] = {}

    def present(self, service: Mapping[str, Any]) -> None:
        name = str(service["name"])
        record = str(service.get("record") or "")
        if name == kubernetes_csi.NAME:
            self._publish_mon_addresses(record)
            return
        if name == kubernetes_budgets.NAME:
            # `about` describes the wanted budgets.
            self._ensure_osd_budgets(service.get("about") or {}, record)
            return
        if name == kubernetes_monitors.NAME:
            for monitor in kubernetes_monitors.monitors(self._cluster, record):
                self._ensure_object(monitor)
            return
        if name == kubernetes_pruner.NAME:
            version = self._api.newest(kubernetes_cluster.CRON_JOB)
            self._ensure_object(kubernetes_pruner.cron_job(self._cluster, version, record))
            return
        self._ensure_node_service(name, record)

    def _ensure_node_service(self, name: str, record: str) -> None:
        deployment = kubernetes_services.deployment(self._cluster, name, self._node, record)
        existing = self._api.get("Deployment", deployment["metadata"]["name"])
        deployment = kubernetes_adoption.adopt_node_service(existing, deployment, f"ceph-{name}")
        deployment = privileges.with_privileges_if_needed(self._cluster, existing, deployment)
        for wanted in (deployment, *kubernetes_services.services(self._cluster, name)):
            self._ensure_object(wanted)
        self._delete_orphans(name)

    def _delete_orphans(self, name: str) -> None:
        """Delete the service's Deployments on nodes that no longer exist."""
        names = kubernetes_services.deployments_by_node(name, self._deployments(name))
        existing_nodes = set(self._api.nodes(self._cluster.hostname_label))
        if self._node not in existing_nodes:
            return  # the caller names nodes by another label, so all of them would seem deleted
        for node in sorted(names.keys() - existing_nodes):
            self._delete_object("Deployment", names[node])

    def _publish_mon_addresses(self, record: str) -> None:
        """Publish the mon addresses in the EndpointSlices, the CSI resources and the CSI ConfigMap.

        The ConfigMap is written last, because its `record` annotation marks the work as done. So
        after an interruption, the next run repeats the work.
        """
        stored = self._api.get("ConfigMap", MON_ENDPOINTS) or {}
        mons = kubernetes_identity.parse_mon_map(stored.get("data"))
        version = self._api.newest(kubernetes_slices.KIND)
        wanted = kubernetes_slices.slices(self._cluster, mons, version)
        for body in wanted:
            self._ensure_object(body)
        for name in set(kubernetes_slices.names()) - {body["metadata"]["name"] for body in wanted}:
            self._delete_object(kubernetes_slices.KIND, name)
        endpoints = kubernetes_identity.mon_endpoints(mons)
        self.actions += kubernetes_csi_objects.write(
            self._api, self._cluster, endpoints, check=self._check
        )
        existing = self._api.get("ConfigMap", kubernetes_csi.CONFIG)
        self._ensure_object(kubernetes_csi.config_map(self._cluster, endpoints, record, existing))

    def _ensure_osd_budgets(self, drain_settings: Mapping[str, Any], record: str) -> None:
        """Write the PodDisruptionBudgets of OSDs and mons, then delete the obsolete ones.

        The drain state ConfigMap is written last, because its `record` annotation marks the work as
        done. So after an interruption, the next run repeats the work.
        """
        version = self._api.newest(kubernetes_cluster.BUDGET)
        wanted = kubernetes_budgets.budgets(self._cluster, version, drain_settings)
        mons_in_maintenance = drain_settings.get("mons_away") or ()
        for budget in (
            *wanted,
            *kubernetes_desired.budgets(self._cluster, {"mon"}, version, mons_in_maintenance),
        ):
            self._ensure_object(budget)
        self._delete_osd_budgets({budget["metadata"]["name"] for budget in wanted})
        existing = self._api.get("ConfigMap", PDB_STATE)
        now = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")
        self._ensure_object(
            kubernetes_budgets.drain_config_map(
                self._cluster, drain_settings, record, existing, now
            )
        )

    def _delete_osd_budgets(self, names_to_keep: set[str]) -> None:
        budgets = self._api.list(
            kubernetes_cluster.BUDGET, f"rook_cluster={self._cluster.namespace}"
        )
        names = {budget["metadata"]["name"] for budget in budgets}
        for name in sorted(filter(kubernetes_budgets.is_osd_budget, names - names_to_keep)):
            self._delete_object(kubernetes_cluster.BUDGET, name)

    def _ensure_object(self, wanted: dict[str, Any]) -> None:
        kind, name = wanted["kind"], wanted["metadata"]["name"]
        existing = self._api.get(kind, name)
        if kubernetes_cluster.has_do_not_reconcile(existing):
            return
        differing = (
            kubernetes_drift.paths_to_update(existing, wanted) if existing else ["all of it"]
        )
        if not differing:
            return
        self.changed_fields[name] = kubernetes_drift.summarize_paths(differing)
        self.actions.append(f"{'change' if existing else 'create'} {kind} {name}")
        if not self._check:
            # This raises an error if a running pod would be replaced by one that cannot start.
            next_pod.require_update(self._api, existing, wanted)
            self._api.ensure(wanted, keep=_IMMUTABLE_FIELDS.get(kind, ()))

    def absent(self, name: str) -> None:
        """Remove a helper, such as the metrics exporter, from this node.

        1. Delete this node's Deployment.
        2. If that was the helper's last Deployment, also delete the Kubernetes Service.

        The order matters, because nodes are handled in parallel. If two nodes checked before they
        deleted, each would still see the other's Deployment. Then the Service would stay forever.
        """
        if name == kubernetes_budgets.NAME:
            self._delete_osd_budgets(names_to_keep=set())
            for budget in (kubernetes_budgets.OF_MONS, kubernetes_budgets.OF_MGRS):
                existing = self._api.get(kubernetes_cluster.BUDGET, budget)
                if not kubernetes_cluster.has_do_not_reconcile(existing):
                    self._delete_object(kubernetes_cluster.BUDGET, budget)
            self._delete_object("ConfigMap", PDB_STATE)
            return
        if name == kubernetes_monitors.NAME:
            for monitor in kubernetes_monitors.PORTS:
                self._delete_object(kubernetes_monitors.KIND, monitor)
            return
        if name == kubernetes_pruner.NAME:
            self._delete_object(kubernetes_cluster.CRON_JOB, kubernetes_pruner.OBJECT)
            return
        deployment = kubernetes_services.deployment_name(name, self._node)
        self._delete_object("Deployment", deployment)
        if not self._runs_on_other_nodes(name, deployment):
            for service in kubernetes_services.services(self._cluster, name):
                self._delete_object(service["kind"], service["metadata"]["name"])

    def _delete_object(self, kind: str, name: str) -> None:
        if self._api.get(kind, name) is not None:
            self.actions.append(f"delete {kind} {name}")
            if not self._check:
                self._api.delete(kind, name)

    def _runs_on_other_nodes(self, name: str, own_deployment: str) -> bool:
        return any(
            deployment["metadata"]["name"] != own_deployment
            for deployment in self._deployments(name)
        )

    def _deployments(self, name: str) -> list[dict[str, Any]]:
        selector = f"app={kubernetes_services.APPS[name]},rook_cluster={self._cluster.namespace}"
        return self._api.list("Deployment", selector)


_IMMUTABLE_FIELDS = {"Deployment": ("selector",), "Service": kubernetes_api.SERVICE_KEEPS}


def _reconcile(parameters: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    reconciler = ServiceReconciler(parameters, check=check)
    for service in parameters["services"]:
        if service.get("state", "present") == "present":
            reconciler.present(service)
        else:
            reconciler.absent(str(service["name"]))
    return {
        "changed": bool(reconciler.actions),
        "actions": reconciler.actions,
        "diff": {
            "before": dict.fromkeys(reconciler.changed_fields, ""),
            "after": reconciler.changed_fields,
        },
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "cluster": {"type": "dict", "required": True},
            "node": {"type": "str", "required": True},
            "services": {"type": "list", "elements": "dict", "required": True},
        },
        supports_check_mode=True,
    )
    kubernetes_api.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
