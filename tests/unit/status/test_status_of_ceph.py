"""Test the Ceph section of the status: health, versions and capacity.

`build_status(facts, condition, previous, now)` builds a CephCluster's status, by default with the
condition `READY_CONDITION` at the time `NOW`, which is `NOW_AS_TEXT` as text. A "look" is one
gathering of facts.
"""

import json
from dataclasses import replace
from datetime import timedelta

import pytest

from orchestrator import status
from orchestrator.model.facts import Osd
from orchestrator.model.plan import Plan
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.statuses import (
    HOST_UNREACHABLE,
    MON_STEP,
    NOW,
    NOW_AS_TEXT,
    READY_CONDITION,
    TENTACLE_VERSION,
    build_status,
    condition_of_type,
    running_cluster_facts,
)

BROKEN_STANDBYS = {
    "fsid": facts.OUR_FSID,
    "health": {
        "status": "HEALTH_WARN",
        "checks": {
            "OSD_DOWN": {
                "severity": "HEALTH_WARN",
                "summary": {"message": "1 osds down", "count": 1},
                "muted": False,
            }
        },
        "mutes": [],
    },
    "quorum_names": ["a", "b", "c"],
    "mgrmap": {"available": True, "num_standbys": 1, "standbys": ["a"]},
    "pgmap": {
        "num_pgs": 0,
        "bytes_total": 6097215430656,
        "bytes_used": 1021955608576,
        "bytes_avail": 5075259822080,
    },
    "new_section": {"x": 1},
}


@pytest.mark.parametrize("standbys", [["a"], [{"name": "a"}], None])
def test_an_odd_section_does_not_hide_health_and_capacity(standbys):
    raw = {**BROKEN_STANDBYS, "mgrmap": {"available": True, "standbys": standbys}}

    ceph = build_status(running_cluster_facts(status=raw, df={}))["ceph"]

    assert ceph["health"] == "HEALTH_WARN"
    assert ceph["details"] == {
        "OSD_DOWN": {"severity": "HEALTH_WARN", "message": "1 osds down"},
    }
    assert ceph["capacity"] == {
        "bytesTotal": 6097215430656,
        "bytesUsed": 1021955608576,
        "bytesAvailable": 5075259822080,
        "lastUpdated": NOW_AS_TEXT,
    }


@pytest.mark.parametrize(
    "checks", [None, {}, [], "odd", {"X": "odd"}], ids=["null", "none", "list", "text", "item"]
)
def test_checks_that_cannot_be_read_are_no_details(checks):
    raw = {"health": {"status": "HEALTH_OK", "checks": checks}}

    assert build_status(running_cluster_facts(status=raw))["ceph"]["details"] == {}


@pytest.mark.parametrize("raw", [{}, {"health": {}}, {"health": "HEALTH_OK"}, {"health": None}])
def test_without_health_status_the_error_names_the_field(raw):
    ceph = build_status(running_cluster_facts(status=raw))["ceph"]

    assert ceph["health"] == "HEALTH_ERR"
    assert ceph["details"] == {
        "error": {
            "severity": "Urgent",
            "message": "the output of `ceph status` has no readable health.status",
        }
    }
    assert ceph["fsid"] == facts.OUR_FSID


@pytest.mark.parametrize("versions", [{}, {"mon": {}}, {"mon": "odd"}, {"mon": {"odd": 1}}])
def test_versions_that_cannot_be_read_keep_the_last_ones(versions):
    before = build_status(running_cluster_facts())

    reported = build_status(running_cluster_facts(versions=versions), previous=before)

    assert reported["version"] == {"version": "20.2.4-0"}
    assert reported["ceph"]["health"] == "HEALTH_OK"


def test_a_kind_without_daemons_has_no_versions():
    reported = build_status(
        running_cluster_facts(
            versions={"mon": {TENTACLE_VERSION: 3}, "mds": {}, "overall": {TENTACLE_VERSION: 3}}
        )
    )
    assert set(reported["ceph"]["versions"]) == {"mon", "overall"}


def test_muted_checks_are_not_shown():
    checks = {
        "MON_DISK_LOW": {"severity": "HEALTH_WARN", "summary": {"message": "x"}, "muted": True}
    }

    reported = build_status(
        running_cluster_facts(status={"health": {"status": "HEALTH_OK", "checks": checks}})
    )

    assert reported["ceph"]["details"] == {}


