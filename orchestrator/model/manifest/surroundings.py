"""Lets a kind read other objects while its own objects are parsed.

For example, an ObjectBucketClaim finds its object store in its StorageClass.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.manifest.support import Platform
from orchestrator.model.operator_settings import OperatorSettings

Raw = Mapping[str, Any]
"""A Kubernetes object that nobody has validated."""

Lookup = Callable[[str, str, str], Raw | None]
"""Finds an object by kind, namespace and name. The namespace is empty for a kind without one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Surroundings:
    """The other objects of a file or an API server, and the operator's settings."""

    get: Lookup = lambda _kind, _namespace, _name: None
    platform: Platform = Platform.KUBERNETES
    settings: OperatorSettings = field(default_factory=OperatorSettings)


def value_at(raw: object, *path: str) -> object:
    """The value at a path such as `spec`, `store`. None if a part of the path is missing."""
    for name in path:
        raw = raw.get(name) if isinstance(raw, Mapping) else None
    return raw


def text_at(raw: object, *path: str) -> str:
    """The string at a path. Empty if the value is missing or has another type."""
    found = value_at(raw, *path)
    return found if isinstance(found, str) else ""


def texts_at(raw: object, *path: str) -> dict[str, str]:
    """The mapping of strings at a path, such as labels. Other values are left out."""
    found = value_at(raw, *path)
    pairs = found.items() if isinstance(found, Mapping) else ()
    return {str(name): text for name, text in pairs if isinstance(text, str)}
