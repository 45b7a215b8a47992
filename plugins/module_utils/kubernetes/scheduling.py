"""Decides where pods may run and which priority they have, according to the manifest.

Pure: nothing is read or written here.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)

if TYPE_CHECKING:
    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.cluster import (
        Cluster,
    )

    Object = dict[str, Any]

_UNREACHABLE = {
    "key": "node.kubernetes.io/unreachable",
    "operator": "Exists",
    "effect": "NoExecute",
    "tolerationSeconds": 5,
}
"""With this toleration, a pod leaves a lost node after 5 seconds, as in Rook.

Kubernetes would wait five minutes.
"""


def placement(cluster: Cluster, kind: str) -> Object:
    """Give the placement that the manifest has for this type of daemon.

    A term for this type replaces the same term for all types. For tolerations, both lists count.
    """
    found = cluster.section("placement")
    general, own = found.get("all") or {}, found.get(kind) or {}
    merged = {**general, **{name: value for name, value in own.items() if value}}
    tolerations = [*(general.get("tolerations") or []), *(own.get("tolerations") or [])]
    affinity = {
        name: merged[name]
        for name in ("nodeAffinity", "podAffinity", "podAntiAffinity")
        if merged.get(name)
    }
    spread = merged.get("topologySpreadConstraints")
    return {
        **({"affinity": affinity} if affinity else {}),
        **({"tolerations": tolerations} if tolerations else {}),
        **({"topologySpreadConstraints": spread} if spread else {}),
    }


def leaving(placement: Object) -> Object:
    """Let a pod leave a lost node after a few seconds, as in Rook.

    This is for pods that can run on any node. If the manifest has its own toleration for lost
    nodes, nothing changes.
    """
    given = placement.get("tolerations") or []
    if any(one.get("key") == _UNREACHABLE["key"] for one in given):
        return placement
    return {**placement, "tolerations": [*given, _UNREACHABLE]}


def apart(cluster: Cluster, spec: Object, kind: str, *, required: bool) -> Object:
    """Add a rule to the pod's placement: daemons of this type run on different nodes.

    Without `required` the rule is only a preference. For the daemons of an object, such as a
    CephFilesystem, only those of the same object count.
    """
    term = {
        "labelSelector": {
            "matchLabels": {
                "app": kubernetes_cluster.app(kind),
                **kubernetes_cluster.of_object(cluster),
            }
        },
        "topologyKey": cluster.hostname_label,
    }
    affinity = spec.get("affinity") or {}
    own = affinity.get("podAntiAffinity") or {}
    needed, liked = (
        "requiredDuringSchedulingIgnoredDuringExecution",
        "preferredDuringSchedulingIgnoredDuringExecution",
    )
    more: Object = (
        {needed: [*(own.get(needed) or []), term]}
        if required
        else {liked: [*(own.get(liked) or []), {"weight": 50, "podAffinityTerm": term}]}
    )
    return {**spec, "affinity": {**affinity, "podAntiAffinity": {**own, **more}}}


def priority(cluster: Cluster, kind: str) -> Object:
    found = cluster.section("priorityClassNames")
    name = found.get(kind) or found.get("all")
    return {"priorityClassName": name} if name else {}
