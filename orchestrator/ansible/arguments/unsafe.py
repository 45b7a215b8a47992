"""Marks strings from users as `!unsafe`, so that Ansible doesn't render `{{ }}` in them."""

from collections.abc import Mapping
from typing import Any

import yaml

TAG = "!unsafe"


class Unsafe(str):
    """A string that is written to YAML with Ansible's tag `!unsafe`."""

    __slots__ = ()


def mark_strings(value: Any) -> Any:  # noqa: ANN401 - any JSON
    """Mark each string in a nested value as `!unsafe` if it looks like a Jinja template.

    Other strings get no tag, because Ansible 2.19 reads `!unsafe "off"` as a boolean.
    """
    if isinstance(value, str):
        return Unsafe(value) if "{" in value or value.startswith("#jinja2") else str(value)
    if isinstance(value, Mapping):
        return {mark_strings(key): mark_strings(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [mark_strings(item) for item in value]
    return value


def _represent_unsafe(dumper: yaml.SafeDumper, value: Unsafe) -> yaml.ScalarNode:
    return dumper.represent_scalar(TAG, str(value), style='"')


yaml.SafeDumper.add_representer(Unsafe, _represent_unsafe)
