"""Records resources that we created and that the mons cannot list, such as object store users.

Each resource has a short record in the config-key store. The record shows whether the resource
matches its manifest. Without the records, every run would have to query every resource.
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
    """Map "<kind>/<name>" to each resource's record. `answer` is from `ceph config-key dump`."""
    return {
        str(key)[len(PREFIX) :]: str(text).strip('"')
        for key, text in answer.items()
        if str(key).startswith(PREFIX)
    }
