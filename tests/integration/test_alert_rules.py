"""`promtool` evaluates each alert rule, with series that raise it and with series that do not.

`make promtool` puts that program into .venv.
"""

import re
import subprocess
from dataclasses import dataclass

import pytest
import yaml

from orchestrator.addons import alerts
from tests.contract.paths import ROOT

HOUR = 60
GOOD_PASS, INTERVAL = "last_good_pass_timestamp_seconds", "pass_interval_seconds"
DRAIN = 'operation_open{kind="drain",subject="osd.1",progress="moves"}'
OPERATOR = f'{INTERVAL}{{job="rook-ceph-operator"}}'
HAPROXY = "ceph-orchestrator-haproxy.rgw.s3.service"


@dataclass(frozen=True)
class Case:
    """Series by name, with a constant or a value per minute, and the alerts after some minutes.

    `firing` is the only alert that must fire then, or "" for none. Values in a text use promtool's
    notation: "0+60x10" starts at 0 and adds 60 ten times, and "_" is a missing sample.
    """

    series: dict[str, int | str]
    minutes: int
    firing: str = ""


def daemon_series(daemon_type, *values):
    """Return one series for each daemon of a service. 1 means that it serves, and 0 not."""
    labels = f'type="{daemon_type}",service="{daemon_type}.x"'
    return {
        f'daemon_serves{{{labels},daemon="{number}"}}': value for number, value in enumerate(values)
    }


def unit_series(name, value):
    """Return the series that says whether a unit is active (1) or not (0)."""
    return {f'node_systemd_unit_state{{instance="a",state="active",name="{name}"}}': value}


def certificate_file(host, written_at, days_left=None):
    """Return what a host's node-exporter says of its file, which may name no certificate."""
    name = "/etc/ceph-orchestrator/node-exporter/certificates.prom"
    series = {f'node_textfile_mtime_seconds{{instance="{host}",file="{name}"}}': written_at}
    if days_left is not None:
        series[EXPIRY.replace("{", f'{{instance="{host}",')] = days_left * 86400
    return series


def up_series(job, value):
    return {f'up{{job="{job}",instance="a"}}': value}


def address_probe_series(*values):
    """Return one series for each exporter that probes a virtual address. 1 means reached."""
    return {
        f'address_serves{{service="nfs.x",address="a",instance="{number}"}}': value
        for number, value in enumerate(values)
    }


def mon_series(exporter, network="192.0.2", **values):
    """Return what an exporter says of each mon in its list. 1 means that the mon answers."""
    return {
        f'mon_answers{{instance="{exporter}",{mon_labels(name, network)}}}': value
        for name, value in values.items()
    }


def monmap_series(names, network="192.0.2", value=1):
    """Return the monmap as the active mgr reports it."""
    return {f'ceph_mon_metadata{{instance="mgr",{mon_labels(n, network)}}}': value for n in names}


def mon_labels(name, network):
    return f'ceph_daemon="mon.{name}",public_addr="{network}.{ord(name)}"'


