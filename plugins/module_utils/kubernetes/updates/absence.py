"""Removes daemons from a namespace: their Deployments, Services and keyring Secrets."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared import daemon_types
from ...shared.well_known import MON_ENDPOINTS
from .. import api as kubernetes_api
from .. import cluster as kubernetes_cluster
from .. import identity as kubernetes_identity
from ..clients import csi_objects as kubernetes_csi_objects
from ..pods import services as kubernetes_services

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..api import Api
    from ..cluster import Cluster


def remove_daemons(
    api: Api,
    cluster: Cluster,
    daemons: Sequence[Mapping[str, Any]],
    timeout: float,
    *,
    check: bool = False,
) -> list[str]:
    """Delete the daemons' Kubernetes objects and wait for their pods to end.

    Return the actions taken.

    A mon that keeps its data may be started again later. So it also keeps its Service and its
    entry in the mon endpoints ConfigMap.
    """
    objects = [kind_and_name for daemon in daemons for kind_and_name in _objects(daemon)]
    existing = [(kind, name) for kind, name in objects if api.get(kind, name) is not None]
    actions = [f"delete {kind} {name}" for kind, name in existing]
    if check:
        return actions
    for kind, name in existing:
        api.delete(kind, name)
    removed_mons = [
        str(daemon["id"])
        for daemon in daemons
        if daemon["type"] == "mon" and not _keeps_data(daemon)
    ]
    if removed_mons:
        actions += _forget_mons(api, cluster, removed_mons)
    kubernetes_api.wait_until(lambda: not _pods(api, cluster, daemons), timeout)
    return actions


def remove_node_services(
    api: Api, cluster: Cluster, node: str, *, check: bool = False
) -> list[str]:
    """Delete the node's crash collector and metrics exporter if the cluster is being deleted.

    Return the actions taken.
    """
    if not cluster.deleting:
        return []
    names = [
        kubernetes_services.deployment_name(service, node) for service in kubernetes_services.NAMES
    ]
    existing = [name for name in names if api.get("Deployment", name) is not None]
    if not check:
        for name in existing:
            api.delete("Deployment", name)
    return [f"delete Deployment {name}" for name in existing]


def _keeps_data(daemon: Mapping[str, Any]) -> bool:
    return str(daemon.get("data") or "keep") == "keep"


def _objects(daemon: Mapping[str, Any]) -> list[tuple[str, str]]:
    kind = str(daemon["type"])
    daemon_id = str(daemon["id"])
    name = kubernetes_cluster.deployment_name(kind, daemon_id)
    objects = [("Deployment", name)]
    if kind == "mon" and not _keeps_data(daemon):
        objects.append(("Service", name))
    if kind == "nfs":
        objects += [("Service", name), ("ConfigMap", name)]
    if secret := daemon_types.by_name(kind).secret(daemon_id):
        objects.append(("Secret", secret))
    return objects


def _forget_mons(api: Api, cluster: Cluster, names: Sequence[str]) -> list[str]:
    stored = api.get("ConfigMap", MON_ENDPOINTS)
    if stored is None:
        return []
    mon_map = kubernetes_identity.parse_mon_map(stored.get("data"))
    wanted = mon_map.without(names)
    if wanted == mon_map:
        return []
    api.ensure(kubernetes_identity.endpoints_config_map(cluster, wanted))
    api.ensure(kubernetes_identity.mon_host_secret(cluster, wanted))
    csi_actions = kubernetes_csi_objects.update_mon_addresses(
        api, cluster, kubernetes_identity.mon_endpoints(wanted)
    )
    return [f"change ConfigMap {MON_ENDPOINTS}", *csi_actions]


def _pods(api: Api, cluster: Cluster, daemons: Sequence[Mapping[str, Any]]) -> list[Any]:
    selectors = [
        kubernetes_cluster.selector(cluster, str(daemon["type"]), str(daemon["id"]))
        for daemon in daemons
    ]
    return [
        pod
        for selector in selectors
        for pod in api.list("Pod", kubernetes_cluster.format_selector(selector))
    ]
