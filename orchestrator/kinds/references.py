"""Finds the resources that a field of a spec refers to."""

from collections.abc import Iterator
from typing import Any


def referenced_names(value: Any) -> Iterator[str]:  # noqa: ANN401 - JSON
    """Yield the names of the resources that a field of a spec refers to.

    - For a string, yield the string.
    - For a mapping whose only key is `name`, yield that name.
    - For other mappings and for lists, yield the values of the `*PoolName` fields in them.
    """
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict) and set(value) == {"name"}:
        yield value["name"]
    elif isinstance(value, list | tuple):
        yield from (
            name for one in value if isinstance(one, dict) for name in referenced_names(one)
        )
    elif isinstance(value, dict):
        for key, one in value.items():
            yield from (
                referenced_names(one)
                if key.endswith("PoolName") or isinstance(one, list | tuple)
                else ()
            )
