"""Builds the PodDisruptionBudgets for OSDs, MDS daemons and RGW gateways.

Also builds Rook's drain state ConfigMap, which says which failure domain is being drained.

The argument `drain_settings` has these keys:

- `draining`: the failure domain that is being drained, or ""
- `level`: the CRUSH type of the failure domains, such as `host`
- `domains`: the failure domains to protect during the drain
- `most`: how many OSDs may be unavailable while no domain is being drained
- `noout`: whether the drain needs Ceph's flag `noout`
- `mons_away`: the mons in maintenance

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
"""The name under which the facts report these objects."""

DEFAULT = "rook-ceph-osd"  # the budget that covers all OSDs
_DRAINING_KEY = "draining-failure-domain"
_SINCE_KEY = "draining-failure-domain-duration"
_NOOUT_KEY = "set-no-out"
_BUDGET_NAMES_KEY = "budgets"
_MAINTENANCE_KEY = "mons-in-maintenance"
OF_MONS = "rook-ceph-mon-pdb"
OF_MGRS = "rook-ceph-mgr-pdb"
_MAX_NAME_LENGTH = 253


def budgets(cluster: Cluster, version: str, drain_settings: Mapping[str, Any]) -> list[Object]:
    """Return the PodDisruptionBudgets for the OSDs.

    Normally one budget covers all OSDs. During a drain, there is one budget per failure domain
    instead, and these budgets forbid evictions. Only the domain that is being drained has none.
    """
    # `disruption_budget` is in the mons' module, but serves any daemon type.
    if not drain_settings.get("draining"):
        max_unavailable = int(drain_settings.get("most") or 0)
        return [kubernetes_mon.disruption_budget(cluster, version, "osd", max_unavailable)]
    level = str(drain_settings["level"])
    return [
        _blocking_budget(cluster, version, level, str(domain))
        for domain in drain_settings.get("domains") or ()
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
    template = f"{DEFAULT}-{level}-{{}}"
    return kube_names.object_name(template, domain.lower(), _MAX_NAME_LENGTH)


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
    time is the current time. The ConfigMap also lists the OSDs' budgets and the mons in
    maintenance. `record` is the hash of the applied settings, for the annotation of that name.
    """
    draining = str(drain_settings.get("draining") or "")
    live_data = (live or {}).get("data") or {}
    is_same_domain = live_data.get(_DRAINING_KEY) == draining
    since = (live_data.get(_SINCE_KEY) or now) if is_same_domain else now
    mons_in_maintenance = drain_settings.get("mons_away")
    osd_budgets = budgets(cluster, version="", drain_settings=drain_settings)
    budget_names = [budget["metadata"]["name"] for budget in osd_budgets]
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": cluster.metadata(PDB_STATE, annotations={kubernetes_cluster.RECORD: record}),
        "data": {
            _DRAINING_KEY: draining,
            _SINCE_KEY: since if draining else "",
            _NOOUT_KEY: "true" if drain_settings.get("noout") else "",
            _BUDGET_NAMES_KEY: ",".join(budget_names),
            **({_MAINTENANCE_KEY: ",".join(mons_in_maintenance)} if mons_in_maintenance else {}),
        },
    }


def mons_away(live: Mapping[str, Any] | None) -> list[str]:
    """Return the mons that the drain state ConfigMap lists as in maintenance."""
    data = (live or {}).get("data") or {}
    return [name for name in data.get(_MAINTENANCE_KEY, "").split(",") if name]


def _mons_excluded_by(budget: Mapping[str, Any]) -> list[str]:
    expressions = (budget["spec"].get("selector") or {}).get("matchExpressions") or ()
    return [name for expression in expressions for name in expression.get("values") or ()]


def _allows_more(live: Mapping[str, Any], wanted: Mapping[str, Any]) -> bool:
    """Return whether the budget was written for more mons, as by an edit that was undone."""
    allowed = live["spec"].get("maxUnavailable")
    is_ours = not kubernetes_cluster.has_do_not_reconcile(live)
    return is_ours and isinstance(allowed, int) and allowed > wanted["spec"]["maxUnavailable"]


def report_state(
    live: Mapping[str, Any] | None,
    budgets: Mapping[str, Mapping[str, Any]],
    now: float,
    *,
    of_mons: Mapping[str, Any] | None = None,
) -> Object:
    """Report the state of the OSDs' PodDisruptionBudgets.

    `live` is the ConfigMap that tracks node drains. `budgets` has the existing budgets by name.
    `of_mons` is the budget that the mons should have, if any. That one is checked too.
    """
    state = (live or {}).get("data") or {}
    names = [name for name in str(state.get(_BUDGET_NAMES_KEY) or "").split(",") if name]
    complaints = kubernetes_drift.describe_missing_or_edited(
        kubernetes_cluster.BUDGET, names, budgets
    )
    if of_mons and OF_MONS not in budgets:
        complaints.append(f"{kubernetes_cluster.BUDGET} {OF_MONS}: missing")
    elif of_mons and _mons_excluded_by(budgets[OF_MONS]) != mons_away(live):
        complaints.append(f"{kubernetes_cluster.BUDGET} {OF_MONS} misses a change of maintenance")
    elif of_mons and _allows_more(budgets[OF_MONS], of_mons):
        complaints.append(f"{kubernetes_cluster.BUDGET} {OF_MONS} lets too many mons stop")
    # Only a ConfigMap that we wrote has our annotation with the hash of the settings.
    is_written_by_us = bool(kubernetes_cluster.record(live))
    drifted = complaints if is_written_by_us else []
    drain_facts = {
        "draining": str(state.get(_DRAINING_KEY) or ""),
        "seconds": str(_age(state.get(_SINCE_KEY), now)),
        "noout": str(state.get(_NOOUT_KEY) or ""),
    }
    return {**kubernetes_report.service_facts(NAME, live, drifted), "notes": drain_facts}


def _age(text: object, now: float) -> int:
    since = kubernetes_cluster.parse_timestamp(text)
    return max(0, int(now - since)) if since else 0
