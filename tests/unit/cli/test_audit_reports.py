"""`audit` and `what-if` with reports that are old, incomplete, bundled, or from two days."""

import gzip
import io
import json
import tarfile
import zipfile
from collections import Counter
from copy import deepcopy
from dataclasses import replace
from pathlib import Path

import pytest
from click.testing import CliRunner

from bench import reports
from orchestrator.ansible import content
from orchestrator.cli import cli
from orchestrator.cli.audit import sources
from orchestrator.planning.moves.what_if import LossEvaluator

TIB = 1 << 40
SHAPE = reports.Shape(hosts=4, pools={"data": 128}, fill=0.3)


@pytest.fixture(autouse=True)
def _in_an_empty_folder_without_crushtool(monkeypatch, tmp_path):
    monkeypatch.setattr(content.module_util("common.program"), "_PATH", "")
    monkeypatch.chdir(tmp_path)


def report_of(day=1, shape=SHAPE, **pool):
    report = reports.report(shape) | {"timestamp": f"2026-03-{day:02}T12:00:00.000000+0000"}
    report["osdmap"]["pools"][0] |= pool
    return report


def computed_maps(report):
    return content.module_util("views.report_view").Report({"report": report})._maps


def with_pg_counts(report):
    pgs = (pg for pool in computed_maps(report).pools.values() for pg in pool.pgs)
    counts = Counter(osd for pg in pgs for osd in pg.acting)
    return report | {
        "num_pg_by_osd": [{"osd": osd, "num_acting_pg": counts[osd]} for osd in counts]
    }


def run_cli(command, stdin, *arguments):
    stdin = json.dumps(stdin, indent=4) if isinstance(stdin, dict) else stdin
    return CliRunner().invoke(cli, [command, "-", *arguments], input=stdin, catch_exceptions=False)


def audit_json(report, *arguments):
    return json.loads(run_cli("audit", report, "-o", "json", *arguments).stdout)


def findings_with_code(report, code):
    return [finding for finding in audit_json(report)["findings"] if finding["code"] == code]


def severities(report, code):
    return [finding["severity"] for finding in findings_with_code(report, code)]


def test_two_shards_that_pg_temp_puts_on_one_osd_are_lost_together():
    report = report_of(type=3, size=3, min_size=2, erasure_code_profile="k2m1")
    report["osdmap"]["erasure_code_profiles"] = {"k2m1": {"k": "2", "m": "1"}}
    assert run_cli("what-if", report, "--lose", "osd.5").exit_code == 0
    report["osdmap"]["pg_temp"] = [{"pgid": "1.1f", "osds": [0, 5, 5]}]
    assert "without osd.5: DATA IS LOST" in run_cli("what-if", report, "--lose", "osd.5").stdout
    assert severities(report, "OneLossLosesData") == ["critical"]


@pytest.mark.parametrize(
    ("pool", "error", "severity", "headline"),
    [
        ({}, 0, "critical", "DATA IS LOST"),
        ({}, 1, "warning", "CANNOT TELL"),
        ({"pool_name": ".mgr"}, 0, "warning", "DATA IS LOST"),
        ({"pool_name": "device_health_metrics"}, 0, "warning", "DATA IS LOST"),
    ],
)
def test_only_a_proved_loss_of_clients_data_is_critical(pool, error, severity, headline):
    report = with_pg_counts(report_of(crush_rule=1, size=2, min_size=1, **pool))
    report["num_pg_by_osd"][0]["num_acting_pg"] += error
    assert severities(report, "OneLossLosesData") == [severity]
    assert headline in run_cli("what-if", report, "--lose", "h0").stdout


def test_a_placement_that_the_report_contradicts_is_an_estimate_and_not_safe():
    report = with_pg_counts(report_of())
    assert "an estimate" not in run_cli("audit", report).output
    report["num_pg_by_osd"][0]["num_acting_pg"] += 1
    assert "the PGs are an estimate" in run_cli("audit", report).stdout
    for arguments in (("--lose", "osd.0"), ("--move", "osd.0 host=h1")):
        result = run_cli("what-if", report, *arguments)
        assert (result.exit_code, "the PGs are an estimate" in result.stdout) == (1, True)


@pytest.mark.parametrize(("described", "weight"), [(0, 1), (2, 1), (2, 8), (8, 1)])
def test_a_missing_size_comes_from_the_crush_weight(described, weight):
    report = report_of()
    del report["osd_metadata"][described:]
    for bucket in report["crushmap"]["buckets"]:
        for item in bucket["items"]:
            item["weight"] *= weight
    assert computed_maps(report).sizes == dict.fromkeys(range(8), TIB)
    assert run_cli("what-if", report, "--lose", "h3", "--must-heal").exit_code == 0