def test_health_that_did_not_change_moves_only_the_time_of_the_look():
    first = build_status(running_cluster_facts())
    second = build_status(running_cluster_facts(), previous=first, now=NOW + timedelta(minutes=1))

    assert second["ceph"] == {
        **first["ceph"],
        "lastChecked": "2030-01-02T03:05:05Z",
        "capacity": {**first["ceph"]["capacity"], "lastUpdated": "2030-01-02T03:05:05Z"},
    }


def test_a_thousand_looks_do_not_grow_the_status():
    ceph_cluster, reported = make_ceph_cluster(), {}
    looks = [running_cluster_facts(health) for health in ("HEALTH_OK", "HEALTH_WARN")]
    sizes = []
    for number in range(1000):
        now = NOW + timedelta(minutes=number)
        reported = status.build_status(
            ceph_cluster, looks[number % 2], READY_CONDITION, reported, now
        )
        sizes.append(len(json.dumps(reported)))

    assert sizes[-1] == sizes[1]
    assert [entry["type"] for entry in reported["conditions"]] == ["Healthy", "UpToDate", "Ready"]
    assert condition_of_type(reported, "Ready")["lastTransitionTime"] == NOW_AS_TEXT
    assert condition_of_type(reported, "UpToDate")["lastTransitionTime"] == NOW_AS_TEXT
    assert (reported["ceph"]["health"], reported["ceph"]["previousHealth"]) == (
        "HEALTH_WARN",
        "HEALTH_OK",
    )


def test_a_look_that_failed_is_urgent_and_the_next_one_clears_it():
    before = build_status(running_cluster_facts())
    lost = build_status(replace(running_cluster_facts(), cluster=None), previous=before)
    after = build_status(running_cluster_facts(), previous=lost, now=NOW + timedelta(minutes=1))

    assert lost["ceph"] == {
        **before["ceph"],
        "health": "HEALTH_ERR",
        "previousHealth": "HEALTH_OK",
        "lastChanged": NOW_AS_TEXT,
        "details": {"error": {"severity": "Urgent", "message": "no mon in quorum answered"}},
    }
    assert lost["storage"] == before["storage"]
    assert after["ceph"]["health"] == "HEALTH_OK"
    assert after["ceph"]["previousHealth"] == "HEALTH_ERR"
    assert after["ceph"]["lastChanged"] == "2030-01-02T03:05:05Z"
    assert after["ceph"]["details"] == {}


def test_health_checks_move_neither_phase_nor_message():
    working = build_status(running_cluster_facts(), status.running_step_condition(MON_STEP))
    with_warning = build_status(
        running_cluster_facts("HEALTH_WARN"), status.running_step_condition(MON_STEP), working
    )

    assert (with_warning["phase"], with_warning["message"]) == (
        "Progressing",
        "Configuring Ceph Mons",
    )
    assert with_warning["conditions"][1:] == working["conditions"][1:]
    assert condition_of_type(with_warning, "Healthy")["status"] == "False"


def test_an_endless_health_detail_is_cut():
    checks = {
        f"CHECK_{number}": {"severity": "HEALTH_WARN", "summary": {"message": "x" * 40_000}}
        for number in range(500)
    }

    reported = build_status(
        running_cluster_facts(status={"health": {"status": "HEALTH_WARN", "checks": checks}})
    )

    assert len(json.dumps(reported)) < 120_000


@pytest.mark.parametrize("df", [{}, {"total_bytes": 0, "total_used_raw_bytes": 0}])
def test_capacity_is_kept_while_ceph_reports_none(df):
    before = build_status(running_cluster_facts())

    assert build_status(running_cluster_facts(df=df), previous=before)["ceph"]["capacity"] == {
        "bytesTotal": 300,
        "bytesUsed": 10,
        "bytesAvailable": 290,
        "lastUpdated": NOW_AS_TEXT,
    }


def test_a_cluster_that_never_answered_has_no_ceph_section():
    assert "ceph" not in build_status(facts.empty_hosts("store-a"))


