"""The replacement of a lost mon is announced before it happens, and it happens on time.

`UNREACHABLE_STORE_C` is mon.c's host when it is unreachable, and `SPARE` a host that can take a new
mon.
"""

import math
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from orchestrator.model.facts import DaemonType, Outage
from orchestrator.planning.mons import failover_notices
from tests.fakes import facts
from tests.fakes.plans import plan_for

SPARE = replace(
    facts.healthy_cluster().hosts["store-a"],
    name="store-d",
    address="192.0.2.4",
    addresses=("192.0.2.4/24",),
    daemons=(),
    devices=(),
)
UNREACHABLE_STORE_C = replace(facts.unreachable_host("store-c"), address="192.0.2.3")


def with_mon_c_out(seconds, *hosts):
    """Return facts with these hosts, in which mon.c has been out of quorum for `seconds`."""
    outage = Outage(since=datetime(2030, 1, 2, tzinfo=UTC), seconds=seconds)
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), *hosts, cluster=facts.ceph_state(quorum_names=("a", "b"))
    )
    return replace(cluster_facts, outages={"c": outage})


def spec_with_timeout(timeout="10m"):
    """Return a spec that replaces a mon after it was out of quorum for `timeout`."""
    return facts.make_spec(healthCheck={"daemonHealth": {"mon": {"timeout": timeout}}})


def failover_announcements(plan):
    """Return the messages that announce the replacement of a mon."""
    return [reason.message for reason in plan.notices if reason.code == "MonFailoverPending"]


def mon_changes(plan):
    """Return (action, subject, host) for each planned change of a mon."""
    return [
        (change.action, change.subject, change.host)
        for change in plan.changes
        if "mon." in change.subject
    ]


def seconds_until_next_run(spec, cluster_facts, usual=math.inf, run_seconds=0):
    """Return the seconds until the next run for this spec and these facts.

    `usual` is the normal interval between runs, and `run_seconds` how long a run takes.
    """
    return failover_notices.pause_before_next_run(
        spec, cluster_facts, usual=usual, run_seconds=run_seconds
    )


def test_what_is_announced_is_planned_when_the_time_has_passed():
    """After 189 s, another 412 s bring the outage to 601 s, just beyond the timeout."""
    early = plan_for(spec_with_timeout(), with_mon_c_out(189, UNREACHABLE_STORE_C, SPARE))
    late = plan_for(spec_with_timeout(), with_mon_c_out(189 + 412, UNREACHABLE_STORE_C, SPARE))

    assert failover_announcements(early) == [
        (
            "mon.c out of quorum; if that lasts for another 412 s, "
            "a run will create mon.d on store-d, then remove mon.c"
        )
    ]
    assert mon_changes(early) == failover_announcements(late) == []
    assert mon_changes(late) == [("create", "mon.d", "store-d"), ("remove", "mon.c", None)]


def test_a_missing_host_is_named_while_there_is_time_to_add_one():
    (text,) = failover_announcements(
        plan_for(spec_with_timeout(), with_mon_c_out(189, UNREACHABLE_STORE_C))
    )

    assert text.endswith("a new mon is needed, but no other host may hold one; add a host")


def test_nothing_is_announced_for_a_mon_that_will_not_be_replaced():
    stopped = facts.with_daemon_fields(
        with_mon_c_out(5, SPARE), "store-c", DaemonType.MON, active="inactive"
    )

    assert failover_announcements(plan_for(spec_with_timeout(), stopped)) == []
    assert (
        failover_announcements(
            plan_for(spec_with_timeout("0"), with_mon_c_out(5, UNREACHABLE_STORE_C, SPARE))
        )
        == []
    )


def test_a_single_mon_needs_no_run_before_the_interval():
    assert seconds_until_next_run(facts.make_spec(mon={"count": 1}), cluster_facts=None) == math.inf


@pytest.mark.parametrize(
    ("timeout", "cluster_facts", "seconds"),
    [
        ("10m", facts.healthy_cluster(), 300),
        ("10m", None, 300),
        ("1s", facts.healthy_cluster(), 10),
        ("0", with_mon_c_out(5, UNREACHABLE_STORE_C), math.inf),
        ("10m", with_mon_c_out(5, UNREACHABLE_STORE_C), 30),
        ("10m", with_mon_c_out(595.5, UNREACHABLE_STORE_C), 5),
        ("10m", with_mon_c_out(601, UNREACHABLE_STORE_C), 300),
    ],
)
def test_the_next_run_comes_in_time(timeout, cluster_facts, seconds):
    assert seconds_until_next_run(spec_with_timeout(timeout), cluster_facts) == seconds


@pytest.mark.parametrize(
    ("age", "run_seconds", "seconds"),
    [(500, 12, 10), (570, 12, 19), (585, 12, 4), (595, 12, 0), (500, 200, 10)],
)
def test_the_wait_for_a_dead_host_does_not_delay_the_run_at_the_timeout(age, run_seconds, seconds):
    assert (
        seconds_until_next_run(
            spec_with_timeout(),
            with_mon_c_out(age, UNREACHABLE_STORE_C),
            usual=10,
            run_seconds=run_seconds,
        )
        == seconds
    )
