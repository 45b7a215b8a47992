"""Replaces the pods of a daemon one at a time, without a change of its Deployment."""

from __future__ import annotations

from functools import partial
from typing import Any

from ...shared import daemon_types, kube_objects
from .. import api as kubernetes_api
from .. import cluster as kubernetes_cluster
from ..pods import services
from ..startup import next_pod, stuck_pods


def restart(api: kubernetes_api.Api, daemon: str, seconds: float) -> None:
    """Delete the daemon's pods one by one, so that Kubernetes creates new ones.

    Before each pod but the first, wait up to `seconds` until as many pods are ready as at the
    start. `daemon` is a Ceph entity such as `mgr.a`. All exporters share one Ceph user, so that
    user's name restarts all of them.
    """
    for deployment in _deployments(api, daemon):
        next_pod.require_start(api, deployment)  # raises if a replacement pod could not start
        selector = kubernetes_cluster.format_selector(deployment["spec"]["selector"]["matchLabels"])
        ready_at_start = _count_ready_pods(api, selector)
        watch = stuck_pods.Watch(api)
        for number, pod in enumerate(api.list("Pod", selector)):
            recovered = partial(_has_ready_pods, api, watch, deployment, ready_at_start)
            if number > 0 and not kubernetes_api.wait_until(recovered, seconds):
                text = f"the new pod of {daemon} is not ready, so its other pods are not replaced"
                raise kubernetes_api.KubernetesError(text)
            api.delete("Pod", pod["metadata"]["name"])


def _deployments(api: kubernetes_api.Api, daemon: str) -> list[dict[str, Any]]:
    if daemon == services.USERS[services.EXPORTER]:
        deployments = api.list("Deployment", f"app={services.APPS[services.EXPORTER]}")
    else:
        kind, daemon_id = daemon_types.parse_entity(daemon)
        deployment = api.get("Deployment", kind.deployment(daemon_id))
        deployments = [deployment] if deployment else []
    return [live for live in deployments if not kubernetes_cluster.has_do_not_reconcile(live)]


def _has_ready_pods(
    api: kubernetes_api.Api, watch: stuck_pods.Watch, deployment: dict[str, Any], count: int
) -> bool:
    watch.raise_if_stuck(deployment["metadata"]["name"])
    selector = kubernetes_cluster.format_selector(deployment["spec"]["selector"]["matchLabels"])
    return _count_ready_pods(api, selector) >= count


def _count_ready_pods(api: kubernetes_api.Api, selector: str) -> int:
    return sum(
        kube_objects.is_pod_ready(pod)
        for pod in api.list("Pod", selector)
        if "deletionTimestamp" not in pod["metadata"]
    )
