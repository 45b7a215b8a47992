"""Builds the containers for an encrypted OSD on PVCs.

These containers encrypt the volumes, open them, and rotate the encryption key.

Only these containers get a token for the Kubernetes API. They fetch the encryption key
themselves, so the operator and Ansible never see the key.

The functions in this file do no I/O.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from .. import cluster as kubernetes_cluster
from ..pods import pod as kubernetes_pod

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

PROGRAM = "encryption"
"""The name of the encryption script. The Ansible role `daemon` provides this script."""

KEY_STORE = f"{kubernetes_cluster.GROUP}/key-store"
"""This annotation of a Job or Deployment says where the OSD's encryption key is stored."""

SUFFIX = "-tmp"
"""The suffix for the device file of an encrypted volume.

For example, `block-tmp` is the encrypted device, and `block` is the decrypted device.
"""

# The resources of a container that runs the encryption script.
FOR_PROGRAM = {
    "requests": {"cpu": "50m", "memory": "64Mi"},
    "limits": {"cpu": "1", "memory": "256Mi"},
}

_MAPPER_SUFFIXES = {"data": "block-dmcrypt", "metadata": "db-dmcrypt", "wal": "wal-dmcrypt"}
_ACCOUNT_VOLUME = "key-store-access"
_PRIVILEGED = {"privileged": True, "runAsUser": 0}
_MINIMAL_RESOURCES = {"cpu": "50m", "memory": "64Mi"}
_KEEP_OPEN_SCRIPT = """set -eu
cd "$1"; shift
exec 3<block
[ ! -b block.db ] || exec 4<block.db
[ ! -b block.wal ] || exec 5<block.wal
for name; do DM_DISABLE_UDEV=1 cryptsetup close --deferred "$name"; done
trap 'exit 0' TERM
sleep infinity & wait
"""


def secret_name(claim: str) -> str:
    return f"rook-ceph-osd-encryption-key-{claim}"


def needs_secret(osd: Mapping[str, Any]) -> bool:
    """Return whether the OSD needs a Secret, for its key or for the key's id in a KMS."""
    store = osd.get("key_store")
    return store["provider"] not in {"vault", "azure-kv"} if store else False


def empty_secret(cluster: Cluster, claim: str) -> Object:
    """Return an empty Secret, in which the prepare Job will store the encryption key.

    Like the OSD's PVC, the Secret has no owner.
    """
    metadata = {"name": secret_name(claim), "namespace": cluster.namespace}
    return {
        "apiVersion": "v1",
        "kind": "Secret",
        "type": "kubernetes.io/rook",
        "metadata": {**metadata, "labels": {"pvc_name": claim}},
    }


def annotation(osd: Mapping[str, Any]) -> dict[str, str]:
    store = osd.get("key_store")
    return {KEY_STORE: json.dumps(store, sort_keys=True)} if store else {}


def container(
    cluster: Cluster, action: str, osd: Mapping[str, Any], folder: Object, program: str
) -> Object:
    """Return a container that runs one action of the encryption script.

    `osd` has the fields `volumes` and `key_store`. `folder` is the volume mount of the
    folder with the device nodes.
    """
    account = {
        "name": _ACCOUNT_VOLUME,
        "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount",
    }
    return {
        **kubernetes_pod.container(cluster, f"encryption-{action}", [folder, account]),
        "command": ["python3", "-c", program, action],
        "args": [
            f"--folder={folder['mountPath']}",
            # Escape `$`, because Kubernetes would replace $(NAME) with the value of a variable.
            f"--key-store={annotation(osd)[KEY_STORE]}".replace("$", "$$"),
            *(f"--{role}={claim}" for role, claim in sorted(osd["volumes"].items())),
        ],
        "securityContext": _PRIVILEGED,
        "terminationMessagePolicy": "FallbackToLogsOnError",
    }


def keep_open_container(cluster: Cluster, claims: Mapping[str, str], folder: Object) -> Object:
    """Return the container that keeps an OSD's encrypted volumes open.

    The volumes then stay open while the OSD's container restarts. When the whole pod ends, for
    any reason, the kernel closes them. After that, no key remains on the node, and the volumes
    can be detached.
    """
    names = (f"{claim}-{_MAPPER_SUFFIXES[role]}" for role, claim in sorted(claims.items()))
    return {
        **kubernetes_pod.container(cluster, "encryption-hold", [folder]),
        "command": ["sh", "-c", _KEEP_OPEN_SCRIPT, "encryption-hold"],
        "args": [folder["mountPath"], *names],
        "securityContext": _PRIVILEGED,
        # A ResourceQuota rejects containers without requests and limits. Equal values keep the
        # pod's QoS class.
        "resources": {"requests": _MINIMAL_RESOURCES, "limits": _MINIMAL_RESOURCES},
    }


def account_volume() -> Object:
    """Return the volume with the service account's token and the API server's CA."""
    authority = {"name": "kube-root-ca.crt", "items": [{"key": "ca.crt", "path": "ca.crt"}]}
    sources = [{"serviceAccountToken": {"path": "token"}}, {"configMap": authority}]
    return {"name": _ACCOUNT_VOLUME, "projected": {"sources": sources}}
