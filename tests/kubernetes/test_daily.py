"""The commands of every day from a workstation with kubectl, and a renewed certificate.

`built` is the example's healthy cluster, as a `Site` (see conftest.py and site.py).
`pem.secret(days)` returns the data of a TLS Secret whose certificate has that many days left.
"""

import json
import tarfile

import pytest

from tests import pem
from tests.kubernetes import served
from tests.kubernetes.site import Site, until
from tests.kubernetes.workstation import orchestrator

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]


def ask(site: Site, line: str, code: int = 0) -> str:
    """Run `orchestrator LINE`, check its exit code, and return its output without notes."""
    output = orchestrator(site, line, (code,), kubectl=True)
    return "\n".join(line for line in output.splitlines() if not line.startswith("note:"))


def give(site: Site, values: dict[str, str]) -> None:
    """Create or update the TLS Secret `s3`, which has the gateways' certificate."""
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "type": "kubernetes.io/tls",
        "stringData": values,
    }
    site.kubectl("apply", "--filename=-", stdin=json.dumps({**secret, "metadata": {"name": "s3"}}))


@pytest.fixture(scope="module", autouse=True)
def store(built: Site):
    """Create a filesystem, and an object store with two gateways that serve HTTPS."""
    give(built, pem.secret(5))
    served.apply_filesystem_and_store(built)
    patch = {"spec": {"gateway": {"instances": 2, "securePort": 8443, "sslCertificateRef": "s3"}}}
    built.kubectl("patch", served.SERVED[1], "--type=merge", "--patch", json.dumps(patch))
    served.until_ready(built, *served.SERVED)
    yield
    served.delete_filesystem_and_store(built)
    built.kubectl("delete", "secret/s3")


def test_daemons_logs_and_ceph(built: Site):
    rows = json.loads(ask(built, "daemons --type rgw -o json"))["daemons"]
    assert [row["serves"] for row in rows] == [True, True]
    assert rows[0]["ports"] == [8080, 8443]
    assert any(row["memory_bytes"] for row in rows)
    assert "starting handler: beast" in ask(built, "logs rgw.objects --since 1h")
    assert "HEALTH_" in ask(built, "ceph -- health")
    ask(built, "ceph -- osd nonsense", 22)
    assert "(objects)" in ask(built, "radosgw-admin -- sync status")
    assert "knows no slot" in ask(built, "devices --locate osd.0", 3)


def test_the_operator_restarts_what_is_asked(built: Site):
    before = set(built.names("pods", "ceph_daemon_id"))
    ask(built, "restart osd.1 rgw.objects mds.files-b --timeout 300")
    gone = before - set(built.names("pods", "ceph_daemon_id"))
    assert sorted(name.split("-")[2] for name in gone) == ["mds", "osd", "rgw", "rgw"]


def test_a_bundle_has_no_key(built: Site, tmp_path):
    assert json.loads(ask(built, f"bundle {tmp_path}/b.tgz -o json"))["missing"] == {}
    with tarfile.open(tmp_path / "b.tgz") as archive:
        text = "".join(archive.extractfile(member).read().decode() for member in archive)
    assert "starting handler: beast" in text
    assert [user for user in built.ceph("auth", "ls")["auth_dump"] if user["key"] in text] == []


def test_only_a_good_certificate_is_taken_up(built: Site):
    pods = built.names("pods", "app=rook-ceph-rgw")
    give(built, pem.secret(-1))
    until(lambda: "expired at" in str(built.get(served.SERVED[1])), 180, "it is refused")
    assert built.names("pods", "app=rook-ceph-rgw") == pods
    give(built, renewed := pem.secret(60))
    until(lambda: set(pods).isdisjoint(built.names("pods", "app=rook-ceph-rgw")), 300, "new pods")
    address = built.get("service/rook-ceph-rgw-objects")["spec"]["clusterIP"]
    fetch = f"import ssl; print(ssl.get_server_certificate(('{address}', 8443)))"
    assert renewed["tls.crt"].strip() in built.toolbox("python3", "-c", fetch)
    until(lambda: "s3: 60 days left" in ask(built, "status"), 180, "all pods serve it")
    until(lambda: "certificate_expiry" in str(built.metrics()), 120, "the metric is there")
