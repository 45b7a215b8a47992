"""Rejects fields that are far larger than in any real manifest, before other checks read them.

These limits are not in the CRDs, for two reasons. Rook's CRDs may be installed instead of ours. And
the API server would refuse to remove the finalizer of a stored object that exceeds a new limit.

A "tenant" object is one that users outside the cluster's namespace can create, such as an OBC. It
gets stricter limits.
"""

from collections.abc import Mapping

from orchestrator.model.manifest.mistakes.problems import Finding, Path

LONGEST_TEXT = 16_384
LONGEST_DOCUMENT = 262_144
"""The limit for the texts of `_DOCUMENT_FIELDS`. Kubernetes has the same one for annotations."""
MAX_DEPTH = 32
VALUES_OF_TENANT, VALUES_OF_CHILD, VALUES_OF_CLUSTER = 1_000, 50_000, 500_000
"""How many values one field of `spec` or `metadata` may have, on all its levels together."""
BYTES_OF_TENANT = 2**19
"""How much memory the `spec` and `metadata` of a tenant's object may take together."""

_BYTES_OF_VALUE, _BYTES_OF_WIDE_CHARACTER = 64, 4
_DOCUMENT_FIELDS = frozenset({"annotations", "bucketLifecycle", "bucketPolicy"})


def cut(raw: Mapping[str, object], most_values: int) -> tuple[Mapping[str, object], list[Finding]]:
    """Return the object without its oversized fields, and an error for each of them.

    The other fields are returned, because they determine what deleting the object removes.
    """
    trimmed = dict(raw)
    errors = []
    for section in ("metadata", "spec"):
        fields = raw.get(section)
        if not isinstance(fields, Mapping):
            continue
        remaining = dict(fields)
        for name, value in fields.items():
            if name == "managedFields":
                continue
            excess = _find_exceeded_limit(value, (section, name), most_values)
            if excess:
                errors.append(excess)
                del remaining[name]
        trimmed[section] = remaining
    return trimmed, errors


def cut_resource(
    raw: Mapping[str, object], *, of_tenant: bool
) -> tuple[Mapping[str, object], list[Finding]]:
    """Like `cut`, with the limits for a child resource.

    If a tenant object is too large in total, its largest fields are also removed.
    """
    trimmed, errors = cut(raw, VALUES_OF_TENANT if of_tenant else VALUES_OF_CHILD)
    if not of_tenant:
        return trimmed, errors
    sections = {}
    for section in ("metadata", "spec"):
        fields = trimmed.get(section)
        if isinstance(fields, dict):
            sections[section] = fields
    sizes = sorted(
        (_estimate_bytes(name) + _estimate_bytes(value), section, name)
        for section, fields in sections.items()
        for name, value in fields.items()
        if name != "managedFields"
    )
    total = sum(size for size, _, _ in sizes)
    if total > BYTES_OF_TENANT:
        message = f"makes the object larger than {BYTES_OF_TENANT // 1024} KiB"
        _, section, name = sizes[-1]  # the largest field
        errors.append(Finding((section, name), message, "write less"))
    while total > BYTES_OF_TENANT:
        size, section, name = sizes.pop()
        del sections[section][name]
        total -= size
    return trimmed, errors


def _estimate_bytes(value: object) -> int:
    """Estimate the memory of a value. One wide character makes Python widen the whole text."""
    if isinstance(value, str):
        return _BYTES_OF_VALUE + len(value) * (1 if value.isascii() else _BYTES_OF_WIDE_CHARACTER)
    if isinstance(value, Mapping):
        return _BYTES_OF_VALUE + sum(map(_estimate_bytes, (*value, *value.values())))
    if isinstance(value, tuple | list):
        return _BYTES_OF_VALUE + sum(map(_estimate_bytes, value))
    return _BYTES_OF_VALUE


def _find_exceeded_limit(field: object, root: Path, most_values: int) -> Finding | None:
    """Return an error if a field is nested too deep, has too many values or too long a text."""
    stack = [(root, field)]
    count = 0
    while stack:
        path, value = stack.pop()
        if len(path) > MAX_DEPTH:
            return Finding(root, f"has more than {MAX_DEPTH} levels", "remove the nested values")
        if len(str(path[-1])) > LONGEST_TEXT:
            return _too_long(path[:-1], len(str(path[-1])), LONGEST_TEXT, what="a key of ")
        if isinstance(value, str):
            limit = LONGEST_TEXT if _DOCUMENT_FIELDS.isdisjoint(path) else LONGEST_DOCUMENT
            if len(value) > limit:
                return _too_long(path, len(value), limit)
        elif isinstance(value, Mapping | tuple | list):
            count += len(value)
            if count > most_values:
                return Finding(root, f"has more than {most_values:,} values", "write fewer")
            entries = value.items() if isinstance(value, Mapping) else enumerate(value)
            stack += [((*path, key), inner) for key, inner in entries]
    return None


def _too_long(path: Path, length: int, limit: int, what: str = "") -> Finding:
    return Finding(path, f"has {what}{length:,} characters", f"write at most {limit:,}")
