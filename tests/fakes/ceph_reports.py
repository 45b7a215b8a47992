"""Reports of Ceph for the tests of the audit, and functions that change them in place.

A report is the JSON of `ceph report`. `reports.report` makes one up for a cluster of the given
`Shape`.
"""

import json
import lzma
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from bench import reports
from orchestrator import audit
from orchestrator.audit.findings import Finding
from orchestrator.cli.audit import sources

Json = dict[str, Any]

_RISKY_POOLS = ("backups", "scratch_old", "ec-data")


def synthetic_report(*, pgs: int = 64, **shape: Any) -> Json:
    """Return the report of a healthy cluster of cephadm with the pool `data`, on 4 hosts."""
    report = reports.report(reports.Shape(**{"hosts": 4, "pools": {"data": pgs}, **shape}))
    return set_metadata(report, container_image="ceph", osdspec_affinity="default")


def real_report() -> Json:
    """Return the report of a real cluster of cephadm, with a filesystem and an object store."""
    packed = Path(__file__).with_name("cephadm_report.json.xz").read_bytes()
    return dict(json.loads(lzma.decompress(packed)))


def real_healthy_report() -> Json:
    """Return the real report without its risky pools, so that it has only hints."""
    report = real_report()
    pools = [pool for pool in report["osdmap"]["pools"] if pool["pool_name"] not in _RISKY_POOLS]
    report["osdmap"]["pools"] = pools
    report["health"] = {"status": "HEALTH_OK", "checks": {}, "mutes": []}
    del report["num_pg_by_osd"]
    return set_pg_states(report, {"active+clean": sum(pool["pg_num"] for pool in pools)})


def source_of(report: Json, **answers: Any) -> sources.Source:
    """Return the audit's input for a report. `answers` are a host's.

    A keyword names the command that was answered: `osd_df` stands for `osd df`.
    """
    named = {command.replace("_", " "): answer for command, answer in answers.items()}
    return sources._of_answers("-", {"report": report, **named})


def findings_by_check(report: Json, **answers: Any) -> dict[str, Finding]:
    """Audit a report, and return the worst finding of each check."""
    source = source_of(report, **answers)
    worst_first = audit.audit(source.facts, source.cluster, source.forecast).findings
    return {finding.check.name: finding for finding in reversed(worst_first)}


def set_pool(report: Json, index: int = 0, **fields: Any) -> Json:
    report["osdmap"]["pools"][index] |= fields
    return report


def set_osd_map(report: Json, **fields: Any) -> Json:
    report["osdmap"] |= fields
    return report


def set_osds(report: Json, osds: Iterable[int], **fields: Any) -> Json:
    ids = set(osds)
    for osd in report["osdmap"]["osds"]:
        if osd["osd"] in ids:
            osd.update(fields)
    return report


def set_metadata(report: Json, **fields: Any) -> Json:
    """Set these fields in the metadata of every OSD."""
    for metadata in report["osd_metadata"]:
        metadata |= {name: str(value) for name, value in fields.items()}
    return report


def set_version(report: Json, version: str, release: str) -> Json:
    report["version"], report["monmap"]["min_mon_release_name"] = version, release
    set_metadata(report, ceph_version=f"ceph version {version} (0123abc) {release} (stable)")
    return set_osd_map(report, require_osd_release=release)


def set_pg_states(report: Json, counts: dict[str, int]) -> Json:
    report["num_pg_by_state"] = [{"state": state, "num": num} for state, num in counts.items()]
    return report


def add_health_check(
    report: Json, code: str, severity: str = "WARN", *, muted: bool = False
) -> Json:
    """Add an active health check. Unless it is muted, it also affects the overall status."""
    health = report["health"]
    check = {"severity": f"HEALTH_{severity}", "summary": {"message": "so"}, "muted": muted}
    health["checks"][code] = check
    if muted:
        health.setdefault("mutes", []).append({"code": code, "sticky": False})
    elif health["status"] != "HEALTH_ERR":
        health["status"] = check["severity"]
    return report


def set_mds_state(report: Json, state: str) -> Json:
    for filesystem in report["fsmap"]["filesystems"]:
        for mds in filesystem["mdsmap"]["info"].values():
            mds["state"] = state
    return report


def remove_gateways(report: Json) -> Json:
    report.get("servicemap", {}).get("services", {}).pop("rgw", None)
    return report
