"""Converts plain values to pydantic models, and reports all mistakes together.

We report each invalid value and then remove it, until the remaining values form a valid model. The
further checks in the module `rules` need such a model. So they can run even on a manifest with
mistakes.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Generic, TypeVar, get_origin

from pydantic import BaseModel, ValidationError, create_model
from pydantic_core import ErrorDetails

from orchestrator.model.manifest.mistakes import misplaced, wording
from orchestrator.model.manifest.mistakes.problems import Finding, Path
from orchestrator.model.spec import KIND

Model = TypeVar("Model", bound=BaseModel)

_THIS_VALUE: Path = ()
"""The empty path, which points to a value itself and not to a field inside it."""


@dataclass(frozen=True, slots=True)
class Checked(Generic[Model]):
    """The result of a validation.

    - `model`: the parsed model, with the invalid values left out
    - `errors`: a finding for each invalid or missing value
    - `unknown_fields`: a finding for each field that the model does not have
    """

    model: Model
    errors: tuple[Finding, ...]
    unknown_fields: tuple[Finding, ...]


def check(model: type[Model], raw: object, root: Path, kind: str = KIND) -> Checked[Model]:
    """Validate plain values against a pydantic model.

    The argument `root` is the path of these values in their document, such as `("spec",)`.
    """
    all_errors: list[Finding] = []
    unknown: dict[Path, Finding] = {}
    while True:
        try:
            # A manifest must use Rook's names. The names of attributes are only for code.
            valid = model.model_validate(raw, by_alias=True, by_name=False)
        except ValidationError as error:
            errors = error.errors(include_url=False)
            extra_fields = [details for details in errors if details["type"] == "extra_forbidden"]
            value_errors = [details for details in errors if details["type"] != "extra_forbidden"]
            findings = [
                _unknown_field_finding(model, details, raw, root, kind) for details in extra_fields
            ]
            unknown |= {finding.path: finding for finding in findings}
            all_errors.extend(
                _drop_repeated_errors(
                    (wording.from_pydantic_error(details, root) for details in value_errors),
                    all_errors,
                )
            )
            if any(details["type"] == "missing" and len(details["loc"]) == 1 for details in errors):
                # A top-level field is missing, so no enclosing section can be removed.
                model = _with_optional_fields(model)
            else:
                raw = _remove_invalid_values(raw, errors)
        else:
            return Checked(valid, tuple(all_errors), tuple(unknown.values()))


def _with_optional_fields(model: type[Model]) -> type[Model]:
    """Return a subclass of the model in which each required field has an empty default.

    The subclass can read the valid fields of an invalid resource. We may need these fields to
    delete the resource.
    """
    fields: dict[str, Any] = {
        name: (info.rebuild_annotation(), _empty_value(info.annotation))
        for name, info in model.model_fields.items()
        if info.is_required()
    }
    return create_model(model.__name__, __base__=model, **fields)


def _empty_value(annotation: Any) -> Any:  # noqa: ANN401 - any type of field
    """Return the empty value of a type, such as "" or 0. It is not validated."""
    base = get_origin(annotation) or annotation
    if issubclass(base, BaseModel):
        return _with_optional_fields(base)()
    return {} if issubclass(base, Mapping) else base()


def _drop_repeated_errors(findings: Iterable[Finding], earlier: Iterable[Finding]) -> list[Finding]:
    """Remove errors that were already reported, and remove follow-up errors.

    An error about a whole section is a follow-up error if a field in that section already has
    an error.
    """
    new = tuple(findings)
    earlier_paths = {finding.path for finding in earlier}
    parents_of_new = {finding.path[:depth] for finding in new for depth in range(len(finding.path))}
    earlier_and_parents = {path[:depth] for path in earlier_paths for depth in range(len(path) + 1)}
    repeated = earlier_and_parents | parents_of_new
    return [finding for finding in new if finding.path not in repeated]


def _remove_invalid_values(raw: object, errors: Iterable[ErrorDetails]) -> object:
    remaining = _without_paths(raw, [_path_to_remove(details) for details in errors])
    if remaining == raw:
        raise AssertionError(f"nothing to take out for {errors}")
    return remaining


def _unknown_field_finding(
    model: type[BaseModel], details: ErrorDetails, raw: object, root: Path, kind: str
) -> Finding:
    loc, value = details["loc"], details["input"]
    remedy = misplaced.suggest_fix(model, loc, value, _mapping_at(raw, loc[:-1]))
    return Finding((*root, *loc), f"is not a field of {kind}", remedy, value)


def _mapping_at(raw: object, path: Path) -> Mapping[str, object]:
    for part in path:
        if isinstance(raw, Mapping):
            raw = raw.get(part)
        elif isinstance(raw, tuple) and isinstance(part, int):
            raw = raw[part]
    return raw if isinstance(raw, Mapping) else {}


def _path_to_remove(details: ErrorDetails) -> Path:
    """Return the path to remove after a validation error, so that the rest can be validated.

    If the value is an entry of a list, the whole list is removed. If only the entry were removed,
    the indexes of the other entries would change.
    """
    loc = wording.field_loc(details)
    if details["type"] == "missing":
        loc = loc[:-1]
    while loc and isinstance(loc[-1], int):
        loc = loc[:-1]
    return loc


def _without_paths(raw: object, paths: Sequence[Path]) -> object:
    """Return a copy of nested values without the keys at these paths."""
    if _THIS_VALUE in paths:
        return {}
    subpaths_by_key: dict[str | int, list[Path]] = defaultdict(list)
    for path in paths:
        subpaths_by_key[path[0]].append(path[1:])
    if paths and isinstance(raw, Mapping):
        subpaths = {key: subpaths_by_key[_pydantic_spelling(key)] for key in raw}
        return {
            key: _without_paths(raw[key], subpaths[key])
            for key in raw
            if _THIS_VALUE not in subpaths[key]
        }
    if paths and isinstance(raw, tuple):
        return tuple(_without_paths(item, subpaths_by_key[index]) for index, item in enumerate(raw))
    return raw


def _pydantic_spelling(key: str | int) -> str | int:
    """Return a key as pydantic's errors spell it: they replace a lone surrogate."""
    is_text = isinstance(key, str)
    return str(key).encode("utf-8", "surrogatepass").decode("utf-8", "replace") if is_text else key
