"""Builds the Secrets and the mon address list that the Ceph CSI drivers need, as in Rook.

The functions in this file do no I/O.
"""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

from .. import cluster as kubernetes_cluster
from .. import report as kubernetes_report
from ..updates import drift as kubernetes_drift

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from ..cluster import Cluster

    Object = dict[str, Any]

NAME = "csi"
CONFIG = "rook-ceph-csi-config"
KEY = "csi-cluster-config-json"
SECRETS = (
    "rook-csi-rbd-provisioner",
    "rook-csi-rbd-node",
    "rook-csi-cephfs-provisioner",
    "rook-csi-cephfs-node",
)
_CSI_USER_PREFIX = "client.csi-"
_GENERATION = re.compile(r"\.\d+$")


def secret_name(entity: str) -> str:
    """Return the name of a CSI user's Secret, or "" if the entity is not a CSI user."""
    base = _GENERATION.sub("", entity)
    return base.replace("client.", "rook-", 1) if base.startswith(_CSI_USER_PREFIX) else ""


def user_secret_data(entity: str, key: str) -> dict[str, str]:
    """Return the Secret data for the Ceph user of a CSI driver."""
    return {"userID": entity.replace("client.", "", 1), "userKey": key}


def secret_has_user(secret_data: Mapping[str, str], entity: str, key: str) -> bool:
    """Return whether the existing Secret data already contains this Ceph user and key.

    When Rook rotates a key, it creates a numbered user, such as `csi-rbd-node.1` for
    `csi-rbd-node`. A Secret with the numbered user also gives True, whatever its key is.
    """
    wanted = user_secret_data(entity, key)
    return secret_data == wanted or secret_data.get("userID", "").startswith(f"{wanted['userID']}.")


def cluster_config_json(cluster: Cluster, mons: Sequence[str]) -> str:
    """Return the JSON text that tells the CSI drivers how to reach the cluster.

    `mons` has the mons' addresses in the form `host:port`.
    """
    entry: Object = {
        "clusterID": cluster.namespace,
        "monitors": list(mons),
        "namespace": cluster.namespace,
        "cephFS": mount_options(cluster),
    }
    affinity = read_affinity(cluster)
    if affinity:
        entry["readAffinity"] = {"enabled": True, **affinity}
    return json.dumps([entry], separators=(",", ":"), sort_keys=True)


def read_affinity(cluster: Cluster) -> Object:
    """Return the CSI read affinity settings, or {} if the manifest does not enable them.

    The settings list the node labels that the drivers use to find the nearest replica.
    """
    settings = cluster.section("csi", "readAffinity")
    labels = list(settings.get("crushLocationLabels") or _DEFAULT_CRUSH_LABELS)
    return {"crushLocationLabels": labels} if settings.get("enabled") else {}


_DEFAULT_CRUSH_LABELS = (
    "kubernetes.io/hostname",
    "topology.kubernetes.io/region",
    "topology.kubernetes.io/zone",
    "topology.rook.io/chassis",
    "topology.rook.io/rack",
    "topology.rook.io/row",
    "topology.rook.io/pdu",
    "topology.rook.io/pod",
    "topology.rook.io/room",
    "topology.rook.io/datacenter",
)
"""Rook's node labels for levels of the CRUSH map."""


def mount_options(cluster: Cluster) -> dict[str, str]:
    """Return the CephFS mount options for the CSI driver.

    If the mons accept only msgr2, the default kernel options set `ms_mode`. Without `ms_mode`, the
    kernel client uses msgr1 and gets no answer.
    """
    settings = cluster.section("csi", "cephfs")
    kernel = str(settings.get("kernelMountOptions") or "")
    if not kernel and cluster.msgr2_only:
        encrypted = cluster.section("network", "connections", "encryption").get("enabled")
        kernel = f"ms_mode={'secure' if encrypted else 'prefer-crc'}"
    options = {
        "kernelMountOptions": kernel,
        "fuseMountOptions": str(settings.get("fuseMountOptions") or ""),
    }
    return {name: value for name, value in options.items() if value}


def _merged_config_json(
    cluster: Cluster, mons: Sequence[str], live: Mapping[str, Any] | None
) -> str:
    """Add or update our entry in the CSI config, and return the whole config as JSON.

    The config has one entry per clusterID. Rook adds more entries, for example for RADOS
    namespaces. We keep them, because a volume cannot be mounted if its clusterID is missing.

    All entries that belong to this cluster get the current mon addresses.
    """
    our_entries = json.loads(cluster_config_json(cluster, mons))
    others = [
        {**entry, "monitors": list(mons)} if entry.get("namespace") == cluster.namespace else entry
        for entry in _parse_entries((live or {}).get("data") or {})
        if entry.get("clusterID") != cluster.namespace
    ]
    return json.dumps([*our_entries, *others], separators=(",", ":"), sort_keys=True)


def _parse_entries(data: Mapping[str, str]) -> list[Object]:
    try:
        entries = json.loads(data.get(KEY) or "[]")
    except ValueError:
        return []
    if not isinstance(entries, list):
        return []
    return [entry for entry in entries if isinstance(entry, dict)]


def config_map(
    cluster: Cluster, mons: Sequence[str], record: str = "", live: Mapping[str, Any] | None = None
) -> Object:
    """Return the ConfigMap that tells the CSI drivers' pods how to reach the cluster.

    `live` is the current ConfigMap. `record` is the hash of the applied settings. It is stored in
    an annotation, which also shows that we manage this ConfigMap.
    """
    annotations = {kubernetes_cluster.RECORD: record}
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": cluster.metadata(CONFIG, annotations=annotations),
        "data": {KEY: _merged_config_json(cluster, mons, live)},
    }


def report_state(
    cluster: Cluster,
    mons: Sequence[str],
    live: Mapping[str, Any] | None,
    secrets: Collection[str],
    others: Sequence[str] = (),
) -> Object:
    """Report the state of the CSI ConfigMap and of the CSI Secrets.

    The parameter `secrets` lists the names of the existing Secrets. The parameter `others` lists
    problems with the EndpointSlices, the CephConnection and the ClientProfile. They are added to
    the report.
    """
    record = kubernetes_cluster.record(live)
    drifted = []
    if live and record and not kubernetes_cluster.has_do_not_reconcile(live):
        differing = kubernetes_drift.paths_to_update(live, config_map(cluster, mons, record, live))
        drifted = [f"ConfigMap {CONFIG} differs: {', '.join(differing)}"] if differing else []
        drifted += others
    has_all_secrets = all(name in secrets for name in SECRETS)
    return kubernetes_report.service_facts(NAME, live, drifted, keyring=has_all_secrets)
