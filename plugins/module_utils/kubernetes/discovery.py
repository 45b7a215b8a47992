"""Lists a node's disks in a ConfigMap, like Rook's discovery daemon, and keeps the list current.

The data comes from the kernel and udev, so no device is opened.

This file can run as a program that checks the disks every few seconds. To save memory, the
program does not load the Kubernetes client. A short-lived subprocess writes the ConfigMap.
"""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import threading
from typing import TYPE_CHECKING, Any

from ..disk import sysfs, udev
from ..shared import kube_names

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    Object = dict[str, Any]

MODULE = "ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.discovery"
APP = "rook-discover"
PUBLISH = "publish"
# The names of two environment variables.
NODE = "NODE_NAME"
NAMESPACE = "POD_NAMESPACE"

LOOK_SECONDS = 5.0
"""The time between two polls for disk events."""
SETTLE_SECONDS = 2.0
"""The time to wait before a disk scan, because a new disk causes several events in a row."""

WHOLE_SECONDS = 3600.0
"""All disks are read at least this often, in case an event was missed.

This is Rook's ROOK_DISCOVER_DEVICES_INTERVAL.
"""

_IGNORED_TYPES = ("rom", "dm")
_CONTENT_PROPERTIES = ("ID_FS_TYPE", "ID_PART_TABLE_TYPE")


def fingerprint() -> tuple[Any, ...]:
    """Return a value that changes with every event of a block device.

    The value consists of the device names and the modification times of udev's database files.
    """
    try:
        udev_files = [
            (entry.name, entry.stat().st_mtime_ns)
            for entry in os.scandir(udev.DATABASE)
            if entry.name.startswith("b")
        ]
    except OSError:
        udev_files = []
    return tuple(sorted(_names())), tuple(sorted(udev_files))


def _names() -> list[str]:
    try:
        return os.listdir(sysfs.BLOCK)  # noqa: PTH208 - only the names are needed
    except OSError:
        return []


def devices() -> list[Object]:
    """List the block devices in the format that Rook's discovery daemon uses."""
    return sorted(_walk_devices(sysfs.tree(), parent=""), key=lambda device: str(device["name"]))


def _walk_devices(nodes: Sequence[Mapping[str, Any]], parent: str) -> Iterator[Object]:
    for node in nodes:
        if node["type"] not in _IGNORED_TYPES and node["size"]:
            yield _device_entry(node, parent)
        yield from _walk_devices(node["children"], node["kname"])


def _device_entry(node: Mapping[str, Any], parent: str) -> Object:
    udev_record = udev.read_record(node["maj:min"])
    properties = udev_record.properties
    content = next((properties[name] for name in _CONTENT_PROPERTIES if properties.get(name)), "")
    return {
        "name": node["kname"],
        "parent": parent,
        "hasChildren": bool(node["children"]),
        "devLinks": " ".join(sorted(udev_record.links)),
        "size": node["size"],
        "uuid": properties.get("ID_FS_UUID") or properties.get("ID_PART_TABLE_UUID") or "",
        "serial": properties.get("ID_SERIAL_SHORT") or node["serial"],
        "type": node["type"],
        "rotational": node["rota"] == "1",
        "readOnly": node["ro"] == "1",
        "Partitions": None,
        "filesystem": properties.get("ID_FS_TYPE", ""),
        "mountpoint": "",
        "vendor": properties.get("ID_VENDOR") or node["vendor"],
        "model": properties.get("ID_MODEL") or node["model"],
        "wwn": properties.get("ID_WWN") or node["wwn"],
        "wwnVendorExtension": properties.get("ID_WWN_VENDOR_EXTENSION", ""),
        "empty": not content and not node["children"],
        "real-path": node["path"],
        "kernel-name": node["kname"],
    }


def config_map(node: str, namespace: str, disks: Sequence[Mapping[str, Any]]) -> Object:
    """Return the ConfigMap in which Rook lists a node's disks."""
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {
            "name": kube_names.object_name(kube_names.DISCOVERED_DISKS, node),
            "namespace": namespace,
            "labels": {"app": APP, "rook.io/node": node},
        },
        "data": {"devices": json.dumps(disks, sort_keys=True)},
    }


def publish_in_subprocess(node: str, namespace: str, disks: Sequence[Mapping[str, Any]]) -> str:
    """Publish the node's disk list as a ConfigMap. Return the error text, or "" on success.

    A subprocess makes the API calls.
    """
    result = subprocess.run(
        [sys.executable, "-m", MODULE, PUBLISH],
        input=json.dumps(config_map(node, namespace, disks)),
        capture_output=True,
        text=True,
        check=False,
    )
    lines = result.stderr.strip().splitlines() or [f"it ended with {result.returncode}"]
    return lines[-1] if result.returncode else ""


def publish() -> None:
    """Read a ConfigMap from standard input, and write it to the API server."""
    from . import api as kubernetes_api  # noqa: PLC0415 - only this process needs Ansible

    body = json.load(sys.stdin)
    try:
        kubernetes_api.Api(body["metadata"]["namespace"]).apply(body)
    except kubernetes_api.KubernetesError as error:
        raise SystemExit(str(error)) from error


class Discovery:
    """Polls a node's disks, and updates their ConfigMap when they change."""

    def __init__(self, node: str, namespace: str, full_scan_seconds: float = WHOLE_SECONDS) -> None:
        self._node = node
        self._namespace = namespace
        self._polls_per_full_scan = max(1, round(full_scan_seconds / LOOK_SECONDS))
        self._last_fingerprint: tuple[Any, ...] | None = None
        self._polls_until_scan = 0
        self._published_disks: list[Object] | None = None

    def is_scan_due(self) -> bool:
        """Check for disk events, and return whether a full disk scan is due.

        A scan is due after an event, or if the last scan was long ago.
        """
        current_fingerprint = fingerprint()
        self._polls_until_scan -= 1
        needs_scan = current_fingerprint != self._last_fingerprint or self._polls_until_scan <= 0
        self._last_fingerprint = current_fingerprint
        return needs_scan

    def scan_and_publish(self) -> str:
        """Scan the disks, and publish the list if it has changed. Return the error text or ""."""
        disks = devices()
        self._polls_until_scan = self._polls_per_full_scan
        if disks == self._published_disks:
            return ""
        problem = publish_in_subprocess(self._node, self._namespace, disks)
        if problem:
            self._polls_until_scan = 1  # try again with the next check
        else:
            self._published_disks = disks
        return problem

    def run(self, stopped: threading.Event) -> None:
        while not stopped.is_set():
            if self.is_scan_due():
                stopped.wait(SETTLE_SECONDS if self._published_disks is not None else 0.0)
                problem = self.scan_and_publish()
                if problem:
                    sys.stderr.write(f"the list of disks could not be written: {problem}\n")
            stopped.wait(LOOK_SECONDS)


def main(arguments: Sequence[str]) -> None:
    """Run the disk discovery program. `arguments` selects what it does.

    - No argument: watch the disks until SIGTERM.
    - A number: watch the disks, with this many seconds between full scans.
    - `publish`: read a ConfigMap from standard input, write it to the API server, and exit.
    """
    if list(arguments) == [PUBLISH]:
        publish()
        return
    stopped = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopped.set())
    full_scan_seconds = float(arguments[0]) if arguments else WHOLE_SECONDS
    Discovery(os.environ[NODE], os.environ[NAMESPACE], full_scan_seconds).run(stopped)


if __name__ == "__main__":
    main(sys.argv[1:])
