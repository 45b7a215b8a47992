"""Finds the Ceph clusters in other namespaces, whose disks must never be wiped."""

import re
from collections.abc import Iterator
from contextlib import suppress

from orchestrator.model.formats.raw import Raw, text_at
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, POD, Connection

_ALL_NAMESPACES = ""
_FSID_ARGUMENT = re.compile(r"--fsid=([0-9a-f-]{36})")


def list_fsids(connection: Connection, own_namespace: str) -> list[str] | None:
    """Return the fsids of the clusters outside our namespace, or None if they are unknown.

    Each operator may list all pods, and so sees the mons. One that manages several namespaces may
    also list CephClusters, and so sees a cluster whose pods are all stopped.
    """
    try:
        objects = list(connection.list(POD, _ALL_NAMESPACES, labels="app=rook-ceph-mon"))
    except StoreError:
        return None
    with suppress(StoreError):
        objects += connection.list(CEPH_CLUSTER, _ALL_NAMESPACES)
    others = (raw for raw in objects if raw["metadata"]["namespace"] != own_namespace)
    return sorted({fsid for raw in others for fsid in _fsids_in(raw) if fsid})


def _fsids_in(pod_or_cluster: Raw) -> Iterator[str]:
    yield text_at(pod_or_cluster, "status", "ceph", "fsid")
    for container in pod_or_cluster["spec"].get("containers") or ():
        matches = map(_FSID_ARGUMENT.fullmatch, container.get("args") or ())
        yield from (match[1] for match in matches if match)
