"""Finds the mgr modules that cannot load, or have failed.

For the commands of a module that cannot load, Ceph only says "No handler found".
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from .ceph_client import CephClient

_CHECK = "MGR_MODULE_ERROR"


def status_with_details(client: CephClient) -> Any:  # noqa: ANN401 - JSON
    """Return `ceph status`. Its summary names none of several failed modules, so add `detail`."""
    status = client.command("status")
    checks = (status.get("health") or {}).get("checks") if isinstance(status, dict) else None
    if checks and checks.get(_CHECK, {}).get("summary", {}).get("count", 0) > 1:
        detailed = client.command("health", detail="detail")["checks"].get(_CHECK, {})
        checks[_CHECK]["detail"] = detailed.get("detail", [])
    return status


def load_errors(mgr_dump: Mapping[str, Any]) -> dict[str, str]:
    """Map the name of each module that cannot load to the error that the mgr reports."""
    return {
        str(module["name"]): str(module.get("error_string") or "no reason is given")
        for module in mgr_dump.get("available_modules") or ()
        if isinstance(module, dict) and not module.get("can_run", True)
    }
