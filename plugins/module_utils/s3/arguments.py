"""The options with which modules select an object store."""

from __future__ import annotations

from typing import Any

STORE: dict[str, dict[str, Any]] = {
    "store": {"type": "str", "required": True},
    "realm": {"type": "str"},
    "zonegroup": {"type": "str"},
    "zone": {"type": "str"},
}
ANY_STORE = {**STORE, "external": {"type": "bool", "default": False}}
