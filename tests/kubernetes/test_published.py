"""While an edit of a store waits, and after it has failed, all that we publish is true.

"Published" are the store's URLs and the expiry date of its certificate. `ceph_site` is the
example's healthy cluster. LABEL on the gateways' Deployment makes an edit wait.
"""

import base64
import json
import re
from collections.abc import Iterator
from typing import Any

import pytest

from orchestrator import __version__
from orchestrator.model import certificates
from tests import pem
from tests.kubernetes import served
from tests.kubernetes.site import Site, wait_until
from tests.kubernetes.test_daily import apply_tls_secret
from tests.laws.cases import make_manifest
from tests.laws.rows.object_stores import POOL_SPEC

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

STORE, USER = "cephobjectstore/objects", "cephobjectstoreuser/reader"
DEPLOYMENT, LABEL = "deployment/rook-ceph-rgw-objects-a", "ceph.rook.io/do-not-reconcile"
NAME = "rook-ceph-rgw-objects.rook-ceph.svc"
HTTP, HTTPS = f"http://{NAME}:80", f"https://{NAME}:443"
FIRST_CERTIFICATE, RENEWED_CERTIFICATE = pem.make_tls_secret(9), pem.make_tls_secret(89)


@pytest.fixture(scope="module", autouse=True)
def _store(ceph_site: Site) -> Iterator[None]:
    gateway = {"port": 80, "instances": 2}
    for manifest in (
        make_manifest(
            "CephObjectStore",
            "objects",
            metadataPool=POOL_SPEC,
            dataPool=POOL_SPEC,
            gateway=gateway,
        ),
        make_manifest("CephObjectStoreUser", "reader", store="objects"),
    ):
        ceph_site.kubectl("apply", "--filename=-", stdin=json.dumps(manifest))
    served.wait_until_ready(ceph_site, STORE, USER)
    yield
    ceph_site.kubectl("label", DEPLOYMENT, f"{LABEL}-")
    ceph_site.kubectl("delete", USER, STORE, timeout=served.TIMEOUT_SECONDS)
    ceph_site.kubectl("delete", "--ignore-not-found", "secret/s3")


def patch_gateway(site: Site, **gateway: Any) -> None:
    """Change fields of the store's `spec.gateway`."""
    patch = json.dumps({"spec": {"gateway": gateway}})
    site.kubectl("patch", STORE, "--type=merge", "--patch", patch)


def until_not_ready(site: Site, words: str) -> None:
    """Wait until a condition of the store has these words, and check that it is not Ready."""
    wait_until(lambda: words in str(site.get(STORE)["status"]["conditions"]), 400, words)
    assert site.get(STORE)["status"]["phase"] != "Ready"


def published_urls(site: Site) -> tuple[list[str], str]:
    """Return the URLs in the store's status, and the one in the user's Secret."""
    endpoints = site.get(STORE)["status"]["endpoints"]
    secret = site.get("secret/rook-ceph-object-user-objects-reader")["data"]
    return endpoints["insecure"] + endpoints["secure"], base64.b64decode(
        secret["Endpoint"]
    ).decode()


def certificate_at_service(site: Site) -> str:
    address = site.get("service/rook-ceph-rgw-objects")["spec"]["clusterIP"]
    fetch = f"import ssl; print(ssl.get_server_certificate(('{address}', 443)))"
    return site.toolbox("python3", "-c", fetch).strip()


def assert_date_is_served(site: Site, values: dict[str, str]) -> None:
    """Check that the gateways serve this certificate, and that the status has its expiry date."""
    dates = [{"secret": "s3", "expires": certificates.read(values["tls.crt"]).expires}]
    wait_until(
        lambda: site.status()["overview"].get("certificates") == dates, 120, "the date is there"
    )
    assert certificate_at_service(site) == values["tls.crt"].strip()


def test_the_status_names_the_operators_version(ceph_site: Site):
    condition = f"jsonpath={{.status.orchestratorVersion}}={__version__}"
    assert "condition met" in ceph_site.kubectl("wait", "cephcluster", "--all", "--for", condition)


def test_https_is_published_only_when_it_answers(ceph_site: Site):
    assert published_urls(ceph_site) == ([HTTP], HTTP)
    assert ceph_site.get(STORE)["status"]["replicas"] == 2
    ceph_site.kubectl("label", DEPLOYMENT, f"{LABEL}=true")

    patch_gateway(ceph_site, securePort=443, sslCertificateRef="s3")
    until_not_ready(ceph_site, "needs the Secret s3")
    apply_tls_secret(ceph_site, FIRST_CERTIFICATE)
    wait_until(
        lambda: "needs the Secret" not in str(ceph_site.get(STORE)["status"]), 120, "it is seen"
    )
    until_not_ready(ceph_site, "waits, because it has the label")
    assert published_urls(ceph_site) == ([HTTP], HTTP)
    assert "certificates" not in ceph_site.status()["overview"]

    ceph_site.kubectl("label", DEPLOYMENT, f"{LABEL}-")
    served.wait_until_ready(ceph_site, STORE)
    wait_until(
        lambda: published_urls(ceph_site) == ([HTTP, HTTPS], HTTPS), 120, "HTTPS is published"
    )
    assert_date_is_served(ceph_site, FIRST_CERTIFICATE)


def test_the_date_changes_only_with_the_served_certificate(ceph_site: Site):
    ceph_site.kubectl("label", DEPLOYMENT, f"{LABEL}=true")
    apply_tls_secret(ceph_site, RENEWED_CERTIFICATE)
    until_not_ready(ceph_site, "waits, because it has the label")
    assert_date_is_served(ceph_site, FIRST_CERTIFICATE)

    ceph_site.kubectl("label", DEPLOYMENT, f"{LABEL}-")
    served.wait_until_ready(ceph_site, STORE)
    assert_date_is_served(ceph_site, RENEWED_CERTIFICATE)


