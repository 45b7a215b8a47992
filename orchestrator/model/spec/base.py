"""Defines the base class for the sections of a spec, and common formats for their fields.

Sections are immutable, are validated strictly, and use Rook's field names. The formats include
quantities, durations, patterns and 32-bit numbers.
"""

import json
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Annotated

from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    GetCoreSchemaHandler,
    GetJsonSchemaHandler,
    PlainValidator,
    WithJsonSchema,
)
from pydantic.alias_generators import to_camel
from pydantic.json_schema import JsonSchemaValue
from pydantic_core import CoreSchema, PydanticCustomError, core_schema

from orchestrator.model.formats import durations
from orchestrator.model.spec import patterns

_QUANTITY = re.compile(
    r"[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+))?"
)
_LONGEST_QUANTITY = 100
_UNSUPPORTED_SYNTAX_REMEDY = (
    "write it without look-around, back-references and possessive repetition"
)


class Section(BaseModel):
    """The base class for all sections of a spec.

    Pydantic reports every unknown field as an error. The manifest parser may turn such an
    error into a warning.
    """

    model_config = ConfigDict(
        frozen=True,
        strict=True,
        extra="forbid",
        alias_generator=to_camel,
        validate_by_name=True,
        validate_by_alias=True,
        allow_inf_nan=False,
        defer_build=True,  # a command builds only the validators of the kinds in its manifest
    )


def refuse(message: str, remedy: str) -> PydanticCustomError:
    """Build the pydantic error for an invalid field, with a hint on how to fix it."""
    return PydanticCustomError("refused", "{message}", {"message": message, "remedy": remedy})


def check_unquoted_values(check: Callable[[str], object]) -> Callable[[object], object]:
    """Return a validator that runs `check` when a string field gets a boolean or a number.

    This gives a better error message. For example, YAML reads `confirmation: yes` as true.
    Pydantic would only tell the user to add quotes, but the string "yes" is invalid too. The
    message from `check` lists the valid values.
    """

    def validate(value: object) -> object:
        if isinstance(value, bool | int | float):
            check(json.dumps(value))
        return value

    return validate


def zero_means(default: int | str) -> AfterValidator:
    """Return a validator that replaces 0 or "" with the given default.

    Rook does the same, because Go cannot distinguish them from a missing value.
    """
    return AfterValidator(lambda value: value or default)


@dataclass(frozen=True, slots=True)
class Matching:
    """A validator for strings: the whole string must match a regular expression from the CRD.

    `message` is the error text. It describes the expected format in words.
    """

    pattern: str
    message: str
    remedy: str

    def __get_pydantic_core_schema__(
        self, source: object, handler: GetCoreSchemaHandler
    ) -> CoreSchema:
        checked_string = core_schema.no_info_after_validator_function(self._check, handler(source))
        return core_schema.no_info_before_validator_function(
            check_unquoted_values(self._check), checked_string
        )

    def __get_pydantic_json_schema__(
        self, schema: CoreSchema, handler: GetJsonSchemaHandler
    ) -> JsonSchemaValue:
        return {**handler(schema), "pattern": f"^({self.pattern})$"}

    def _check(self, value: str) -> str:
        if not re.fullmatch(self.pattern, value):
            raise refuse(self.message, self.remedy)
        return value


def matching(pattern: str, message: str, remedy: str) -> Matching:
    return Matching(pattern, message, remedy)


def confirmation_validator(word: str) -> Matching:
    """Return a validator that accepts only the given confirmation word or an empty string."""
    remedy = f"write {word} to confirm, or remove the field"
    return matching(f"({word})?", f"must be empty or {word}", remedy)


def _validate_regex(value: str) -> str:
    try:
        patterns.check(value)
    except patterns.PatternError as error:
        is_unsupported_syntax = any(
            word in str(error) for word in ("perl operator", "escape", "repetition")
        )
        remedy = _UNSUPPORTED_SYNTAX_REMEDY if is_unsupported_syntax else "correct the pattern"
        message = f"is not a regular expression of Rook's engine (RE2): {error}"
        raise refuse(message, remedy) from None
    return value


def limit_digits(amount: str) -> str:
    """Reject a number with more digits than Python can print. Otherwise return it unchanged."""
    if len(amount) > _LONGEST_QUANTITY:
        raise refuse("is too large", "write a number with an optional suffix, such as 500M")
    return amount


def _validate_quantity(value: object) -> int | str:
    number = _validate_int_or_string(value)
    if not _QUANTITY.fullmatch(limit_digits(str(number))):
        raise refuse("must be a quantity", "write a number with an optional suffix, such as 500M")
    return number


def _validate_int_or_string(value: object) -> int | str:
    if isinstance(value, bool) or not isinstance(value, int | str):
        raise refuse("must be an integer or a string", "write one number or one text")
    return value


def _validate_duration(value: str) -> str:
    if value and not durations.is_valid(value):
        raise refuse("must be a duration", "write numbers with units, such as 45s or 1h30m")
    return value


def unique(noun: str) -> Callable[[tuple[str, ...]], tuple[str, ...]]:
    """Return a validator that refuses duplicates in a list. Its message uses the given noun."""

    def check(values: tuple[str, ...]) -> tuple[str, ...]:
        if len(set(values)) != len(values):
            raise refuse(f"must name every {noun} once", "remove the repeated one")
        return values

    return check


Int32 = Annotated[int, Field(ge=-(2**31), le=2**31 - 1)]
Int64 = Annotated[int, Field(ge=-(2**63), le=2**63 - 1)]
Port = Annotated[int, Field(ge=0, le=65535)]
_INT_OR_STRING = {
    "anyOf": [{"type": "integer"}, {"type": "string"}],
    "x-kubernetes-int-or-string": True,
}
IntOrString = Annotated[
    int | str, PlainValidator(_validate_int_or_string), WithJsonSchema(_INT_OR_STRING)
]
Quantity = Annotated[
    int | str,
    PlainValidator(_validate_quantity),
    WithJsonSchema({**_INT_OR_STRING, "pattern": f"^({_QUANTITY.pattern})$"}),
]
Duration = Annotated[
    str,
    BeforeValidator(check_unquoted_values(_validate_duration)),
    AfterValidator(_validate_duration),
]
Pattern = Annotated[str, AfterValidator(_validate_regex)]
StringMap = Mapping[str, str]
