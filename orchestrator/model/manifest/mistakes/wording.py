"""Rewrites pydantic's errors as messages that say what a field must be and how to correct it."""

from collections.abc import Mapping

from pydantic_core import ErrorDetails

from orchestrator.model.manifest.mistakes import fields
from orchestrator.model.manifest.mistakes.problems import ABSENT, IN_QUOTES, Finding, Path

_INVALID_KEY_SUFFIX = "[key]"
_STORAGE_CONFIG: Path = ("storage", "config")
_LISTS_OF_NAMED_ENTRIES = ("devices", "modules", "nodes")

_MESSAGES: Mapping[str, str] = {
    "missing": "is required",
    "int_type": "must be an integer",
    "float_type": "must be a number",
    "finite_number": "must be a finite number",
    "string_type": "must be a string",
    "bool_type": "must be true or false",
    "model_type": "must be a mapping of fields",
    "dict_type": "must be a mapping",
    "tuple_type": "must be a list",
    "greater_than_equal": "must be at least {ge}",
    "less_than_equal": "must be at most {le}",
    "literal_error": "must be one of {expected}",
    "too_long": "must have at most {max_length} entries",
    "too_short": "must have at least {min_length} entries",
    "string_too_long": "must have at most {max_length} characters",
    "string_too_short": "must have at least {min_length} characters",
}


def from_pydantic_error(details: ErrorDetails, root: Path) -> Finding:
    loc = field_loc(details)
    return Finding(
        (*root, *loc),
        _message(details),
        _remedy(details, loc),
        ABSENT if details["type"] == "missing" else details["input"],
    )


def field_loc(details: ErrorDetails) -> Path:
    """Return the field path of a pydantic error.

    The suffix `[key]`, which pydantic adds for an invalid key, is removed.
    """
    loc = details["loc"]
    return loc[:-1] if loc and loc[-1] == _INVALID_KEY_SUFFIX else loc


def indentation_advice(name: str, *parents: Path) -> str:
    """Return the advice to move a misplaced field into one of the given sections.

    The paths of these sections are relative to `spec`.
    """
    places = " or ".join(".".join(("spec", *(str(part) for part in parent))) for parent in parents)
    return f"{name} belongs under {places}: correct the indentation"


def _message(details: ErrorDetails) -> str:
    context = _error_context(details)
    if details["type"] == "refused":
        return str(context["message"])
    template = _MESSAGES.get(details["type"])
    return template.format(**context) if template else details["msg"]


def _remedy(details: ErrorDetails, loc: Path) -> str:
    context = _error_context(details)
    match details["type"]:
        case "refused":
            return str(context["remedy"])
        case "missing":
            return f"add {loc[-1]}"
        case "string_type":
            return _string_remedy(details["input"], loc)
        case "model_type" if _is_named_list_entry(loc) and isinstance(details["input"], str):
            return f"write it as - name: {details['input']}"
        case "literal_error":
            return _enum_remedy(details["input"], str(context["expected"]))
        case error_type:
            return _REMEDIES.get(error_type, "correct the value").format(**context)


def _is_named_list_entry(loc: Path) -> bool:
    """Return whether the path points to an entry of the list `devices`, `modules` or `nodes`."""
    return len(loc) > 1 and isinstance(loc[-1], int) and loc[-2] in _LISTS_OF_NAMED_ENTRIES


def _error_context(details: ErrorDetails) -> dict[str, object]:
    """Return the context values of a pydantic error. Whole floats such as 1.0 become integers."""
    context = details.get("ctx", {})
    return {
        name: int(value) if isinstance(value, float) and value.is_integer() else value
        for name, value in context.items()
    }


def _string_remedy(value: object, loc: Path) -> str:
    if isinstance(value, bool | int | float):
        return IN_QUOTES
    if loc[:2] == _STORAGE_CONFIG and len(loc) > len(_STORAGE_CONFIG):
        return indentation_advice(str(loc[-1]), loc[:1])
    return "write one text"


def _enum_remedy(value: object, expected: str) -> str:
    choices = expected.replace("'", "").replace(" or ", ", ").split(", ")
    suggestion = fields.closest_match(str(value), choices)
    return f"did you mean {suggestion}?" if suggestion else "use one of them, or remove the field"


_REMEDIES: Mapping[str, str] = {
    "int_type": "write a whole number, without quotes",
    "float_type": "write a number, without quotes",
    "bool_type": "write true or false, without quotes",
    "model_type": "write its fields on lines below it, indented",
    "dict_type": "write names and values on lines below it, indented",
    "tuple_type": "write one line with a dash for each entry",
    "greater_than_equal": "use {ge} or more",
    "less_than_equal": "use {le} or less",
    "too_long": "remove some",
    "too_short": "add one, or remove the field",
    "string_too_long": "shorten it",
    "string_too_short": "write a longer text",
}
