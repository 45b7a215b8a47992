"""Each check of the audit finds its fault with the right severity, and passes a sound cluster."""

from dataclasses import replace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views import report_hosts

from orchestrator import audit
from orchestrator.audit import Severity
from orchestrator.audit.table import CHECKS
from orchestrator.cli.audit import sources
from orchestrator.model.facts import DaemonType
from orchestrator.planning.upgrades import known_versions
from tests.fakes import facts
from tests.fakes.ceph_reports import (
    add_health_check,
    findings_by_check,
    real_healthy_report,
    remove_gateways,
    set_mds_state,
    set_metadata,
    set_osd_map,
    set_osds,
    set_pg_states,
    set_pool,
    set_version,
    source_of,
    synthetic_report,
)

GIB = 1 << 30
HINT, WARNING, CRITICAL = Severity


def all_osds_down():
    return set_pg_states(set_osds(real_healthy_report(), range(5), up=0), {"stale+down": 100})


def with_pool_stats(**sums):
    report = synthetic_report(fill=0.2)
    report["pool_stats"][0]["stat_sum"] |= sums
    return report


def with_heavy_host(fill, hosts=3, factor=3):
    report = synthetic_report(hosts=hosts, fill=fill)
    root, first_host, *_ = report["crushmap"]["buckets"]
    for item in (*first_host["items"], root["items"][0]):
        item["weight"] *= factor
    return report


def with_class_rule():
    """Return a report whose second pool has a rule with a device class."""
    report = synthetic_report(pools={"data": 32, "fast": 32})
    crush = report["crushmap"]
    for bucket in list(crush["buckets"]):
        # Buckets have negative ids, and each one's shadow has an id that is lower by 100.
        items = [
            item | {"id": item["id"] - 100} if item["id"] < 0 else dict(item)
            for item in bucket["items"]
        ]
        shadow = {"id": bucket["id"] - 100, "name": f"{bucket['name']}~hdd", "items": items}
        crush["buckets"].append(bucket | shadow)
    crush["rules"][1]["steps"] = [
        {"op": "take", "item": -101, "item_name": "default~hdd"},
        *crush["rules"][0]["steps"][1:],
    ]
    return set_pool(report, 1, crush_rule=1, pg_autoscale_mode="on")


def with_old_tunable():
    report = synthetic_report()
    report["crushmap"]["tunables"] = report["crushmap"]["tunables"] | {"chooseleaf_stable": 0}
    return report


def with_erasure_code(report):
    set_osd_map(report, erasure_code_profiles={"ec": {"k": "2", "m": "2", "plugin": "isa"}})
    return set_pool(report, type=3, size=4, min_size=3, erasure_code_profile="ec")


def created_by(version):
    return set_metadata(
        synthetic_report(), ceph_version_when_created=f"ceph version {version} (0a) squid"
    )


def with_maps(count):
    return synthetic_report() | {"osdmap_first_committed": 1, "osdmap_last_committed": 1 + count}


def on_system(distro, version):
    report = set_metadata(synthetic_report(), distro=distro, distro_version=version)
    for metadata in report["osd_metadata"]:
        del metadata["container_image"]
    return report


def with_sticky_mute():
    report = synthetic_report()
    report["health"]["mutes"] = [{"code": "OSD_FULL", "sticky": True}]
    return report


def with_message(code, summary, detail="", *, muted=False):
    report = add_health_check(synthetic_report(), code, muted=muted)
    texts = {"summary": {"message": summary}, "detail": [{"message": detail}]}
    report["health"]["checks"][code] |= texts
    return report


def slow_ops(seconds, *, muted=False):
    summary = f"9 slow ops, oldest one blocked for {seconds} sec, osd.3 has slow ops"
    return with_message("SLOW_OPS", summary, muted=muted)


def with_dead_osd():
    return set_osds(synthetic_report(hosts=8), [0], up=0, weight=0, **{"in": 0})


