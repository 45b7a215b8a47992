"""Lets the kubelet pull a daemon's new images before its running pod is stopped.

Nothing else can tell whether a node gets an image. Ceph's own image is tried before an upgrade
begins, so this is for the images that a resource names itself.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared import redact
from ..api import KubernetesError, wait_until
from .node_rules import Blocker

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..api import Api

    Object = Mapping[str, Any]

SECONDS = 90.0
_PULL_ERRORS = ("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName")
_POD_FIELDS = (
    "imagePullSecrets",
    "priorityClassName",
    "securityContext",
    "serviceAccountName",
    "tolerations",
)
_CONTAINER_FIELDS = ("name", "image", "imagePullPolicy", "securityContext")


def blocker(api: Api, template: Object, old_pod: Object, ceph_image: str) -> Blocker | None:
    """Return why the old pod's node does not get the template's new images, or None."""
    known = {ceph_image, *(container["image"] for container in _containers(old_pod))}
    new = {entry["image"]: entry for entry in _containers(template) if entry["image"] not in known}
    if not new:
        return None
    try:
        name = api.create(_trial_pod(template, old_pod, [*new.values()]))["metadata"]["name"]
    except KubernetesError:
        return None  # a quota may have no room for one more pod, which must not hold the edit
    try:
        if not wait_until(lambda: _is_decided(api.get("Pod", name)), SECONDS):
            return Blocker(f"{', '.join(new)} is still being pulled; wait")
        error = next(_pull_errors(api.get("Pod", name) or {}), "")
    finally:
        api.delete("Pod", name)
    return Blocker(f"{error}; correct the image") if error else None


def _containers(pod: Object) -> list[Object]:
    return [*(pod["spec"].get("initContainers") or ()), *pod["spec"]["containers"]]


def _trial_pod(template: Object, old_pod: Object, containers: list[Object]) -> dict[str, Any]:
    """Build a pod that only ends. It belongs to the old pod, so that it is never left behind."""
    old = old_pod["metadata"]
    owner = {"apiVersion": "v1", "kind": "Pod", "name": old["name"], "uid": old["uid"]}
    metadata = {
        "generateName": "rook-ceph-image-trial-",
        "namespace": old["namespace"],
        "ownerReferences": [owner],
    }
    spec = {
        **_only_fields(template["spec"], _POD_FIELDS),
        "nodeName": old_pod["spec"]["nodeName"],
        "restartPolicy": "Never",
        "containers": [
            {**_only_fields(entry, _CONTAINER_FIELDS), "command": ["true"]} for entry in containers
        ],
    }
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}


def _only_fields(fields: Object, names: tuple[str, ...]) -> dict[str, Any]:
    return {name: fields[name] for name in names if name in fields}


def _statuses(pod: Object) -> list[Object]:
    return list((pod.get("status") or {}).get("containerStatuses") or ())


def _is_decided(pod: Object | None) -> bool:
    if pod is None or (pod.get("status") or {}).get("phase") == "Failed":
        return True
    reasons = [_waiting(status).get("reason") for status in _statuses(pod)]
    return bool(reasons) and "ContainerCreating" not in reasons


def _waiting(status: Object) -> Object:
    return (status.get("state") or {}).get("waiting") or {}


def _pull_errors(pod: Object) -> Iterator[str]:
    for status in _statuses(pod):
        if _waiting(status).get("reason") in _PULL_ERRORS:
            why = redact.redact(str(_waiting(status).get("message", "")))
            yield f"{pod['spec']['nodeName']} cannot pull {status['image']} ({why})"
