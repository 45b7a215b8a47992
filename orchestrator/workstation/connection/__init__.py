"""Connects a Kubernetes cluster to a Ceph cluster on hosts, as Rook's external cluster.

`offer` decides what is shared and which users that needs, and `objects` builds the objects for
kubectl. The keys exist only in memory and in that output.
"""

from collections.abc import Sequence
from typing import Any

from orchestrator.model.objects import Child
from orchestrator.workstation.connection import objects, offer
from orchestrator.workstation.on_hosts import Workstation
from orchestrator.workstation.procedures import BlockedError, mon_playbooks


def connect(
    workstation: Workstation,
    resources: Sequence[Child[Any]],
    place: objects.Place,
    *,
    revoke: bool,
) -> list[dict[str, Any]]:
    """Create the users that are missing, and return the objects for Kubernetes."""
    facts = mon_playbooks.gather_facts(workstation)
    cluster, host = facts.cluster, next(iter(mon_playbooks.hosts_in_quorum(facts)), None)
    if not (cluster and cluster.auth and host and workstation.secrets):
        raise BlockedError("Error: the mons do not answer; `orchestrator status` says why")
    offered = offer.of_resources(place.name, resources, facts, cluster)
    if not revoke and (lost := offer.lost_access(offered, cluster)):
        raise BlockedError(
            f"refused: the connection {place.name} would lose access that volumes may use: "
            f"{'; '.join(lost)}. Name all that it uses, choose another name with --as, or confirm "
            "the loss with --revoke\nnothing was changed"
        )
    given = {"ceph_fsid": cluster.fsid, **offer.playbook_variables(offered, facts, cluster)}
    if revoke:
        children = workstation.dependencies.children(workstation.cluster)
        given["credentials_removed_object_users"] = offer.other_s3_users(offered, children, facts)
    with workstation.interruption.catch_signals():
        outcome, keys = workstation.secrets(host, given)
    mon_playbooks.require_ok(workstation, outcome)
    return list(objects.build(place, offered, workstation.cluster.spec, cluster, keys))
