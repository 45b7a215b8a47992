"""From the facts of a bad day to what `orchestrator status` prints at 80 columns.

The imported helpers return facts.
"""

import io
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from rich.console import Console

from orchestrator import status
from orchestrator.console.statuses import status_table
from orchestrator.model.daemons import overview
from orchestrator.model.disks.decommissioning import with_requests
from orchestrator.model.facts import DaemonType
from orchestrator.model.formats.times import timestamp
from orchestrator.model.plan import Plan, Reason
from orchestrator.model.stored_requests.retirements import HostGoal, HostRequest, OsdGoal
from orchestrator.planning import operations
from tests.fakes import facts, retirement
from tests.fakes.clusters import make_ceph_cluster

CLUSTER = make_ceph_cluster(mon={"count": 3}, mgr={"count": 2})
HEALTHY = retirement.with_ceph_state(
    facts.healthy_cluster(), status={"health": {"status": "HEALTH_OK"}}
)


def stored_status(cluster_facts, before=(), *, blocked=(), hours_ago=0, gateways=0):
    """Return the status that is stored after these facts were gathered.

    `before` is the earlier status, and `gateways` the number of RGWs that the manifest wants.
    """
    now = datetime.now(UTC) - timedelta(hours=hours_ago)
    condition = status.end_of_pass_condition(Plan(blocked=blocked), None)
    wanted_counts = overview.wanted_by_cluster(CLUSTER.spec, cluster_facts, ()) | {
        DaemonType.RGW: gateways
    }
    new_status = status.build_status(CLUSTER, cluster_facts, condition, dict(before), now)
    return overview.after_gathering_facts(new_status, cluster_facts, wanted_counts, timestamp(now))


def printed_lines(stored):
    """Return the lines that `orchestrator status` prints for a status, with single spaces."""
    out = io.StringIO()
    Console(file=out, width=80).print(status_table(CLUSTER.key, stored))
    return [" ".join(line.split()) for line in out.getvalue().splitlines()]


def test_without_a_quorum_old_numbers_have_their_age_and_the_reason_stands_once():
    reason = Reason(code="NoQuorum", message=" ".join(["because"] * 60))
    lost = facts.with_changes(
        HEALTHY, facts.unreachable_host("store-b"), facts.unreachable_host("store-c"), cluster=None
    )

    lines = printed_lines(
        stored_status(lost, stored_status(HEALTHY, hours_ago=3), blocked=(reason,))
    )

    assert lines[2].endswith("Progressing unknown")
    assert "mon was 3 of 3 in quorum (3h00m ago)" in lines
    assert "unreachable store-b, store-c" in lines
    # The 60 words of the reason fill six lines, if it is printed once.
    assert sum("because" in line for line in lines) == 6
    assert not any("Ready" in line for line in lines)


def test_a_maintenance_is_told_from_a_failure():
    off = facts.with_changes(
        HEALTHY, facts.unreachable_host("store-c"), facts.unreachable_host("store-d")
    )

    lines = printed_lines(
        stored_status(with_requests(off, [HostRequest(host="store-c", goal=HostGoal.MAINTENANCE)]))
    )

    assert "maintenance store-c, which is unreachable" in lines
    assert "unreachable store-d" in lines


def test_a_gateway_that_runs_and_does_not_serve_does_not_count():
    gateway = facts.daemon(DaemonType.RGW, "s3.a", running_seconds=9, not_serving="no answer")
    with_gateway = facts.with_changes(HEALTHY, facts.host("store-d", daemons=(gateway,)))

    assert "rgw 0 of 2 serving; not serving: rgw.s3.a" in printed_lines(
        stored_status(with_gateway, gateways=2)
    )


def test_a_removal_is_listed_until_it_is_done():
    with_removal = retirement.with_osd2_request(OsdGoal.REMOVE)

    assert any(
        line.startswith("request remove osd.")
        for line in printed_lines(stored_status(with_removal))
    )
    assert (
        stored_status(retirement.with_request_fields(with_removal, done=True))["overview"][
            "requests"
        ]
        == []
    )


