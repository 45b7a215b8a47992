"""Reports services that are objects in Kubernetes, in the same form as services of a host."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence


def service(
    name: str,
    live: Mapping[str, Any] | None,
    drifted: Sequence[str],
    *,
    installed: bool = True,
    keyring: bool = True,
) -> dict[str, Any]:
    """Report one service.

    `live` is the object that has the service's record, None if it does not exist.
    """
    return {
        "name": name,
        "installed": installed,
        "active": "active" if live else "",
        "enabled": live is not None,
        "keyring": keyring,
        "record": kubernetes_cluster.record(live),
        "drifted": list(drifted),
    }
