"""Drops the fields of Deployments and pods that their readers do not need. It does no I/O.

A cluster may have thousands of them, and each takes over 100 kB of memory as Python objects. A
trimmed object must never be written back.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..shared.well_known import CONFIG_OVERRIDE
from . import cluster as kubernetes_cluster
from .pods import programs as kubernetes_programs
from .pods import services as kubernetes_services
from .updates import drift as kubernetes_drift

if TYPE_CHECKING:
    from collections.abc import Mapping

    Object = dict[str, Any]

_OSD = kubernetes_cluster.app("osd")
NUMEROUS_APPS = (_OSD, *kubernetes_services.APPS.values())
"""The `app` labels of the Deployments and pods whose number grows with the cluster."""

_STATUS_LISTS = ("initContainerStatuses", "containerStatuses")


def is_numerous(body: Mapping[str, Any]) -> bool:
    return _app(body) in NUMEROUS_APPS


def for_facts(body: Object) -> Object:
    """Return the fields of a Deployment or a pod from which the facts are gathered."""
    body["metadata"].pop("managedFields", None)
    if body["kind"] == "Deployment":
        # The Deployments of crash collectors and exporters are compared with the desired ones.
        return _osd_deployment(body) if _app(body) == _OSD else body
    return _numerous_pod(body) if is_numerous(body) else body


def for_scheduling(pod: Object) -> Object:
    """Return the fields of a pod that decide whether another pod fits beside it."""
    containers = {
        name: [_only(part, "resources", "ports", "restartPolicy") for part in pod["spec"][name]]
        for name in ("initContainers", "containers")
        if pod["spec"].get(name)
    }
    return {
        "metadata": _only(
            pod["metadata"], "name", "namespace", "uid", "labels", "deletionTimestamp"
        ),
        "spec": {**pod["spec"], **containers, "volumes": []},
        "status": _only(pod.get("status"), "phase", "conditions", "nominatedNodeName"),
    }


def _osd_deployment(deployment: Object) -> Object:
    """Trim an OSD's Deployment. Edits are looked for first, because that needs all fields."""
    metadata, pod = deployment["metadata"], deployment["spec"]["template"]["spec"]
    annotations = dict(metadata.get("annotations") or {})
    annotations.pop(kubernetes_cluster.APPLIED, None)
    daemon, *sidecars = pod["containers"]
    literal_variables = [variable for variable in daemon.get("env") or () if "value" in variable]
    trimmed_pod = {
        **_only(pod, "nodeSelector"),
        "initContainers": [_container(part) for part in pod.get("initContainers") or ()],
        "containers": [
            {**_container(daemon), **_only(daemon, "args"), "env": literal_variables},
            *map(_container, sidecars),
        ],
        "volumes": [
            volume
            for volume in pod.get("volumes") or ()
            if volume["name"] == CONFIG_OVERRIDE or "persistentVolumeClaim" in volume
        ],
    }
    return {
        kubernetes_drift.EDITED: kubernetes_drift.edited_paths(deployment),
        "metadata": {**metadata, "annotations": annotations},
        "spec": {**_only(deployment["spec"], "selector"), "template": {"spec": trimmed_pod}},
        "status": _only(deployment.get("status"), "readyReplicas"),
    }


def _container(container: Mapping[str, Any]) -> Object:
    variables = container.get("env") or ()
    program = [entry for entry in variables if entry["name"] == kubernetes_programs.VARIABLE]
    return {**_only(container, "name", "securityContext"), "env": program}


def _numerous_pod(pod: Object) -> Object:
    status = pod.get("status") or {}
    return {
        "metadata": _only(pod["metadata"], "name", "labels", "deletionTimestamp"),
        "spec": _only(pod.get("spec"), "nodeName"),
        "status": {
            name: [_only(container, "name", "state") for container in status.get(name) or ()]
            for name in _STATUS_LISTS
        },
    }


def _app(body: Mapping[str, Any]) -> str:
    return str((body["metadata"].get("labels") or {}).get("app") or "")


def _only(mapping: Mapping[str, Any] | None, *names: str) -> Object:
    return {name: mapping[name] for name in names if name in mapping} if mapping else {}
