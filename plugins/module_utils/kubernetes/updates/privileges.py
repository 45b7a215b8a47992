"""Makes the pods of daemons privileged, for ROOK_HOSTPATH_REQUIRES_PRIVILEGED. It does no I/O.

SELinux denies unprivileged containers access to hostPath volumes. The setting is not part of the
pod's settings hash, and is applied last. So it does not restart Rook's pods, which are already
privileged, or any pod that works without privileges.
"""

from __future__ import annotations

from copy import deepcopy
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]


def with_privileges_if_needed(
    cluster: Cluster, live: Mapping[str, Any] | None, wanted: Object
) -> Object:
    """Return the desired Deployment, with privileges if its pod needs them.

    `live` is the existing Deployment. If it is ready without privileges, it does not get them.
    `cluster.operator` has the operator's settings.
    """
    if not cluster.operator.get("privileged"):
        return wanted
    if live and _unprivileged_containers(live) and _is_ready(live):
        return wanted
    with_privileges = deepcopy(wanted)
    for container in _unprivileged_containers(with_privileges):
        container["securityContext"] = {**container["securityContext"], "privileged": True}
    return with_privileges


def are_missing(cluster: Cluster, live: Mapping[str, Any]) -> bool:
    """Return whether the Deployment's pod is not ready and lacks the configured privileges."""
    return bool(
        cluster.operator.get("privileged")
        and _unprivileged_containers(live)
        and not _is_ready(live)
    )


def _unprivileged_containers(deployment: Mapping[str, Any]) -> list[Object]:
    """Return the containers that explicitly have `privileged: false`."""
    pod = deployment["spec"]["template"]["spec"]
    containers = (*(pod.get("initContainers") or ()), *pod["containers"])
    return [
        container
        for container in containers
        if (container.get("securityContext") or {}).get("privileged") is False
    ]


def _is_ready(deployment: Mapping[str, Any]) -> bool:
    return bool((deployment.get("status") or {}).get("readyReplicas"))