NO_QUORUM = "CephMonMajorityDown"
ONLY_C = mon_series(1, a=0, b=0, c=1)
EXPIRY = 'certificate_expiry_timestamp_seconds{secret="s3"}'
NO_PASS = {GOOD_PASS: 0, INTERVAL: 300}
COLLECTIONS = 'ceph_prometheus_collect_duration_seconds_count{method="get_health"}'
RELOAD = 'prometheus_config_last_reload_successful{job="ceph-prometheus"}'
EVALUATIONS = 'prometheus_rule_evaluation_failures_total{job="ceph-prometheus"}'
NOTIFICATIONS = 'alertmanager_notifications_failed_total{job="ceph-alertmanager"}'
ATTEMPTS = 'alertmanager_notification_requests_failed_total{job="ceph-alertmanager"}'
CASES = {
    "all RGWs are down": Case(daemon_series("rgw", 0, 0), 6, "CephObjectStoreDown"),
    "all NFS servers are down": Case(daemon_series("nfs", 0, 0), 1, "CephNfsDown"),
    "all MDSs are down": Case(daemon_series("mds", 0, 0), 1, "CephMetadataServersDown"),
    "all serve": Case(
        daemon_series("rgw", 1) | daemon_series("nfs", 1) | daemon_series("mds", 1), 10
    ),
    "the only RGW restarts": Case(daemon_series("rgw", "1 0 1"), 2),
    "one RGW is down": Case(daemon_series("rgw", 0, 1), 5, "CephDaemonNotServing"),
    "one MDS is down": Case(daemon_series("mds", 1, 0), 5, "CephDaemonNotServing"),
    "one NFS server is down for a reboot": Case(daemon_series("nfs", 0, 1), 4),
    "nobody reaches the address": Case(address_probe_series(0, 0), 1, "CephVirtualAddressDown"),
    "one exporter reaches the address": Case(address_probe_series(0, 1), 10),
    "all mons answer": Case(mon_series(1, a=1, b=1, c=1), 10),
    "two of three mons are down": Case(ONLY_C, 1, NO_QUORUM),
    "two of four mons are down": Case(mon_series(1, a=0, b=0, c=1, d=1), 1, NO_QUORUM),
    "two of five mons are down": Case(mon_series(1, a=0, b=0, c=1, d=1, e=1), 10),
    "the only mon is down": Case(mon_series(1, a=0), 1, NO_QUORUM),
    "the only mon restarts": Case(mon_series(1, a="1 0 1"), 1),
    "the mons restart in turn": Case(mon_series(1, a="0 0 1 1", b="1 1 0 0", c=1), 3),
    "two exporters miss two mons": Case(ONLY_C | mon_series(2, a=0, b=0, c=1), 1, NO_QUORUM),
    "one exporter is cut off": Case(mon_series(1, a=0, b=0, c=0) | mon_series(2, a=1, b=1, c=0), 9),
    "the mgr repeats the last monmap": Case(ONLY_C | monmap_series("abc"), 1, NO_QUORUM),
    "the mgr repeats a monmap of two": Case(
        mon_series(1, a=0, b=1) | monmap_series("ab"), 1, NO_QUORUM
    ),
    "the mgr ends with the quorum": Case(
        ONLY_C | monmap_series("abc", value="1 stale"), 1, NO_QUORUM
    ),
    "one of two lists is old": Case(ONLY_C | mon_series(2, c=1, d=1, e=1), 10),
    "one list is old, and the new mons are down": Case(
        ONLY_C | mon_series(2, c=1, d=0, e=0) | monmap_series("cde"), 1, NO_QUORUM
    ),
    "the only list is old": Case(ONLY_C | monmap_series("cde"), 10),
    "the only list is old, and a mon restarts": Case(
        mon_series(1, a=0, b=0, c=0) | monmap_series("cde"), 10
    ),
    "the mons have new addresses": Case(ONLY_C | monmap_series("abc", "198.51.100"), 10),
    "a listed mon has not joined yet": Case(mon_series(1, a=1, b=0) | monmap_series("a"), 10),
    "an NFS standby has stopped": Case(
        unit_series("ceph-nfs@x.b.service", 0), 5, "CephUnitInactive"
    ),
    "haproxy has stopped": Case(unit_series(HAPROXY, 0), 5, "CephUnitInactive"),
    "rbd-mirror has stopped": Case(
        unit_series("ceph-rbd-mirror@a.service", 0), 5, "CephUnitInactive"
    ),
    "a container has stopped": Case(
        unit_series("ceph-1@cephfs-mirror.a.service", 0), 5, "CephUnitInactive"
    ),
    "other units have stopped": Case(
        unit_series(HAPROXY, 1)
        | unit_series("haproxy.service", 0)
        | unit_series("ceph-rbd-mirror.target", 0),
        10,
    ),
    "a certificate has 13 days": Case({EXPIRY: 13 * 86400}, 1, "CephCertificateExpires"),
    "a certificate has 15 days": Case({EXPIRY: 15 * 86400}, 1),
    "all hosts say that it has 13 days": Case(
        certificate_file("a", 1, 13) | certificate_file("b", 2, 13), 1, "CephCertificateExpires"
    ),
    "a host has missed a renewal": Case(
        certificate_file("a", 1, 13) | certificate_file("b", 2, 90), 5
    ),
    "a host has missed the end of HTTPS": Case(
        certificate_file("a", 1, 13) | certificate_file("b", 2), 5
    ),
    "a host has missed a shorter certificate": Case(
        certificate_file("a", 1, 90) | certificate_file("b", 2, 13), 1, "CephCertificateExpires"
    ),
    "backups fail": Case({"backup_succeeded": 0}, 15, "CephBackupFailing"),
    "one backup has failed": Case({"backup_succeeded": "1 0x5 1x20"}, 20),
    "no pass converges": Case(NO_PASS, HOUR, "CephOrchestratorNoGoodPass"),
    "the service has stopped": Case(
        {GOOD_PASS: "0+60x10 600x60", INTERVAL: 300}, 65, "CephOrchestratorNoGoodPass"
    ),
    "passes converge": Case({GOOD_PASS: "0+60x120", INTERVAL: 300}, 2 * HOUR),
    "the interval is long": Case({GOOD_PASS: 0, INTERVAL: 7200}, 2 * HOUR),
    "the process restarts": Case({GOOD_PASS: "0+60x60 0x40", INTERVAL: 300}, 100),
    "a drain backfills": Case({**NO_PASS, DRAIN: 1, "ceph_pg_backfilling": 3}, 4 * HOUR),
    "an upgrade advances": Case(
        {
            **NO_PASS,
            'operation_open{kind="upgrade",progress="1"}': "1x50 stale",
            'operation_open{kind="upgrade",progress="2"}': "_x51 1x50",
        },
        100,
    ),
    "a drain stands still": Case(
        {DRAIN: 1, "ceph_pg_backfilling": 0}, 3 * HOUR, "CephOperationStalled"
    ),
    "a drain stands still and blocks passes": Case(
        {**NO_PASS, DRAIN: 1}, 2 * HOUR, "CephOrchestratorNoGoodPass"
    ),
    "the operator is gone": Case(up_series("rook-ceph-probe", 1), 5, "CephOperatorAbsent"),
    "the exporter has no pod": Case({OPERATOR: 600}, 1, "CephMonitoringDown"),
    "operator and exporter run": Case({OPERATOR: 600, **up_series("rook-ceph-probe", 1)}, 10),
    "hosts have no service": Case(
        up_series("ceph-probe", 1) | up_series("ceph-prometheus", 1), 2 * HOUR
    ),
    **{
        f"{job} is down": Case(up_series(job, 0), 1, "CephMonitoringDown")
        for job in ("ceph-prometheus", "ceph-alertmanager", "ceph-probe", "rook-ceph-probe")
    },
    "the mgr collects": Case({COLLECTIONS: "1+4x10"}, 10),
    "the mgr has just started": Case({COLLECTIONS: "_x9 1"}, 9),
    "the mgr is a standby now": Case({COLLECTIONS: "1+4x3 13 stale"}, 5),
    **{
        f"Prometheus was off for {gap} minutes": Case({COLLECTIONS: f"1+4x3 _x{gap} 50"}, 4 + gap)
        for gap in (2, 3, 4, 8)
    },
    "the mgr's collector hangs": Case({COLLECTIONS: "1+4x3 13x3"}, 5, "CephMetricsFrozen"),
    "node-exporter is down": Case(up_series("node", 0), 5, "CephHostNotWatched"),
    "a standby mgr is down": Case(up_series("ceph-mgr", 0) | up_series("node", 1), 10),
    "a reload has failed": Case({RELOAD: 0}, 15, "CephAlertingFails"),
    "a rule fails": Case({EVALUATIONS: "0+1x20"}, 20, "CephAlertingFails"),
    "a receiver is down": Case({NOTIFICATIONS: "0+1x20"}, 20, "CephAlertingFails"),
    "a rule failed for two minutes": Case({EVALUATIONS: "0 1 2 3x30"}, 16),
    "a receiver was down for two minutes": Case({NOTIFICATIONS: "0 1 2 3x30"}, 16),
    "a receiver fails once in five minutes": Case(
        {NOTIFICATIONS: "0 1x4 2x4 3x4 4x4 5x4"}, 20, "CephAlertingFails"
    ),
    "a receiver is down, with a group interval of ten minutes": Case(
        {NOTIFICATIONS: "0x9 1x9 2x9", ATTEMPTS: "0+1x30"}, 28, "CephAlertingFails"
    ),
    "a receiver is down, with a group interval of an hour": Case(
        {NOTIFICATIONS: 0, ATTEMPTS: "0+1x20"}, 16, "CephAlertingFails"
    ),
    "a receiver answered after ten minutes of retries": Case({ATTEMPTS: "0+1x10 10x10"}, 16),
    "a receiver was down once": Case({RELOAD: 1, EVALUATIONS: 0, NOTIFICATIONS: "0 1x30"}, 30),
}


