"""Reads the CRUSH rules that Ceph dumps."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping


def named_steps(rule: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return the steps of a CRUSH rule that have a name.

    Ceph dumps a few tunables, such as `set_chooseleaf_stable`, with a number and no name.
    """
    return [step for step in rule["steps"] if "op" in step]
