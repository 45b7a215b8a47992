"""Reads the identity of a Ceph cluster from Rook's Secret and ConfigMap.

The Ansible role `mon` creates both objects.

- The Secret has the fsid. It is written before the first mon is created. If the cluster's
  creation is interrupted, the next run uses this fsid again.
- The ConfigMap has the field `maxMonId` once the mons have had a quorum, as in Rook.
- If the Secret is lost, the fsid is read from the status of the CephCluster.
"""

import base64
import binascii
import uuid
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orchestrator.model.facts import StoredIdentity
from orchestrator.model.formats.raw import value_at
from orchestrator.model.mons import mon_objects
from orchestrator.model.names import ClusterKey, Fsid
from orchestrator.shared.well_known import DISASTER_PROTECTION, MON_ENDPOINTS, MON_SECRET
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes import clusters
from orchestrator.stores.kubernetes.clusters import metadata
from orchestrator.stores.kubernetes.connection import (
    CEPH_CLUSTER,
    CONFIG_MAP,
    DEPLOYMENT,
    SECRET,
    Connection,
    Kind,
)


@dataclass(frozen=True, slots=True)
class IdentityObjects:
    """Reads the identity of the Ceph cluster in a namespace from Kubernetes objects.

    Rook allows only one CephCluster in a namespace.
    """

    connection: Connection

    def remembered(self, key: ClusterKey) -> StoredIdentity | None:
        """Return the stored identity of a cluster, or None if no fsid is stored.

        Raises StoreError if the fsid in the Secret isn't a UUID.
        """
        fsid = self._fsid_from_secret(key)
        if fsid is not None:
            return StoredIdentity(fsid=fsid, established=self._had_quorum(key))
        fsid_in_status = self._fsid_from_status(key)
        return StoredIdentity(fsid=fsid_in_status, established=True) if fsid_in_status else None

    def begin(self, key: ClusterKey, fsid: Fsid | None) -> Fsid:
        """Return the fsid for a new cluster.

        Use the argument `fsid` if it is given. Otherwise use the stored fsid, or generate a
        UUID. The Ansible role `mon` stores the result later.
        """
        return fsid or self._fsid_from_secret(key) or Fsid(str(uuid.uuid4()))

    def establish(self, key: ClusterKey, fsid: Fsid) -> None:
        """Do nothing: the role `mon` has already stored the fact that the mons were in quorum."""

    def forget(self, key: ClusterKey) -> None:
        """Remove the finalizers from the mons' Secret and ConfigMap.

        Kubernetes then deletes both together with the CephCluster.
        """
        for kind, name in ((SECRET, MON_SECRET), (CONFIG_MAP, MON_ENDPOINTS)):
            self._remove_finalizer(kind, key.namespace, name)

    def _fsid_from_secret(self, key: ClusterKey) -> Fsid | None:
        secret = self.connection.get(SECRET, key.namespace, MON_SECRET)
        return _fsid(secret, key) if secret else None

    def _fsid_from_status(self, key: ClusterKey) -> Fsid | None:
        """Return the fsid in the status of the CephCluster, or None.

        Returns None for a cluster that is being deleted, because it needs no identity any more.
        """
        raw = self.connection.get(CEPH_CLUSTER, key.namespace, key.name)
        if raw is None or clusters.is_being_deleted(raw):
            return None
        ceph = (raw.get("status") or {}).get("ceph") or {}
        return Fsid(str(ceph["fsid"])) if ceph.get("fsid") else None

    def _had_quorum(self, key: ClusterKey) -> bool:
        config_map = self.connection.get(CONFIG_MAP, key.namespace, MON_ENDPOINTS)
        return mon_objects.had_quorum(config_map)

    def _remove_finalizer(self, kind: Kind, namespace: str, name: str) -> None:
        clusters.change_finalizers(
            self.connection,
            kind,
            lambda: self.connection.get(kind, namespace, name),
            lambda names: [finalizer for finalizer in names if finalizer != DISASTER_PROTECTION],
        )


def owns_ceph_cluster(connection: Connection, namespace: str, uid: str) -> bool:
    """Return whether the CephCluster resource with this uid owns the Ceph cluster in `namespace`.

    The owner references of the mons' Secret decide. If the Secret has no owner, the answer is True
    for every uid. If the Secret is missing, the owner references of the Deployments decide.
    """
    secret = connection.get(SECRET, namespace, MON_SECRET)
    if secret is None:
        return owns_daemons(connection, namespace, uid)
    owners = _owners(secret)
    return not owners or uid in owners


def is_surplus(connection: Connection, namespace: str, uid: str) -> bool:
    """Return whether this CephCluster is one too many in `namespace`, and so must touch nothing."""
    has_others = any(
        clusters.uid_of(raw) != uid for raw in connection.list(CEPH_CLUSTER, namespace)
    )
    return has_others and not owns_ceph_cluster(connection, namespace, uid)


def owns_daemons(connection: Connection, namespace: str, uid: str) -> bool:
    """Return whether Kubernetes would delete Deployments with the CephCluster of this uid."""
    return any(uid in _owners(deployment) for deployment in connection.list(DEPLOYMENT, namespace))


def _owners(raw: Mapping[str, Any]) -> list[str]:
    references = metadata(raw).get("ownerReferences") or ()
    return [
        str(reference.get("uid") or "")
        for reference in references
        if isinstance(reference, Mapping)
    ]


def _fsid(secret: Mapping[str, Any], key: ClusterKey) -> Fsid | None:
    encoded = str(value_at(secret, "data", "fsid") or "")
    try:
        text = base64.b64decode(encoded, validate=True).decode()
        return Fsid(str(uuid.UUID(text.strip()))) if text else None
    except (binascii.Error, UnicodeDecodeError, ValueError) as error:
        raise StoreError(
            f"Secret {key.namespace}/{MON_SECRET}: fsid is not a UUID; restore the Secret"
        ) from error
