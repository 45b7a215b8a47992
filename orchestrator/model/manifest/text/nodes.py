"""YAML nodes with their line and column, so that error messages can name a line."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from orchestrator.model.manifest.mistakes.problems import Path
from orchestrator.model.manifest.text.scalars import Value


@dataclass(slots=True, kw_only=True)
class Node:
    """One YAML value with its line and column.

    `size` is the number of values in this node, including the node itself and all nested values.
    A YAML alias counts as a full copy of its target.
    """

    line: int
    column: int
    size: int = 1


@dataclass(slots=True, kw_only=True)
class Scalar(Node):
    """A YAML scalar: its parsed `value` and its `text`. `plain` is YAML's unquoted style."""

    value: Value
    text: str
    plain: bool


@dataclass(slots=True, kw_only=True)
class Items(Node):
    items: list[Node] = field(default_factory=list)


@dataclass(slots=True, kw_only=True)
class Fields(Node):
    """A YAML mapping.

    `keys` has the line and column of each key. `merged` has the values of merge keys (`<<`).
    """

    values: dict[str, Node] = field(default_factory=dict)
    keys: dict[str, tuple[int, int]] = field(default_factory=dict)
    merged: list[Node] = field(default_factory=list)


def to_python(node: Node) -> object:
    """Convert `node` to plain Python values. Keys with the value null are left out."""
    match node:
        case Fields(values=values):
            pairs = ((key, to_python(value)) for key, value in values.items())
            return {key: value for key, value in pairs if value is not None}
        case Items(items=items):
            return tuple(to_python(item) for item in items)
        case Scalar(value=value):
            return value
    raise TypeError(f"not a node: {node!r}")


def line_and_column(node: Node, path: Path) -> tuple[int, int]:
    """Return the line and column of the field at a path.

    If the field does not exist, return the position of its nearest existing parent.
    """
    line, column = node.line, node.column
    for part in path:
        match node:
            case Fields(values=values, keys=keys) if part in values:
                line, column = keys[str(part)]
                node = values[str(part)]
            case Items(items=items) if isinstance(part, int) and part < len(items):
                node = items[part]
                line, column = node.line, node.column
            case _:
                break
    return line, column


def source_text(node: Node, path: Path) -> str:
    """Return the source text of the scalar at `path`, such as `0123`.

    The result is empty if there is no scalar.
    """
    for part in path:
        match node:
            case Fields(values=values) if part in values:
                node = values[str(part)]
            case Items(items=items) if isinstance(part, int) and part < len(items):
                node = items[part]
            case _:
                return ""
    return node.text if isinstance(node, Scalar) else ""


def without_nulls(value: object) -> dict[str, object]:
    """Return a copy of a Kubernetes object without its null fields, at any depth."""
    cleaned = _remove_nulls(value)
    return cleaned if isinstance(cleaned, dict) else {}


def _remove_nulls(value: object) -> object:
    if isinstance(value, Mapping):
        return {str(key): _remove_nulls(item) for key, item in value.items() if item is not None}
    if isinstance(value, list | tuple):
        return tuple(_remove_nulls(item) for item in value)
    return value
