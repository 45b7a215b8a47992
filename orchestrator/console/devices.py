"""Prints the devices of all hosts as a table, JSON or YAML.

Each device is shown with its state and the reason for that state.
"""

from dataclasses import asdict
from typing import Any

from rich import box
from rich.console import Group, RenderableType
from rich.table import Table

from orchestrator.console import escaping, links, styled
from orchestrator.console.wrapping import Rows, has_command
from orchestrator.model.disks.decisions import State
from orchestrator.model.disks.device_report import Listing, device_entry
from orchestrator.model.disks.smart import Smart
from orchestrator.model.plan import Reason
from orchestrator.shared import wording

STYLES = {State.OSD: "green", State.SELECTED: "cyan", State.SKIPPED: ""}


def devices_table(listing: Listing) -> RenderableType:
    """Return a table of all devices, followed by other messages and links to the documentation."""
    table = Table(box=box.SIMPLE, header_style="bold", pad_edge=False)
    health = ("HEALTH", "WEAR") if listing.smart else ()
    for name in ("HOST", "DEVICE", "SIZE", "MODEL", *health, "STATE", "CODE", "REASON"):
        table.add_column(name, overflow="fold")
    for device in listing.devices:
        cells = (
            device.host,
            device.disk.stable_path,
            wording.format_bytes(device.disk.size),
            device.disk.model,
            *(_smart_cells(listing.smart.get((device.host, device.disk.path))) if health else ()),
        )
        state = styled.text(device.state_text, style=STYLES[device.state])
        reason = "see below" if has_command(device.reason) else device.reason
        table.add_row(*map(styled.text, cells), state, *map(styled.text, (device.code, reason)))
    # The hosts without facts, and the names in the manifest that match nothing.
    others = (*listing.skipped_host_messages, *listing.unmatched)
    help_lines = [f"help: {links.help_link('devices')}", *links.help_lines(others)]
    # A cell is too narrow for a command, which must stay on one line.
    remedies = (
        f"{device.host}:{device.disk.stable_path}: {device.reason}"
        for device in listing.devices
        if has_command(device.reason)
    )
    below = (*remedies, *map(_reason_line, others), *help_lines)
    return Group(table, Rows([("", escaping.line(line)) for line in below]))


def devices_document(listing: Listing) -> dict[str, Any]:
    """Return the document `{devices, hosts, unmatched}`. Sizes are in bytes.

    - `devices`: one entry for each device
    - `hosts`: only the hosts for which we have no facts
    - `unmatched`: names in the manifest that match no host or device. If such a name is not tied to
      one host, its field `host` is null.
    """
    devices = []
    for device in listing.devices:
        smart = listing.smart.get((device.host, device.disk.path))
        devices.append(device_entry(device) | ({"smart": asdict(smart)} if smart else {}))
    return {
        "devices": devices,
        "hosts": [_reason_document(reason) for reason in listing.skipped_host_messages],
        "unmatched": [_reason_document(reason) for reason in listing.unmatched],
    }


def _smart_cells(smart: Smart | None) -> tuple[str, str]:
    if smart is None:
        return "", ""
    defects = f", {wording.pluralize(smart.defects, 'defect')}" if smart.defects else ""
    wear = "" if smart.wear is None else f"{smart.wear}%"
    return f"{'passed' if smart.passed else 'FAILING'}{defects}", wear


def _reason_line(reason: Reason) -> str:
    """Format a Reason as one line: `host: Code: message`."""
    return ": ".join(part for part in (reason.host, reason.code, reason.message) if part)


def _reason_document(reason: Reason) -> dict[str, Any]:
    return {"host": reason.host, "code": reason.code, "message": reason.message}
