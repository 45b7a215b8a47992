"""Extracts the manifest fields that select a node's disks.

A change of these fields triggers a new disk scan. Fields such as an OSD's device class or
weight are left out, because changing them needs no access to the disk.

This module does no I/O.
"""

from typing import Any

from orchestrator.model.formats.raw import Raw
from orchestrator.model.names import HostName

SELECTION_FIELDS = ("useAllDevices", "deviceFilter", "devicePathFilter")
"""The fields of `storage` and `storage.nodes` that decide which disks are used.

This list leaves out `devices` and `config`, because separate code handles these two fields.
"""

CEPH_ONLY_KEYS = frozenset({"crushRoot", "deviceClass", "initialWeight", "primaryAffinity"})
"""The keys of the storage `config` that only change settings in Ceph, not the disk itself."""


def fields_for_node(spec: Raw, node: HostName) -> dict[str, Any]:
    """Return the fields of the CephCluster spec that select the disks of one node."""
    storage = spec.get("storage") or {}
    policy = spec.get("cleanupPolicy") or {}
    uses_all_nodes = bool(storage.get("useAllNodes"))
    nodes = [] if uses_all_nodes else (storage.get("nodes") or [])
    return {
        "wipe": bool(policy.get("wipeDevicesFromOtherClusters")),
        "all": uses_all_nodes,
        "cluster": _selection(storage),
        "own": [_selection(entry) for entry in nodes if _matches_node(entry, node)],
    }


def _matches_node(entry: Raw, node: HostName) -> bool:
    """Return whether an entry of `storage.nodes` matches the node's name.

    Upper and lower case don't matter, and a short name matches its full name.
    """
    return _short_name(str(entry.get("name") or "")) == _short_name(str(node))


def _short_name(name: str) -> str:
    return name.lower().partition(".")[0]


def _selection(section: Raw) -> dict[str, Any]:
    return {
        **{name: section[name] for name in SELECTION_FIELDS if section.get(name) is not None},
        "config": _config(section),
        "devices": [
            {
                "name": device.get("name"),
                "fullpath": device.get("fullpath"),
                "config": _config(device),
            }
            for device in section.get("devices") or ()
        ],
    }


def _config(section: Raw) -> dict[str, str]:
    config = section.get("config") or {}
    return {key: value for key, value in config.items() if key not in CEPH_ONLY_KEYS}
