"""Merges a wanted object into a live one, and keeps what others have added to the live object.

Pure: nothing is read or written here.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    drift as kubernetes_drift,
)

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    Object = dict[str, Any]


def merged(live: Mapping[str, Any], wanted: Object, keep: Iterable[str] = ()) -> Object:
    """Give the object to write: `wanted`, together with what others have added to `live`.

    Others may add labels, annotations, finalizers, and keys of ConfigMaps and Secrets. What we
    wrote earlier and no longer want is removed. Fields of the spec that `keep` names stay as they
    are in `live`.
    """
    ours, theirs = wanted["metadata"], live["metadata"]
    before = kubernetes_drift.applied(live) or {}
    noted = before.get("metadata") or {}
    metadata = {
        **theirs,
        **ours,
        **{
            part: _joined(theirs.get(part), noted.get(part), ours.get(part))
            for part in ("labels", "annotations")
        },
        "finalizers": list(
            dict.fromkeys([*(theirs.get("finalizers") or []), *(ours.get("finalizers") or [])])
        ),
        "ownerReferences": ours.get("ownerReferences") or theirs.get("ownerReferences") or [],
    }
    metadata.pop("managedFields", None)
    body = {**wanted, "metadata": metadata}
    if "data" in wanted:
        body["data"] = _joined(live.get("data"), before.get("data"), wanted["data"])
    held = live.get("spec") or {}
    kept = {name: held[name] for name in keep if name in held}
    return {**body, "spec": {**wanted["spec"], **kept}} if kept else body


def _joined(theirs: Any, before: Any, ours: Any) -> Object:  # noqa: ANN401 - JSON
    """Combine the entries of others with ours.

    Entries that we wrote `before` and no longer want are left out.
    """
    gone = set(before or ()) - set(ours or ())
    kept = {name: value for name, value in (theirs or {}).items() if name not in gone}
    return {**kept, **(ours or {})}
