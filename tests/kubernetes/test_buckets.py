"""Bucket claims of a tenant, with the real operator and its own rights.

`ceph_site` is the example's healthy cluster. `claim_manifest(name, storage_class, ...)` returns an
ObjectBucketClaim (OBC).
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
from tests.applications.buckets import CLAIM_VARIABLE_NAMES, claim_manifest, storage_class
from tests.kubernetes.site import Site
from tests.waiting import eventually

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

STORE, CLASS, PHOTOS, SHARED, GUEST = guides.with_single_copies(
    guides.manifests_in_page("buckets.md")
)
IN_TENANT_NAMESPACE = ("--namespace", "default")
ZONE = [f"--rgw-{part}=buckets" for part in ("realm", "zonegroup", "zone")]
FOREIGN_OBJECT = {
    "apiVersion": "v1",
    "kind": "Secret",
    "metadata": {"name": "taken", "namespace": "default"},
    "stringData": {"password": "mine"},
}
OTHER_OBJECTS = [
    FOREIGN_OBJECT,
    storage_class(CLASS, "retaining", reclaimPolicy="Retain"),
    storage_class(CLASS, "foreign", provisioner="other.example/bucket"),
    claim_manifest(
        "archive", "retaining", bucketName="archive", additionalConfig={"maxObjects": "900"}
    ),
    claim_manifest("taken", "bucket", generateBucketName="taken"),
    claim_manifest(
        "greedy", "bucket", bucketName="greedy", additionalConfig={"bucketOwner": "alice"}
    ),
    claim_manifest("foreign", "foreign", bucketName="foreign"),
]


def apply_in_namespace(site: Site, *documents: dict[str, Any], namespace: str = "default") -> None:
    site.kubectl("apply", "-n", namespace, "--filename=-", stdin=yaml.safe_dump_all(documents))


def claim_status(site: Site, name: str) -> dict[str, Any]:
    """Return the status of a claim."""
    return site.get("obc", name, *IN_TENANT_NAMESPACE).get("status") or {}


def condition_messages(site: Site, *words: str) -> str:
    """Return the messages of all conditions of the object that `words` name."""
    conditions = (site.get(*words).get("status") or {}).get("conditions") or ()
    return " ".join(condition["message"] for condition in conditions)


def wait_bound(site: Site, name: str) -> None:
    eventually(
        lambda: claim_status(site, name),
        300,
        until=lambda one: one.get("phase") == "Bound",
        pause=1,
    )


def claim_variables(site: Site, name: str) -> dict[str, str]:
    """Return the variables in a claim's Secret and ConfigMap."""
    secret = site.get("secret", name, *IN_TENANT_NAMESPACE)["data"]
    keys = {key: base64.b64decode(value).decode() for key, value in secret.items()}
    return {**keys, **site.get("configmap", name, *IN_TENANT_NAMESPACE)["data"]}


def admin(site: Site, *words: str) -> Any:
    """Run radosgw-admin in the store's zone and return its JSON."""
    return json.loads(site.toolbox("radosgw-admin", *words, *ZONE))


def run_s3_client(site: Site, lab: Cluster, name: str, *words: str) -> str:
    """Run an S3 client with the variables of the claim `name`, and return the object's text.

    `words` are the object's key and, optionally, a text to write first. The client runs in the
    network of a node and gets an IP address, because the lab has no DNS for the Service's name.
    """
    environment = claim_variables(site, name)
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
def site_with_claims(ceph_site: Site) -> Iterator[Site]:
    """Yield the cluster with the store and all claims applied, once `photos` is bound."""
    try:
        apply_in_namespace(ceph_site, STORE, namespace="rook-ceph")
        apply_in_namespace(ceph_site, CLASS, SHARED, *OTHER_OBJECTS, PHOTOS, GUEST)
        wait_bound(ceph_site, "photos")
        yield ceph_site
    finally:
        names = [manifest["metadata"]["name"] for manifest in (CLASS, SHARED, *OTHER_OBJECTS[1:3])]
        ceph_site.kubectl("delete", "storageclass", *names, "--ignore-not-found")
        ceph_site.kubectl("delete", "obc", "--all", *IN_TENANT_NAMESPACE, timeout=300)
        ceph_site.kubectl("delete", "secret", "taken", *IN_TENANT_NAMESPACE, "--ignore-not-found")
        if "archive" in admin(ceph_site, "bucket", "list"):
            purge = ("bucket", "rm", "--bucket=archive", "--purge-objects")
            ceph_site.toolbox("radosgw-admin", *purge, *ZONE)
        retained = "ceph-orchestrator/made/RetainedBucket/default/buckets/archive"
        ceph_site.toolbox("ceph", "config-key", "rm", retained)
        with suppress(LabError):  # an edit ends the wait after a refusal
            ceph_site.kubectl("label", "cephobjectstore", "buckets", "empty=now", "--overwrite")
        ceph_site.kubectl("delete", "cephobjectstore", "buckets", "--ignore-not-found", timeout=300)
    ceph_site.wait_until_healthy()


def test_an_application_needs_only_the_secret_and_the_config_map(site_with_claims, lab):
    environment = claim_variables(site_with_claims, "photos")
    assert set(environment) == CLAIM_VARIABLE_NAMES
    assert environment["BUCKET_HOST"] == "rook-ceph-rgw-buckets.rook-ceph.svc"
    assert run_s3_client(site_with_claims, lab, "photos", "cat.jpg", "a cat") == "a cat"
    spec, bucket = (
        site_with_claims.get("obc", "photos", *IN_TENANT_NAMESPACE)["spec"],
        site_with_claims.get("ob", "obc-default-photos"),
    )
    assert (spec["bucketName"], spec["objectBucketName"]) == (
        environment["BUCKET_NAME"],
        "obc-default-photos",
    )
    assert (bucket["status"]["phase"], bucket["spec"]["reclaimPolicy"]) == ("Bound", "Delete")
    assert environment["AWS_SECRET_ACCESS_KEY"] not in json.dumps(site_with_claims.operator_log())


