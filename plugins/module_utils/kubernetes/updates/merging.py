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
    wanted_metadata = wanted["metadata"]
    live_metadata = live["metadata"]
    last_applied = kubernetes_drift.last_applied(live) or {}
    applied_metadata = last_applied.get("metadata") or {}
    metadata = {**live_metadata, **wanted_metadata}
    for part in ("labels", "annotations"):
        metadata[part] = _merge_mapping(
            live_metadata.get(part), applied_metadata.get(part), wanted_metadata.get(part)
        )
    live_finalizers = live_metadata.get("finalizers") or []
    wanted_finalizers = wanted_metadata.get("finalizers") or []
    metadata["finalizers"] = list(dict.fromkeys([*live_finalizers, *wanted_finalizers]))
    metadata["ownerReferences"] = (
        wanted_metadata.get("ownerReferences") or live_metadata.get("ownerReferences") or []
    )
    metadata.pop("managedFields", None)
    body = {**wanted, "metadata": metadata}
    if "data" in wanted:
        body["data"] = _merge_mapping(live.get("data"), last_applied.get("data"), wanted["data"])
    live_spec = live.get("spec") or {}
    unchanged_fields = {name: live_spec[name] for name in keep if name in live_spec}
    return {**body, "spec": {**wanted["spec"], **unchanged_fields}} if unchanged_fields else body


def _merge_mapping(existing: Any, last_applied: Any, wanted: Any) -> Object:  # noqa: ANN401 - JSON
    """Merge our desired entries into the existing mapping (a three-way merge).

    A key that we applied earlier and no longer want is removed.
    """
    dropped_keys = set(last_applied or ()) - set(wanted or ())
    remaining = {
        name: value for name, value in (existing or {}).items() if name not in dropped_keys
    }
    return {**remaining, **(wanted or {})}
