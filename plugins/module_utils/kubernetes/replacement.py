"""Defines and reads Rook's annotations that track the replacement of an OSD.

The annotations are on the OSD's Deployment.

The functions in this file do no I/O.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..shared.well_known import REPLACE_OSD

if TYPE_CHECKING:
    from collections.abc import Mapping

IN_PROGRESS = f"{REPLACE_OSD}-in-progress"
READY_FOR_SWAP = f"{REPLACE_OSD}-ready-for-swap"

STAGES: Mapping[str, tuple[tuple[str, ...], Mapping[str, int]]] = {
    "none": ((), {"replicas": 1}),
    "in-progress": ((IN_PROGRESS,), {}),
    "stopped": ((IN_PROGRESS,), {"replicas": 0}),
    "ready-for-swap": ((IN_PROGRESS, READY_FOR_SWAP), {"replicas": 0}),
}
"""The Deployment's annotations and spec fields for each stage of an OSD replacement."""


def report(deployment: Mapping[str, Any]) -> dict[str, str]:
    """Read the state of an OSD's replacement from the annotations of its Deployment.

    - `replace_request`: the value of the annotation `osd.rook.io/replace`
    - `replace_stage`: `in-progress` or `ready-for-swap`

    Empty values are left out, so the result is usually {}.
    """
    annotations = deployment["metadata"].get("annotations") or {}
    fields = {}
    if annotations.get(REPLACE_OSD):
        fields["replace_request"] = annotations[REPLACE_OSD]
    if READY_FOR_SWAP in annotations:
        fields["replace_stage"] = "ready-for-swap"
    elif IN_PROGRESS in annotations:
        fields["replace_stage"] = "in-progress"
    return fields


def deployment_for_stage(deployment: Mapping[str, Any], stage: str) -> dict[str, Any]:
    """Return a copy of the Deployment with the annotations and replicas of the given stage."""
    stage_annotations, spec = STAGES[stage]
    annotations = deployment["metadata"].get("annotations") or {}
    unrelated = {
        name: annotations[name] for name in annotations if name not in (IN_PROGRESS, READY_FOR_SWAP)
    }
    metadata = {
        **deployment["metadata"],
        "annotations": {**unrelated, **dict.fromkeys(stage_annotations, "true")},
    }
    return {**deployment, "metadata": metadata, "spec": {**deployment["spec"], **spec}}
