"""The audit prints a command only if it is safe in this cluster, and else what must come first."""

import re

import pytest

from tests.fakes.ceph_reports import (
    add_health_check,
    findings_by_check,
    set_metadata,
    set_osd_map,
    set_osds,
    set_pg_states,
    set_pool,
    set_version,
    synthetic_report,
)

RECLAIM = "AUTH_INSECURE_GLOBAL_ID_RECLAIM"


def with_two_replicas(fill=0.001, **shape):
    """Return a report in which each pool has size 2, and all together fill the disks so far."""
    report = synthetic_report(fill=fill, **shape)
    for index, stats in enumerate(report["pool_stats"]):
        set_pool(report, index, size=2, min_size=1)
        stats["stat_sum"]["num_bytes"] = stats["store_stats"]["allocated"] // 2
    return report


def with_few_pgs(**pool):
    return set_pool(synthetic_report(pgs=16, fill=0.4), **pool)


def with_noout(fill):
    report = set_osds(synthetic_report(hosts=3, fill=fill), [0], up=0)
    return set_osd_map(report, flags_set=["noout", "pglog_hardlimit"])


def degraded_report(report):
    return set_pg_states(report, {"active+undersized+degraded+remapped+backfilling": 64})


def with_min_size_one():
    return set_pool(synthetic_report(), min_size=1)


def uneven_report():
    return synthetic_report(pgs=16, fill=0.4)


def quincy_report():
    return set_version(synthetic_report(), "17.2.6", "quincy")


def on_one_rack():
    """Return a report whose pool has too many PGs for its rack, but not for the cluster."""
    report = with_two_replicas(hosts=6, racks=2, pgs=512)
    report["crushmap"]["rules"][0]["steps"][0] = {"op": "take", "item": -8, "item_name": "r0"}
    return report


def with_one_coding_chunk(data_chunks, hosts, **pool):
    profile = {"k": str(data_chunks), "m": "1", "plugin": "isa"}
    report = set_osd_map(synthetic_report(hosts=hosts), erasure_code_profiles={"ec": profile})
    sizes = {"size": data_chunks + 1, "min_size": data_chunks}
    return set_pool(report, type=3, erasure_code_profile="ec", **sizes, **pool)


def with_cache_tier():
    report = set_pool(synthetic_report(pools={"a": 8, "b": 8}), 1, tier_of=1)
    return set_version(report, "16.2.10", "pacific")


WITHHELD = [
    ("TooFewCopies", "have 4 failure domains of the type host", with_one_coding_chunk(2, 3)),
    ("MinSizeTooLow", "have 4 failure domains of the type host", with_one_coding_chunk(2, 3)),
    ("VersionEndOfLife", "cache tier b", with_cache_tier()),
    ("VersionWithFault", "cache tier b", with_cache_tier()),
    ("CephxInsecure", "cache tier b; bring back", set_osds(with_cache_tier(), [1], up=0)),
    ("TooFewCopies", "would have 256 placement groups", on_one_rack()),
    ("TooFewCopies", "% full, and Ceph stops", with_two_replicas(0.7)),
    ("MinSizeTooLow", "% full, and Ceph stops", with_two_replicas(0.7)),
    ("TooFewCopies", "too few OSDs", with_two_replicas(hosts=2)),
    ("TooFewCopies", "nosizechange", set_pool(with_two_replicas(), flags_names="nosizechange")),
    ("TooFewCopies", "Ceph refuses more than 250", with_two_replicas(pgs=800)),
    ("TooFewCopies", "osd.0", set_osds(with_two_replicas(), [0], up=0)),
    ("TooFewCopies", "can stop at once", degraded_report(with_two_replicas())),
    ("MinSizeTooLow", "bring back osd.0, osd.2", set_osds(with_min_size_one(), [0, 2], up=0)),
    ("MinSizeTooLow", "get their replicas", degraded_report(with_min_size_one())),
    (
        "RuleSpreadsTooLittle",
        "osd.0",
        set_osds(set_pool(synthetic_report(), crush_rule=1), [0], up=0),
    ),
    ("TooFewPGs", "upgrade to 16.2.11", set_version(with_few_pgs(), "16.2.10", "pacific")),
    ("TooFewPGs", "nopgchange", with_few_pgs(flags_names="hashpspool,nopgchange")),
    ("TooFewPGs", "pg_num_max", with_few_pgs(options={"pg_num_max": 32})),
    (
        "TooManyPGs",
        "upgrade to 17.2.4",
        set_version(synthetic_report(pgs=1024), "17.2.3", "quincy"),
    ),
    (
        "CapacityLostToImbalance",
        "jewel",
        set_osd_map(uneven_report(), require_min_compat_client="jewel"),
    ),
    ("FlagLeftOn", "% full, and Ceph stops", with_noout(0.6)),
    ("FullRatiosRaised", "under 90%", set_osd_map(synthetic_report(fill=0.94), full_ratio=0.97)),
    (
        "FullRatiosRaised",
        "all PGs clean",
        degraded_report(set_osd_map(synthetic_report(), full_ratio=0.97)),
    ),
    (
        "VersionEndOfLife",
        "with BlueStore",
        set_metadata(quincy_report(), osd_objectstore="filestore"),
    ),
    (
        "VersionEndOfLife",
        "end PG_DAMAGED",
        add_health_check(quincy_report(), "PG_DAMAGED", "ERR", muted=True),
    ),
    ("VersionEndOfLife", "osd.1", set_osds(quincy_report(), [1], up=0)),
]


