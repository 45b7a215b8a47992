"""Builds the facts about helper services, such as the crash collector, in Kubernetes.

The facts have the same format as on plain hosts.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from . import cluster as kubernetes_cluster

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence


def service_facts(
    name: str,
    live: Mapping[str, Any] | None,
    drift_messages: Sequence[str],
    *,
    installed: bool = True,
    keyring: bool = True,
) -> dict[str, Any]:
    """Return the facts about one helper service, such as the crash collector.

    `live` is the service's main Kubernetes object, which carries our `record` annotation. It is
    None if the object does not exist.
    """
    return {
        "name": name,
        "installed": installed,
        "active": "active" if live else "",
        "enabled": live is not None,
        "keyring": keyring,
        "record": kubernetes_cluster.record(live),
        "drifted": list(drift_messages),
    }
