"""Decides whether a mon keeps its store on a PVC, and builds the PVC for a new mon."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import letters
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    identity as kubernetes_identity,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    volume_claims as kubernetes_volume_claims,
)

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.api import Api
    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.cluster import (
        Cluster,
    )

    Object = dict[str, Any]


def with_store(
    api: Api, cluster: Cluster, daemon: Mapping[str, Any], node: str
) -> tuple[Object, Object | None]:
    """Decide whether a mon stores its data on a PVC. Return two values.

    - a copy of `daemon`, with the extra field `claim` if the mon uses a PVC
    - the PVC to create, or None

    Existing mons stay as they are. A mon that has ever been in quorum keeps its present storage.
    A mon that Rook created on a PVC stays free to move between nodes.
    """
    mon = str(daemon["id"])
    name = kubernetes_cluster.deployment_name("mon", mon)
    live = api.get("Deployment", name)
    pod = live["spec"]["template"]["spec"] if live else {}
    if live and not kubernetes_volume_claims.mounted_by(pod):
        return dict(daemon), None
    exists = api.get(kubernetes_volume_claims.KIND, name) is not None
    template = None if exists else _template_for_new_mon(api, cluster, mon, node)
    if not live and not exists and template is None:
        return dict(daemon), None
    pinned = not live or bool(kubernetes_cluster.pinned_node(pod))
    new = None if template is None else kubernetes_volume_claims.for_mon(cluster, mon, template)
    return {**daemon, "claim": {"name": name, "pinned": pinned}}, new


def _template_for_new_mon(api: Api, cluster: Cluster, mon: str, node: str) -> Object | None:
    if not kubernetes_volume_claims.are_wanted_for_mons(cluster):
        return None
    stored = api.get("ConfigMap", kubernetes_identity.ENDPOINTS) or {}
    if letters.place(mon) <= kubernetes_identity.parse_mon_map(stored.get("data")).highest:
        return None
    label, templates = kubernetes_volume_claims.mon_zones(cluster)
    nodes = api.node_labels().values() if templates else ()
    zone = next(
        (one.get(label, "") for one in nodes if one.get(cluster.hostname_label) == node), ""
    )
    found: Object | None = templates.get(zone, cluster.section("mon").get("volumeClaimTemplate"))
    return found