@pytest.mark.parametrize(("code", "first", "report"), WITHHELD, ids=[case[0] for case in WITHHELD])
def test_a_harmful_command_is_replaced_by_what_must_come_first(code, first, report):
    finding = findings_by_check(report)[code]
    assert (finding.commands, first in " ".join(finding.prerequisites)) == ((), True), finding


PROFILE = "osd erasure-code-profile set"
PRINTED = [
    ("TooFewCopies", f"{PROFILE} k4m2 k=4 m=2", with_one_coding_chunk(4, 6)),
    ("TooFewCopies", f"{PROFILE} k3m2 k=3 m=2", with_one_coding_chunk(4, 5)),
    (
        "TooFewCopies",
        f"{PROFILE} k4m2_osd k=4 m=2 crush-failure-domain=osd",
        with_one_coding_chunk(4, 3, crush_rule=1),
    ),
    ("MinSizeTooLow", "osd pool set data min_size 2", set_osds(with_min_size_one(), [0], up=0)),
    ("TooFewCopies", "osd pool set data size 2", set_pool(synthetic_report(), size=1, min_size=1)),
    ("FlagLeftOn", "osd unset noout", with_noout(0.2)),
    (
        "FullRatiosRaised",
        "osd set-full-ratio 0.95",
        set_osd_map(synthetic_report(), full_ratio=0.97),
    ),
    ("CapacityLostToImbalance", "balancer mode upmap", uneven_report()),
    ("ReweightsLeftOver", "osd reweight 1 1", set_osds(synthetic_report(), [1], weight=0.8)),
]


@pytest.mark.parametrize(("code", "command", "report"), PRINTED, ids=[case[0] for case in PRINTED])
def test_a_safe_command_is_printed(code, command, report):
    finding = findings_by_check(report)[code]
    assert (finding.commands[:1], finding.prerequisites) == ((f"ceph {command}",), ()), finding


@pytest.mark.parametrize(
    ("version", "release", "target"),
    [
        ("16.2.10", "pacific", "17.2.9"),  # Ceph advises against the jump from 16 to 18
        ("17.2.8", "quincy", "19.2.7"),
        ("18.2.6", "reef", "20.2.5"),
        ("20.2.1", "tentacle", "20.2.5"),
    ],
)
def test_all_findings_name_one_upgrade_that_ceph_allows(version, release, target):
    by_code = findings_by_check(set_version(synthetic_report(), version, release))
    commands = {command for finding in by_code.values() for command in finding.commands}
    assert commands == {f"ceph orch upgrade start --ceph-version {target}"}


def test_a_cluster_without_cephadm_gets_the_version_but_no_command():
    finding = findings_by_check(set_metadata(quincy_report(), pod_name="rook-ceph-osd-0"))[
        "VersionEndOfLife"
    ]
    assert (finding.commands, "19.2.7" in finding.effects[0]) == ((), True)


@pytest.mark.parametrize(
    ("code", "report", "moved", "fullest"),
    [
        ("TooFewCopies", with_two_replicas(0.4, pgs=256), "1.6 TiB", range(60, 72)),
        (
            "RuleSpreadsTooLittle",
            set_pool(synthetic_report(fill=0.4), crush_rule=1),
            "631.5 GiB",
            range(40, 56),
        ),
        ("TooFewPGs", with_few_pgs(), "TiB", range(40, 52)),
    ],
)
def test_a_remedy_says_what_moves_and_how_full_the_osds_get(code, report, moved, fullest):
    (effect,) = findings_by_check(report)[code].effects
    percent = int(re.search(r"with (\d+)%", effect)[1])
    assert (f"{moved};" in effect, percent in fullest) == (True, True), effect


def test_remedies_that_fit_only_alone_are_not_both_printed():
    finding = findings_by_check(with_two_replicas(0.62, pools={"a": 256, "b": 256}))["TooFewCopies"]
    assert finding.commands == ("ceph osd pool set a size 3", "ceph osd pool set a min_size 2")
    assert finding.prerequisites[0].startswith("before more replicas for pool b: add disks")


def test_a_new_rule_does_not_take_the_name_of_another():
    report = set_pool(synthetic_report(), crush_rule=1)
    report["crushmap"]["rules"][1]["rule_name"] = "default_host"
    commands = findings_by_check(report)["RuleSpreadsTooLittle"].commands
    assert commands[-1] == "ceph osd pool set data crush_rule default_host_2"


def test_a_balancer_that_has_run_is_not_turned_on():
    upmaps = [{"pgid": "1.0", "mappings": []}]
    report = set_osd_map(uneven_report(), pg_upmap_items=upmaps)
    assert findings_by_check(report)["CapacityLostToImbalance"].commands == (
        "ceph balancer status",
    )
    turned_off = findings_by_check(report, balancer_status={"active": False})
    assert "ceph balancer on" in turned_off["CapacityLostToImbalance"].commands


def test_cephx_is_not_tightened_while_that_locks_clients_out():
    report = add_health_check(add_health_check(synthetic_report(), RECLAIM), f"{RECLAIM}_ALLOWED")
    without_cephx = {"section": "global", "name": "auth_client_required", "value": "none"}
    finding = findings_by_check(report, config_dump=[without_cephx])["CephxInsecure"]
    assert (finding.commands, len(finding.prerequisites)) == (("ceph health detail",), 2)


def test_containers_alone_are_no_sign_of_cephadm():
    finding = findings_by_check(set_metadata(quincy_report(), osdspec_affinity=""))
    assert finding["VersionEndOfLife"].commands == ()
