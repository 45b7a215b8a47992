"""Measures a client, an S3 user and a bucket claim in Kubernetes, from creation to Ready.

`python -m bench.small_objects KUBECONFIG` uses the cluster of a lab, and leaves the objects there.
"""

import base64
import json
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import count
from pathlib import Path
from typing import Any

import boto3
from botocore.config import Config

from bench import objects, pairs, waiting
from lab.kubernetes import demo, kubectl
from orchestrator.stores.kubernetes.connection import Kind, connect

Object = dict[str, Any]
CROWD, FIRST = 1000, "first-claim"
REST_SECONDS = 5.0
"""A pass follows each change of the operator's own, and would slow the ping down."""
PING = "TIMEFORMAT=%R; { time HOME=/tmp ansible localhost -m ping > /dev/null 2>&1; } 2>&1"
CLAIMS = "objectbucket.io/v1alpha1"
CLASS = {
    "apiVersion": "storage.k8s.io/v1",
    "kind": "StorageClass",
    "metadata": {"name": "bench"},
    "provisioner": f"{demo.NAMESPACE}.ceph.rook.io/bucket",
    "parameters": {"objectStoreName": objects.STORE, "objectStoreNamespace": demo.NAMESPACE},
}


def claim(name: str) -> Object:
    return {
        "apiVersion": CLAIMS,
        "kind": "ObjectBucketClaim",
        "metadata": {"name": name, "namespace": "default"},
        "spec": {"storageClassName": "bench", "bucketName": name},
    }


def measure(kubeconfig: Path) -> Iterator[dict[str, float]]:
    site = Site(kubeconfig)
    site.create(CLASS)
    site.seconds(objects.store())
    site.seconds(claim(FIRST))
    yield from site.compare("k8s")
    site.add_crowd()
    yield from site.compare("k8s_crowded")


def _kind(body: Object) -> Kind:
    return Kind(body["apiVersion"], body["kind"])


class Site:
    def __init__(self, kubeconfig: Path) -> None:
        self._api, self._numbers = connect(kubeconfig), count(int(time.time()))
        self._kubectl = partial(kubectl.run, kubeconfig, "--namespace", demo.NAMESPACE)

    def create(self, body: Object) -> Object:
        return self._api.create(_kind(body), body)

    def seconds(self, body: Object) -> float:
        began, named = time.monotonic(), self.create(body)["metadata"]

        def is_ready() -> bool:
            live = self._api.get(_kind(body), named["namespace"], named["name"]) or {}
            return live.get("status", {}).get("phase") in {"Ready", "Bound"}

        waiting.until(is_ready, named["name"], seconds=900, pause=0.1)
        return time.monotonic() - began

    def _ping(self) -> float:
        time.sleep(REST_SECONDS)
        return float(self._kubectl("exec", demo.OPERATOR, "--", "bash", "-c", PING))

    def compare(self, prefix: str) -> Iterator[dict[str, float]]:
        kinds = {"client": objects.client, "user": objects.object_user, "claim": claim}
        for name, make in kinds.items():
            times = map(self.seconds, map(make, (f"new-{number}" for number in self._numbers)))
            yield pairs.figures(**{f"{prefix}_{name}": pairs.in_turns(self._ping, times.__next__)})

    def add_crowd(self) -> None:
        """Make bound claims as Rook leaves them, with one user. The operator would take long."""
        parts = [
            self._api.get(Kind(version, kind), namespace, name) or {}
            for version, kind, namespace, name in (
                (CLAIMS, "ObjectBucketClaim", "default", FIRST),
                (CLAIMS, "ObjectBucket", "", f"obc-default-{FIRST}"),
                ("v1", "Secret", "default", FIRST),
                ("v1", "ConfigMap", "default", FIRST),
            )
        ]
        names = [f"crowd-{number}" for number in range(CROWD)]
        keys = self._make_buckets(names)
        parts[1]["spec"]["additionalState"]["cephUser"] = "crowd"
        parts[2]["data"] = {"AWS_ACCESS_KEY_ID": keys[0], "AWS_SECRET_ACCESS_KEY": keys[1]}
        self._kubectl("label", demo.NAME, "ceph.rook.io/do-not-reconcile=true")
        for name in names:
            self._copy(parts, name)
        self._kubectl("label", demo.NAME, "ceph.rook.io/do-not-reconcile-")
        self.seconds(claim("last-claim"))

    def _make_buckets(self, names: list[str]) -> list[str]:
        user = objects.object_user("crowd")
        user["spec"]["quotas"] = {"maxBuckets": CROWD}
        self.seconds(user)
        secret = f"secret/rook-ceph-object-user-{objects.STORE}-crowd"
        keys = self._kubectl(
            "get", secret, "-ojsonpath={.data.AccessKey} {.data.SecretKey}"
        ).split()
        gateway = self._kubectl("get", "pods", f"-lrgw={objects.STORE}", "-ojsonpath={..podIP}")
        s3 = boto3.client(
            "s3",
            "us-east-1",
            endpoint_url=f"http://{gateway}:8080",
            aws_access_key_id=base64.b64decode(keys[0]).decode(),
            aws_secret_access_key=base64.b64decode(keys[1]).decode(),
            config=Config(proxies={}),
        )
        with ThreadPoolExecutor(8) as threads:
            list(threads.map(lambda name: s3.create_bucket(Bucket=name), names))
        return keys

    def _copy(self, parts: list[Object], name: str) -> None:
        old = uid = parts[0]["metadata"]["uid"]
        for part in parts:
            body = json.loads(json.dumps(part).replace(FIRST, name).replace(old, uid))
            for field in ("uid", "resourceVersion", "managedFields"):
                body["metadata"].pop(field, None)
            made = self.create(body)
            uid = made["metadata"]["uid"] if part is parts[0] else uid
            if "status" in body:
                self._api.replace(
                    _kind(body), made | {"status": body["status"]}, subresource="status"
                )


if __name__ == "__main__":
    for figures in measure(Path(sys.argv[1])):
        print(json.dumps(figures), flush=True)
