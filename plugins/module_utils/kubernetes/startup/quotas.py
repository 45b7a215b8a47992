"""Decides whether the ResourceQuotas allow a pod once its predecessor is gone. It does no I/O.

A dry run cannot tell, because it still counts the old pod.
"""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any

from ...shared import kube_matching
from . import pod_spec
from .node_rules import Blocker

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    Object = Mapping[str, Any]


def blockers(quotas: Sequence[Object], pod: Object, old_pod: Object) -> Iterator[Blocker]:
    """Yield each quota limit that `pod` would exceed when it replaces `old_pod`."""
    for quota in quotas:
        status = quota.get("status") or {}
        name = quota["metadata"]["name"]
        used = pod_spec.amounts(status.get("used")) - _charge(quota, old_pod)
        charge = _charge(quota, pod)
        for resource, limit in pod_spec.amounts(status.get("hard")).items():
            if charge[resource] and used[resource] + charge[resource] > limit:
                needed = pod_spec.format_amount(resource, used[resource] + charge[resource])
                yield Blocker(
                    f"ResourceQuota {name} limits {resource} to {status['hard'][resource]}, "
                    f"and {needed} would be needed; raise the quota"
                )


def _charge(quota: Object, pod: Object) -> Counter[str]:
    """Return what the pod uses of the quota, under each name that a quota may give a resource."""
    if not _is_in_scope(quota["spec"], pod):
        return Counter()
    charge = pod_spec.resources(pod) + pod_spec.amounts({"count/pods": 1})
    for section in ("requests", "limits"):
        for resource, amount in pod_spec.resources(pod, section).items():
            charge[f"{section}.{resource}"] = amount
    return charge


def _is_in_scope(quota_spec: Object, pod: Object) -> bool:
    # The quota scopes that match the pod. Only PriorityClass has a value.
    scopes = {
        "BestEffort" if pod_spec.is_best_effort(pod) else "NotBestEffort": "",
        "Terminating" if pod["spec"].get("activeDeadlineSeconds") else "NotTerminating": "",
    }
    if priority_class := pod["spec"].get("priorityClassName"):
        scopes["PriorityClass"] = priority_class
    rules = (quota_spec.get("scopeSelector") or {}).get("matchExpressions") or ()
    has_listed_scopes = scopes.keys() >= set(quota_spec.get("scopes") or ())
    return has_listed_scopes and all(
        kube_matching.meets(scopes, rule["scopeName"], rule["operator"], rule.get("values") or ())
        for rule in rules
    )