SLOW_MDS = "mds.a(mds.0): 3 slow metadata IOs are blocked > 30 secs, oldest blocked for 900 secs"
CASES = [
    ("HealthCheckRaised", WARNING, "86400 sec", slow_ops(86400)),
    ("HealthCheckRaised", WARNING, "(muted)", slow_ops(600, muted=True)),
    ("HealthCheckRaised", HINT, "95 sec", slow_ops(95)),
    ("HealthCheckRaised", WARNING, "MDS", with_message("MDS_SLOW_METADATA_IO", "1 MDS", SLOW_MDS)),
    (
        "HealthCheckRaised",
        WARNING,
        "REQUEST_SLOW",
        with_message("REQUEST_SLOW", "2 are blocked > 32 sec", "2 ops are blocked > 2097.15 sec"),
    ),
    ("HealthCheckRaised", WARNING, "40", with_message("RECENT_CRASH", "40 daemons have crashed")),
    ("HealthCheckRaised", HINT, "2", with_message("RECENT_CRASH", "2 daemons have crashed")),
    ("OsdsDownAndOut", HINT, "osd.0", with_dead_osd()),
    (
        "RedundancyReduced",
        WARNING,
        "osd.0 down and out",
        set_pg_states(with_dead_osd(), {"active+degraded": 1}),
    ),
    (
        "FullRatiosRaised",
        WARNING,
        "nearfull is 0.89",
        set_osd_map(synthetic_report(pgs=16, fill=0.78), nearfull_ratio=0.89),
    ),
    ("ClusterStopped", CRITICAL, "1 of 3 mons", synthetic_report() | {"quorum": [0]}),
    ("OneLossEndsQuorum", WARNING, "as the quorum lacks", synthetic_report() | {"quorum": [0, 1]}),
    ("ClusterStopped", CRITICAL, "pause", set_osd_map(synthetic_report(), flags_set=["pausewr"])),
    (
        "ClusterStopped",
        CRITICAL,
        "on osd.2",
        set_osds(synthetic_report(), [2], state=["up", "full"]),
    ),
    (
        "ClusterStopped",
        CRITICAL,
        "(muted)",
        add_health_check(synthetic_report(), "OSD_FULL", "ERR", muted=True),
    ),
    ("PoolStopped", CRITICAL, "is stopped", all_osds_down()),
    ("PoolStopped", CRITICAL, "pool data is stopped", set_osds(synthetic_report(), range(4), up=0)),
    (
        "PoolStopped",
        CRITICAL,
        "1 PG as incomplete",
        set_pg_states(synthetic_report(), {"incomplete": 1}),
    ),
    (
        "PoolStopped",
        WARNING,
        "PG_AVAILABILITY",
        add_health_check(synthetic_report(), "PG_AVAILABILITY"),
    ),
    ("PoolStopped", WARNING, "quota", set_pool(synthetic_report(), flags_names="hashpspool,full")),
    ("PoolStopped", WARNING, ".mgr", set_osds(synthetic_report(pools={".mgr": 1}), range(8), up=0)),
    ("FilesystemStopped", CRITICAL, "no MDS", set_mds_state(real_healthy_report(), "up:replay")),
    ("FilesystemStopped", CRITICAL, "so is its pool", all_osds_down()),
    ("ObjectStoreStopped", CRITICAL, "so is its pool", all_osds_down()),
    ("ObjectStoreStopped", WARNING, "no RGW", remove_gateways(real_healthy_report())),
    ("DataDamaged", CRITICAL, "2 unfound objects", with_pool_stats(num_objects_unfound=2)),
    (
        "DataDamaged",
        CRITICAL,
        "OBJECT_UNFOUND",
        add_health_check(synthetic_report(), "OBJECT_UNFOUND"),
    ),
    (
        "DataDamaged",
        CRITICAL,
        "(muted)",
        add_health_check(synthetic_report(), "PG_DAMAGED", "ERR", muted=True),
    ),
    (
        "DataDamaged",
        CRITICAL,
        "1 PG",
        set_pg_states(synthetic_report(), {"active+inconsistent": 1}),
    ),
    (
        "HealthCheckRaised",
        CRITICAL,
        "HEALTH_ERR",
        add_health_check(synthetic_report(), "OF_TOMORROW", "ERR"),
    ),
    (
        "HealthCheckRaised",
        WARNING,
        "HEALTH_ERR",
        add_health_check(synthetic_report(), "MGR_MODULE_ERROR", "ERR"),
    ),
    (
        "HealthCheckRaised",
        WARNING,
        "NEARFULL",
        add_health_check(synthetic_report(), "OSD_NEARFULL", muted=True),
    ),
    (
        "HealthCheckRaised",
        HINT,
        "RECENT_CRASH",
        add_health_check(synthetic_report(), "RECENT_CRASH"),
    ),
    ("RedundancyReduced", WARNING, "1 of 8 OSDs", set_osds(synthetic_report(), [3], up=0)),
    ("RedundancyReduced", WARNING, "mon.c", synthetic_report() | {"quorum": [0, 1]}),
    ("RedundancyReduced", WARNING, "MGR_DOWN", add_health_check(synthetic_report(), "MGR_DOWN")),
    ("SeriousCheckMuted", WARNING, "OSD_FULL is muted", with_sticky_mute()),
    ("NearlyFull", WARNING, "all OSDs are 82% full", synthetic_report(fill=0.82)),
    ("FullRatiosRaised", WARNING, "full is 0.97", set_osd_map(synthetic_report(), full_ratio=0.97)),
    (
        "FullRatiosRaised",
        HINT,
        "nearfull is 0.88",
        set_osd_map(synthetic_report(), nearfull_ratio=0.88),
    ),
    ("OsdMapsNotTrimmed", WARNING, "33,433", with_maps(33_433)),
    ("OsdMapsNotTrimmed", HINT, "1,501", with_maps(1_501)),
    ("VersionWithFault", WARNING, "53729", set_version(synthetic_report(), "16.2.10", "pacific")),
    (
        "VersionWithFault",
        WARNING,
        "fixed in 17.2.4",
        set_version(synthetic_report(), "17.2.3", "quincy"),
    ),
    ("VersionWithFault", HINT, "57627", set_version(synthetic_report(), "16.2.11", "pacific")),
    ("VersionWithFault", WARNING, "after an upgrade", with_erasure_code(created_by("19.2.2"))),
    (
        "VersionWithFault",
        WARNING,
        "erasure-coded",
        with_erasure_code(set_version(synthetic_report(), "19.2.2", "squid")),
    ),
    (
        "VersionEndOfLife",
        WARNING,
        "2025-01-13",
        set_version(synthetic_report(), "17.2.9", "quincy"),
    ),
    (
        "VersionEndOfLife",
        HINT,
        "planned",
        synthetic_report() | {"timestamp": "2027-07-01T00:00:00+0000"},
    ),
    ("OperatingSystemEndOfLife", HINT, "ubuntu 18.04", on_system("ubuntu", "18.04")),
    (
        "CephxInsecure",
        WARNING,
        "CVE-2025-30156",
        set_version(synthetic_report(), "20.2.3", "tentacle"),
    ),
    (
        "CephxInsecure",
        WARNING,
        "fixed in 19.2.6",
        set_version(synthetic_report(), "19.2.5", "squid"),
    ),
    (
        "MemoryOverpromised",
        WARNING,
        "whatever",
        set_metadata(synthetic_report(), mem_total_kb=3 << 20),
    ),
    (
        "MemoryOverpromised",
        HINT,
        "its default",
        set_metadata(synthetic_report(), mem_total_kb=6 << 20),
    ),
    (
        "FileStoreInUse",
        WARNING,
        "8 OSDs",
        set_metadata(synthetic_report(), osd_objectstore="filestore"),
    ),
    (
        "CacheTierInUse",
        WARNING,
        "of pool a",
        set_pool(synthetic_report(pools={"a": 8, "b": 8}), 1, tier_of=1),
    ),
    ("FailureDomainsUnequal", WARNING, "cannot use 40%", with_heavy_host(0.5)),
    ("FailureDomainsUnequal", HINT, "host h0 weighs 6,", with_heavy_host(0.1)),
    ("FailureDomainsUnequal", HINT, "their share", with_heavy_host(0.1, hosts=5, factor=2)),
    ("AutoscalerBlocked", HINT, "skips fast, as the rule by_host", with_class_rule()),
    ("PoolWastesCapacity", WARNING, "takes 1.6 TiB", with_pool_stats(num_bytes=100 * GIB)),
    ("PoolWastesCapacity", HINT, "need 1.2 TiB", with_pool_stats(num_bytes=400 * GIB)),
    (
        "AllocationUnitLarge",
        HINT,
        "64.0 KiB",
        set_metadata(synthetic_report(), bluestore_min_alloc_size=65536),
    ),
    ("OsdDbSlowOrSmall", HINT, "on an HDD", set_metadata(synthetic_report(), rotational=1)),
    (
        "OsdDbSlowOrSmall",
        HINT,
        "2.0 GiB for 1.0 TiB",
        set_metadata(synthetic_report(), bluefs_dedicated_db=1, bluefs_db_size=2 * GIB),
    ),
    ("TunablesOld", HINT, "chooseleaf_stable is 0", with_old_tunable()),
    (
        "TunablesOld",
        HINT,
        "pglog_hardlimit",
        set_osd_map(synthetic_report(), flags_set=["sortbitwise"]),
    ),
    (
        "NoSpareFailureDomain",
        HINT,
        "without rack/r0",
        set_pool(synthetic_report(hosts=6, racks=3), crush_rule=2),
    ),
    ("ReweightsLeftOver", HINT, "osd.1 0.80", set_osds(synthetic_report(), [1], weight=0.8)),
]