def test_an_open_operation_is_shown_once_with_its_commands():
    with_removal = retirement.with_ceph_state(
        retirement.with_osd2_request(OsdGoal.REMOVE), status={"health": {"status": "HEALTH_OK"}}
    )

    text = "\n".join(
        printed_lines(
            operations.into_status(stored_status(with_removal), CLUSTER.spec, with_removal)
        )
    )

    assert text.count("remove osd.2") == 1
    assert (
        "remove osd.2 on store-c: its data moves; asked by osd remove\n"
        "to go on: `orchestrator run`\nto end it: `orchestrator osd cancel 2`"
    ) in text


def test_the_operators_health_check_counts_again():
    two_in_quorum = replace(HEALTHY.cluster, quorum_names=("a", "b"))

    checked = status.after_health_check(
        two_in_quorum, stored_status(HEALTHY, hours_ago=3), datetime.now(UTC)
    )

    assert "mon 2 of 3 in quorum; down: mon.c" in printed_lines(checked)


def test_the_health_check_forgets_a_mon_that_is_back_and_the_place_of_a_moved_mgr():
    stale = {
        "mon": {"outOfQuorum": [{"name": "b", "since": "2026-01-01T00:00:00Z"}]},
        "mgr": {"active": "a", "host": "drained", "services": {"prometheus": "http://old/"}},
    }
    two_in_quorum = replace(HEALTHY.cluster, quorum_names=("a", "b"))

    checked = status.after_health_check(
        two_in_quorum, {**stored_status(HEALTHY), **stale}, datetime.now(UTC)
    )

    assert "mon 2 of 3 in quorum; down: mon.c" in printed_lines(checked)
    assert (checked["mgr"]["active"], checked["mgr"].get("host")) == (
        two_in_quorum.mgr.active,
        None,
    )


def test_daemons_that_no_host_reports_may_be_on_a_silent_one():
    with_silent_host = facts.with_changes(HEALTHY, facts.unreachable_host("store-d"))

    assert "rgw 0 of 1 serving; 1 not known to serve (unreachable: store-d)" in printed_lines(
        stored_status(with_silent_host, gateways=1)
    )


def test_daemons_beyond_the_list_of_those_that_are_down_are_not_called_unseen():
    stored = stored_status(facts.with_changes(HEALTHY, facts.unreachable_host("store-d")))
    osd_rows = [row for row in stored[overview.FIELD]["daemons"] if row["type"] == "osd"]
    (osds,) = osd_rows
    osds.update(wanted=100, running=40, down=list(map(str, range(overview.MOST_NAMES))))

    text = " ".join(printed_lines(stored))

    assert "40 of 100" in text
    assert "not known to serve (" not in text


@pytest.mark.parametrize(("failed_queries", "is_kept"), [((), False), (("dashboard",), True)])
def test_a_certificates_date_stays_if_the_mons_cease_to_answer(failed_queries, is_kept):
    earlier = {"overview": {"certificates": [{"secret": "web", "expires": "2030-01-01T00:00:00Z"}]}}
    found = replace(HEALTHY, cluster=replace(HEALTHY.cluster, unanswered=failed_queries))
    assert ("certificates" in overview.with_counts(earlier, found, {}, "")["overview"]) is is_kept


def test_the_health_check_notices_that_the_last_mgr_has_gone_and_is_back():
    without_mgr = replace(HEALTHY.cluster, mgr=replace(HEALTHY.cluster.mgr, available=False))

    gone = status.after_health_check(without_mgr, stored_status(HEALTHY), datetime.now(UTC))
    back = status.after_health_check(HEALTHY.cluster, gone, datetime.now(UTC))

    assert (gone["mgr"]["available"], back["mgr"]["available"]) == (False, True)


@pytest.mark.parametrize(
    ("wanted", "running", "down", "line"),
    [
        (1, 1, ["b"], "mds 1 of 2 serving, 1 wanted; not serving: mds.b"),
        (2, 1, ["b", "c"], "mds 1 of 3 serving, 2 wanted; not serving: mds.b, mds.c"),
        (1, 2, ["c"], "mds 2 of 3 serving, 1 wanted; not serving: mds.c"),
        (1, 2, [], "mds 2 serving, 1 wanted"),
        (2, 1, ["b"], "mds 1 of 2 serving; not serving: mds.b"),
    ],
)
def test_the_count_includes_a_surplus_daemon_that_is_listed_as_down(wanted, running, down, line):
    stored = stored_status(HEALTHY)
    stored["overview"]["daemons"] = [
        {"type": "mds", "wanted": wanted, "running": running, "down": down}
    ]

    assert line in printed_lines(stored)
