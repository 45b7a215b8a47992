"""Marks a user's texts so that Ansible doesn't read `{{ }}` in them as templates."""

from collections.abc import Mapping
from typing import Any

import yaml

TAG = "!unsafe"


class Unsafe(str):
    """A text that is written to YAML with Ansible's tag `!unsafe`."""

    __slots__ = ()


def plain(value: Any) -> Any:  # noqa: ANN401 - any JSON
    """Mark all strings in a nested value as `!unsafe`, so that Ansible does not template them.

    Keys of mappings stay as they are.
    """
    if isinstance(value, str):
        return Unsafe(value)
    if isinstance(value, Mapping):
        return {key: plain(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [plain(item) for item in value]
    return value


def _represent_unsafe(dumper: yaml.SafeDumper, value: Unsafe) -> yaml.ScalarNode:
    return dumper.represent_scalar(TAG, str(value), style='"')


yaml.SafeDumper.add_representer(Unsafe, _represent_unsafe)
