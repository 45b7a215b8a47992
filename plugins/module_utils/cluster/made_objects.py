"""Records the objects that we made and that the mons don't know, such as users of object stores.

The cluster stores a short text for each object. The text shows whether the object is as the
manifest says. Without these texts, every run would have to ask for every object.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import config_keys

if TYPE_CHECKING:
    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
        CephClient,
    )

PREFIX = "ceph-orchestrator/made/"


def keep(client: CephClient, kind: str, name: str, record: str) -> None:
    config_keys.put(client, f"{PREFIX}{kind}/{name}", record)


def forget(client: CephClient, kind: str, name: str) -> None:
    client.command("config-key rm", key=f"{PREFIX}{kind}/{name}")


def ask(client: CephClient) -> Any:  # noqa: ANN401 - JSON
    return client.command("config-key dump", key=PREFIX)


def listed(answer: Any) -> dict[str, str]:  # noqa: ANN401 - JSON
    """Map the kind and name of each object, joined by a slash, to its record."""
    return {
        str(key)[len(PREFIX) :]: str(text).strip('"')
        for key, text in answer.items()
        if str(key).startswith(PREFIX)
    }
