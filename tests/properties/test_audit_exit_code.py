"""The audit's worst severity, and so its exit code, never improves when a cluster gets worse.

`AUDIT_REPORTS` may name a folder with more reports to damage, and `AUDIT_SEEDS` a number of tries.
"""

import os
from pathlib import Path
from random import Random

import pytest

from orchestrator import audit
from orchestrator.cli.audit import report_files, sources
from tests.fakes import ceph_reports as fake

STEPS = 5
SEEDS = range(int(os.environ.get("AUDIT_SEEDS", "3")))
MORE = os.environ.get("AUDIT_REPORTS")
REPORTS = {
    "sound": fake.real_healthy_report,
    "risky": fake.real_report,
    "single-replica": lambda: fake.set_pool(fake.real_healthy_report(), -1, size=1, min_size=1),
    **{
        path.name: lambda path=path: report_files.read(path)
        for path in (Path(MORE).glob("*.json") if MORE else ())
    },
}
BAD_PG_STATES = (
    *("active+undersized+degraded", "active+recovering+degraded", "active+clean+inconsistent"),
    *("down", "stale+active+clean", "incomplete", "undersized+peered", "unknown", "peering"),
    "active+remapped+backfill_toofull",
)
CHECKS = (
    *(("OSD_FULL", "ERR"), ("PG_DAMAGED", "ERR"), ("MGR_MODULE_ERROR", "ERR")),
    *(("OBJECT_UNFOUND", "WARN"), ("MGR_DOWN", "WARN"), ("SLOW_OPS", "WARN")),
)


def stop_an_osd(report, random):
    fake.set_osds(report, [random.choice(report["osdmap"]["osds"])["osd"]], up=0)


def stop_a_host(report, random):
    hosts = [bucket for bucket in report["crushmap"]["buckets"] if bucket["type_name"] == "host"]
    fake.set_osds(report, [item["id"] for item in random.choice(hosts)["items"]], up=0)


def stop_all_osds(report, _random):
    fake.set_osds(report, [osd["osd"] for osd in report["osdmap"]["osds"]], up=0)


def lose_an_osd(report, random):
    """Mark a running OSD down and out. Its PGs are degraded, as the recovery has not ended."""
    up = [osd["osd"] for osd in report["osdmap"]["osds"] if osd["up"]]
    fake.set_osds(report, random.sample(up, min(1, len(up))), up=0, weight=0, **{"in": 0})
    report["num_pg_by_state"].append({"state": "active+undersized+degraded", "num": 1})


def spoil_pgs(report, random):
    report["num_pg_by_state"].append({"state": random.choice(BAD_PG_STATES), "num": 3})


def stop_a_mon(report, _random):
    report["quorum"] = report["quorum"][:-1] or report["quorum"]


def stop_the_standbys(report, _random):
    report["fsmap"]["standbys"] = []


def stop_the_mds(report, random):
    fake.set_mds_state(report, random.choice(("up:replay", "up:rejoin")))


def stop_the_gateways(report, _random):
    fake.remove_gateways(report)


def raise_a_check(report, random):
    fake.add_health_check(report, *random.choice(CHECKS), muted=random.choice((False, True)))


def mute_all_checks(report, _random):
    for code, check in report["health"]["checks"].items():
        check["muted"] = True
        report["health"].setdefault("mutes", []).append({"code": code})
    report["health"]["status"] = "HEALTH_OK"


def set_a_flag(report, random):
    report["osdmap"].setdefault("flags_set", []).append(random.choice(("noout", "pauserd", "noin")))


def fill_the_disks(report, random):
    factor = random.choice((1.2, 2))
    report["osd_sum"]["kb_used"] = int(report["osd_sum"]["kb_used"] * factor)
    for stats in report["pool_stats"]:
        stats["stat_sum"]["num_bytes"] = int(stats["stat_sum"]["num_bytes"] * factor)
        if store := stats.get("store_stats"):
            store["allocated"] = int(store["allocated"] * factor)


def raise_the_ratios(report, _random):
    osd_map = report["osdmap"]
    for name, ratio in (("nearfull_ratio", 0.93), ("backfillfull_ratio", 0.94)):
        osd_map[name] = max(osd_map.get(name, 0), ratio)


DAMAGES = (
    *(stop_an_osd, stop_an_osd, stop_a_host, stop_all_osds, lose_an_osd, lose_an_osd, spoil_pgs),
    *(stop_a_mon, stop_the_standbys, stop_the_mds, stop_the_gateways),
    *(raise_a_check, mute_all_checks, set_a_flag, fill_the_disks, raise_the_ratios),
)


def worst_severity(report):
    """Return the severity that decides the exit code. A hint counts as no finding."""
    source = sources._of_answers("-", {"report": report})
    findings = audit.audit(
        source.facts, source.cluster, source.forecast, advises_hints=False
    ).findings
    return max((audit.Severity.HINT, *(finding.severity for finding in findings)))


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("name", REPORTS)
def test_damage_never_improves_the_exit_code(name, seed):
    report, random = REPORTS[name](), Random(f"{name} {seed}")  # noqa: S311 - no secret
    history = [("before", worst_severity(report))]
    if random.choice((False, True)):  # else the report contradicts itself, as when Ceph lags
        report.pop("num_pg_by_osd", None)
    for damage in random.choices(DAMAGES, k=STEPS):
        damage(report, random)
        history.append((damage.__name__, worst_severity(report)))
        assert history[-1][1] >= history[-2][1], history
