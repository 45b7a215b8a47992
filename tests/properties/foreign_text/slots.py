"""Finds each string, map and list in a JSON schema, and puts a value there in a sound document.

*Sound* means valid. A *step* is one part of a path: a field's name, a map's key, `ITEM` or `KEY`.
"""

import copy
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

ITEM, KEY = "[]", "<key>"
"""In a path, an element of a list, and a key of a map in place of its value."""


@dataclass(frozen=True)
class Slot:
    """A place in a document. `schemas` has the schema of each step of `path`."""

    path: tuple[str, ...]
    schemas: tuple[Mapping[str, Any], ...] = field(compare=False, repr=False)

    @cached_property
    def name(self) -> str:
        return dotted(self.path)

    @property
    def field(self) -> str:
        """The name of its model and its path in that. A model such as Placement has many uses."""
        models = [depth for depth, schema in enumerate(self.schemas) if "properties" in schema]
        depth = models[-1] if models else -1
        title = self.schemas[depth].get("title", "") if models else ""
        return dotted((title, *self.path[depth + 1 :]))

    @property
    def is_list(self) -> bool:
        return self.schemas[-1].get("type") == "array"


def dotted(path: tuple[str, ...]) -> str:
    """Return a path as text, such as `spec.storage.nodes[].name`."""
    return ".".join(path).replace(f".{ITEM}", ITEM)


@dataclass(frozen=True)
class Schema:
    """A JSON schema, with what only people know of it. Both tables go by the end of a path,
    or by a whole path after `/`.

    - `keys`: the keys that mean something in a map
    - `samples`: sound content for what a document lacks on the way to a slot
    """

    root: Mapping[str, Any]
    keys: Mapping[str, tuple[str, ...]]
    samples: Mapping[str, Any]

    def slots(self) -> Iterator[Slot]:
        return self._slots(self._resolved(self.root), (), ())

    def _slots(self, schema: Mapping[str, Any], path: tuple, above: tuple) -> Iterator[Slot]:
        """Yield the slots at and below `path`. `above` has the schema of each step of `path`."""
        if schema.get("type", "string") in {"string", "array"}:
            yield Slot(path, above)
        for step, inner in self._steps(schema, path):
            yield from self._slots(inner, (*path, step), (*above, inner))

    def _steps(self, schema: Mapping[str, Any], path: tuple) -> Iterator[tuple[str, Mapping]]:
        """Yield each step that leads one level down from this schema, with the schema there."""
        if schema.get("type") == "array":
            yield ITEM, self._resolved(schema.get("items", {}))
        if schema.get("additionalProperties") is True and "properties" not in schema:
            schema = schema_of(_by_ending(self.samples, path) or {})
        for name, inner in schema.get("properties", {}).items():
            yield name, self._resolved(inner)
        others = schema.get("additionalProperties", "properties" not in schema)
        given = next(iter(schema.get("patternProperties", {}).values()), others)
        if schema.get("type") == "object" and given:
            values = self._resolved(given if isinstance(given, Mapping) else {})
            yield KEY, {"type": "string", "value": values}
            if not schema.get("properties"):
                yield from ((key, values) for key in self._keys(path))

    def _keys(self, path: tuple) -> tuple[str, ...]:
        """Return the keys to try in the map at `path`."""
        return _by_ending(self.keys, path) or ("some",)

    def _resolved(self, schema: Mapping[str, Any]) -> Mapping[str, Any]:
        """Follow a reference. Of several types, choose the string, or else the first."""
        if "$ref" in schema:
            return self._resolved(self.root["$defs"][schema["$ref"].rpartition("/")[2]])
        choices = [self._resolved(choice) for choice in schema.get("anyOf", ())]
        texts = (choice for choice in choices if choice.get("type") == "string")
        return next(texts, choices[0]) if choices else schema

    def put(self, document: Mapping[str, Any], slot: Slot, value: Any, index: int = 0) -> Any:
        """Return a copy of the document with the value in the slot.

        A function as `value` gets what is there, or else a sound sample. `index` chooses the
        element of each list on the way.
        """

        def edited(old: Any, depth: int) -> Any:
            """Return a copy of `old`, the content after `depth` steps, with the value in it."""
            if depth == len(slot.path):
                return value(old) if callable(value) else value
            step, path, schema = slot.path[depth], slot.path[: depth + 1], slot.schemas[depth]
            if step == KEY:
                usual = (*path[:-1], self._keys(path[:-1])[0])
                content = old.get(usual[-1]) or self._sample(schema["value"], usual, filled=True)
                return {**old, edited("", depth + 1): content}
            if step == ITEM:
                items = list(old) or [self._sample(schema, path)]
                items[index % len(items)] = edited(items[index % len(items)], depth + 1)
                return items
            there = old.get(step) or self._sample(schema, path, filled=path == slot.path)
            return {**old, step: edited(there, depth + 1)}

        return edited(document, 0)

    def _sample(self, schema: Mapping[str, Any], path: tuple, *, filled: bool = False) -> Any:
        """Return the least that is sound. With `filled`, a list or a map has one entry."""
        if (given := _by_ending(self.samples, path)) is not None:
            return copy.deepcopy(given)
        steps = dict(self._steps(schema, path))
        if schema.get("type") == "array":
            return [self._sample(steps[ITEM], (*path, ITEM))] if filled else []
        if schema.get("type") == "object":
            names = self._keys(path)[:1] if filled and KEY in steps else schema.get("required", ())
            return {name: self._sample(steps[name], (*path, name), filled=True) for name in names}
        plain = {"integer": 1, "number": 1.0, "boolean": True}.get(schema.get("type"), "some")
        return schema.get("enum", [plain])[0]


def _by_ending(table: Mapping[str, Any], path: tuple) -> Any:
    """Return the table's entry for the longest ending of the path, or None."""
    endings = (f"/{dotted(path)}", *(dotted(path[start:]) for start in range(len(path))))
    return next((table[ending] for ending in endings if ending in table), None)


def schema_of(example: object) -> dict[str, Any]:
    """Return a schema that describes an example. Its keys are awkward texts too."""
    if isinstance(example, Mapping):
        inner = {name: schema_of(value) for name, value in example.items()}
        return {"type": "object", "properties": inner, "additionalProperties": True}
    if isinstance(example, list):
        return {"type": "array", "items": schema_of(example[0]) if example else {}}
    return {"type": "string" if isinstance(example, str) else "number"}
