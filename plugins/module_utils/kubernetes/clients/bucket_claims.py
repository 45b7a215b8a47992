"""Writes the Secret, the ConfigMap and the ObjectBucket of an ObjectBucketClaim, as in Rook."""

from __future__ import annotations

import base64
import hashlib
import json
from typing import TYPE_CHECKING, Any

from ...shared.well_known import DIGEST_ANNOTATION, PROVISIONER_LABEL
from ..api import KubernetesError

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..api import Api

    Object = dict[str, Any]

VERSION = "objectbucket.io/v1alpha1"
CLAIM = "ObjectBucketClaim"
OBJECT_BUCKET = "ObjectBucket"
FINALIZER = "objectbucket.io/finalizer"


def object_bucket_name(claim: str) -> str:
    return f"obc-{claim.replace('/', '-')}"


def claimed(api: Api, namespace: str, only: list[str] | None = None) -> list[tuple[str, str, str]]:
    """Return store, bucket and user of each ObjectBucket of the cluster in this namespace.

    We read ObjectBuckets because a claim that Rook has bound has no entry in the config-key store.
    `only` names the claims to read.
    """
    if only is None:
        all_namespaces = api.in_namespace("")
        object_buckets = all_namespaces.custom(VERSION, "objectbuckets", PROVISIONER_LABEL) or []
    else:
        object_buckets = [api.get(OBJECT_BUCKET, object_bucket_name(claim)) or {} for claim in only]
    claimed_buckets = []
    for object_bucket in object_buckets:
        spec = object_bucket.get("spec") or {}
        state = spec.get("additionalState") or {}
        if state.get("objectStoreNamespace") != namespace:
            continue
        store = state.get("objectStoreName", "")
        user = state.get("cephUser", "")
        bucket = (spec.get("endpoint") or {}).get("bucketName", "")
        if store and bucket and user:
            claimed_buckets.append((store, bucket, user))
    return claimed_buckets


def release(api: Api, claim: str) -> bool:
    """Set the phase of the claim's ObjectBucket to `Released`. Return whether it changed."""
    bucket = api.get(OBJECT_BUCKET, object_bucket_name(claim))
    return bucket is not None and _set_phase(api, bucket, "Released")


def _set_phase(api: Api, resource: Object, phase: str) -> bool:
    status = resource.get("status") or {}
    if status.get("phase") == phase:
        return False
    api.replace_status({**resource, "status": {**status, "phase": phase}})
    return True


