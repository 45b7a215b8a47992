"""Decides whether a mon keeps its store on a PVC, and builds the PVC for a new mon."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...common import managed_file
from ...shared import letters
from ...shared.well_known import MON_ENDPOINTS
from .. import cluster as kubernetes_cluster
from .. import identity as kubernetes_identity
from . import volume_claims as kubernetes_volume_claims

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..api import Api
    from ..cluster import Cluster

    Object = dict[str, Any]

_PROVISIONER = "volume.beta.kubernetes.io/storage-provisioner"


def with_store(
    api: Api, cluster: Cluster, daemon: Mapping[str, Any], node: str
) -> tuple[Object, Object | None]:
    """Decide whether a mon stores its data on a PVC. Return two values.

    - a copy of `daemon`, with the extra field `claim` if the mon uses a PVC
    - the PVC to create, or None

    A mon with a Deployment or a PVC keeps its kind of store. Other mons get a PVC if the manifest
    has a `volumeClaimTemplate` for them. `claim["pinned"]` says whether the pod gets a node
    selector. A mon that Rook created on a PVC has none, and stays free to move between nodes.
    """
    mon = str(daemon["id"])
    name = kubernetes_cluster.deployment_name("mon", mon)
    deployment = api.get("Deployment", name)
    pod = deployment["spec"]["template"]["spec"] if deployment else {}
    if deployment and not kubernetes_volume_claims.mounted_by(pod):
        return dict(daemon), None
    claim = api.get(kubernetes_volume_claims.KIND, name)
    template = None if claim else _template(api, cluster, node)
    if not claim and (deployment or template is not None):
        _require_other_mon(api, mon)
    if not claim and template is None:
        return dict(daemon), None
    if claim and "deletionTimestamp" in claim["metadata"]:
        # The PVC is terminating. Only the running pod delays its deletion, so it must not restart.
        daemon = {**daemon, "restart": False}
    pinned = not deployment or bool(kubernetes_cluster.pinned_node(pod))
    new_claim = (
        None if template is None else kubernetes_volume_claims.mon_claim(cluster, mon, template)
    )
    return {**daemon, "claim": {"name": name, "pinned": pinned}}, new_claim


def _require_other_mon(api: Api, mon: str) -> None:
    """Raise an error if a former quorum member would start empty with no mon to sync from."""
    stored = api.get("ConfigMap", MON_ENDPOINTS) or {}
    max_mon_id = kubernetes_identity.parse_mon_map(stored.get("data")).highest
    if letters.index_of(mon) > max_mon_id:  # mon a is 0, b is 1. This mon was never in quorum.
        return
    name = kubernetes_cluster.deployment_name("mon", mon)
    mons = api.list("Deployment", f"app={kubernetes_cluster.app('mon')}")
    others = (other for other in mons if other["metadata"]["name"] != name)
    if not any((other.get("status") or {}).get("availableReplicas") for other in others):
        raise managed_file.HostError(
            f"mon.{mon} has no PVC {name}, and no other mon runs from which it could copy "
            "the data; bind its volume to a PVC of that name again"
        )


def why_no_volume(api: Api, name: str) -> str:
    """Describe a mon's PVC if it is unbound and no provisioner is working on it."""
    claim = api.get(kubernetes_volume_claims.KIND, name)
    if claim is None or not kubernetes_volume_claims.is_unbound(claim):
        return ""
    if _PROVISIONER in (claim["metadata"].get("annotations") or {}):
        return ""
    spec = claim["spec"]
    return (
        f"no volume is bound to the PVC {name} ({spec['resources']['requests']['storage']} from "
        f"the storage class {spec.get('storageClassName') or '(none)'}). Check that the class "
        "exists and has such a volume for this node; one that is Released stays reserved until "
        "you remove its spec.claimRef. Or correct the template"
    )


def _template(api: Api, cluster: Cluster, node: str) -> Object | None:
    """Return the PVC template for a mon on this node: that of its zone, or the general one."""
    if not kubernetes_volume_claims.are_wanted_for_mons(cluster):
        return None
    label, templates = kubernetes_volume_claims.mon_zones(cluster)
    nodes = api.node_labels().values() if templates else ()
    zone = next(
        (labels.get(label, "") for labels in nodes if labels.get(cluster.hostname_label) == node),
        "",
    )
    template: Object | None = templates.get(zone, cluster.section("mon").get("volumeClaimTemplate"))
    return template
