"""Measures a client, an S3 user and a bucket claim in Kubernetes, from creation to Ready.

`python -m bench.small_objects KUBECONFIG` uses the cluster of a lab, and leaves the objects there.
"""

import base64
import json
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import partial
from http import HTTPStatus
from itertools import count
from pathlib import Path
from typing import Any, NamedTuple

from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from botocore.httpsession import URLLib3Session

from bench import objects, pairs, waiting
from lab.kubernetes import demo, kubectl
from lab.proc import LabError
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
    alone = dict(site.compare())
    yield pairs.figures(**{f"k8s_{name}": pair for name, pair in alone.items()})
    site.add_crowd()
    for name, pair in site.compare():
        # The two cannot take turns with each other, so each does with the ping.
        growth = {f"k8s_{name}_growth_ratio": pair.ratio / alone[name].ratio}
        yield pairs.figures(**{f"k8s_crowded_{name}": pair}) | growth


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

    def compare(self) -> Iterator[tuple[str, pairs.Pair]]:
        kinds = {"client": objects.client, "user": objects.object_user, "claim": claim}
        for name, make in kinds.items():
            times = map(self.seconds, map(make, (f"new-{number}" for number in self._numbers)))
            yield name, pairs.in_turns(self._ping, times.__next__)

    def add_crowd(self) -> None:
        """Make bound claims as Rook leaves them. The operator would take long."""
        parts = [
            self._api.get(Kind(version, kind), namespace, name) or {}
            for version, kind, namespace, name in (
                (CLAIMS, "ObjectBucketClaim", "default", FIRST),
                (CLAIMS, "ObjectBucket", "", f"obc-default-{FIRST}"),
                ("v1", "Secret", "default", FIRST),
                ("v1", "ConfigMap", "default", FIRST),
            )
        ]
        parts[2]["metadata"].pop("annotations", None)
        gateway = self._gateway()
        self._kubectl("label", demo.NAME, "ceph.rook.io/do-not-reconcile=true")
        with ThreadPoolExecutor(4) as threads:
            names = (f"many-{number}" for number in range(CROWD))
            list(threads.map(partial(self._copy, gateway, parts), names))
        self._kubectl("label", demo.NAME, "ceph.rook.io/do-not-reconcile-")
        self.seconds(claim(f"last-{next(self._numbers)}"))
        self._kubectl("-ndefault", "wait", "obc/many-0", "--for=condition=Ready")

    def _gateway(self) -> "Gateway":
        user = objects.object_user("admin")
        user["spec"]["capabilities"] = {"users": "*"}
        self.seconds(user)
        secret = f"secret/rook-ceph-object-user-{objects.STORE}-admin"
        keys = self._kubectl("get", secret, "-ojsonpath={.data.AccessKey} {.data.SecretKey}")
        address = self._kubectl("get", "pods", f"-lrgw={objects.STORE}", "-ojsonpath={..podIP}")
        return Gateway(address, [base64.b64decode(key).decode() for key in keys.split()])

    def _copy(self, gateway: "Gateway", parts: list[Object], name: str) -> None:
        def renamed(part: Object, uid: str) -> Object:
            text = json.dumps(part).replace(FIRST, name).replace(parts[0]["metadata"]["uid"], uid)
            return dict(json.loads(text))

        uid = self._restore(renamed(parts[0], ""))
        bucket, secret, config = (renamed(part, uid) for part in parts[1:])
        access, key = gateway.make_bucket(name, bucket["spec"]["additionalState"]["cephUser"])
        secret["stringData"] = {"AWS_ACCESS_KEY_ID": access, "AWS_SECRET_ACCESS_KEY": key}
        for body in (bucket, secret, config):
            self._restore(body)

    def _restore(self, body: Object) -> str:
        """Create the object with its status, and return its uid."""
        for field in ("uid", "resourceVersion", "managedFields"):
            body["metadata"].pop(field, None)
        made = self.create(body)
        if "status" in body:
            self._api.replace(_kind(body), made | {"status": body["status"]}, subresource="status")
        return str(made["metadata"]["uid"])


class Gateway(NamedTuple):
    address: str
    admin_keys: list[str]

    def make_bucket(self, name: str, user: str) -> list[str]:
        """Make a user with one bucket, and return its keys."""
        path = f"/admin/user?display-name={user}&max-buckets=1&uid={user}"
        (pair,) = json.loads(self._put(path, self.admin_keys))["keys"]
        keys = [pair["access_key"], pair["secret_key"]]
        self._put(f"/{name}", keys)
        return keys

    def _put(self, path: str, keys: list[str]) -> bytes:
        request = AWSRequest("PUT", f"http://{self.address}:8080{path}")
        S3SigV4Auth(Credentials(*keys), "s3", "us-east-1").add_auth(request)
        with closing(URLLib3Session()) as session:
            answer = session.send(request.prepare())
        if answer.status_code != HTTPStatus.OK:
            raise LabError(f"PUT {path}: {answer.text}")
        return bytes(answer.content)


if __name__ == "__main__":
    for figures in measure(Path(sys.argv[1])):
        print(json.dumps(figures), flush=True)
