"""Decides where pods may run and which priority they have, according to the manifest.

The functions in this file do no I/O.
"""

from __future__ import annotations

from itertools import product
from typing import TYPE_CHECKING, Any

from ...shared.well_known import PREFERRED_AFFINITY, REQUIRED_AFFINITY
from .. import cluster as kubernetes_cluster

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from ..cluster import Cluster

    Object = dict[str, Any]

_ARBITER = "arbiter"
_ZONE_LABEL = "topology.kubernetes.io/zone"


def placement(cluster: Cluster, daemon_type: str) -> Object:
    """Return the affinities, tolerations and spread constraints for one type of daemon.

    They come from the manifest's `placement`. For example, a field in `placement.mon` overrides
    that field in `placement.all`. Tolerations are the exception: both lists are combined.
    """
    by_type = cluster.section("placement")
    general = {} if daemon_type == _ARBITER else by_type.get("all") or {}
    specific = by_type.get(daemon_type) or {}
    merged = {**general, **{name: value for name, value in specific.items() if value}}
    tolerations = [*(general.get("tolerations") or []), *(specific.get("tolerations") or [])]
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


def osd_placement(cluster: Cluster) -> Object:
    """Return the OSDs' placement. A node must match the node affinities of `all` and `osd`."""
    pod_fields = placement(cluster, "osd")
    by_type = cluster.section("placement")
    ignores_all = cluster.section("storage").get("onlyApplyOSDPlacement")
    section_names = ("osd",) if ignores_all else ("all", "osd")
    node_affinity = _intersect_affinities(by_type.get(name) or {} for name in section_names)
    affinity = {**pod_fields.pop("affinity", {}), "nodeAffinity": node_affinity}
    if not node_affinity:
        del affinity["nodeAffinity"]
    return {"affinity": affinity, **pod_fields} if affinity else pod_fields


def _intersect_affinities(sections: Iterable[Mapping[str, Any]]) -> Object:
    """Return a node affinity that matches only the nodes that match every section's affinity.

    In Kubernetes, a node must match any one term of the list, and all expressions of that term.
    """
    affinities = [section["nodeAffinity"] for section in sections if section.get("nodeAffinity")]
    if len(affinities) < 2:  # noqa: PLR2004 - nothing to join
        return affinities[0] if affinities else {}
    term_lists = [
        (affinity.get(REQUIRED_AFFINITY) or {}).get("nodeSelectorTerms") for affinity in affinities
    ]
    non_empty_lists = [term_list for term_list in term_lists if term_list]
    terms = [_joined(parts) for parts in product(*non_empty_lists) if parts]
    preferred = [term for affinity in affinities for term in affinity.get(PREFERRED_AFFINITY) or ()]
    return {
        **({REQUIRED_AFFINITY: {"nodeSelectorTerms": terms}} if terms else {}),
        **({PREFERRED_AFFINITY: preferred} if preferred else {}),
    }


def _joined(terms: Sequence[Mapping[str, Any]]) -> Object:
    """Combine node selector terms into one term that has the expressions of all of them."""
    joined = {}
    for field in ("matchExpressions", "matchFields"):
        expressions = [expression for term in terms for expression in term.get(field) or ()]
        if expressions:
            joined[field] = expressions
    return joined


def mon_placement(cluster: Cluster, arguments: str) -> Object:
    """Return the scheduling rules for a mon's pod, normally from `placement.mon`.

    The tiebreaker mon of a stretch cluster uses `placement.arbiter`, if that field is set.
    To recognize the tiebreaker, we read the mon's zone from the end of `arguments`, such as
    `zone=a`.
    """
    zones = cluster.section("mon", "stretchCluster").get("zones") or ()
    arbiters = (str(zone["name"]).replace(".", "-") for zone in zones if zone.get(_ARBITER))
    mon_zone = arguments.rpartition("=")[2]
    if mon_zone in arbiters and _ARBITER in cluster.section("placement"):
        return placement(cluster, _ARBITER)
    return placement(cluster, "mon")


def add_anti_affinity(
    cluster: Cluster, spec: Object, daemon_type: str, *, required: bool
) -> Object:
    """Return the pod spec with anti-affinity, so that daemons of one type use different nodes.

    If `required` is false, the rule is only a preference. For MDS and RGW, it applies only within
    one CephFilesystem or CephObjectStore.
    """
    term = {
        "labelSelector": {
            "matchLabels": {
                "app": kubernetes_cluster.app(daemon_type),
                **kubernetes_cluster.owner_label(cluster),
            }
        },
        "topologyKey": cluster.hostname_label,
    }
    affinity = spec.get("affinity") or {}
    anti_affinity = dict(affinity.get("podAntiAffinity") or {})

    def add_rule(field: str, rule: Object) -> None:
        anti_affinity[field] = [*(anti_affinity.get(field) or []), rule]

    if required:
        add_rule(REQUIRED_AFFINITY, term)
    else:
        add_rule(PREFERRED_AFFINITY, {"weight": 50, "podAffinityTerm": term})
    stretch = cluster.section("mon", "stretchCluster")
    if stretch and daemon_type != "mon":  # a standby in the other site survives the loss of a site
        site = {**term, "topologyKey": stretch.get("failureDomainLabel") or _ZONE_LABEL}
        add_rule(PREFERRED_AFFINITY, {"weight": 100, "podAffinityTerm": site})
    return {**spec, "affinity": {**affinity, "podAntiAffinity": anti_affinity}}


def priority(cluster: Cluster, daemon_type: str) -> Object:
    by_type = cluster.section("priorityClassNames")
    name = by_type.get(daemon_type) or by_type.get("all")
    return {"priorityClassName": name} if name else {}
