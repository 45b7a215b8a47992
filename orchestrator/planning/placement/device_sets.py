"""Builds the scheduling fields, such as affinity, for the pods of a device set.

As in Rook, the placement of the device set is merged with `spec.placement.all`. The
entries `osd` and `prepareosd` in `spec.placement` are ignored.
"""

from typing import Any

from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.spec.base import Section
from orchestrator.model.spec.kube import Placement
from orchestrator.model.spec.storage import StorageClassDeviceSet
from orchestrator.planning.placement import placing
from orchestrator.shared.well_known import REQUIRED_AFFINITY

_UNREACHABLE = "node.kubernetes.io/unreachable"


def as_written(section: Section) -> dict[str, Any]:
    """Return a section of the manifest as the user wrote it, without default values."""
    return section.model_dump(mode="json", by_alias=True, exclude_defaults=True)


def for_osd(spec: CephClusterSpec, device_set: StorageClassDeviceSet) -> dict[str, Any]:
    return _fields(spec, device_set.placement, device_set.scheduler_name)


def for_job(spec: CephClusterSpec, device_set: StorageClassDeviceSet) -> dict[str, Any]:
    placement = device_set.prepare_placement or device_set.placement
    return _fields(spec, placement, device_set.scheduler_name)


def _fields(spec: CephClusterSpec, placement: Placement, scheduler: str) -> dict[str, Any]:
    fields = as_written(placing.for_device_set(spec, placement))
    affinity = {name: fields.pop(name) for name in list(fields) if name.endswith("Affinity")}
    if affinity:
        fields["affinity"] = affinity
    if scheduler:
        fields["schedulerName"] = scheduler
    return fields


def portable(fields: dict[str, Any], label: str) -> dict[str, Any]:
    """Return the scheduling fields for the pod of a portable OSD.

    The pod moves quickly away from an unreachable node, but stays in its zone or rack.
    `label` names that zone or rack, as `KEY=VALUE`. `label` is empty if the nodes have no
    such labels.
    """
    tolerations = fields.get("tolerations", [])
    if all(toleration.get("key") != _UNREACHABLE for toleration in tolerations):
        quick_eviction = {"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 5}
        fields = {**fields, "tolerations": [*tolerations, {"key": _UNREACHABLE, **quick_eviction}]}
    if label:
        fields = {**fields, "affinity": _restrict_to_label(fields.get("affinity", {}), label)}
    return fields


def _restrict_to_label(affinity: dict[str, Any], label: str) -> dict[str, Any]:
    key, _, value = label.partition("=")
    requirement = {"key": key, "operator": "In", "values": [value]}
    node_affinity = affinity.get("nodeAffinity", {})
    # Without any term, one empty term gets the requirement.
    old_terms = node_affinity.get(REQUIRED_AFFINITY, {}).get("nodeSelectorTerms") or [{}]
    terms = [
        {**term, "matchExpressions": [*term.get("matchExpressions", ()), requirement]}
        for term in old_terms
    ]
    return {
        **affinity,
        "nodeAffinity": {**node_affinity, REQUIRED_AFFINITY: {"nodeSelectorTerms": terms}},
    }
