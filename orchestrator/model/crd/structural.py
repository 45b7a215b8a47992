"""Converts a pydantic model to a structural schema, which Kubernetes requires for a CRD.

The schema has no references, and it only uses what Kubernetes 1.20 knows.
"""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from pydantic import BaseModel

_FORMATS = {(-(2**31), 2**31 - 1): "int32", (-(2**63), 2**63 - 1): "int64"}
_COPIED_KEYWORDS = (
    "description",
    "type",
    "format",
    "anyOf",
    "enum",
    "pattern",
    "minimum",
    "maximum",
    "minLength",
    "maxLength",
    "minItems",
    "maxItems",
    "minProperties",
    "maxProperties",
    "x-kubernetes-int-or-string",
    "x-kubernetes-list-map-keys",
    "x-kubernetes-list-type",
)


def schema(model: type[BaseModel], free_form_paths: Collection[str]) -> dict[str, Any]:
    """Convert a pydantic model to a structural schema.

    The argument `free_form_paths` lists the paths at which the API server must keep unknown fields.
    """
    raw = model.model_json_schema(by_alias=True)
    return _Writer(raw.get("$defs", {}), free_form_paths).write(raw, path="")


def walk(root: dict[str, Any], path: str = "") -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield a structural schema and all schemas in it, each with its path."""
    yield path, root
    for name, child in root.get("properties", {}).items():
        yield from walk(child, f"{path}.{name}".lstrip("."))
    if "items" in root:
        yield from walk(root["items"], f"{path}[]")
    if isinstance(root.get("additionalProperties"), Mapping):
        yield from walk(root["additionalProperties"], f"{path}.*")


class _Writer:
    def __init__(self, definitions: Mapping[str, Any], free_form_paths: Collection[str]) -> None:
        self._definitions = definitions
        self._free_form_paths = free_form_paths

    def write(self, raw: Mapping[str, Any], path: str) -> dict[str, Any]:
        """Convert the JSON schema of one field to a structural schema.

        `path` is the field's path. In it, `[]` stands for any list item, and `*` for any map key.
        """
        raw = self._resolve_ref(raw)
        # `_resolve_ref` leaves () in place of an `anyOf` that it has simplified.
        copied = {key: raw[key] for key in _COPIED_KEYWORDS if key in raw and raw[key] != ()}
        converted = _use_integer_format(copied)
        if "properties" in raw:
            converted |= self._convert_properties(raw, path)
        if "items" in raw:
            converted["items"] = self.write(raw["items"], f"{path}[]")
        for values in _map_value_schemas(raw):
            converted["additionalProperties"] = self.write(values, f"{path}.*")
        if path in self._free_form_paths:
            converted["x-kubernetes-preserve-unknown-fields"] = True
        return converted

    def _convert_properties(self, raw: Mapping[str, Any], path: str) -> dict[str, Any]:
        required = [name for name in raw["properties"] if name in raw.get("required", ())]
        fields = {}
        for name, child in sorted(raw["properties"].items()):
            converted = self.write(child, f"{path}.{name}".lstrip("."))
            fields[name] = converted if name in required else _allow_null(converted)
        return {**({"required": required} if required else {}), "properties": fields}

    def _resolve_ref(self, raw: Mapping[str, Any]) -> Mapping[str, Any]:
        """Resolve the schema's `$ref`, and simplify `anyOf: [X, null]` to `X`."""
        choices = [choice for choice in raw.get("anyOf", ()) if choice.get("type") != "null"]
        if len(choices) == 1:
            return self._resolve_ref({**raw, **choices[0], "anyOf": ()})
        if "$ref" in raw:
            name = raw["$ref"].rpartition("/")[2]
            # The docstring of a class is for developers, so it is left out.
            field_description = {key: raw[key] for key in ("description",) if key in raw}
            definition = {
                key: value for key, value in self._definitions[name].items() if key != "description"
            }
            return self._resolve_ref({**definition, **field_description})
        return raw


def _map_value_schemas(raw: Mapping[str, Any]) -> Iterator[Mapping[str, Any]]:
    """Yield the schemas of a map's values.

    The keys are ignored, because a structural schema cannot describe them.
    """
    if isinstance(raw.get("additionalProperties"), Mapping):
        yield raw["additionalProperties"]
    yield from raw.get("patternProperties", {}).values()


def _use_integer_format(field_schema: dict[str, Any]) -> dict[str, Any]:
    """Replace an integer's `minimum` and `maximum` with `format: int32` or `int64`.

    For example, `maximum: 2147483647` becomes `format: int32`. A narrower limit, such as
    `maximum: 100`, stays.
    """
    if field_schema.get("type") != "integer":
        return field_schema
    for (low, high), name in _FORMATS.items():
        if field_schema.get("minimum", low) >= low and field_schema.get("maximum") == high:
            field_schema |= {"format": name}
            del field_schema["maximum"]
    if field_schema.get("minimum") in {low for low, _ in _FORMATS}:
        del field_schema["minimum"]
    if field_schema.get("maximum", 0) > 2**31 - 1:
        field_schema |= {"format": "int64"}
    return field_schema


def _allow_null(field_schema: dict[str, Any]) -> dict[str, Any]:
    """Mark an optional field as `nullable`. Null then means the same as a missing field.

    If the field has an `enum` list, we do not add null to it, because kubectl would refuse the CRD.
    """
    return {**field_schema, "nullable": True}
