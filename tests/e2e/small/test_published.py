"""After a failed edit of a store, its published address and certificate date are true.

`east` is a cluster on one host. The orchestrator exits with 1 if it has failed, 2 for invalid or
unconfirmed input, and 3 if it is blocked.
"""

import json
import ssl
from collections.abc import Iterator
from typing import Any
from urllib.parse import urlsplit

import pytest

from orchestrator.model import certificates
from tests import pem
from tests.e2e.site import assert_succeeded
from tests.e2e.small_clusters import SmallCluster
from tests.laws.cases import make_manifest
from tests.laws.rows.object_stores import POOL_SPEC

pytestmark = pytest.mark.long

PORT, SECURE_PORT = 8083, 8444
FIRST_CERTIFICATE = pem.make_tls_secret(9)


def manifests(port: int = PORT) -> list[dict[str, Any]]:
    pools = {"metadataPoolName": "shown", "dataPoolName": "shown"}
    gateway = {"port": port, "securePort": SECURE_PORT, "sslCertificateRef": "web"}
    return [
        make_manifest("CephBlockPool", "shown", application="rgw", **POOL_SPEC),
        make_manifest("CephObjectStore", "shown", sharedPools=pools, gateway=gateway),
        make_manifest("CephObjectStoreUser", "reader", store="shown"),
    ]


@pytest.fixture(scope="module")
def cluster(east: SmallCluster) -> Iterator[SmallCluster]:
    """Yield a cluster with the store `shown`, which serves FIRST_CERTIFICATE."""
    east.write_inventory(ceph_secrets={"web": FIRST_CERTIFICATE})
    east.run(manifests())
    yield east
    assert_succeeded(east.orchestrator("delete", "--yes", "CephObjectStoreUser/reader"))
    assert_succeeded(east.orchestrator("delete", "--yes", "CephObjectStore/shown"))
    east.ssh("rados", "purge", "shown", "--yes-i-really-really-mean-it")
    assert_succeeded(east.orchestrator("delete", "--yes", "CephBlockPool/shown"))
    east.write_inventory()


def published_endpoint(cluster: SmallCluster, documents: list[dict[str, Any]]) -> str:
    """Return the address of the store that `orchestrator credentials` publishes."""
    words = ("CephObjectStoreUser/reader", "--output", "json")
    printed = assert_succeeded(cluster.orchestrator("credentials", *words, documents=documents))
    return str(json.loads(printed)["endpoint"])


def assert_date_is_served(cluster: SmallCluster, values: dict[str, str]) -> None:
    """Check that the gateway serves this Secret's certificate, and `status` shows its expiry."""
    assert ssl.get_server_certificate((cluster.address, SECURE_PORT)) == values["tls.crt"]
    printed = cluster.orchestrator("status", "--output", "json", documents=manifests()).out
    assert json.loads(printed)["status"]["overview"]["certificates"] == [
        {"secret": "web", "expires": certificates.read(values["tls.crt"]).expires}
    ]


def until_port_is_open(port: int) -> str:
    return f"timeout 120 sh -c 'until ss -Htln sport {port} | grep -q .; do sleep 0.5; done'"


def test_a_refused_port_is_not_published(cluster):
    refused = cluster.orchestrator("run", "--timeout", "0", documents=manifests(port=22))
    assert (refused.code, "port 22" in refused.text) == (3, True), refused.text
    assert published_endpoint(cluster, manifests(port=22)) == f"http://{cluster.address}:{PORT}"


def test_a_new_port_is_published_after_the_run(cluster):
    edited = manifests(port=PORT + 1)
    assert urlsplit(published_endpoint(cluster, edited)).port == PORT
    cluster.run(edited)
    assert urlsplit(published_endpoint(cluster, edited)).port == PORT + 1
    cluster.run(manifests())


def test_a_failed_renewal_keeps_the_date_of_the_served_certificate(cluster):
    cluster.write_inventory(ceph_secrets={"web": pem.make_tls_secret(89, bits=1024)})
    failed = cluster.orchestrator("run", "--timeout", "0", documents=manifests())
    assert (failed.code, "too weak" in " ".join(failed.text.split())) == (1, True), failed.text
    assert_date_is_served(cluster, FIRST_CERTIFICATE)

    renewed = pem.make_tls_secret(89)
    cluster.write_inventory(ceph_secrets={"web": renewed})
    cluster.run(manifests())
    assert_date_is_served(cluster, renewed)


def test_the_date_is_that_of_the_process_and_not_of_its_file(cluster):
    served = ssl.get_server_certificate((cluster.address, SECURE_PORT))
    path = cluster.ssh("ls /var/lib/ceph/radosgw/*shown*/given-certificate").strip()
    cluster.ssh(f"cp {path} /tmp/served.pem; echo '{pem.make_tls_secret(30)['tls.crt']}' > {path}")
    try:
        assert_date_is_served(cluster, {"tls.crt": served})
    finally:
        cluster.ssh(f"cat /tmp/served.pem > {path}")


def test_a_certificate_that_was_put_in_by_hand_is_replaced_in_the_process(cluster):
    wanted, by_hand = ssl.get_server_certificate((cluster.address, SECURE_PORT)), FIRST_CERTIFICATE
    folder = cluster.ssh("ls -d /var/lib/ceph/radosgw/*shown*").strip()
    cluster.ssh(f"""
        echo '{by_hand["tls.crt"]}' >{folder}/given-certificate
        echo '{by_hand["tls.key"]}' >{folder}/given-key
        systemctl restart 'ceph-radosgw@*shown*'; {until_port_is_open(SECURE_PORT)}""")
    assert ssl.get_server_certificate((cluster.address, SECURE_PORT)) == by_hand["tls.crt"]

    cluster.run(manifests())

    assert_date_is_served(cluster, {"tls.crt": wanted})


def test_a_port_that_was_changed_by_hand_comes_back(cluster):
    cluster.ssh(f"""
        sed -i 's/ port={PORT}/ port={PORT + 2}/' /etc/ceph/ceph.conf
        systemctl restart 'ceph-radosgw@*shown*'; {until_port_is_open(PORT + 2)}""")

    plan = cluster.orchestrator("plan", documents=manifests()).text
    cluster.run(manifests())

    assert "rgw_frontends is changed" in " ".join(plan.split())
    assert published_endpoint(cluster, manifests()) == f"http://{cluster.address}:{PORT}"
    assert f":{PORT + 2} " not in cluster.ssh("ss -Htln")
    assert cluster.orchestrator("plan", documents=manifests()).code == 0
