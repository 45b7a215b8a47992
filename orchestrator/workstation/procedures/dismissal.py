"""Removes entries from the mons' config-key store, for `orchestrator dismiss`.

Two kinds can be removed: notes about lost and recreated objects (`losses`), and stored requests
that cannot be parsed.
"""

from orchestrator.model.applications import losses
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.stored_requests import StoredRequests
from orchestrator.workstation.on_hosts import Workstation
from orchestrator.workstation.procedures import BlockedError, mon_playbooks

_NO_ANSWER = "the mons do not list their records; `orchestrator plan` says why"


def dismiss(workstation: Workstation, name: str) -> list[str]:
    """Remove the entries that `name` stands for from the mons' store, and return their keys."""
    facts = mon_playbooks.gather_facts(workstation)
    plan, _ = workstation.plan()
    if facts.cluster is None or plan.admin_host is None:
        raise BlockedError(f"Error: {_NO_ANSWER}")
    if names := store_keys(facts, facts.cluster, name):
        mon_playbooks.require_ok(
            workstation, workstation.store_requests(plan, stored=[], removed=names)
        )
        if not facts.platform.has_api_server:  # in Kubernetes, the operator writes the status
            workstation.refresh(wait_seconds=0)
    return names


def store_keys(facts: Facts, cluster: Cluster, name: str) -> list[str]:
    """Return the keys in the mons' store that `name` refers to, or raise BlockedError.

    A valid request cannot be dismissed. It must be cancelled with its own command, which also
    unsets the Ceph flags that it has set.
    """
    if not cluster.requests.are_known:
        if any(f"/intents/{name} is not a JSON object" in error for error in cluster.errors):
            return [name]
        raise BlockedError(f"Error: {_NO_ANSWER}")
    if name == losses.CODE:
        return list(map(StoredRequests.losses.key, cluster.requests.losses))
    if name in facts.requests.unreadable_keys:
        return [name]
    raise BlockedError(
        f"refused: {name} is neither {losses.CODE} nor an unreadable request; "
        "`orchestrator status` names the command that stops each operation"
    )
