"""The status table shows kubectl's columns first, then the details from Ceph."""

import io
from datetime import UTC, datetime, timedelta

import pytest
from rich.console import Console

from orchestrator.console.statuses import _age_suffix, status_table
from orchestrator.model.names import ClusterKey
from tests.fakes.facts import OUR_FSID

STATUS = {
    "phase": "Ready",
    "message": "Cluster created successfully",
    "conditions": [
        {
            "type": "UpToDate",
            "status": "True",
            "message": "Cluster created successfully",
            "lastTransitionTime": "2020-01-02T03:04:05Z",
        }
    ],
    "ceph": {
        "health": "HEALTH_WARN",
        "fsid": OUR_FSID,
        "details": {"OSD_DOWN": {"severity": "HEALTH_WARN", "message": "1 osds [down]"}},
        "capacity": {"bytesTotal": 32212254720, "bytesUsed": 1073741824},
        "versions": {
            "mon": {"ceph version 20.2.4 (abc) tentacle (stable)": 3},
            "overall": {"ceph version 20.2.4 (abc) tentacle (stable)": 8},
        },
    },
}


def table_rows(status):
    """Return the lines of the status table that are not empty, each as a list of words."""
    out = io.StringIO()
    Console(file=out, width=160).print(status_table(ClusterKey("rook-ceph", "test"), status))
    return [line.split() for line in out.getvalue().splitlines() if line.strip()]


def test_the_table_tells_where_the_active_mgr_serves():
    mgr = {
        "active": "b",
        "available": True,
        "host": "store-b",
        "services": {"prometheus": "http://192.0.2.2:9283/"},
    }
    assert ["active", "mgr", "b", "on", "store-b"] in table_rows({**STATUS, "mgr": mgr})
    lines = table_rows({**STATUS, "mgr": {**mgr, "available": False}})
    assert ["mgr", "metrics", "http://192.0.2.2:9283/", "(last", "known)"] in lines
    assert "active mgr b on store-b was the last; none is active now" in [
        " ".join(words) for words in lines
    ]


@pytest.mark.parametrize(("unreachable", "suffix"), [(["a"], []), (["b"], ["(last", "known)"])])
def test_the_urls_of_a_mgr_on_a_dead_host_are_only_the_last_known(unreachable, suffix):
    url = "http://192.0.2.2:9283/"
    mgr = {"active": "b", "available": True, "services": {"prometheus": url}}

    lines = table_rows({**STATUS, "mgr": {**mgr, "unreachable": unreachable}})

    assert ["active", "mgr", "b", *suffix] in lines
    assert ["mgr", "metrics", url, *suffix] in lines


def test_missing_mons_and_mgrs_stand_beside_their_counts():
    status = {
        "ceph": {"versions": {"mon": {"20.2.4": 3}, "mgr": {"20.2.4": 2}}},
        "mon": {"outOfQuorum": [{"name": "c", "since": "2020-01-02T03:04:05Z"}]},
        "mgr": {"unreachable": ["b"]},
    }

    assert [" ".join(line) for line in table_rows(status)[-2:]] == [
        "mon 3 on 20.2.4; mon.c is out of quorum (since 2020-01-02T03:04:05Z)",
        "mgr 2 on 20.2.4; the host of mgr.b is unreachable",
    ]


def test_the_table_has_kubectls_columns_and_cephs_details():
    lines = table_rows(STATUS)

    assert lines[0] == ["NAMESPACE", "NAME", "PHASE", "HEALTH"]
    assert lines[2] == ["rook-ceph", "test", "Ready", "HEALTH_WARN"]
    assert ["fsid", OUR_FSID] in lines
    assert ["mon", "3", "on", "20.2.4"] in lines
    assert ["capacity", "1.0", "of", "30.0", "GiB", "used"] in lines
    assert ["OSD_DOWN", "1", "osds", "[down]"] in lines
    assert not [line for line in lines if line[0] == "overall"]
    assert lines[-1][0] == "UpToDate=True"
    assert lines[-1][-2:] == ["(since", "2020-01-02T03:04:05Z)"]


def test_a_cluster_that_was_never_seen_has_a_row_all_the_same():
    lines = table_rows({"phase": "Progressing", "message": "Configuring Ceph Mons"})

    assert lines[-2:] == [["rook-ceph", "test", "Progressing"], ["Configuring", "Ceph", "Mons"]]


@pytest.mark.parametrize(
    ("ago", "expected"), [(timedelta(seconds=65), " (for 1m05s)"), (timedelta(0), " (for 0m00s)")]
)
def test_a_recent_change_says_how_long_ago(ago, expected):
    stamp = (datetime.now(UTC) - ago).strftime("%Y-%m-%dT%H:%M:%SZ")

    assert _age_suffix(stamp) == expected


def test_an_unreadable_time_is_left_out():
    assert _age_suffix("") == ""


@pytest.mark.parametrize("is_safe", [True, False])
def test_good_news_neither_warns_nor_speaks_of_a_creation(is_safe):
    """ "Cluster created successfully" is never shown. `Redundant` is shown only if it is false."""
    redundant = {"type": "Redundant", "status": str(is_safe), "message": "can lose data"}
    words = str(table_rows({**STATUS, "conditions": [*STATUS["conditions"], redundant]}))
    assert ("created" in words, "lose" in words) == (False, not is_safe)


@pytest.mark.parametrize(
    ("minutes", "first_rows", "age"),
    [
        (0, [], ";"),
        (180, [], " (3h00m ago);"),
        (0, [("paused", "by a label")], " (last known);"),
        (0, [("operator", "none works")], " (last known);"),
    ],
)
def test_an_old_permission_to_switch_a_host_off_has_its_age(minutes, first_rows, age):
    checked = (datetime.now(UTC) - timedelta(minutes=minutes)).strftime("%Y-%m-%dT%H:%M:%SZ")
    maintenance = {
        "kind": "maintenance",
        "subject": "store-a",
        "progress": "it may be switched off",
        "owner": "host maintenance",
        "resume": "",
        "cancel": "orchestrator host return store-a",
    }
    status = {"ceph": {"lastChecked": checked}, "overview": {"operations": [maintenance]}}
    out = io.StringIO()
    Console(file=out, width=160).print(status_table(ClusterKey("a", "b"), status, first_rows))

    assert f"it may be switched off{age} asked by" in out.getvalue()
