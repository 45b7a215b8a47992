"""Compares the parameters of `ceph osd pool set`, for both the plan and the module `ceph_pool`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from . import config_value

if TYPE_CHECKING:
    from collections.abc import Mapping

UNSET = "unset"


def differing(wanted: Mapping[str, object], current: Mapping[str, object]) -> dict[str, str]:
    """Return the parameters that must be set, with their wanted values.

    Setting a parameter to 0 or `unset` clears it, and Ceph then no longer lists it.
    """
    texts = {name: str(value) for name, value in wanted.items()}
    return {
        name: value
        for name, value in texts.items()
        if not config_value.are_equivalent(str(current.get(name, _value_if_unlisted(value))), value)
    }


def _value_if_unlisted(wanted: str) -> str:
    """Return what to compare `wanted` with if Ceph does not list the parameter."""
    return UNSET if wanted == UNSET else "0"
