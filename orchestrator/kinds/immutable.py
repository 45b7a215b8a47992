"""Detects edits of immutable fields in Kubernetes, such as the pool of a RADOS namespace.

Rook's CRDs refuse such edits with CEL validation rules, but Kubernetes 1.20 does not support CEL.
So our operator does the check itself. It saves the first valid value of each field in
`status.info`, and later compares the spec with the saved values.

In this module, `raw` is an object as it comes from the API server.
"""

from collections.abc import Iterator

from orchestrator.model.formats.raw import Raw
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.platform import Platform


def remedy_for_typo(field: str, platform: Platform) -> str:
    """Say how to correct an immutable field. In Kubernetes, the object must be re-created."""
    if platform.has_api_server:
        return f"correct spec.{field}, which is immutable: delete this object and apply it again"
    return f"correct spec.{field}"


def values_to_store(kind: Kind, raw: Raw, *, valid: bool) -> dict[str, str]:
    """Return the original values of the immutable fields, to be stored in `status.info`.

    A stored value never changes. New values are added only if the spec is valid.
    """
    values = _current_values(kind, raw) if valid else {}
    values.update(_stored_values(kind, raw))
    return {f"spec.{name}": value for name, value in values.items()}


def edit_errors(kind: Kind, raw: Raw) -> Iterator[str]:
    """Yield an error message for each immutable field that was edited."""
    for name, value in _values_before_edit(kind, raw).items():
        undo = f'set it back to "{value}"' if value else "remove it"
        yield f"spec.{name} is immutable: {undo}, or create another {kind.name}"


def with_original_values(kind: Kind, raw: Raw) -> Raw:
    """Return the object with the original values of its immutable fields.

    A deletion must use the original values. The edited values could name something else in
    Ceph, which must not be removed.
    """
    original = {name: value or None for name, value in _values_before_edit(kind, raw).items()}
    return {**raw, "spec": {**(raw.get("spec") or {}), **original}} if original else raw


def _values_before_edit(kind: Kind, raw: Raw) -> dict[str, str]:
    """Return the original values of the fields that were edited."""
    current = _current_values(kind, raw)
    return {
        name: value for name, value in _stored_values(kind, raw).items() if value != current[name]
    }


def _stored_values(kind: Kind, raw: Raw) -> dict[str, str]:
    info = (raw.get("status") or {}).get("info") or {}
    return {name: info[f"spec.{name}"] for name in kind.immutable if f"spec.{name}" in info}


def _current_values(kind: Kind, raw: Raw) -> dict[str, str]:
    spec = raw.get("spec") or {}
    defaults = {"name": raw["metadata"]["name"]}
    return {name: spec.get(name) or defaults.get(name, "") for name in kind.immutable}
