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
    result = Table(box=None, header_style="bold", pad_edge=False)
    for name in ("NAME", "HOST", "STATE", "SERVES", "VERSION", "PORTS", "MEMORY", "AGE", "DETAIL"):
        result.add_column(name, overflow="fold", no_wrap=name not in {"PORTS", "DETAIL"})
    for row in rows:
        has_many_ports = len(row.ports) > _MOST_PORTS
        last_cells = (
            row.version,
            f"{row.ports[0]}…{row.ports[-1]}" if has_many_ports else ",".join(map(str, row.ports)),
            wording.format_bytes(row.memory_bytes) if row.memory_bytes else "",
            "" if row.age_seconds is None else wording.format_age(row.age_seconds),
            row.detail,
        )
        first_cells = (row.name, row.host or "", row.state)
        result.add_row(
            *map(styled.text, first_cells), _SERVES[row.serves], *map(styled.text, last_cells)
        )
    return result


def _entry(row: Process) -> dict[str, Any]:
    entry = {"name": row.name, **asdict(row), "type": str(row.type), "ports": list(row.ports)}
    entry.pop("pods_refusing_tls", None)  # each pod has its own row, with `serves`
    return entry


def document(rows: Sequence[Process], facts: Facts) -> dict[str, Any]:
    return {
        "daemons": [_entry(row) for row in rows],
        "silent_hosts": [host.name for host in facts.hosts.values() if not host.reachable],
    }
