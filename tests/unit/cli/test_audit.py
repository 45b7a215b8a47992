"""`audit` and `what-if` with a report, on a workstation without crushtool."""

import bz2
import gzip
import json
import lzma
import subprocess
from dataclasses import replace

import pytest
from click.testing import CliRunner

from bench import reports
from orchestrator.ansible import content
from orchestrator.audit import audit
from orchestrator.cli import cli
from orchestrator.cli.audit import bundles, sources
from orchestrator.workstation.shells import any_cluster
from tests.fakes.ceph_reports import set_metadata

SHAPE = reports.Shape(hosts=4, pools={"data": 128})


@pytest.fixture(autouse=True)
def _no_crushtool(monkeypatch):
    monkeypatch.setattr(content.module_util("common.program"), "_PATH", "")


def run_cli(stdin, *arguments, command="audit"):
    stdin = json.dumps(stdin, indent=4) if isinstance(stdin, dict) else stdin
    return CliRunner().invoke(cli, [command, "-", *arguments], input=stdin, catch_exceptions=False)


def changed_report(shape=SHAPE, **pool):
    report = set_metadata(reports.report(shape), container_image="ceph", osdspec_affinity="default")
    report["osdmap"]["pools"][0] |= pool
    return report


def with_map(**fields):
    report = changed_report()
    report["osdmap"] |= fields
    return report


def with_versions(*versions):
    report = changed_report() | {"version": versions[0]}
    for metadata, version in zip(report["osd_metadata"], versions * 8, strict=False):
        metadata["ceph_version"] = reports.VERSION.replace("20.2.5", version)
    return report


def with_mons_on_one_host():
    report = changed_report()
    report["monmap"]["mons"][1]["addr"] = report["monmap"]["mons"][0]["addr"]
    return report


def with_one_gateway():
    metadata = {"id": "s3.h0.abcdef", "hostname": "h0", "zone_name": "default"}
    gateway = {"addr": "10.0.0.0:0/1", "metadata": metadata | {"ceph_version": reports.VERSION}}
    return changed_report() | {"servicemap": {"services": {"rgw": {"daemons": {"7": gateway}}}}}


def with_muted_check():
    check = {"summary": {"message": "mons are allowing insecure global_id reclaim"}, "muted": True}
    checks = {"AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED": check}
    return changed_report() | {"health": {"status": "HEALTH_OK", "checks": checks}}


def findings_by_code(result):
    return {finding["code"]: finding for finding in json.loads(result.stdout)["findings"]}


def test_a_sound_cluster_has_no_finding():
    result = run_cli(changed_report())
    assert (result.exit_code, result.stdout.splitlines()[0]) == (
        0,
        "Ceph 20.2.5, 8 OSDs on 4 hosts, HEALTH_OK. Audit: no finding",
    )
    assert "not known: the size of each PG" in result.stdout


CASES = [
    (
        changed_report(crush_rule=1, size=2),
        "OneLossLosesData",
        "critical",
        "ceph osd pool set data size 3",
    ),
    (with_mons_on_one_host(), "OneLossEndsQuorum", "warning", "ceph orch ls mon --export"),
    (
        changed_report(min_size=3),
        "OneLossStopsPool",
        "warning",
        "ceph osd pool set data min_size 2",
    ),
    (with_one_gateway(), "OneLossStopsService", "warning", "ceph orch ls rgw --export"),
    (changed_report(size=2), "TooFewCopies", "warning", "ceph osd pool set data size 3"),
    (changed_report(size=1, min_size=1), "TooFewCopies", "critical", "set data min_size 1"),
    (changed_report(min_size=1), "MinSizeTooLow", "warning", "ceph osd pool set data min_size 2"),
    (changed_report(crush_rule=1), "RuleSpreadsTooLittle", "warning", "crush_rule default_host"),
    (
        changed_report(replace(SHAPE, racks=3)),
        "RuleSpreadsTooLittle",
        "hint",
        "crush_rule default_rack",
    ),
    (with_map(flags_set=["noout", "sortbitwise"]), "FlagLeftOn", "warning", "ceph osd unset noout"),
    (with_map(crush_node_flags={"h1": ["noout"]}), "FlagLeftOn", "warning", "unset-group noout h1"),
    (
        changed_report(flags_names="noscrub"),
        "FlagLeftOn",
        "warning",
        "ceph osd pool set data noscrub 0",
    ),
    (with_versions("18.2.6"), "VersionWithFault", "warning", "--ceph-version 20.2.5"),
    (with_versions("20.2.5", "20.2.2"), "MixedVersions", "hint", "--ceph-version 20.2.5"),
    (with_versions("20.2.5", "19.2.3"), "MixedVersions", "warning", "--ceph-version 20.2.5"),
    (with_map(require_osd_release="squid"), "UpgradeUnfinished", "warning", "release tentacle"),
    (with_muted_check(), "CephxInsecure", "warning", "auth_allow_insecure_global_id_reclaim false"),
    (
        changed_report(replace(SHAPE, fill=0.6), pg_num=16),
        "TooFewPGs",
        "warning",
        "data pg_num 128",
    ),
    (
        changed_report(pg_num=1024),
        "TooManyPGs",
        "warning",
        "ceph osd pool set data pg_autoscale_mode on",
    ),
    (changed_report(replace(SHAPE, hosts=3)), "NoSpareFailureDomain", "hint", "ceph osd df tree"),
]


