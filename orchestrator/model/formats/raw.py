"""Reads nested values that have not been validated. A value of a wrong type counts as missing."""

from collections.abc import Mapping
from typing import Any, TypeVar

Item = TypeVar("Item")

Raw = Mapping[str, Any]
"""A Kubernetes object or an answer of Ceph, or a part of one."""


def value_at(raw: object, *path: str) -> object:
    """Return the value at a path in nested mappings, or None if the path does not exist.

    For example, the path `"spec", "store"` reads `spec.store`.
    """
    for name in path:
        raw = raw.get(name) if isinstance(raw, Mapping) else None
    return raw


def text_at(raw: object, *path: str) -> str:
    """Return the string at a path in nested mappings, or "" if there is no string."""
    value = value_at(raw, *path)
    return value if isinstance(value, str) else ""


def texts_at(raw: object, *path: str) -> dict[str, str]:
    """Return the mapping at a path, such as the labels, with only its string values."""
    pairs = mapping_at(raw, *path).items()
    return {str(name): text for name, text in pairs if isinstance(text, str)}


def number_at(raw: object, *path: str) -> float | None:
    """Return the number at a path in nested mappings, or None if there is no number."""
    value = value_at(raw, *path)
    return value if isinstance(value, int | float) else None


def items_at(raw: object, name: str, item_type: type[Item]) -> tuple[Item, ...]:
    """Return those items of the list under `name` that have the given type."""
    value = value_at(raw, name)
    items = value if isinstance(value, list | tuple) else ()
    return tuple(item for item in items if isinstance(item, item_type))


def mapping_at(raw: object, *path: str) -> Raw:
    value = value_at(raw, *path)
    return value if isinstance(value, Mapping) else {}
