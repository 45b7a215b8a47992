"""Bucket claims of a tenant, with the real operator and its own rights.

`built` is the example's healthy cluster, as a `Site` (see conftest.py and site.py). `claim(name,
storage_class, ...)` returns an ObjectBucketClaim (OBC). SEVEN has the names of the variables that
an application gets from a bound claim.
"""

import base64
import json
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from typing import Any

import pytest
import yaml

from lab import podman
from lab.kubernetes.cluster import Cluster
from lab.proc import LabError
from tests import guides
from tests.applications import use
from tests.applications.buckets import SEVEN, claim, storage_class
from tests.kubernetes.site import Site
from tests.waiting import eventually

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

STORE, CLASS, PHOTOS, SHARED, GUEST = guides.with_single_copies(guides.manifests("buckets.md"))
TENANT = ("--namespace", "default")
ZONE = [f"--rgw-{part}=buckets" for part in ("realm", "zonegroup", "zone")]
THEIRS = {
    "apiVersion": "v1",
    "kind": "Secret",
    "metadata": {"name": "taken", "namespace": "default"},
    "stringData": {"password": "mine"},
}
OTHERS = [
    THEIRS,
    storage_class(CLASS, "retaining", reclaimPolicy="Retain"),
    storage_class(CLASS, "foreign", provisioner="other.example/bucket"),
    claim("archive", "retaining", bucketName="archive", additionalConfig={"maxObjects": "900"}),
    claim("taken", "bucket", generateBucketName="taken"),
    claim("greedy", "bucket", bucketName="greedy", additionalConfig={"bucketOwner": "alice"}),
    claim("foreign", "foreign", bucketName="foreign"),
]


def apply(site: Site, *documents: dict[str, Any], namespace: str = "default") -> None:
    site.kubectl("apply", "-n", namespace, "--filename=-", stdin=yaml.safe_dump_all(documents))


def status(site: Site, name: str) -> dict[str, Any]:
    """Return the status of a claim."""
    return site.get("obc", name, *TENANT).get("status") or {}


def told(site: Site, *words: str) -> str:
    """Return the messages of all conditions of the object that `words` name."""
    conditions = (site.get(*words).get("status") or {}).get("conditions") or ()
    return " ".join(condition["message"] for condition in conditions)


def wait_bound(site: Site, name: str) -> None:
    eventually(
        lambda: status(site, name), 300, good=lambda one: one.get("phase") == "Bound", pause=1
    )


def variables(site: Site, name: str) -> dict[str, str]:
    """Return the variables in a claim's Secret and ConfigMap."""
    secret = site.get("secret", name, *TENANT)["data"]
    keys = {key: base64.b64decode(value).decode() for key, value in secret.items()}
    return {**keys, **site.get("configmap", name, *TENANT)["data"]}


def admin(site: Site, *words: str) -> Any:
    """Run radosgw-admin in the store's zone and return its JSON."""
    return json.loads(site.toolbox("radosgw-admin", *words, *ZONE))


def client(site: Site, lab: Cluster, name: str, *words: str) -> str:
    """Run an S3 client with the variables of the claim `name`, and return the object's text.

    `words` are the object's key and, optionally, a text to write first. The client runs in the
    network of a node and gets an IP address, because the lab has no DNS for the Service's name.
    """
    environment = variables(site, name)
    service, namespace, _ = environment["BUCKET_HOST"].split(".")
    address = site.get("service", service, "--namespace", namespace)["spec"]["clusterIP"]
    pid = podman.run("inspect", "--format", "{{.State.Pid}}", lab.lab.container(lab.nodes[0]))
    program = (sys.executable, str(use.HERE / "claim_client.py"), *words)
    return subprocess.run(
        ("nsenter", "--target", pid.strip(), "--net", *program),
        env={"PATH": os.environ["PATH"], **environment, "BUCKET_HOST": address},
        check=True,
        stdout=subprocess.PIPE,
        text=True,
    ).stdout


@pytest.fixture(scope="module")
def served(built: Site) -> Iterator[Site]:
    """Yield the cluster with the store and all claims applied, once `photos` is bound."""
    try:
        apply(built, STORE, namespace="rook-ceph")
        apply(built, CLASS, SHARED, *OTHERS, PHOTOS, GUEST)
        wait_bound(built, "photos")
        yield built
    finally:
        names = [manifest["metadata"]["name"] for manifest in (CLASS, SHARED, *OTHERS[1:3])]
        built.kubectl("delete", "storageclass", *names, "--ignore-not-found")
        built.kubectl("delete", "obc", "--all", *TENANT, timeout=300)
        built.kubectl("delete", "secret", "taken", *TENANT, "--ignore-not-found")
        if "archive" in admin(built, "bucket", "list"):
            purge = ("bucket", "rm", "--bucket=archive", "--purge-objects")
            built.toolbox("radosgw-admin", *purge, *ZONE)
        retained = "ceph-orchestrator/made/RetainedBucket/default/buckets/archive"
        built.toolbox("ceph", "config-key", "rm", retained)
        with suppress(LabError):  # an edit ends the wait after a refusal
            built.kubectl("label", "cephobjectstore", "buckets", "empty=now", "--overwrite")
        built.kubectl("delete", "cephobjectstore", "buckets", "--ignore-not-found", timeout=300)
    built.healthy()