def test_an_osd_that_is_only_in_the_crush_map_has_no_pgs():
    removed, out = report_of(), report_of()
    del removed["osdmap"]["osds"][7]
    out["osdmap"]["osds"][7] |= {"in": 0, "weight": 0}
    assert computed_maps(removed).pools[1].pgs == computed_maps(out).pools[1].pgs


def test_a_bucket_inside_itself_is_refused():
    report = report_of()
    report["crushmap"]["buckets"][0]["items"].append({"id": -1, "weight": 1 << 20})
    result = run_cli("audit", report)
    assert (result.exit_code, "cycle" in result.stderr) == (2, True)


def test_the_worst_loss_of_all_is_found():
    report = report_of(shape=reports.Shape(hosts=5, osds_per_host=3, pools={"a": 64}, fill=0.6))
    names = [*(f"osd.{osd}" for osd in range(15)), *(f"h{host}" for host in range(5))]
    source = sources.of_report("", report)
    healings = [source.forecast({"lose": [name]}).losses[0].healing for name in names]
    worst = max(healing.fullest.after for healing in healings)
    lacking = {name for name, healing in zip(names, healings, strict=True) if healing.overfull}
    (finding,) = findings_with_code(report, "NoRoomToRecover")
    assert f"to {worst:.0%}" in finding["evidence"][-1]
    assert {name.removeprefix("host/") for name in finding["affected"]} == lacking


def with_two_buckets_on_each_machine(report):
    for osd in report["osd_metadata"]:
        osd["hostname"] = f"h{osd['id'] // 4 * 2}"
    return report


@pytest.mark.parametrize("has_split_machines", [False, True])
def test_the_losses_beyond_the_budget_are_named_and_not_called_safe(
    monkeypatch, has_split_machines
):
    losses = content.module_util("placement.losses")
    tried = []
    forecast_recovery = losses.Losses._forecast_recovery
    monkeypatch.setattr(losses, "_BUDGET", 0)
    monkeypatch.setattr(
        losses.Losses,
        "_forecast_recovery",
        lambda self, osds: tried.append(osds) or forecast_recovery(self, osds),
    )
    report = report_of(shape=replace(SHAPE, hosts=8, fill=0.8))
    if has_split_machines:
        with_two_buckets_on_each_machine(report)
    budget_lines = [
        line for line in audit_json(report)["unknown"] if "too large to try each" in line
    ]
    (line,) = budget_lines
    assert list(map(len, tried)) == [1, 4 if has_split_machines else 2]
    assert "(not tried: host/h" in line
    assert line.endswith(f" and {15 + 7 - 3} more)")


@pytest.mark.parametrize("failure_domain", ["host", "osd"])
def test_a_machine_with_two_buckets_is_lost_as_a_whole(failure_domain):
    shape = replace(SHAPE, hosts=8, fill=0.7)
    rule = reports.RULES.index(failure_domain)
    report = with_two_buckets_on_each_machine(report_of(shape=shape, crush_rule=rule))
    source = sources.of_report("", report)
    evaluator = LossEvaluator(source.facts, source.cluster)
    results = evaluator.evaluate_each(
        "host", source.forecast(evaluator.question_about_each(["host"]))
    )
    machines = [result for result in results if len(result.lost[0].osds) == 4]
    assert len(machines) == 4
    for machine in machines:
        alone = evaluator.evaluate_loss(machine.lost, source.forecast)[0]
        assert replace(machine.damage, name="") == alone.damage
        assert machine.damage.inactive_pgs


def test_a_pool_is_mapped_once_for_each_rule_that_remedies_try(monkeypatch):
    mapper = content.module_util("placement.crush_mapper").Mapper
    mapped = []
    source = sources.of_report("", report_of())
    map_pgs = mapper.map_pgs
    monkeypatch.setattr(
        mapper, "map_pgs", lambda self, pgs, out: mapped.extend(pgs) or map_pgs(self, pgs, out)
    )

    def moved_pgs(level):
        steps = ["take default", f"chooseleaf firstn 0 type {level}", "emit"]
        edit = {"key": "a", "pool": "data", "rule": "new", "steps": steps}
        return source.forecast({"edits": [edit]}).pools[0].moved_pgs

    assert moved_pgs("osd") == moved_pgs("osd") > 0
    assert moved_pgs("host") == 0
    assert len(mapped) == 128