@pytest.mark.parametrize(
    ("code", "severity", "evidence", "report"), CASES, ids=[case[0] for case in CASES]
)
def test_a_fault_is_found(code, severity, evidence, report):
    finding = findings_by_check(report)[code]
    assert (finding.severity, evidence in " ".join(finding.evidence)) == (severity, True), finding


def test_each_check_has_a_case():
    in_tests_of_the_command = {
        *("OneLossLosesData", "OneLossEndsQuorum", "OneLossStopsPool", "OneLossStopsService"),
        *("NoRoomToRecover", "TooFewCopies", "MinSizeTooLow", "RuleSpreadsTooLittle"),
        *("FlagLeftOn", "MixedVersions", "UpgradeUnfinished", "CapacityLostToImbalance"),
        *("TooFewPGs", "TooManyPGs"),
    }
    covered = {case[0] for case in CASES} | in_tests_of_the_command | {"DiskWorn"}
    assert covered == {check.name for check in CHECKS}


@pytest.mark.parametrize(
    "report",
    [
        synthetic_report(),
        created_by("19.2.2"),
        add_health_check(synthetic_report(), "RECENT_CRASH", muted=True),
        set_pg_states(
            synthetic_report(), {"active+clean": 60, "peering": 2, "creating+activating": 2}
        ),
        slow_ops(95, muted=True),
        set_metadata(
            synthetic_report(), rotational=1, bluefs_dedicated_db=1, bluefs_db_size=40 * GIB
        ),
        with_maps(1_500),
        on_system("debian", "12"),
        set_metadata(synthetic_report(), distro="centos", distro_version=8),
        with_heavy_host(0.001, hosts=12, factor=2),
    ],
    ids=range(10),
)
def test_what_is_harmless_is_no_finding(report):
    assert findings_by_check(report) == {}


