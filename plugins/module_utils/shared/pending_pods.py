"""Reads from the status and the Events of a pod why it does not start."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

GRACE_SECONDS = 5.0
"""How long a wait tolerates a pod that cannot start. The pod before it may still be terminating."""

_PROGRESSING = (None, "ContainerCreating", "PodInitializing")
_WITHOUT_IMAGE = ("ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName")
_SETUP_FAILURES = ("FailedAttachVolume", "FailedMount", "FailedMapVolume", "FailedCreatePodSandBox")


def why_unscheduled(pod: Mapping[str, Any]) -> str:
    """Return the scheduler's reason, or "" if the pod has a node or was not examined yet."""
    for condition in (pod.get("status") or {}).get("conditions") or ():
        if condition["type"] == "PodScheduled" and condition["status"] == "False":
            parts = (condition.get("reason"), condition.get("message"))
            return ": ".join(filter(None, parts)) or "Unschedulable"
    return ""


def why_pending(pod: Mapping[str, Any]) -> str:
    """Return why the scheduler or the kubelet does not start the pod, or "" if it progresses."""
    status = pod.get("status") or {}
    if status.get("phase") == "Failed" and status.get("reason"):  # the kubelet has rejected it
        return f"{status['reason']} {status.get('message', '')}".strip()
    for part in ("initContainerStatuses", "containerStatuses"):
        for container in status.get(part) or ():
            waiting = (container.get("state") or {}).get("waiting") or {}
            if waiting.get("reason") not in _PROGRESSING:
                return f"{waiting['reason']} {waiting.get('message', '')}".strip()
    return why_unscheduled(pod)


def why_without_image(pod: Mapping[str, Any]) -> str:
    """Return why the kubelet gets no image for the pod, or "" if it has one or is still trying."""
    why = why_pending(pod)
    return why if why.startswith(_WITHOUT_IMAGE) else ""


def why_not_set_up(events: Iterable[Mapping[str, Any]]) -> str:
    """Return why a pod gets no volume or no network, from its Events, or "" if it progresses.

    The pod's status only says ContainerCreating then. Times are in whole seconds, so an Event that
    shows progress in the same second counts as the later one.
    """
    after_scheduling = (event for event in events if event.get("reason") != "Scheduled")
    latest = max(after_scheduling, key=_order_of_event, default=None)
    if latest is None or latest.get("reason") not in _SETUP_FAILURES:
        return ""
    return f"{latest['reason']} {latest.get('message', '')}".strip()


def _order_of_event(event: Mapping[str, Any]) -> tuple[str, bool]:
    return str(event.get("lastTimestamp") or ""), event.get("type") == "Normal"


def is_preempting(pod: Mapping[str, Any]) -> bool:
    """Return whether the scheduler is evicting other pods to make room for this one."""
    return bool((pod.get("status") or {}).get("nominatedNodeName"))


def why_not_created(deployment: Mapping[str, Any]) -> str:
    """Return why the API server refuses the pods of a Deployment, or ""."""
    conditions = (deployment.get("status") or {}).get("conditions") or ()
    refusals = (condition for condition in conditions if condition["type"] == "ReplicaFailure")
    return next((str(condition.get("message") or "") for condition in refusals), "")