@pytest.mark.parametrize(
    ("report", "code", "severity", "command"), CASES, ids=[case[1] for case in CASES]
)
def test_a_risk_is_found_with_its_remedy(report, code, severity, command):
    finding = findings_by_code(run_cli(report, "-o", "json"))[code]
    assert (finding["severity"], finding["commands"][-1].endswith(command)) == (severity, True), (
        finding
    )


def test_a_standby_that_replays_stands_in_for_its_rank():
    daemons = {
        name: {"name": f"files.{name}.abcdef", "addr": f"10.0.0.{host}:6801/1", "state": state}
        for host, (name, state) in enumerate((("h0", "up:active"), ("h1", "up:standby-replay")))
    }
    ranks = {"fs_name": "files", "flags": 0, "max_mds": 1, "in": [0], "info": daemons}
    files = {"id": 1, "mdsmap": ranks | {"metadata_pool": 1, "data_pools": []}}
    report = changed_report() | {"fsmap": {"standbys": [], "filesystems": [files]}}
    assert findings_by_code(run_cli(report, "-o", "json")) == {}
    del daemons["h1"]
    assert list(findings_by_code(run_cli(report, "-o", "json"))) == ["OneLossStopsService"]


def test_the_weight_set_of_the_balancer_is_written_as_crushtool_reads_it():
    crush = changed_report()["crushmap"] | {
        "choose_args": {"-1": [{"bucket_id": -2, "ids": [0, 1]}]}
    }
    text = content.module_util("placement.dumped_crush").DumpedCrush(crush).source()
    assert "choose_args 18446744073709551615 {\n{ bucket_id -2  ids [ 0 1 ] }\n}" in text


def from_host(monkeypatch, **answers):
    answer_by_command = {"report": changed_report()} | {
        name.replace("_", " "): answer for name, answer in answers.items()
    }
    monkeypatch.setattr(sources, "_run_and_parse", lambda *_: answer_by_command)
    return CliRunner().invoke(cli, ["audit", "root@h0", "-o", "json"], catch_exceptions=False)


@pytest.mark.parametrize(("mask", "hosts"), [("", 4), ("host:h1", 1)])
def test_memory_is_counted_for_each_host(monkeypatch, mask, hosts):
    target = {"section": "osd", "mask": mask, "name": "osd_memory_target", "value": str(40 << 30)}
    finding = findings_by_code(from_host(monkeypatch, config_dump=[target]))["MemoryOverpromised"]
    assert (finding["severity"], len(finding["evidence"])) == ("warning", hosts)
    assert "h1 has 64.0 GiB of memory, and promises 80.0 GiB to 2 OSDs" in finding["evidence"]


def test_the_capacity_that_imbalance_costs_is_told_in_bytes(monkeypatch):
    nodes = [
        {"id": osd, "kb": 1 << 30, "kb_used": (800 if osd == 5 else 400) << 20} for osd in range(8)
    ]
    finding = findings_by_code(from_host(monkeypatch, osd_df={"nodes": nodes}))[
        "CapacityLostToImbalance"
    ]
    assert finding["evidence"] == [
        "osd.5 is 78% full, the hdd OSDs 44% on average: 3.3 TiB of raw capacity cannot be used"
    ]


def test_no_secret_of_the_options_is_shown(monkeypatch):
    secret = {"section": "client.rgw", "name": "rgw_keystone_admin_password", "value": "hush"}
    assert "hush" not in from_host(monkeypatch, config_dump=[secret]).output


def test_the_exit_code_follows_the_worst_finding_that_is_not_accepted():
    report = changed_report(size=1, min_size=1)
    accepted = ("--accept", "OneLossLosesData,TooFewCopies")
    assert run_cli(report).exit_code == 4
    assert run_cli(report, *accepted).exit_code == 3
    assert run_cli(report, *accepted, "--accept", "OneLossStopsPool").exit_code == 0
    assert "write one of TooFewCopies" in run_cli(report, "--accept", "TooFewCopys").stderr


def test_many_findings_fit_a_screen():
    report = changed_report(crush_rule=1, size=2, min_size=1, flags_names="noscrub", pg_num=4096)
    assert (
        len(run_cli(report).stdout.splitlines())
        <= 30
        < len(run_cli(report, "--all").stdout.splitlines())
    )


TEXT = json.dumps(changed_report(), indent=4)


