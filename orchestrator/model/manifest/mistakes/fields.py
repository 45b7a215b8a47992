"""Looks up the valid field names at a path of the spec, for "did you mean" suggestions."""

import difflib
import unicodedata
from collections.abc import Collection, Container, Iterable, Mapping
from typing import Any, get_args, get_origin

from pydantic import BaseModel, ValidationError

from orchestrator.model.manifest.mistakes.problems import Path

# How similar two names must be. With a lower value, unrelated fields are suggested.
_MIN_SIMILARITY = 0.7
_QUALIFIERS = ("min", "max", "no", "dis", "un", "skip")
"""Prefixes that change a name's meaning: `maxCount` is not a misspelling of `count`."""


def names_at(model: type[BaseModel], path: Path) -> tuple[str, ...]:
    """Return the valid field names at a path in the model.

    The result is empty if any key is allowed there, or if the value there is not an object.
    """
    section = _type_at(model, path)
    return tuple(alias for alias, _ in _fields(section)) if _is_model(section) else ()


def accepts(model: type[BaseModel], path: Path, name: str, value: object) -> bool:
    """Return whether the section at `path` has the field `name`, and `value` is valid for it.

    A mistake further inside the value does not count.
    """
    if name not in names_at(model, path):
        return False
    try:
        _type_at(model, path).model_validate({name: value}, by_alias=True, by_name=False)
    except ValidationError as error:
        return all(details["loc"] != (name,) for details in error.errors())
    return True


def _type_at(model: type[BaseModel], path: Path) -> Any:  # noqa: ANN401 - any type of field
    annotation: object = model
    for part in path:
        annotation = _child_type(_unwrap_type(annotation), part)
    return _unwrap_type(annotation)


def closest_match(name: str, candidates: Collection[str]) -> str:
    """Return the candidate that is most similar to `name`.

    The result is empty if none is similar enough.
    """
    by_lower = {candidate.lower(): candidate for candidate in candidates}
    plain = unicodedata.normalize("NFKC", name).lower().replace("_", "")
    matches = difflib.get_close_matches(plain, by_lower, n=1, cutoff=_MIN_SIMILARITY)
    return by_lower[matches[0]] if matches else ""


def suggest_name(name: str, known: Collection[str], present_names: Container[str]) -> str:
    """Return "did you mean X?" for a known name similar to `name`, or "".

    X is not suggested if the manifest already has it next to `name` (`present_names`), or if `name`
    has a prefix such as `max` that X lacks.
    """
    closest = closest_match(name, known)
    if not closest or closest in present_names:
        return ""
    if _qualifier(name) and _qualifier(name) != _qualifier(closest):
        return ""
    return f"did you mean {closest}?"


def _qualifier(name: str) -> str:
    return next((start for start in _QUALIFIERS if name.lower().startswith(start)), "")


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
    return _unwrap_type(next(member for member in get_args(annotation) if member is not type(None)))


def _is_model(annotation: object) -> bool:
    return isinstance(annotation, type) and issubclass(annotation, BaseModel)


def _fields(model: Any) -> Iterable[tuple[str, object]]:  # noqa: ANN401 (narrowed by _is_model)
    return ((info.alias or name, info.annotation) for name, info in model.model_fields.items())
