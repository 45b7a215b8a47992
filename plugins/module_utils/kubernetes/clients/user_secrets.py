"""Builds and reads the Secrets that provide Ceph user keys to applications, as in Rook.

The user's custom resource, such as a CephClient, owns the Secret. So Kubernetes deletes both
together.

The functions in this file do no I/O.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from ...ceph import owned
from .. import cluster as kubernetes_cluster
from .. import identity as kubernetes_identity

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

_VERSION = "ceph.rook.io/v1"


def secret(cluster: Cluster, entry: Mapping[str, Any]) -> Object:
    """Build a user's Secret. An annotation stores a digest of the values, to detect later edits.

    The Secret's data is `entry["keys"]`, the user's keys, and `entry["texts"]`, all other values.
    """
    values = {**entry["texts"], **entry["keys"]}
    built = kubernetes_identity.secret(cluster, entry["name"], values)
    built["metadata"] = {
        "name": entry["name"],
        "namespace": entry.get("namespace") or cluster.namespace,
        "labels": {"rook_cluster": cluster.namespace, **entry["labels"]},
        "annotations": {kubernetes_cluster.RECORD: _digest(values), "cephx-keyring": ""},
        "ownerReferences": [{"apiVersion": _VERSION, "controller": True, **entry["owner"]}],
    }
    return built


def build_replacement(live: Mapping[str, Any], wanted: Object) -> Object:
    """Return the Secret to write in place of an existing Secret.

    The data comes only from the new Secret. Labels and annotations are merged from both Secrets.
    The type stays as it is, because Kubernetes does not allow changing it.
    """
    live_metadata, wanted_metadata = live["metadata"], wanted["metadata"]
    parts = ("labels", "annotations")
    joined = {part: {**(live_metadata.get(part) or {}), **wanted_metadata[part]} for part in parts}
    metadata = {key: value for key, value in live_metadata.items() if key != "managedFields"}
    return {**wanted, "type": live.get("type"), "metadata": {**metadata, **joined}}


def differs(live: Mapping[str, Any], wanted: Mapping[str, Any]) -> bool:
    live_metadata, wanted_metadata = live["metadata"], wanted["metadata"]
    metadata_differs = any(
        (live_metadata.get(part) or {}) != wanted_metadata[part]
        for part in ("labels", "annotations")
    )
    return metadata_differs or live.get("data") != wanted["data"]


def owner_uid(live: Mapping[str, Any]) -> str:
    """Return the uid of the Ceph custom resource that owns the Secret, or "" if there is none.

    The owner is a CephClient, for example. A CephCluster counts as an owner only for the
    Secret with the cluster's peer token for mirroring.
    """
    is_peer_token = str(live["metadata"].get("name")).startswith("cluster-peer-token-")
    for owner in live["metadata"].get("ownerReferences") or ():
        is_ceph_resource = owner.get("apiVersion") == _VERSION and owner.get("controller")
        if is_ceph_resource and (is_peer_token or owner["kind"] != "CephCluster"):
            return str(owner["uid"])
    return ""


def report_secrets(secrets: Iterable[Mapping[str, Any]]) -> list[Object]:
    """Report the Secrets of users, with digests in place of their values."""
    return [_secret_report(secret) for secret in secrets if owner_uid(secret)]


def _secret_report(live: Mapping[str, Any]) -> Object:
    values = kubernetes_identity.secret_values(live)
    return {
        "name": str(live["metadata"]["name"]),
        "owner": owner_uid(live),
        "values": {key: owned.digest(value) for key, value in values.items()},
        # The values are intact if they still match the digest in the Secret's annotation.
        "intact": kubernetes_cluster.record(live) == _digest(values),
    }


def _digest(values: Mapping[str, str]) -> str:
    return owned.digest(json.dumps(dict(values), sort_keys=True))
