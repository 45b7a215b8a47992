"""Reads CephClusters from the API server, and sets and removes their finalizer."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.crd.cluster import CEPH_CLUSTER as CLUSTER_KIND
from orchestrator.model.formats.raw import mapping_at, text_at
from orchestrator.model.manifest import parse_object
from orchestrator.model.names import ClusterKey
from orchestrator.model.spec import CephCluster
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import (
    CEPH_CLUSTER,
    Connection,
    ForbiddenError,
    Kind,
    Object,
    retry_on_conflict,
)
from orchestrator.stores.kubernetes.deletion_intent import (
    DeletionDecision,
    DeletionIntent,
    DeletionIntents,
)

ChangeFinalizers = Callable[[list[str]], list[str]]

REFUSED_IMAGE = "refusedImage"
FINALIZER = "cephcluster.ceph.rook.io"
"""Rook's finalizer of a CephCluster."""


def key_of(raw: Mapping[str, Any]) -> ClusterKey:
    meta = metadata(raw)
    return ClusterKey(str(meta.get("namespace") or ""), str(meta.get("name") or ""))


def uid_of(raw: Mapping[str, Any]) -> str:
    return str(metadata(raw).get("uid") or "")


def metadata(raw: Mapping[str, Any]) -> Mapping[str, Any]:
    return mapping_at(raw, "metadata")


def is_being_deleted(raw: Mapping[str, Any]) -> bool:
    return bool(metadata(raw).get("deletionTimestamp"))


def running_image(raw: Mapping[str, Any]) -> str:
    return text_at(raw, "status", "version", "image")


def new_image(raw: Mapping[str, Any]) -> str:
    """Return the image in the spec if it differs from the running image, or else ""."""
    image = text_at(raw, "spec", "cephVersion", "image")
    return "" if running_image(raw) in {"", image} else image


def image_refusal(raw: Mapping[str, Any]) -> str:
    """Return why the operator has refused the image in the spec, or "" if it has not."""
    is_refused = text_at(raw, "status", REFUSED_IMAGE, "image") == new_image(raw)
    return text_at(raw, "status", REFUSED_IMAGE, "message") if is_refused else ""


def reference(raw: Mapping[str, Any]) -> dict[str, Any]:
    """Return a reference to a Kubernetes object, for the `involvedObject` field of an Event."""
    key = key_of(raw)
    return {
        "apiVersion": str(raw.get("apiVersion") or CEPH_CLUSTER.api_version),
        "kind": str(raw.get("kind") or CEPH_CLUSTER.name),
        "namespace": key.namespace,
        "name": key.name,
        "uid": uid_of(raw),
        "resourceVersion": str(metadata(raw).get("resourceVersion") or ""),
    }


@dataclass(slots=True)
class OneCluster:
    """One CephCluster in the API server, identified by its uid.

    The object is read again for each step of the plan.

    - `latest`: the object as it was last read
    - `with_settings`: a function that applies the operator's settings to the spec
    - `unchecked_image`: a new image in the spec that has not passed the operator's checks. The
      running image is used instead.
    """

    connection: Connection
    key: ClusterKey
    uid: str
    latest: Object = field(default_factory=dict)
    with_settings: Callable[[Object], Object] = dict  # by default, a plain copy
    unchecked_image: str = ""

    def as_planned(self, raw: Object) -> Object:
        """Return the CephCluster as the planner sees it. This is never written to the server.

        The operator's settings are applied, and an unchecked image is replaced by the running one.
        """
        raw = self.with_settings(raw)
        if not self.unchecked_image or new_image(raw) != self.unchecked_image:
            return raw
        version = {**raw["spec"]["cephVersion"], "image": running_image(raw)}
        return {**raw, "spec": {**raw["spec"], "cephVersion": version}}

    def get(self, key: ClusterKey) -> CephCluster | None:
        """Read and parse the CephCluster. Return None if the object no longer exists.

        Raise SpecError if the spec is invalid. Raise StoreError if the CephCluster is being deleted
        indirectly, for example with its namespace. Such a deletion can begin between any two steps,
        and the planner must not see it, or it would remove the cluster.
        """
        raw = self.read() if key == self.key else None
        if not raw:
            return None
        if is_being_deleted(raw):
            decision = self.decide_deletion(raw)
            if decision.intent is not DeletionIntent.DELETE:
                default_message = f"CephCluster {key} goes, and its daemons stay"
                raise StoreError(decision.message or default_message)
        return parse_object(self.as_planned(raw), source=f"CephCluster {key}").cluster

    def decide_deletion(self, raw: Object) -> DeletionDecision:
        """Decide whether the deletion of the CephCluster was meant to destroy its data."""
        return DeletionIntents(self.connection).decide(CLUSTER_KIND, raw, self.key.namespace)

    def read(self) -> Object | None:
        """Read the CephCluster and cache it in `self.latest`.

        Returns None if the object is gone or has a different uid.
        """
        raw = self.connection.get(CEPH_CLUSTER, self.key.namespace, self.key.name)
        if raw is None or uid_of(raw) != self.uid:
            return None
        self.latest = raw
        return raw

    def add_finalizer(self) -> None:
        """Add the finalizer, so that the CephCluster stays until the Ceph cluster is removed."""
        self._update_finalizers(lambda names: names if FINALIZER in names else [*names, FINALIZER])

    def remove_finalizer(self) -> None:
        """Remove the finalizer, so that Kubernetes can delete the object."""
        self._update_finalizers(lambda names: [name for name in names if name != FINALIZER])

    def _update_finalizers(self, change: ChangeFinalizers) -> None:
        change_finalizers(self.connection, CEPH_CLUSTER, self.read, change)


def change_finalizers(
    connection: Connection, kind: Kind, read: Callable[[], Object | None], change: ChangeFinalizers
) -> None:
    """Change the finalizers of a Kubernetes object.

    The callback `read` fetches the object. The callback `change` gets the old finalizers and
    returns the new ones. Nothing is written if both lists are equal or if the object is gone.
    Raises StoreError.
    """

    def read_and_write() -> Object | None:
        raw = read()
        if raw is None:
            return None
        before = list(metadata(raw).get("finalizers") or ())
        after = change(before)
        if after == before:
            return raw
        meta = {**metadata(raw), "finalizers": after}
        return connection.replace(kind, {**raw, "metadata": meta})

    retry_on_conflict(read_and_write)


def annotate(connection: Connection, key: ClusterKey, name: str, value: str | None) -> None:
    """Set an annotation of a CephCluster, or remove it if the value is None."""

    def update() -> Object | None:
        raw = connection.get(CEPH_CLUSTER, key.namespace, key.name)
        if raw is None:
            return None
        merged = {**(metadata(raw).get("annotations") or {}), name: value}
        raw["metadata"]["annotations"] = {
            annotation: text for annotation, text in merged.items() if text is not None
        }
        return connection.replace(CEPH_CLUSTER, raw)

    try:
        body = {"metadata": {"annotations": {name: value}}}
        connection.patch(CEPH_CLUSTER, key.namespace, key.name, body)
    except ForbiddenError:  # the operator's own account may only update
        retry_on_conflict(update)
