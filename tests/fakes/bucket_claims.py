"""A bucket claim as Rook leaves it after binding, and an API server that holds such objects."""

import copy
from copy import deepcopy
from types import SimpleNamespace
from typing import Any

from orchestrator.stores.kubernetes.connection import ForbiddenError, Kind

Object = dict[str, Any]
GROUP = "objectbucket.io/v1alpha1"
CLAIM_UID = "aad7c211-855e-4f2d-a162-fc2c5f16445b"
BUCKET_USER = f"obc-shop-photos-{CLAIM_UID}"
GATEWAY_HOST = "rook-ceph-rgw-objects.rook-ceph.svc"
# The metadata that Rook's provisioner puts on the claim and on the objects that it creates.
ROOK_METADATA = {
    "labels": {"bucket-provisioner": "rook-ceph.ceph.rook.io-bucket"},
    "finalizers": ["objectbucket.io/finalizer"],
}


def storage_class(**fields: Any) -> Object:
    return {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": {"name": "bucket"},
        "provisioner": "rook-ceph.ceph.rook.io/bucket",
        "parameters": {"objectStoreName": "objects", "objectStoreNamespace": "rook-ceph"},
        **fields,
    }


def unbound_claim(**spec: Any) -> Object:
    """Return a claim that is not bound yet."""
    return {
        "apiVersion": GROUP,
        "kind": "ObjectBucketClaim",
        "metadata": {"name": "photos", "namespace": "shop", "uid": CLAIM_UID, "generation": 1},
        "spec": {"storageClassName": "bucket", "generateBucketName": "photos", **spec},
    }


def objects_bound_by_rook() -> dict[str, Object]:
    """Return the five objects of a bucket claim that Rook has bound, by kind."""
    config = {"maxObjects": "1000", "bucketMaxSize": "1G"}
    claim = unbound_claim(
        bucketName="old1", objectBucketName="obc-shop-photos", additionalConfig=config
    )
    claim |= {"metadata": claim["metadata"] | ROOK_METADATA, "status": {"phase": "Bound"}}
    reference = {"kind": "ObjectBucketClaim", "name": "photos", "uid": CLAIM_UID}
    owned = {"name": "photos", "namespace": "shop", "ownerReferences": [reference], **ROOK_METADATA}
    keys = {"AWS_ACCESS_KEY_ID": "QQ==", "AWS_SECRET_ACCESS_KEY": "Uw=="}
    texts = {
        "BUCKET_NAME": "old1",
        "BUCKET_HOST": GATEWAY_HOST,
        "BUCKET_PORT": "80",
        "BUCKET_REGION": "x",
    }
    endpoint = {"bucketName": "old1", "bucketHost": GATEWAY_HOST, "bucketPort": 80}
    spec = {
        "storageClassName": "bucket",
        "reclaimPolicy": "Delete",
        "claimRef": {**reference, "namespace": "shop"},
        "endpoint": {**endpoint, "additionalConfig": dict(config)},
        "additionalState": {"cephUser": BUCKET_USER, **storage_class()["parameters"]},
    }
    bucket = {
        "metadata": {"name": "obc-shop-photos", **ROOK_METADATA},
        "status": {"phase": "Bound"},
    }
    objects = (
        claim,
        storage_class(),
        {"apiVersion": "v1", "kind": "Secret", "metadata": owned, "data": keys},
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": owned, "data": texts},
        {"apiVersion": GROUP, "kind": "ObjectBucket", "spec": spec, **bucket},
    )
    return {body["kind"]: copy.deepcopy(body) for body in objects}


class FakeConnection:
    """A fake Connection to the API server. It stores at most one object of each kind.

    Listing a kind in `forbidden` across all namespaces fails with 403.
    """

    def __init__(self, objects: dict[str, Object], forbidden: tuple[str, ...] = ()) -> None:
        self.objects, self.forbidden = objects, forbidden
        self.dynamic = SimpleNamespace(request=lambda *_, **__: SimpleNamespace(data="{}"))

    def resource(self, _kind: Kind) -> SimpleNamespace:
        """Accept each dry run: no namespace is being deleted."""
        return SimpleNamespace(create=lambda **_: None)

    def served(self, version: str) -> tuple[Kind, ...]:
        return tuple(Kind(version, name) for name in self.objects)

    def list(self, kind: Kind, namespace: str = "", *, labels: str = "") -> list[Object]:
        if kind.name in self.forbidden and not namespace:
            raise ForbiddenError(f"cannot list {kind.name}: 403")
        return self._matching(kind, namespace, labels)

    def _matching(self, kind: Kind, namespace: str, labels: str = ""):
        """Return a list with the kind's object if it matches. `labels` is the key of one label."""
        stored = deepcopy(self.objects.get(kind.name))
        meta = stored["metadata"] if stored else {}
        labelled = not labels or labels in meta.get("labels", {})
        return [stored] if stored and labelled and namespace in {"", meta.get("namespace")} else []

    def get(self, kind: Kind, namespace: str, name: str) -> Object | None:
        return next(
            (o for o in self._matching(kind, namespace) if o["metadata"]["name"] == name), None
        )

    def replace(self, kind: Kind, body: Object, **_options: str) -> Object:
        self.objects[kind.name] = body
        return body

    def delete(self, kind: Kind, _namespace: str, _name: str, **_options: str) -> None:
        del self.objects[kind.name]
