"""What stops serving reaches a real webhook within three minutes, while no orchestrator runs.

`admin("ARGS")` runs `orchestrator ARGS`, which must succeed. With `admin.try_command` it may fail.
"""

import json
import re
import shlex
import signal
import subprocess
import time

import pytest
import yaml

from orchestrator.addons import alerting_objects, alerts, probe
from tests import pem
from tests.e2e.production.admin import CORE_HOSTS, EDGE_HOSTS
from tests.e2e.production.test_monitoring import query_prometheus
from tests.fakes.clusters import make_ceph_cluster
from tests.integration.apiserver.monitoring import RULE_SCHEMA
from tests.waiting import eventually

pytestmark = pytest.mark.long

OUR_ALERTS = {rule["alert"] for rule in alerts.rules()}
WEBHOOK = """
import http.server
class Hook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        with open("/run/notifications", "ab") as file:
            file.write(self.rfile.read(int(self.headers["Content-Length"])).strip() + b"\\n")
        self.send_response(200)
        self.end_headers()
http.server.HTTPServer(("", 5002), Hook).serve_forever()
"""
LOADED_RULES = """
import urllib.request
print(urllib.request.urlopen("http://localhost:9095/api/v1/rules").read())
"""
# The lab's hosts share the disks and the network cards of the machine under them.
OF_THE_MACHINE = "CephNode"


def delivered_alerts(admin):
    """Return the alerts that the webhook has got as firing."""
    lines = admin.site.ssh("ceph-3", "cat /run/notifications").splitlines()
    notified = (alert for line in lines for alert in json.loads(line)["alerts"])
    return [alert for alert in notified if alert["status"] == "firing"]


def wait_for_alerts(admin, expected, began):
    """Wait until three minutes after `began` for alerts, each as its name and one label's value."""

    def missing():
        labels = [alert["labels"] for alert in delivered_alerts(admin)]
        return expected - {
            (label_set["alertname"], value) for label_set in labels for value in label_set.values()
        }

    eventually(missing, began + 180 - time.monotonic(), until=lambda names: not names, pause=3)
    print(f"{sorted(expected)} arrived after {time.monotonic() - began:.0f} s")  # noqa: T201


def wait_for_count(admin, series, count):
    """Wait until the PromQL expression `series` has exactly `count` results."""
    eventually(
        lambda: query_prometheus(admin, f"count({series})"),
        120,
        until=lambda text: f"=> {count} " in text,
        pause=3,
    )


def wait_until_all_serve(admin):
    # Each of two exporters sees two RGWs, two MDSs, the active NFS server, and three virtual ports.
    wait_for_count(admin, "ceph_orchestrator_daemon_serves == 1", 10)
    wait_for_count(admin, "ceph_orchestrator_address_serves == 1", 6)


@pytest.fixture(scope="module", autouse=True)
def prometheus_pair(admin, store, shares):
    """Set up two Prometheus hosts, with Alertmanager's own delays and a webhook on a third host."""
    start = f"systemd-run --unit=webhook python3 -c {shlex.quote(WEBHOOK)}"
    admin.site.ssh("ceph-3", f"> /run/notifications; {start}")
    receiver = {
        "name": "hook",
        "webhook_configs": [{"url": f"http://{admin.address('ceph-3')}:5002"}],
    }
    routes = {"route": {"receiver": "hook", "group_by": ["alertname"]}, "receivers": [receiver]}
    admin.provide_secret("ceph-alertmanager", {"alertmanager.yaml": json.dumps(routes)})
    if "s3: 60 days left" not in admin.try_command("status").text:
        admin.provide_secret("s3", pem.make_tls_secret(60))
    admin.annotate("store", virtual_address=admin.free_address(100))
    admin.annotate("nfs", virtual_address=admin.free_address(101))
    admin("run")
    admin.annotate("cluster", prometheus_hosts="ceph-1, ceph-2")
    admin("run")
    yield
    admin.site.ssh("ceph-3", "systemctl stop webhook")
    admin.annotate("cluster", prometheus_hosts=None)
    admin.annotate("store", virtual_address=None)
    admin.annotate("nfs", virtual_address=None)
    admin("run")


def test_the_service_reports_its_pass_and_its_failed_backup(admin, monkeypatch):
    monkeypatch.setenv("CEPH_ORCHESTRATOR_BACKUP_FOLDER", str(admin.folder))
    monkeypatch.setenv("CEPH_ORCHESTRATOR_BACKUP_RECIPIENTS", "no-key-of-age")
    with admin.start("run --watch", stdout=subprocess.DEVNULL) as service:
        try:
            wait_for_count(admin, f"time() - {alerts.LAST_GOOD_PASS} < 120", 2)
        finally:
            service.send_signal(signal.SIGTERM)
    wait_for_count(admin, f"{alerts.BACKUP_SUCCEEDED} == 0", 2)
    for host in ("ceph-1", "ceph-2"):
        admin.site.ssh(host, "rm /var/lib/ceph-probe/service.prom")


