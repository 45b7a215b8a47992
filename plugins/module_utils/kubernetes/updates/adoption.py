"""Adopts Deployments that Rook created, without restarting their pods.

Rook's pods run the same daemons as our pods. So an adopted Deployment keeps Rook's pod
template until a change requires a new pod. Until then, the user can also return to Rook
without a restart.

At adoption, we compare Rook's pod settings with the manifest once. After that, we detect
manifest changes and manual edits in the same way as for our own Deployments.

We use these annotations, which `kubernetes_cluster` names:

- `RECORD`: a hash of the daemon's settings. Every Deployment that we manage has it.
- `SETTINGS`: a hash of the manifest's pod settings, such as image and placement
- `ADOPTED_AS`: a hash of the pod template that we would have written at adoption

The functions in this file do no I/O.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from .. import cluster as kubernetes_cluster
from ..pods import pod as kubernetes_pod
from . import drift as kubernetes_drift
from . import renewal as kubernetes_renewal

if TYPE_CHECKING:
    from collections.abc import Mapping

    Object = dict[str, Any]

OUTDATED_HASH = "another"
"""A dummy hash that marks an adopted Deployment as outdated.

An annotation on each Deployment holds a hash of its settings. If Rook's settings differ
from the manifest, we store this value there. It equals no real hash, so the next run sees
that the Deployment needs an update.
"""

_POD_FIELDS = ("hostNetwork", "priorityClassName", "nodeSelector", "topologySpreadConstraints")
_CONTAINER_FIELDS = ("image", "resources")


def is_unmanaged(live: Mapping[str, Any]) -> bool:
    """Return whether the Deployment lacks the annotation that marks it as managed by us."""
    annotations = live["metadata"].get("annotations") or {}
    return kubernetes_cluster.RECORD not in annotations


def build_adopted_deployment(live: Mapping[str, Any], wanted: Object, kind: str) -> Object:
    """Return the existing Deployment with our annotations and owner. This restarts no pod.

    If its pod settings differ from the desired ones, an annotation marks the Deployment as
    outdated. A later run then replaces the pods: mons and mgrs one at a time, OSDs when Ceph allows
    it.
    """
    annotations = dict(wanted["metadata"]["annotations"])
    if differences(live, wanted, kind):
        annotations[kubernetes_cluster.SETTINGS] = OUTDATED_HASH
    else:
        annotations[kubernetes_cluster.ADOPTED_AS] = kubernetes_renewal.pod_hash(wanted)
    body = {key: value for key, value in live.items() if key not in ("metadata", "status")}
    # The `last-applied` annotation gets Rook's spec, so that later edits of it are detected.
    applied = kubernetes_drift.with_last_applied({**body, "metadata": {"annotations": annotations}})
    metadata = {
        **live["metadata"],
        "annotations": {
            **(live["metadata"].get("annotations") or {}),
            **annotations,
            **_last_applied_annotation(applied),
        },
        "ownerReferences": wanted["metadata"].get("ownerReferences") or [],
    }
    metadata.pop("managedFields", None)
    return {**body, "metadata": metadata}


def with_rooks_template(live: Mapping[str, Any] | None, wanted: Object) -> Object:
    """Return the desired Deployment, but keep Rook's pod template if possible.

    Keeping it avoids a restart of the pod. At adoption, we store a hash of the pod template
    that we would have written. Rook's template is kept while `wanted` still matches this hash.
    """
    annotations = (live["metadata"].get("annotations") or {}) if live else {}
    hash_at_adoption = annotations.get(kubernetes_cluster.ADOPTED_AS)
    if live and hash_at_adoption == kubernetes_renewal.pod_hash(wanted):
        return _with_adopted_template(live, wanted)
    return wanted


def adopt_node_service(live: Mapping[str, Any] | None, wanted: Object, container: str) -> Object:
    """Return the desired Deployment of a crash collector or metrics exporter.

    If Rook's pod already has the desired settings, keep Rook's pod template. Tolerations are
    not compared. They may differ, because Rook copies them only from the Ceph daemons on the
    pod's node.
    """
    if live and is_unmanaged(live) and set(differences(live, wanted, container)) <= {"tolerations"}:
        return _with_adopted_template(live, wanted)
    return with_rooks_template(live, wanted)


def _with_adopted_template(live: Mapping[str, Any], wanted: Object) -> Object:
    adopted_as = {kubernetes_cluster.ADOPTED_AS: kubernetes_renewal.pod_hash(wanted)}
    metadata = {
        **wanted["metadata"],
        "annotations": {**wanted["metadata"]["annotations"], **adopted_as},
    }
    return kubernetes_renewal.with_previous_template(live, {**wanted, "metadata": metadata})


def _last_applied_annotation(deployment: Object) -> Object:
    name = kubernetes_cluster.APPLIED
    return {name: deployment["metadata"]["annotations"][name]}


def differences(live: Mapping[str, Any], wanted: Object, daemon_type: str) -> list[str]:
    """List the pod settings that differ between Rook's Deployment and the desired one.

    Settings that Rook adds by itself, such as tolerations, do not count.
    """
    live_pod = live["spec"]["template"]["spec"]
    wanted_pod = wanted["spec"]["template"]["spec"]
    live_container = _container(live_pod, daemon_type)
    wanted_container = _container(wanted_pod, daemon_type)
    pairs = {name: (live_pod.get(name), wanted_pod.get(name)) for name in _POD_FIELDS}
    for name in _CONTAINER_FIELDS:
        pairs[name] = (live_container.get(name), wanted_container.get(name))
    pairs["nodeAffinity"] = (_node_affinity(live_pod), _node_affinity(wanted_pod))
    if mounted := kubernetes_pod.mounted_conf_map_name(live_pod):
        pairs["ceph.conf"] = (mounted, kubernetes_pod.mounted_conf_map_name(wanted_pod))
    missing = [
        toleration
        for toleration in wanted_pod.get("tolerations") or []
        if toleration not in _tolerations(live_pod)
    ]
    differing = [name for name, values in pairs.items() if _differ(*values)]
    return differing + (["tolerations"] if missing else [])


def _container(spec: Mapping[str, Any], daemon_type: str) -> Mapping[str, Any]:
    name = kubernetes_cluster.container_name(daemon_type)
    return next((container for container in spec["containers"] if container["name"] == name), {})


def _node_affinity(spec: Mapping[str, Any]) -> object:
    return (spec.get("affinity") or {}).get("nodeAffinity")


def _tolerations(spec: Mapping[str, Any]) -> list[Any]:
    return spec.get("tolerations") or []


def _differ(live: Any, wanted: Any) -> bool:  # noqa: ANN401 - JSON
    if not live or not wanted:
        return bool(live) != bool(wanted)
    # `differences` compares mappings, so each value is wrapped in one.
    return bool(kubernetes_drift.differences({"": live}, {"": wanted}))
