"""Checks whether the daemons that a plan would stop could start again in new pods.

At planning time the new pod template does not exist yet, so the check uses the current template.
It skips what an edited setting could change. The Ansible modules repeat the check with the real
template, right before they act.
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

_IMAGE_SETTING = "image.0"
"""The name under which a change of the Ceph image appears among a daemon's edited settings."""
_SCHEDULING_WORDS = ("placement", "priority", "requests", "limits", "network", "port", "shared")
"""Parts of the names of the settings that decide where a pod may run."""


def answer(parameters: Mapping[str, Any]) -> dict[str, Any]:
    """Return why each daemon's next pod could not start, if so, under the key `obstacles`.

    `parameters["daemons"]` maps names such as `mon.a` to the names of their edited settings.
    """
    cluster = kubernetes_cluster.parse(parameters["cluster"])
    api = kubernetes_api.Api(cluster.namespace)
    next_pods = NextPods(api)
    blockers: dict[str, Any] = {}
    for daemon, edited in parameters["daemons"].items():
        if _may_change_scheduling(edited):
            continue  # the edit may fix what keeps the current template from being scheduled
        kind, __, daemon_id = daemon.partition(".")
        deployment = api.get("Deployment", kubernetes_cluster.deployment_name(kind, daemon_id))
        if deployment is None:
            continue
        template = _with_image(deployment, cluster.image) if _IMAGE_SETTING in edited else None
        has_other_edits = any(name != _IMAGE_SETTING for name in edited)
        if blocker := next_pods.blocker(deployment, template, has_unknown_edits=has_other_edits):
            blockers[daemon] = blocker._asdict()
    return {"obstacles": blockers}


def _may_change_scheduling(edited: Sequence[str]) -> bool:
    return any(part in name.lower() for name in edited for part in _SCHEDULING_WORDS)


def _with_image(deployment: Mapping[str, Any], image: str) -> dict[str, Any]:
    template: dict[str, Any] = copy.deepcopy(deployment["spec"]["template"])
    old_image = template["spec"]["containers"][0]["image"]
    for container in pod_spec.containers(template):
        if container["image"] == old_image:
            container["image"] = image
    return template
