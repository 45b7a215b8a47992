"""Lists all fields of the manifest with their path, type, default, effect and description."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Any, Union, get_args, get_origin

from pydantic import BaseModel, TypeAdapter
from pydantic.fields import FieldInfo

from handbook import descriptions, wording
from orchestrator.model.manifest.support import EFFECTS, GIVEN
from orchestrator.model.platform import Platform
from orchestrator.model.spec.base import Section
from orchestrator.model.spec.kube import KubeObject


@dataclass(frozen=True, slots=True, kw_only=True)
class Effect:
    """Whether a field has an effect on a platform.

    `keys`: if only some keys of a map have an effect, these are listed here.
    `given`: if the platform allows only one value, it is here.
    """

    acted_on: bool
    keys: tuple[str, ...] = ()
    given: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Field:
    """One field below `spec`. In its path, `[]` is any element of a list and `*` any key."""

    path: str
    type: str
    default: str
    effects: Mapping[Platform, Effect]
    description: str
    is_section: bool


def fields(model: type[Section]) -> Iterator[Field]:
    """Yield all fields of a section and of its subsections, in the order of the model."""
    return (one for one in fields_and_sections(model) if not one.is_section)


def fields_and_sections(model: type[Section], parent: str = "") -> Iterator[Field]:
    """Yield all fields of a section, and also each subsection before its fields.

    A Kubernetes type counts as one field.
    """
    for name, info in model.model_fields.items():
        alias = info.alias or name
        path = f"{parent}.{alias}".lstrip(".")
        pattern, inner = _inside(path, info.annotation)
        is_section = _is_section(inner) and not issubclass(inner, KubeObject)
        yield Field(
            path=pattern.removesuffix(".*").removesuffix(".*"),
            type="section" if is_section else _type(info),
            default=_default(info),
            effects={platform: _effect(platform, path, pattern) for platform in Platform},
            description=descriptions.describe(model, alias),
            is_section=is_section,
        )
        if is_section:
            yield from fields_and_sections(inner, pattern)


@cache
def _type(info: FieldInfo) -> str:
    annotation: Any = info.annotation
    for one in info.metadata:
        annotation = Annotated[annotation, one]
    return wording.words(TypeAdapter(annotation).json_schema())


def _effect(platform: Platform, path: str, pattern: str) -> Effect:
    acted_on = EFFECTS[platform]
    whole = path in acted_on or pattern in acted_on
    return Effect(
        acted_on=whole,
        keys=() if whole else _keys(f"{path}.", acted_on),
        given="" if whole else _text(GIVEN[platform].get(path)),
    )


def _keys(before: str, acted_on: frozenset[str]) -> tuple[str, ...]:
    """Return the keys of a map that have an effect."""
    found = {one.removeprefix(before) for one in acted_on if one.startswith(before)}
    return tuple(sorted({key.partition(".")[0] for key in found}))


def _inside(path: str, annotation: Any) -> tuple[str, Any]:  # noqa: ANN401 - any annotation
    """Unwrap lists, maps and optional types. Return the path and the type of the inner value."""
    origin, arguments = get_origin(annotation), get_args(annotation)
    if origin is Annotated:
        return _inside(path, arguments[0])
    if origin in {Union, UnionType}:
        inner = [one for one in arguments if one is not NoneType]
        return _inside(path, inner[0]) if len(inner) == 1 else (path, annotation)
    if origin is tuple and arguments[-1] is Ellipsis:
        found, inner_type = _inside(f"{path}[]", arguments[0])
        return (found, inner_type) if _is_section(inner_type) else (path, annotation)
    if isinstance(origin, type) and issubclass(origin, Mapping):
        return _inside(f"{path}.*", arguments[1])
    return path, annotation


def _is_section(found: object) -> bool:
    return isinstance(found, type) and issubclass(found, Section)


def _default(info: FieldInfo) -> str:
    return "required" if info.is_required() else _text(info.get_default(call_default_factory=True))


def _text(value: object) -> str:
    """Format a value as in YAML. Return "" for an empty or missing value."""
    if isinstance(value, bool):
        return str(value).lower()
    return (
        "" if value is None or value in ("", (), {}) or isinstance(value, BaseModel) else f"{value}"
    )
