"""Builds the PodDisruptionBudgets for OSDs, MDS daemons and RGW gateways.

Also builds Rook's drain state ConfigMap, which says which failure domain is being drained.

The functions in this file do no I/O.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..shared import kube_names
from ..shared.well_known import PDB_STATE
from . import cluster as kubernetes_cluster
from . import report as kubernetes_report
from .pods import mon as kubernetes_mon
from .updates import drift as kubernetes_drift

if TYPE_CHECKING:
    from collections.abc import Mapping

    from .cluster import Cluster

    Object = dict[str, Any]

NAME = "budgets"
DEFAULT = "rook-ceph-osd"
_DRAINING, _SINCE, _NOOUT = (
    "draining-failure-domain",
    "draining-failure-domain-duration",
    "set-no-out",
)
_MADE, _AWAY = "budgets", "mons-in-maintenance"
OF_MONS = "rook-ceph-mon-pdb"
_LONGEST = 253


def budgets(cluster: Cluster, version: str, asked: Mapping[str, Any]) -> list[Object]:
    """Return the PodDisruptionBudgets for the OSDs.

    Normally one budget covers all OSDs. During a drain, there is one budget per failure domain
    instead, and these budgets forbid evictions. Only the domain that is being drained has none.
    """
    if not asked.get("draining"):
        most = int(asked.get("most") or 0)
        return [kubernetes_mon.disruption_budget(cluster, version, "osd", most)]
    level = str(asked["level"])
    return [
        _blocking_budget(cluster, version, level, str(domain))
        for domain in asked.get("domains") or ()
    ]


def mds_or_rgw_budget(cluster: Cluster, api_version: str, daemon: Mapping[str, Any]) -> Object:
    """Return the PodDisruptionBudget for the daemons of a CephFilesystem or CephObjectStore.

    `daemon["object"]["staying"]` is the number of pods that must stay available.

    The argument `cluster` must come from `Cluster.for_daemon(daemon)`. The budget's owner is then
    the CephFilesystem or CephObjectStore, not the CephCluster.
    """
    return {
        "apiVersion": api_version,
        "kind": kubernetes_cluster.BUDGET,
        "metadata": cluster.metadata(f"{kubernetes_cluster.app(daemon['type'])}-{cluster.name}"),
        "spec": {
            "minAvailable": int(daemon["object"].get("staying") or 0),
            "selector": {"matchLabels": kubernetes_cluster.owner_label(cluster)},
        },
    }


def _blocking_budget(cluster: Cluster, api_version: str, level: str, domain: str) -> Object:
    labels = {"app": DEFAULT, f"topology-location-{level}": domain}
    return {
        "apiVersion": api_version,
        "kind": kubernetes_cluster.BUDGET,
        "metadata": cluster.metadata(_name(level, domain)),
        "spec": {"maxUnavailable": 0, "selector": {"matchLabels": labels}},
    }


def _name(level: str, domain: str) -> str:
    """Return the name of the PodDisruptionBudget for a failure domain.

    If the domain's name is not valid in a Kubernetes name, its hash is used instead.
    """
    low, template = domain.lower(), f"{DEFAULT}-{level}-{{}}"
    return kube_names.object_name(template, low, _LONGEST)


def is_osd_budget(name: str) -> bool:
    return name == DEFAULT or name.startswith(f"{DEFAULT}-")


def drain_config_map(
    cluster: Cluster,
    drain_settings: Mapping[str, Any],
    record: str,
    live: Mapping[str, Any] | None,
    now: str,
) -> Object:
    """Return the ConfigMap that says which failure domain is being drained, and since when.

    If the existing ConfigMap names the same domain, its start time is reused. Otherwise the start
    time is the current time.
    """
    draining = str(drain_settings.get("draining") or "")
    before = (live or {}).get("data") or {}
    same = before.get(_DRAINING) == draining
    since = (before.get(_SINCE) or now) if same else now
    away = drain_settings.get("mons_away")
    made = [budget["metadata"]["name"] for budget in budgets(cluster, "", drain_settings)]
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": cluster.metadata(PDB_STATE, annotations={kubernetes_cluster.RECORD: record}),
        "data": {
            _DRAINING: draining,
            _SINCE: since if draining else "",
            _NOOUT: "true" if drain_settings.get("noout") else "",
            _MADE: ",".join(made),
            **({_AWAY: ",".join(away)} if away else {}),
        },
    }


def mons_away(live: Mapping[str, Any] | None) -> list[str]:
    """Return the mons that the drain state ConfigMap lists as in maintenance."""
    return [name for name in ((live or {}).get("data") or {}).get(_AWAY, "").split(",") if name]


def _uncovered_mons(budget: Mapping[str, Any]) -> list[str]:
    expressions = (budget["spec"].get("selector") or {}).get("matchExpressions") or ()
    return [name for expression in expressions for name in expression.get("values") or ()]


def report_state(
    live: Mapping[str, Any] | None,
    budgets: Mapping[str, Mapping[str, Any]],
    now: float,
    *,
    of_mons: bool = False,
) -> Object:
    """Report the state of the OSDs' PodDisruptionBudgets.

    `live` is the ConfigMap that tracks node drains. `budgets` has the existing budgets by name.
    `of_mons` says whether the mons are to have one.
    """
    state = (live or {}).get("data") or {}
    names = [name for name in str(state.get(_MADE) or "").split(",") if name]
    complaints = kubernetes_drift.describe_missing_or_edited(
        kubernetes_cluster.BUDGET, names, budgets
    )
    if of_mons and OF_MONS in budgets and _uncovered_mons(budgets[OF_MONS]) != mons_away(live):
        complaints.append(f"{kubernetes_cluster.BUDGET} {OF_MONS} misses a change of maintenance")
    drifted = complaints if kubernetes_cluster.record(live) else []
    notes = {
        "draining": str(state.get(_DRAINING) or ""),
        "seconds": str(_age(state.get(_SINCE), now)),
        "noout": str(state.get(_NOOUT) or ""),
    }
    return {**kubernetes_report.service_facts(NAME, live, drifted), "notes": notes}


def _age(text: object, now: float) -> int:
    since = kubernetes_cluster.parse_timestamp(text)
    return max(0, int(now - since)) if since else 0
