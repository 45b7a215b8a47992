"""Removes notes and unreadable requests from the mons' store, for `orchestrator dismiss`."""

from orchestrator.model.applications import losses
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.stored_requests import StoredRequests
from orchestrator.workstation.on_hosts import Workstation
from orchestrator.workstation.procedures import BlockedError, mon_playbooks

_SILENT = "the mons do not list their records; `orchestrator plan` says why"


def dismiss(station: Workstation, name: str) -> list[str]:
    """Return the names of the records that were removed."""
    facts, plan = mon_playbooks.look(station), station.plan()[0]
    if facts.cluster is None or plan.admin_host is None:
        raise BlockedError(f"Error: {_SILENT}")
    if names := records(facts, facts.cluster, name):
        mon_playbooks.require_ok(station, station.store_requests(plan, [], names))
        if not facts.platform.stores_objects:  # else the operator writes the status
            station.refresh(wait_seconds=0)
    return names


def records(facts: Facts, cluster: Cluster, name: str) -> list[str]:
    """A request that can be read is never among them: its own command also undoes its flags."""
    if not cluster.requests.are_known:
        if any(f"/intents/{name} is not a JSON object" in error for error in cluster.errors):
            return [name]
        raise BlockedError(f"Error: {_SILENT}")
    if name == losses.CODE:
        return list(map(StoredRequests.losses.key, cluster.requests.losses))
    if name in facts.requests.unreadable_keys:
        return [name]
    raise BlockedError(
        f"refused: {name} is neither {losses.CODE} nor an unreadable request; "
        "`orchestrator status` names the command that stops each operation"
    )
