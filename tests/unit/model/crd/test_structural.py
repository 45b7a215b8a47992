"""A pydantic model becomes a structural schema."""

from collections.abc import Mapping
from typing import Annotated, Literal

from pydantic import Field

from orchestrator.model.crd import structural
from orchestrator.model.spec.base import Int32, Int64, Quantity, Section, matching


class Inner(Section):
    """Words for developers."""

    name: str


class Outer(Section):
    word: Annotated[str, matching("a|b", "must be a or b", "write a")] = ""
    choice: Literal["x", "y"] = "x"
    narrow: Int32 = 0
    wide: Int64 = 0
    large: Annotated[int, Field(ge=0, le=2**32 - 1)] = 0
    few: Annotated[int, Field(ge=1, le=9)] = 1
    inner: Inner | None = None
    inners: tuple[Inner, ...] = ()
    amounts: Mapping[str, Quantity] = Field(default_factory=dict)


def field_schema(name, opened=()):
    """Return the schema of a field of `Outer`. The objects in `opened` keep unknown fields."""
    return structural.schema(Outer, opened)["properties"][name]


def test_a_pattern_must_match_the_whole_text():
    assert field_schema("word") == {"type": "string", "pattern": "^(a|b)$", "nullable": True}


def test_null_is_no_value_of_an_enum_because_kubectl_refuses_such_a_crd():
    assert field_schema("choice") == {"type": "string", "enum": ["x", "y"], "nullable": True}


def test_the_size_of_a_number_is_written_as_its_format():
    assert field_schema("narrow") == {"type": "integer", "format": "int32", "nullable": True}
    assert field_schema("wide") == {"type": "integer", "format": "int64", "nullable": True}
    assert field_schema("large") == {
        "type": "integer",
        "format": "int64",
        "minimum": 0,
        "maximum": 2**32 - 1,
        "nullable": True,
    }
    assert field_schema("few") == {"type": "integer", "minimum": 1, "maximum": 9, "nullable": True}


def test_objects_are_written_in_full_and_required_fields_are_not_nullable():
    inner = {"type": "object", "required": ["name"], "properties": {"name": {"type": "string"}}}

    assert field_schema("inner") == {**inner, "nullable": True}
    assert field_schema("inners") == {"type": "array", "items": inner, "nullable": True}


def test_a_quantity_is_a_number_or_a_text():
    value = field_schema("amounts")["additionalProperties"]

    assert value["x-kubernetes-int-or-string"] is True
    assert value["anyOf"] == [{"type": "integer"}, {"type": "string"}]
    assert "type" not in value


def test_only_listed_objects_keep_unknown_fields():
    opened = field_schema("inner", {"inner"})

    assert opened["x-kubernetes-preserve-unknown-fields"] is True
    assert "x-kubernetes-preserve-unknown-fields" not in field_schema("inners", {"inner"})["items"]
