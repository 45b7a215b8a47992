"""The first site of docs/multisite.md in Kubernetes: created, used, and deleted.

The tests follow each other, and the last one deletes all resources.

`ceph_site` is the example's healthy cluster.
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
from tests.kubernetes.site import Site, wait_until
from tests.waiting import eventually

pytestmark = [
    pytest.mark.kubernetes,
    pytest.mark.usefixtures("site_with_resources"),
    pytest.mark.long,
]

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


def manifests_yaml() -> str:
    """Return the YAML of the first site and an account. Deleting the zone deletes its pools."""
    documents = [*sites.first_site_manifests(), *sites.account_manifests("paris-s3")]
    documents[2]["spec"]["preservePoolsOnDelete"] = False
    return yaml.safe_dump_all(documents)


def statuses(site: Site) -> dict[str, Any]:
    """Return the status of each resource that exists, by name."""
    listed = site.kubectl(
        "get", "--filename=-", "--ignore-not-found", "--output=json", stdin=manifests_yaml()
    )
    parsed = json.loads(listed or '{"items": []}')
    return {
        resource["metadata"]["name"]: resource.get("status", {})
        for resource in parsed.get("items", [parsed])
    }


def secret_data(site: Site, name: str) -> dict[str, str]:
    data = site.get(f"secret/{name}")["data"]
    return {key: base64.b64decode(value).decode() for key, value in data.items()}


@pytest.fixture(scope="module")
def site_with_resources(ceph_site: Site) -> Iterator[None]:
    """Apply the resources, wait until they are Ready, and delete them after the last test."""
    ceph_site.kubectl("apply", "--filename=-", stdin=manifests_yaml())
    try:
        eventually(
            lambda: statuses(ceph_site),
            360,
            until=lambda found: {status.get("phase") for status in found.values()} == {"Ready"},
            pause=2,
        )
        yield
    finally:
        ceph_site.kubectl(
            "delete", "--filename=-", "--ignore-not-found", stdin=manifests_yaml(), timeout=300
        )
        ceph_site.toolbox("bash", "-c", CLEANUP)
    ceph_site.wait_until_healthy()


def test_the_zone_has_its_service_as_endpoint_and_the_keys_of_the_secret(ceph_site: Site) -> None:
    (group,) = json.loads(ceph_site.toolbox(*ADMIN, "period", "get"))["period_map"]["zonegroups"]
    assert group["zones"][0]["endpoints"] == [f"http://{SERVICE}.rook-ceph.svc:8000"]
    system_key = json.loads(ceph_site.toolbox(*ADMIN, "zone", "get"))["system_key"]
    keys = {"access-key": system_key["access_key"], "secret-key": system_key["secret_key"]}
    assert secret_data(ceph_site, "world-keys") == keys

    ceph_site.kubectl("delete", "secret/world-keys")
    wait_until(lambda: "world-keys" in ceph_site.names("secrets"), 60, "the Secret is back")
    assert secret_data(ceph_site, "world-keys") == keys


def test_the_store_serves_its_user(ceph_site: Site, lab: Cluster) -> None:
    user_secret = secret_data(ceph_site, "rook-ceph-object-user-paris-s3-marie")
    keys = {
        "AWS_ACCESS_KEY_ID": user_secret["AccessKey"],
        "AWS_SECRET_ACCESS_KEY": user_secret["SecretKey"],
    }
    address = ceph_site.get(f"service/{SERVICE}")["spec"]["clusterIP"]
    pid = podman.run("inspect", "--format", "{{.State.Pid}}", lab.lab.container(lab.nodes[0]))
    s3 = use.S3Client(f"http://{address}:8000", keys, ("nsenter", "--target", pid.strip(), "--net"))
    with s3.writing():
        assert "photos" in ceph_site.toolbox(*ADMIN, "bucket", "list")
    s3.delete_bucket()


def test_an_account_has_the_id_and_the_secret_that_rook_gives_it(ceph_site: Site) -> None:
    account = ceph_site.get("cephobjectstoreaccount/sales")
    uid, status = account["metadata"]["uid"], account["status"]
    root = json.loads(ceph_site.toolbox(*ADMIN, "user", "info", f"--uid={uid}"))
    assert root["account_id"] == status["accountID"] == f"RGW{int(uid[-12:] + uid[:2], 16):017d}"
    assert status["rootAccountSecretName"] == "rook-ceph-object-root-user-sales"
    assert (
        secret_data(ceph_site, status["rootAccountSecretName"])["SecretKey"]
        == root["keys"][0]["secret_key"]
    )


def test_a_zone_waits_for_its_store_and_then_goes_with_its_pools(ceph_site: Site) -> None:
    ceph_site.kubectl("delete", "cephobjectzone/paris", "--wait=false")
    wait_until(
        lambda: "CephObjectStores: [paris-s3]" in str(statuses(ceph_site)["paris"]), 60, "it waits"
    )
    ceph_site.kubectl("delete", "--filename=-", "--wait=false", stdin=manifests_yaml())
    eventually(lambda: statuses(ceph_site), 300, until=lambda found: not found, pause=2)
    assert [name for name in ceph_site.ceph("osd", "pool", "ls") if name.startswith("paris")] == []
    assert "world" in ceph_site.toolbox("radosgw-admin", "realm", "list")