def input_series(name, values, minutes):
    """Return a series for promtool, with the cluster's label and the prefix of our metrics."""
    metric, _, labels = name.removesuffix("}").partition("{")
    is_ours = not metric.startswith(("up", "node_", "ceph_", "prometheus_", "alertmanager_"))
    return {
        "series": f'{"ceph_orchestrator_" * is_ours}{metric}{{cluster="c",{labels}}}',
        "values": values if isinstance(values, str) else f"{values}x{minutes}",
    }


def promtool_test(name, case):
    """Return a test which demands that the expected alert fires, and no other."""
    samples = [{"labels": f'{{alertname="{case.firing}"}}', "value": 1}] if case.firing else []
    firing = {
        "expr": 'count by (alertname) (ALERTS{alertstate="firing", cluster="c"})',
        "eval_time": f"{case.minutes}m",
        "exp_samples": samples,
    }
    series = [input_series(*pair, case.minutes) for pair in case.series.items()]
    return {"name": name, "interval": "1m", "input_series": series, "promql_expr_test": [firing]}


def test_each_case_raises_exactly_its_alert(tmp_path):
    rules = {"groups": [{"name": "own", "rules": alerts.rules()}]}
    tests = [promtool_test(name, case) for name, case in CASES.items()]
    (tmp_path / "rules.yml").write_text(yaml.safe_dump(rules))
    (tmp_path / "tests.yml").write_text(
        yaml.safe_dump({"rule_files": ["rules.yml"], "tests": tests})
    )

    command = [ROOT / ".venv/bin/promtool", "test", "rules", "tests.yml"]
    result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert result.returncode == 0, result.stdout + result.stderr


def test_each_alert_has_a_case():
    names = {rule["alert"] for rule in alerts.rules()}
    assert {case.firing for case in CASES.values()} == names | {""}


@pytest.mark.parametrize("rule", alerts.rules(), ids=lambda rule: rule["alert"])
def test_each_alert_links_to_a_section_with_its_severity(rule):
    repository = yaml.safe_load((ROOT / "galaxy.yml").read_text())["repository"]
    link = rule["annotations"]["runbook_url"].removeprefix(f"{repository}/blob/main/")
    page, _, anchor = link.partition("#")
    heading = rf"^### {anchor}\n\n{rule['labels']['severity']}"
    assert re.search(heading, (ROOT / page).read_text(), re.IGNORECASE | re.MULTILINE)
