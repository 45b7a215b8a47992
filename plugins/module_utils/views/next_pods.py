"""Asks for the daemons that a plan stops whether their next pods will start.

The plan does not have the new pod template, so the present one stands in for it, as far as the
edited settings allow. The modules ask again with the real template, right before they act.
"""

from __future__ import annotations

import copy
from typing import TYPE_CHECKING, Any

from ..kubernetes import api as kubernetes_api
from ..kubernetes import cluster as kubernetes_cluster
from ..kubernetes.startup import pod_spec
from ..kubernetes.startup.next_pod import NextPods

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_IMAGE = "image.0"
_SCHEDULING_WORDS = ("placement", "priority", "requests", "limits", "network", "port", "shared")
"""Parts of the names of the settings that decide where a pod may run."""


def answer(parameters: Mapping[str, Any]) -> dict[str, Any]:
    """Return the obstacle of each daemon that has one, under the key `obstacles`.

    `parameters["daemons"]` maps names such as `mon.a` to the names of their edited settings.
    """
    cluster = kubernetes_cluster.parse(parameters["cluster"])
    api = kubernetes_api.Api(cluster.namespace)
    next_pods, obstacles = NextPods(api), {}
    for daemon, edited in parameters["daemons"].items():
        if _may_change_scheduling(edited):
            continue  # the edit may be the remedy
        kind, __, daemon_id = daemon.partition(".")
        live = api.get("Deployment", kubernetes_cluster.deployment_name(kind, daemon_id))
        if live is None:
            continue
        template = _with_image(live, cluster.image) if _IMAGE in edited else None
        has_other_edits = bool({*edited} - {_IMAGE})
        if obstacle := next_pods.obstacle(live, template, only_scheduling=has_other_edits):
            obstacles[daemon] = obstacle._asdict()
    return {"obstacles": obstacles}


def _may_change_scheduling(edited: Sequence[str]) -> bool:
    return any(part in name.lower() for name in edited for part in _SCHEDULING_WORDS)


def _with_image(deployment: Mapping[str, Any], image: str) -> dict[str, Any]:
    template: dict[str, Any] = copy.deepcopy(deployment["spec"]["template"])
    old_image = template["spec"]["containers"][0]["image"]
    for container in pod_spec.containers(template):
        if container["image"] == old_image:
            container["image"] = image
    return template