def as_of_ceph(major, report):
    """Return the report without what this release lacks."""
    pgs = computed_maps(report).pools[1].pgs
    old = deepcopy(with_pg_counts(report)) | {"version": f"{major}.2.9"}
    old["timestamp"] = "2026-03-01 12:00:00.000000"
    osd_map, (stats,) = old["osdmap"], old["pool_stats"]
    if major < 14:
        del old["monmap"]["min_mon_release_name"], stats["store_stats"]
        del osd_map["crush_node_flags"], osd_map["device_class_flags"]
    if major < 13:
        del osd_map["flags_set"], stats["stat_sum"]["num_omap_bytes"], old["servicemap"]
        moved = ("osd_sum", "pool_stats", "num_pg_by_state", "num_pg_by_osd")
        old["pgmap"] = {name: old.pop(name) for name in moved}
    if major < 12:
        for name in ("pg_upmap", "pg_upmap_items", "require_osd_release", "full_ratio"):
            del osd_map[name]
        osd_map["pools"][0]["crush_ruleset"] = 7 + osd_map["pools"][0].pop("crush_rule")
        for rule in old["crushmap"]["rules"]:
            rule |= {"ruleset": 7 + rule["rule_id"], "min_size": 1, "max_size": 10}
        sums = {"num_bytes": pgs[0].bytes, "num_objects": 1}
        listed = [
            {"pgid": f"1.{seed:x}", "state": "active+clean", "acting": pg.acting, "stat_sum": sums}
            for seed, pg in enumerate(pgs)
        ]
        usage = {"osd_stats_sum": old["pgmap"]["osd_sum"], "full_ratio": 0.95}
        old["pgmap"] = {"pg_stats": listed, **usage}
        old["health"] = {"overall_status": "HEALTH_OK", "summary": []}
    return old


@pytest.mark.parametrize("major", range(10, 16))
def test_the_report_of_an_old_release_gets_the_same_answer(major):
    report = report_of(crush_rule=1, size=2)
    old = as_of_ceph(major, report)
    assert severities(old, "OneLossLosesData") == ["critical"]
    of_old = run_cli("what-if", old, "--lose", "osd.1").stdout
    of_new = run_cli("what-if", report, "--lose", "osd.1").stdout
    assert of_old == of_new


def test_the_gateways_of_an_old_release_stand_in_for_each_other():
    metadata = {"zone_name": "default", "ceph_version": reports.VERSION}
    gateways = {
        f"h{n}.rgw0": {"addr": f"10.0.0.{n}:0/1", "metadata": metadata | {"hostname": f"h{n}"}}
        for n in range(2)
    }
    services = {"rgw": {"daemons": {"summary": "", **gateways}}}
    report = as_of_ceph(14, report_of()) | {"servicemap": {"services": services}}
    assert severities(report, "OneLossStopsService") == []


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"version": "0.94.10"}, "is a report of Ceph 0.94.10, and only Ceph 10 and newer"),
        ({"version": "10.2.7-7-g5e2", "monmap": {}}, "of Ceph 10.2.7, and has an empty monmap"),
        ({"version": "10.2.7", "health": {}}, "of Ceph 10.2.7, and is not understood"),
    ],
)
def test_a_refusal_names_the_release(fields, message):
    result = run_cli("audit", report_of() | {"pgmap": {}} | fields)
    assert (result.exit_code, message in result.stderr) == (2, True), result.stderr


SOUND = json.dumps(report_of(day=1, size=3)).encode()
BAD = json.dumps(report_of(day=2, size=1)).encode()
LOG = b"a line of a log\n" * 9000


def zip_archive(members):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for name, member in members.items():
            archive.writestr(name, member)
    return packed.getvalue()


def tar_archive(members):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as archive:
        for name, member in members.items():
            info = tarfile.TarInfo(name)
            info.size = len(member)
            archive.addfile(info, io.BytesIO(member))
    return packed.getvalue()


@pytest.mark.parametrize(
    ("saved", "has_two"),
    [
        (SOUND + BAD, True),
        (BAD + b"\nreport 12\n" + SOUND, True),
        (json.dumps(json.loads(BAD), sort_keys=True).encode() + SOUND, True),
        (
            zip_archive({"a": SOUND, "b.gz": gzip.compress(BAD), "log": gzip.compress(LOG)[:40]}),
            True,
        ),
        (tar_archive({"a": SOUND, "log": LOG, "b": BAD.decode().encode("utf-16")}), True),
        (BAD + BAD, False),
        (BAD[:901] + b"report 3417766021\n" + BAD[901:], False),
        (zip_archive({"ceph.log": LOG, "status": b'{"pgmap": {}}', "report": BAD}), False),
        (zip_archive({"bundle.tgz": tar_archive({"report": BAD})}), False),
    ],
    ids=range(9),
)
def test_the_newest_report_is_found_wherever_it_is(saved, has_two):
    result = run_cli("audit", saved)
    assert (result.exit_code, "only the newest" in result.stderr) == (4, has_two)


@pytest.mark.parametrize(
    ("saved", "message"),
    [
        (SOUND + BAD.replace(b"f" * 32, b"e" * 32), "has 2 reports, of 2 clusters"),
        (SOUND + BAD.replace(b"03-02", b"03-01"), "their times give no order"),
        (SOUND + BAD[:500], "is cut off"),
        (zip_archive({"ceph.log": LOG}), "has no file with a report"),
        (gzip.compress(b'{"a": [' + b"[]," * 3_000_000, 1), "values, the limit for a report"),
    ],
    ids=range(5),
)
def test_what_cannot_be_judged_as_one_report_is_refused(saved, message):
    result = run_cli("audit", saved)
    assert (result.exit_code, message in result.stderr) == (2, True), result.stderr


