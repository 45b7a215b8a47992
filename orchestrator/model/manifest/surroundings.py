"""Lets the parser look up other Kubernetes objects while it parses a resource.

For example, the parser reads the StorageClass of an ObjectBucketClaim to find the object store.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.platform import Platform

Raw = Mapping[str, Any]
"""A Kubernetes object that has not been validated."""

Lookup = Callable[[str, str, str], Raw | None]
"""A function that finds a Kubernetes object by kind, namespace and name.

The namespace is empty for a cluster-scoped kind.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Surroundings:
    """The context for parsing a resource: other Kubernetes objects and the operator's settings.

    The other objects come from the same file or API server.
    """

    get: Lookup = lambda _kind, _namespace, _name: None
    platform: Platform = Platform.KUBERNETES
    settings: OperatorSettings = field(default_factory=OperatorSettings)


def value_at(raw: object, *path: str) -> object:
    """Return the value at a path in nested mappings, or None if the path does not exist.

    For example, the path `"spec", "store"` reads `spec.store`.
    """
    for name in path:
        raw = raw.get(name) if isinstance(raw, Mapping) else None
    return raw


def text_at(raw: object, *path: str) -> str:
    """Return the string at a path in nested mappings, or "" if there is no string."""
    found = value_at(raw, *path)
    return found if isinstance(found, str) else ""


def texts_at(raw: object, *path: str) -> dict[str, str]:
    """Return the mapping at a path, such as the labels, with only its string values."""
    found = value_at(raw, *path)
    pairs = found.items() if isinstance(found, Mapping) else ()
    return {str(name): text for name, text in pairs if isinstance(text, str)}