def test_device_classes_are_those_of_the_osds():
    osds = tuple(
        Osd(id=number, uuid="", up=True, device_class=kind)
        for number, kind in enumerate(("ssd", "hdd", "ssd", ""))
    )

    assert build_status(running_cluster_facts(osds=osds))["storage"] == {
        "deviceClasses": [{"name": "hdd"}, {"name": "ssd"}],
        "osd": {"storeType": {"bluestore": 4}},
    }


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (TENTACLE_VERSION, "20.2.4-0"),
        ("ceph version 18.2.1-194.el9cp (04a9) reef (stable)", "18.2.1-194"),
        ("ceph version 16.2.15+ds-0+deb12u1 (618f) pacific (stable)", "16.2.15-0"),
    ],
)
def test_the_version_is_major_minor_extra_and_build(text, expected):
    reported = build_status(running_cluster_facts(versions={"mon": {text: 1}}))

    assert reported["version"]["version"] == expected


def status_with_checks(**codes):
    """Return a `ceph status` with HEALTH_WARN and these health checks, as code=message."""
    health_checks = {
        name: {"severity": "x", "summary": {"message": text}} for name, text in codes.items()
    }
    return {"health": {"status": "HEALTH_WARN", "checks": health_checks}}


def test_healthy_names_the_checks_and_moves_only_with_them():
    """The condition Healthy has a transition when the codes change, not when their texts do."""
    first = build_status(
        running_cluster_facts(status=status_with_checks(OSD_DOWN="1 osds down", PG_DEGRADED="3/7"))
    )
    later = NOW + timedelta(minutes=1)
    same = build_status(
        running_cluster_facts(status=status_with_checks(PG_DEGRADED="2/7", OSD_DOWN="1")),
        READY_CONDITION,
        first,
        later,
    )
    other = build_status(running_cluster_facts(), READY_CONDITION, same, later)

    healthy_condition = condition_of_type(same, "Healthy")
    assert (healthy_condition["status"], healthy_condition["reason"]) == ("False", "HealthWarning")
    assert healthy_condition["message"] == "HEALTH_WARN: OSD_DOWN, PG_DEGRADED"
    assert healthy_condition["lastTransitionTime"] == NOW_AS_TEXT
    assert condition_of_type(other, "Healthy")["status"] == "True"
    assert condition_of_type(other, "Healthy")["lastTransitionTime"] == "2030-01-02T03:05:05Z"


def test_missing_health_is_unknown():
    reported = build_status(
        replace(running_cluster_facts(), cluster=None),
        previous=build_status(running_cluster_facts()),
    )

    healthy_condition = condition_of_type(reported, "Healthy")
    assert (healthy_condition["status"], healthy_condition["reason"]) == ("Unknown", "NotAnswered")
    assert healthy_condition["message"] == "no mon in quorum answered"


def test_a_timeout_has_its_own_message_and_keeps_the_last_values():
    before = build_status(running_cluster_facts())
    late = running_cluster_facts(
        status={}, versions={}, df={}, errors=("status: timed out after 10 s",)
    )

    ceph = build_status(late, previous=before)["ceph"]

    assert ceph["health"] == "HEALTH_ERR"
    assert ceph["details"]["error"] == {
        "severity": "Urgent",
        "message": (
            "the output of `ceph status` has no readable health.status "
            "(status: timed out after 10 s)"
        ),
    }
    for kept in ("capacity", "versions", "fsid"):
        assert ceph[kept] == before["ceph"][kept]


def test_the_largest_status_is_far_below_what_etcd_takes():
    long = "x" * 200_000
    huge_checks = {
        f"{number}{long}": {"severity": long, "summary": {"message": long}} for number in range(90)
    }
    versions = {"mon": {f"{number}{long}": 1 for number in range(500)}}
    osds = tuple(
        Osd(id=number, uuid="", up=True, device_class=f"{number}{long}") for number in range(300)
    )
    cluster_facts = running_cluster_facts(
        status={"health": {"status": "HEALTH_WARN", "checks": huge_checks}},
        versions=versions,
        osds=osds,
        errors=(long,),
    )

    reported = build_status(
        cluster_facts, status.end_of_pass_condition(Plan(blocked=(HOST_UNREACHABLE,) * 5000), None)
    )

    assert len(json.dumps(reported)) < 300_000
