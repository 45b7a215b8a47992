"""Ends a module's wait for a pod that Kubernetes does not create, schedule or get an image for."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING, Any

from ...shared import pending_pods
from .. import cluster as kubernetes_cluster
from ..api import KubernetesError

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..api import Api


class Watch:
    """Remembers since when each Deployment has been stuck. A wait polls `raise_if_stuck`."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self._stuck_since: dict[str, float] = {}

    def raise_if_stuck(self, name: str) -> None:
        """Raise KubernetesError with Kubernetes' reason if the Deployment stays without its pod."""
        deployment = self._api.get("Deployment", name)
        reason = self._why_stuck(deployment) if deployment else ""
        if not reason:
            self._stuck_since.pop(name, None)
            return
        since = self._stuck_since.setdefault(name, time.monotonic())
        if time.monotonic() - since >= pending_pods.GRACE_SECONDS:
            raise KubernetesError(f"the pod of Deployment {name} does not start: {reason}")

    def _why_stuck(self, deployment: Mapping[str, Any]) -> str:
        selector = kubernetes_cluster.format_selector(deployment["spec"]["selector"]["matchLabels"])
        pods = self._api.list("Pod", selector)
        if any("deletionTimestamp" in pod["metadata"] for pod in pods):
            return ""  # the old pod still holds its place and its quota
        pods = _of_latest_replica_set(pods)
        waiting = (pod for pod in pods if not pending_pods.is_preempting(pod))
        reasons = (
            pending_pods.why_not_created(deployment),
            *map(pending_pods.why_unscheduled, waiting),
            *map(pending_pods.why_without_image, pods),
        )
        return next((reason for reason in reasons if reason), "")


def _of_latest_replica_set(pods: Sequence[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the newest pod and those with its owner.

    A rolling update may keep a pod of the template that it corrects, and that has the same labels.
    """
    if not pods:
        return []
    newest = max(pods, key=lambda pod: str(pod["metadata"].get("creationTimestamp", "")))
    owners = newest["metadata"].get("ownerReferences")
    return [pod for pod in pods if pod["metadata"].get("ownerReferences") == owners]
