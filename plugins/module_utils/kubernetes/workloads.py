"""Reports the Deployments of COSI drivers and NVMe-oF gateways.

These programs are not Ceph daemons. They use their own images, and Ceph has no user and no
version for them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..shared import pending_pods
from . import cluster as kubernetes_cluster
from . import identity as kubernetes_identity
from .pods import cosi as kubernetes_cosi
from .pods import nvmeof as kubernetes_nvmeof
from .updates import drift as kubernetes_drift

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from .api import Api

    Object = Mapping[str, Any]


def owner_of(live: Object) -> tuple[str, str] | None:
    """Return the kind and name of the custom resource that owns a Kubernetes object.

    This works only for the objects of COSI drivers and NVMe-oF gateways. Others give None.

    We read the object's labels, because Rook sets no ownerReference on a COSI driver's Deployment.
    """
    labels = live["metadata"].get("labels") or {}
    component = labels.get("app.kubernetes.io/component")
    if component == kubernetes_cosi.COMPONENT:
        return kubernetes_cosi.KIND, str(labels.get("app"))
    if component == kubernetes_nvmeof.COMPONENT:
        return kubernetes_nvmeof.KIND, str(labels.get("app.kubernetes.io/part-of"))
    return None


def report(api: Api, deployments: Sequence[Object], pods: Sequence[Object]) -> list[dict[str, Any]]:
    """Report each Deployment that runs a COSI driver or an NVMe-oF gateway.

    - `record`: the hash of the configuration that we deployed
    - `described`: the program's own settings behind that hash, if they were stored
    - `held`: whether the Deployment has Rook's `do-not-reconcile` label
    - `drifted`: what was edited, is missing or is outdated

    If there is no such Deployment, no API request is sent.
    """
    reports = []
    for deployment in deployments:
        owner = owner_of(deployment)
        if owner is None:
            continue
        owner_kind, owner_name = owner
        reports.append(
            {
                "name": deployment["metadata"]["name"],
                "kind": owner_kind,
                "owner": owner_name,
                "record": kubernetes_cluster.record(deployment),
                "described": kubernetes_cluster.described(deployment, "own"),
                "held": kubernetes_cluster.has_do_not_reconcile(deployment),
                "drifted": list(_drift(api, deployment)),
                "problem": _problem(deployment, pods),
            }
        )
    return reports


def _drift(api: Api, deployment: Object) -> Iterator[str]:
    """Yield a message for each manual edit, each missing object and an outdated admin key."""
    name = deployment["metadata"]["name"]
    template = deployment["spec"]["template"]
    yield from kubernetes_drift.describe_missing_or_edited("Deployment", [name], {name: deployment})
    key_digest = (template["metadata"].get("annotations") or {}).get(kubernetes_nvmeof.KEY_MARK)
    if key_digest is None:  # only the NVMe-oF gateways that we have written carry the digest
        return
    for kind, object_name in _supporting_objects(name, template["spec"]):
        live = api.get(kind, object_name)
        existing = {object_name: live} if live else {}
        yield from kubernetes_drift.describe_missing_or_edited(kind, [object_name], existing)
    for volume in template["spec"].get("volumes") or ():
        source = volume.get("configMap") or {}
        if not source or source["name"] == kubernetes_nvmeof.config_map_name(name):
            continue  # only the user's own ConfigMaps are left to check
        if not source.get("optional") and not api.get("ConfigMap", source["name"]):
            yield f"its next pod needs ConfigMap {source['name']}, which is missing"
    admin_keyring = api.get("Secret", kubernetes_identity.ADMIN_KEYRING)
    if key_digest != kubernetes_nvmeof.admin_key_digest(admin_keyring):
        yield "the admin's key has changed"


def _supporting_objects(name: str, pod: Object) -> Iterator[tuple[str, str]]:
    """Yield (kind, name) of a gateway's Service, and of our ConfigMap if its pod mounts that."""
    yield "Service", name
    config_map = kubernetes_nvmeof.config_map_name(name)
    if any(
        (volume.get("configMap") or {}).get("name") == config_map
        for volume in pod.get("volumes") or ()
    ):
        yield "ConfigMap", config_map


def _problem(deployment: Object, pods: Sequence[Object]) -> str:
    """Return why the newest pod of a Deployment is not ready, or "" if the pod is ready."""
    status = deployment.get("status") or {}
    is_observed = status.get("observedGeneration") == deployment["metadata"].get("generation")
    counts = {status.get(name) for name in ("replicas", "updatedReplicas", "readyReplicas")}
    if is_observed and counts == {1}:
        return ""
    selector = deployment["spec"]["selector"]["matchLabels"].items()
    its_pods = (pod for pod in pods if selector <= (pod["metadata"].get("labels") or {}).items())
    reasons = (reason for pod in its_pods for reason in _pod_problems(pod))
    return next(reasons, "") or pending_pods.why_not_created(deployment) or "it starts"


def _pod_problems(pod: Object) -> Iterator[str]:
    if why := pending_pods.why_unscheduled(pod):
        yield why
    status = pod.get("status") or {}
    for part in ("initContainerStatuses", "containerStatuses"):
        for container_status in status.get(part) or ():
            if waiting := (container_status.get("state") or {}).get("waiting"):
                yield f"container {container_status['name']}: {waiting.get('reason')}"
