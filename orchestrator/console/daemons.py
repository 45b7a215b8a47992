"""Prints the list of daemons."""

from collections.abc import Sequence
from dataclasses import asdict
from typing import Any

from rich.table import Table

from orchestrator.console import styled
from orchestrator.model.daemons.roster import Process
from orchestrator.model.facts import Facts
from orchestrator.shared import wording

_SERVES = {
    True: styled.text("yes", "green"),
    False: styled.text("no", "red"),
    None: styled.text("?", "yellow"),
}
_MOST_PORTS = 4


def table(rows: Sequence[Process]) -> Table:
    shown = Table(box=None, header_style="bold", pad_edge=False)
    for name in ("NAME", "HOST", "STATE", "SERVES", "VERSION", "PORTS", "MEMORY", "AGE", "DETAIL"):
        shown.add_column(name, overflow="fold", no_wrap=name not in {"PORTS", "DETAIL"})
    for row in rows:
        many = len(row.ports) > _MOST_PORTS
        cells = (
            row.version,
            f"{row.ports[0]}…{row.ports[-1]}" if many else ",".join(map(str, row.ports)),
            wording.format_bytes(row.memory_bytes) if row.memory_bytes else "",
            "" if row.age_seconds is None else wording.format_age(row.age_seconds),
            row.detail,
        )
        first = (row.name, row.host or "", row.state)
        shown.add_row(*map(styled.text, first), _SERVES[row.serves], *map(styled.text, cells))
    return shown


def document(rows: Sequence[Process], facts: Facts) -> dict[str, Any]:
    return {
        "daemons": [
            {"name": row.name, **asdict(row), "type": str(row.type), "ports": list(row.ports)}
            for row in rows
        ],
        "silent_hosts": [host.name for host in facts.hosts.values() if not host.reachable],
    }