def test_a_real_sound_cluster_has_only_hints():
    """It has three hosts, of which one has a single OSD."""
    severities = {
        code: finding.severity for code, finding in findings_by_check(real_healthy_report()).items()
    }
    assert severities == {"NoSpareFailureDomain": HINT, "FailureDomainsUnequal": HINT}


@pytest.mark.parametrize("ratio", [0.9, 0.92, 0.949, 0.99])
def test_a_raised_backfillfull_ratio_hides_no_lack_of_capacity(ratio):
    report = synthetic_report(pgs=512, fill=0.6)
    by_default = findings_by_check(report)["NoRoomToRecover"]
    assert "osd.4 to 92%" in by_default.evidence[0]
    raised = findings_by_check(set_osd_map(report, backfillfull_ratio=ratio))["NoRoomToRecover"]
    assert (raised.severity, raised.evidence) == (WARNING, by_default.evidence)


def test_down_osds_do_not_count_as_empty():
    report = set_osds(synthetic_report(pgs=512, fill=0.5), [0, 1], up=0)
    assert "CapacityLostToImbalance" not in findings_by_check(report)


def test_a_renamed_zone_is_served_from_its_old_pools():
    report = real_healthy_report()
    for gateway in report_hosts.gateways(report):
        gateway["metadata"]["zone_name"] = "renamed"
    set_pool(report, -2, pool_name="default.rgw.buckets.data")
    report["pool_stats"] = [
        stats | {"stat_sum": stats["stat_sum"] | {"num_bytes": 1}} for stats in report["pool_stats"]
    ]
    assert "ObjectStoreStopped" not in findings_by_check(report)


