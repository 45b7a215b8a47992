"""Prints why each host was chosen for mons, mgrs or OSDs, or why not."""

from collections.abc import Sequence
from typing import Any

from orchestrator.console import escaping
from orchestrator.model.daemons.placements import HostVerdict


def placements_text(verdicts: Sequence[HostVerdict]) -> str:
    """Return one line per daemon type and host that says why the host was chosen or not."""
    width = max((len(one.host) for one in verdicts), default=0)
    lines = [
        f"  {one.daemon:<3}  {one.host:<{width}}  {one.standing:<8}  {one.reason}".rstrip()
        for one in verdicts
    ]
    return escaping.lines(["", "placement:", *lines])


def placements_document(verdicts: Sequence[HostVerdict]) -> dict[str, Any]:
    """Return the document `{placement: [{daemon, host, standing, reason}]}`."""
    return {
        "placement": [
            {
                "daemon": str(one.daemon),
                "host": str(one.host),
                "standing": str(one.standing),
                "reason": one.reason,
            }
            for one in verdicts
        ]
    }
