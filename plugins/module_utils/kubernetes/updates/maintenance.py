"""Finds the daemons in maintenance, by the label `do-not-reconcile` on their Deployments.

`kubectl rook-ceph maintenance start` stops a daemon's Deployment and creates a second one, which
uses the daemon's store. Only the second Deployment has the label.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared import daemon_types
from ...shared.well_known import DO_NOT_RECONCILE
from .. import cluster as kubernetes_cluster

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from ..api import Api

    Object = Mapping[str, Any]

_CANARY = "mon_canary"


def kind_of(deployment: Object) -> str:
    """Return the type of the daemon that a Deployment runs, or "" if it runs no daemon.

    Rook's canary Deployments run no daemon. They only find a node for a mon.
    """
    labels = deployment["metadata"].get("labels") or {}
    daemon_type = str(labels.get("app", "")).replace("rook-ceph-", "", 1)
    is_canary = labels.get(_CANARY) == "true"
    return daemon_type if daemon_type in daemon_types.TYPES and not is_canary else ""


def id_of(deployment: Object) -> str:
    labels = deployment["metadata"].get("labels") or {}
    name = str(labels.get("ceph-osd-id") or labels.get("ceph_daemon_id") or "")
    return kubernetes_cluster.label_to_id(kind_of(deployment), name)


def find_in_deployments(deployments: Iterable[Object]) -> frozenset[tuple[str, str]]:
    """Return the type and id of each daemon that has a Deployment marked `do-not-reconcile`.

    The mark can be a label or an annotation.
    """
    marked = filter(kubernetes_cluster.has_do_not_reconcile, deployments)
    return frozenset(
        (kind_of(deployment), id_of(deployment)) for deployment in marked if kind_of(deployment)
    )


def find_with_copy(deployments: Iterable[Object]) -> frozenset[tuple[str, str]]:
    """Return the type and id of each daemon that has a maintenance copy of its Deployment."""
    return find_in_deployments(
        deployment
        for deployment in deployments
        if kind_of(deployment)
        and not _is_regular_deployment(deployment, kind_of(deployment), id_of(deployment))
    )


def fetch_daemons(api: Api) -> frozenset[tuple[str, str]]:
    """Fetch the type and id of each daemon that has a Deployment labelled `do-not-reconcile`."""
    return find_in_deployments(api.list("Deployment", DO_NOT_RECONCILE))


def one_deployment_per_daemon(deployments: Iterable[Object]) -> list[Object]:
    """Return one Deployment per daemon. Prefer the regular Deployment to a maintenance copy."""
    by_daemon: dict[tuple[str, str], Object] = {}
    for deployment in deployments:
        kind = kind_of(deployment)
        daemon_id = id_of(deployment)
        if not kind:
            continue
        is_first = (kind, daemon_id) not in by_daemon
        if is_first or _is_regular_deployment(deployment, kind, daemon_id):
            by_daemon[kind, daemon_id] = deployment
    return list(by_daemon.values())


def _is_regular_deployment(deployment: Object, kind: str, daemon_id: str) -> bool:
    regular_name = kubernetes_cluster.deployment_name(kind, daemon_id)
    return str(deployment["metadata"]["name"]) == regular_name
