"""Certificates and Secrets that are wrong, on a real cluster. The tests follow each other.

`east` is a cluster on one host.
"""

import json
import ssl
from collections.abc import Iterator
from typing import Any

import pytest

from tests import pem
from tests.e2e.site import EXIT_BLOCKED, VENV_BIN, assert_succeeded, run_command
from tests.e2e.small_clusters import SmallCluster
from tests.laws.cases import make_manifest
from tests.laws.rows.object_stores import POOL_SPEC

pytestmark = pytest.mark.long

PORT = 8445
S3, WIKI = pem.make_tls_secret(60, "s3.example.test"), pem.make_tls_secret(60, "wiki.example.test")
ALICE = make_manifest("CephObjectStoreUser", "alice", store="https")


def manifests(**annotations: str) -> list[dict[str, Any]]:
    """Return a pool and an object store with TLS. The store gets the annotations."""
    store = make_manifest(
        "CephObjectStore",
        "https",
        sharedPools={"metadataPoolName": "https", "dataPoolName": "https"},
        gateway={"port": 8083, "securePort": PORT, "sslCertificateRef": "s3"},
    )
    store["metadata"]["annotations"] = annotations
    return [make_manifest("CephBlockPool", "https", application="rgw", **POOL_SPEC), store]


@pytest.fixture(scope="module")
def cluster(east: SmallCluster) -> Iterator[SmallCluster]:
    """Yield a cluster whose gateway serves the certificate of the Secret S3."""
    east.write_inventory(ceph_secrets={"s3": S3})
    east.run(manifests())
    yield east
    east.write_inventory()
    for name in ("CephObjectStoreUser/alice", "CephObjectStore/https"):
        assert_succeeded(east.orchestrator("delete", "--yes", name))
    east.ssh("rados", "purge", "https", "--yes-i-really-really-mean-it")
    assert_succeeded(east.orchestrator("delete", "--yes", "CephBlockPool/https"))


def served_certificate(cluster: SmallCluster) -> str:
    """Return the certificate that the gateway presents to a client."""
    return ssl.get_server_certificate((cluster.address, PORT))


def test_without_the_key_file_all_else_works_and_the_gateway_stays(cluster):
    lost = {**S3, "tls.key": "{{ lookup('file', '/on/another/workstation') }}"}
    cluster.write_inventory(ceph_secrets={"s3": lost})
    gateway = cluster.ssh("pidof radosgw")
    documents = [*manifests(), ALICE]

    done = cluster.orchestrator("run", "--output", "plain", documents=documents)

    assert done.code == EXIT_BLOCKED, done.text
    assert "its key tls.key has a lookup that fails" in " ".join(done.text.split())
    assert "alice" in cluster.ssh("radosgw-admin user list --rgw-realm=https")
    assert (cluster.ssh("pidof radosgw"), served_certificate(cluster)) == (gateway, S3["tls.crt"])
    assert "HEALTH_" in assert_succeeded(cluster.orchestrator("status", documents=documents))


def test_a_certificate_for_another_name_waits_for_its_confirmation(cluster):
    cluster.write_inventory(ceph_secrets={"s3": WIKI})
    waiting = cluster.orchestrator("run", documents=[*manifests(), ALICE])
    assert (waiting.code, served_certificate(cluster)) == (EXIT_BLOCKED, S3["tls.crt"]), (
        waiting.text
    )
    assert "clients of s3.example.test would refuse" in " ".join(waiting.text.split())

    confirmed = [*manifests(**{"ceph-orchestrator/lose-names": "s3.example.test"}), ALICE]
    planned = cluster.orchestrator("plan", documents=confirmed).text
    assert "certificate for wiki.example.test (subject CN=ceph" in " ".join(planned.split())

    cluster.run(confirmed)
    assert served_certificate(cluster) == WIKI["tls.crt"]


def test_a_user_that_no_program_takes_holds_up_no_other_and_no_deletion(cluster):
    """A NUL byte cannot be in a program's arguments. The user after it is still handled."""
    place = dict.fromkeys(("store", "realm", "zonegroup", "zone"), "https")
    users = [
        {"name": name, **place, "display_name": text}
        for name, text in (("nul", "a\0b"), ("bob", "Bob"))
    ]
    arguments = {"users": users, "removed": [{"name": "bob", **place}]}
    module = ("-m", "ceph_orchestrator.ceph.ceph_object_user", "-a", json.dumps(arguments))

    done = run_command(
        [str(VENV_BIN / "ansible"), cluster.host, "-i", str(cluster.inventory), "-b", *module]
    )

    assert "user nul of object store https: radosgw-admin could not be started" in done.text
    assert "user create --uid=bob" in done.text
    assert "user rm --uid=bob" in done.text
