"""`ceph orch`, and the dashboard with a certificate of the admin.

`admin("ARGS")` runs `orchestrator ARGS`.
"""

import json
import ssl

import pytest

from tests import dashboard, pem
from tests.applications.buckets import BucketClient
from tests.e2e.production.admin import CORE_HOSTS
from tests.waiting import eventually

CERTIFICATE = "rook-ceph-dashboard-certificate"


@pytest.fixture(scope="module", autouse=True)
def orch_backend(admin):
    """Turn on the mgr module that answers `ceph orch`."""
    admin.annotate("cluster", orch_backend="true")
    admin("run")


def test_ceph_orch_lists_and_names_the_way_for_changes(admin):
    """Its lists work. A command that would change something fails, and says what to use."""
    ceph = admin.site.ceph
    assert set(CORE_HOSTS) <= {host["hostname"] for host in ceph("orch host ls")}
    known_to_ceph = {name for name in admin.daemons() if not name.startswith("probe.")}
    assert {daemon["daemon_name"] for daemon in ceph("orch ps")} == known_to_ceph
    assert ceph("orch ls mon")[0]["status"]["running"] == 3
    tables = "set -e; for list in ps ls 'device ls' 'host ls'; do ceph orch $list; done"
    assert admin.site.ssh("ceph-1", tables).count(" ago") >= 14
    for words, hint in (("apply mon 5", "spec.mon.count"), ("restart mgr", "orchestrator restart")):
        assert hint in admin.site.ssh("ceph-1", f"! ceph orch {words} 2>&1")
    wait_for_metric(admin, "ceph_osd_up")


def wait_for_metric(admin, text):
    # The mgrs have just restarted, and a module names its address only once it listens.
    url = (
        eventually(lambda: admin.site.ceph("mgr services").get("prometheus"), 90, pause=3)
        + "metrics"
    )
    fetch = f"import urllib.request as r; print(r.urlopen('{url}').read())"
    eventually(
        lambda: text in admin.site.ssh("ceph-1", f'python3 -c "{fetch}" || true'),
        90,
        pause=3,
    )


@pytest.mark.long
@pytest.mark.usefixtures("shares")
def test_the_module_nfs_works_as_before(admin):
    admin("run")
    assert admin.site.ceph("nfs export ls files") == ["/files"]
    admin.edit_spec(
        "nfs", exports=[{"pseudoPath": "/files", "filesystemName": "files", "path": "/new"}]
    )
    admin("run")
    assert admin.site.ceph("nfs export info files /files")["path"] == "/new"


@pytest.mark.long
def test_the_dashboard_takes_a_renewed_certificate(admin):
    admin.edit_spec("cluster", dashboard={"enabled": True, "ssl": True})
    admin.annotate("cluster", prometheus_hosts="ceph-1")
    admin.provide_secret("rook-ceph-dashboard-password", {"password": "correct-horse-9"})
    for days in (5, 60):
        admin.provide_secret(CERTIFICATE, secret := pem.make_tls_secret(days))
        admin("run")
        address = admin.site.ceph("mgr dump")["active_addr"].partition(":")[0]
        assert ssl.get_server_certificate((address, 8443)) == secret["tls.crt"]
    assert f"{CERTIFICATE}: 60 days left" in admin("status")


@pytest.mark.long
@pytest.mark.usefixtures("store")
def test_a_browser_shows_hosts_disks_services_and_buckets(admin):
    alice = json.loads(admin("credentials CephObjectStoreUser/alice -o json"))
    keys = {"AWS_ACCESS_KEY_ID": alice["access_key"], "AWS_SECRET_ACCESS_KEY": alice["secret_key"]}
    s3 = {"BUCKET_HOST": admin.address("ceph-4"), "BUCKET_PORT": "8080", "BUCKET_REGION": ""}
    BucketClient({**s3, **keys}).s3.create_bucket(Bucket="photos")
    pages = {
        "hosts": admin.address("ceph-2"),
        "inventory": "/dev/loop",
        "services": "count:3",
        "monitoring/alerts": "Ceph",
        "rgw/bucket": "photos",
    }
    url = admin.site.ceph("mgr services")["dashboard"]
    dashboard.expect_in_tables(url, "correct-horse-9", pages, admin.folder)


@pytest.mark.long
@pytest.mark.usefixtures("store")
def test_a_stopped_gateway_is_not_running(admin):
    def states():
        listed = admin.site.ceph("orch ps --daemon-type rgw")
        return {daemon["hostname"]: daemon["status_desc"] for daemon in listed}

    admin.site.ssh("ceph-4", "systemctl stop 'ceph-radosgw@*'")
    assert states() == {"ceph-4": "stopped", "ceph-5": "running"}
    admin("run")
    assert states() == {"ceph-4": "running", "ceph-5": "running"}
    wait_for_metric(admin, 'ceph_rgw_metadata{ceph_daemon="rgw.objects.')


@pytest.mark.long
@pytest.mark.usefixtures("shares")
def test_the_module_nfs_knows_the_virtual_ip(admin):
    admin.annotate("nfs", virtual_address=(address := admin.free_address(101)))
    admin("run")
    assert admin.site.ceph("nfs cluster info files")["files"]["virtual_ip"] == address


@pytest.mark.long
def test_the_backend_goes_with_the_annotation(admin):
    admin.annotate("cluster", orch_backend=None)
    admin("run")
    assert "No orchestrator configured" in admin.site.ssh("ceph-1", "! ceph orch ps 2>&1")
    assert admin.site.ceph("config-key dump ceph-orchestrator/snapshot") == {}