class ClaimObjectsWriter:
    """Writes the Secret, the ConfigMap and the ObjectBucket for one ObjectBucketClaim.

    `entry` is one item of the module option `claims`. The attribute `written` lists the
    kinds of the objects that were changed.
    """

    def __init__(self, api: Api, entry: Mapping[str, Any]) -> None:
        self._namespace, __, self._name = entry["claim"].partition("/")
        self._api = api.in_namespace(self._namespace)
        self._entry = entry
        self.written: list[str] = []

    def write(self, keys: Mapping[str, str], variables: Mapping[str, str]) -> None:
        """Write the claim's objects, and then the bucket's name into the claim itself.

        The Secret gets the S3 `keys`, and the ConfigMap gets `variables`, such as BUCKET_HOST.
        These two are written only if `entry["outdated"]` lists their kind.
        """
        claim = self._api.get(CLAIM, self._name)
        if claim is None or claim["metadata"]["uid"] != self._entry["uid"]:
            raise KubernetesError("the OBC is gone")
        if "Secret" in self._entry["outdated"]:
            data = {name: base64.b64encode(keys[name].encode()).decode() for name in sorted(keys)}
            digest = hashlib.sha256(json.dumps(list(data.values())).encode()).hexdigest()
            self._write_owned("Secret", data, {DIGEST_ANNOTATION: digest})
        if "ConfigMap" in self._entry["outdated"]:
            self._write_owned("ConfigMap", variables, new_annotations={})
        self._write_object_bucket(variables)
        self._complete_claim(variables["BUCKET_NAME"])

    @property
    def _reference(self) -> Object:
        return {"apiVersion": VERSION, "kind": CLAIM, "name": self._name, "uid": self._entry["uid"]}

    def _metadata(self, name: str) -> Object:
        return {
            "name": name,
            "labels": {PROVISIONER_LABEL: self._entry["label"]},
            "finalizers": [FINALIZER],
        }

    def _write_owned(
        self, kind: str, data: Mapping[str, str], new_annotations: Mapping[str, str]
    ) -> None:
        """Create the claim's Secret or ConfigMap, or merge data and annotations into it."""
        existing = self._read_owned(kind)
        owner = {**self._reference, "controller": True, "blockOwnerDeletion": True}
        new_metadata = {**self._metadata(self._name), "ownerReferences": [owner]}
        base = existing or {"apiVersion": "v1", "kind": kind, "metadata": new_metadata}
        annotations = {**(base["metadata"].get("annotations") or {}), **new_annotations}
        metadata = {**base["metadata"], **({"annotations": annotations} if annotations else {})}
        self._save(
            existing, {**base, "metadata": metadata, "data": {**(base.get("data") or {}), **data}}
        )

    def _read_owned(self, kind: str) -> Object | None:
        """Return the bucket claim's Secret or ConfigMap, or None if it does not exist.

        If the object is being deleted, remove our finalizer so that the deletion can finish, and
        return None. Raise KubernetesError if the object does not belong to this claim.
        """
        existing = self._api.get(kind, self._name)
        if existing is None:
            return None
        metadata = existing["metadata"]
        owner_uids = [owner["uid"] for owner in metadata.get("ownerReferences") or ()]
        if self._entry["uid"] not in owner_uids:
            raise KubernetesError(f"{kind} {self._name} is not this OBC's, so it stays as it is")
        if not metadata.get("deletionTimestamp"):
            return existing
        others = [
            finalizer for finalizer in metadata.get("finalizers") or () if finalizer != FINALIZER
        ]
        self._api.replace({**existing, "metadata": {**metadata, "finalizers": others}})
        return None

    def _write_object_bucket(self, variables: Mapping[str, str]) -> None:
        """Create or update the claim's ObjectBucket.

        An existing ObjectBucket keeps its reclaim policy, because an admin may have changed
        the policy.
        """
        name = object_bucket_name(self._entry["claim"])
        existing = self._api.get(OBJECT_BUCKET, name)
        base = existing or self._new_object_bucket(name, variables)
        spec = base["spec"]
        reference = {**self._reference, "namespace": self._namespace}
        claim_ref = spec.get("claimRef") or {}
        if (claim_ref.get("namespace"), claim_ref.get("name")) != (self._namespace, self._name):
            raise KubernetesError(f"ObjectBucket {name} belongs to another OBC")
        endpoint = {
            **spec["endpoint"],
            "bucketHost": variables["BUCKET_HOST"],
            "bucketPort": int(variables["BUCKET_PORT"]),
            "additionalConfig": self._entry["config"],
        }
        spec = {**spec, "claimRef": {**claim_ref, **reference}, "endpoint": endpoint}
        metadata = base["metadata"]
        if not (metadata.get("finalizers") or metadata.get("deletionTimestamp")):
            metadata = {**metadata, "finalizers": [FINALIZER]}  # removed with an earlier claim
        saved = self._save(existing, {**base, "metadata": metadata, "spec": spec})
        if _set_phase(self._api, saved, "Bound"):
            self.written.append(f"phase of {OBJECT_BUCKET}")

    def _new_object_bucket(self, name: str, variables: Mapping[str, str]) -> Object:
        spec = {
            "storageClassName": self._entry["storage_class"],
            "reclaimPolicy": self._entry["reclaim_policy"],
            "claimRef": {**self._reference, "namespace": self._namespace},
            "additionalState": self._entry["additional_state"],
            "endpoint": {
                "bucketName": variables["BUCKET_NAME"],
                "region": variables["BUCKET_REGION"],
                "subRegion": variables["BUCKET_SUBREGION"],
            },
        }
        metadata = self._metadata(name)
        return {"apiVersion": VERSION, "kind": OBJECT_BUCKET, "metadata": metadata, "spec": spec}

    def _complete_claim(self, bucket: str) -> None:
        """Write the names of the bucket and of the ObjectBucket, and our label, into the claim."""
        existing = self._api.get(CLAIM, self._name)
        if existing is None or existing["metadata"]["uid"] != self._entry["uid"]:
            return
        names = {"bucketName": bucket, "objectBucketName": object_bucket_name(self._entry["claim"])}
        labels = {
            PROVISIONER_LABEL: self._entry["label"],
            **(existing["metadata"].get("labels") or {}),
        }
        metadata = {**existing["metadata"], "labels": labels}
        self._save(
            existing, {**existing, "metadata": metadata, "spec": {**existing["spec"], **names}}
        )

    def _save(self, existing: Object | None, wanted: Object) -> Object:
        if existing == wanted:
            return wanted
        saved = self._api.replace(wanted) if existing else self._api.create(wanted)
        self.written.append(wanted["kind"])
        return saved