@pytest.mark.parametrize(
    "saved",
    [
        f"report 1234\n{TEXT}\n".encode(),
        f"Inferring fsid {{x}}\r\n{TEXT}\r\nreport 1234\r\n".encode(),
        TEXT.replace("\n", "\r\n").encode("utf-16"),
        TEXT.encode("utf-8-sig"),
        TEXT.replace('"commit"', '"score": inf, "commit"').encode(),
        gzip.compress(TEXT.encode("utf-16")),
        bz2.compress(TEXT.encode()),
        lzma.compress(TEXT.encode()),
    ],
    ids=range(8),
)
def test_a_report_is_read_however_it_was_saved(saved):
    assert run_cli(saved).stdout == run_cli(TEXT).stdout


@pytest.mark.parametrize(
    ("saved", "cause"),
    [
        ("", "is empty"),
        (TEXT[:5000], "is cut off after"),
        (TEXT.replace('"osdmap": {', '"osdmap": {…'), "is damaged in line"),
        (gzip.compress(TEXT.encode())[:300], "cannot be unpacked"),
        ('{"fsid": "x", "pgmap": {}}', "is the output of `ceph status`"),
        ("Error initializing cluster client", "begins with 'Error initializing"),
        (
            TEXT.replace('"version": "20.2.5"', '"version": "9.2.1"'),
            "report of Ceph 9.2.1, and only",
        ),
        (TEXT.replace('"buckets"', '"pails"'), "is not understood (KeyError: 'buckets')"),
    ],
    ids=range(8),
)
def test_what_is_no_report_gets_its_cause(saved, cause):
    result = run_cli(saved)
    assert (result.exit_code, cause in result.stderr) == (2, True), result.output


def test_a_report_that_unpacks_past_the_limit_is_refused(monkeypatch):
    monkeypatch.setattr(bundles, "_MAX_BYTES", 5000)
    assert "the limit for a report" in run_cli(gzip.compress(TEXT.encode())).stderr


def test_names_from_the_cluster_stay_text(tmp_path):
    name = "<script>\x1b[2J; rm x"
    page = tmp_path / "audit.html"
    result = run_cli(changed_report(pool_name=name, size=2), "--all", "--report", str(page))
    assert "ceph osd pool set '<script>\\x1b[2J; rm x' size 3" in result.stdout
    assert ("<script>" in page.read_text(), "host h3" in page.read_text()) == (False, True)


@pytest.mark.parametrize(
    ("report", "code", "output"),
    [
        (changed_report(), 0, "healing      by itself"),
        (changed_report(crush_rule=1), 3, "STOP: data (12 PGs)"),
        (with_mons_on_one_host(), 3, "NO QUORUM"),
    ],
)
def test_what_if_answers_without_crushtool(report, code, output):
    result = run_cli(report, "--lose", "h0", command="what-if")
    assert (result.exit_code, output in result.stdout) == (code, True), result.output


@pytest.mark.parametrize(
    ("output", "message"),
    [
        ("Not using image x\ntimed out", "they may have no quorum"),
        ("[errno 13] RADOS permission denied (error connecting)", "no admin's key is accepted"),
    ],
)
def test_a_lost_quorum_is_told_from_a_missing_key(monkeypatch, output, message):
    monkeypatch.setattr(
        any_cluster, "_run", lambda *_: subprocess.CompletedProcess([], 1, "", output)
    )
    assert message in CliRunner().invoke(cli, ["audit", "root@store-a"]).stderr


def test_a_missing_folder_for_the_page_is_a_mistake_of_usage(tmp_path):
    assert run_cli(changed_report(), "--report", str(tmp_path / "no" / "a.html")).exit_code == 2


def test_copies_without_a_place_are_named_as_such():
    report = changed_report(size=5, min_size=4)
    report["num_pg_by_state"] = [{"state": "active+undersized", "num": 128}]
    (evidence, *_) = findings_by_code(run_cli(report, "-o", "json"))["OneLossStopsPool"]["evidence"]
    assert "(as there is no place for all replicas)" in evidence


def test_json_has_all_names_of_a_long_list():
    report = changed_report(replace(SHAPE, hosts=6), min_size=3)
    finding = findings_by_code(run_cli(report, "-o", "json"))["OneLossStopsPool"]
    assert {*finding["affected"]} == {"data", *(f"osd.{number}" for number in range(12))}


def test_a_mistyped_file_is_not_tried_as_a_host(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.delattr(any_cluster, "from_host")
    (tmp_path / "report.json").touch()
    result = CliRunner().invoke(cli, ["audit", "report.jsno"], catch_exceptions=False)
    assert result.exit_code == 2
    assert "there is no file report.jsno; write report.json, or USER@" in result.stderr


def test_a_cluster_of_ours_gets_no_command_of_cephadm():
    source = sources._of_answers("", {"report": with_one_gateway()})
    hosts = {}
    for name, host in source.facts.hosts.items():
        managed = tuple(replace(daemon, record="1") for daemon in host.daemons)
        hosts[name] = replace(host, daemons=managed)
    findings = audit(replace(source.facts, hosts=hosts), source.cluster).findings
    stops = [finding for finding in findings if finding.check.name == "OneLossStopsService"]
    assert [finding.commands for finding in stops] == [()]