def test_an_application_needs_only_the_secret_and_the_config_map(served, lab):
    environment = variables(served, "photos")
    assert set(environment) == SEVEN
    assert environment["BUCKET_HOST"] == "rook-ceph-rgw-buckets.rook-ceph.svc"
    assert client(served, lab, "photos", "cat.jpg", "a cat") == "a cat"
    spec, bucket = (
        served.get("obc", "photos", *TENANT)["spec"],
        served.get("ob", "obc-default-photos"),
    )
    assert (spec["bucketName"], spec["objectBucketName"]) == (
        environment["BUCKET_NAME"],
        "obc-default-photos",
    )
    assert (bucket["status"]["phase"], bucket["spec"]["reclaimPolicy"]) == ("Bound", "Delete")
    assert environment["AWS_SECRET_ACCESS_KEY"] not in json.dumps(served.log())


def test_a_guest_reads_the_bucket_of_its_class(served, lab):
    wait_bound(served, "guest")
    client(served, lab, "archive", "old", "from the owner")
    assert client(served, lab, "guest", "old") == "from the owner"


def test_claims_that_cannot_be_served_say_why_and_change_nothing(served):
    assert "Secret taken does not belong to this OBC" in told(served, "obc", "taken", *TENANT)
    assert "bucketOwner: is not allowed" in told(served, "obc", "greedy", *TENANT)
    assert status(served, "taken")["phase"] == "Pending"
    assert list(served.get("secret", "taken", *TENANT)["data"]) == ["password"]
    assert status(served, "foreign") == {}
    assert len(admin(served, "bucket", "list")) == 2


def test_a_claim_for_the_bucket_of_another_learns_only_its_own_failure(served):
    apply(served, *(claim(name, "bucket", bucketName="archive") for name in ("thief", "robber")))
    read_messages = partial(told, served, "obc", "thief", *TENANT)
    text = eventually(read_messages, good=lambda one: "exists already" in one, pause=1)
    assert text.startswith("bucket claim default/thief: bucket archive exists already")
    assert "robber" not in text
    served.kubectl("delete", "obc", "thief", "robber", *TENANT)
    assert "archive" in admin(served, "bucket", "list")


def test_the_secret_and_the_config_map_are_repaired(served):
    before = variables(served, "photos")
    edit = json.dumps({"data": {"BUCKET_NAME": "archive"}})
    served.kubectl("patch", "configmap", "photos", *TENANT, "--patch", edit)
    served.kubectl("delete", "secret", "photos", *TENANT)
    eventually(
        lambda: served.kubectl("get", "secret/photos", *TENANT, "--ignore-not-found"), pause=1
    )
    eventually(lambda: variables(served, "photos") == before, pause=1)


def test_a_claim_without_a_record_is_left_alone_as_one_that_rook_has_bound(served):
    """A bound claim without our config-key and marks looks like Rook's, and is not changed."""
    record = "ceph-orchestrator/made/ObjectBucketClaim/default/photos"
    served.toolbox("ceph", "config-key", "rm", record)
    served.kubectl("annotate", "secret", "photos", *TENANT, "ceph-orchestrator/digest-")
    edit = [{"op": "remove", "path": "/spec/additionalState/granted"}]
    served.kubectl("patch", "ob", "obc-default-photos", "--type=json", "--patch", json.dumps(edit))
    parts = ("secret/photos", "configmap/photos", "ob/obc-default-photos", *TENANT)
    before = served.get(*parts)
    edit = json.dumps({"status": {"conditions": None}})
    served.kubectl(
        "patch", "obc/photos", *TENANT, "--subresource=status", "--type=merge", "-p", edit
    )
    served.kubectl("label", "obc", "photos", *TENANT, "look=again")
    conditions = eventually(lambda: status(served, "photos").get("conditions"), pause=1)
    assert [condition["status"] for condition in conditions] == ["True"]
    assert served.get(*parts) == before
    assert served.ceph("config-key", "dump", record) == {}


def test_claims_hold_their_store_and_need_no_class_to_go(served):
    """Claims block the deletion of their store, and can be deleted without their StorageClass."""
    served.kubectl("delete", "cephobjectstore", "buckets", "--wait=false")
    eventually(lambda: "default/photos" in told(served, "cephobjectstore", "buckets"), pause=1)
    served.kubectl("delete", "storageclass", "bucket", "archive", "retaining")
    served.kubectl("delete", "obc", "--all", *TENANT, timeout=300)
    assert admin(served, "bucket", "list") == ["archive"]
    assert [user.rsplit("-", 5)[0] for user in admin(served, "user", "list") if "obc-" in user] == [
        "obc-default-archive"
    ]
    left = ("get", "secret,configmap,ob", "--selector=bucket-provisioner", *TENANT, "--output=name")
    eventually(lambda: not served.kubectl(*left), pause=1)
