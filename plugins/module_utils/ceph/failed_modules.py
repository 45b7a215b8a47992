"""Finds the mgr modules that cannot load. For their commands, Ceph only says "No handler found"."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping


def load_errors(mgr_dump: Mapping[str, Any]) -> dict[str, str]:
    """Map the name of each module that cannot load to the error that the mgr reports."""
    return {
        str(module["name"]): str(module.get("error_string") or "no reason is given")
        for module in mgr_dump.get("available_modules") or ()
        if isinstance(module, dict) and not module.get("can_run", True)
    }
