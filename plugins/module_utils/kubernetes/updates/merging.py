"""Merges a desired Kubernetes object into the existing object, and keeps what others added.

The functions in this file do no I/O.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from . import drift as kubernetes_drift

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    Object = dict[str, Any]


def merged(live: Mapping[str, Any], wanted: Object, keep: Iterable[str] = ()) -> Object:
    """Merge the desired Kubernetes object into the existing object, and return the result.

    Labels, annotations and finalizers from users or other programs stay. So do their entries
    in the data of a ConfigMap or Secret. Our own entries are removed if we no longer want them.

    The spec fields listed in `keep` are not updated.
    """
    ours, theirs = wanted["metadata"], live["metadata"]
    before = kubernetes_drift.last_applied(live) or {}
    noted = before.get("metadata") or {}
    metadata = {
        **theirs,
        **ours,
        **{
            part: _merge_mapping(theirs.get(part), noted.get(part), ours.get(part))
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
        body["data"] = _merge_mapping(live.get("data"), before.get("data"), wanted["data"])
    live_spec = live.get("spec") or {}
    kept = {name: live_spec[name] for name in keep if name in live_spec}
    return {**body, "spec": {**wanted["spec"], **kept}} if kept else body


def _merge_mapping(existing: Any, last_applied: Any, wanted: Any) -> Object:  # noqa: ANN401 - JSON
    """Merge our desired entries into the existing mapping (a three-way merge).

    A key that we applied earlier and no longer want is removed.
    """
    gone = set(last_applied or ()) - set(wanted or ())
    kept = {name: value for name, value in (existing or {}).items() if name not in gone}
    return {**kept, **(wanted or {})}