def test_an_unpacked_bundle_is_searched():
    Path("bundle/ceph").mkdir(parents=True)
    Path("bundle/ceph.log").write_bytes(LOG)
    Path("bundle/ceph/ceph_report").write_bytes(BAD)
    assert CliRunner().invoke(cli, ["audit", "bundle"]).exit_code == 4


def test_hosts_are_counted_as_machines():
    report = report_of()
    for metadata in report["osd_metadata"]:
        metadata["hostname"] = metadata["hostname"].replace("h3", "h2")
    assert "8 OSDs on 3 hosts" in run_cli("audit", report).stdout


def since_options(report):
    Path("earlier.json").write_text(json.dumps(report))
    return "--since", "earlier.json"


def change_codes(changes):
    return [change["code"] for change in changes]


def test_findings_are_new_or_gone_by_what_they_concern():
    shape = replace(SHAPE, pools={"data": 128, "more": 128})
    earlier, today = report_of(1, shape, min_size=1), report_of(11, replace(shape, fill=0.4))
    earlier["osdmap"]["flags_set"] = ["noout", "pglog_hardlimit"]
    for pool in today["osdmap"]["pools"]:
        pool["min_size"] = 1
    changes = audit_json(today, *since_options(earlier))["since"]
    assert (change_codes(changes["new"]), change_codes(changes["gone"])) == (
        ["MinSizeTooLow"],
        ["FlagLeftOn"],
    )
    assert [line.partition(":")[0] for line in changes["new"][0]["evidence"]] == ["pool more"]


def test_a_finding_whose_figures_change_is_not_new():
    earlier = report_of(1, replace(SHAPE, fill=0.51), pg_num=16, pg_placement_num=16)
    today = report_of(2, replace(SHAPE, fill=0.52), pg_num=16, pg_placement_num=16)
    result = audit_json(today, *since_options(earlier))
    assert "TooFewPGs" in change_codes(result["findings"])
    assert "TooFewPGs" not in change_codes([*result["since"]["new"], *result["since"]["gone"]])


def test_a_finding_that_gets_worse_is_named():
    text = run_cli(
        "audit", report_of(2, size=1, min_size=1), *since_options(report_of(size=2))
    ).stdout
    assert "  worse  TooFewCopies: critical, was warning" in text


def test_the_day_on_which_the_cluster_and_its_fullest_osd_are_full():
    today = report_of(11, replace(SHAPE, fill=0.4))
    arguments = since_options(report_of())
    growth = audit_json(today, *arguments)["since"]
    assert (growth["cluster"]["days_left"], growth["cluster"]["full_on"]) == (55, "2026-05-05")
    fill = max(computed_maps(today).used.values()) / TIB
    days_left = (0.95 - fill) / (fill / 40)  # it has gained a quarter of its data in ten days
    assert growth["fullest_osd"]["days_left"] == pytest.approx(days_left, abs=0.1)
    text = run_cli("audit", today, *arguments, "--report", "audit.html").stdout
    line = "the cluster is at 40% and grows by 81.9 GiB a day: full (95%) in 55 days, on 2026-05-05"
    page = Path("audit.html").read_text()
    assert (line in text, line in page, "2026-03-11" in page) == (True, True, True)


@pytest.mark.parametrize(
    ("fill", "message"),
    [
        (0.3, "is at 30% and does not grow"),
        (0.2, "is at 20% and shrinks by 81.9 GiB a day"),
        (0.3001, "not full within 100 years"),
        (0.96, "it is full (95%) already"),
    ],
)
def test_a_cluster_without_a_day_on_which_it_fills(fill, message):
    today = report_of(11, replace(SHAPE, fill=fill))
    assert message in run_cli("audit", today, *since_options(report_of())).stdout


@pytest.mark.parametrize(
    ("earlier", "message"),
    [
        (report_of(9), "after the audited report of 2026-03-05 12:00:00 UTC; swap the two"),
        (report_of(5), "both reports were made at 2026-03-05 12:00:00 UTC"),
        (json.loads(SOUND.replace(b"f" * 32, b"e" * 32)), "give two reports of one cluster"),
        (report_of() | {"timestamp": "soon"}, "has the timestamp 'soon'"),
    ],
    ids=range(4),
)
def test_reports_that_cannot_be_compared_are_refused(earlier, message):
    result = run_cli("audit", report_of(5), *since_options(earlier))
    assert (result.exit_code, message in result.stderr) == (2, True), result.stderr