def test_the_date_follows_pods_that_are_replaced_while_a_renewal_waits(ceph_site: Site):
    ceph_site.kubectl("label", DEPLOYMENT, f"{LABEL}=true")
    apply_tls_secret(ceph_site, FIRST_CERTIFICATE)
    until_not_ready(ceph_site, "waits, because it has the label")

    ceph_site.kubectl("delete", "pod", "--selector", "rgw=objects", timeout=served.TIMEOUT_SECONDS)

    assert_date_is_served(ceph_site, FIRST_CERTIFICATE)
    apply_tls_secret(ceph_site, RENEWED_CERTIFICATE)
    ceph_site.kubectl("delete", "pod", "--selector", "rgw=objects", timeout=served.TIMEOUT_SECONDS)
    ceph_site.kubectl("label", DEPLOYMENT, f"{LABEL}-")
    served.wait_until_ready(ceph_site, STORE)
    assert_date_is_served(ceph_site, RENEWED_CERTIFICATE)


def test_a_store_is_not_ready_while_its_pods_have_an_unusable_certificate(ceph_site: Site):
    pods = ("pod", "--selector", "rgw=objects")
    apply_tls_secret(ceph_site, {**RENEWED_CERTIFICATE, "tls.key": FIRST_CERTIFICATE["tls.key"]})
    until_not_ready(ceph_site, "does not fit")
    ceph_site.kubectl("delete", *pods, timeout=served.TIMEOUT_SECONDS)
    ceph_site.kubectl("wait", *pods, "--for=condition=Ready", "--timeout=200s", timeout=240)

    apply_tls_secret(ceph_site, RENEWED_CERTIFICATE)

    until_not_ready(ceph_site, "HTTPS fails")
    assert published_urls(ceph_site) == ([HTTP, HTTPS], HTTPS)
    ceph_site.kubectl("delete", *pods, timeout=served.TIMEOUT_SECONDS)
    served.wait_until_ready(ceph_site, STORE)
    assert_date_is_served(ceph_site, RENEWED_CERTIFICATE)


def test_a_flag_that_ceph_cannot_parse_leaves_the_gateways_in_their_zone(ceph_site: Site):
    patch_gateway(ceph_site, rgwCommandFlags={"rgw_max_chunk_size": "4 MB"})
    wait_until(lambda: "4 MB" in str(ceph_site.get(DEPLOYMENT)["spec"]), 400, "it has the flag")
    ceph_site.kubectl("rollout", "status", DEPLOYMENT, timeout=served.TIMEOUT_SECONDS)

    address = ceph_site.get("service/rook-ceph-rgw-objects")["spec"]["clusterIP"]
    fetch = f"import urllib.request as r; print(r.urlopen('http://{address}').headers)"
    headers = ceph_site.toolbox("python3", "-c", fetch)
    assert re.search(r"x-amz-request-id: \S+-objects\s", headers), headers
    patch_gateway(ceph_site, rgwCommandFlags=None)
    wait_until(lambda: "4 MB" not in str(ceph_site.get(DEPLOYMENT)["spec"]), 400, "it is undone")
    served.wait_until_ready(ceph_site, STORE)


def test_a_rollback_of_an_option_starts_the_pod_again_that_it_kept_from_serving(ceph_site: Site):
    def pods() -> set[str]:
        return set(ceph_site.names("pods", "rgw=objects"))

    patch_gateway(ceph_site, rgwConfig={"rgw_enable_apis": "s33"})
    wait_until(lambda: "s33" in ceph_site.toolbox("ceph", "config", "dump"), 400, "it is set")
    deleted, serving = sorted(pods())
    ceph_site.kubectl("delete", "pod", deleted, timeout=served.TIMEOUT_SECONDS)
    (failed,) = pods() - {serving}
    ceph_site.kubectl(
        "wait", f"pod/{failed}", "--for=jsonpath={.status.phase}=Running", timeout=240
    )
    until_not_ready(ceph_site, "1 of 2 pods")

    patch_gateway(ceph_site, rgwConfig=None)

    wait_until(lambda: failed not in pods(), 400, "the failed pod is replaced")
    served.wait_until_ready(ceph_site, STORE)
    assert serving in pods()


def test_the_old_ports_answer_while_the_pods_of_an_edit_fail(ceph_site: Site):
    """The edit closes HTTP and moves HTTPS, and has a flag with which no RGW starts."""
    address = ceph_site.get("service/rook-ceph-rgw-objects")["spec"]["clusterIP"]
    fetch = f"import urllib.request as r; print(r.urlopen('http://{address}', timeout=9).status)"

    patch_gateway(ceph_site, port=0, securePort=8443, rgwCommandFlags={"rgw_zone": "nowhere"})
    until_not_ready(ceph_site, "CrashLoopBackOff")

    assert published_urls(ceph_site) == ([HTTP, HTTPS], HTTPS)
    assert ceph_site.toolbox("python3", "-c", fetch) == "200\n"

    patch_gateway(ceph_site, rgwCommandFlags=None)
    moved = f"https://{NAME}:8443"
    wait_until(lambda: published_urls(ceph_site) == ([moved], moved), 400, "the port has moved")
    ports = ceph_site.get("service/rook-ceph-rgw-objects")["spec"]["ports"]
    assert [port["port"] for port in ports] == [8443]