def test_a_guest_reads_the_bucket_of_its_class(site_with_claims, lab):
    wait_bound(site_with_claims, "guest")
    run_s3_client(site_with_claims, lab, "archive", "old", "from the owner")
    assert run_s3_client(site_with_claims, lab, "guest", "old") == "from the owner"


def test_claims_that_cannot_be_served_say_why_and_change_nothing(site_with_claims):
    assert "Secret taken does not belong to this OBC" in condition_messages(
        site_with_claims, "obc", "taken", *IN_TENANT_NAMESPACE
    )
    assert "bucketOwner: is not allowed" in condition_messages(
        site_with_claims, "obc", "greedy", *IN_TENANT_NAMESPACE
    )
    assert claim_status(site_with_claims, "taken")["phase"] == "Pending"
    assert list(site_with_claims.get("secret", "taken", *IN_TENANT_NAMESPACE)["data"]) == [
        "password"
    ]
    assert claim_status(site_with_claims, "foreign") == {}
    assert len(admin(site_with_claims, "bucket", "list")) == 2


def test_a_claim_for_the_bucket_of_another_learns_only_its_own_failure(site_with_claims):
    apply_in_namespace(
        site_with_claims,
        *(claim_manifest(name, "bucket", bucketName="archive") for name in ("thief", "robber")),
    )
    read_messages = partial(
        condition_messages, site_with_claims, "obc", "thief", *IN_TENANT_NAMESPACE
    )
    text = eventually(read_messages, until=lambda one: "exists already" in one, pause=1)
    assert text.startswith("bucket claim default/thief: bucket archive exists already")
    assert "robber" not in text
    site_with_claims.kubectl("delete", "obc", "thief", "robber", *IN_TENANT_NAMESPACE)
    assert "archive" in admin(site_with_claims, "bucket", "list")


def test_the_secret_and_the_config_map_are_repaired(site_with_claims):
    before = claim_variables(site_with_claims, "photos")
    edit = json.dumps({"data": {"BUCKET_NAME": "archive"}})
    site_with_claims.kubectl("patch", "configmap", "photos", *IN_TENANT_NAMESPACE, "--patch", edit)
    site_with_claims.kubectl("delete", "secret", "photos", *IN_TENANT_NAMESPACE)
    eventually(
        lambda: site_with_claims.kubectl(
            "get", "secret/photos", *IN_TENANT_NAMESPACE, "--ignore-not-found"
        ),
        pause=1,
    )
    eventually(lambda: claim_variables(site_with_claims, "photos") == before, pause=1)


def test_a_claim_without_a_record_is_left_alone_as_one_that_rook_has_bound(site_with_claims):
    """A bound claim without our config-key and marks looks like Rook's, and is not changed."""
    record = "ceph-orchestrator/made/ObjectBucketClaim/default/photos"
    site_with_claims.toolbox("ceph", "config-key", "rm", record)
    site_with_claims.kubectl(
        "annotate", "secret", "photos", *IN_TENANT_NAMESPACE, "ceph-orchestrator/digest-"
    )
    edit = [{"op": "remove", "path": "/spec/additionalState/granted"}]
    site_with_claims.kubectl(
        "patch", "ob", "obc-default-photos", "--type=json", "--patch", json.dumps(edit)
    )
    parts = ("secret/photos", "configmap/photos", "ob/obc-default-photos", *IN_TENANT_NAMESPACE)
    before = site_with_claims.get(*parts)
    edit = json.dumps({"status": {"conditions": None}})
    site_with_claims.kubectl(
        "patch",
        "obc/photos",
        *IN_TENANT_NAMESPACE,
        "--subresource=status",
        "--type=merge",
        "-p",
        edit,
    )
    site_with_claims.kubectl("label", "obc", "photos", *IN_TENANT_NAMESPACE, "look=again")
    conditions = eventually(
        lambda: claim_status(site_with_claims, "photos").get("conditions"), pause=1
    )
    assert [condition["status"] for condition in conditions] == ["True"]
    assert site_with_claims.get(*parts) == before
    assert site_with_claims.ceph("config-key", "dump", record) == {}


def test_claims_hold_their_store_and_need_no_class_to_go(site_with_claims):
    """Claims block the deletion of their store, and can be deleted without their StorageClass."""
    site_with_claims.kubectl("delete", "cephobjectstore", "buckets", "--wait=false")
    eventually(
        lambda: (
            "default/photos" in condition_messages(site_with_claims, "cephobjectstore", "buckets")
        ),
        pause=1,
    )
    site_with_claims.kubectl("delete", "storageclass", "bucket", "archive", "retaining")
    site_with_claims.kubectl("delete", "obc", "--all", *IN_TENANT_NAMESPACE, timeout=300)
    assert admin(site_with_claims, "bucket", "list") == ["archive"]
    assert [
        user.rsplit("-", 5)[0] for user in admin(site_with_claims, "user", "list") if "obc-" in user
    ] == ["obc-default-archive"]
    left = (
        "get",
        "secret,configmap,ob",
        "--selector=bucket-provisioner",
        *IN_TENANT_NAMESPACE,
        "--output=name",
    )
    eventually(lambda: not site_with_claims.kubectl(*left), pause=1)
