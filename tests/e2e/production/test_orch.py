"""`ceph orch`, and the dashboard with a certificate of the admin.

`admin("ARGS")` runs `orchestrator ARGS`.
"""

import shutil
import ssl

import pytest
from playwright import sync_api

from tests import pem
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
    # The mgrs have just restarted, and a module names its address only once it listens.
    url = eventually(lambda: ceph("mgr services").get("prometheus"), 90, pause=3) + "metrics"
    fetch = f"import urllib.request as r; print(r.urlopen('{url}').read())"
    eventually(
        lambda: "ceph_osd_up" in admin.site.ssh("ceph-1", f'python3 -c "{fetch}" || true'),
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
def test_a_browser_shows_hosts_disks_and_services(admin):
    url = admin.site.ceph("mgr services")["dashboard"]
    with sync_api.sync_playwright() as tool:
        browser = tool.chromium.launch(
            executable_path=shutil.which("chromium"), args=["--no-proxy-server"]
        )
        page = browser.new_page(ignore_https_errors=True)
        page.set_default_timeout(90_000)
        page.goto(url)
        page.fill("#username", "admin")
        page.fill("#password", "correct-horse-9")
        page.keyboard.press("Enter")
        page.wait_for_url(lambda now: "login" not in now)
        pages = {
            "hosts": admin.address("ceph-2"),
            "inventory": "/dev/loop",
            "services": "count:3",
            "monitoring/alerts": "Ceph",
        }
        for name, text in pages.items():
            page.goto(f"{url}#/{name}")
            sync_api.expect(page.locator("table").first).to_contain_text(text, timeout=60_000)
            page.screenshot(path=admin.folder / f"{name.partition('/')[0]}.png")


@pytest.mark.long
def test_the_backend_goes_with_the_annotation(admin):
    admin.annotate("cluster", orch_backend=None)
    admin("run")
    assert "No orchestrator configured" in admin.site.ssh("ceph-1", "! ceph orch ps 2>&1")
    assert admin.site.ceph("config-key dump ceph-orchestrator/snapshot") == {}
