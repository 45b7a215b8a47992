"""Finds references to other resources in a spec, such as the pool in `blockPoolName`."""

from collections.abc import Iterator
from typing import Any


def referenced_names(value: Any) -> Iterator[str]:  # noqa: ANN401 - JSON
    """Yield the resource names in the value of one spec field.

    - `"data"` gives `data`.
    - `{"name": "data"}` gives `data`, if `name` is the only key.
    - Other mappings and lists are searched for keys that end in `PoolName`. For example,
      `[{"dataPoolName": "data"}]` gives `data`.
    """
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict) and set(value) == {"name"}:
        yield value["name"]
    elif isinstance(value, list | tuple):
        for element in value:
            if isinstance(element, dict):
                yield from referenced_names(element)
    elif isinstance(value, dict):
        for key, nested in value.items():
            if key.endswith("PoolName") or isinstance(nested, list | tuple):
                yield from referenced_names(nested)