def test_a_healthy_cluster_raises_no_alert(admin):
    wait_until_all_serve(admin)
    wait_for_count(admin, 'up{job=~"ceph-(prometheus|alertmanager|probe)"} == 1', 6)
    names = "ceph-orchestrator-(haproxy|keepalived).*|ceph-nfs@.*|ceph.*@nfs.*"
    units = f'node_systemd_unit_state{{state="active", name=~"{names}"}} == 1'
    wait_for_count(admin, units, 8)
    # An alert is pending for a minute before it fires. So if none is, none can come.
    active = f'ALERTS{{alertname!~"{OF_THE_MACHINE}.*"}}'
    eventually(lambda: query_prometheus(admin, active), 60, until=lambda text: not text, pause=3)
    names = {alert["labels"]["alertname"] for alert in delivered_alerts(admin)}
    assert {name for name in names if not name.startswith(OF_THE_MACHINE)} == set()


def test_one_run_loads_the_rules_that_a_package_has_replaced(admin):
    path = admin.site.ssh("ceph-1", "ls /etc/prometheus/ceph/*.yml").split()[0]
    admin.site.ssh("ceph-1", f"cp -p {path} /run/ceph-rules")
    # Like dpkg, this leaves the file with an old time of modification.
    rename = f"sed -i s/CephHealthError/CephRenamed/ {path}; touch -r /run/ceph-rules {path}"
    admin.site.ssh("ceph-1", rename)
    started = "systemctl show -p ExecMainStartTimestampMonotonic ceph-orchestrator-prometheus"
    start = admin.site.ssh("ceph-1", started)
    try:
        assert f"{path} was written after" in " ".join(admin.try_command("plan").text.split())
        admin("run")
        assert "CephRenamed" in admin.site.ssh("ceph-1", f"python3 -c {shlex.quote(LOADED_RULES)}")
        assert admin.site.ssh("ceph-1", started) == start
        assert path not in admin.try_command("plan").text
    finally:
        admin.site.ssh("ceph-1", f"cp -p /run/ceph-rules {path}")
        admin("run")


def test_stopped_servers_raise_alerts(admin):
    began = time.monotonic()
    for host in EDGE_HOSTS:
        admin.site.ssh(host, "systemctl stop --no-block 'ceph*@rgw.*' '*nfs*@*' 'ceph*@nfs.*'")
    # The mons replace no MDS if all fall silent at once, so Ceph's health does not show this.
    for host in CORE_HOSTS:
        admin.site.ssh(host, "systemctl kill --signal=STOP 'ceph-mds@*' 'ceph*@mds.*'")
    expected = {
        ("CephObjectStoreDown", "rgw.objects"),
        ("CephNfsDown", "nfs.files"),
        ("CephMetadataServersDown", "mds.files"),
        ("CephVirtualAddressDown", "rgw.objects"),
        ("CephVirtualAddressDown", "nfs.files"),
    }
    try:
        wait_for_alerts(admin, expected, began)
    finally:
        for host in CORE_HOSTS:
            admin.site.ssh(host, "systemctl kill --signal=CONT 'ceph-mds@*' 'ceph*@mds.*'")
        admin("run")
    wait_until_all_serve(admin)
    ours = (
        alert for alert in delivered_alerts(admin) if alert["labels"]["alertname"] in OUR_ALERTS
    )
    assert all(alert["annotations"]["runbook_url"].startswith(alerts.PAGE) for alert in ours)


def test_a_dead_prometheus_host_raises_an_alert(admin):
    began = time.monotonic()
    admin.site.lab("kill", "ceph-1")
    try:
        wait_for_alerts(admin, {("CephMonitoringDown", "ceph-prometheus")}, began)
    finally:
        admin.site.lab("start", "ceph-1")
    admin("run")


def test_the_rules_of_the_installed_package_fit_kubernetes(admin):
    ceph_rules = yaml.safe_load(admin.site.ssh("ceph-2", "cat /etc/prometheus/ceph/*.yml"))

    _, resource = alerting_objects.prometheus_rules(make_ceph_cluster(), ceph_rules["groups"])

    rules = [rule for group in resource["spec"]["groups"] for rule in group["rules"]]
    assert {field for rule in rules for field in rule} <= RULE_SCHEMA["properties"].keys()
    jobs = {job for rule in rules for job in re.findall(r'\bjob="(.*?)"', rule["expr"])}
    assert jobs == {"rook-ceph-mgr"}


def test_a_lost_quorum_raises_an_alert(admin):
    # Each of two exporters sees three mons, under the same labels as the mgr.
    answering = f"{probe.MON_ANSWERS} == 1 and on (ceph_daemon, public_addr) ceph_mon_metadata"
    wait_for_count(admin, answering, 6)
    earlier = {alert["labels"]["alertname"] for alert in delivered_alerts(admin)}
    assert "CephMonMajorityDown" not in earlier
    mon_units = "systemctl list-units --plain --no-legend --state=active 'ceph*mon[@.]*.service'"
    units = {host: admin.site.ssh(host, mon_units).split()[0] for host in CORE_HOSTS[1:]}
    began = time.monotonic()
    try:
        for host, unit in units.items():
            admin.site.ssh(host, f"systemctl stop {unit}")
        wait_for_alerts(admin, {("CephMonMajorityDown", "critical")}, began)
    finally:
        for host, unit in units.items():
            admin.site.ssh(host, f"systemctl start {unit}")
    wait_for_count(admin, answering, 6)
    admin.site.wait_until_healthy()
