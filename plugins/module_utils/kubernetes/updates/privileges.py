"""Makes the pods of daemons privileged, for ROOK_HOSTPATH_REQUIRES_PRIVILEGED. It does no I/O.

SELinux keeps other containers from the folders of their node. The setting is not in the hash of a
pod's settings, and is applied last. So it restarts neither Rook's pods, which have the privileges,
nor a pod that serves without them.
"""

from __future__ import annotations

from copy import deepcopy
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]


def granted(cluster: Cluster, live: Mapping[str, Any] | None, wanted: Object) -> Object:
    """Return the desired Deployment, with privileges if its pod needs them."""
    if not cluster.operator.get("privileged") or (live and _unprivileged(live) and _is_ready(live)):
        return wanted
    raised = deepcopy(wanted)
    for container in _unprivileged(raised):
        container["securityContext"] = {**container["securityContext"], "privileged": True}
    return raised


def are_missing(cluster: Cluster, live: Mapping[str, Any]) -> bool:
    """Return whether the Deployment's pod does not run, and may just lack the privileges."""
    return bool(cluster.operator.get("privileged") and _unprivileged(live) and not _is_ready(live))


def _unprivileged(deployment: Mapping[str, Any]) -> list[Object]:
    pod = deployment["spec"]["template"]["spec"]
    every = (*(pod.get("initContainers") or ()), *pod["containers"])
    return [
        container
        for container in every
        if (container.get("securityContext") or {}).get("privileged") is False
    ]


def _is_ready(deployment: Mapping[str, Any]) -> bool:
    return bool((deployment.get("status") or {}).get("readyReplicas"))
