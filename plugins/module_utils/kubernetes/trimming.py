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

_OSD_APP = kubernetes_cluster.app("osd")
NUMEROUS_APPS = (_OSD_APP, *kubernetes_services.APPS.values())
"""The `app` labels of the Deployments and pods whose number grows with the cluster."""

_STATUS_LISTS = ("initContainerStatuses", "containerStatuses")


def is_numerous(body: Mapping[str, Any]) -> bool:
    return _app(body) in NUMEROUS_APPS


def for_facts(body: Object) -> Object:
    """Return the fields of a Deployment or a pod from which the facts are gathered."""
    body["metadata"].pop("managedFields", None)
    if body["kind"] == "Deployment":
        # The Deployments of crash collectors and exporters are compared with the desired ones.
        return _osd_deployment(body) if _app(body) == _OSD_APP else body
    return _numerous_pod(body) if is_numerous(body) else body


def for_scheduling(pod: Object) -> Object:
    """Return the fields of a pod that decide whether another pod fits beside it."""
    containers = {}
    for list_name in ("initContainers", "containers"):
        if pod["spec"].get(list_name):
            containers[list_name] = [
                _select_fields(container, "resources", "ports", "restartPolicy")
                for container in pod["spec"][list_name]
            ]
    return {
        "metadata": _select_fields(
            pod["metadata"], "name", "namespace", "uid", "labels", "deletionTimestamp"
        ),
        "spec": {**pod["spec"], **containers, "volumes": []},
        "status": _select_fields(pod.get("status"), "phase", "conditions", "nominatedNodeName"),
    }


def _osd_deployment(deployment: Object) -> Object:
    """Trim an OSD's Deployment. Edits are looked for first, because that needs all fields."""
    metadata = deployment["metadata"]
    pod = deployment["spec"]["template"]["spec"]
    annotations = dict(metadata.get("annotations") or {})
    annotations.pop(kubernetes_cluster.APPLIED, None)
    daemon, *sidecars = pod["containers"]
    literal_variables = [variable for variable in daemon.get("env") or () if "value" in variable]
    trimmed_pod = {
        **_select_fields(pod, "nodeSelector"),
        "initContainers": [_container(part) for part in pod.get("initContainers") or ()],
        "containers": [
            {**_container(daemon), **_select_fields(daemon, "args"), "env": literal_variables},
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
        "spec": {
            **_select_fields(deployment["spec"], "selector", "replicas"),
            "template": {"spec": trimmed_pod},
        },
        "status": _select_fields(deployment.get("status"), "readyReplicas"),
    }


def _container(container: Mapping[str, Any]) -> Object:
    variables = container.get("env") or ()
    program = [entry for entry in variables if entry["name"] == kubernetes_programs.VARIABLE]
    return {**_select_fields(container, "name", "securityContext"), "env": program}


def _numerous_pod(pod: Object) -> Object:
    status = pod.get("status") or {}
    trimmed_status = {}
    for list_name in _STATUS_LISTS:
        containers = status.get(list_name) or ()
        trimmed_status[list_name] = [
            _select_fields(container, "name", "state") for container in containers
        ]
    return {
        "metadata": _select_fields(pod["metadata"], "name", "labels", "deletionTimestamp"),
        "spec": _select_fields(pod.get("spec"), "nodeName"),
        "status": trimmed_status,
    }


def _app(body: Mapping[str, Any]) -> str:
    return str((body["metadata"].get("labels") or {}).get("app") or "")


def _select_fields(mapping: Mapping[str, Any] | None, *names: str) -> Object:
    return {name: mapping[name] for name in names if name in mapping} if mapping else {}
