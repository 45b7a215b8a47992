"""Checks whether a Deployment is fully rolled out and its pods are ready. It does no I/O."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared import pending_pods

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping


def why_not_serving(deployment: Mapping[str, Any], pods: Iterable[Mapping[str, Any]]) -> str:
    """Return why the rollout is incomplete, or "" if all pods are up to date and ready.

    One ready pod is not enough: it may be an old pod that remains because its replacement fails.
    """
    status = deployment.get("status") or {}
    wanted = deployment["spec"].get("replicas", 1)
    if status.get("observedGeneration", 0) < deployment["metadata"].get("generation", 0):
        return "Kubernetes has not begun to replace its pods"
    ready = status.get("availableReplicas", 0)
    updated = status.get("updatedReplicas", 0)
    if ready < wanted:
        reason = f"{ready} of {wanted} pods are ready"
    elif updated < max(wanted, status.get("replicas", 0)):
        reason = "its former pods are not replaced yet"
    else:
        return ""
    all_causes = {cause for pod in pods for cause in _causes(pod)}
    all_causes.add(pending_pods.why_not_created(deployment))
    causes = sorted(cause for cause in all_causes if cause)
    return f"{reason} ({', '.join(causes)})" if causes else reason


def has_former_pods(deployment: Mapping[str, Any]) -> bool:
    """Return whether pods of an earlier template are left, apart from those that terminate."""
    status = deployment.get("status") or {}
    return bool(status.get("replicas", 0) > status.get("updatedReplicas", 0))


def _causes(pod: Mapping[str, Any]) -> Iterator[str]:
    yield pending_pods.why_unscheduled(pod)
    metadata = pod.get("metadata") or {}
    status = pod.get("status") or {}
    if "deletionTimestamp" in metadata:
        yield f"pod {metadata['name']} is still terminating"
        return
    for container in status.get("containerStatuses") or ():
        state = container.get("state") or {}
        yield (state.get("waiting") or {}).get("reason", "")
        if container.get("ready"):
            continue
        if "running" in state:
            yield f"container {container['name']} runs, but has not passed its probe"
        if last_end := (container.get("lastState") or {}).get("terminated"):
            reason = f"{last_end.get('reason') or 'Error'}, exit code {last_end.get('exitCode')}"
            yield f"container {container['name']} has restarted after {reason}"
