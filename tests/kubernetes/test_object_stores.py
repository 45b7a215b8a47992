"""A CephObjectStore from its object to objects in a bucket, through a lost gateway, and away."""

import base64
import json
import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from lab import podman
from lab.kubernetes import demo
from lab.kubernetes.cluster import Cluster
from tests.kubernetes.deletion import apply
from tests.kubernetes.site import Site, until

pytestmark = pytest.mark.kubernetes

CLIENT = Path(__file__).with_name("s3_client.py")
BUCKET = "photos"
NAME = "my-store"
OBJECT = f"cephobjectstore/{NAME}"
SERVICE, DEPLOYMENT = f"service/rook-ceph-rgw-{NAME}", f"deployment/rook-ceph-rgw-{NAME}-a"
GATEWAYS = f"rgw={NAME}"
PLACE = [f"--rgw-{part}={NAME}" for part in ("realm", "zonegroup", "zone")]
COPIES = {"replicated": {"size": 3}}
STORE = {
    "apiVersion": "ceph.rook.io/v1",
    "kind": "CephObjectStore",
    "metadata": {"name": NAME, "namespace": demo.NAMESPACE},
    "spec": {
        "metadataPool": COPIES,
        "dataPool": COPIES,
        "gateway": {"port": 80, "instances": 2},
    },
}


USER = {
    "apiVersion": "ceph.rook.io/v1",
    "kind": "CephObjectStoreUser",
    "metadata": {"name": "bob", "namespace": demo.NAMESPACE},
    "spec": {"store": NAME},
}


@dataclass(frozen=True)
class Application:
    """Runs the client in the network of a node, from where it reaches the Service as pods do."""

    node: str
    url: str
    keys: Mapping[str, str]

    @contextmanager
    def runs(self, what: str) -> Iterator["subprocess.Popen[str]"]:
        pid = podman.run("inspect", "--format", "{{.State.Pid}}", self.node).strip()
        program = (sys.executable, str(CLIENT), self.url, BUCKET, what)
        with subprocess.Popen(
            ["nsenter", "--target", pid, "--net", *program],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            env=dict(self.keys),
        ) as process:
            yield process
        assert process.returncode == 0


def a_user_finds_its_keys_in_a_secret(site: Site) -> None:
    user = "cephobjectstoreuser/bob"
    until(lambda: "secretName" in str(site.get(user).get("status")), 60, "the user has a Secret")
    data = site.get(f"secret/rook-ceph-object-user-{NAME}-bob")["data"]
    found = {name: base64.b64decode(value).decode() for name, value in data.items()}
    (key,) = json.loads(site.toolbox("radosgw-admin", "user", "info", "--uid=bob", *PLACE))["keys"]
    assert found == {
        "AccessKey": key["access_key"],
        "SecretKey": key["secret_key"],
        "Endpoint": f"http://rook-ceph-rgw-{NAME}.rook-ceph.svc:80",
    }
    assert found["SecretKey"] not in site.kubectl("logs", demo.OPERATOR)
    site.kubectl("delete", "--timeout=100s", user)


def application(site: Site, lab: Cluster) -> Application:
    user = ("user", "create", "--uid=alice", "--display-name=Alice")
    (key,) = json.loads(site.toolbox("radosgw-admin", *user, *PLACE))["keys"]
    keys = {"AWS_ACCESS_KEY_ID": key["access_key"], "AWS_SECRET_ACCESS_KEY": key["secret_key"]}
    address = site.get(SERVICE)["spec"]["clusterIP"]
    return Application(lab.lab.container(lab.nodes[0]), f"http://{address}", keys)


def status(site: Site) -> dict[str, Any]:
    found: dict[str, Any] = site.get(OBJECT).get("status") or {}
    return found


def blocked(site: Site) -> str:
    listed = status(site).get("conditions") or []
    return next((one["message"] for one in listed if one["type"] == "DeletionIsBlocked"), "")


def ready(site: Site) -> int:
    return int(site.get(DEPLOYMENT)["status"].get("readyReplicas", 0))


def test_an_application_outlives_a_gateway_and_keeps_its_store(built: Site, lab: Cluster) -> None:
    apply(built, STORE, USER)
    until(lambda: status(built).get("phase") == "Ready", 180, "the store is ready")
    assert status(built)["info"]["endpoint"] == f"http://rook-ceph-rgw-{NAME}.rook-ceph.svc:80"
    built.kubectl("delete", SERVICE)
    until(lambda: f"rook-ceph-rgw-{NAME}" in built.names("services"), 60, "its Service is back")
    until(lambda: ready(built) == 2, 120, "both gateways serve")

    a_user_finds_its_keys_in_a_secret(built)
    client = application(built, lab)
    with client.runs("write") as writing:
        assert writing.stdout
        assert writing.stdout.readline() == "writing\n"
        lost = built.names("pods", GATEWAYS)[0]
        built.kill(lost)
        until(lambda: lost not in built.names("pods", GATEWAYS), 60, "the gateway is gone")
        until(lambda: ready(built) == 2, 120, "another gateway took its place")
        written, _ = writing.communicate("stop\n")
    assert int(written) > 1

    built.kubectl("delete", "--wait=false", OBJECT)
    until(lambda: BUCKET in blocked(built), 60, "the bucket keeps the store")
    with client.runs("empty"):
        pass
    until(lambda: NAME not in built.names("cephobjectstores"), 120, "the store is gone")
    pools = [one["poolname"] for one in built.ceph("osd", "lspools")]
    assert not [one for one in pools if one.startswith(f"{NAME}.")]
    until(lambda: built.names("pods", GATEWAYS) == [], 60, "so are its gateways")