@pytest.mark.parametrize(
    ("disk", "severity"),
    [
        ({"wear_level": 0.74}, None),
        ({"wear_level": 0.8}, HINT),
        ({"wear_level": 0.95}, WARNING),
        ({"wear_level": 0.95, "daemons": []}, None),
        ({"life_expectancy_max": "2027-02-01T00:00:00.000000+0000"}, WARNING),
        ({"life_expectancy_max": "0.000000"}, None),
    ],
)
def test_a_worn_disk_is_found_through_a_host(disk, severity):
    listed = [{"devid": "SSD_1", "daemons": ["osd.1"], **disk}]
    finding = findings_by_check(synthetic_report(), device_ls=listed).get("DiskWorn")
    assert (finding.severity if finding else None) == severity


@pytest.mark.parametrize(
    ("is_of_store", "state", "severity"),
    [
        (True, {"active": "inactive"}, CRITICAL),
        (True, {"not_serving": "it does not answer"}, CRITICAL),
        (True, {"not_serving": "1 of 2 pods are ready", "ready_pods": 1}, None),
        (True, {}, None),
        (False, {"active": "inactive"}, WARNING),
    ],
)
def test_a_store_whose_rgws_have_failed_on_the_hosts_is_stopped(is_of_store, state, severity):
    report = real_healthy_report()
    zone = next(report_hosts.gateways(report))["metadata"]["zone_name"]
    source = source_of(remove_gateways(report))
    name = f"{zone if is_of_store else 'other'}.a"
    stopped = facts.daemon(DaemonType.RGW, name, **state)

    result = audit.audit(
        facts.with_extra_daemons(source.facts, stopped), source.cluster, source.forecast
    )

    severities = {finding.check.name: finding.severity for finding in result.findings}
    assert severities.get("ObjectStoreStopped") == severity


STOPPED = {"active": "inactive"}
HUNG = {"not_serving": "it does not answer"}


@pytest.mark.parametrize("foreign_id", ["gw1.rgw0", "gw1", "s3.gw1.kxqzpt"])
@pytest.mark.parametrize(
    ("our_state", "foreign_state", "severity"),
    [
        (STOPPED, {}, None),
        (STOPPED, None, None),  # the foreign RGW runs on a host that the inventory lacks
        (STOPPED, HUNG, CRITICAL),
        (None, HUNG, CRITICAL),
        ({}, HUNG, None),
    ],
)
def test_an_rgw_counts_for_its_zone_whatever_its_name(
    foreign_id, our_state, foreign_state, severity
):
    report = real_healthy_report()
    for gateway in report_hosts.gateways(report):
        gateway["metadata"]["id"] = foreign_id
        zone = gateway["metadata"]["zone_name"]
    source = source_of(report)
    states = {f"{zone}.a": our_state, foreign_id: foreign_state}
    daemons = [
        facts.daemon(DaemonType.RGW, name, **state)
        for name, state in states.items()
        if state is not None
    ]

    result = audit.audit(
        facts.with_extra_daemons(source.facts, *daemons), source.cluster, source.forecast
    )

    severities = {finding.check.name: finding.severity for finding in result.findings}
    assert severities.get("ObjectStoreStopped") == severity


@pytest.mark.parametrize(("down", "advises_lose"), [([], True), ([6], True), ([6, 7], False)])
def test_a_host_whose_osds_are_down_need_not_be_lost_again(down, advises_lose):
    source = source_of(set_osds(synthetic_report(), down, up=0))
    dead = facts.unreachable_host("h3")  # it has only osd.6 and osd.7
    state = replace(source.facts, hosts={**source.facts.hosts, dead.name: dead})
    text = sources.unreachable_texts(state, source.cluster)[dead.name]
    assert ("--lose" in text) == advises_lose


def test_each_known_fault_of_the_audit_has_its_source():
    faults = (
        *(*known_versions.BAD_VERSIONS, *known_versions.PG_LOG_DUPS),
        *(*known_versions.FORGED_TICKETS, known_versions.ELASTIC_SHARED_BLOBS),
    )
    assert all(fault.source for fault in faults)
    assert max(known_versions.RELEASES) == known_versions.NEWEST
