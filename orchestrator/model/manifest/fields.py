"""Looks up the valid field names at a path of the spec, for "did you mean" suggestions."""

import difflib
from collections.abc import Collection, Iterable, Mapping
from typing import Any, get_args, get_origin

from pydantic import BaseModel

from orchestrator.model.manifest.problems import Path

# How similar two names must be. With a lower value, unrelated fields are suggested.
_ALIKE = 0.7


def names_at(model: type[BaseModel], path: Path) -> tuple[str, ...]:
    """Return the valid field names at a path in the model.

    The result is empty if any key is allowed there, or if the value there is not an object.
    """
    annotation: object = model
    for part in path:
        annotation = _child_type(_unwrap_type(annotation), part)
    bare = _unwrap_type(annotation)
    return tuple(alias for alias, _ in _fields(bare)) if _is_model(bare) else ()


def closest_match(name: str, candidates: Collection[str]) -> str:
    """Return the candidate that is most similar to `name`.

    The result is empty if none is similar enough.
    """
    by_lower = {candidate.lower(): candidate for candidate in candidates}
    found = difflib.get_close_matches(name.lower().replace("_", ""), by_lower, 1, _ALIKE)
    return by_lower[found[0]] if found else ""


def _child_type(annotation: object, part: str | int) -> object:
    if _is_model(annotation):
        return dict(_fields(annotation)).get(str(part))
    arguments = get_args(annotation)
    origin = get_origin(annotation)
    if origin is tuple and arguments:
        return arguments[0]
    if isinstance(origin, type) and issubclass(origin, Mapping) and arguments:
        return arguments[1]
    return None


def _unwrap_type(annotation: object) -> object:
    """Return the type without `Annotated` and `| None`."""
    while hasattr(annotation, "__metadata__"):
        annotation = get_args(annotation)[0]
    if get_origin(annotation) is None or type(None) not in get_args(annotation):
        return annotation
    return _unwrap_type(next(one for one in get_args(annotation) if one is not type(None)))


def _is_model(annotation: object) -> bool:
    return isinstance(annotation, type) and issubclass(annotation, BaseModel)


def _fields(model: Any) -> Iterable[tuple[str, object]]:  # noqa: ANN401 (narrowed by _is_model)
    return ((info.alias or name, info.annotation) for name, info in model.model_fields.items())
