"""Prometheus and Alertmanager from the distribution's packages.

`admin("ARGS")` runs `orchestrator ARGS`, which must succeed. With `admin.try_command` it may fail.
"""

import json
import shlex

import pytest
import yaml

from tests.waiting import eventually

WEBHOOK = """
import http.server
class Hook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        with open("/run/alerts", "ab") as file:
            file.write(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(200)
        self.end_headers()
http.server.HTTPServer(("127.0.0.1", 5001), Hook).serve_forever()
"""


def give_routes(admin, url):
    """Provide the Secret with Alertmanager's configuration, which sends all alerts to `url`."""
    receiver = {"name": "hook", "webhook_configs": [{"url": url}]}
    route = {"receiver": "hook", "group_by": ["alertname"], "group_wait": "1s"}
    admin.provide_secret(
        "ceph-alertmanager",
        {"alertmanager.yaml": yaml.safe_dump({"route": route, "receivers": [receiver]})},
    )


def query_prometheus(admin, text):
    """Ask Prometheus on ceph-1. Each line of the answer is `SERIES => VALUE @[TIME]`."""
    return admin.site.ssh(
        "ceph-1", f"promtool query instant http://localhost:9095 '{text}'"
    ).strip()


@pytest.fixture(scope="module", autouse=True)
def monitoring_stack(admin):
    """Start a webhook, Prometheus and Alertmanager on ceph-1."""
    admin.site.ssh("ceph-1", f"> /run/alerts; systemd-run python3 -c {shlex.quote(WEBHOOK)}")
    give_routes(admin, "http://127.0.0.1:5001/token-of-the-hook")
    admin.annotate("cluster", prometheus_hosts="ceph-1")
    admin("run")


def test_the_alert_of_a_killed_osd_arrives(admin):
    for metric in ("ceph_osd_op_w", 'up{job="ceph"} == 1', 'node_load1{instance="ceph-3"}'):
        eventually(lambda metric=metric: query_prometheus(admin, metric), 120, pause=3)
    admin.site.ssh("ceph-3", "systemctl kill -s KILL 'ceph-osd@*'; systemctl stop 'ceph-osd@*'")
    try:
        eventually(
            lambda: "CephOSDDown" in admin.site.ssh("ceph-1", "cat /run/alerts"), 240, pause=3
        )
    finally:
        admin("run")
    files = (path for path in admin.site.state.rglob("*") if path.is_file())
    assert [path for path in files if b"token-of-the-hook" in path.read_bytes()] == []


@pytest.mark.long
@pytest.mark.usefixtures("store")
def test_targets_follow_the_cluster_and_are_printed(admin):
    printed = [
        target for group in json.loads(admin("monitoring targets")) for target in group["targets"]
    ]
    # Five node exporters and two mgrs.
    assert len(printed) == 7
    eventually(
        lambda: query_prometheus(admin, 'count(up{job=~"node|ceph-mgr"})'),
        60,
        until=lambda text: "=> 7 " in text,
        pause=3,
    )
    # Only the standby mgr need not answer. The job `ceph` is up if the active one sends samples.
    alive = 'sum(up{job=~"node|ceph"})'
    eventually(
        lambda: query_prometheus(admin, alive), 60, until=lambda text: "=> 6 " in text, pause=3
    )
    eventually(
        lambda: "=> 5 " in query_prometheus(admin, "count(node_boot_time_seconds)"), 60, pause=3
    )
    assert f"http://{admin.address('ceph-1')}:9095" in admin("monitoring datasource")


@pytest.mark.long
def test_wrong_routes_leave_the_old_ones(admin):
    give_routes(admin, "http://wrong host/token-of-the-hook")
    output = admin.try_command("run").text
    assert ("was left as it is" in output, "token-of" in output) == (True, False), output
    assert "in host name" in output
    give_routes(admin, "http://127.0.0.1:5001/token-of-the-hook")
    admin("plan")


@pytest.mark.long
def test_all_is_repaired_and_goes_with_the_annotation(admin):
    """A run repairs damaged monitoring. Without the annotation, a run removes it."""
    admin.site.ssh(
        "ceph-1", "systemctl stop 'ceph-orchestrator-prom*'; rm /etc/ceph-orchestrator/*/*"
    )
    admin.site.ssh("ceph-2", "dpkg --remove prometheus-node-exporter")
    admin("run")
    assert query_prometheus(admin, "up")
    admin.site.ssh("ceph-2", "test -x /usr/bin/prometheus-node-exporter")
    admin.annotate("cluster", prometheus_hosts=None)
    admin("run")
    assert admin.site.ssh("ceph-1", "ls /etc/ceph-orchestrator; pgrep prometheus || true") == ""
