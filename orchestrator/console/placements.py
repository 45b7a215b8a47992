"""Prints why each host was chosen for mons, mgrs or OSDs, or why not."""

from collections.abc import Sequence
from typing import Any

from orchestrator.console import escaping
from orchestrator.model.daemons.placements import PlacementDecision


def placements_text(decisions: Sequence[PlacementDecision]) -> str:
    """Return one line per daemon type and host that says why the host was chosen or not."""
    width = max((len(decision.host) for decision in decisions), default=0)
    lines = [
        f"  {row.daemon:<3}  {row.host:<{width}}  {row.result:<8}  {row.reason}".rstrip()
        for row in decisions
    ]
    return escaping.lines(["", "placement:", *lines])


def placements_document(decisions: Sequence[PlacementDecision]) -> dict[str, Any]:
    """Return the document `{placement: [{daemon, host, standing, reason}]}`."""
    return {
        "placement": [
            {
                "daemon": str(decision.daemon),
                "host": str(decision.host),
                "standing": str(decision.result),
                "reason": decision.reason,
            }
            for decision in decisions
        ]
    }
