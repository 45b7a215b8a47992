"""Restarts Ceph daemons in Kubernetes by deleting their pods, which the Deployments recreate."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_kubernetes_restart
short_description: Restart Ceph daemons in new pods
version_added: 0.1.0
extends_documentation_fragment: [ceph_orchestrator.ceph.kubernetes, ceph_orchestrator.ceph.changing]
description:
  - Deletes the pods of the daemons and waits until new ones run. The Deployments are not changed.
  - Does not check whether the daemons may be stopped. Check that before.
options:
  daemons:
    description: The daemons, each with its C(type) and C(id).
    type: list
    elements: dict
    required: true
  wait:
    description: Seconds to wait until new pods run.
    type: float
    default: 60.0
attributes:
  diff_mode:
    description: Nothing changes except the pods.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Restart a mon
  ceph_orchestrator.ceph.ceph_kubernetes_restart:
    cluster: "{{ daemon_cluster }}"
    daemons: [{type: mon, id: a}]
"""

RETURN = r"""
actions:
  description: What was done, in order.
  returned: always
  type: list
  elements: str
  sample: [delete Pod rook-ceph-mon-a-6d5f7c9b8d-x2lqk]
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.kubernetes import api as kubernetes_api
from ..module_utils.kubernetes import cluster as kubernetes_cluster
from ..module_utils.kubernetes import desired as kubernetes_desired
from ..module_utils.kubernetes.startup import next_pod, stuck_pods
from ..module_utils.kubernetes.updates import maintenance as kubernetes_maintenance
from ..module_utils.kubernetes.updates import one_by_one
from ..module_utils.shared import daemon_types

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_TYPES_WITH_SEVERAL_PODS = ("rgw", "rbd-mirror")
_POD_SECONDS = 300.0


def _restart_daemons(parameters: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    cluster = kubernetes_cluster.parse(parameters["cluster"])
    api = kubernetes_api.Api(cluster.namespace)
    in_maintenance = kubernetes_maintenance.fetch_daemons(api)
    daemons = [
        daemon
        for daemon in map(_type_and_id, parameters["daemons"])
        if daemon not in in_maintenance
    ]
    old_pod_names = {
        pod["metadata"]["name"] for daemon in daemons for pod in _pods(api, cluster, *daemon)
    }
    if not check:
        for kind, daemon_id in daemons:
            if kind in _TYPES_WITH_SEVERAL_PODS:
                one_by_one.restart(api, daemon_types.by_name(kind).entity(daemon_id), _POD_SECONDS)
            else:
                _delete_pods(api, cluster, kind, daemon_id)
        watch = stuck_pods.Watch(api)
        kubernetes_api.wait_until(
            lambda: _are_pods_replaced(api, watch, cluster, daemons, old_pod_names),
            float(parameters["wait"]),
        )
    return {
        "changed": bool(old_pod_names),
        "actions": [f"delete Pod {pod}" for pod in sorted(old_pod_names)],
    }


def _delete_pods(
    api: kubernetes_api.Api, cluster: kubernetes_cluster.Cluster, kind: str, daemon_id: str
) -> None:
    """Delete the daemon's pods. Raise CannotStartError first if a new pod could not start."""
    if deployment := api.get("Deployment", kubernetes_cluster.deployment_name(kind, daemon_id)):
        next_pod.require_start(api, deployment)
    for pod in _pods(api, cluster, kind, daemon_id):
        api.delete("Pod", pod["metadata"]["name"])


def _type_and_id(daemon: Mapping[str, Any]) -> tuple[str, str]:
    return str(daemon["type"]), str(daemon["id"])


def _pods(
    api: kubernetes_api.Api, cluster: kubernetes_cluster.Cluster, kind: str, daemon_id: str
) -> list[dict[str, Any]]:
    selector = kubernetes_cluster.selector(cluster, kind, daemon_id)
    if deployment := api.get("Deployment", kubernetes_cluster.deployment_name(kind, daemon_id)):
        selector = deployment["spec"]["selector"]["matchLabels"]
    return api.list("Pod", kubernetes_cluster.format_selector(selector))


def _are_pods_replaced(
    api: kubernetes_api.Api,
    watch: stuck_pods.Watch,
    cluster: kubernetes_cluster.Cluster,
    daemons: Sequence[tuple[str, str]],
    old_pod_names: set[str],
) -> bool:
    """Return whether the old pods are gone and every Deployment has a new pod that runs."""
    for daemon in daemons:
        if old_pod_names & {pod["metadata"]["name"] for pod in _pods(api, cluster, *daemon)}:
            return False
        deployment = api.get("Deployment", kubernetes_cluster.deployment_name(*daemon))
        if deployment and not kubernetes_desired.is_rolled_out(deployment):
            watch.raise_if_stuck(deployment["metadata"]["name"])
            return False
    return True


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "cluster": {"type": "dict", "required": True},
            "daemons": {"type": "list", "elements": "dict", "required": True},
            "wait": {"type": "float", "default": 60.0},
        },
        supports_check_mode=True,
    )
    kubernetes_api.run_and_exit(module, _restart_daemons)


if __name__ == "__main__":
    main()
