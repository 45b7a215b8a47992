"""The first site of docs/multisite.md in Kubernetes: created, used, and deleted.

The tests follow each other, and the last one deletes all resources.

`built` is the example's healthy cluster, as a `Site` (see conftest.py and site.py).
"""

import base64
import json
from collections.abc import Iterator
from typing import Any

import pytest
import yaml

from lab import podman
from lab.kubernetes.cluster import Cluster
from tests.applications import sites, use
from tests.kubernetes.site import Site, until
from tests.waiting import eventually

pytestmark = [pytest.mark.kubernetes, pytest.mark.usefixtures("created"), pytest.mark.long]

SERVICE = "rook-ceph-rgw-paris-s3"
ADMIN = ("radosgw-admin", "--rgw-realm=world", "--rgw-zonegroup=europe", "--rgw-zone=paris")
# Removes the realm's config-keys, and the pool .rgw.root if no other store has pools.
CLEANUP = """set -e
for key in $(ceph config-key ls | grep -oE 'ceph-orchestrator/[^"]*/(world|europe)'); do
  ceph config-key rm $key
done
if ! ceph osd pool ls | grep -q '[^.]\\.rgw\\.'; then
  ceph osd pool rm .rgw.root .rgw.root --yes-i-really-really-mean-it
  ceph osd crush rule rm .rgw.root
fi"""


def manifests() -> str:
    """Return the YAML of the first site and an account. Deleting the zone deletes its pools."""
    documents = [*sites.first_site(), *sites.account("paris-s3")]
    documents[2]["spec"]["preservePoolsOnDelete"] = False
    return yaml.safe_dump_all(documents)


def statuses(site: Site) -> dict[str, Any]:
    """Return the status of each resource that exists, by name."""
    listed = site.kubectl(
        "get", "--filename=-", "--ignore-not-found", "--output=json", stdin=manifests()
    )
    parsed = json.loads(listed or '{"items": []}')
    return {
        resource["metadata"]["name"]: resource.get("status", {})
        for resource in parsed.get("items", [parsed])
    }


def secret(site: Site, name: str) -> dict[str, str]:
    data = site.get(f"secret/{name}")["data"]
    return {key: base64.b64decode(value).decode() for key, value in data.items()}


@pytest.fixture(scope="module")
def created(built: Site) -> Iterator[None]:
    """Apply the resources, wait until they are Ready, and delete them after the last test."""
    built.kubectl("apply", "--filename=-", stdin=manifests())
    try:
        eventually(
            lambda: statuses(built),
            360,
            good=lambda found: {status.get("phase") for status in found.values()} == {"Ready"},
            pause=2,
        )
        yield
    finally:
        built.kubectl(
            "delete", "--filename=-", "--ignore-not-found", stdin=manifests(), timeout=300
        )
        built.toolbox("bash", "-c", CLEANUP)
    built.healthy()


def test_the_zone_has_its_service_as_endpoint_and_the_keys_of_the_secret(built: Site) -> None:
    (group,) = json.loads(built.toolbox(*ADMIN, "period", "get"))["period_map"]["zonegroups"]
    assert group["zones"][0]["endpoints"] == [f"http://{SERVICE}.rook-ceph.svc:8000"]
    system_key = json.loads(built.toolbox(*ADMIN, "zone", "get"))["system_key"]
    keys = {"access-key": system_key["access_key"], "secret-key": system_key["secret_key"]}
    assert secret(built, "world-keys") == keys

    built.kubectl("delete", "secret/world-keys")
    until(lambda: "world-keys" in built.names("secrets"), 60, "the Secret is back")
    assert secret(built, "world-keys") == keys


def test_the_store_serves_its_user(built: Site, lab: Cluster) -> None:
    user_secret = secret(built, "rook-ceph-object-user-paris-s3-marie")
    keys = {
        "AWS_ACCESS_KEY_ID": user_secret["AccessKey"],
        "AWS_SECRET_ACCESS_KEY": user_secret["SecretKey"],
    }
    address = built.get(f"service/{SERVICE}")["spec"]["clusterIP"]
    pid = podman.run("inspect", "--format", "{{.State.Pid}}", lab.lab.container(lab.nodes[0]))
    s3 = use.S3(f"http://{address}:8000", keys, ("nsenter", "--target", pid.strip(), "--net"))
    with s3.writing():
        assert "photos" in built.toolbox(*ADMIN, "bucket", "list")
    s3.delete_bucket()


def test_an_account_has_the_id_and_the_secret_that_rook_gives_it(built: Site) -> None:
    account = built.get("cephobjectstoreaccount/sales")
    uid, status = account["metadata"]["uid"], account["status"]
    root = json.loads(built.toolbox(*ADMIN, "user", "info", f"--uid={uid}"))
    assert root["account_id"] == status["accountID"] == f"RGW{int(uid[-12:] + uid[:2], 16):017d}"
    assert status["rootAccountSecretName"] == "rook-ceph-object-root-user-sales"
    assert (
        secret(built, status["rootAccountSecretName"])["SecretKey"] == root["keys"][0]["secret_key"]
    )


def test_a_zone_waits_for_its_store_and_then_goes_with_its_pools(built: Site) -> None:
    built.kubectl("delete", "cephobjectzone/paris", "--wait=false")
    until(lambda: "CephObjectStores: [paris-s3]" in str(statuses(built)["paris"]), 60, "it waits")
    built.kubectl("delete", "--filename=-", "--wait=false", stdin=manifests())
    eventually(lambda: statuses(built), 300, good=lambda found: not found, pause=2)
    assert [name for name in built.ceph("osd", "pool", "ls") if name.startswith("paris")] == []
    assert "world" in built.toolbox("radosgw-admin", "realm", "list")
