"""Turns the nodes of a Kubernetes cluster into hosts of an inventory.

- As in Rook, the host name comes from the label kubernetes.io/hostname. The setting
  ROOK_CUSTOM_HOSTNAME_LABEL can choose a different label.
- A NotReady node counts as unreachable. We do not assume that its daemons are gone.
- A cordoned node has a taint, so it gets no new daemons.

This module does no I/O.
"""

import hashlib
import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from orchestrator.ansible.results.facts import Member
from orchestrator.model.facts import Taint
from orchestrator.model.formats.raw import Raw
from orchestrator.model.names import HostName
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.outcome import Failure
from orchestrator.shared import kube_objects, quantities

USUAL = OperatorSettings()
NODE_CLASS = "osd.rook.io/device-class"


@dataclass(frozen=True, slots=True, kw_only=True)
class Node:
    """A node of the Kubernetes cluster.

    - `member`: the node as a host of the inventory
    - `object_name`: the name of the Node object; the name in the inventory may differ
    - `not_ready_reason`: why the node is not ready; empty if it is ready
    - `boot_identity`: the Node's uid and boot ID; it changes if the node reboots or is created
      again
    """

    member: Member
    object_name: str
    not_ready_reason: str
    memory_bytes: int
    boot_identity: str


def read(raw: Iterable[Raw], settings: OperatorSettings = USUAL) -> tuple[Node, ...]:
    """Read all nodes, and sort them by name."""
    nodes = (_node(node, settings) for node in raw)
    return tuple(sorted(nodes, key=lambda node: node.member.name))


def _node(raw: Raw, settings: OperatorSettings) -> Node:
    metadata, status = raw["metadata"], raw.get("status") or {}
    labels = {str(key): str(value) for key, value in (metadata.get("labels") or {}).items()}
    info = status.get("nodeInfo") or {}
    return Node(
        member=Member(
            name=HostName(kube_objects.hostname(raw, settings.hostname_label)),
            address=kube_objects.internal_address(raw),
            labels=labels,
            taints=_taints(raw),
            allow_loop_devices=settings.allow_loop_devices,
            pods=True,
        ),
        object_name=str(metadata["name"]),
        not_ready_reason=_not_ready_reason(status),
        memory_bytes=quantities.whole(str((status.get("capacity") or {}).get("memory") or "0")),
        boot_identity=f"{metadata.get('uid', '')} {info.get('bootID', '')}",
    )


def _taints(raw: Raw) -> tuple[Taint, ...]:
    listed = (raw.get("spec") or {}).get("taints") or ()
    return tuple(
        Taint(
            key=str(taint["key"]), effect=str(taint["effect"]), value=str(taint.get("value") or "")
        )
        for taint in listed
    )


def _not_ready_reason(status: Raw) -> str:
    ready = [
        condition
        for condition in status.get("conditions") or ()
        if condition.get("type") == "Ready"
    ]
    if not ready:
        return "the node's kubelet has not told yet whether it is ready"
    if ready[0].get("status") == "True":
        return ""
    why = ready[0].get("message") or ready[0].get("reason") or "no reason was given"
    return f"the node is not ready: {why}"


def not_ready_failures(nodes: Iterable[Node]) -> tuple[Failure, ...]:
    """Return an "unreachable" Failure for each NotReady node."""
    return tuple(
        Failure(host=node.member.name, task="", message=node.not_ready_reason, unreachable=True)
        for node in nodes
        if node.not_ready_reason
    )


def disk_scan_hash(node: Node, disk_selection: Mapping[str, Any]) -> str:
    """Return a hash that changes when the node's disks must be scanned again.

    The hash covers the node's disk selection in the manifest, its device class and its boot ID.
    """
    class_label = {key: value for key, value in node.member.labels.items() if key == NODE_CLASS}
    text = json.dumps(
        [disk_selection, node.boot_identity, class_label], sort_keys=True, default=str
    )
    return hashlib.sha256(text.encode()).hexdigest()[:16]
