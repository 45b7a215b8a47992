"""Test the ratios in the benchmark report, and their check against records and goals.

A `Round` holds the seconds of one round of measurements. Its `floor` is the time of plain commands,
by which the ratios divide. `OTHERS` stands for the numbers of all other benchmarks.
"""

from bench import records, report
from bench.report import Round

OTHERS = {
    "forecast_ratio": 1.0,
    "forecast_growth_ratio": 9.0,
    "what_if_hosts_seconds": 9.0,
    "what_if_hosts_mb": 200.0,
    "audit_ratio": 1.0,
    "audit_1000_osds_seconds": 1.0,
    "audit_1000_osds_mb": 1.0,
    "audit_no_crushtool_seconds": 1.0,
    "audit_no_crushtool_mb": 1.0,
    "audit_growth_ratio": 1.0,
    **{f"podman_{name}_ratio": 0.4 for name in ("create", "gateway", "osd", "noop")},
    "disk_replacement_seconds": 30.0,
    "plan_1000_hosts_seconds": 0.51234,
    "host_cpu_seconds": 0.05,
    "plan_1000_hosts_mb": 101.0,
    "selection_1000x60_seconds": 2.5,
    "osd_batch_seconds": 0.3,
    **{f"scale_500_{name}_ratio": 1.1 for name in ("upgrade", "reboot")},
    **{f"scale_{name}_visits_growth": 10.0 for name in ("upgrade", "reboot")},
    "scale_unchanged_cpu_seconds_growth": 10.0,
    "k8s_100_pass_cpu_seconds": 5.0,
    "k8s_100_pass_mb": 300.0,
    **{f"k8s_pass_{cost}_growth_ratio": 5.0 for cost in ("cpu_seconds", "requests")},
    "k8s_first_task_seconds": 1.5,
    "k8s_idle_percent": 0.2,
    "k8s_operator_mb": 80.0,
    "k8s_image_start_seconds": 3.0,
    "k8s_create_seconds": 25.0,
    "upgrade_ratio": 1.5,
    "k8s_noop_seconds": 1.2,
    **{f"k8s_{kind}_ratio": 1.9 for kind in ("client", "user", "claim")},
    **{f"k8s_{kind}_growth_ratio": 1.1 for kind in ("client", "user", "claim")},
    "mon_failover_seconds": 40.0,
    "help_ratio": 0.5,
    "unchanged_ratio": 1.2,
    "pool_ratio": 1.5,
    "client_ratio": 2.5,
    "object_user_ratio": 2.0,
    "clients_50_ratio": 1.4,
    "noop_users_exports_ratio": 1.5,
    "noop_many_ratio": 1.1,
    "backup_ratio": 0.9,
    "quorum_ratio": 1.5,
}
ROUNDS = [
    Round(floor=10, create=20, noop=2, plan=1, discovery=0.4),
    Round(floor=20, create=22, noop=4, plan=3, discovery=0.9),
    Round(floor=11, create=90, noop=3, plan=2, discovery=0.7),
]


def test_ratios_are_of_medians():
    numbers = report.summary(ROUNDS, OTHERS)

    assert numbers["floor_seconds"] == 11
    assert numbers["create_ratio"] == 2.0
    assert numbers["noop_ratio"] == 0.273
    assert numbers["plan_ratio"] == 0.182
    assert numbers["plan_1000_hosts_seconds"] == 0.512
    assert numbers["discovery_seconds"] == 0.7
    assert "discovery_ratio" not in numbers


def test_the_start_of_an_image_is_not_counted_against_the_making_in_kubernetes():
    """The ratio is 25 s for the creation minus 3 s for the image, divided by the floor of 11 s."""
    assert report.summary(ROUNDS, OTHERS)["k8s_create_ratio"] == 2.0


def test_every_goal_is_of_a_number_that_is_measured():
    assert set(report.GOALS) <= set(report.summary(ROUNDS, OTHERS))


def test_the_recorded_numbers_have_goals_and_pass():
    recorded = records.read()
    assert recorded.keys() <= report.GOALS.keys()
    assert report.worse(recorded, recorded) == []


def test_only_a_number_that_is_clearly_worse_than_its_record_fails():
    recorded = {"client_ratio": 3.0, "pool_ratio": 1.0, "osd_batch_seconds": 0.4}
    noisy = {"client_ratio": 3.8, "pool_ratio": 1.2, "osd_batch_seconds": 0.9, "help_ratio": 1.2}
    slower = {"client_ratio": 4.0, "pool_ratio": 1.4, "osd_batch_seconds": 1.1, "help_ratio": 1.4}
    assert report.worse(noisy, recorded) == []
    assert sorted(report.worse(slower, recorded)) == sorted(slower)


def test_each_line_has_the_record_and_the_distance_to_the_goal():
    numbers = {"client_ratio": 3.0, "pool_ratio": 1.5, "help_ratio": 0.25, "floor_seconds": 9}
    lines = report.table(numbers, {"client_ratio": 2.9, "pool_ratio": 1.0}).splitlines()
    assert [" ".join(line.split()) for line in lines] == [
        "client_ratio 3.000 ok recorded 2.9 goal 2.5: 20% over",
        "pool_ratio 1.500 WORSE recorded 1 goal 3: 50% under",
        "help_ratio 0.250 ok no record goal 1: 75% under",
        "floor_seconds 9.000",
    ]
