"""The commands of every day from a workstation with kubectl, and a renewed certificate.

`ceph_site` is the example's healthy cluster.
"""

import json
import tarfile

import pytest

from tests import pem
from tests.kubernetes import served
from tests.kubernetes.site import Site, wait_until
from tests.kubernetes.workstation import run_on_workstation

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]


def run_orchestrator(site: Site, line: str, code: int = 0) -> str:
    """Run `orchestrator LINE`, check its exit code, and return its output without notes."""
    output = run_on_workstation(site, line, (code,), kubectl=True)
    return "\n".join(line for line in output.splitlines() if not line.startswith("note:"))


def apply_tls_secret(site: Site, values: dict[str, str]) -> None:
    """Create or update the TLS Secret `s3`, which has the gateways' certificate."""
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "type": "kubernetes.io/tls",
        "stringData": values,
    }
    site.kubectl("apply", "--filename=-", stdin=json.dumps({**secret, "metadata": {"name": "s3"}}))


@pytest.fixture(scope="module", autouse=True)
def filesystem_and_store(ceph_site: Site):
    """Create a filesystem, and an object store with two gateways that serve HTTPS."""
    apply_tls_secret(ceph_site, pem.make_tls_secret(5))
    served.apply_filesystem_and_store(ceph_site)
    patch = {"spec": {"gateway": {"instances": 2, "securePort": 8443, "sslCertificateRef": "s3"}}}
    ceph_site.kubectl(
        "patch", served.FILESYSTEM_AND_STORE[1], "--type=merge", "--patch", json.dumps(patch)
    )
    served.wait_until_ready(ceph_site, *served.FILESYSTEM_AND_STORE)
    # A store is ready while its former pod still terminates, and `daemons` lists that one too.
    wait_until(lambda: len(ceph_site.names("pods", "app=rook-ceph-rgw")) == 2, 120, "two are left")
    yield
    served.delete_filesystem_and_store(ceph_site)
    ceph_site.kubectl("delete", "secret/s3")


def test_daemons_logs_and_ceph(ceph_site: Site):
    rows = json.loads(run_orchestrator(ceph_site, "daemons --type rgw -o json"))["daemons"]
    assert [row["serves"] for row in rows] == [True, True]
    assert rows[0]["ports"] == [8080, 8443]
    assert any(row["memory_bytes"] for row in rows)
    assert "starting handler: beast" in run_orchestrator(ceph_site, "logs rgw.objects --since 1h")
    assert "HEALTH_" in run_orchestrator(ceph_site, "ceph -- health")
    run_orchestrator(ceph_site, "ceph -- osd nonsense", 22)
    assert "(objects)" in run_orchestrator(ceph_site, "radosgw-admin -- sync status")
    assert "knows no slot" in run_orchestrator(ceph_site, "devices --locate osd.0", 3)


def test_the_operator_restarts_what_is_asked(ceph_site: Site):
    before = set(ceph_site.names("pods", "ceph_daemon_id"))
    run_orchestrator(ceph_site, "restart osd.1 rgw.objects mds.files-b --timeout 300")
    gone = before - set(ceph_site.names("pods", "ceph_daemon_id"))
    assert sorted(name.split("-")[2] for name in gone) == ["mds", "osd", "rgw", "rgw"]


def test_a_bundle_has_no_key(ceph_site: Site, tmp_path):
    assert (
        json.loads(run_orchestrator(ceph_site, f"bundle {tmp_path}/b.tgz -o json"))["missing"] == {}
    )
    with tarfile.open(tmp_path / "b.tgz") as archive:
        text = "".join(archive.extractfile(member).read().decode() for member in archive)
    assert "starting handler: beast" in text
    assert [user for user in ceph_site.ceph("auth", "ls")["auth_dump"] if user["key"] in text] == []


def test_only_a_good_certificate_is_taken_up(ceph_site: Site):
    pods = ceph_site.names("pods", "app=rook-ceph-rgw")
    apply_tls_secret(ceph_site, pem.make_tls_secret(-1))
    wait_until(
        lambda: "expired at" in str(ceph_site.get(served.FILESYSTEM_AND_STORE[1])),
        180,
        "it is refused",
    )
    assert ceph_site.names("pods", "app=rook-ceph-rgw") == pods
    apply_tls_secret(ceph_site, renewed := pem.make_tls_secret(60))
    wait_until(
        lambda: set(pods).isdisjoint(ceph_site.names("pods", "app=rook-ceph-rgw")), 300, "new pods"
    )
    address = ceph_site.get("service/rook-ceph-rgw-objects")["spec"]["clusterIP"]
    fetch = f"import ssl; print(ssl.get_server_certificate(('{address}', 8443)))"
    assert renewed["tls.crt"].strip() in ceph_site.toolbox("python3", "-c", fetch)
    wait_until(
        lambda: "s3: 60 days left" in run_orchestrator(ceph_site, "status"),
        180,
        "all pods serve it",
    )
    wait_until(lambda: "certificate_expiry" in str(ceph_site.metrics()), 120, "the metric is there")
