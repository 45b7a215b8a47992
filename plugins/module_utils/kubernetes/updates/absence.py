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

_KEPT = "keep"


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
    wanted = [one for daemon in daemons for one in _objects(daemon)]
    there = [(kind, name) for kind, name in wanted if api.get(kind, name) is not None]
    done = [f"delete {kind} {name}" for kind, name in there]
    if check:
        return done
    for kind, name in there:
        api.delete(kind, name)
    gone = [str(one["id"]) for one in daemons if one["type"] == "mon" and not _keeps_data(one)]
    if gone:
        done += _forget_mons(api, cluster, gone)
    kubernetes_api.wait_until(lambda: not _pods(api, cluster, daemons), timeout)
    return done


def remove_node_services(
    api: Api, cluster: Cluster, node: str, *, check: bool = False
) -> list[str]:
    """Delete the node's crash collector and metrics exporter if the cluster is being deleted.

    Return the actions taken.
    """
    if not cluster.deleting:
        return []
    names = [kubernetes_services.deployment_name(one, node) for one in kubernetes_services.NAMES]
    there = [name for name in names if api.get("Deployment", name) is not None]
    if not check:
        for name in there:
            api.delete("Deployment", name)
    return [f"delete Deployment {name}" for name in there]


def _keeps_data(daemon: Mapping[str, Any]) -> bool:
    return str(daemon.get("data") or _KEPT) == _KEPT


def _objects(daemon: Mapping[str, Any]) -> list[tuple[str, str]]:
    kind, daemon_id = str(daemon["type"]), str(daemon["id"])
    name = kubernetes_cluster.deployment_name(kind, daemon_id)
    found = [("Deployment", name)]
    if kind == "mon" and not _keeps_data(daemon):
        found.append(("Service", name))
    if kind == "nfs":
        found += [("Service", name), ("ConfigMap", name)]
    if secret := daemon_types.by_name(kind).secret(daemon_id):
        found.append(("Secret", secret))
    return found


def _forget_mons(api: Api, cluster: Cluster, names: Sequence[str]) -> list[str]:
    stored = api.get("ConfigMap", MON_ENDPOINTS)
    if stored is None:
        return []
    found = kubernetes_identity.parse_mon_map(stored.get("data"))
    wanted = found.without(names)
    if wanted == found:
        return []
    api.ensure(kubernetes_identity.endpoints_config_map(cluster, wanted))
    api.ensure(kubernetes_identity.mon_host_secret(cluster, wanted))
    told = kubernetes_csi_objects.update_mon_addresses(
        api, cluster, kubernetes_identity.mon_endpoints(wanted)
    )
    return [f"change ConfigMap {MON_ENDPOINTS}", *told]


def _pods(api: Api, cluster: Cluster, daemons: Sequence[Mapping[str, Any]]) -> list[Any]:
    selectors = [
        kubernetes_cluster.selector(cluster, str(one["type"]), str(one["id"])) for one in daemons
    ]
    return [
        pod for one in selectors for pod in api.list("Pod", kubernetes_cluster.format_selector(one))
    ]
