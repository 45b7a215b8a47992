"""Compares existing Kubernetes objects with the desired objects.

Default values that the API server adds are ignored.

The functions in this file do no I/O.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from ..cluster import APPLIED
from . import quantities as kubernetes_quantities

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    Object = dict[str, Any]

EDITED = "editedPaths"
"""In a trimmed object, this field has the result of `edited_paths` for the whole object."""

_MAX_PATHS_SHOWN = 3

quantity = kubernetes_quantities.quantity


def with_last_applied(wanted: Object) -> Object:
    """Return the object with a copy of itself in the `last-applied` annotation, as in Rook.

    Later runs use the annotation to detect manual edits and fields that are no longer wanted. A
    Secret is returned unchanged, because the annotation would expose its data.
    """
    if wanted["kind"] == "Secret":
        return wanted
    metadata = dict(wanted["metadata"])
    text = json.dumps(_without_cluster_ip(wanted), sort_keys=True, separators=(",", ":"))
    annotations = {**(metadata.get("annotations") or {}), APPLIED: text}
    return {**wanted, "metadata": {**metadata, "annotations": annotations}}


def _without_cluster_ip(wanted: Object) -> Object:
    """Return the object without `spec.clusterIP`, for the `last-applied` annotation.

    We set clusterIP only when we recreate a lost Service with its old address. Later runs
    do not set it, and must not treat that as a change.
    """
    spec = {key: value for key, value in (wanted.get("spec") or {}).items() if key != "clusterIP"}
    return {**wanted, "spec": spec} if spec else wanted


def last_applied(live: Mapping[str, Any]) -> Object | None:
    """Parse our `last-applied` annotation. Return None if it is missing or invalid."""
    text = (live["metadata"].get("annotations") or {}).get(APPLIED)
    try:
        body = json.loads(text or "null")
    except ValueError:
        return None
    return body if isinstance(body, dict) else None


def edited_paths(live: Mapping[str, Any]) -> list[str]:
    """List the fields that somebody has changed since we wrote them."""
    if EDITED in live:
        return list(live[EDITED])
    wanted = last_applied(live)
    if wanted is None:
        return []
    body = {key: value for key, value in wanted.items() if key != "metadata"}
    names = [part for part in ("labels", "annotations") if wanted["metadata"].get(part)]
    applied_metadata = {part: wanted["metadata"][part] for part in names}
    paths = differences(live, {**body, "metadata": applied_metadata})
    return [path for path in paths if path != ".spec.selector"]


def differences(live: Mapping[str, Any], wanted: Mapping[str, Any]) -> list[str]:
    """Compare the existing object with the desired object. Return the paths that differ.

    An example of a path is `.spec.replicas`. Only fields of the desired object are compared, and
    the whole selector of a Service, because one more label there leaves it without pods.
    """
    paths = list(_differing_paths(live, wanted, path=""))
    if wanted.get("kind") == "Service":
        added = _selector(live).keys() - _selector(wanted).keys()
        paths += [f".spec.selector.{label}" for label in sorted(added)]
    return paths


def _selector(service: Mapping[str, Any]) -> Mapping[str, str]:
    return (service.get("spec") or {}).get("selector") or {}


def paths_to_update(live: Mapping[str, Any], wanted: Object) -> list[str]:
    """List the paths of the fields that must be updated in the existing object.

    The selector is ignored where it is immutable: in all kinds but Services. Quantities such as
    `1Gi` and `1024Mi` count as equal.

    The `last-applied` annotation is listed only if it is the sole difference. That happens
    when a field was removed from the desired object.
    """
    annotated = with_last_applied(wanted)
    paths = differences(live, annotated)
    annotation_path = f".metadata.annotations.{APPLIED}"
    field_paths = [path for path in paths if path != annotation_path]
    if wanted["kind"] != "Service":
        field_paths = [path for path in field_paths if not path.startswith(".spec.selector")]
    if field_paths:
        return field_paths
    normalize = kubernetes_quantities.normalize_resources
    previous = last_applied(live)
    if previous and normalize(previous) == normalize(last_applied(annotated)):
        return []
    return [path for path in paths if path == annotation_path]


def template_differences(live: Mapping[str, Any], wanted: Mapping[str, Any]) -> list[str]:
    """List the pod template fields that differ. Updating them restarts the pods."""
    live_template = live["spec"]["template"]
    wanted_template = wanted["spec"]["template"]
    return list(_differing_paths(live_template, wanted_template, path="spec.template"))


def describe_missing_or_edited(
    kind: str, names: Sequence[str], live: Mapping[str, Mapping[str, Any]]
) -> list[str]:
    """Check the given Kubernetes objects, and return a message for each missing or edited object.

    `live` maps names to the existing objects.
    """
    messages = []
    for name in names:
        if name not in live:
            messages.append(f"{kind} {name}: missing")
        elif paths := edited_paths(live[name]):
            messages.append(f"{kind} {name} was edited: {summarize_paths(paths)}")
    return messages


def summarize_paths(paths: list[str]) -> str:
    more = f" and {len(paths) - _MAX_PATHS_SHOWN} more" if len(paths) > _MAX_PATHS_SHOWN else ""
    return ", ".join(path.lstrip(".") for path in paths[:_MAX_PATHS_SHOWN]) + more


def _differing_paths(live: Any, wanted: Any, path: str) -> Iterator[str]:  # noqa: ANN401 - JSON
    if hasattr(wanted, "items"):
        live_fields = live if hasattr(live, "items") else {}
        for key, value in wanted.items():
            yield from _differing_paths(live_fields.get(key), value, f"{path}.{key}")
    elif isinstance(wanted, (list, tuple)):
        yield from _list_differences(live, wanted, path)
    elif not _is_same_value(live, wanted):
        yield path


def _list_differences(live: Any, wanted: Any, path: str) -> Iterator[str]:  # noqa: ANN401 - JSON
    live_items = live or []
    if len(live_items) != len(wanted):
        yield path
        return
    for index, (live_item, wanted_item) in enumerate(zip(live_items, wanted)):
        yield from _differing_paths(live_item, wanted_item, f"{path}[{index}]")


def _is_same_value(live: Any, wanted: Any) -> bool:  # noqa: ANN401 - JSON
    """Compare two scalars. None equals "", False and 0, which the API server leaves out."""
    if live == wanted or (live is None and wanted in ("", False, 0)):
        return True
    if wanted is None or live is None:
        return live in (None, "", False, 0) and not wanted
    return quantity(live) is not None and quantity(live) == quantity(wanted)
