"""Decides whether to scan a node's disks again, based on the discovery daemon's report.

A new scan is needed when a disk was added or wiped. No scan is needed when a disk was
removed, or when an empty disk got data. As in Rook, the report only triggers scans. It
never decides which disks become OSDs.

This module does no I/O.
"""

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

_IDENTITY = ("name", "size", "type", "serial", "wwn")


@dataclass(frozen=True, slots=True)
class Discovered:
    """The devices in a discovery daemon's report.

    `devices` maps each device to True if it is empty, or else to False. The key is made of the
    device's name, size, type, serial number and WWN.
    """

    devices: Mapping[str, bool] = field(default_factory=dict)

    def has_new_devices(self, before: "Discovered") -> bool:
        """Return whether a device was added or wiped since the previous report."""
        return any(
            name not in before.devices or (empty and not before.devices[name])
            for name, empty in self.devices.items()
        )

    def text(self) -> str:
        return json.dumps(dict(self.devices), sort_keys=True)


def parse(text: str) -> Discovered:
    """Parse the JSON that `Discovered.text()` returns. Invalid input gives an empty report."""
    document = _parse_json(text)
    devices = document if isinstance(document, dict) else {}
    return Discovered({str(name): bool(empty) for name, empty in devices.items()})


def parse_rook_devices(text: str) -> Discovered:
    """Read the field `devices` of Rook's ConfigMap local-device-<node>.

    Invalid input gives an empty report.
    """
    return Discovered(
        {
            _device_identity(device): bool(device.get("empty"))
            for device in _dict_items(_parse_json(text))
        }
    )


def _parse_json(text: str) -> object:
    try:
        return json.loads(text)
    except (ValueError, RecursionError):
        return None


def _dict_items(value: object) -> Iterable[Mapping[str, Any]]:
    return [entry for entry in value if isinstance(entry, dict)] if isinstance(value, list) else []


def _device_identity(device: Mapping[str, Any]) -> str:
    return " ".join(str(device.get(name) or "-") for name in _IDENTITY)
