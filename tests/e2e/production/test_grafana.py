"""The manual's recipe for Grafana. A web server stands in for it, and serves Ceph's dashboards.

`admin("ARGS")` runs `orchestrator ARGS`.
"""

import json
import re
import shlex
import ssl
import urllib.request
from urllib.parse import urlencode

import pytest
import yaml

from tests.e2e.site import ROOT
from tests.waiting import eventually

pytestmark = pytest.mark.long

RECIPE = (ROOT / "docs/monitoring.md").read_text().partition("## Connect your Grafana")[2]
LOGIN = {"username": "admin", "password": "correct-horse-9"}
# Grafana serves each provisioned dashboard under its uid.
STAND_IN = """
import http.server, json, pathlib, sys
uids = {json.loads(file.read_bytes())["uid"] for file in pathlib.Path(sys.argv[1]).glob("*.json")}
class Grafana(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200 if self.path.removeprefix("/api/dashboards/uid/") in uids else 404)
        self.end_headers()
http.server.HTTPServer(("", 3000), Grafana).serve_forever()
"""


def recipe_document(key):
    """Return the first YAML block of the recipe that has this top-level key."""
    blocks = re.findall(r"```yaml\n(.*?)```", RECIPE, re.DOTALL)
    return next(document for document in map(yaml.safe_load, blocks) if key in document)


def request_json(url, body=None, token=""):
    headers = {"Accept": "application/vnd.ceph.api.v1.0+json", "Content-Type": "application/json"}
    headers |= {"Authorization": f"Bearer {token}"} if token else {}
    request = urllib.request.Request(url, body and json.dumps(body).encode(), headers)  # noqa: S310
    any_certificate = ssl.create_default_context()
    any_certificate.check_hostname, any_certificate.verify_mode = False, ssl.CERT_NONE
    handlers = (
        urllib.request.ProxyHandler({}),
        urllib.request.HTTPSHandler(context=any_certificate),
    )
    with urllib.request.build_opener(*handlers).open(request, timeout=30) as answer:
        return json.load(answer)


@pytest.fixture
def grafana_url(admin):
    """Start the stand-in with the folder of the recipe, and yield its URL."""
    folder = recipe_document("providers")["providers"][0]["options"]["path"]
    admin.site.ssh("ceph-3", "apt-get update && apt-get install --yes ceph-grafana-dashboards")
    admin.site.ssh("ceph-3", f"systemd-run -u grafana python3 -c {shlex.quote(STAND_IN)} {folder}")
    yield f"http://{admin.address('ceph-3')}:3000"
    admin.site.ssh("ceph-3", "systemctl stop grafana")


def test_the_dashboard_finds_its_graphs_and_the_data_source_has_metrics(admin, grafana_url):
    spec = recipe_document("spec")["spec"]
    (option,) = spec["cephConfig"]["mgr"]
    admin.edit_spec(
        "cluster", dashboard=spec["dashboard"], cephConfig={"mgr": {option: grafana_url}}
    )
    admin.annotate("cluster", prometheus_hosts="ceph-1")
    admin.provide_secret("rook-ceph-dashboard-password", {"password": LOGIN["password"]})
    admin("run")

    dashboard = eventually(lambda: admin.site.ceph("mgr services").get("dashboard"), pause=3)
    token = request_json(f"{dashboard}api/auth", LOGIN)["token"]
    assert request_json(f"{dashboard}api/grafana/url", token=token) == {"instance": grafana_url}
    # The page of all hosts shows its graphs only if Grafana has the dashboard with this uid.
    statuses = [
        request_json(f"{dashboard}api/grafana/validation/{uid}", token=token)
        for uid in ("y0KGL0iZz", "unknown")
    ]
    assert statuses == [200, 404]

    (source,) = yaml.safe_load(admin("monitoring datasource"))["datasources"]
    for metric in ("ceph_health_status", "node_cpu_seconds_total"):
        url = f"{source['url']}/api/v1/query?{urlencode({'query': metric})}"
        eventually(lambda url=url: request_json(url)["data"]["result"], pause=3)

    admin.edit_spec("cluster", cephConfig={"mgr": {option: None}})
    admin("run")
