"""A CephCluster that Rook accepts must work here without a change.

`SCHEMA` is a recorded summary of Rook's CRD. In it, `takes` replaces a pattern with a text that
the pattern accepts.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, get_args, get_origin

import pytest
import yaml

from orchestrator.model import manifest
from orchestrator.model.manifest import validation
from orchestrator.model.manifest.mistakes import fields
from orchestrator.model.manifest.text import nodes
from orchestrator.model.spec import CephClusterSpec
from tests import rook_examples, rook_fields

INT32 = 2**31

CLUSTERS = rook_examples.clusters_by_shape()


@dataclass(frozen=True)
class Leaf:
    """One field of the CRD. In its path, `*` means any key and `[]` means any list element."""

    path: tuple[str, ...]
    schema: Mapping[str, Any]

    def __str__(self) -> str:
        return ".".join(self.path)


def child_schemas(schema: Mapping[str, Any]) -> Iterator[tuple[str, Mapping[str, Any]]]:
    yield from schema.get("properties", {}).items()
    if isinstance(schema.get("additionalProperties"), Mapping):
        yield "*", schema["additionalProperties"]
    if "items" in schema:
        yield "[]", schema["items"]


def leaf_fields(schema: Mapping[str, Any], path: tuple[str, ...] = ()) -> Iterator[Leaf]:
    below = list(child_schemas(schema))
    if not below and path:
        yield Leaf(path, schema)
    for name, child in below:
        yield from leaf_fields(child, (*path, name))


def schema_at(path: tuple[str, ...]) -> Mapping[str, Any]:
    schema = SCHEMA
    for part in path:
        schema = dict(child_schemas(schema))[part]
    return schema


SCHEMA = rook_fields.recorded_kinds()["CephCluster"]["spec"]
LEAVES = list(leaf_fields(SCHEMA))
each_leaf = pytest.mark.parametrize("leaf", LEAVES, ids=str)


def sample_value(schema: Mapping[str, Any], name: str = "") -> object:
    """Make a value that the schema accepts."""
    if "enum" in schema:
        return next(value for value in schema["enum"] if value)
    if schema.get("type") == "object":
        required = schema.get("required", ())
        return {key: sample_value(schema["properties"][key]) for key in required}
    if schema.get("type") == "array":
        return (sample_value(schema["items"]),)
    simple = {"boolean": True, "integer": schema.get("minimum", 1), "number": 0.5}
    return simple.get(schema.get("type", ""), text_sample(schema, name))


def text_sample(schema: Mapping[str, Any], name: str) -> str:
    # Rook's Go types check these fields more strictly than the CRD does.
    if name in {"interval", "timeout"}:
        return "10s"
    return schema.get("takes", "a")


def object_around(path: tuple[str, ...], value: object) -> object:
    """Make an object with a value at this path, and with all required fields."""
    for depth in range(len(path) - 1, -1, -1):
        part, parent = path[depth], path[:depth]
        if part == "[]":
            value = (value,)
        elif part == "*":
            value = {"OSD_DOWN" if "muteHealthWarning" in parent else "a": value}
        else:
            schema = schema_at(parent)
            others = (key for key in schema.get("required", ()) if key != part)
            value = {key: sample_value(schema["properties"][key]) for key in others} | {part: value}
    return value


def validate_field(leaf: Leaf, value: object) -> validation.Checked[CephClusterSpec]:
    """Validate a spec with this value in the field. `errors` has the errors of the result."""
    return validation.check(CephClusterSpec, object_around(leaf.path, value), ("spec",))


def model_paths(annotation: object, path: tuple[str, ...] = ()) -> Iterator[tuple[str, ...]]:
    """Yield the path of each field of the models, in the same form as the paths of the CRD."""
    bare = fields._unwrap_type(annotation)
    if fields._is_model(bare):
        for name, child in fields._fields(bare):
            yield from model_paths(child, (*path, name))
    elif get_origin(bare) is Mapping:
        yield from model_paths(get_args(bare)[1], (*path, "*"))
    elif get_origin(bare) is tuple:
        yield from model_paths(get_args(bare)[0], (*path, "[]"))
    else:
        yield path


@pytest.mark.parametrize("shape", CLUSTERS)
def test_every_example_cluster_is_accepted(shape):
    parsed = manifest.parse_manifest(yaml.safe_dump(CLUSTERS[shape]), source="cluster.yaml")

    assert parsed.cluster.key.name
    assert not [warning for warning in parsed.warnings if "is not a field" in warning.message]


def test_the_warning_of_fields_without_an_effect_names_no_default():
    text = yaml.safe_dump(CLUSTERS["defaults-written-out"])
    (warning,) = manifest.parse_manifest(text, source="cluster.yaml").warnings

    assert str(warning).partition(" ")[2] == (
        "this release does not act on: spec.disruptionManagement.managePodBudgets,"
        " spec.priorityClassNames, spec.security.cephx.csi.keyType"
    )


@each_leaf
def test_every_field_of_the_crd_is_known_and_takes_what_the_crd_takes(leaf):
    checked = validate_field(leaf, sample_value(leaf.schema, leaf.path[-1]))

    assert (checked.unknown_fields, checked.errors) == ((), ())


def test_the_models_have_the_fields_of_the_crd_and_no_others():
    assert set(model_paths(CephClusterSpec)) == {leaf.path for leaf in LEAVES}


@each_leaf
def test_every_field_refuses_another_type(leaf):
    wrong = "text" if leaf.schema.get("type") in {"object", "boolean", "integer"} else {"a": ()}
    (finding,) = validate_field(leaf, wrong).errors

    assert finding.value == wrong
    assert finding.remedy


@each_leaf
def test_null_is_absent_everywhere(leaf):
    raw = nodes.without_nulls(object_around(leaf.path, None))
    refused = validation.check(CephClusterSpec, raw, ("spec",)).errors

    if leaf.path[-1] == "[]":
        assert len(refused) == 1, "an element of a list cannot be absent"
    elif leaf.path[-1] in schema_at(leaf.path[:-1]).get("required", ()):
        assert [finding.message for finding in refused] == ["is required"]
    else:
        assert not refused


def constrained_fields(key: str) -> list[Leaf]:
    """Return the fields whose schema has this constraint, such as `minimum`."""
    return [leaf for leaf in LEAVES if key in leaf.schema]


@pytest.mark.parametrize("leaf", constrained_fields("minimum"), ids=str)
def test_every_minimum_of_the_crd_holds(leaf):
    (finding,) = validate_field(leaf, leaf.schema["minimum"] - 1).errors

    assert finding.message == f"must be at least {leaf.schema['minimum']}"


@pytest.mark.parametrize("leaf", constrained_fields("maximum"), ids=str)
def test_every_maximum_of_the_crd_holds(leaf):
    (finding,) = validate_field(leaf, leaf.schema["maximum"] + 1).errors

    assert finding.message == f"must be at most {leaf.schema['maximum']}"


@pytest.mark.parametrize("leaf", constrained_fields("format"), ids=str)
def test_every_number_keeps_its_width(leaf):
    width = INT32 if leaf.schema["format"] == "int32" else 2**63

    assert validate_field(leaf, width).errors


@pytest.mark.parametrize("leaf", constrained_fields("enum"), ids=str)
def test_every_enum_of_the_crd_holds(leaf):
    (finding,) = validate_field(leaf, "no such choice").errors

    assert finding.message.startswith("must be one of")


@pytest.mark.parametrize("leaf", constrained_fields("takes"), ids=str)
def test_every_pattern_of_the_crd_holds(leaf):
    assert validate_field(leaf, "!").errors


@pytest.mark.parametrize("leaf", constrained_fields("maxLength"), ids=str)
def test_every_length_of_the_crd_holds(leaf):
    assert validate_field(leaf, "a" * (leaf.schema["maxLength"] + 1)).errors
    assert validate_field(leaf, "").errors
